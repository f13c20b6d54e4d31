// SPDX-License-Identifier: Apache-2.0
// Gives a listed file another content, for good or only for a test. Owner, mode and extended attributes, which include
// the ACL and the SELinux label, stay. No part of the path may be a symbolic link. All functions block.
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"

namespace duet::execd {

/// A power cut leaves the old file or the new one. Errors: storage, and those of read_without_links().
[[nodiscard]] Result<void> swap_file(const std::string& path, std::string_view content);

/// The file belongs to root, with mode 0600. It replaces nothing that appears meanwhile. Errors: as swap_file().
[[nodiscard]] Result<void> add_file(const std::filesystem::path& path, std::string_view content);
[[nodiscard]] Result<void> remove_file(const std::filesystem::path& path);
/// The directory and those above it that do not exist, from the top down.
[[nodiscard]] std::vector<std::filesystem::path> missing_directories(std::filesystem::path path);
/// Removes the directory and those above it, `levels` in all, as far as they are empty.
void remove_empty_directories(std::filesystem::path path, std::size_t levels);
/// Makes the missing directories of the path, with mode 0755.
[[nodiscard]] Result<void> make_directories(const std::filesystem::path& path);

/// Runs `work` in a thread with its own mounts, in which each path has its content, also one that is missing.
/// Only the programs that `work` starts see that too. `scratch` is any directory that no path is below; nothing is
/// written there.
[[nodiscard]] Result<void> with_files_swapped(const std::map<std::string, std::string_view>& contents,
                                              const std::string& scratch, const std::function<void()>& work);

}  // namespace duet::execd
