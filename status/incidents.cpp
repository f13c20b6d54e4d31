// SPDX-License-Identifier: Apache-2.0
// Collects the records; incident_text.cpp has the texts.
#include "status/incidents.hpp"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <iterator>
#include <map>
#include <ranges>
#include <set>
#include <tuple>

#include "core/model/config/members.hpp"

namespace duet::cli {

namespace {

using OutageState = OutageRecord::State;

/// Releases up to 0.5.0 have stored one move for each service, each with its own estimate of the beginning.
void add_stored_move(std::vector<OutageRecord>& records, const MoveRecord& move) {
  OutageRecord outage{.cause = move.reason,
                      .author = move.node,
                      .service = move.service,
                      .from = move.from,
                      .to = move.to,
                      .failed_on = move.started ? "" : move.to,
                      .down_ms = move.unix_ms - move.away_ms.value_or(0),
                      .lasted_ms = move.away_ms.value_or(0),
                      .began_unseen = !move.away_ms,
                      .state = move.started ? OutageState::served : OutageState::unknown};
  const auto sibling = std::ranges::find_if(records, [&](const OutageRecord& one) {
    return one.cause == outage.cause && one.service != outage.service && std::abs(one.began_ms - outage.down_ms) < 1000;
  });
  outage.began_ms = sibling != records.end() ? sibling->began_ms : outage.down_ms;
  records.push_back(std::move(outage));
}

/// One record for each outage. A final one replaces the present state, which replaces an interim record. After a split
/// that has healed, both nodes may have a final one.
std::vector<OutageRecord> valid_records(const std::vector<ClusterEvent>& events, const ClusterView& view) {
  std::vector<OutageRecord> records;
  for (const ClusterEvent& event : events) {
    if (event.facts && event.facts->move) add_stored_move(records, *event.facts->move);
    if (event.facts && event.facts->outage) records.push_back(*event.facts->outage);
  }
  const std::size_t stored = records.size();
  records.append_range(view.outages);
  std::vector<OutageRecord> last_words;
  for (const auto& [index, record] : std::views::enumerate(records)) {
    const auto replaces_it = [&](const OutageRecord& one) { return one.replaces(record); };
    if (record.is_withdrawn || std::ranges::any_of(records, replaces_it)) continue;
    last_words.push_back(record);
    if (std::cmp_less(index, stored) && record.state == OutageState::down)
      last_words.back().state = OutageState::unknown;
  }
  // The order of the events must not count, because it differs between the nodes.
  std::ranges::stable_sort(last_words, {}, [](const OutageRecord& one) {
    return std::tuple{one.state == OutageState::unknown,
                      one.state == OutageState::down,
                      one.down_ms,
                      -one.lasted_ms,
                      one.author,
                      one.sequence};
  });
  std::vector<OutageRecord> valid;
  for (OutageRecord& record : last_words) {
    const auto hides_it = [&](const OutageRecord& one) {
      // While one node is out of contact, the other one may see a real outage.
      const bool are_two =
          record.state == OutageState::served && one.was_out_of_contact() != record.was_out_of_contact();
      return one.overlaps(record) && !are_two;
    };
    if (std::ranges::none_of(valid, hides_it)) valid.push_back(std::move(record));
  }
  return valid;
}

/// In a split that heals, each node has recorded the other one as lost. The account that has services counts.
void merge_splits(std::vector<Incident>& incidents) {
  const auto is_split = [](const Incident& one) { return one.loss && one.loss->end == NodeLoss::End::returned; };
  const auto rank = [](const Incident& one) { return std::pair{!one.outages.empty(), one.author}; };
  for (auto one = incidents.begin(); one != incidents.end(); ++one) {
    const auto mirror = std::find_if(one + 1, incidents.end(), [&](const Incident& other) {
      return is_split(*one) && is_split(other) && other.loss->node != one->loss->node && one->began_ms < other.ended_ms;
    });
    if (mirror == incidents.end()) continue;
    if (rank(*mirror) > rank(*one)) std::iter_swap(one, mirror);
    if (one->outages.empty()) one->also_lost = mirror->loss->node;
    std::ranges::move(mirror->outages, std::back_inserter(one->outages));
    one->ended_ms = std::max(one->ended_ms, mirror->ended_ms);
    incidents.erase(mirror);
  }
}

}  // namespace

bool Incident::is_failover() const {
  return loss ? loss->end != NodeLoss::End::returned || loss->taken_over : cause.cause == MoveCause::fencing;
}

bool Incident::has(OutageRecord::State state) const {
  return std::ranges::contains(outages, state, &OutageRecord::state);
}

std::optional<std::int64_t> Incident::restored_ms() const {
  std::optional<std::int64_t> longest;
  for (const OutageRecord& outage : outages) {
    if (outage.state != OutageState::served) return std::nullopt;
    longest = std::max(longest.value_or(0), outage.end_ms() - began_ms);
  }
  return longest;
}

std::vector<Incident> incidents_in(const std::vector<ClusterEvent>& events, const ClusterView& view) {
  std::map<std::pair<std::int64_t, std::string>, Incident, std::greater<>> found;
  for (OutageRecord& record : valid_records(events, view)) {
    const Incident first{record.began_ms, record.began_ms, record.cause, record.loss, record.author, {}};
    Incident& incident = found.try_emplace({record.began_ms, record.cause.text}, first).first->second;
    // A service can be back before the fencing has ended.
    if (record.loss && (!incident.loss || incident.is_unfenced())) incident.loss = record.loss;
    incident.ended_ms = std::max(incident.ended_ms, record.end_ms());
    if (!record.service.empty()) incident.outages.push_back(std::move(record));
  }
  std::vector<Incident> incidents;
  for (auto& [key, incident] : found) {
    if (!incident.outages.empty() || incident.loss) incidents.push_back(std::move(incident));
  }
  merge_splits(incidents);
  for (Incident& incident : incidents) {
    std::ranges::stable_sort(incident.outages, {}, &OutageRecord::service);
    // A takeover that the node has given up at the join was no failover.
    if (!incident.outages.empty() && std::ranges::all_of(incident.outages, &OutageRecord::was_out_of_contact))
      incident.loss->taken_over = false;
  }
  return incidents;
}

const Incident* last_failover(const std::vector<Incident>& incidents) {
  const auto found = std::ranges::find_if(incidents, &Incident::is_failover);
  return found == incidents.end() ? nullptr : &*found;
}

std::vector<ClusterEvent> steps_of(const Incident& incident, const std::vector<ClusterEvent>& events,
                                   const ClusterView& view) {
  // A node that has returned was up all along, and may have tried to fence the other one.
  if (incident.has_lost(view.node_name) && incident.loss->end != NodeLoss::End::returned) return {};
  return steps_among(incident, events, view.effective, view.self);
}

std::vector<ClusterEvent> steps_among(const Incident& incident, const std::vector<ClusterEvent>& events,
                                      const ClusterConfig& config, NodeId teller) {
  constexpr std::int64_t cause_counts_ms = 60'000;
  constexpr std::int64_t slack_ms = 20;  // the other node may have made the record, and has seen each step earlier
  const std::int64_t slack = incident.author == teller ? 2 : slack_ms;
  const auto belongs = [&](const ClusterEvent& event) {
    if (event.unix_ms < incident.began_ms - slack || event.unix_ms > incident.ended_ms + slack) return false;
    if (event.facts && (event.facts->move || event.facts->outage)) return false;
    if (event.kind != EventKind::resource) return incident.loss.has_value() && event.kind != EventKind::quorum;
    return std::ranges::contains(incident.outages, outermost(config, event.subject), &OutageRecord::service);
  };
  std::set<std::uint64_t> numbers;
  for (auto event = events.rbegin(); event != events.rend(); ++event) {
    const bool is_cause = numbers.erase(event->number) > 0 && event->unix_ms >= incident.began_ms - cause_counts_ms;
    if (is_cause || belongs(*event)) numbers.insert({event->number, event->cause});
  }
  std::vector<ClusterEvent> steps;
  for (const ClusterEvent& event : events) {
    // The node may be powered on again after the services have started.
    const bool powers_on = event.facts && event.facts->action == EventAction::power_on && numbers.contains(event.cause);
    if (numbers.contains(event.number) || (powers_on && event.cause != 0)) steps.push_back(event);
  }
  return steps;
}

}  // namespace duet::cli
