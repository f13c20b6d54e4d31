// SPDX-License-Identifier: Apache-2.0
// Bars are SVG with coordinates in percent, because the page's content security policy forbids style attributes.
#include "daemon/webd/page_failovers.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <variant>

#include "core/message/ipc_compat.hpp"
#include "status/fail_overs.hpp"
#include "status/moves.hpp"
#include "status/time_text.hpp"

namespace duet::web {
namespace {

constexpr std::size_t failovers_shown = 5;
constexpr std::size_t events_shown = 8;
/// A failover with many resources shows only this many of its first and last steps.
constexpr std::size_t first_steps = 10;
constexpr std::size_t last_steps = 4;

/// The time axis of one failover, from its fault to its last start, or else to its last event.
struct Axis {
  std::int64_t began = 0;
  std::int64_t ended = 0;

  [[nodiscard]] std::string percent(std::int64_t ms) const {
    const double share = static_cast<double>(ms) / static_cast<double>(std::max<std::int64_t>(ended - began, 1));
    return fmt::format("{:.2f}%", 100 * std::clamp(share, 0.0, 1.0));
  }
  [[nodiscard]] Html bar(std::string_view phase, std::int64_t from, std::int64_t to) const {
    from = std::max(from, began);
    return Html{R"(<rect class="{}" x="{}" width="{}" height="100%"/>)", phase, percent(from - began),
                percent(to - from)};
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

/// Detection ends when fencing is first mentioned. Fencing ends with the proof that lets resources start, or else with
/// its last event.
Html phases(const cli::FailOver& failover, const Axis& axis) {
  std::optional<std::int64_t> detected;
  std::int64_t fenced = axis.began;
  for (const ClusterEvent& event : failover.events) {
    if (event.kind != EventKind::fencing || event.unix_ms > axis.ended) continue;
    if (!detected) detected = event.unix_ms - event.took_ms;
    fenced = event.unix_ms;
    const auto follows = [&event](const ClusterEvent& later) {
      return later.kind == EventKind::resource && later.cause == event.number;
    };
    if (std::any_of(failover.events.begin(), failover.events.end(), follows)) break;
  }
  Html bars;
  Html legend;
  const auto add = [&](std::string_view phase, std::string_view name, std::int64_t from, std::int64_t to) {
    bars += axis.bar(phase, from, to);
    legend += Html{R"(<li class="{}">{} <b>{}</b></li>)", phase, name, cli::seconds_text(std::max(to, from) - from)};
  };
  add("detection", "Detection", axis.began, detected.value_or(axis.began));
  add("fencing", "Fencing", detected.value_or(axis.began), fenced);
  if (!failover.idle) add("recovery", "Recovery", fenced, axis.ended);
  return Html{R"(<svg class="phases" aria-hidden="true">{}</svg><ul class="legend">{}</ul>)", bars, legend};
}

Html steps(const cli::FailOver& failover, const Axis& axis, const ClusterConfig& config) {
  const auto count = static_cast<std::size_t>(std::count_if(
      failover.events.begin(), failover.events.end(), [&](const auto& event) { return event.unix_ms <= axis.ended; }));
  const std::size_t omitted = count > first_steps + last_steps + 1 ? count - first_steps - last_steps : 0;
  Html rows;
  for (std::size_t i = 0; i < count; ++i) {
    if (i == first_steps && omitted > 0) {
      rows += Html{R"(<li class="omitted">{} more steps; <code>duet events</code> lists them</li>)", omitted};
      i += omitted;
    }
    const ClusterEvent& event = failover.events[i];
    rows += Html{R"(<li><span class="offset">+{}</span><span>{}</span><svg aria-hidden="true">{})"
                 R"(<circle class="{}" cx="{}" cy="50%" r="4"/></svg></li>)",
                 cli::seconds_text(event.unix_ms - axis.began),
                 event_words(event, config),
                 axis.bar(phase_of(event), event.unix_ms - event.took_ms, event.unix_ms),
                 phase_of(event),
                 axis.percent(event.unix_ms - axis.began)};
  }
  return Html{R"(<ol class="steps">{}</ol>)", rows};
}

Html timeline(const cli::FailOver& failover, const ClusterConfig& config, bool newest) {
  const Axis axis{failover.began_ms,
                  failover.served_ms ? failover.began_ms + *failover.served_ms : failover.events.back().unix_ms};
  Html result{R"(<span class="pill neutral">No resource started</span>)"};
  if (failover.served_ms) {
    result = Html{R"(<span class="pill ok">Restored in {}</span>)", cli::seconds_text(*failover.served_ms)};
  } else if (!failover.idle) {
    result = Html{R"(<span class="pill down">Not restored</span>)"};
  } else if (failover.unfenced) {
    result = Html{R"(<span class="pill warning">Not fenced</span>)"};
  }
  return Html{R"(<details class="failover" id="failover-{}"{}><summary><span class="row"><span class="grow">{})"
              R"(<span class="sentence">{}</span></span>{}</span></summary>{}{}</details>)",
              failover.began_ms,
              newest ? " open" : "",
              time_element(failover.began_ms),
              cli::fail_over_sentence(failover, config),
              result,
              phases(failover, axis),
              steps(failover, axis, config)};
}

Html own_fencing(const FenceEvent& fencing, const ClusterView& view) {
  return Html{R"(<p class="failover">{}<span class="sentence">{}</span></p>)", time_element(fencing.unix_ms),
              cli::own_fencing_sentence(fencing, view)};
}

}  // namespace

Html time_element(std::int64_t unix_ms) {
  const std::string iso = cli::iso_time(unix_ms);
  std::string shown = iso.substr(0, std::string_view{"2026-11-22T15:04:46"}.size());
  std::replace(shown.begin(), shown.end(), 'T', ' ');
  return Html{R"(<time datetime="{0}" title="{0}">{1}</time>)", iso, shown};
}

Html failovers_section(const Snapshot& snapshot) {
  const std::vector<cli::FailOver> failovers = cli::all_fail_overs(snapshot.events);
  const ClusterView& view = snapshot.view;
  std::multimap<std::int64_t, std::variant<const cli::FailOver*, const FenceEvent*>, std::greater<>> newest_first;
  for (const cli::FailOver& failover : failovers) newest_first.emplace(failover.began_ms, &failover);
  for (const FenceEvent& fencing : view.state.fencing) {
    if (fencing.target == view.self && fencing.outcome == FenceOutcome::succeeded)
      newest_first.emplace(fencing.unix_ms, &fencing);
  }
  Html list;
  std::size_t shown = 0;
  for (const auto& [time, entry] : newest_first) {
    const auto* fencing = std::get_if<const FenceEvent*>(&entry);
    list += fencing != nullptr ? own_fencing(**fencing, view)
                               : timeline(*std::get<const cli::FailOver*>(entry), view.effective, shown == 0);
    if (++shown == failovers_shown) break;
  }
  if (list.empty()) list = Html{R"(<p class="empty">{} has recorded no failover.</p>)", snapshot.model.from};
  return Html{R"(<section class="card" id="failovers"><h2>Failovers</h2>{}</section>)", list};
}

Html events_section(const Snapshot& snapshot) {
  const std::vector<ClusterEvent>& events = snapshot.events;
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
