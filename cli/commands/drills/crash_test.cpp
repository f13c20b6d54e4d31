// SPDX-License-Identifier: Apache-2.0
// crash-test: harms one node of a healthy pair on purpose and tells what came of it, as the other node saw it.

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/cluster/planned_job.hpp"
#include "cli/commands/diagnosis/hosts.hpp"
#include "cli/commands/drills/drill.hpp"
#include "cli/commands/drills/drill_checks.hpp"
#include "cli/commands/drills/drill_watch.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/commands/run.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/shell/kept_drills.hpp"
#include "cli/shell/shell.hpp"
#include "cli/shell/waiting.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/fencing/off_time.hpp"
#include "core/fencing/race.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

constexpr Duration whole_limit = 10min;               // a machine that was fenced boots, and joins
constexpr Duration round_limit = whole_limit + 6min;  // with the move back
constexpr Duration at_rest = 2s;      // whole for so long: a return that moves something does it at once
constexpr Duration probe_limit = 3s;  // for the first answer, before anything is done
constexpr std::uint64_t rounds_max = 100;

struct DrillWish {
  const DrillMethod* method = nullptr;
  std::string target;
  ObjectId resource;
  std::string url;
  std::uint64_t rounds = 1;
  bool sync = false;
};

std::string method_names() {
  std::vector<std::string> names;
  for (const DrillMethod& method : drill_methods()) names.emplace_back(method.name);
  return join(names, ", ");
}

Outcome<DrillWish> drill_wish(const Invocation& call) {
  DrillWish wish;
  if (call.args.empty()) return usage_failure("no node was given", "duet crash-test NODE --method=METHOD");
  wish.target = call.args[0];
  const auto method = call.value("method");
  if (!method) return usage_failure("--method is missing", "one of: " + method_names());
  wish.method = find_drill_method(*method);
  if (wish.method == nullptr) {
    return usage_failure(formatted("unknown method {}", cited(*method)), "one of: " + method_names());
  }
  wish.resource = call.value("resource").value_or("");
  if ((wish.method->fault == DrillFault::resource) == wish.resource.empty()) {
    return usage_failure("--resource=ID and --method=resource must be used together");
  }
  wish.url = call.value("probe").value_or("");
  wish.sync = call.has("sync");
  const bool ends = wish.method->fault == DrillFault::panic || wish.method->fault == DrillFault::power_off;
  if (wish.sync && !ends) return usage_failure("--sync applies only to --method=sysrq and --method=poweroff");
  if (const auto text = call.value("repeat")) {
    const auto rounds = whole_number(*text);
    if (!rounds || *rounds == 0 || *rounds > rounds_max) {
      return usage_failure(formatted("--repeat={} is not a number from 1 to {}", *text, rounds_max));
    }
    wish.rounds = *rounds;
  }
  return wish;
}

enum class Observer : std::uint8_t { this_node, other_machine };

/// Who watches must outlive the fault. That is the duetd of this node; of a machine that is in no cluster, that of the
/// node that is not harmed.
Outcome<Observer> find_observer(Shell& shell, const DrillWish& wish) {
  const auto here = shell.view();
  if (here) return Observer::this_node;
  if (here.error().code != Exit::not_running) return std::unexpected(here.error());
  if (wish.rounds > 1) {
    return usage_failure("--repeat moves the service back each time, which only a node of the cluster can do");
  }
  shell.look_from(wish.target);
  const auto there = DUET_TRY(shell.view());
  const auto& nodes = there->effective.nodes;
  const auto other =
      std::find_if(nodes.begin(), nodes.end(), [&](const Node& node) { return node.name != wish.target; });
  if (other == nodes.end()) return failure({.code = Exit::dangerous, .what = "there is no other node to take over"});
  shell.look_from(std::string{other->name});
  DUET_TRY(shell.view());
  return Observer::other_machine;
}

/// What only a look into both machines finds, as keys that differ.
Outcome<void> ask_doctor(Shell& shell) {
  int code = 0;
  const std::string said = shell.record([&] { code = run(shell, {"doctor", "--fail-on=error"}); });
  if (code == 0) return {};
  Failure unwell{.code = Exit::dangerous,
                 .what = "cannot run a crash test while 'duet doctor' reports errors",
                 .fix = "duet doctor"};
  for (const auto line : split(said, '\n')) {
    if (!line.empty()) unwell.detail.push_back("  " + std::string{line});
  }
  return failure(std::move(unwell));
}

