// SPDX-License-Identifier: Apache-2.0
// --wait. Asks the daemon for the next change of the view (it answers at once when there is one) and judges each view
// by the policy itself: so it knows when nothing more will happen, and need not wait for the time-out.
#include "cli/change/waiting/wait.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "cli/shell/interrupt.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/health/clones.hpp"
#include "core/health/status_parts.hpp"
#include "core/model/text.hpp"

namespace duet::cli {

namespace {

constexpr Duration wait_default = 60min;  // as pcs
constexpr Duration redraw = 500ms;        // of the live line
constexpr Duration poll_longest = 5s;
constexpr Duration settle = 150ms;
constexpr int hopeless_views = 4;
constexpr std::ptrdiff_t many_steps = 32;

std::ptrdiff_t steps_pending(const ClusterView& view) {
  return std::ranges::count_if(view.state.resources, [](const auto& item) {
    return std::ranges::any_of(item.second.on, [](const auto& place) { return has_step_pending(place.second); });
  });
}

std::string where_text(const ClusterView& view, const Goal& goal) {
  std::vector<std::string> names;
  for (const auto& id : goal.ids) {
    for (const auto node : goal.promoted ? promoted_nodes(view, id) : serving_nodes(view, id)) {
      std::string name = formatted("'{}'", view.effective.node_name(node));
      if (!std::ranges::contains(names, name)) names.push_back(std::move(name));
    }
  }
  if (names.empty()) return formatted("resource '{}' is not running on any node\n", goal.named);
  return formatted("resource '{}' is {} on node{} {}\n", goal.named, goal.promoted ? "promoted" : "running",
                   names.size() > 1 ? "s" : "", join(names, ", "));
}

/// A goal that has no step of its own under way is waiting for the steps of other resources.
std::vector<SlowStop> awaited_slow_stops(const ClusterView& view, const Goal& goal) {
  std::vector<SlowStop> slow = slow_stops(view);
  if (slow.empty() || steps_under_way(view, goal).empty()) return slow;
  std::erase_if(slow, [&](const SlowStop& stop) { return !awaits_steps_of(goal, stop.resource); });
  return slow;
}

/// What has changed since the last view, one line per step.
class StepLog {
 public:
  StepLog(Shell& shell, const Goal& goal, Instant start, Duration limit)
      : shell_{shell}, goal_{goal}, start_{start}, limit_{limit} {}

  void show(const ClusterView& view) {
    if (!shell_.err_terminal()) return printer_.print(shell_, view, goal_);
    const auto steps = steps_under_way(view, goal_);
    const auto slow = awaited_slow_stops(view, goal_);
    std::string line = steps.empty() ? "waiting" : steps.front();
    if (!slow.empty()) line = slow.front().text();
    if (steps.size() > 1) line += formatted(" (+{})", steps.size() - 1);
    const auto tenths = (shell_.machine().now() - start_) / 100ms;
    const std::string limit = limit_ == wait_default ? "" : formatted(" (limit {})", format_duration(limit_));
    shell_.live(formatted("{} ... {}.{} s{}", line, tenths / 10, tenths % 10, limit));
  }

