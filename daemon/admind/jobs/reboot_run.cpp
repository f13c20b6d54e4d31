// SPDX-License-Identifier: Apache-2.0
// See reboot_run.hpp.
#include "daemon/admind/jobs/reboot_run.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/codec/ipc_codec.hpp"
#include "core/health/serving.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/reports/finding_traits.hpp"
#include "daemon/admind/common/time_limits.hpp"

namespace duet::admind {

namespace {

constexpr Duration look_again = 250ms;
/// A condition must hold in so many looks in a row, which span a heartbeat with the other node's reports.
constexpr int steady_looks = 6;
/// A promotion or a rule may wait for an agent's next monitor. After this time the outage counts as lasting.
constexpr Duration stall_limit = 30s;
/// For the successor of a duetd that was reloaded, as by an upgrade.
constexpr Duration reload_patience = 15s;
/// Enough for the slowest test that is allowed, after an examination that was under way.
constexpr Duration fresh_report_limit = 1min;

NodeId target_id(const ClusterView& view) {
  const auto other = std::ranges::find_if(view.effective.nodes, [&](const Node& one) { return one.id != view.self; });
  return other == view.effective.nodes.end() ? NodeId{} : other->id;
}

const NodeState& target_in(const ClusterView& view) {
  return view.state.node(target_id(view));
}

/// The service runs, but the other node may not take it over.
bool is_pinned(const Finding& reason) {
  return reason.code == Code::resource_barred || reason.code == Code::resource_uncovered;
}

bool runs_on(const ClusterView& view, const ObjectId& service, NodeId node) {
  return std::ranges::any_of(primitives_of(view.effective, service), [&](const ObjectId& id) {
    const ResourceOnNode* on = view.state.find(id, node);
    return on != nullptr && on->may_run;
  });
}

/// A server that hangs on the node `left` is no reason to stay there.
std::optional<Finding> health_fault(ClusterView view, const RebootJob& job, NodeId left) {
  view.state.nodes[left].fitness.hung.clear();
  const Plan plan = plan_of(view);
  for (const Finding& reason : status_model(view, plan).reasons) {
    const bool is_accepted = is_pinned(reason) && (job.force || (!job.both && !runs_on(view, reason.subject, left)));
    if (hinders_planned_work(reason) && !is_accepted) return reason;
  }
  if (plan.operations.empty()) return std::nullopt;
  return Finding{.text = plan.operations.front().resource + " is being started or stopped"};
}

/// The services for which the health makes the command need --force, and what is tied to them.
std::set<ObjectId> pinned_resources(const ClusterView& view) {
  std::vector<Finding> reasons = status_model(view, plan_of(view)).reasons;
  reasons.append_range(uncovered_reasons(view));  // the health leaves them out beside another reason
  std::vector<ObjectId> ids;
  for (const Finding& reason : reasons) {
    if (is_pinned(reason)) ids.append_range(primitives_of(view.effective, reason.subject));
  }
  return related_primitives(view.effective, ids);
}

std::map<ObjectId, std::int32_t> own_fail_counts(const ClusterView& view) {
  std::map<ObjectId, std::int32_t> counts;
  for (const auto& [id, resource] : view.state.resources) {
    if (resource.on.contains(view.self)) counts[id] = resource.on.at(view.self).fail_count();
  }
  return counts;
}

bool is_working(const ClusterView& view, const Plan& plan) {
  return std::ranges::any_of(plan.operations, &PlannedOp::ready) ||
         std::ranges::any_of(view.state.resources, [&](const auto& resource) {
           const ResourceOnNode* on = view.state.find(resource.first, view.self);
           return on != nullptr && on->pending;
         });
}

/// The reason for the end of a job becomes the `why` of the state in which the job leaves the nodes.
std::unexpected<Error> standing(const Error& reason, std::string state, const std::string& fix) {
  return fail(reason.code, std::move(state), reason.what + (reason.why.empty() ? "" : ": " + reason.why),
              reason.fix.empty() ? fix : reason.fix);
}

}  // namespace

RebootRun::RebootRun(Nodes& nodes, std::string target, const RebootJob& job, Hooks hooks)
    : nodes_{nodes},
      self_{nodes.self()},
      target_{std::move(target)},
      job_{job},
      hooks_{std::move(hooks)},
      deadline_{hooks_.now() + job.time_left} {}

Result<ClusterView> RebootRun::view_on(const std::string& node) {
  const Bytes question = encode(IpcRequest{1, GetCluster{}});
  const auto answer =
      part_of<DuetdAnswer>(nodes_.ask(node, AskDuetd{{question.begin(), question.end()}}, question_limit), node);
  auto reply = answer ? decode_ipc_reply(as_bytes(answer->answer)) : std::unexpected{answer.error()};
  if (auto* view = reply ? std::get_if<ClusterView>(&reply->body) : nullptr) return std::move(*view);
  return fail(Errc::refused, formatted("the status of {} cannot be read", node), reply ? "" : reply.error().what);
}

Result<ClusterView> RebootRun::own_view() {
  for (const Instant began = hooks_.now();; hooks_.sleep(look_again)) {
    auto view = view_on(self_);
    if (view && view->state.node(view->self).membership == Membership::joined) return view;
    if (hooks_.now() - began < reload_patience) continue;
    if (!view) return view;
    return fail(Errc::refused, self_ + " is not in the cluster");
  }
}

Result<void> RebootRun::order(const std::string& node, RebootStep step, const BootId& boot) {
  const auto done = ask_node(nodes_, node, RebootMachine{step, boot});
  return done ? Result<void>{} : std::unexpected{on_node(node, done.error())};
}

Result<void> RebootRun::reason_to_end(const ClusterView& view) const {
  const auto is_new = [this](const FenceEvent& event) { return !fencings_.contains(event.id); };
  if (!view.fencing.empty() || target_in(view).unclean || std::ranges::any_of(view.state.fencing, is_new))
    return fail(Errc::refused, "a node was lost or fenced", "", "duet events");
  if (view.state.node(view.self).incarnation.boot != job_.runner_boot)
    return fail(Errc::refused, self_ + " has rebooted since the command");
  if (view.state.node(view.self).leaving) return fail(Errc::refused, self_ + " is leaving the cluster");
  if (hooks_.is_cancelled()) return fail(Errc::refused, "an administrator has cancelled the job");
  return {};
}

Result<void> RebootRun::await(const Condition& condition, int looks) {
  for (int held = 0;; hooks_.sleep(look_again)) {
    const auto view = DUET_TRY(own_view());
    DUET_TRY(reason_to_end(view));
    const auto awaited = DUET_TRY(condition(view));
    if (hooks_.now() >= deadline_) return fail(Errc::timeout, "the job has expired", awaited);
    held = awaited.empty() ? held + 1 : 0;
    if (held == looks) return {};
  }
}

/// Each node has warnings of its own, so both are asked.
std::optional<Finding> RebootRun::unhealthy(const ClusterView& view) {
  if (auto fault = health_fault(view, job_, target_id(view))) return fault;
  const auto other = view_on(target_);
  return other ? health_fault(*other, job_, target_id(view)) : Finding{.text = other.error().what};
}

/// The health names a file that differs only after minutes, but the services would use it at once.
Result<void> RebootRun::check_pair(const ClusterView& view) {
  if (!view.unequal_files.empty()) {
    return fail(Errc::refused, formatted("the file {} differs between the nodes", view.unequal_files.front()), "",
                "make it equal first, for example with 'duet rollout'");
  }
  const auto fault = unhealthy(view);
  if (!fault) return {};
  return fail(Errc::refused, "the health is not OK", fault->text,
              is_pinned(*fault) ? "add --force if that service may stop while its node reboots" : "");
}

/// Has both nodes examine their readiness, and waits for the results.
Result<void> RebootRun::renew_reports() {
  const auto before = DUET_TRY(own_view());
  if (const auto asked = hooks_.renew_readiness(); !asked) {
    const Error& error = asked.error();
    return fail(error.code, formatted("duetd of {} has not renewed the readiness", self_),
                error.what + (error.why.empty() ? "" : ": " + error.why), error.fix);
  }
  const Instant began = hooks_.now();
  const auto has_reports = [&](const ClusterView& view) -> Result<std::string> {
    for (const auto& [id, node] : view.state.nodes) {
      const auto& old = before.state.node(id).fitness.readiness;
      if (!old || (node.fitness.readiness && node.fitness.readiness->round != old->round)) continue;
      std::string lack = view.effective.node_name(id) + " has not finished examining its readiness";
      if (hooks_.now() - began > fresh_report_limit) return fail(Errc::refused, lack);
      return lack;
    }
    return "";
  };
  return await(has_reports, 1);
}

Result<void> RebootRun::check() {
  const auto refuse = [this](const Error& reason) {
    return standing(reason, target_ + " is not rebooted", "duet why");
  };
  const auto view = own_view();
  if (!view) return refuse(view.error());
  if (job_.time_left <= Duration{0}) return refuse({Errc::timeout, "the job has expired"});
  if (target_in(*view).membership != Membership::joined) return refuse({Errc::refused, "it is not in the cluster"});
  for (const FenceEvent& event : view->state.fencing) fencings_.insert(event.id);
  fail_counts_ = own_fail_counts(*view);
  Result<void> good = order(target_, RebootStep::check, job_.target_boot);
  if (good && job_.both) good = order(self_, RebootStep::check, job_.runner_boot);
  if (good) good = reason_to_end(*view);
  if (good) good = check_pair(*view);
  if (!good) return refuse(good.error());
  if (job_.force) may_stop_ = pinned_resources(*view);
  return {};
}

Result<std::string> RebootRun::takeover(ClusterView view) {
  stopped_.clear();
  const Plan placed = may_stop_.empty() ? Plan{} : plan_of(view);
  for (Primitive& primitive : view.effective.primitives) {
    if (!may_stop_.contains(primitive.id) || placed.placement.at(primitive.id).node) continue;
    if (!resource_options(view.effective, primitive).stopped) stopped_.push_back(primitive.id);
    primitive.meta[target_role_name] = "Stopped";
  }
  for (const auto& [id, count] : own_fail_counts(view)) {
    if (count > fail_counts_[id]) return fail(Errc::refused, formatted("{} has failed on {}", id, self_));
  }
  const auto& evidence = target_in(view).evidence;
  if (!evidence || evidence->kind != EvidenceKind::clean_leave || evidence->boot != job_.target_boot)
    return formatted("{} has not recorded that {} has left", self_, target_);
  if (!evidence->left_running.empty())
    return fail(Errc::refused, formatted("{} still runs on {}", evidence->left_running.front(), target_));
  const Plan plan = plan_of(view);
  const StatusModel status = status_model(view, plan);
  const bool is_down = status.health == Health::down || status.health == Health::unknown;
  if (is_down && !is_working(view, plan)) {
    if (hooks_.now() - last_progress_ > stall_limit) return fail(Errc::refused, status.reasons.front().text);
    return status.reasons.front().text;
  }
  last_progress_ = hooks_.now();
  if (is_working(view, plan)) return "the services are still starting";
  const auto unserved = unserved_reasons(view, status);
  return unserved.empty() ? "" : unserved.front().text;
}

Result<void> RebootRun::move_services() {
  hooks_.say(formatted("{}: leaving the cluster, so that {} runs all services", target_, self_));
  if (const auto left = order(target_, RebootStep::leave, job_.target_boot); !left) {
    const char* const doubt = left.error().code == Errc::busy ? "" : ", and may have left the cluster";
    return standing(left.error(), target_ + " is not rebooted" + doubt, "duet status");
  }
  last_progress_ = hooks_.now();
  const auto served = await([this](const ClusterView& view) { return takeover(view); }, steady_looks);
  if (!served) return bring_back(served.error());
  if (!stopped_.empty()) hooks_.say(formatted("{}: stopped until {} is back", join(stopped_, ", "), target_));
  return {};
}

/// The node has served until now, so it can take the services back, unless the whole cluster is being stopped.
std::unexpected<Error> RebootRun::bring_back(const Error& reason) {
  const auto view = view_on(self_);
  const auto checked = order(target_, RebootStep::check, job_.target_boot);
  const bool is_same_boot = checked || checked.error().code == Errc::busy;  // busy: a lock of logind
  const bool is_back = view && !view->state.node(view->self).leaving && is_same_boot &&
                       ask_node(nodes_, target_, ControlCluster{ClusterVerb::start});
  return standing(reason,
                  formatted("{} is not rebooted, and {}", target_,
                            is_back ? "the cluster was started there again" : "has left the cluster"),
                  "duet status");
}

Result<BootId> RebootRun::run() {
  DUET_TRY(check());
  if (const auto fresh = renew_reports(); !fresh)
    return standing(fresh.error(), target_ + " is not rebooted", "duet why");
  DUET_TRY(check());
  DUET_TRY(move_services());
  hooks_.say(formatted("{}: rebooting; {} is serving", target_, self_));
  const Instant began = hooks_.now();
  // The shutdown may cut off the reply.
  const auto sent = order(target_, RebootStep::reboot, job_.target_boot);
  if (!sent && sent.error().code == Errc::busy) return bring_back(sent.error());
  if (!sent && sent.error().code != Errc::unknown_result)
    return standing(sent.error(), target_ + " is not rebooted, and has left the cluster",
                    "duet cluster start " + target_);
  BootId boot;
  bool has_warning = false;
  const auto is_back = [&](const ClusterView& view) -> Result<std::string> {
    const NodeState& target = target_in(view);
    if (target.membership != Membership::joined) return target_ + " has not joined the cluster";
    if (target.incarnation.boot == job_.target_boot) return fail(Errc::refused, "it has joined without a reboot");
    if (boot == BootId{}) {
      boot = target.incarnation.boot;
      hooks_.say(formatted("{}: back after {}s; waiting for Health OK", target_, (hooks_.now() - began) / 1s));
    }
    if (target.incarnation.boot != boot) return fail(Errc::refused, "it has rebooted once more");
    has_warning = status_model(view, plan_of(view)).health != Health::ok;
    return unhealthy(view).value_or(Finding{}).text;
  };
  const auto back = await(is_back, steady_looks);
  if (!back) {
    return standing(
        back.error(),
        formatted("{} {}; {} is left as it is", target_,
                  boot == BootId{} ? "is not back from its reboot" : "has rebooted without reaching Health OK", self_),
        "duet status");
  }
  hooks_.say(target_ + (has_warning ? ": rebooted; all services run" : ": rebooted; Health OK"));
  return boot;
}

}  // namespace duet::admind
