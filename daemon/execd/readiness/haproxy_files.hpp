// SPDX-License-Identifier: Apache-2.0
// Which files haproxy reads. `arguments` are the files and directories that it is started with.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace duet::execd {

/// Concatenates the files as haproxy reads them: a directory stands for its .cfg files, sorted by name.
[[nodiscard]] std::string content_of_configuration(const std::vector<std::string>& arguments);
/// Whether haproxy reads the file as its configuration. The file need not exist.
[[nodiscard]] bool is_haproxy_configuration(const std::vector<std::string>& arguments,
                                            const std::filesystem::path& file);
/// Whether this text of a configuration may make haproxy open the file. In doubt it may.
[[nodiscard]] bool may_name_file(const std::string& configuration, const std::filesystem::path& file);

}  // namespace duet::execd
