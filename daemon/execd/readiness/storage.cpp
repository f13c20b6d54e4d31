// SPDX-License-Identifier: Apache-2.0
// See storage.hpp.
#include "daemon/execd/readiness/storage.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <fstream>
#include <ranges>
#include <set>
#include <sstream>

#include "core/base/format.hpp"

namespace duet::execd {

namespace {

namespace fs = std::filesystem;

fs::path plain_path(const fs::path& path) {
  const fs::path normal = path.lexically_normal();
  return normal.has_filename() ? normal : normal.parent_path();
}

/// The path in /dev for each way in which fstab and the agent name a device; the text itself for anything else.
std::string device_path(std::string_view device) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 8> forms{{{"UUID=", "uuid"},
                                                                                {"--uuid", "uuid"},
                                                                                {"--label", "label"},
                                                                                {"-U", "uuid"},
                                                                                {"LABEL=", "label"},
                                                                                {"-L", "label"},
                                                                                {"PARTUUID=", "partuuid"},
                                                                                {"PARTLABEL=", "partlabel"}}};
  for (const auto& [prefix, folder] : forms) {
    if (!device.starts_with(prefix)) continue;
    std::string name{device.substr(prefix.size())};
    std::erase_if(name, [](char letter) { return letter == '"' || letter == '\''; });
    return formatted("/dev/disk/by-{}/{}", folder, name.erase(0, name.find_first_not_of(" =")));
  }
  return std::string{device};
}

/// Returns a block device's canonical path. For an inactive logical volume, returns its path in /dev/mapper.
fs::path resolved_device(const fs::path& path) {
  std::error_code error;
  if (fs::path resolved = fs::canonical(path, error); !error) return resolved;
  const fs::path group = path.parent_path();
  if (group.parent_path() != "/dev" || group == "/dev/mapper") return path;
  return mapper_path(group.filename().string(), path.filename().string());
}

/// A block device or an image file. A network share or a directory may be mounted in several places.
bool is_same_device(const Mount& one, const Mount& other) {
  const std::string first = device_path(one.device);
  const std::string second = device_path(other.device);
  if (one.is_bind || other.is_bind || !first.starts_with('/') || first.starts_with("//")) return false;
  if (first.starts_with("/dev/") && second.starts_with("/dev/"))
    return resolved_device(first) == resolved_device(second);
  return plain_path(first) == plain_path(second);
}

/// Returns whether two mounts have the same device or mount point. This function compares mount points as text, because
/// any access to a mounted file system can hang.
bool share_device_or_directory(const Mount& one, const Mount& other) {
  return (!one.directory.empty() && plain_path(one.directory) == plain_path(other.directory)) ||
         is_same_device(one, other);
}

/// A table of mounts may write any byte as a backslash and three octal digits.
std::string without_octal_escapes(std::string_view field) {
  std::string plain;
  while (!field.empty()) {
    unsigned char byte = 0;
    const bool is_escape = field.size() >= 4 && field.front() == '\\' &&
                           std::from_chars(field.data() + 1, field.data() + 4, byte, 8).ptr == field.data() + 4;
    plain += is_escape ? static_cast<char>(byte) : field.front();
    field.remove_prefix(is_escape ? 4 : 1);
  }
  return plain;
}

/// The last of auto and noauto counts. Some options of systemd.mount(5) override noauto; nofail does not matter.
bool is_mounted_unasked(std::string_view options) {
  bool is_auto = true;
  for (const auto part : std::views::split(options, ',')) {
    const std::string_view option{part};
    if (option == "x-systemd.automount" || option == "comment=systemd.automount" ||
        option.starts_with("x-systemd.wanted-by=") || option.starts_with("x-systemd.required-by="))
      return true;
    if (option == "auto" || option == "noauto") is_auto = option == "auto";
  }
  return is_auto;
}

/// Returns the entries of /etc/fstab or /proc/mounts, without those that only a command mounts.
std::vector<Mount> read_mount_table(const std::string& path) {
  std::ifstream table{path};
  std::vector<Mount> mounts;
  for (std::string line; std::getline(table, line);) {
    std::array<std::string, 4> fields;
    std::istringstream words{line};
    for (std::string& field : fields) words >> field;
    const auto& [device, directory, type, options] = fields;
    if (directory.empty() || device.starts_with('#') || !is_mounted_unasked(options)) continue;
    mounts.push_back({without_octal_escapes(device), without_octal_escapes(directory), are_bind_options(options)});
  }
  return mounts;
}

}  // namespace