/// Asks the node whether it would do it, or has it done. Returns the civil time at which it agreed. That answer may be
/// lost with the node: then it is the time of the order, and what is seen afterwards tells whether it was done.
Outcome<std::int64_t> cause_fault(Shell& shell, const DrillWish& wish, const ClusterView& view, bool only_check) {
  const auto target = DUET_TRY(find_node(view.effective, wish.target));
  const BootId boot = view.state.nodes.at(target).incarnation.boot;
  const std::int64_t ordered_ms = shell.machine().unix_ms();
  const auto result =
      shell.setup(CauseFaultOn{wish.target, {wish.method->fault, wish.resource, wish.sync, only_check, boot}});
  auto refused = result ? failure_of(*result) : std::optional{result.error()};
  if (!refused) return shell.machine().unix_ms();
  if (!only_check && refused->code == Exit::unknown_result) {
    shell.warn(formatted("{} did not answer: it is not yet known whether the fault was injected", wish.target));
    return ordered_ms;
  }
  if (result) refused->code = Exit::dangerous;
  return failure(std::move(*refused));
}

/// "its kernel panics"
std::string effect_of(const DrillWish& wish) {
  if (wish.resource.empty()) return std::string{wish.method->effect};
  return formatted("{} is killed there, or its address removed", wish.resource);
}

std::string announcement(const ClusterView& view, const DrillWish& wish) {
  const std::vector<ObjectId> running = running_there(view, *find_node(view.effective, wish.target));
  std::string outcome = "nothing should be interrupted";
  if (!wish.resource.empty()) outcome = "it should be started again";
  if (wish.method->fenced) {
    outcome = formatted("{} should fence it{}", view.node_name, running.empty() ? "" : " and take over");
  }
  return formatted("{} runs {}. Now {}; {}.{}", wish.target, running.empty() ? "nothing" : join(running, ", "),
                   effect_of(wish), outcome, wish.rounds > 1 ? formatted(" {} times.", wish.rounds) : "");
}

Outcome<std::unique_ptr<Probe>> begin_probe(Shell& shell, const std::string& url) {
  if (url.empty()) return std::unique_ptr<Probe>{};
  auto probe = shell.machine().probe(url);
  if (!probe) return probe;
  for (Waiting wait{shell, probe_limit, 20ms}; wait.again();) {
    if ((*probe)->seen().answers > 0) return probe;
  }
  return failure({.code = Exit::dangerous, .what = url + " does not answer even before the test"});
}

/// Waits for news of the cluster, at most a second. `last`: number of the last event that is known.
void look(Shell& shell, DrillWatch& watch, std::uint64_t& last, std::int64_t began_ms) {
  const auto view = shell.refresh(1s);
  const auto news = view ? shell.events(last) : Outcome<std::vector<ClusterEvent>>{};
  if (!view || !news) return shell.machine().sleep(1s);  // no reason to lose sight of it
  watch.see(**view, *news);
  for (const ClusterEvent& event : *news) {
    last = event.number;
    if (shell.format == Format::text) shell.say(drill_line(event, (*view)->effective, began_ms));
  }
}

/// A machine that is off already shows nothing about its device.
void add_off_time(Shell& shell, const DrillWish& wish, DrillReport& report) {
  const auto view = shell.view();
  if (!view || !wish.method->fenced || wish.method->fault == DrillFault::power_off) return;
  const ClusterConfig config = (*view)->effective;
  const FenceAgents agents = installed_fence_agents(shell, config);
  const auto measured = slowest_level(config, agents, report.events);
  if (!measured) return;
  // priority-fencing-delay must cover the slowest power-off of either node. An earlier fencing may have taken longer
  // than the one in this crash test.
  const auto recorded = slowest_level(config, agents, events_of_both_nodes(shell, **view));
  const LevelOffTime& slowest = recorded && recorded->took > measured->took ? *recorded : *measured;
  report.power_off = slowest.text();
  if (slowest.took > measured->took) {
    report.power_off += formatted(" (this test's power-off took {:.1f} s)", measured->took / 1.0s);
  }
  report.power_off_ms = measured->took / 1ms;
  report.safe_delay_ms = shortest_safe_delay(slowest.took) / 1ms;
  const Duration delay = longest_fence_delay(cluster_options((*view)->effective));
  report.delay_is_too_short = delay > Duration{0} && 2 * slowest.took > delay;
}

Outcome<DrillReport> carry_out(Shell& shell, const DrillWish& wish) {
  auto probe = DUET_TRY(begin_probe(shell, wish.url));
  auto view = DUET_TRY(shell.refresh(Duration{0}));
  // Somebody may have thought about it for long, or it is not the first round.
  const auto target = DUET_TRY(find_node(view->effective, wish.target));
  DUET_TRY(check_pair(*view, target));
  const std::int64_t clocks_apart = view->now_unix_ms - shell.machine().unix_ms();
  const auto known = DUET_TRY(shell.events(0));
  std::uint64_t last = known.empty() ? 0 : known.back().number;
  DrillWatch watch{*wish.method, *view, target, wish.resource};
  const auto agreed_ms = DUET_TRY(cause_fault(shell, wish, *view, false));
  const std::int64_t began_ms = agreed_ms + clocks_apart + fault_pause / 1ms;
  watch.begins(began_ms);
  if (shell.format == Format::text) shell.say(formatted("{:>11}  {}: {}\n", "0.000 s", wish.target, effect_of(wish)));

  const Instant begin = shell.machine().now();
  Instant not_whole = begin;  // last seen then
  while (not_whole - begin < whole_limit && shell.machine().now() - not_whole < at_rest) {
    look(shell, watch, last, began_ms);
    if (!watch.whole()) not_whole = shell.machine().now();
  }
  DrillReport report = watch.end(wish.url, probe ? probe->seen() : ProbeFinding{});
  add_off_time(shell, wish, report);
  return report;
}

