// SPDX-License-Identifier: Apache-2.0
// Bars are SVG with coordinates in percent, because the page's content security policy forbids style attributes.
#include "daemon/webd/page_history.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/message/ipc_compat.hpp"
#include "status/events.hpp"
#include "status/time_text.hpp"

namespace duet::web {
namespace {

constexpr std::size_t incidents_shown = 8;
constexpr std::size_t events_shown = 8;
/// An incident with many resources shows only this many of its first and last steps.
constexpr std::size_t first_steps = 10;
constexpr std::size_t last_steps = 4;

/// The time axis of one incident.
struct Axis {
  std::int64_t began = 0;
  std::int64_t ended = 0;

  [[nodiscard]] std::string percent(std::int64_t ms) const {
    const double share = static_cast<double>(ms) / static_cast<double>(std::max<std::int64_t>(ended - began, 1));
    return formatted("{:.2f}%", 100 * std::clamp(share, 0.0, 1.0));
  }
  [[nodiscard]] Html bar(std::string_view phase, std::int64_t from, std::int64_t to) const {
    from = std::max(from, began);
    return Html{R"(<rect class="{}" x="{}" width="{}" height="100%"/>)", phase, percent(from - began),
                percent(std::min(to, ended) - from)};
  }
};

std::string_view phase_of(const ClusterEvent& event) {
  if (event.kind == EventKind::fencing) return "fencing";
  return step_of(event) == EventStep::started ? "recovery" : "detection";
}

Html event_words(const ClusterEvent& event, const ClusterConfig& config) {
  const std::string node = event.node ? config.node_name(*event.node) : "";
  if (event.subject.empty()) return Html{"<b>{}</b> {}", node, event.text};
  if (event.kind == EventKind::fencing) return Html{"<b>{}</b> {} <small>{}</small>", node, event.text, event.subject};
  return Html{"<b>{}</b> {} <small>{}</small>", event.subject, event.text, node};
}

/// Detection ends when the loss is noticed, and fencing with the proof that lets resources start.
Html phases(const cli::Incident& incident, const Axis& axis) {
  if (!incident.loss) return {};
  const std::int64_t detected = axis.began + incident.loss->noticed_ms;
  const bool has_waited = !incident.is_unfenced() && incident.is_failover();
  const std::int64_t fenced = has_waited ? axis.began + incident.loss->ended_ms : axis.ended;
  const bool has_returned = incident.loss->end == NodeLoss::End::returned;
  Html bars;
  Html legend;
  const auto add = [&](std::string_view phase, std::string_view name, std::int64_t from, std::int64_t to) {
    bars += axis.bar(phase, from, to);
    legend += Html{R"(<li class="{}">{} <b>{}</b></li>)", phase, name, cli::seconds_text(std::max(to, from) - from)};
  };
  add("detection", "Detection", axis.began, detected);
  add("fencing", has_returned ? "No contact" : "Fencing", detected, fenced);
  if (!incident.outages.empty() && fenced < axis.ended) add("recovery", "Recovery", fenced, axis.ended);
  return Html{R"(<svg class="phases" aria-hidden="true">{}</svg><ul class="legend">{}</ul>)", bars, legend};
}

Html steps(const std::vector<ClusterEvent>& events, const Axis& axis, const ClusterConfig& config) {
  const std::size_t count = events.size();
  const std::size_t omitted = count > first_steps + last_steps + 1 ? count - first_steps - last_steps : 0;
  Html rows;
  for (std::size_t i = 0; i < count; ++i) {
    if (i == first_steps && omitted > 0) {
      rows += Html{R"(<li class="omitted">{} more steps; <code>duet events</code> lists them</li>)", omitted};
      i += omitted;
    }
    const ClusterEvent& event = events[i];
    rows += Html{R"(<li><span class="offset">{}{}</span><span>{}</span><svg aria-hidden="true">{})"
                 R"(<circle class="{}" cx="{}" cy="50%" r="4"/></svg></li>)",
                 event.unix_ms < axis.began ? "-" : "+",
                 cli::seconds_text(std::abs(event.unix_ms - axis.began)),
                 event_words(event, config),
                 axis.bar(phase_of(event), event.unix_ms - event.took_ms, event.unix_ms),
                 phase_of(event),
                 axis.percent(event.unix_ms - axis.began)};
  }
  return Html{R"(<ol class="steps">{}</ol>)", rows};
}

Html verdict(const cli::Incident& incident) {
  if (const auto restored = incident.restored_ms())
    return Html{R"(<span class="pill ok">Restored in {}</span>)", incident.length_text(*restored)};
  if (incident.has(OutageRecord::State::down)) return Html{R"(<span class="pill down">Not restored</span>)"};
  if (incident.is_unfenced()) return Html{R"(<span class="pill warning">Not fenced</span>)"};
  const char* words = incident.has(OutageRecord::State::unknown) ? "End not known" : "Disabled";
  return Html{R"(<span class="pill neutral">{}</span>)", incident.outages.empty() ? "No service affected" : words};
}

Html timeline(const Snapshot& snapshot, std::size_t age) {
  const cli::Incident& incident = snapshot.incidents[age];
  const ClusterConfig& config = snapshot.view.effective;
  const Axis axis{incident.began_ms, incident.ended_ms};
  return Html{R"(<details class="failover" id="incident-{}"{}><summary><span class="row"><span class="grow">{})"
              R"(<span class="sentence">{}</span></span>{}</span></summary>{}{}</details>)",
              incident.began_ms,
              age == 0 ? " open" : "",
              time_element(incident.began_ms),
              cli::incident_sentence(incident, config),
              verdict(incident),
              phases(incident, axis),
              steps(cli::steps_of(incident, snapshot.events, snapshot.view), axis, config)};
}

}  // namespace

Html time_element(std::int64_t unix_ms) {
  const std::string iso = cli::iso_time(unix_ms);
  std::string shown = iso.substr(0, std::string_view{"2026-11-22T15:04:46"}.size());
  std::replace(shown.begin(), shown.end(), 'T', ' ');
  return Html{R"(<time datetime="{0}" title="{0}">{1}</time>)", iso, shown};
}

Html incidents_section(const Snapshot& snapshot) {
  const cli::Incident* failover = cli::last_failover(snapshot.incidents);
  Html list;
  std::size_t older = 0;
  for (std::size_t age = 0; age < snapshot.incidents.size(); ++age) {
    // A crash loop must not hide the last failover, or a service that is still down.
    const cli::Incident& incident = snapshot.incidents[age];
    if (age < incidents_shown || &incident == failover || incident.has(OutageRecord::State::down)) {
      list += timeline(snapshot, age);
    } else {
      ++older;
    }
  }
  if (older > 0) {
    list += Html{R"(<p class="failover" id="older">{} older {}: <code>duet events --incidents</code></p>)", older,
                 older == 1 ? "incident" : "incidents"};
  }
  if (list.empty()) list = Html{R"(<p class="empty">{} has recorded no incident.</p>)", snapshot.model.from};
  return Html{R"(<section class="card" id="incidents"><h2>Incidents</h2>{}</section>)", list};
}

Html events_section(const Snapshot& snapshot) {
  const std::vector<ClusterEvent> events = cli::in_order_of_time(snapshot.events);
  Html rows;
  for (std::size_t age = 0; age < std::min(events.size(), events_shown); ++age) {
    const ClusterEvent& event = events[events.size() - 1 - age];
    rows += Html{R"(<li id="event-{}">{}<span>{}</span></li>)", event.number, time_element(cli::time_of_event(event)),
                 event_words(event, snapshot.view.effective)};
  }
  if (rows.empty()) return {};
  return Html{R"(<section class="card" id="events"><h2>Latest events</h2><ol class="events">{}</ol></section>)", rows};
}

}  // namespace duet::web