 private:
  Shell& shell_;
  const Goal& goal_;
  Instant start_;
  Duration limit_;
  StepPrinter printer_;
};

Failure unreachable(const ClusterView& view, const Goal& goal, const std::string& why) {
  Failure what;
  what.why = why;
  if (goal.named.empty()) {
    what.what = "the change did not take effect";
    what.fix = "duet status";
    return what;
  }
  what.subject = goal.named;
  if (goal.stopped) {
    what.what = formatted("resource '{}' did not stop", goal.named);
  } else if (goal.target) {
    what.what = formatted("resource '{}' is not {} on {}", goal.named, goal.promoted ? "promoted" : "running",
                          view.effective.node_name(*goal.target));
  } else if (!goal.leave.empty() || (!goal.promoted && std::ranges::none_of(goal.ids, [&](const auto& id) {
               return serving_nodes(view, id).empty();
             }))) {
    what.what = formatted("resource '{}' still runs where it should stop", goal.named);
  } else {
    what.what = formatted("resource '{}' is not running on any node", goal.named);
  }
  what.fix = formatted("duet why {}", goal.named);
  return what;
}

}  // namespace

std::vector<std::string> steps_under_way(const ClusterView& view, const Goal& goal) {
  std::vector<std::string> steps;
  for (const auto& primitive : view.effective.primitives) {
    if (!awaits_steps_of(goal, primitive.id)) continue;
    for (const auto& node : view.effective.nodes) {
      const ResourceOnNode* on = view.state.find(primitive.id, node.id);
      if (on == nullptr || !on->pending) continue;
      const Action action = on->pending->action;
      if (action == Action::monitor || action == Action::probe || action == Action::notify) continue;
      const char* doing = action == Action::start     ? "starting"
                          : action == Action::stop    ? "stopping"
                          : action == Action::promote ? "promoting"
                          : action == Action::demote  ? "demoting"
                          : action == Action::reload  ? "reloading"
                                                      : "migrating";
      steps.push_back(formatted("{}: {} on {}", primitive.id, doing, node.name));
    }
  }
  for (const auto& progress : view.fencing) {
    steps.push_back(formatted("{}: fencing{}{}", view.effective.node_name(progress.target),
                              progress.step.empty() ? "" : ", ", progress.step));
  }
  return steps;
}

void StepPrinter::print(Shell& shell, const ClusterView& view, const Goal& goal) {
  const auto steps_before = std::exchange(steps_, steps_under_way(view, goal));
  for (const std::string& step : steps_) {
    if (!std::ranges::contains(steps_before, step)) shell.note(step + "\n");
  }
  const auto slow_before = std::exchange(slow_, awaited_slow_stops(view, goal));
  for (const SlowStop& stop : slow_) {
    const auto is_same = [&](const SlowStop& old) { return old.resource == stop.resource && old.node == stop.node; };
    if (std::ranges::none_of(slow_before, is_same)) shell.note(stop.text() + "\n");
  }
}

Outcome<void> check_reachable(const Outlook& outlook, const Goal& goal) {
  const Standing end = standing(outlook.end, outlook.rest, goal);
  return end.progress == Progress::unreachable ? failure(unreachable(outlook.end, goal, end.why)) : Outcome<void>{};
}

Outcome<Duration> wait_limit(const Invocation& call) {
  const auto text = call.value("wait");
  if (!text || text->empty()) return wait_default;
  auto parsed = parse_duration(*text);
  if (!parsed) {
    return usage_failure(formatted("--wait={} is not a time", *text), "--wait, --wait=30, --wait=2min");
  }
  return *parsed;
}

Outcome<Exit> wait_for(Shell& shell, const Goal& goal, Duration limit) {
  const Instant start = shell.machine().now();
  StepLog log{shell, goal, start, limit};
  shell.forget_view();
  auto view = shell.view();
  int hopeless = 0;
  while (true) {
    if (!view) {
      shell.end_live();
      return std::unexpected(view.error());
    }
    const Plan plan = plan_of(**view);
    const Standing now = standing(**view, plan, goal);
    if (now.progress == Progress::reached) {
      shell.end_live();
      if (goal.say_where && shell.format == Format::text) shell.out(where_text(**view, goal));
      return Exit::ok;
    }
    // Between two messages of the stream nothing may be under way although more will follow: only what stays is
    // believed.
    hopeless = now.progress == Progress::unreachable ? hopeless + 1 : 0;
    if (hopeless >= hopeless_views) return failure(unreachable(**view, goal, now.why));
    if (HeldInterrupt::came()) {
      shell.end_live();
      return failure({.code = Exit::interrupted, .what = "interrupted", .fix = "duet status"});
    }
    log.show(**view);
    const Duration left = limit - (shell.machine().now() - start);
    if (left <= Duration{0}) {
      shell.end_live();
      Failure late{.code = Exit::timeout, .what = formatted("not done after {}", format_duration(limit))};
      const auto steps = steps_under_way(**view, goal);
      if (!steps.empty()) late.why = "still " + join(steps, "; ");
      for (const SlowStop& stop : awaited_slow_stops(**view, goal)) late.detail.push_back(stop.text());
      late.fix = "the cluster is still working on it; see duet status";
      return failure(std::move(late));
    }
    const Duration pause = hopeless > 0 ? settle : shell.err_terminal() ? redraw : poll_longest;
    // A view costs duetd time for every resource, and each of the steps would end the wait for a new one.
    if (steps_pending(**view) > many_steps) shell.machine().sleep(std::min(left, redraw));
    view = shell.refresh(std::min(left, pause));
  }
}

}  // namespace duet::cli
