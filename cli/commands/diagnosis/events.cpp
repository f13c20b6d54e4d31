// SPDX-License-Identifier: Apache-2.0
// events: the last incident step by step, what happened last, what happens from now on.
#include "status/events.hpp"

#include <algorithm>
#include <array>
#include <limits>

#include "cli/commands/diagnosis/hosts.hpp"
#include "cli/commands/diagnosis/moment.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/model/config/members.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

constexpr std::array own_options{"count", "since", "until", "resource", "node", "kind"};
constexpr std::size_t last_ones = 20;      // without options, if no incident is known
constexpr std::size_t before_follow = 10;  // as tail

/// Which events are wanted.
struct Choice {
  std::size_t count = std::numeric_limits<std::size_t>::max();
  std::int64_t since_ms = 0;
  std::int64_t until_ms = std::numeric_limits<std::int64_t>::max();
  std::vector<ObjectId> subjects;  ///< empty: all
  std::optional<NodeId> node;
  std::optional<EventKind> kind;

  [[nodiscard]] bool takes(const ClusterEvent& event) const {
    const bool named = subjects.empty() || std::ranges::contains(subjects, event.subject);
    return named && time_of_event(event) >= since_ms && time_of_event(event) <= until_ms &&
           (!node || event.node == node) && (!kind || event.kind == *kind);
  }
  [[nodiscard]] std::vector<ClusterEvent> of(const std::vector<ClusterEvent>& events) const {
    std::vector<ClusterEvent> chosen;
    std::copy_if(events.begin(), events.end(), std::back_inserter(chosen), [this](const auto& e) { return takes(e); });
    if (chosen.size() > count) chosen.erase(chosen.begin(), chosen.end() - static_cast<std::ptrdiff_t>(count));
    return chosen;
  }
  /// `incidents` and the result are newest first.
  [[nodiscard]] std::vector<Incident> of(std::vector<Incident> incidents, const ClusterConfig& config) const {
    const std::string name = node ? config.node_name(*node) : "";
    const auto is_wanted = [&](const OutageRecord& outage) {
      return (subjects.empty() || std::ranges::contains(subjects, outage.service)) &&
             (!node || outage.from == name || outage.to == name);
    };
    std::erase_if(incidents, [&](const Incident& one) {
      const bool is_its_loss = subjects.empty() && one.loss && (!node || one.loss->node == name);
      return one.ended_ms < since_ms || one.began_ms > until_ms ||
             (!is_its_loss && std::ranges::none_of(one.outages, is_wanted));
    });
    incidents.resize(std::min(incidents.size(), count));
    return incidents;
  }
};

Outcome<EventKind> to_kind(const std::string& text) {
  std::vector<std::string> words;
  for (const EventKind kind : event_kinds) {
    if (kind_word(kind) == text) return kind;
    words.emplace_back(kind_word(kind));
  }
  return usage_failure(formatted("unknown event kind {}", cited(text)), "one of: " + join(words, ", "));
}

Outcome<void> choose_time(const Invocation& call, std::int64_t now_ms, Choice& choice) {
  for (const auto& [option, value] : {std::pair{"since", &choice.since_ms}, std::pair{"until", &choice.until_ms}}) {
    const auto text = call.value(option);
    if (!text) continue;
    const auto moment = DUET_TRY(to_moment(option, *text, now_ms));
    *value = moment;
  }
  return {};
}

Outcome<Choice> choice_of(const Invocation& call, const ClusterView& view) {
  Choice choice;
  if (const auto text = call.value("count")) {
    const auto number = whole_number(*text);
    if (!number || *number == 0) return usage_failure(formatted("-n {} is not a number above 0", cited(*text)));
    choice.count = *number;
  }
  DUET_TRY(choose_time(call, view.now_unix_ms, choice));
  if (const auto id = call.value("resource")) {
    DUET_TRY(need(view.effective, *id, Wanted::resource_or_device));
    choice.subjects = primitives_of(view.effective, *id);
    choice.subjects.push_back(outermost(view.effective, *id));  // the subject of its moves, or a fence device
  }
  if (const auto name = call.value("node")) {
    choice.node = DUET_TRY(find_node(view.effective, *name));
  }
  if (const auto word = call.value("kind")) {
    choice.kind = DUET_TRY(to_kind(*word));
  }
  return choice;
}

std::string line_of(const Shell& shell, const ClusterEvent& event, const ClusterView& view) {
  return shell.format == Format::json ? event_json_line(event, view.effective) : event_line(event, view.effective);
}

