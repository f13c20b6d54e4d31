// SPDX-License-Identifier: Apache-2.0
// Incidents as text and JSON; see incidents.hpp and event_json.hpp.

#include <algorithm>
#include <map>
#include <ranges>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/clone.hpp"
#include "status/event_json.hpp"
#include "status/events.hpp"
#include "status/incidents.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

/// Of more services, those with the same outcome share a clause.
constexpr std::size_t single_clauses = 4;

std::string loss_clause(const Incident& incident) {
  if (!incident.loss) return incident.cause.text;
  const NodeLoss& loss = *incident.loss;
  if (!incident.also_lost.empty()) {
    const auto [first, second] = std::minmax(loss.node, incident.also_lost);
    return formatted("{} and {} lost contact, and met again without a reboot", first, second);
  }
  const bool has_ended = loss.end != NodeLoss::End::pending;
  const std::string meanwhile = loss.taken_over && has_ended ? "; stateless services did not wait for that" : "";
  const bool is_own_boot = incident.cause.cause == MoveCause::reboot && loss.end != NodeLoss::End::rebooted;
  const std::string before = is_own_boot ? incident.cause.text + "; " : "";
  if (loss.end != NodeLoss::End::fenced) return before + loss_text(loss) + meanwhile;
  return formatted("{}{} was fenced after {}{}{}", before, loss.node, seconds_text(loss.ended_ms),
                   loss.reason.empty() ? "" : " (" + loss.reason + ")", meanwhile);
}

std::vector<std::string> service_clauses(const Incident& incident, const ClusterConfig& config) {
  const auto words_of = [&](const OutageRecord& outage) {
    if (outage.state != OutageRecord::State::served) return outcome_text(outage);
    if (outage.from == outage.to) return "served again on " + outage.to;
    return (is_promotable(config, outage.service) ? "was promoted on " : "started on ") + outage.to;
  };
  const auto time_of = [&](const OutageRecord& outage) {
    return outage.state == OutageRecord::State::served ? outage.end_ms() - incident.began_ms : -1;
  };
  std::vector<std::string> clauses;
  std::map<std::string, std::pair<std::vector<std::string>, std::int64_t>> by_outcome;
  for (const OutageRecord& outage : incident.outages) {
    if (incident.outages.size() > single_clauses) {
      auto& [names, longest] = by_outcome.try_emplace(words_of(outage), std::vector<std::string>{}, -1).first->second;
      names.push_back(outage.service);
      longest = std::max(longest, time_of(outage));
    } else if (incident.is_failover() && time_of(outage) >= 0) {
      const bool was_down = outage.down_ms < incident.began_ms;
      clauses.push_back(formatted("{} {} after {}{}", outage.service, words_of(outage),
                                  incident.length_text(time_of(outage)),
                                  was_down ? ", and was away for " + seconds_text(outage.lasted_ms) + " in all" : ""));
    } else {
      clauses.push_back(outage.service + " " + outcome_text(outage));
    }
  }
  for (const auto& [words, group] : by_outcome) {
    clauses.push_back(formatted("{}{} {}{}", group.first.size() > 1 ? "each of " : "", join(group.first, ", "), words,
                                group.second < 0 ? "" : " within " + seconds_text(group.second)));
  }
  return clauses;
}

/// The highest value among the services.
template <class Number>
Number most(const Incident& incident, Number OutageRecord::*field) {
  return incident.outages.empty() ? Number{} : std::ranges::max(incident.outages | std::views::transform(field));
}

std::string times_text(std::uint32_t count, std::string_view what) {
  return formatted("{} {}{}", count, what, count == 1 ? "" : "s");
}

/// "6 failed fencings, 1 failed start"; empty if nothing has delayed the recovery.
std::string delays_text(const Incident& incident) {
  std::vector<std::string> delays;
  if (incident.loss && incident.loss->failed_fencings > 0)
    delays.push_back(times_text(incident.loss->failed_fencings, "failed fencing"));
  if (const auto starts = most(incident, &OutageRecord::failed_starts); starts > 0)
    delays.push_back(times_text(starts, "failed start"));
  if (const auto waited = most(incident, &OutageRecord::waited_ms); waited > 0)
    delays.push_back(formatted("a wait of {} for an administrator", seconds_text(waited)));
  return incident.outages.empty() ? "" : join(delays, ", ");
}