/// Each round begins as the first one did.
Outcome<void> move_back(Shell& shell, const DrillReport& last) {
  for (const ObjectId& id : last.stopped) {
    int code = 0;
    const std::string said = shell.record([&] {
      code = run(shell, {"resource", "move", id, last.target, "--wait=5min"});
    });
    if (code != 0) return failure({.what = formatted("{} did not move back to {}", id, last.target), .why = said});
  }
  return {};
}

void keep(Shell& shell, const DrillReport& first, const std::string& json) {
  std::string time = iso_time(first.began_ms).substr(0, 19);
  std::erase_if(time, [](char c) { return c == ':' || c == '-'; });
  const std::string name = formatted("{}-{}-{}.json", time, first.target, first.method);
  const auto path = keep_drill(shell.machine().state_directory, name, json);
  if (path) return shell.note(formatted("Report: {}\n", *path));
  shell.warn(formatted("the report could not be saved: {}", path.error().what), "run the command as root to save it");
}

Outcome<Exit> repeat(Shell& shell, const DrillWish& wish) {
  std::vector<DrillReport> reports;
  Outcome<void> good;
  for (std::uint64_t round = 1; round <= wish.rounds && good; ++round) {
    if (round > 1) good = move_back(shell, reports.back());
    if (!good) break;
    if (wish.rounds > 1 && shell.format == Format::text) shell.say(formatted("{} of {}\n", round, wish.rounds));
    auto report = carry_out(shell, wish);
    if (!report) {
      good = std::unexpected(report.error());
      break;
    }
    if (shell.format == Format::text) shell.say(drill_picture(*report) + verdict_text(*report));
    const bool passed = report->complaints.empty();
    reports.push_back(std::move(*report));
    if (!passed) break;  // it is to be looked at first
  }
  if (reports.empty()) return std::unexpected(good.error());
  const auto view = shell.view();
  const std::string json = drills_json(reports, view ? (*view)->effective : ClusterConfig{});
  keep(shell, reports.front(), json);
  DUET_TRY(good);
  if (shell.format == Format::json) shell.out(json);
  return reports.back().complaints.empty() ? Exit::ok : Exit::failed;
}

/// Everything that speaks against it, cheap questions first.
Outcome<void> may_begin(Shell& shell, const DrillWish& wish, const ClusterView& view, Observer observer) {
  const auto target = DUET_TRY(find_node(view.effective, wish.target));
  if (!wish.resource.empty()) {
    DUET_TRY(need(view.effective, wish.resource, Wanted::primitive));
  }
  DUET_TRY(check_pair(view, target));
  DUET_TRY(cause_fault(shell, wish, view, true));
  return observer == Observer::this_node ? ask_doctor(shell) : Outcome<void>{};
}

/// The methods are for everybody, what became of earlier drills is for root.
Outcome<Exit> list(Shell& shell, const Invocation& call) {
  const auto drills = kept_drills(shell.machine().state_directory);
  if (shell.format == Format::text) shell.out(drills_text(drills ? *drills : std::vector<std::string>{}));
  if (!drills && !shell.machine().root) {
    return failure({.code = Exit::not_permitted,
                    .what = "only root can read the reports of earlier crash tests",
                    .why = drills.error().what + ": " + drills.error().why,
                    .fix = "sudo duet " + call.typed});
  }
  if (!drills) return std::unexpected(drills.error());
  if (shell.format == Format::json) shell.out(drills_json(*drills));
  return Exit::ok;
}

}  // namespace

Outcome<Exit> crash_test(Shell& shell, const Invocation& call) {
  if (call.has("list")) return list(shell, call);
  const auto wish = DUET_TRY(drill_wish(call));
  const auto observer = find_observer(shell, wish);
  DUET_TRY(refuse_beside_job(shell));
  DUET_TRY(observer);
  const ClusterView view = **shell.view();
  DUET_TRY(may_begin(shell, wish, view, *observer));
  const std::string what = announcement(view, wish);
  DUET_TRY(confirm(shell, call, what, wish.target));
  if (call.has("dry-run")) return would(shell, what);
  if (shell.yes) shell.note(what + "\n");
  const PlannedJob job{PlannedJob::Kind::crash_test,
                       formatted("crash test of {} ({})", wish.target, wish.method->name)};
  return run_planned_job(shell, *observer == Observer::this_node ? "" : view.node_name, job,
                         static_cast<int>(wish.rounds) * round_limit,
                         [&](const std::string&) { return repeat(shell, wish); });
}

}  // namespace duet::cli
