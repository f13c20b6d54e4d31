// SPDX-License-Identifier: Apache-2.0
// See join_report.hpp.
#include "core/node/members/join_report.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/replica/membership.hpp"

namespace duet::node {

namespace {

/// Moves items from the front of `from` to `to` while they fit. Each takes `size(item)` of the room.
template <class Item, class Size>
void move_fitting(std::vector<Item>& from, std::vector<Item>& to, std::size_t& room, Size size) {
  auto end = from.begin();
  for (; end != from.end() && size(*end) <= room; ++end) room -= size(*end);
  to.assign(std::make_move_iterator(from.begin()), std::make_move_iterator(end));
  from.erase(from.begin(), end);
}

JoinReport take_part(JoinReport& rest) {
  const auto one = [](const auto& /*item*/) { return std::size_t{1}; };
  JoinReport part;
  std::size_t room = report_part;
  move_fitting(rest.operations, part.operations, room, one);
  move_fitting(rest.stop_failed, part.stop_failed, room, one);
  move_fitting(rest.failures, part.failures, room, [](const auto& item) { return item.failures.size() + 1; });
  move_fitting(rest.caused_fencing, part.caused_fencing, room, one);
  move_fitting(rest.took_over, part.took_over, room, one);
  part.more = !rest.operations.empty() || !rest.stop_failed.empty() || !rest.failures.empty() ||
              !rest.caused_fencing.empty() || !rest.took_over.empty();
  return part;
}

}  // namespace

void trace_join(StepContext& step, NodeId member, const BootId& boot, const char* stage) {
  step.trace(TraceKind::join, {{"member", std::to_string(member.get())}, {"member_boot", boot.get()}, {"step", stage}});
}

void JoinReporter::keep_own_knowledge() {
  for (const auto& [id, resource] : state_.resources) {
    const ResourceOnNode* on = state_.find(id, self());
    if (on != nullptr && on->took_over) took_over_.insert(id);
  }
  if (state_.node(self()).incarnation != step_.incarnation()) return;
  for (const auto& [id, resource] : state_.resources) {
    const ResourceOnNode* on = state_.find(id, self());
    if (on == nullptr || (on->failures.empty() && !on->hard_ban)) continue;
    const std::size_t count = std::min(on->failures.size(), report_part - 1);
    own_failures_[id] = {
        id, {on->failures.end() - static_cast<std::ptrdiff_t>(count), on->failures.end()}, on->hard_ban};
  }
}

JoinReport JoinReporter::whole_report() const {
  JoinReport report;
  report.operations = executor_.report();
  std::set<ObjectId> failed = failed_stops_.resources();
  for (const ReportedOp& op : report.operations) {
    if (op.outcome && is_failed_stop(op.action, *op.outcome)) failed.insert(op.resource);
  }
  report.stop_failed.assign(failed.begin(), failed.end());
  // Only evidence removes a mark from the ledger, so a missing mark was cleared while the donor was out of contact.
  for (const ObjectId& resource : failed_stops_on(state_, self())) {
    if (!failed.contains(resource)) report.failures.push_back({resource, {{Action::stop, Duration{0}, 0, {}}}, false});
  }
  for (const auto& [id, failures] : own_failures_) report.failures.push_back(failures);
  report.caused_fencing = causes_.against_peer();
  report.took_over.assign(took_over_.begin(), took_over_.end());
  return report;
}

void JoinReporter::send_report() {
  JoinReport rest = whole_report();
  for (bool more = true; more;) {
    JoinReport part = take_part(rest);
    more = part.more;
    report_sent_ = channel_.send(std::move(part));
    if (!report_sent_) return;
  }
}

/// A peer that relies on this node relies on its disk. The disk must record the peer's boot and hold no evidence
/// against that boot; with such evidence the next duetd would start the same resources alone.
bool JoinReporter::can_vouch_without_disk() const {
  const auto other = config_.peer();
  return other && !writes_.fault().empty() && writes_.has_join_of(*other, state_.node(*other).incarnation.boot);
}

void JoinReporter::poll(bool agent_may_still_strike) {
  if (channel_.is_merging() || state_.fork || !channel_.can_send()) return;
  const NodeState& own = state_.node(self());
  const bool member = own.membership != Membership::absent && own.incarnation == step_.incarnation();
  const bool vouches = can_vouch_without_disk();
  // A node that cannot join still reports, so that its peer knows what runs here and can start the rest.
  const bool may_report = !writes_.is_behind() || (vouches && own.fitness.lacks(Ability::join));
  if (member && may_report && !own.reported && !report_sent_ && executor_.is_connected()) send_report();
  if (agent_may_still_strike) return;
  for (const auto& [id, node] : state_.nodes) {
    if (!ready_to_join(state_, id) || recorded_.contains(node.incarnation)) continue;
    if (id != self() && vouches) {
      announce_join(id, node.incarnation);
    } else if (!writes_.is_behind()) {
      record_join(id);
    }
  }
}

/// A join counts only once it is durable on every member (S20): a boot missing from the ledger ran nothing (E7).
void JoinReporter::record_join(NodeId member) {
  const Incarnation incarnation = state_.node(member).incarnation;
  if (!recording_.insert(incarnation).second) return;
  writes_.enqueue({StoreJoin{member, incarnation}}, [this, member, incarnation] {
    recording_.erase(incarnation);
    announce_join(member, incarnation);
  });
}

void JoinReporter::announce_join(NodeId member, const Incarnation& incarnation) {
  trace_join(step_, member, incarnation.boot, "recorded");
  // The join may have begun anew while the disk was busy. It is recorded again after its new report and probes.
  if (!ready_to_join(state_, member)) return;
  if (channel_.send(JoinRecorded{member, incarnation})) recorded_.insert(incarnation);
}

void JoinReporter::apply(StateWriter& writer, NodeId sender, const JoinReport& report) {
  if (state_.node(sender).reported) return;
  writer.apply_join_report(sender, report);
  if (sender != self()) return;
  for (const ObjectId& resource : report.stop_failed) failed_stops_.set(resource, true);
  if (report.more) return;
  report_sent_ = false;
  own_failures_.clear();
  took_over_.clear();
  executor_.report_delivered();
}

void JoinReporter::apply(StateWriter& writer, NodeId sender, const JoinRecorded& recorded) {
  if (!writer.acknowledge_join(sender, recorded)) return;
  if (state_.joined().size() > 1) peer_.note_common_join();
  channel_.epoch_changed();
  trace_join(step_, recorded.member, recorded.incarnation.boot, "joined");
  step_.log(Level::notice, formatted("{} has joined", name_of(recorded.member)));
  events_.joined(recorded.member, state_.joined());
}

void JoinReporter::on_new_epoch() {
  report_sent_ = false;
  recorded_.clear();
}

}  // namespace duet::node
