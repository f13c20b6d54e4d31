// SPDX-License-Identifier: Apache-2.0
// See preparation.hpp.
#include "core/sbd/preparation.hpp"

#include <algorithm>
#include <array>

#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/options/options.hpp"
#include "core/model/state/sbd_report.hpp"
#include "core/sbd/margin.hpp"
#include "core/sbd/settings.hpp"

namespace duet::sbd {

namespace {

/// After its delay, sbd may allocate a slot (2 s by default) and must read its disks (3 s) before the start is over.
constexpr Duration start_after_delay = 5s;

/// sbd tries a boolean first, so "1" means msgwait. It ignores a value that it cannot parse.
Duration start_delay(std::string_view value, std::uint32_t msgwait_s) {
  if (const auto enabled = parse_bool(value)) return *enabled ? msgwait_s * 1s : 0s;
  return parse_duration(value).value_or(0s);
}

bool has_only_digits(std::string_view text) {
  return text.find_first_not_of("0123456789") == std::string_view::npos;
}

bool is_plain_word(std::string_view text, std::string_view also) {
  return !text.empty() && std::ranges::all_of(text, [&](char c) {
    return (ascii_lower(c) >= 'a' && ascii_lower(c) <= 'z') || (c >= '0' && c <= '9') || also.contains(c);
  });
}

bool is_seconds(std::string_view value) {
  return !value.empty() && value.size() <= 5 && has_only_digits(value);
}

bool is_timeout_action(std::string_view value) {
  const auto is_flush = [](std::string_view word) { return word == "flush" || word == "noflush"; };
  const auto is_end = [](std::string_view word) { return word == "reboot" || word == "off" || word == "crashdump"; };
  const std::size_t comma = value.find(',');
  if (comma == std::string_view::npos) return is_flush(value) || is_end(value);
  const std::string_view first = value.substr(0, comma);
  const std::string_view second = value.substr(comma + 1);
  return (is_flush(first) && is_end(second)) || (is_end(first) && is_flush(second));
}

struct VariableRule {
  std::string_view name;
  std::string_view allowed;
  bool (*accepts)(std::string_view);
};

constexpr auto variable_rules = std::to_array<VariableRule>({
    {"SBD_DELAY_START", "yes, no or seconds",
     [](std::string_view value) { return value == "yes" || value == "no" || is_seconds(value); }},
    {"SBD_DEVICE", "paths", [](std::string_view value) { return is_plain_word(value, "/._:@+=-;"); }},
    {"SBD_OPTS", "-n NODE",
     [](std::string_view value) { return value.starts_with("-n ") && is_plain_word(value.substr(3), "._-"); }},
    {"SBD_STARTMODE", "always or clean", [](std::string_view value) { return value == "always" || value == "clean"; }},
    {"SBD_TIMEOUT_ACTION", "flush or noflush, and reboot, off or crashdump: flush,reboot", is_timeout_action},
    {"SBD_WATCHDOG_DEV", "/dev/watchdog or /dev/watchdogN; without a watchdog a hung node would not reset",
     [](std::string_view value) { return value.starts_with("/dev/watchdog") && has_only_digits(value.substr(13)); }},
    {"SBD_WATCHDOG_TIMEOUT", "seconds", is_seconds},
});

}  // namespace

Result<void> check_disk_paths(const std::vector<std::string>& paths) {
  if (paths.empty()) {
    return fail(Errc::invalid_argument, "no disk is given, and duet does not support diskless sbd",
                "it relies on Pacemaker and on quorum, and each of two nodes keeps its quorum when they lose contact",
                "add device=PATH for each of one to three shared disks");
  }
  if (paths.size() > SbdReport::disks_max) return fail(Errc::invalid_argument, "sbd takes at most three disks");
  for (const std::string& path : paths) {
    if (!path.starts_with("/dev/") || path.size() > SbdReport::text_length || !is_plain_word(path, "/._:@+=-")) {
      return fail(Errc::invalid_argument, formatted("'{}' is not a path that sbd can use", escape_line(path, 200)),
                  "it must be below /dev, and have only letters, digits and /._:@+=-", "use a name in /dev/disk/by-id");
    }
    if (std::ranges::count(paths, path) > 1) return fail(Errc::invalid_argument, path + " is given twice");
  }
  return {};
}

Result<void> check_timeouts(std::uint32_t watchdog_s, std::uint32_t loop_s, std::uint32_t msgwait_s) {
  if (loop_s == 0 || watchdog_s <= loop_s) {
    return fail(Errc::invalid_argument,
                formatted("a watchdog timeout of {} s does not fit a loop of {} s", watchdog_s, loop_s),
                "sbd feeds the watchdog once in each loop", "make watchdog-timeout longer than loop-timeout");
  }
  if (msgwait_s > longest_reset(watchdog_s, loop_s)) return {};
  return fail(
      Errc::invalid_argument, formatted("a msgwait of {} s is too short", msgwait_s),
      formatted("a node can take {} s to reset, so its resources could run twice", longest_reset(watchdog_s, loop_s)),
      formatted("initialise the disks with msgwait-timeout={}", default_msgwait(watchdog_s, loop_s)));
}

Result<void> check_variables(const Attributes& variables) {
  for (const auto& [name, value] : variables) {
    const auto* const rule = std::ranges::find(variable_rules, name, &VariableRule::name);
    if (rule == variable_rules.end()) {
      return fail(Errc::invalid_argument,
                  formatted("'{}' is not an option of sbd that can be set", escape_line(name, 64)), "",
                  "SBD_DELAY_START, SBD_STARTMODE, SBD_TIMEOUT_ACTION or SBD_WATCHDOG_TIMEOUT");
    }
    if (rule->accepts(value)) continue;
    return fail(Errc::invalid_argument, formatted("'{}' is not a valid value for {}", escape_line(value, 200), name),
                "", std::string{rule->allowed});
  }
  const auto disks = variables.find("SBD_DEVICE");
  return check_disk_paths(split_disks(disks == variables.end() ? "" : disks->second, ';'));
}

Result<void> check_start_delay(std::string_view value, std::uint32_t msgwait_s, Duration start_timeout) {
  const Duration delay = start_delay(value, msgwait_s);
  if (delay == 0s || delay + start_after_delay <= start_timeout) return {};
  return fail(
      Errc::invalid_argument,
      formatted("SBD_DELAY_START={} delays sbd by {} s, which is too long for {}", escape_line(value, 64), delay / 1s,
                sbd_unit),
      formatted("systemd ends its start after {} s, so sbd would never run", start_timeout / 1s),
      formatted("give a shorter SBD_DELAY_START, or set TimeoutStartSec={} or more on both nodes: systemctl edit sbd",
                (delay + start_after_delay) / 1s));
}

/// The last assignment of a variable wins, so an earlier one that spans several lines need not be removed.
std::string with_variables(std::string_view file, const Attributes& variables) {
  std::string text;
  for (const std::string_view line : split_keeping_empty(file, '\n')) {
    const bool replaced = variables.contains(std::string{line.substr(0, line.find('='))}) && !line.ends_with('\\');
    if (!replaced) text += formatted("{}\n", line);
  }
  for (const auto& [name, value] : variables) text += formatted("{}=\"{}\"\n", name, value);
  return text;
}

}  // namespace duet::sbd