void LaterPaths::add(const std::string& path) {
  if (path.starts_with('/') && plain_path(path) != "/") paths_.push_back(plain_path(path));
}

bool LaterPaths::contain(const fs::path& path) const {
  constexpr int links_max = 40;  // the kernel's limit on symbolic links in a path
  fs::path rest = plain_path(path).relative_path();
  fs::path walked = "/";
  for (int links = 0; !rest.empty() && links < links_max;) {
    const fs::path part = *rest.begin();
    rest = rest == part ? fs::path{} : rest.lexically_relative(part);
    walked /= part;
    if (std::ranges::contains(paths_, walked)) return true;
    std::error_code error;
    const fs::path target = fs::read_symlink(walked, error);
    if (error) continue;
    rest = plain_path(walked.parent_path() / target / rest).relative_path();
    walked = "/";
    ++links;
  }
  return false;
}

bool LaterPaths::are_named_in(std::string_view text) const {
  return std::ranges::any_of(paths_named_in(text), [this](const std::string& path) { return contain(path); });
}

std::vector<std::string> paths_named_in(std::string_view text) {
  constexpr std::string_view around = " \t\n'\"`<>()[]:,;=";
  std::vector<std::string> paths;
  for (std::size_t at = 0; at < text.size();) {
    const std::string_view word = text.substr(at, text.find_first_of(around, at) - at);
    if (word.starts_with('/')) paths.emplace_back(word.substr(0, word.find_last_not_of('.') + 1));
    at += word.size() + 1;
  }
  return paths;
}

std::string mapper_path(std::string_view group, std::string_view volume) {
  const auto with_doubled_dashes = [](std::string_view name) {
    std::string escaped;
    for (const char letter : name) escaped.append(letter == '-' ? 2 : 1, letter);
    return escaped;
  };
  return formatted("/dev/mapper/{}-{}", with_doubled_dashes(group), with_doubled_dashes(volume));
}

std::vector<Mount> unmanaged_mounts(const std::vector<Mount>& managed, const std::string& root) {
  std::vector<Mount> mounts = read_mount_table(root + "/proc/mounts");
  std::set<std::string> managed_devices;
  for (const Mount& mount : mounts) {
    if (std::ranges::any_of(managed, [&](const Mount& one) { return share_device_or_directory(mount, one); }))
      managed_devices.insert(mount.device);
  }
  std::erase_if(mounts, [&](const Mount& mount) { return managed_devices.contains(mount.device); });
  return mounts;
}

std::string renamed_device_fault(const Mount& configured, const std::string& root) {
  if (!configured.device.starts_with("/dev/") || device_fault(configured.device, {}).empty()) return {};
  // An ordinary stop of LVM-activate also removes the device path, so a missing path is a fault only while the file
  // system is still mounted.
  const auto is_configured = [&](const Mount& mount) { return share_device_or_directory(mount, configured); };
  if (std::ranges::none_of(read_mount_table(root + "/proc/mounts"), is_configured)) return {};
  return formatted(
      "the device {} no longer exists, so the next mount would fail; restore that name, or update the resource",
      configured.device);
}

bool are_bind_options(std::string_view options) {
  return std::ranges::any_of(std::views::split(options, ','), [](const auto& option) {
    return std::string_view{option} == "bind" || std::string_view{option} == "rbind";
  });
}

std::string mounted_by_fstab(const Mount& managed, const std::string& fstab) {
  for (const Mount& mount : read_mount_table(fstab)) {
    if (share_device_or_directory(mount, managed)) return mount.directory;
  }
  return {};
}

std::string device_fault(const std::string& device, const LaterPaths& later) {
  const fs::path path = device_path(device);
  // Skip network shares (//host/name), and labels and UUIDs if there is no udev to create their paths.
  std::error_code error;
  if (!path.is_absolute() || device.starts_with("//") || later.contain(path)) return {};
  if (path != device && !fs::exists("/dev/disk", error)) return {};
  return fs::exists(path, error) ? "" : formatted("the device {} does not exist", device);
}

bool is_missing(const std::string& path, const LaterPaths& later, const std::string& root) {
  std::error_code error;
  return !later.contain(path) && !fs::exists(root + path, error) && !error;
}

}  // namespace duet::execd
