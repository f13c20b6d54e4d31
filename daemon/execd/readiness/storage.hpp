// SPDX-License-Identifier: Apache-2.0
// The readiness of file systems, and the paths that a node sees only while it runs the resources.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/state/readiness.hpp"

namespace duet::execd {

/// Paths that a resource's start mounts or creates. A file that is missing below them is not a fault of the node.
class LaterPaths {
 public:
  void add(const std::string& path);
  /// Whether `path` is at or below an added path, also through symbolic links whose targets do not exist.
  [[nodiscard]] bool contain(const std::filesystem::path& path) const;
  [[nodiscard]] bool are_named_in(std::string_view text) const;

 private:
  std::vector<std::filesystem::path> paths_;
};

/// The absolute paths in a message.
[[nodiscard]] std::vector<std::string> paths_named_in(std::string_view text);

struct Mount {
  std::string device;
  std::string directory;
  bool is_bind = false;  ///< `device` is a file or directory that is only shown in another place
};

/// Returns a logical volume's path in /dev/mapper. If `volume` is empty, returns the volume group's common prefix.
[[nodiscard]] std::string mapper_path(std::string_view group, std::string_view volume);
/// Returns this node's mounts of devices that no cluster resource has mounted. `managed` lists the resources' mounts.
[[nodiscard]] std::vector<Mount> unmanaged_mounts(const std::vector<Mount>& managed, const std::string& root);
/// Returns a readiness fault if a resource's file system is mounted although its configured device path no longer
/// exists, as after an lvrename. Otherwise returns an empty string.
[[nodiscard]] std::string renamed_device_fault(const Mount& configured, const std::string& root);
/// Whether these options, separated by commas, make a bind mount.
[[nodiscard]] bool are_bind_options(std::string_view options);
/// The directory of the line by which a boot mounts the same device or directory; empty if there is none.
[[nodiscard]] std::string mounted_by_fstab(const Mount& managed, const std::string& fstab);
/// The fault if this node lacks the device; empty if it exists, or is no path, label or UUID.
[[nodiscard]] std::string device_fault(const std::string& device, const LaterPaths& later);

/// The path does not exist below `root`, and no resource will provide it.
[[nodiscard]] bool is_missing(const std::string& path, const LaterPaths& later, const std::string& root);

}  // namespace duet::execd
