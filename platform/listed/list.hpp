// SPDX-License-Identifier: Apache-2.0
// The node's list of tests and files (duet-readiness(7)). The configuration and the peer can only choose among its
// names, so neither can have root run, read or write anything else.
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/model/config/covered_files.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet {

inline constexpr std::size_t listed_file_max = 16UL * 1024 * 1024;

/// A line `track` or `notify`.
struct ListedScript {
  std::vector<std::string> command;  ///< the program's absolute path, and its arguments
  std::string user = {};             ///< USER or USER:GROUP; empty: root
  friend bool operator==(const ListedScript&, const ListedScript&) = default;
};

struct ReadinessList {
  std::map<std::string, std::vector<std::string>> tests;    ///< the program's absolute path, and its arguments
  std::map<std::string, std::string> files;                 ///< absolute paths
  std::set<std::string> replaceable;                        ///< the files that a roll-out may replace
  std::map<std::string, std::vector<std::string>> reloads;  ///< by file; replaces the reload of the unit
  FilePlaces places = {};                                   ///< only from read_list_and_places()
  std::map<std::string, ListedScript> scripts = {};         ///< by the first two words of the line: "track:uplink"
};

/// Pure. Error: invalid_config, with the number of the line.
[[nodiscard]] Result<ReadinessList> parse_readiness_list(std::string_view text);
/// Errors: as parse_readiness_list() and read_without_links(); not_permitted if a user other than root can change the
/// file or its directory.
[[nodiscard]] Result<ReadinessList> read_readiness_list(const std::string& path);
/// The list, which may be missing, with the places of its lines, of the consent beside it, and of the installed
/// servers. Errors: as read_readiness_list() and read_consent(), but not not_found.
[[nodiscard]] Result<ReadinessList> read_list_and_places(const std::string& path);
/// As read_without_links(), and not_permitted if a user other than root can change the file or its directory.
[[nodiscard]] Result<std::string> read_roots_file(const std::string& path);
/// Resolves the links of a path, provided that only root can have chosen where they lead.
[[nodiscard]] Result<std::filesystem::path> follow_roots_links(const std::filesystem::path& path);
using FileVisitor = std::function<void(const std::string& path, std::string_view content)>;
/// What the nodes compare of a listed path: a file's content, or the names and digests of a directory's entries. Links
/// are followed if every directory on the way to link and target is root's alone. Errors: as read_without_links().
/// `visit` gets each regular file.
[[nodiscard]] Result<std::string> read_listed(const std::string& path, const FileVisitor& visit = {});
/// Reads a regular file of at most 16 MiB. No part of the path may be a symbolic link, or a user who can write to a
/// directory on the path could choose what root reads. Errors: not_found, not_permitted, limit, backend.
[[nodiscard]] Result<std::string> read_without_links(const std::string& path);
/// An O_PATH descriptor of any kind of file, under the same rule.
[[nodiscard]] Result<UniqueFd> open_without_links(const std::filesystem::path& path);

}  // namespace duet
