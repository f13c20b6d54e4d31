// SPDX-License-Identifier: Apache-2.0
// Clean shutdown: everything that is managed leaves this node first, then the other node writes down that it did, and
// what was left running (E5), then we go.
#include <fmt/format.h>

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/node/impl.hpp"
#include "core/policy/leaving.hpp"
#include "core/replica/membership.hpp"

namespace duet {

namespace {

/// The peer's answer to the clean leave is a disk write away; if it does not come, the peer will fence or wait.
constexpr Duration leave_answer = 10s;
/// Whatever the time-outs of the stops add up to: the unit's TimeoutStopSec is above it.
constexpr Duration leave_limit = 20min;
/// L11: what a shutdown may take beside the time-outs of the stops.
constexpr Duration leave_margin = 5s;
/// A join that goes on gets this long to end before a node leaves without one.
constexpr Duration undecided_limit = 30s;

/// Who is still joining cannot take over: in the ledger of the node that leaves it never ran anything (E7), and a new
/// duetd there would start everything again.
bool somebody_joins(const ClusterState& state, NodeId leaver) {
  return std::any_of(state.nodes.begin(), state.nodes.end(), [&](const auto& item) {
    return item.first != leaver && item.second.membership == Membership::present;
  });
}

}  // namespace

void NodeCore::Impl::handle(const StopWanted&) {
  if (stop_wanted_) return;
  stop_wanted_ = true;
  stop_since_ = now_;
  stop_deadline_ = now_ + leave_limit;
  log(Level::notice, "leaving the cluster: resources are moved or stopped first");
}

void NodeCore::Impl::maintain_leave() {
  if (!stop_wanted_ || stopped_) return;
  const NodeState& self = state_.nodes[identity_.id];
  if (!can_send() || self.membership == Membership::absent) {
    return end_process("no connection to the cluster: resources on this node are left running");
  }
  if (now_ >= stop_deadline_) return end_process("the resources could not be stopped in time");
  const bool undecided = state_.fork || !damaged_.empty() || awaiting_hellos_ || syncing_;
  if (undecided) {  // no stop is ordered in this state: waiting longer only holds up the shutdown of the machine
    const Instant patience = stop_since_ + undecided_limit;
    if (now_ >= patience)
      return end_process("this node has not received the cluster state: its resources are left running");
    wake_at(patience);
  }
  wake_at(stop_deadline_);
  if (!self.leaving) {
    if (!leave_sent_) leave_sent_ = send(LeaveWanted{});
    return;
  }
  // What nobody manages is left running on purpose: the next duetd finds it by its probes.
  auto left = left_running(PolicyInput{effective_, state_, may_decide(), {}}, identity_.id);
  left.insert(left.end(), orphans_.begin(), orphans_.end());  // a resource of such a name may be made again
  std::ranges::sort(left);
  if (may_run_anything(state_, identity_.id, left) || somebody_joins(state_, identity_.id)) return;
  if (!clean_leave_sent_) {
    trace(TraceKind::clean_leave, {});  // before the message, which may be the last thing that this process does
    clean_leave_sent_ = send(CleanLeave{me_, left});
    if (clean_leave_sent_) {
      if (!left.empty()) log(Level::notice, fmt::format("left running, not managed: {}", fmt::join(left, ", ")));
      stop_deadline_ = now_ + leave_answer;
    }
  }
  if (clean_leave_sent_ && present_nodes(state_).size() == 1) end_process("");
}

/// Who has left may run things again, and its join takes the record of that leave off the disk.
void NodeCore::Impl::forget_leave() {
  leave_recording_.clear();
  left_first_ = false;
  if (std::exchange(leave_evidence_, std::nullopt)) withdraw_solo_record();
}

void NodeCore::Impl::apply(NodeId sender, const LeaveWanted&, const StreamMessage&) {
  NodeState& node = state_.nodes[sender];
  if (!node.leaving) look_before_leaving(state_, chain_.committed().config, sender);
  node.leaving = true;
  node.why = "is shutting down";
  tell_turn({.kind = EventKind::node, .node = sender}, {EventAction::leave, EventResult::requested});
  story_.nodes[sender].lost = story_.turn;
  // From here on stops are ordered. One that fails and that nobody can fence would hold up the machine for ever.
  if (sender == identity_.id && stop_wanted_) {
    const Duration time = stopping_time(effective_, state_, identity_.id) + leave_margin;
    stop_deadline_ = std::min(stop_since_ + leave_limit, now_ + time);
  }
}

void NodeCore::Impl::apply(NodeId sender, const CleanLeave& body, const StreamMessage&) {
  // An order or a join came in between: it is not clean, and is said again when it is.
  if (may_run_anything(state_, sender, body.left_running) || somebody_joins(state_, sender)) {
    if (sender == identity_.id) clean_leave_sent_ = false;
    return;
  }
  // Of two that leave at once only the first is recorded: each with evidence against the other, both could start alone.
  if (sender == identity_.id) left_first_ = leave_recording_.empty() && !leave_evidence_ && !mutant::active("PM9");
  if (sender == identity_.id || left_first_ || !leave_recording_.empty()) return;
  Evidence evidence{EvidenceKind::clean_leave,
                    sender,
                    body.incarnation.boot,
                    new_evidence_id(EvidenceKind::clean_leave),
                    "it stopped everything and left",
                    body.left_running};
  if (!body.left_running.empty()) {
    evidence.detail = fmt::format("it left; still running there: {}", fmt::join(body.left_running, ", "));
  }
  leave_recording_ = evidence.id;
  owe({StoreEvidence{evidence}, chain_.solo_record(me_.boot, evidence.id)}, [this, evidence, body] {
    if (leave_recording_ != evidence.id) return withdraw_solo_record();  // it is back, and may run things again
    leave_recording_.clear();
    // The disk took so long that it was fenced. That is the newer word, and has to be the last one there, too.
    if (const auto& newer = state_.nodes[evidence.node].evidence; newer) return owe({StoreEvidence{*newer}});
    // Said before it is applied here: in the stream, the leaving node still is a member that hears it.
    send(LeaveRecorded{evidence.node, body.incarnation});
    leave_evidence_ = evidence;
  });
}

void NodeCore::Impl::apply(NodeId, const LeaveRecorded& body, const StreamMessage&) {
  if (body.member == identity_.id && body.incarnation == me_) {
    return end_process("");
  }
  if (leave_evidence_ && leave_evidence_->node == body.member) {
    trace_evidence(*leave_evidence_);
    tell_left(body.member);
    apply_evidence(state_, *leave_evidence_);
    // Not before: up to here a change is prepared on both nodes, in the same epoch.
    static_cast<void>(raise_epoch(chain_.solo_record(me_.boot, leave_evidence_->id)));
    leave_evidence_.reset();
    next_epoch();
    commit_alone();
  }
}

}  // namespace duet
