// SPDX-License-Identifier: Apache-2.0
// Columns as wide as what stands in them: node, area, grade, text; what mends it behind a short text, below a long one.
#include "cli/render/doctor_text.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "status/json_text.hpp"

namespace duet::cli {

namespace {

/// A test that was not made is no fault, but has not passed either.
bool counts_as_passed(const doctor::Check& check) {
  return check.has_passed() && check.code != Code::configuration_untested;
}

constexpr std::size_t longest_text = 1000;  // parts of it may come from another machine
constexpr std::size_t short_text = 80;

std::size_t count(const std::vector<doctor::Check>& checks, Severity grade) {
  return static_cast<std::size_t>(
      std::count_if(checks.begin(), checks.end(), [&](const doctor::Check& check) { return check.severity == grade; }));
}

std::string counted(std::size_t number, std::string_view word) {
  return formatted("{} {}{}", number, word, number == 1 ? "" : "s");
}

std::string summary(const std::vector<doctor::Check>& checks) {
  const std::size_t errors = count(checks, Severity::error);
  const std::size_t warnings = count(checks, Severity::warning);
  std::string bad = errors == 0 ? "" : counted(errors, "error");
  if (warnings != 0) bad += (bad.empty() ? "" : ", ") + counted(warnings, "warning");
  const std::string sum =
      formatted("{} of {} checks passed", std::ranges::count_if(checks, counts_as_passed), checks.size());
  return bad.empty() ? sum + "\n" : formatted("{} ({})\n", sum, bad);
}

/// Breaks `text`, which begins in column `used`, between words. A command gets a line of its own if it does not fit,
/// and a backslash where it is broken, so that it can be copied.
std::string folded(std::string_view text, std::size_t used, std::size_t columns) {
  constexpr std::array programs{"duet",     "systemctl",   "journalctl", "firewall-cmd",
                                "virt-xml", "timedatectl", "ip",         "df"};
  constexpr std::size_t indent = 4;
  std::string out;
  bool in_command = false;
  while (!text.empty()) {
    const std::string_view word = text.substr(0, text.find(' '));
    const bool begins_command = (out.ends_with(':') || out.ends_with(';')) && std::ranges::contains(programs, word);
    const std::size_t needed = begins_command ? text.substr(0, text.find("; ")).size() : word.size();
    if (!out.empty()) {
      const bool fits = used + needed + 3 <= columns;  // with the blank before it, and a backslash after it
      out += fits ? " " : formatted("{}\n{:{}}", in_command ? " \\" : "", "", indent);
      used = fits ? used + 1 : indent;
    }
    out += word;
    used += word.size();
    in_command = (in_command || begins_command) && !word.ends_with(';') && !word.ends_with(',');
    text.remove_prefix(std::min(word.size() + 1, text.size()));
  }
  return out;
}

std::string colored(std::string_view word, Severity grade, bool color) {
  if (!color) return std::string{word};
  const char* code = grade == Severity::error ? "31" : grade == Severity::warning ? "33" : "32";
  return formatted("\033[{}m{}\033[0m", code, word);
}

}  // namespace

std::string doctor_text(const std::vector<doctor::Check>& checks, bool all, bool color, std::size_t columns) {
  std::size_t node_width = 0;
  std::size_t area_width = 0;
  const auto shown = [&](const doctor::Check& check) { return all || check.severity != Severity::ok; };
  for (const doctor::Check& check : checks) {
    if (!shown(check)) continue;
    node_width = std::max(node_width, check.node.size());
    area_width = std::max(area_width, to_string(check.area).size());
  }
  std::string out;
  for (const doctor::Check& check : checks) {
    if (!shown(check)) continue;
    const std::string grade = formatted("{:<7}", grade_of(check));
    const std::string text = abridge_line(check.text, longest_text);
    const std::string fix = "fix: " + escape_line(check.fix, longest_text);
    const std::size_t indent = node_width + area_width + 10;
    out += formatted("{:<{}} {:<{}} {} {}", check.node, node_width, to_string(check.area), area_width,
                     colored(grade, check.severity, color), columns == 0 ? text : folded(text, indent, columns));
    if (!check.fix.empty() && columns != 0) {
      out += "\n  " + folded(fix, 2, columns);
    } else if (!check.fix.empty()) {
      out += (text.size() <= short_text ? "     " : "\n" + std::string(indent, ' ')) + fix;
    }
    out += "\n";
  }
  return out + summary(checks);
}

std::string doctor_json(const std::vector<doctor::Check>& checks) {
  nlohmann::ordered_json json{{"schema", "duet.doctor/1"},
                              {"passed", std::ranges::count_if(checks, counts_as_passed)},
                              {"warnings", count(checks, Severity::warning)},
                              {"errors", count(checks, Severity::error)},
                              {"checks", nlohmann::ordered_json::array()}};
  for (const doctor::Check& check : checks) {
    const char* grade = check.severity == Severity::error     ? "error"
                        : check.severity == Severity::warning ? "warning"
                                                              : "ok";
    json["checks"].push_back({{"node", check.node},
                              {"area", to_string(check.area)},
                              {"grade", grade},
                              {"text", check.text},
                              {"fix", check.fix},
                              {"code", to_string(check.code)},
                              {"subject", check.subject},
                              {"passed", counts_as_passed(check)}});
  }
  return json_text(json);
}

}  // namespace duet::cli