std::string outage_lines(const Incident& incident) {
  std::string text;
  for (const OutageRecord& outage : incident.outages)
    text += formatted("  {} {}\n", outage.service, escape_line(outcome_text(outage)));
  if (const std::size_t all = most(incident, &OutageRecord::services); all > incident.outages.size())
    text += formatted("  and {} more, whose records this node does not have\n", all - incident.outages.size());
  const std::string delays = delays_text(incident);
  return delays.empty() ? text : text + formatted("  Delayed by {}\n", delays);
}

std::string doubt_lines(const Incident& incident) {
  constexpr std::int64_t notable_ms = 1000;
  std::string text;
  if (const auto unseen = most(incident, &OutageRecord::unseen_ms); unseen >= notable_ms)
    text += formatted("  For {} of that time Duet could not see whether clients were served.\n", seconds_text(unseen));
  if (incident.began_unseen()) return text + "  No duetd has seen the beginning.\n";
  if (const auto earlier = most(incident, &OutageRecord::earlier_ms); earlier >= notable_ms)
    text += formatted("  It may have begun up to {} earlier, while no news got through.\n", seconds_text(earlier));
  return text;
}

std::string verdict_line(const Incident& incident) {
  if (const auto restored = incident.restored_ms()) {
    const bool is_contact = std::ranges::all_of(incident.outages, &OutageRecord::was_out_of_contact);
    return formatted("{} restored after {}", is_contact ? "Contact" : "Service", incident.length_text(*restored));
  }
  std::vector<std::string> down;
  for (const OutageRecord& outage : incident.outages) {
    if (outage.state == OutageRecord::State::down)
      down.push_back(formatted("{} has been down for {}", outage.service, seconds_text(outage.lasted_ms)));
  }
  if (!down.empty()) {
    return formatted("Not restored: {}{}; see duet status", join(down, ", "),
                     incident.is_unfenced() ? ", and the fencing has not succeeded" : "");
  }
  if (incident.is_unfenced()) return "This fencing has not succeeded; see duet status";
  if (incident.outages.empty()) return "No resource had to be started.";
  return incident.has(OutageRecord::State::unknown) ? "Ended: no duetd has seen when; see duet status"
                                                    : "Ended: a service was disabled, deleted or stopped.";
}

std::string dated_sentence(const Incident& incident, const ClusterConfig& config) {
  return iso_time(incident.began_ms) + ": " + incident_sentence(incident, config);
}

const char* state_word(OutageRecord::State state) {
  constexpr std::array words{"down", "served", "stopped", "unknown"};
  return words.at(static_cast<std::size_t>(state));
}

const char* end_word(NodeLoss::End end) {
  constexpr std::array words{"pending", "fenced", "confirmed", "assumed", "rebooted", "returned"};
  return words.at(static_cast<std::size_t>(end));
}

}  // namespace

std::string Incident::length_text(std::int64_t ms) const {
  return (began_unseen() ? "at least " : "") + seconds_text(ms);
}

std::string incident_sentence(const Incident& incident, const ClusterConfig& config) {
  const std::string services = join(service_clauses(incident, config), "; ");
  std::string delays = delays_text(incident);
  if (!delays.empty()) delays.insert(0, "; delayed by ");
  if (incident.loss || incident.is_failover())
    return escape_line(loss_clause(incident) + (services.empty() ? "" : "; ") + services + delays, std::string::npos);
  const OutageRecord& first = incident.outages.front();
  const auto move = move_of(first);
  // The policy's reason for a move says more than the failure that has led to it.
  const MoveReason& reason = move && first.from != first.to ? move->reason : incident.cause;
  return escape_line(services + ": " + reason.text + delays, std::string::npos);
}

std::string newest_incident_text(const std::vector<Incident>& incidents, const std::vector<ClusterEvent>& events,
                                 const ClusterView& view) {
  const Incident& newest = incidents.front();
  std::string text =
      formatted("Last {}, as seen by {}. It began at {}\n{}.\n", newest.is_failover() ? "failover" : "incident",
                view.node_name, iso_time_ms(newest.began_ms), incident_sentence(newest, view.effective));
  for (const ClusterEvent& event : steps_of(newest, events, view))
    text += event_line(event, view.effective, newest.began_ms);
  if (newest.has_lost(view.node_name)) text += "For the steps of both nodes: duet events --incident=1\n";
  text += verdict_line(newest) + '\n';
  std::string earlier;
  for (const Incident& incident : incidents) {
    const bool lasts = incident.has(OutageRecord::State::down);
    if (&incident == &newest || (!lasts && &incident != last_failover(incidents))) continue;
    earlier += formatted("{} {}\n", lasts ? "Still not over, since" : "Last failover at",
                         dated_sentence(incident, view.effective));
  }
  if (incidents.size() > 1) text += formatted("\n{}For earlier incidents: duet events --incidents\n", earlier);
  return text;
}

