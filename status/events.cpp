// SPDX-License-Identifier: Apache-2.0
// Lines and JSON of events; which of them belong to the last fail-over.
#include "status/events.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <map>
#include <utility>

#include "core/base/escape.hpp"
#include "core/message/ipc_compat.hpp"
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

bool is_start(const ClusterEvent& event) {
  return step_of(event) == EventStep::started;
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

std::optional<FailOver> last_fail_over(const std::vector<ClusterEvent>& events) {
  std::map<std::uint64_t, std::uint64_t> first;  // of the chain that an event belongs to
  std::uint64_t wanted = 0;
  std::optional<NodeId> target;
  for (const ClusterEvent& event : events) {
    const auto cause = first.find(event.cause);
    first[event.number] = cause == first.end() ? event.number : cause->second;
    if (event.kind != EventKind::fencing) continue;
    if (std::exchange(wanted, first[event.number]) != first[event.number]) target.reset();
    if (step_of(event) == EventStep::to_be_fenced || step_of(event) == EventStep::fenced) target = event.node;
  }
  if (wanted == 0) return std::nullopt;
  FailOver story;
  for (const ClusterEvent& event : events) {
    if (first[event.number] != wanted) continue;
    story.events.push_back(event);
    if (step_of(event) == EventStep::to_be_fenced) story.unfenced = true;
    if (step_of(event) == EventStep::fenced) story.unfenced = false;
    if (event.kind != EventKind::resource) continue;
    story.idle = false;
    // A start that still succeeds on the node that is to be fenced restores nothing.
    story.served_ms = is_start(event) && event.node != target ? std::optional{event.unix_ms} : std::nullopt;
  }
  story.began_ms = story.events.front().unix_ms - story.events.front().took_ms;
  if (story.served_ms) *story.served_ms -= story.began_ms;
  return story;
}

std::string fail_over_sentence(const FailOver& story, const ClusterConfig& config) {
  const auto after = [&](const ClusterEvent& event) { return seconds_text(event.unix_ms - story.began_ms); };
  const ClusterEvent* requested = nullptr;
  const ClusterEvent* fenced = nullptr;
  const ClusterEvent* served = nullptr;
  for (const ClusterEvent& event : story.events) {
    const EventStep step = step_of(event);
    if (step == EventStep::to_be_fenced && fenced == nullptr) requested = &event;
    if (step == EventStep::fenced) fenced = &event;
    if (step == EventStep::started) served = &event;
  }
  const ClusterEvent& fault = story.events.front();
  std::string text = node_name(fault, config) + " " + escape_line(fault.text);
  if (fenced != nullptr) {
    text = fmt::format("{} was fenced after {}", node_name(*fenced, config), after(*fenced));
  } else if (requested != nullptr) {
    text = fmt::format("fencing of {} was requested", node_name(*requested, config));
  }
  if (requested != nullptr && !requested->reason.empty()) text += " (" + escape_line(requested->reason) + ")";
  if (served == nullptr || !story.served_ms) return text;
  const Group* group = config.group_of(served->subject);
  return text + fmt::format("; {} started on {} after {}", group != nullptr ? group->id : served->subject,
                            node_name(*served, config), after(*served));
}

std::string own_fencing_sentence(const FenceEvent& fencing, const ClusterView& view) {
  return fmt::format("{0} was {1} {2}; for the steps, run 'duet events' on {2}", view.node_name,
                     fencing.manual ? "confirmed to be off on" : "fenced by", view.effective.node_name(fencing.by));
}

std::optional<FailOverSummary> missed_fail_over(const std::optional<FailOver>& story, const ClusterView& view) {
  const FenceEvent* last = nullptr;
  for (const FenceEvent& event : view.state.fencing) {
    if (event.outcome == FenceOutcome::succeeded && (last == nullptr || event.unix_ms >= last->unix_ms)) last = &event;
  }
  if (last == nullptr || last->target != view.self || (story && story->began_ms > last->unix_ms)) return std::nullopt;
  return FailOverSummary{last->unix_ms, iso_time(last->unix_ms) + ": " + own_fencing_sentence(*last, view)};
}

std::optional<FailOverSummary> fail_over_summary(const std::vector<ClusterEvent>& events, const ClusterView& view) {
  const auto story = last_fail_over(events);
  if (auto missed = missed_fail_over(story, view); missed || !story) return missed;
  return FailOverSummary{story->began_ms,
                         iso_time(story->began_ms) + ": " + fail_over_sentence(*story, view.effective)};
}

std::string event_line(const ClusterEvent& event, const ClusterConfig& config, std::int64_t began_ms) {
  const std::string time = began_ms == 0 ? iso_time_ms(time_of_event(event))
                                         : fmt::format("{:>9}", "+" + seconds_text(event.unix_ms - began_ms));
  const std::string took = event.took_ms > 0 ? seconds_text(event.took_ms) : "";
  const std::string cause = event.cause != 0 ? fmt::format("  [{}]", event.cause) : "";
  return fmt::format("{:>5}  {}  {:>8}  {:<{}}  {:<{}}  {}{}\n", event.number, time, took, node_name(event, config),
                     node_width(config), event.subject, subject_width(config), escape_line(event.text), cause);
}

std::string fail_over_text(const FailOver& story, const ClusterView& view) {
  std::string text =
      fmt::format("Last failover, as seen by {}. It began at {}\n", view.node_name, iso_time_ms(story.began_ms));
  text += fail_over_sentence(story, view.effective) + ".\n";
  for (const ClusterEvent& event : story.events) text += event_line(event, view.effective, story.began_ms);
  if (story.served_ms) return text + fmt::format("Service restored after {}\n", seconds_text(*story.served_ms));
  if (story.idle && story.unfenced) return text + "This fencing has not succeeded; see duet status\n";
  return text +
         (story.idle ? "No resource had to be started.\n" : "Some resources have not started; see duet status\n");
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

std::string events_json(const std::vector<ClusterEvent>& chosen, const std::vector<ClusterEvent>& all,
                        const ClusterView& view) {
  Json json{{"schema", "duet.events/1"}, {"from", view.node_name}};
  const auto story = last_fail_over(all);
  Json numbers = Json::array();
  if (story) {
    for (const ClusterEvent& event : story->events) numbers.push_back(event.number);
  }
  json["fail_over"] = {{"began", story ? iso_time_ms(story->began_ms) : ""},
                       {"served", story && story->served_ms.has_value()},
                       {"served_after_ms", story ? story->served_ms.value_or(0) : 0},
                       {"text", story ? fail_over_sentence(*story, view.effective) : ""},
                       {"events", std::move(numbers)}};
  json["moves"] = moves_json(moves_in(chosen));
  json["events"] = Json::array();
  for (const ClusterEvent& event : chosen) json["events"].push_back(event_json(event, view.effective));
  return json_text(json, 2);
}

}  // namespace duet::cli
