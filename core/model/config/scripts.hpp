// SPDX-License-Identifier: Apache-2.0
// Trackers and notify scripts (duet-scripts(7)). Each line is one meta attribute, whose value has the line's settings.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/model/config/config.hpp"

namespace duet {

inline constexpr std::string_view tracker_prefix = "tracker-";
inline constexpr const char* notify_scripts_name = "notify-scripts";
inline constexpr const char* run_notify_scripts_name = "run-notify-scripts";
/// Of trackers, and of resources with notify scripts. Each costs a process and an attribute on both nodes.
inline constexpr std::size_t script_lines_max = 100;

/// "interval=2s text='it works'". A value with a blank or a quote is in single quotes, with its own ones doubled.
[[nodiscard]] std::string settings_text(const Attributes& settings);
/// Absent if the text is not of that form.
[[nodiscard]] std::optional<Attributes> read_settings(std::string_view text);

struct Tracker {
  ObjectId owner;  ///< a primitive or a group
  std::string name;
  /// What is run, as the settings of a check and those of is_only_of_trackers(). Trackers with equal tests share a
  /// checker.
  Attributes test = {};
  int weight = 0;
  bool reverse = false;

  /// The tracker that tells the notify scripts whether the addresses have a carrier. It bars no node.
  [[nodiscard]] bool is_implied() const { return name.empty(); }
  /// The node attribute with its verdict.
  [[nodiscard]] std::string attribute() const { return "tracker:" + owner + ':' + name; }
};

/// Whether these are a Tracker::test, and not the settings of a resource's check.
[[nodiscard]] inline bool is_tracker_test(const Attributes& settings) {
  return settings.contains("fall");
}
/// Whether a Tracker::test has this setting, and no check.
[[nodiscard]] inline bool is_only_of_trackers(std::string_view name) {
  return name == "fall" || name == "rise" || name == "init-fail" || name == "process" || name == "interface";
}

/// Error: invalid_argument.
[[nodiscard]] Result<Tracker> parse_tracker(const ObjectId& owner, const std::string& name, const Attributes& settings);
/// Those that can be read, and the implied ones.
[[nodiscard]] std::vector<Tracker> trackers_of(const ClusterConfig& config);

struct NotifyLine {
  ObjectId owner;      ///< a primitive or a group
  Attributes scripts;  ///< by "master", "backup", "fault", "stop" and "any"
  bool is_group = false;
  std::string label = {};  ///< the name that the script of "any" is given
};

/// Error: invalid_argument.
[[nodiscard]] Result<NotifyLine> parse_notify_line(const ObjectId& owner, bool is_group, const Attributes& settings);
/// Those that can be read; a group's follows those of its members.
[[nodiscard]] std::vector<NotifyLine> notify_lines(const ClusterConfig& config);

/// Whether the meta attribute is named like a line.
[[nodiscard]] bool is_script_meta(std::string_view name);
/// Why that attribute cannot be read; nothing if it can.
[[nodiscard]] std::optional<Error> script_meta_fault(const std::string& name, std::string_view value);
/// The lines of readiness.conf that an object's meta attributes need, by their first two words: "track:uplink".
[[nodiscard]] std::vector<std::string> needed_scripts(const Attributes& meta);
[[nodiscard]] bool runs_notify_scripts(const ClusterConfig& config);
[[nodiscard]] bool uses_scripts(const ClusterConfig& config);

}  // namespace duet
