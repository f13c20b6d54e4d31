// SPDX-License-Identifier: Apache-2.0
// node reboot: begins a job in duet-admind, and shows its progress. The job goes on without this command.

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/change/guard/examination.hpp"
#include "cli/change/guard/guard.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/cluster/planned_job.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/render/preview.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/health/serving.hpp"
#include "core/setup/corosync_conf.hpp"

namespace duet::cli {

namespace {

constexpr Duration reboot_poll = 250ms;
/// How long the command waits while no node reports the reboot job, as during its handover to the other node.
constexpr Duration reboot_silence = 15s;

struct RebootOrder {
  std::string runner;  ///< stays up during the first reboot
  std::string target;
  RebootJob job;
};

Outcome<RebootJob> ask_reboot(Shell& shell, const std::string& node, RebootVerb verb, const RebootJob& job = {}) {
  return order(shell, ControlRebootOn{node, {verb, job}}).transform([](const SetupResult& result) {
    return result.reboot.value_or(RebootJob{});
  });
}

Outcome<Exit> follow_reboots(Shell& shell, RebootOrder order) {
  std::size_t shown = 0;
  Instant heard = shell.machine().now();
  for (;; shell.machine().sleep(reboot_poll)) {
    const auto job = ask_reboot(shell, order.runner, RebootVerb::query);
    const bool is_ours = job && job->id == order.job.id;
    for (; is_ours && shown < job->lines.size(); ++shown) print_progress(shell, {"", job->lines[shown]});
    if (is_ours && job->state == RebootState::ended) {
      if (job->error) return failure(failure_of(*job->error));
      return ordered(shell, {});
    }
    if (is_ours && job->state == RebootState::running) {
      heard = shell.machine().now();
    } else if (shell.machine().now() - heard > reboot_silence) {
      return failure({.code = Exit::unknown_result,
                      .what = "no node reports on the reboots any more",
                      .why = "a node cannot be reached, or its duet-admind was restarted, which ends the job",
                      .fix = "duet status; duet node reboot --status"});
    } else {
      std::swap(order.runner, order.target);
    }
  }
}

/// Both nodes know how a job has ended, but only the one that ran it has its lines.
bool says_more(const RebootJob& job, const RebootJob& other) {
  if (job.id != other.id) return job.age < other.age;
  return std::pair{job.state, job.lines.size()} > std::pair{other.state, other.lines.size()};
}

/// --status and --cancel. They use corosync.conf, because duetd of this node may have left.
Outcome<Exit> find_reboots(Shell& shell, RebootVerb verb) {
  const auto text = DUET_TRY(shell.machine().corosync_conf());
  const auto conf = setup::read_conf(text);
  const auto nodes = conf ? setup::nodes_of(*conf) : std::vector<setup::CorosyncNode>{};
  std::optional<RebootOrder> newest;
  std::optional<Failure> unheard;
  for (std::size_t i = 0; i < nodes.size() && !(newest && newest->job.state == RebootState::running); ++i) {
    auto job = ask_reboot(shell, nodes[i].name, verb);
    if (job && job->state == RebootState::handed_over && job->age < reboot_silence && verb == RebootVerb::cancel) {
      shell.machine().sleep(1s);  // the job may still be on its way to the other node
      job = ask_reboot(shell, nodes[(i + 1) % nodes.size()].name, verb);
    }
    if (!job) unheard = job.error();
    if (!job || job->state == RebootState::none) continue;
    if (job->state == RebootState::running || (verb == RebootVerb::query && (!newest || says_more(*job, newest->job))))
      newest = RebootOrder{nodes[i].name, nodes[(i + 1) % nodes.size()].name, std::move(*job)};
  }
  if (!newest)
    return failure(unheard.value_or(Failure{.code = Exit::not_found, .what = "there is no job of 'duet node reboot'"}));
  if (verb == RebootVerb::query) return follow_reboots(shell, *newest);
  shell.note("The job takes no further step. To see where things stand: duet node reboot --status\n");
  return ordered(shell, {});
}

Outcome<RebootOrder> plan_reboots(const ClusterView& view, const Invocation& call) {
  if (view.effective.nodes.size() != 2) return failure({.what = "the cluster has no second node to take the services"});
  // The idle node goes first, so that the services move only once, and to a node that has proven to boot.
  const auto first = DUET_TRY(call.has("all") ? less_busy_node(view) : find_node(view.effective, call.args[0]));
  const NodeId other = view.effective.nodes[view.effective.nodes[0].id == first ? 1 : 0].id;
  const std::string limit = call.value("expires-after").value_or("30min");
  const auto time = parse_duration(limit);
  if (!time || *time < 1s || *time > 24h)
    return usage_failure(formatted("--expires-after={} is not a time from 1s to 24h", cited(limit)),
                         "--expires-after=45min");
  return RebootOrder{view.effective.node_name(other),
                     view.effective.node_name(first),
                     {.runner_boot = view.state.node(other).incarnation.boot,
                      .target_boot = view.state.node(first).incarnation.boot,
                      .both = call.has("all"),
                      .time_left = *time}};
}

/// The guard judges each leave as it would a standby, from the present state. Returns the preview of those.
Outcome<std::string> approve_leaves(Shell& shell, const Invocation& call, const RebootOrder& planned) {
  std::vector<std::string> nodes{planned.target};
  if (planned.job.both) nodes.push_back(planned.runner);
  std::string preview;
  for (const std::string& node : nodes) {
    const auto approval = DUET_TRY(approve_exit(shell, call, {ClusterVerb::stop, {node}, false}));
    if (approval && !approval->outlook.steps.empty())
      preview += preview_text(approval->before, approval->outlook, "would");
  }
  return preview;
}

/// What no option can override comes first. Returns the preview.
Outcome<std::string> check_reboots(Shell& shell, const Invocation& call, RebootOrder planned) {
  planned.job.force = true;
  DUET_TRY(ask_reboot(shell, planned.runner, RebootVerb::check, planned.job));
  auto preview = DUET_TRY(approve_leaves(shell, call, planned));
  // Of a service that its constraints confine to a node, the guard only warns.
  planned.job.force = false;
  auto spares_all = ask_reboot(shell, planned.runner, RebootVerb::check, planned.job);
  if (!spares_all && spares_all.error().code == Exit::failed) spares_all.error().code = Exit::dangerous;
  DUET_TRY(judge(shell, call, as_flaw(Check::outage, spares_all)));
  return preview;
}

}  // namespace

Outcome<Exit> node_reboot(Shell& shell, const Invocation& call) {
  const std::array forms{!call.args.empty(), call.has("all"), call.has("status"), call.has("cancel")};
  if (std::ranges::count(forms, true) != 1) return usage_failure("give one of: a node, --all, --status, --cancel");
  if (call.has("status") || call.has("cancel")) {
    if (call.has("dry-run") || call.has("expires-after"))
      return usage_failure("--status and --cancel take neither --dry-run nor --expires-after");
    return find_reboots(shell, call.has("cancel") ? RebootVerb::cancel : RebootVerb::query);
  }
  DUET_TRY(refuse_beside_job(shell));
  if (!renew_readiness(shell, call, thorough_renewal))
    return failure({.what = "a node has not finished examining its readiness", .fix = "duet status"});
  const auto view = DUET_TRY(shell.view());
  auto planned = DUET_TRY(plan_reboots(*view, call));
  const auto preview = DUET_TRY(check_reboots(shell, call, planned));
  planned.job.force = !would_refuse(shell, call, Check::outage, Weight::flaw);
  const std::string sequence = planned.target + (planned.job.both ? ", then " + planned.runner : "");
  if (call.has("dry-run")) return only_shown(shell, formatted("{}Would reboot {}.", preview, sequence));
  const auto begun = DUET_TRY(ask_reboot(shell, planned.runner, RebootVerb::begin, planned.job));
  planned.job.id = begun.id;
  shell.note(
      formatted("Rebooting {}. That goes on if this command ends.\n"
                "To follow or end it, on either node: duet node reboot --status | --cancel\n",
                sequence));
  return follow_reboots(shell, planned);
}

}  // namespace duet::cli
