// SPDX-License-Identifier: Apache-2.0
// See settings.hpp.
#include "core/sbd/settings.hpp"

#include <algorithm>

#include "core/base/text.hpp"
#include "core/model/state/sbd_report.hpp"

namespace duet::sbd {

namespace {

constexpr std::string_view options_with_value = "Cwdnp12345tIFSsr";

std::vector<std::string_view> parts_of(std::string_view text, std::string_view separators) {
  std::vector<std::string_view> parts;
  for (const std::string_view padded : split(text, separators)) {
    if (const auto part = trimmed(padded, " \t\r"); !part.empty()) parts.push_back(part);
  }
  return parts;
}

void take_option(char letter, std::string_view value, DaemonSettings& settings) {
  if (letter == 'd' && !std::ranges::contains(settings.disks, value)) settings.disks.emplace_back(value);
  if (letter == 'I') settings.io_s = leading_number<std::uint16_t>(value).value_or(UINT16_MAX);
  if (letter == 'Z') settings.fault = "it runs in debug mode (-Z), in which it does not reset the node";
  if (letter == 'T') settings.fault = "it does not set the watchdog's timeout (-T)";
}

/// Parses sbd's command-line options as getopt(3) does.
void take_options(std::string_view options, DaemonSettings& settings) {
  const std::vector<std::string_view> words = parts_of(options, " \t");
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string_view word = words[i];
    for (std::size_t at = 1; word.starts_with('-') && at < word.size(); ++at) {
      const bool has_value = options_with_value.contains(word[at]);
      std::string_view value = word.substr(at + 1);
      if (has_value && value.empty() && i + 1 < words.size()) value = words[++i];
      take_option(word[at], value, settings);
      if (has_value) break;
    }
  }
}

}  // namespace

std::vector<std::string> split_disks(std::string_view list, char separator) {
  std::vector<std::string> disks;
  for (const std::string_view disk : parts_of(list, {&separator, 1})) {
    if (!std::ranges::contains(disks, disk)) disks.emplace_back(disk);
  }
  return disks;
}

Attributes parse_variables(std::string_view file) {
  std::string joined{file};
  for (std::size_t at = joined.find("\\\n"); at != std::string::npos; at = joined.find("\\\n", at)) joined.erase(at, 2);
  Attributes variables;
  for (const std::string_view line : parts_of(joined, "\n")) {
    const std::size_t equals = line.find('=');
    if (line.starts_with('#') || line.starts_with(';') || equals == std::string_view::npos) continue;
    std::string value{trimmed(line.substr(equals + 1), " \t\r")};
    std::erase_if(value, [](char c) { return c == '"' || c == '\''; });
    variables[std::string{trimmed(line.substr(0, equals), " \t\r")}] = value;
  }
  return variables;
}

DaemonSettings daemon_settings(std::string_view file) {
  Attributes variables = parse_variables(file);
  DaemonSettings settings;
  take_options(variables["SBD_OPTS"], settings);
  if (settings.disks.empty()) settings.disks = split_disks(variables["SBD_DEVICE"], ';');
  if (settings.disks.empty() || settings.disks.size() > SbdReport::disks_max) {
    settings.fault = settings.disks.empty() ? "it has no disk, and duet does not support diskless sbd"
                                            : "it has more than three disks";
    settings.disks.clear();
  }
  return settings;
}

std::optional<Watcher> parse_watcher(std::string_view title) {
  constexpr std::string_view before_disk = "sbd: watcher: ";
  constexpr std::string_view before_slot = " - slot: ";
  if (!title.starts_with(before_disk)) return std::nullopt;
  title.remove_prefix(before_disk.size());
  const std::size_t end = title.find(before_slot);
  if (end == std::string_view::npos) return std::nullopt;
  const auto slot = leading_number<std::uint16_t>(title.substr(end + before_slot.size()));
  if (!slot) return std::nullopt;
  return Watcher{std::string{title.substr(0, end)}, *slot};
}

}  // namespace duet::sbd