std::string incident_entry(const Incident& incident) {
  std::string text =
      formatted("{}  {}: {}\n", iso_time_ms(incident.began_ms), to_string(incident.cause.cause),
                escape_line(incident.cause.cause == MoveCause::failure ? incident.cause.text : loss_clause(incident),
                            std::string::npos));
  if (incident.loss && incident.cause.cause == MoveCause::failure)
    text += formatted("  {}\n", escape_line(loss_clause(incident)));
  return text + outage_lines(incident) + "  " + verdict_line(incident) + '\n';
}

std::string incident_account(const Incident& incident, const std::vector<NodeEvents>& tellers,
                             const ClusterView& view) {
  const ClusterConfig& config = view.effective;
  std::string text = formatted("Cluster: {} (Duet {})\nBegan:   {}\nCause:   {}: {}\nSummary: {}\n\n", config.name,
                               view.version, iso_time_ms(incident.began_ms), to_string(incident.cause.cause),
                               escape_line(incident.cause.text), incident_sentence(incident, config));
  text += formatted("{}  {}\n{}", outage_lines(incident), verdict_line(incident), doubt_lines(incident));
  for (const NodeEvents& teller : tellers) {
    const std::string name = config.node_name(teller.node);
    const std::vector<ClusterEvent> steps = steps_among(incident, teller.events, config, teller.node);
    if (steps.empty()) {
      text += formatted(
          "\nNo steps of {}: {}\n", name,
          teller.problem.empty() ? "it has recorded none, or keeps them no longer" : escape_line(teller.problem));
      continue;
    }
    text += formatted("\nSteps as seen by {}{}:\n", name, incident.has_lost(name) ? ", the node that was lost" : "");
    for (const ClusterEvent& event : steps) text += event_line(event, config, incident.began_ms);
  }
  return text;
}

std::string incident_sections(const std::vector<ClusterEvent>& events, const ClusterView& view) {
  std::vector<Incident> incidents = incidents_in(events, view);
  // What an administrator has asked for is no news, unless it has gone wrong.
  std::erase_if(incidents, [&](const Incident& one) {
    const bool is_planned = one.cause.cause == MoveCause::command || one.cause.cause == MoveCause::reboot;
    const auto has_failed = [](const OutageRecord& outage) { return !outage.failed_on.empty(); };
    return view.now_unix_ms - one.ended_ms > 24h / 1ms ||
           (is_planned && !one.loss && std::ranges::none_of(one.outages, has_failed));
  });
  std::string text;
  if (!incidents.empty() && !incidents.front().is_failover())
    text += formatted("\nLast Incident:\n  * {}\n", dated_sentence(incidents.front(), view.effective));
  if (const Incident* failover = last_failover(incidents))
    text += formatted("\nLast Failover:\n  * {}\n", dated_sentence(*failover, view.effective));
  return text;
}

nlohmann::ordered_json incident_json(const Incident& incident, const ClusterConfig& config) {
  auto services = nlohmann::ordered_json::array();
  for (const OutageRecord& outage : incident.outages) {
    const bool is_known = !outage.began_unseen && outage.state != OutageRecord::State::unknown;
    services.push_back({{"service", outage.service},
                        {"state", state_word(outage.state)},
                        {"from", outage.from},
                        {"to", outage.to},
                        {"down", iso_time_ms(outage.down_ms)},
                        {"up", outage.state == OutageRecord::State::served ? iso_time_ms(outage.end_ms()) : ""},
                        {"outage_ms", is_known ? outage.lasted_ms : -1},
                        {"unseen_ms", outage.unseen_ms},
                        {"earlier_ms", outage.earlier_ms},
                        {"failed_starts", outage.failed_starts},
                        {"waited_ms", outage.waited_ms}});
  }
  const NodeLoss loss = incident.loss.value_or(NodeLoss{});
  return {{"began", iso_time_ms(incident.began_ms)},
          {"cause", to_string(incident.cause.cause)},
          {"reason", incident.cause.text},
          {"text", incident_sentence(incident, config)},
          {"failover", incident.is_failover()},
          {"restored", incident.restored_ms().has_value()},
          {"restored_after_ms", incident.restored_ms().value_or(0)},
          {"fencing",
           {{"node", loss.node},
            {"cause", incident.loss ? to_string(loss.cause) : ""},
            {"outcome", incident.loss ? end_word(loss.end) : ""},
            {"after_ms", loss.ended_ms},
            {"failures", loss.failed_fencings}}},
          {"services", std::move(services)}};
}

}  // namespace duet::cli
