// SPDX-License-Identifier: Apache-2.0
// See scripts.hpp.
#include "core/model/config/scripts.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/options/service_check.hpp"
#include "core/model/similar.hpp"
#include "core/model/state/readiness.hpp"
#include "core/model/validation/validate_parts.hpp"

namespace duet {

namespace {

constexpr std::string_view script_name_form = "a name has up to 64 letters, digits, dots, dashes and underscores";
constexpr std::size_t carrier_list_max = 2000;  ///< bytes; about 100 addresses

std::unexpected<Error> bad_setting(std::string_view name, std::string_view value, std::string_view allowed) {
  return fail(Errc::invalid_argument, formatted("'{}' is not a value of {}", escape_line(value, 80), name), "",
              std::string{allowed});
}

Result<void> need_known_settings(const Attributes& settings, const std::vector<std::string_view>& known) {
  for (const auto& [name, value] : settings) {
    if (std::ranges::contains(known, name)) continue;
    const std::string guess = did_you_mean(name, known);
    return fail(Errc::invalid_argument, formatted("there is no setting '{}'", escape_line(name, 80)), "",
                guess.empty() ? "the settings are " + join(known, ", ") : guess);
  }
  return {};
}

bool is_one_line(std::string_view text) {
  return !text.empty() && text.size() <= 255 && escape_line(text, 1000) == text;
}

Result<void> take_tracker_setting(const std::string& name, const std::string& value, Tracker& tracker) {
  if (name == "weight") {
    const auto weight = parse_between(std::string_view{value}.substr(value.starts_with('+') ? 1 : 0), -254, 254);
    if (!weight) return bad_setting(name, value, "a whole number from -254 to 254");
    tracker.weight = *weight;
  } else if (name == "reverse" || name == "init-fail") {
    const auto is_set = parse_bool(value);
    if (!is_set) return bad_setting(name, value, "true or false");
    if (name == "reverse") tracker.reverse = *is_set;
    if (name == "init-fail" && *is_set) tracker.test[name] = "true";
  } else if (name == "fall" || name == "rise") {
    if (!parse_between(value, 1, 1000)) return bad_setting(name, value, "a number from 1 to 1000");
    tracker.test[name] = value;
  } else if (name == "process") {
    if (!is_one_line(value) || value.starts_with('/')) return bad_setting(name, value, "a name as `ps -e` shows it");
    tracker.test[name] = value;
  } else if (name == "interface") {
    if (!is_one_line(value) || value.size() > 15 || value.find_first_of("/:, ") != std::string::npos)
      return bad_setting(name, value, "the name of one interface, as `ip link` shows it");
    tracker.test[name] = value;
  } else {
    const CheckOption& option = *check_option("check-" + name);
    if (!option.allows(value)) return bad_setting(name, value, option.allowed);
    tracker.test[std::string{option.name}] = value;
  }
  return {};
}

Result<Attributes> settings_of_meta(std::string_view value) {
  if (auto settings = read_settings(value)) return std::move(*settings);
  return fail(Errc::invalid_argument, formatted("'{}' is not a list of settings", escape_line(value, 80)), "",
              "duet resource track ID NAME, or duet resource notify ID any=NAME");
}

Result<Tracker> stored_tracker(const ObjectId& owner, const std::string& name, std::string_view value) {
  const auto settings = DUET_TRY(settings_of_meta(value));
  return parse_tracker(owner, name.substr(tracker_prefix.size()), settings);
}

Result<NotifyLine> stored_notify_line(const ObjectId& owner, bool is_group, std::string_view value) {
  const auto settings = DUET_TRY(settings_of_meta(value));
  return parse_notify_line(owner, is_group, settings);
}

void add_trackers(const ObjectId& owner, const Attributes& meta, std::vector<Tracker>& trackers) {
  for (auto item = meta.lower_bound(std::string{tracker_prefix});
       item != meta.end() && item->first.starts_with(tracker_prefix); ++item) {
    if (auto tracker = stored_tracker(owner, item->first, item->second)) trackers.push_back(std::move(*tracker));
  }
}

void add_notify_line(const ObjectId& owner, bool is_group, const Attributes& meta, std::vector<NotifyLine>& lines) {
  const auto stored = meta.find(notify_scripts_name);
  if (stored == meta.end()) return;
  if (auto line = stored_notify_line(owner, is_group, stored->second)) lines.push_back(std::move(*line));
}

/// The interfaces of the addresses, separated by commas. An address without `nic` stands for its interface.
std::string carrier_list(const ClusterConfig& config, const ObjectId& unit) {
  std::set<std::string> links;
  std::size_t size = 0;
  for (const ObjectId& id : primitives_of(config, unit)) {
    const Primitive* member = config.primitive(id);
    // An unknown agent may make the interface of the later members, as for a VLAN. The idle node then has none.
    if (member == nullptr || agent_kind(member->agent) == AgentKind::other || size > carrier_list_max) break;
    if (!checks_carrier(*member) || resource_options(config, *member).stopped) continue;
    const auto nic = member->parameters.find("nic");
    const std::string link = nic == member->parameters.end() || nic->second.empty()
                                 ? floating_address_of(*member)
                                 : nic->second.substr(0, nic->second.find(':'));  // without a label
    if (is_one_line(link) && links.insert(link).second) size += link.size() + 1;
  }
  return join(links, ",");
}

}  // namespace

std::string settings_text(const Attributes& settings) {
  std::vector<std::string> words;
  for (const auto& [name, value] : settings) {
    std::string word = value;
    if (value.find_first_of(" '") != std::string::npos) {
      word = "'";
      for (const char c : value) word.append(c == '\'' ? 2 : 1, c);
      word += '\'';
    }
    words.push_back(formatted("{}={}", name, word));
  }
  return join(words, " ");
}

std::optional<Attributes> read_settings(std::string_view text) {
  Attributes settings;
  while (!(text = trimmed_front(text, " ")).empty()) {
    const std::size_t equals = text.find_first_of("= ");
    if (equals == std::string_view::npos || text[equals] != '=') return std::nullopt;
    const auto [item, is_new] = settings.try_emplace(std::string{text.substr(0, equals)});
    text.remove_prefix(equals + 1);
    bool is_quoted = false;
    for (; !text.empty() && (is_quoted || text.front() != ' '); text.remove_prefix(1)) {
      if (is_quoted && text.starts_with("''")) {
        text.remove_prefix(1);
      } else if (text.front() == '\'') {
        is_quoted = !is_quoted;
        continue;
      }
      item->second += text.front();
    }
    if (is_quoted || !is_new) return std::nullopt;
  }
  return settings;
}

Result<Tracker> parse_tracker(const ObjectId& owner, const std::string& name, const Attributes& settings) {
  if (!is_list_name(name)) {
    return fail(Errc::invalid_argument, formatted("'{}' cannot name a tracker", escape_line(name, 80)),
                std::string{script_name_form},
                formatted("give a program its name in {}: track NAME PROGRAM", readiness_list_path));
  }
  DUET_TRY(need_known_settings(settings, {"url", "status", "text", "process", "interface", "interval", "timeout",
                                          "fall", "rise", "init-fail", "weight", "reverse"}));
  Tracker tracker{owner, name, {{"check-interval", "1s"}, {"fall", "1"}, {"rise", "1"}}};
  for (const auto& [setting, value] : settings) DUET_TRY(take_tracker_setting(setting, value, tracker));
  const auto refuse = [](std::string what) { return fail(Errc::invalid_argument, std::move(what)); };
  const std::size_t looks = settings.count("process") + settings.count("interface");
  if (looks + settings.count("url") > 1) return refuse("a tracker has only one of url, process and interface");
  if (settings.contains("status") && !(settings.contains("url") && settings.at("url").starts_with("http")))
    return refuse("status is only for an HTTP URL");
  if (looks > 0 && (settings.contains("text") || settings.contains("timeout")))
    return refuse("text and timeout are only for a script or a URL");
  if (looks == 0 && !settings.contains("url")) tracker.test[check_script_name] = name;
  tracker.test.try_emplace("check-timeout", tracker.test.at("check-interval"));
  return tracker;
}

std::vector<Tracker> trackers_of(const ClusterConfig& config) {
  std::vector<Tracker> trackers;
  for (const Primitive& primitive : config.primitives) add_trackers(primitive.id, primitive.meta, trackers);
  for (const Group& group : config.groups) add_trackers(group.id, group.meta, trackers);
  std::set<ObjectId> units;
  for (const NotifyLine& line : notify_lines(config)) units.insert(outermost(config, line.owner));
  for (const ObjectId& unit : units) {
    if (std::string links = carrier_list(config, unit); !links.empty())
      trackers.push_back({unit, "", {{"interface", std::move(links)}, {"check-interval", "10s"}}});
  }
  return trackers;
}

Result<NotifyLine> parse_notify_line(const ObjectId& owner, bool is_group, const Attributes& settings) {
  DUET_TRY(need_known_settings(settings, {"master", "backup", "fault", "stop", "any", "instance", "group"}));
  NotifyLine line{owner, {}, is_group, owner};
  for (const auto& [name, value] : settings) {
    if (name == "instance" || name == "group") {
      if (!is_one_line(value)) return bad_setting(name, value, "one line of up to 255 bytes");
      line.is_group = name == "group";
      line.label = value;
    } else if (is_list_name(value)) {
      line.scripts[name] = value;
    } else {
      return bad_setting(name, value, formatted("the NAME of a line 'notify NAME PROGRAM' in {}", readiness_list_path));
    }
  }
  if (settings.size() > line.scripts.size() + 1) return fail(Errc::invalid_argument, "give either instance or group");
  if (line.scripts.empty())
    return fail(Errc::invalid_argument, "no script is named", "", "master=, backup=, fault=, stop= or any=");
  return line;
}

std::vector<NotifyLine> notify_lines(const ClusterConfig& config) {
  std::vector<NotifyLine> lines;
  for (const Primitive& primitive : config.primitives) add_notify_line(primitive.id, false, primitive.meta, lines);
  for (const Group& group : config.groups) add_notify_line(group.id, true, group.meta, lines);
  return lines;
}

bool is_script_meta(std::string_view name) {
  return name.starts_with(tracker_prefix) || name == notify_scripts_name;
}

std::optional<Error> script_meta_fault(const std::string& name, std::string_view value) {
  const auto fault_of = [](const auto& read) { return read ? std::nullopt : std::optional{read.error()}; };
  return name == notify_scripts_name ? fault_of(stored_notify_line({}, false, value))
                                     : fault_of(stored_tracker({}, name, value));
}

std::vector<std::string> needed_scripts(const Attributes& meta) {
  std::vector<Tracker> trackers;
  std::vector<NotifyLine> lines;
  add_trackers({}, meta, trackers);
  add_notify_line({}, false, meta, lines);
  std::set<std::string> needed;
  for (const Tracker& tracker : trackers) {
    if (tracker.test.contains(check_script_name)) needed.insert("track:" + tracker.name);
  }
  for (const NotifyLine& line : lines) {
    for (const auto& [state, name] : line.scripts) needed.insert("notify:" + name);
  }
  return {needed.begin(), needed.end()};
}

bool runs_notify_scripts(const ClusterConfig& config) {
  const auto set = config.properties.find(run_notify_scripts_name);
  return set == config.properties.end() || parse_bool(set->second).value_or(true);
}

bool uses_scripts(const ClusterConfig& config) {
  return config.properties.contains(run_notify_scripts_name) || !trackers_of(config).empty() ||
         !notify_lines(config).empty();
}

void validation::check_scripts(const ClusterConfig& config, Findings& out) {
  const auto check = [&](std::string_view what, const std::vector<ObjectId>& owners) {
    if (owners.size() > script_lines_max)
      error(out, "", formatted("{} {} exceed the limit of {}", owners.size(), what, script_lines_max));
    for (const ObjectId& owner : std::set<ObjectId>{owners.begin(), owners.end()}) {
      if (config.clone_around(owner) == nullptr) continue;
      error(out, owner, formatted("{} cannot both be cloned and have {}", owner, what),
            "put them on the floating address or its group");
    }
  };
  std::vector<ObjectId> owners;
  for (const Tracker& tracker : trackers_of(config)) {
    if (!tracker.is_implied()) owners.push_back(tracker.owner);
  }
  check("trackers", std::exchange(owners, {}));
  for (const NotifyLine& line : notify_lines(config)) owners.push_back(line.owner);
  check("notify scripts", owners);
}

}  // namespace duet
