// SPDX-License-Identifier: Apache-2.0
// Which file a name of a roll-out stands for on this node, and whether root allows it to be written.
#pragma once

#include <string>
#include <vector>

#include "core/message/planned_work.hpp"
#include "platform/listed/list.hpp"

namespace duet::execd {

/// Enters the name into `list` as if it had a line. A line with the same path lends it its reload and its permission.
void add_target(ReadinessList& list, const std::string& name, const std::string& path);

/// The node's list with an entry for each of these files. Errors: refused, and those of read_list_and_places().
[[nodiscard]] Result<ReadinessList> list_naming(const std::string& list_path, const std::vector<std::string>& names);

/// As list_naming(), if root allows all of the files to be written. `with_keys`: the directory of the fence keys
/// counts too.
[[nodiscard]] Result<ReadinessList> list_allowing(const std::string& list_path, const std::vector<std::string>& names,
                                                  bool with_keys = false);

/// Refuses to write a link or a program, to add a file or directory without a consent, and to replace a fence key.
/// `list` is from list_allowing().
[[nodiscard]] Result<void> check_target(const ReadinessList& list, const ListedContent& file);

/// A replaced file keeps its mode, which was chosen for what it had until now. Error: refused.
[[nodiscard]] Result<void> check_readers(const std::string& path, std::string_view content);

}  // namespace duet::execd
