// SPDX-License-Identifier: Apache-2.0
// See leave.hpp.
#include "core/node/members/leave.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/base/mutant.hpp"
#include "core/base/text.hpp"
#include "core/policy/leaving.hpp"
#include "core/replica/membership.hpp"

namespace duet::node {

namespace {

/// The peer's answer to the clean leave is a disk write away; if it does not come, the peer will fence or wait.
constexpr Duration leave_answer = 10s;
/// Whatever the time-outs of the stops add up to: the unit's TimeoutStopSec is above it.
constexpr Duration leave_limit = 20min;
/// L11: what a shutdown may take beside the time-outs of the stops.
constexpr Duration leave_margin = 5s;
/// A join that goes on gets this long to end before a node leaves without one.
constexpr Duration undecided_limit = 30s;

/// A node that is still joining cannot take over: in the leaving node's ledger it never ran anything (E7), so a new
/// duetd there would start everything again.
bool somebody_joins(const ClusterState& state, NodeId leaver) {
  return std::ranges::any_of(state.nodes, [&](const auto& item) {
    return item.first != leaver && item.second.membership == Membership::present;
  });
}

}  // namespace

void ShutdownProtocol::begin() {
  if (step_.is_shutting_down()) return;
  step_.begin_shutdown();
  began_ = now();
  deadline_ = now() + leave_limit;
  step_.log(Level::notice, "leaving the cluster: resources are moved or stopped first");
}

void ShutdownProtocol::poll() {
  if (!step_.is_shutting_down() || step_.is_stopped() || !keeps_trying()) return;
  if (state_.node(self()).leaving) return send_clean_leave();
  if (!wish_sent_) wish_sent_ = channel_.send(LeaveWanted{});
}

/// A resource on the other node may have to stop first.
bool ShutdownProtocol::awaits_long_stop() const {
  return !clean_leave_sent_ && std::ranges::any_of(state_.nodes, [this](const auto& item) {
    return item.second.membership != Membership::absent && !heartbeat_.fitness_of(item.first).long_stops.empty();
  });
}

Instant ShutdownProtocol::end_of_stops() const {
  return std::min(began_ + leave_limit, now() + stopping_time(config_.effective(), state_, self()) + leave_margin);
}

bool ShutdownProtocol::keeps_trying() {
  if (awaits_long_stop()) deadline_ = std::max(deadline_, end_of_stops());
  // No stop is ordered in these states, so a longer wait only holds up the shutdown of the machine.
  const bool undecided = state_.fork || !config_.is_usable() || channel_.is_merging();
  if (!channel_.can_send() || state_.node(self()).membership == Membership::absent) {
    step_.end_process("no connection to the cluster: resources on this node are left running");
  } else if (now() >= deadline_) {
    step_.end_process("the resources could not be stopped in time");
  } else if (undecided && now() >= began_ + undecided_limit) {
    step_.end_process("this node has not received the cluster state: its resources are left running");
  } else {
    if (undecided) step_.wake_at(began_ + undecided_limit);
    step_.wake_at(deadline_);
  }
  return !step_.is_stopped();
}

void ShutdownProtocol::send_clean_leave() {
  // Unmanaged resources are left running on purpose, and the next duetd finds them by its probes. So are orphans,
  // because a resource of that name may be created again.
  auto left = left_running(PolicyInput{config_.effective(), state_, view_.may_decide(), {}}, self());
  left.append_range(resources_.orphans());
  std::ranges::sort(left);
  if (may_run_anything(state_, self(), left) || somebody_joins(state_, self())) return;
  // What is left running still needs its attributes: without its promotion score a primary would be demoted.
  if (left.empty() && !attributes_.clear_transient()) return;
  if (!clean_leave_sent_) {
    step_.trace(TraceKind::clean_leave, {});  // before the message, which may be the last thing that this process does
    clean_leave_sent_ = channel_.send(CleanLeave{step_.incarnation(), left});
    if (!clean_leave_sent_) return;
    if (!left.empty()) step_.log(Level::notice, formatted("left running, not managed: {}", join(left, ", ")));
    deadline_ = now() + leave_answer;
  }
  if (present_nodes(state_).size() == 1) step_.end_process("");
}

void ShutdownProtocol::apply(StateWriter& writer, NodeId sender, const LeaveWanted& /*wanted*/) {
  writer.mark_leaving(config_.committed(), sender);
  events_.leaving(sender);
  // Stops are ordered from here on. One that fails, with nobody to fence this node, must not hold it up for ever.
  if (sender == self() && step_.is_shutting_down() && !mutant::active("PM38")) deadline_ = end_of_stops();
}

void ShutdownProtocol::apply(NodeId sender, const CleanLeave& leave) {
  // If an order or a join came in between, the leave is not clean, and is sent again when it is.
  if (may_run_anything(state_, sender, leave.left_running) || somebody_joins(state_, sender)) {
    if (sender == self()) clean_leave_sent_ = false;
    return;
  }
  // Of two nodes that leave at once only the first is recorded: with evidence against each other, both could start
  // alone.
  if (sender == self()) {
    left_first_ = recording_.empty() && !recorded_ && !mutant::active("PM9");
  } else if (!left_first_ && recording_.empty()) {
    record_leave(sender, leave);
  }
}

void ShutdownProtocol::record_leave(NodeId node, const CleanLeave& leave) {
  Evidence evidence = evidence_.create(
      EvidenceKind::clean_leave, node, leave.incarnation.boot,
      leave.left_running.empty() ? "it stopped everything and left"
                                 : formatted("it left; still running there: {}", join(leave.left_running, ", ")));
  evidence.left_running = leave.left_running;
  recording_ = evidence.id;
  const StoreSolo solo = config_.chain().solo_record(step_.incarnation().boot, evidence.id);
  writes_.enqueue({StoreEvidence{evidence}, solo}, [this, evidence, incarnation = leave.incarnation] {
    if (recording_ != evidence.id) return evidence_.withdraw_solo_record();  // it is back, and may run things again
    recording_.clear();
    // The disk took so long that the node was fenced. That evidence is newer, and must be the last on the disk too.
    if (const auto& newer = state_.node(evidence.node).evidence) return writes_.enqueue({StoreEvidence{*newer}});
    // Announced before it is applied, while the leaving node is still a member that hears it.
    channel_.send(LeaveRecorded{evidence.node, incarnation});
    recorded_ = evidence;
  });
}

void ShutdownProtocol::apply(const LeaveRecorded& recorded) {
  if (recorded.member != self() || recorded.incarnation != step_.incarnation()) return peer_left_group(recorded.member);
  is_recorded_ = true;
  step_.end_process("");
}

/// A process that had no answer may have gone on alone, and fenced the peer. The next duetd would rely on that, as on
/// any other evidence on this disk.
bool ShutdownProtocol::bids_farewell() const {
  if (!is_recorded_) return false;
  const auto other = config_.peer();
  return other && writes_.has_join_of(*other, state_.node(*other).incarnation.boot);
}

void ShutdownProtocol::peer_left_group(NodeId node) {
  if (recorded_ && recorded_->node == node) evidence_.apply_clean_leave(*std::exchange(recorded_, std::nullopt));
}

void ShutdownProtocol::peer_returned() {
  recording_.clear();
  left_first_ = false;
  if (std::exchange(recorded_, std::nullopt)) evidence_.withdraw_solo_record();
}

void ShutdownProtocol::on_new_epoch() {
  wish_sent_ = false;
  clean_leave_sent_ = false;
}

void ShutdownProtocol::check() const {
  DUET_INVARIANT(step_.is_shutting_down() || (!wish_sent_ && !clean_leave_sent_));
  DUET_INVARIANT(!recorded_ || recorded_->node != self());
}

}  // namespace duet::node
