// SPDX-License-Identifier: Apache-2.0
// See service_commands.hpp.
#include "cli/formats/keepalived/service_commands.hpp"

#include <algorithm>

#include "cli/formats/command_lines.hpp"
#include "cli/words/words.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/base/shell_word.hpp"
#include "core/keepalived/statements.hpp"
#include "core/model/config/scripts.hpp"

namespace duet::cli {

namespace {

std::string id_with(std::string_view prefix, std::string address) {
  std::ranges::replace_if(
      address, [](char c) { return c == ':' || c == '/'; }, '-');
  return formatted("{}-{}", prefix, address);
}

std::vector<std::string> address_words(const keepalived::Address& address, const keepalived::Instance& instance) {
  std::vector<std::string> words{"ocf:duet:IPaddr2", "ip=" + address.ip.to_string(),
                                 formatted("cidr_netmask={}", address.prefix)};
  if (!address.interface.empty()) words.push_back("nic=" + address.interface);
  if (!address.label.empty()) words.push_back("iflabel=" + address.label);
  words.append_range(address.parameters);
  if (instance.announcements > 0) words.push_back(formatted("arp_count={}", instance.announcements));
  if (instance.refresh_seconds) words.push_back(formatted("arp_refresh={}", *instance.refresh_seconds));
  return words;
}

std::vector<std::string> route_words(const keepalived::Route& route) {
  std::vector<std::string> words{"ocf:heartbeat:Route", "destination=" + route.destination};
  if (!route.device.empty()) words.push_back("device=" + route.device);
  words.append_range(route.parameters);
  return words;
}

Attributes settings_among(const std::vector<std::string>& words) {
  Attributes settings;
  for (const std::string& word : words) {
    if (auto setting = name_value(word)) settings.insert(std::move(*setting));
  }
  return settings;
}

keepalived::Finding refusal(const keepalived::Place& place, std::string_view subject, const Error& error) {
  return {keepalived::Fate::lost, place, formatted("{}: {}; it needs {}", subject, error.what, error.fix)};
}

}  // namespace

std::string ServiceCommands::add(const keepalived::Service& service, const Election& election) {
  text_ += formatted("\n# {}\n", escape_line(formatted("{} ({})", title_of(service), to_string(service.place))));
  const std::string id = new_id(keepalived::plain_name(service.name));
  const keepalived::Instance& first = service.instances.front();
  const bool is_group = service.is_sync_group || first.addresses.size() + first.routes.size() > 1;
  const std::string group = is_group ? id : "";
  const auto stickiness = [](const auto& value) { return formatted("resource-stickiness={}", value); };
  // A group's stickiness would count once for each member.
  Words common{"requires=nothing",
               election.never_returns ? stickiness("INFINITY") : stickiness(is_group ? 0 : election.stickiness)};
  if (election.failback_delay > 0s) common.push_back("failback-delay=" + format_duration(election.failback_delay));
  Words meta = !is_group ? common : election.stickiness > 0 ? Words{stickiness(election.stickiness)} : Words{};

  std::vector<std::string> first_addresses;
  for (const keepalived::Instance& instance : service.instances) {
    for (const keepalived::Address& address : instance.addresses) {
      const std::string own = is_group ? new_id(id_with("ip", address.ip.to_string())) : id;
      if (&address == &instance.addresses.front()) first_addresses.push_back(own);
      if (!instance.needs_carrier) meta.emplace_back("check-carrier=false");
      create(own, address_words(address, instance), std::exchange(meta, {}), group);
    }
  }
  for (const keepalived::Instance& instance : service.instances) {
    for (const auto& route : instance.routes)
      create(new_id(id_with("route", route.destination)), route_words(route), {}, group);
  }
  if (is_group) {
    common.insert_range(common.begin(), Words{"resource", "meta", id});
    write(common);
  }
  write({"constraint", "location", id, "prefers", formatted("{}={}", nodes_[0], election.scores[0]),
         formatted("{}={}", nodes_[1], election.scores[1])});
  for (const keepalived::Tracker& tracker : service.trackers) track(id, tracker);
  notify(id, service.notifies, "group=" + service.name);
  for (std::size_t i = 0; i < service.instances.size(); ++i) {
    const keepalived::Instance& instance = service.instances[i];
    notify(service.is_sync_group ? first_addresses[i] : id, instance.notifies, "instance=" + instance.name);
  }
  return id;
}

void ServiceCommands::check_limits(const keepalived::Place& place) {
  const auto check = [&](std::size_t count, std::size_t limit, std::string_view what) {
    if (count <= limit) return;
    findings_.push_back(
        {keepalived::Fate::lost, place, formatted("it needs {} {}, and a cluster can have {}", count, what, limit)});
  };
  check(resources_, limits::resources, "resources");
  check(trackers_, script_lines_max, "trackers");
  check(notify_lines_, script_lines_max, "resources with notify scripts");
}

std::string ServiceCommands::new_id(const std::string& wanted) {
  const int times = ++ids_[wanted];
  return times == 1 ? wanted : new_id(formatted("{}-{}", wanted, times));
}

void ServiceCommands::write(const Words& words) {
  std::string command = "duet";
  for (const std::string& word : words) command += " " + shell_word(escape_line(word));
  text_ += wrapped_command_text(command);
}

void ServiceCommands::create(const std::string& id, Words words, const Words& meta, const std::string& group) {
  ++resources_;
  words.insert_range(words.begin(), Words{"resource", "create", id});
  if (!meta.empty()) words.emplace_back("meta");
  words.append_range(meta);
  if (!group.empty()) words.append_range(Words{"--group", group});
  write(words);
}

void ServiceCommands::track(const std::string& id, const keepalived::Tracker& tracker) {
  Words words{"resource", "track", id, tracker.name};
  if (!tracker.test.empty()) words.push_back(tracker.test);
  if (tracker.interval != 1s) words.push_back("interval=" + format_duration(tracker.interval));
  if (tracker.timeout > 0s && !tracker.test.starts_with("process="))
    words.push_back("timeout=" + format_duration(tracker.timeout));
  if (tracker.fall != 1) words.push_back(formatted("fall={}", tracker.fall));
  if (tracker.rise != 1) words.push_back(formatted("rise={}", tracker.rise));
  if (tracker.fails_at_first) words.emplace_back("init-fail=true");
  if (tracker.weight != 0) words.push_back(formatted("weight={}", tracker.weight));
  if (tracker.is_reversed) words.emplace_back("reverse=true");
  if (const auto parsed = parse_tracker(id, tracker.name, settings_among(words)); !parsed) {
    findings_.push_back(refusal(tracker.place, tracker.name, parsed.error()));
    return;
  }
  ++trackers_;
  write(words);
}

void ServiceCommands::notify(const std::string& id, const std::vector<keepalived::Notify>& notifies,
                             const std::string& owner) {
  if (notifies.empty()) return;
  Words words{"resource", "notify", id};
  for (const keepalived::Notify& one : notifies) words.push_back(formatted("{}={}", one.event, one.name));
  if (std::ranges::contains(notifies, "any", &keepalived::Notify::event)) words.push_back(owner);
  if (const auto parsed = parse_notify_line(id, false, settings_among(words)); !parsed) {
    findings_.push_back(refusal(notifies.front().place, "notify", parsed.error()));
    return;
  }
  ++notify_lines_;
  write(words);
}

}  // namespace duet::cli
