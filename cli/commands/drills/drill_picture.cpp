// SPDX-License-Identifier: Apache-2.0
// The picture of a drill: a line for each thing that was away, from the fault until the pair was whole.

#include <algorithm>

#include "cli/commands/drills/drill.hpp"
#include "core/base/format.hpp"
#include "core/message/ipc_compat.hpp"

namespace duet::cli {

namespace {

constexpr std::int64_t columns = 40;

struct Absence {
  std::int64_t from = 0;  ///< ms since the fault
  std::int64_t until = 0;
};
struct Row {
  std::string what;
  std::vector<Absence> away;
};

/// Of the node, unless only a resource was harmed, of what that took away, and of what was interrupted later. `end`:
/// until then lasts what has not ended.
std::vector<Row> rows(const DrillReport& report, std::int64_t end) {
  std::vector<Row> all;
  if (report.resource.empty()) all.push_back({report.target, {{0, end}}});
  for (const ObjectId& id : report.stopped) all.push_back({id, {{0, end}}});
  for (const ClusterEvent& event : report.events) {
    // Only the node that was harmed can join: the other one has watched.
    const bool joined = step_of(event) == EventStep::joined;
    const bool started = report.serves_after(event);
    const bool stopped = step_of(event) == EventStep::stopped;
    if (!joined && !started && !stopped) continue;
    const std::string& what = joined ? report.target : event.subject;
    auto row = std::find_if(all.begin(), all.end(), [&](const Row& known) { return known.what == what; });
    if (row == all.end() && !stopped) continue;
    if (row == all.end()) row = all.insert(all.end(), Row{what, {}});
    const bool away = !row->away.empty() && row->away.back().until == end;
    const std::int64_t at = std::clamp<std::int64_t>(event.unix_ms - report.began_ms, 0, end);
    if (stopped && !away) row->away.push_back({at, end});
    if (!stopped && away) row->away.back().until = at;
  }
  return all;
}

/// The shortest absence has a place of its own, too.
std::string bar(const std::vector<Absence>& away, std::int64_t end) {
  std::string text(columns, '#');
  for (const Absence& absence : away) {
    const std::int64_t from = std::min(absence.from * columns / end, columns - 1);
    const std::int64_t until = std::min(absence.until * columns / end, columns - 1);
    std::fill(text.begin() + from, text.begin() + until + 1, '.');
  }
  return text;
}

}  // namespace

std::string drill_picture(const DrillReport& report) {
  const std::int64_t last = report.events.empty() ? 0 : report.events.back().unix_ms - report.began_ms;
  const std::int64_t end = std::max<std::int64_t>({report.whole_ms.value_or(0), last, 1});
  const std::vector<Row> all = rows(report, end);
  std::size_t width = 0;
  for (const Row& row : all) width = std::max(width, row.what.size());
  std::string text;
  for (const Row& row : all) {
    std::int64_t sum = 0;
    for (const Absence& absence : row.away) sum += absence.until - absence.from;
    text += formatted("  {:<{}}  {}  down {:.3f} s\n", row.what, width, bar(row.away, end),
                      static_cast<double>(sum) / 1000);
  }
  return text;
}

}  // namespace duet::cli
