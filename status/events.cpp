// SPDX-License-Identifier: Apache-2.0
// Lines and JSON of events.
#include "status/events.hpp"

#include <algorithm>
#include <utility>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "status/event_json.hpp"
#include "status/json_text.hpp"
#include "status/moves.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

using Json = nlohmann::ordered_json;

std::string node_name(const ClusterEvent& event, const ClusterConfig& config) {
  return event.node ? config.node_name(*event.node) : "";
}

std::size_t node_width(const ClusterConfig& config) {
  std::size_t width = 0;
  for (const Node& node : config.nodes) width = std::max(width, node.name.size());
  return width;
}

std::size_t subject_width(const ClusterConfig& config) {
  std::size_t width = 0;
  for (const Primitive& primitive : config.primitives) width = std::max(width, primitive.id.size());
  for (const Group& group : config.groups) width = std::max(width, group.id.size());
  for (const FenceDevice& device : config.devices) width = std::max(width, device.id.size());
  return width;
}

Json step_numbers(const Incident& incident, const std::vector<ClusterEvent>& events, const ClusterView& view) {
  Json numbers = Json::array();
  for (const ClusterEvent& event : steps_of(incident, events, view)) numbers.push_back(event.number);
  return numbers;
}

bool may_be_learnt_late(const ClusterEvent& event) {
  if (!event.facts) return false;
  const EventAction action = event.facts->action;
  return event.facts->move || event.facts->outage ||
         (action >= EventAction::reboot && action <= EventAction::crash_test);
}

}  // namespace

std::string_view kind_word(EventKind kind) {
  switch (kind) {
    case EventKind::node:
      return "node";
    case EventKind::quorum:
      return "quorum";
    case EventKind::fencing:
      return "fencing";
    case EventKind::resource:
      return "resource";
    case EventKind::configuration:
      return "configuration";
  }
  return "";
}

std::int64_t time_of_event(const ClusterEvent& event) {
  if (event.facts && event.facts->outage) return event.facts->outage->end_ms();
  return event.facts && event.facts->move ? event.facts->move->unix_ms : event.unix_ms;
}

std::vector<ClusterEvent> in_order_of_time(const std::vector<ClusterEvent>& events) {
  constexpr std::int64_t late_ms = 100;  // a record that comes at once stays behind the start that it reports
  std::vector<ClusterEvent> ordered;
  for (const ClusterEvent& event : events) {
    auto place = ordered.end();
    const auto is_later = [&](const ClusterEvent& other) {
      return time_of_event(other) > time_of_event(event) + (may_be_learnt_late(other) ? 0 : late_ms);
    };
    while (may_be_learnt_late(event) && place != ordered.begin() && is_later(*std::prev(place))) --place;
    ordered.insert(place, event);
  }
  return ordered;
}

std::string event_line(const ClusterEvent& event, const ClusterConfig& config, std::int64_t began_ms) {
  const std::string offset = (event.unix_ms < began_ms ? "-" : "+") + seconds_text(std::abs(event.unix_ms - began_ms));
  const std::string time = began_ms == 0 ? iso_time_ms(time_of_event(event)) : formatted("{:>9}", offset);
  const std::string took = event.took_ms > 0 ? seconds_text(event.took_ms) : "";
  const std::string cause = event.cause != 0 ? formatted("  [{}]", event.cause) : "";
  return formatted("{:>5}  {}  {:>8}  {:<{}}  {:<{}}  {}{}\n", event.number, time, took, node_name(event, config),
                   node_width(config), event.subject, subject_width(config), escape_line(event.text), cause);
}

Json event_json(const ClusterEvent& event, const ClusterConfig& config) {
  const EventFacts facts = event.facts.value_or(EventFacts{});
  const bool operation = event.facts && is_operation(facts.action);
  return {{"number", event.number},
          {"cause", event.cause},
          {"time", iso_time_ms(time_of_event(event))},
          {"took_ms", event.took_ms},
          {"kind", kind_word(event.kind)},
          {"node", node_name(event, config)},
          {"subject", event.subject},
          {"text", event.text},
          {"resource", event.kind == EventKind::resource ? event.subject : ""},
          {"action", event.facts ? to_string(facts.action) : ""},
          {"result", event.facts ? to_string(facts.result) : ""},
          {"detail", facts.detail},
          {"status", operation ? to_string(facts.status) : ""},
          {"exit_code", facts.exit_code},
          {"interval_ms", facts.interval / 1ms}};
}

std::string event_json_line(const ClusterEvent& event, const ClusterConfig& config) {
  return json_text(event_json(event, config), -1);
}

std::string events_json(const std::vector<ClusterEvent>& chosen, const std::vector<Incident>& incidents,
                        const std::vector<ClusterEvent>& all, const ClusterView& view,
                        const std::vector<ClusterEvent>& of_peer) {
  Json json{{"schema", "duet.events/1"}, {"from", view.node_name}};
  const std::vector<Incident> known = incidents_in(all, view);
  const Incident* last = last_failover(known);
  json["fail_over"] = {{"began", last != nullptr ? iso_time_ms(last->began_ms) : ""},
                       {"served", last != nullptr && last->restored_ms().has_value()},
                       {"served_after_ms", last != nullptr ? last->restored_ms().value_or(0) : 0},
                       {"text", last != nullptr ? incident_sentence(*last, view.effective) : ""},
                       {"events", last != nullptr ? step_numbers(*last, all, view) : Json::array()}};
  json["incidents"] = Json::array();
  for (const Incident& incident : incidents) {
    json["incidents"].push_back(incident_json(incident, view.effective));
    json["incidents"].back()["events"] = step_numbers(incident, all, view);
  }
  json["moves"] = moves_json(moves_in(chosen));
  json["events"] = Json::array();
  for (const ClusterEvent& event : chosen) json["events"].push_back(event_json(event, view.effective));
  json["peer_events"] = Json::array();
  for (const ClusterEvent& event : of_peer) json["peer_events"].push_back(event_json(event, view.effective));
  return json_text(json, 2);
}

}  // namespace duet::cli
