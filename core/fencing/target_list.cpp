// SPDX-License-Identifier: Apache-2.0
// Foreign text: taken as it comes, bounded.
#include "core/fencing/target_list.hpp"

#include <algorithm>

#include "core/base/text.hpp"
#include "core/base/uuid.hpp"

namespace duet {

namespace {

constexpr std::size_t targets_max = 1000;  // a hypervisor has fewer machines, and the text is at most 1 MiB
constexpr std::string_view blanks = " \t\r";

/// "NAME UUID STATE"; the name is all that stands before the UUID.
bool take_with_uuid(std::string_view line, ListedTarget& target) {
  for (std::size_t begin = 0; begin < line.size();) {
    const std::size_t end = std::min(line.find_first_of(blanks, begin), line.size());
    const std::string_view word = line.substr(begin, end - begin);
    if (begin > 0 && is_uuid(word)) {
      target.name = trimmed(line.substr(0, begin));
      target.uuid = ascii_lower(word);
      return true;
    }
    begin = end + 1;
  }
  return false;
}

ListedTarget take(std::string_view line) {
  ListedTarget target;
  if (take_with_uuid(line, target)) return target;
  if (const auto comma = line.find(','); comma != std::string_view::npos) {
    target.name = trimmed(line.substr(0, comma));
    const std::string_view rest = line.substr(comma + 1);
    target.alias = trimmed(rest.substr(0, rest.find(',')));
    if (is_uuid(target.alias)) target.uuid = ascii_lower(target.alias);
    return target;
  }
  target.name = line.substr(0, line.find_first_of(blanks));
  return target;
}

}  // namespace

std::vector<ListedTarget> parse_target_list(std::string_view text) {
  std::vector<ListedTarget> targets;
  for (const std::string_view written : split(text, '\n')) {
    const std::string_view line = trimmed(written);
    if (line.empty() || targets.size() == targets_max) continue;
    ListedTarget target = take(line);
    if (!target.name.empty()) targets.push_back(std::move(target));
  }
  return targets;
}

bool lists(const std::vector<ListedTarget>& targets, std::string_view word) {
  const std::string wanted = ascii_lower(word);
  return std::any_of(targets.begin(), targets.end(), [&](const ListedTarget& target) {
    return ascii_lower(target.name) == wanted || (!target.alias.empty() && ascii_lower(target.alias) == wanted) ||
           (!target.uuid.empty() && target.uuid == wanted);
  });
}

}  // namespace duet