/// Each change of the view may be an event, and each event is one: nothing is asked again and again.
Outcome<Exit> follow(Shell& shell, const Choice& choice, const std::vector<ClusterEvent>& known) {
  std::uint64_t last = known.empty() ? 0 : known.back().number;
  auto view = shell.view();
  for (const ClusterEvent& event : choice.of(shell.format == Format::json ? known : in_order_of_time(known)))
    shell.say(line_of(shell, event, **view));
  while (!shell.unread()) {
    view = shell.refresh(30s);
    DUET_TRY(view);
    const auto news = DUET_TRY(shell.events(last));
    for (const ClusterEvent& event : news) {
      last = event.number;
      if (choice.takes(event)) shell.say(line_of(shell, event, **view));
    }
  }
  return Exit::ok;
}

/// `which` counts from the newest incident, or is a time at which it began or lasted.
Outcome<Incident> find_incident(const std::vector<Incident>& incidents, const std::string& which, std::int64_t now_ms) {
  const auto missing = [&](const std::string& why) {
    return failure(to_failure(
        {Errc::not_found, formatted("no incident {} is on record", cited(which)), why, "duet events --incidents"}));
  };
  if (const auto number = whole_number(which)) {
    if (*number >= 1 && *number <= incidents.size()) return incidents[*number - 1];
    return missing(formatted("this node has {}, and 1 is the newest", incidents.size()));
  }
  const std::int64_t moment = DUET_TRY(to_moment("incident", which, now_ms));
  auto found = std::ranges::find(incidents, moment, &Incident::began_ms);
  // The status prints the beginning without its milliseconds.
  const auto lasts = [&](const Incident& one) { return one.began_ms < moment + 1000 && moment <= one.ended_ms; };
  if (found == incidents.end()) found = std::ranges::find_if(incidents, lasts);
  if (found == incidents.end()) return missing("none began or lasted at " + iso_time_ms(moment));
  return *found;
}

Outcome<Exit> tell_incident(Shell& shell, const Invocation& call, const std::string& which) {
  const auto is_given = [&](const char* name) { return call.has(name); };
  if (std::ranges::any_of(own_options, is_given) || call.has("follow") || call.has("incidents")) {
    return usage_failure("--incident shows one whole incident, so no other option can choose",
                         "duet events --incident=1");
  }
  const ClusterView& view = *DUET_TRY(shell.view());
  const auto all = DUET_TRY(shell.events(0));
  const Incident incident = DUET_TRY(find_incident(incidents_in(all, view), which, view.now_unix_ms));
  std::vector<NodeEvents> tellers{{view.self, all}};
  for (const Node& node : view.effective.nodes) {
    if (node.id != view.self) tellers.push_back(events_of_peer(shell, view, node.id));
  }
  if (shell.format != Format::json) {
    shell.out(incident_account(incident, tellers, view));
    return Exit::ok;
  }
  const auto steps = [&](const NodeEvents& one) { return steps_among(incident, one.events, view.effective, one.node); };
  const NodeEvents peer = tellers.size() > 1 ? tellers.back() : NodeEvents{};
  if (!peer.problem.empty()) shell.remark("the steps of the other node are missing: " + peer.problem);
  shell.out(events_json(steps(tellers.front()), {incident}, all, view, steps(peer)));
  return Exit::ok;
}

}  // namespace

Outcome<Exit> events(Shell& shell, const Invocation& call) {
  if (const auto which = call.value("incident")) return tell_incident(shell, call, *which);
  const bool lists_incidents = call.has("incidents");
  if (lists_incidents && (call.has("follow") || call.has("kind"))) {
    return usage_failure("--incidents cannot be combined with -f or --kind, which choose single events",
                         "duet events --incidents [-n N] [--since=T] [--until=T] [--resource=ID] [--node=NODE]");
  }
  auto view = DUET_TRY(shell.view());  // before the events: what happens between the two is told by the next change
  auto choice = DUET_TRY(choice_of(call, *view));
  const auto all = DUET_TRY(shell.events(0));
  if (call.has("follow")) {
    if (!call.has("count")) choice.count = before_follow;
    return follow(shell, choice, all);
  }
  std::vector<Incident> incidents = incidents_in(all, *view);
  if (lists_incidents) incidents = choice.of(std::move(incidents), view->effective);
  if (shell.format == Format::json) {
    shell.out(events_json(choice.of(all), incidents, all, *view));
    return Exit::ok;
  }
  if (lists_incidents) {
    for (const Incident& incident : incidents) shell.out(incident_entry(incident));
    if (incidents.empty()) shell.note("No such incident is on record.\n");
    return Exit::ok;
  }
  const bool chosen =
      std::any_of(own_options.begin(), own_options.end(), [&](const char* name) { return call.has(name); });
  if (!chosen && !incidents.empty()) {
    shell.out(newest_incident_text(incidents, all, *view));
    return Exit::ok;
  }
  if (!chosen) choice.count = last_ones;
  for (const ClusterEvent& event : choice.of(in_order_of_time(all))) shell.out(event_line(event, view->effective));
  return Exit::ok;
}

}  // namespace duet::cli
