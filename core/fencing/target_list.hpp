// SPDX-License-Identifier: Apache-2.0
// What a fence agent prints for `list`: the machines that its device can switch (agents.md 4.1).
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace duet {

struct ListedTarget {
  std::string name;   ///< by which the device knows it; never empty
  std::string alias;  ///< second name; may be empty
  std::string uuid;   ///< 36 characters in lower case; empty: the device does not tell
};

/// Lines "NAME", "NAME,ALIAS", "NAME,ALIAS,STATE", or "NAME UUID STATE" as fence_xvm prints them (there a name may have
/// blanks). Other lines are names with a remark behind a blank. At most 1000 targets are taken; foreign text, so
/// nothing is an error.
[[nodiscard]] std::vector<ListedTarget> parse_target_list(std::string_view text);

/// Whether the device lists `word` as name, alias or UUID. Letters of any case: as administrators know it.
[[nodiscard]] bool lists(const std::vector<ListedTarget>& targets, std::string_view word);

}  // namespace duet
