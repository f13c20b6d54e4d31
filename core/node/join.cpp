// SPDX-License-Identifier: Apache-2.0
// Join and heal (protocol.md 6): hello, choice of the donor, snapshot, report, probes, durable record on every member.
#include <fmt/core.h>

#include <algorithm>

#include "core/base/digest.hpp"
#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/codec/snapshot_codec.hpp"
#include "core/node/impl.hpp"
#include "core/replica/membership.hpp"

namespace duet {

namespace {

/// The newest fencing of that node. After a reboot of this one it proves nothing any more about what runs there (S3e),
/// but a boot that lives in spite of it has to hear of it (S6). `ledger` knows only the last boot that has joined; the
/// history is written after it, and a duetd may have ended between the two.
std::optional<Evidence> fencing_of(const ClusterState& state, NodeId id, const std::optional<Evidence>& ledger) {
  std::optional<Evidence> newest;
  bool history_lags = ledger && ledger->kind == EvidenceKind::fenced;
  for (const FenceEvent& event : state.fencing) {
    const bool human = event.id.starts_with("E");  // his word has the name of its evidence
    if (human || event.target != id || event.outcome != FenceOutcome::succeeded) continue;
    newest = Evidence{EvidenceKind::fenced, id, event.boot, event.id, event.detail, {}};
    history_lags = history_lags && event.boot != ledger->boot;
  }
  return history_lags ? ledger : newest;
}

bool has_first_release(const std::map<NodeId, StreamMessage>& hellos) {
  return std::ranges::any_of(hellos, [](const auto& item) { return std::get<Hello>(item.second.body).minor < 2; });
}

std::vector<ObjectId> failed_stops(const ClusterState& state, NodeId node) {
  std::vector<ObjectId> failed;
  for (const auto& [id, resource] : state.resources) {
    if (const ResourceOnNode* on = state.find(id, node); on != nullptr && on->stop_failed) failed.push_back(id);
  }
  return failed;
}

}  // namespace

void NodeCore::Impl::say_hello() {
  if (view_members_.size() == 1 && view_members_.contains(identity_.id)) {
    become_member_alone();
    return;
  }
  awaiting_hellos_ = !solo_stream_;
  const NodeState& self = state_.nodes[identity_.id];
  Hello hello;
  hello.node_name = identity_.name;
  hello.has_state = self.membership == Membership::joined && self.joined_at != 0 && damaged_.empty();
  // An earlier duetd of this boot may have joined, and what it started runs on. A damaged ledger cannot deny it.
  const bool joined_before = !damaged_.empty() || (self.in_ledger && self.incarnation.boot == me_.boot);
  // With evidence against the last boot that it knows it joins alone, should it never hear of the next one: no E7.
  const bool needs_nobody = (has_stored_evidence_ || fencer_.begun()) && !mutant::active("PM8");
  hello.joined_at = hello.has_state ? self.joined_at : joined_before || needs_nobody ? 1 : 0;
  hello.stream_epoch = state_.stream_epoch;
  hello.committed = chain_.link();
  // A damaged store offers nothing: its node takes over what the other has, or waits for the administrator (S3f).
  if (!damaged_.empty()) hello.committed.position = {};
  const bool offers = !gave_up_branch();
  // As a new node. Before one that has nothing at all: where both gave up theirs, the one that exists is kept.
  if (!offers && chain_.link().position.index > 1) hello.committed.position = {1, 1};
  if (state_.prepared && offers)
    hello.prepared = ChainLink{state_.prepared->entry.position, state_.prepared->entry.hash};
  if (offers) hello.solo_base = chain_.solo_base();
  if (const auto other = peer(); other) {
    const auto& evidence = state_.nodes[*other].evidence;
    hello.evidence_against_you = fencing_of(state_, *other, evidence ? evidence : doubted_);
  }
  send(hello);
}

void NodeCore::Impl::apply(NodeId sender, const Hello& body, const StreamMessage& message) {
  if (!awaiting_hellos_) return;
  stream_minors_[sender] = body.minor;
  if (sender != identity_.id) {
    trace(
        TraceKind::join,
        {{"member", std::to_string(sender.get())}, {"member_boot", message.incarnation.boot.get()}, {"step", "hello"}});
    const NodeState& known = state_.nodes[sender];
    if (known.incarnation.boot != message.incarnation.boot) {
      fencer_.newer_boot_appeared();
      admin_fence_.reset();
    }
    const auto& against_me = body.evidence_against_you;
    if (against_me && against_me->kind == EvidenceKind::fenced && against_me->boot == me_.boot &&
        !mutant::active("M28")) {
      self_fence(fmt::format("{} recorded this node as fenced ({}), but it is still running", name_of(sender),
                             against_me->id));
      return;
    }
  }
  hellos_.insert_or_assign(sender, message);
  const bool all =
      std::all_of(view_members_.begin(), view_members_.end(), [&](NodeId n) { return hellos_.contains(n); });
  if (all) hellos_complete();
}

/// Both hellos are delivered: the same place of the stream on both nodes. From here on they have one state.
void NodeCore::Impl::hellos_complete() {
  awaiting_hellos_ = false;
  digests_.clear();
  forget_leave();  // in a new ring of the same two no view has told of a return
  std::uint32_t epoch = state_.stream_epoch;
  const StreamMessage* best = nullptr;
  const auto rank = [](const StreamMessage& message) {
    const Hello& hello = std::get<Hello>(message.body);
    // Higher chain first; then the older joined incarnation; then the lower node id.
    const std::uint64_t seniority = hello.has_state ? ~hello.joined_at : 0;
    return std::tuple{donor_rank(hello), seniority, ~message.sender.get()};
  };
  for (const auto& [id, message] : hellos_) {
    epoch = std::max(epoch, std::get<Hello>(message.body).stream_epoch);
    if (best == nullptr || rank(message) > rank(*best)) best = &message;
  }
  donor_ = best->sender;
  if (donor_ != identity_.id) {
    keep_own_failures();
    favoured_.reset();  // what this node knew of a common state, its donor may have outlived
    log(Level::info, fmt::format("joining: receiving the cluster state from {}", name_of(donor_)));
    syncing_ = true;
    // Until the snapshot is here we know nothing about the donor's boot: it may have run things while we were away, so
    // E7 does not hold for it.
    NodeState& donor = state_.nodes[donor_];
    const bool settled = donor.evidence && donor.evidence->left_running.empty();
    const BootId before = settled ? BootId{} : donor.incarnation.boot;
    // First of all: alone, the end of its last boot would read after a restart as if nothing ran there.
    owe({StoreJoin{donor_, best->incarnation}});
    if (!before.get().empty() && before != best->incarnation.boot) record_ended_boot(donor_, before);
    donor.incarnation = best->incarnation;
    donor.membership = Membership::present;
    donor.in_ledger = true;
    donor.in_corosync = true;
    donor.evidence.reset();
    return;
  }
  keep_branch();
  state_.set_first_release_rules(has_first_release(hellos_));
  NodeState& self = state_.nodes[identity_.id];
  if (self.membership == Membership::absent || self.incarnation != me_) {
    static_cast<void>(begin_incarnation(state_, identity_.id, me_));
  }
  if (self.joined_at == 0) self.joined_at = ++state_.join_counter;
  // After a cut it completes its join alone, and relies on E7 against the other one: that one must not do the same.
  if (!mutant::active("PM7")) self.in_ledger = true;
  // What a boot may run by what was ordered up to now belongs to the epochs before: a probe of the new one settles it.
  state_.stream_epoch = epoch;
  for (const auto& [id, message] : hellos_) {
    if (id == identity_.id) continue;
    // It has joined without us, or can: what it runs we know when it has reported, so E7 does not hold for it.
    const bool joined_before = std::get<Hello>(message.body).joined_at != 0;
    if (joined_before) owe({StoreJoin{id, message.incarnation}});  // before the end of its last boot, as above
    welcome(id, message.incarnation);
    if (joined_before) state_.nodes[id].in_ledger = true;
  }
  ++state_.stream_epoch;
  state_.fork.reset();  // found anew below, unless one of us has given up its branch
  if (state_.prepared) state_.prepared->acked.clear();
  forget_in_flight();
  for (const auto& [id, message] : hellos_) {
    if (id != identity_.id) start_snapshot(id, std::get<Hello>(message.body));
  }
  after_new_state();
}

/// The donor's part: another node's incarnation begins here.
void NodeCore::Impl::welcome(NodeId node, const Incarnation& incarnation) {
  const auto& evidence = state_.nodes[node].evidence;
  if (evidence && evidence->kind == EvidenceKind::fenced && evidence->boot == incarnation.boot) {
    log(Level::error,
        fmt::format("{} is alive although {} records it as fenced: the fence device reported a false success",
                    name_of(node), evidence->id));
    withdraw_evidence(state_, node);
  }
  if (state_.nodes[node].incarnation.boot != incarnation.boot) note_causes_of_fencing(node);
  if (const auto ended = begin_incarnation(state_, node, incarnation); ended) record_ended_boot(node, *ended);
  lost_seen_ = false;
  daemon_gone_.reset();
}

/// E4: a hello of a newer boot proves that this one is over.
void NodeCore::Impl::record_ended_boot(NodeId node, const BootId& boot) {
  Evidence ended{EvidenceKind::new_boot,          node, boot, new_evidence_id(EvidenceKind::new_boot),
                 "it said hello with a new boot", {}};
  trace_evidence(ended);
  has_stored_evidence_ = true;
  tell_turn({.kind = EventKind::node, .node = node}, {EventAction::boot, EventResult::ok});
  owe({StoreEvidence{std::move(ended)}});
}

void NodeCore::Impl::start_snapshot(NodeId joiner, const Hello& hello) {
  // The other one has committed what is only prepared here, and may have acknowledged it: it belongs to this chain.
  if (state_.prepared && state_.prepared->entry.hash == hello.committed.hash) commit_prepared();
  if (hello.committed.position.index > 0 && chain_.relation_to(hello.committed) == ChainRelation::fork) {
    const std::string text =
        fmt::format("the configurations of {} (commit {}.{}) and {} (commit {}.{}) have forked", identity_.name,
                    chain_.link().position.epoch, chain_.link().position.index, name_of(joiner),
                    hello.committed.position.epoch, hello.committed.position.index);
    note_fork(text);
    send(JoinRefused{joiner, text});
    return;
  }
  const Bytes bytes = encode(Snapshot{chain_.missing_after(hello.committed), chain_.solo_base(), state_});
  const std::string digest = to_hex(sha256(bytes));
  ++snapshots_sent_;
  for (std::size_t offset = 0; offset < bytes.size(); offset += limits::snapshot_chunk) {
    const std::size_t size = std::min(limits::snapshot_chunk, bytes.size() - offset);
    const auto begin = bytes.begin() + static_cast<std::ptrdiff_t>(offset);
    send(SnapshotChunk{identity_.id, snapshots_sent_, static_cast<std::uint32_t>(offset),
                       static_cast<std::uint32_t>(bytes.size()), digest,
                       Bytes{begin, begin + static_cast<std::ptrdiff_t>(size)}});
  }
}

void NodeCore::Impl::apply(NodeId sender, const JoinRefused& body, const StreamMessage&) {
  if (body.member != identity_.id) return;
  if (body.blocked) {
    // Said before it saw this view, which is a new chance: it was meant for an earlier duetd.
    if (awaiting_hellos_ && !hellos_.contains(sender)) return;
    return part_from(
        sender, {sender, fmt::format("{} has blocked this node: it could not understand three of its messages, the "
                                     "last one because of {}; install the same version of duet on both nodes, then "
                                     "on {}: systemctl restart duetd",
                                     name_of(sender), body.reason, identity_.name)});
  }
  note_fork(body.reason);
  syncing_ = false;
}

void NodeCore::Impl::note_fork(const std::string& text) {
  state_.fork = text;
  log(Level::error, text);
  trace(TraceKind::join,
        {{"member", std::to_string(identity_.id.get())}, {"member_boot", me_.boot.get()}, {"step", "forked"}});
}

/// A duetd that starts alone cannot find the fork anew: it would fence the other node, and so choose a branch (S3d).
void NodeCore::Impl::maintain_fork_mark() {
  if (fork_mark_ == state_.fork) return;
  fork_mark_ = state_.fork;
  owe({StoreFork{fork_mark_}});
}

void NodeCore::Impl::apply(NodeId, const SnapshotChunk& body, const StreamMessage&) {
  if (!syncing_) return;
  if (body.offset == 0) snapshot_bytes_.clear();
  if (body.offset != snapshot_bytes_.size() || body.total > limits::snapshot_total) return;
  snapshot_bytes_.insert(snapshot_bytes_.end(), body.data.begin(), body.data.end());
  if (snapshot_bytes_.size() < body.total) return;
  const Bytes bytes = std::exchange(snapshot_bytes_, {});
  if (to_hex(sha256(bytes)) != body.sha256) {
    log(Level::error, "the snapshot is corrupt: joining again");
    return end_process("corrupt snapshot");
  }
  install_snapshot(bytes);
}

void NodeCore::Impl::install_snapshot(const Bytes& bytes) {
  auto snapshot = decode_snapshot(bytes);
  if (!snapshot || snapshot->entries.empty()) {
    log(Level::error,
        "the snapshot cannot be read: " + (snapshot ? "it holds no configuration" : snapshot.error().what));
    return end_process("unreadable snapshot");
  }
  // It may have been acknowledged: not for a moment is it on one disk only (S3a).
  const auto& prepared = snapshot->state.prepared;
  const bool keeps =
      prepared && tail_.is_stored(prepared->entry.hash) && damaged_.empty() && chain_.follows(prepared->entry);
  if (!keeps) tail_.abandoned();
  std::vector<StoreRecord> records =
      chain_.adopt(snapshot->entries, snapshot->solo_base, keeps ? Tail::keep : Tail::abandon);
  // What was saved of a damaged store may tell of another epoch.
  if (!damaged_.empty()) records.emplace_back(chain_.solo_base_record());
  note_orphans(snapshot->state);
  // A mark that the ledger lacks counts as cleared (make_report), but this store may have lost it (S2).
  for (const ObjectId& resource : failed_stops(snapshot->state, identity_.id)) {
    if (!damaged_.empty() || !state_.resources.contains(resource)) note_stop_failed(resource, true);
  }
  state_ = std::move(snapshot->state);
  state_.set_first_release_rules(has_first_release(hellos_));  // a donor of that release does not say so
  if (gave_up_branch()) {
    overrides_.clear();
    records.emplace_back(StoreClearOverrides{});
  }
  owe_chain(std::move(records));
  damaged_.clear();
  syncing_ = false;
  trace(TraceKind::join,
        {{"member", std::to_string(identity_.id.get())}, {"member_boot", me_.boot.get()}, {"step", "snapshot"}});
  forget_in_flight();
  lost_seen_ = false;
  after_new_state();
  const auto held = std::exchange(held_back_, {});
  for (const StreamMessage& message : held) deliver(message);
}

/// Started here by a configuration that was out of date, and deleted by the other node meanwhile.
void NodeCore::Impl::note_orphans(const ClusterState& adopted) {
  for (const auto& [id, resource] : state_.resources) {
    const ResourceOnNode* on = state_.find(id, identity_.id);
    if (adopted.resources.contains(id) || on == nullptr || !on->may_run) continue;
    const bool ordered = on->pending && on->pending->action != Action::probe;
    if (on->activity == Activity::unknown && !ordered) continue;  // before its probes a duetd takes all to be possible
    orphans_.insert(id);
    log(Level::error, id + " " + orphan_text());
    tell({.kind = EventKind::resource, .node = identity_.id, .subject = id},
         {EventAction::remove, EventResult::failed, orphan_text()});
  }
}

/// What follows its name.
std::string NodeCore::Impl::orphan_text() const {
  return fmt::format("was deleted while {} was offline and still runs there: stop it manually", identity_.name);
}

/// The shared state was replaced or begun: everything derived from it is made anew.
void NodeCore::Impl::after_new_state() {
  tail_.begin_anew();
  refresh_effective();
  sync_with_config(state_, effective_);
  configuration_changed();
  executor_.void_unbegun(false, "requested before this node joined");
  plan_dirty_ = true;
  ++generation_;
}

/// What failed here while the others were away, only this node knows (protocol.md 6).
void NodeCore::Impl::keep_own_failures() {
  if (state_.nodes[identity_.id].incarnation != me_) return;
  for (const auto& [id, resource] : state_.resources) {
    const ResourceOnNode* on = state_.find(id, identity_.id);
    if (on == nullptr || (on->failures.empty() && !on->hard_ban)) continue;
    const std::size_t count = std::min(on->failures.size(), report_part - 1);
    own_failures_[id] = {
        id, {on->failures.end() - static_cast<std::ptrdiff_t>(count), on->failures.end()}, on->hard_ban};
  }
}

JoinReport NodeCore::Impl::make_report() const {
  JoinReport report;
  report.operations = executor_.report();
  std::set<ObjectId> failed;
  for (const auto& [resource, boot] : stop_failed_) failed.insert(resource);
  for (const ReportedOp& op : report.operations) {
    if (op.outcome && is_failed_stop(op.action, *op.outcome)) failed.insert(op.resource);
  }
  report.stop_failed.assign(failed.begin(), failed.end());
  // Only evidence takes a mark from the ledger: here it came while the donor did not hear.
  for (const ObjectId& resource : failed_stops(state_, identity_.id)) {
    if (!failed.contains(resource)) report.failures.push_back({resource, {{Action::stop, Duration{0}, 0, {}}}, false});
  }
  for (const auto& [id, failures] : own_failures_) report.failures.push_back(failures);
  for (const auto& [resource, node] : caused_fencing_) {
    if (node != identity_.id) report.caused_fencing.push_back(resource);
  }
  return report;
}

void NodeCore::Impl::send_report() {
  const JoinReport whole = make_report();
  std::size_t op = 0;
  std::size_t mark = 0;
  std::size_t failed = 0;
  std::size_t cause = 0;
  bool more = true;
  while (more) {
    JoinReport part;
    std::size_t room = report_part;
    for (; op < whole.operations.size() && room > 0; ++op, --room) part.operations.push_back(whole.operations[op]);
    for (; mark < whole.stop_failed.size() && room > 0; ++mark, --room) {
      part.stop_failed.push_back(whole.stop_failed[mark]);
    }
    for (; failed < whole.failures.size() && whole.failures[failed].failures.size() < room; ++failed) {
      room -= whole.failures[failed].failures.size() + 1;
      part.failures.push_back(whole.failures[failed]);
    }
    for (; cause < whole.caused_fencing.size() && room > 0; ++cause, --room) {
      part.caused_fencing.push_back(whole.caused_fencing[cause]);
    }
    more = op < whole.operations.size() || mark < whole.stop_failed.size() || failed < whole.failures.size() ||
           cause < whole.caused_fencing.size();
    part.more = more;
    report_in_flight_ = send(std::move(part));
    if (!report_in_flight_) return;
  }
}

void NodeCore::Impl::maintain_join() {
  // Who counts on this node counts on what it has stored. So does a start after its report: this disk may still hold
  // evidence against the other node, by which the next duetd would start the same alone.
  if (syncing_ || awaiting_hellos_ || state_.fork || !can_send() || disk_is_behind()) return;
  const NodeState& self = state_.nodes[identity_.id];
  const bool in = self.membership != Membership::absent && self.incarnation == me_;
  if (in && !self.reported && !report_in_flight_ && executor_.is_connected()) send_report();
  for (const auto& [member, node] : state_.nodes) {
    // An agent that may yet switch it off must not find it serving (S8).
    if (ready_to_join(state_, member) && !fence_agent_at_large_) record_join(member);
  }
}

/// Durable on every member before it counts (S20): a boot that is not in the ledger never ran anything (E7).
void NodeCore::Impl::record_join(NodeId member) {
  const Incarnation incarnation = state_.nodes[member].incarnation;
  if (join_recorded_.contains(incarnation) || join_persisting_.contains(incarnation)) return;
  join_persisting_.insert(incarnation);
  owe({StoreJoin{member, incarnation}}, [this, member, incarnation] {
    join_persisting_.erase(incarnation);
    trace(TraceKind::join,
          {{"member", std::to_string(member.get())}, {"member_boot", incarnation.boot.get()}, {"step", "recorded"}});
    if (send(JoinRecorded{member, incarnation})) join_recorded_.insert(incarnation);
  });
}

void NodeCore::Impl::apply(NodeId sender, const JoinReport& body, const StreamMessage&) {
  if (state_.nodes[sender].reported) return;
  apply_join_report(state_, sender, body);
  if (sender != identity_.id) return;
  for (const ObjectId& resource : body.stop_failed) note_stop_failed(resource, true);
  if (body.more) return;
  report_in_flight_ = false;
  own_failures_.clear();
  executor_.report_delivered();
}

void NodeCore::Impl::apply(NodeId sender, const JoinRecorded& body, const StreamMessage&) {
  NodeState& node = state_.nodes[body.member];
  if (node.incarnation != body.incarnation || node.membership != Membership::present) return;
  if (std::find(node.join_acks.begin(), node.join_acks.end(), sender) == node.join_acks.end()) {
    node.join_acks.push_back(sender);
  }
  for (const NodeId needed : present_nodes(state_)) {
    if (std::find(node.join_acks.begin(), node.join_acks.end(), needed) == node.join_acks.end()) return;
  }
  complete_join(state_, body.member);
  if (state_.joined().size() > 1) joined_with_peer_ = true;
  forget_in_flight();
  trace(TraceKind::join, {{"member", std::to_string(body.member.get())},
                          {"member_boot", body.incarnation.boot.get()},
                          {"step", "joined"}});
  log(Level::notice, fmt::format("{} has joined", name_of(body.member)));
  tell_joined(body.member);
}

}  // namespace duet
