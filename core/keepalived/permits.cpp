// SPDX-License-Identifier: Apache-2.0
// See permits.hpp.
#include "core/keepalived/permits.hpp"

#include <algorithm>
#include <map>
#include <ranges>

#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"

namespace duet::keepalived {

namespace {

std::map<std::string, Program> programs_by_name(const Conf& conf) {
  std::map<std::string, Program> programs;
  for (const Service& service : conf.services) {
    for (const Tracker& tracker : service.trackers) {
      if (tracker.test.empty()) programs.emplace("track " + tracker.name, tracker.program);
    }
    for (const Notify& notify : service.notifies) programs.emplace("notify " + notify.name, notify.program);
    for (const Instance& instance : service.instances) {
      for (const Notify& notify : instance.notifies) programs.emplace("notify " + notify.name, notify.program);
    }
  }
  return programs;
}

/// Root's list has quotes, but no backslash.
std::string list_word(std::string_view word) {
  if (!word.contains('\'')) return shell_word(word);
  std::string quoted = "'";
  for (const char c : word) quoted += c == '\'' ? std::string{R"('"'"')"} : std::string{c};
  return quoted + "'";
}

bool is_script_name(std::string_view text) {
  const std::string_view name = text.substr(text.find(' ') + 1);
  return (text.starts_with("track ") || text.starts_with("notify ")) && name.size() <= limits::id_length &&
         shell_word(name) == name && name.find_first_of(",:=/@+%") == std::string_view::npos;
}

}  // namespace

std::vector<std::string> permit_lines(const Conf& conf, const std::vector<std::string>& needed) {
  std::map<std::string, Program> programs = programs_by_name(conf);
  for (const std::string& name : needed) {
    if (is_script_name(name)) programs.emplace(name, Program{{"/bin/true"}});
  }
  std::vector<std::string> lines;
  lines.reserve(programs.size());
  for (const auto& [name, program] : programs) {
    lines.push_back(formatted("{}{}{} {}", name, program.user.empty() ? "" : " user=", program.user,
                              join(program.words | std::views::transform(list_word), " ")));
  }
  return lines;
}

std::vector<std::string> script_names(const Conf& conf) {
  return programs_by_name(conf) | std::views::keys | std::ranges::to<std::vector>();
}

}  // namespace duet::keepalived
