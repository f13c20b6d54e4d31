// SPDX-License-Identifier: Apache-2.0
// See join.hpp.
#include "core/node/members/join.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/base/mutant.hpp"

namespace duet::node {

void JoinProtocol::abort() {
  abort_snapshot();
  hellos_.clear();
  early_.clear();
}

void JoinProtocol::begin(StateWriter& writer) {
  if (view_.group().size() == 1 && view_.in_group(self())) {
    if (enter_own_incarnation(writer)) commits_.state_replaced(writer);
  } else if (channel_.awaits_hellos()) {
    channel_.send(own_hello());
  }
}

bool JoinProtocol::enter_own_incarnation(StateWriter& writer) {
  const NodeState& own = state_.node(self());
  const bool is_new = own.membership == Membership::absent || own.incarnation != step_.incarnation();
  if (is_new) writer.begin_incarnation(self(), step_.incarnation());
  writer.assign_join_number(self());
  return is_new;
}

Hello JoinProtocol::own_hello() {
  const NodeState& own = state_.node(self());
  const ConfigChain& chain = config_.chain();
  Hello hello;
  hello.minor = step_.identity().minor;
  hello.node_name = step_.identity().name;
  hello.has_state = own.membership == Membership::joined && own.joined_at != 0 && config_.is_usable();
  // An earlier duetd of this boot may have joined, and what it started still runs. A corrupt ledger cannot deny that.
  const bool joined_before =
      !config_.is_usable() || (own.in_ledger && own.incarnation.boot == step_.incarnation().boot);
  // With evidence against the last boot that it knows, it joins alone if it never hears of the next one: E7 does not
  // hold.
  const bool needs_nobody = (evidence_.may_be_on_disk() || fencer_.begun()) && !mutant::active("PM8");
  hello.joined_at = hello.has_state ? own.joined_at : joined_before || needs_nobody ? 1 : 0;
  hello.stream_epoch = state_.stream_epoch;
  hello.committed = chain.link();
  // A corrupt store offers nothing: its node adopts the peer's configuration, or waits for an administrator (S3f).
  if (!config_.is_usable()) hello.committed.position = {};
  if (config_.gave_up_branch()) {
    // It ranks as a new node, but above one that has nothing: if both gave up their branches, one is kept.
    if (chain.link().position.index > 1) hello.committed.position = {1, 1};
  } else {
    if (state_.prepared) hello.prepared = ChainLink{state_.prepared->entry.position, state_.prepared->entry.hash};
    hello.solo_base = chain.solo_base();
    // A survivor ranks as if its disk worked. As the joiner it would need that disk, and recover nothing meanwhile.
    if (hello.has_state && evidence_.lacks_solo_record())
      hello.solo_base = {chain.epoch() + 1, chain.link().position.index};
  }
  hello.split = own.split;
  if (const auto other = config_.peer()) hello.evidence_against_you = evidence_.last_fencing_of(*other);
  return hello;
}

bool JoinProtocol::has_hello_of_other_boot(NodeId node, const BootId& boot) const {
  const auto found = hellos_.find(node);
  return channel_.awaits_hellos() && found != hellos_.end() && found->second.incarnation.boot != boot;
}

std::optional<VersionRefusal> JoinProtocol::apply(StateWriter& writer, const StreamMessage& message,
                                                  const Hello& hello) {
  if (!channel_.awaits_hellos()) return std::nullopt;
  const NodeId sender = message.sender;
  peer_.set_stream_minor(sender, hello.minor);
  if (sender != self()) {
    trace_join(step_, sender, message.incarnation.boot, "hello");
    if (state_.node(sender).incarnation.boot != message.incarnation.boot) {
      fencer_.newer_boot_appeared();
      manual_.peer_rebooted();
    }
    const auto& evidence = hello.evidence_against_you;
    if (evidence && evidence->kind == EvidenceKind::fenced && evidence->boot == step_.incarnation().boot &&
        !mutant::active("M28")) {
      self_fence_.begin(formatted("{} recorded this node as fenced, but it is still running", name_of(sender)));
      return std::nullopt;
    }
  }
  hellos_.insert_or_assign(sender, Greeting{message.incarnation, hello});
  if (!std::ranges::all_of(view_.group(), [this](NodeId node) { return has_hello_of(node); })) return std::nullopt;
  // This is the same place of the stream on both nodes. From here on they have one state.
  channel_.enter(StreamPhase::agreed);
  heartbeat_.forget_ticks();
  shutdown_.peer_returned();  // in a new ring of the same two nodes, no view has reported a return
  std::optional<VersionRefusal> refusal;
  for (const auto& [id, greeting] : hellos_) {
    if (id == self()) continue;
    refusal = too_old_to_join(step_.identity().features, state_, config_.entry(), name_of(id), greeting.hello.minor);
  }
  const NodeId donor = choose_donor();
  donor == self() ? become_donor(writer, refusal.has_value()) : become_joiner(writer, donor);
  return refusal;
}

/// The higher chain, then the incarnation that joined earlier, then the lower node id. An empty solo epoch does not
/// make a chain higher than one with further commits, unless a survivor has prepared the only further one.
NodeId JoinProtocol::choose_donor() const {
  for (const auto& [id, one] : hellos_) {
    for (const auto& [other_id, other] : hellos_) {
      const auto& prepared = other.hello.prepared;
      const bool catches_up = other.hello.has_state && prepared && prepared->hash == one.hello.committed.hash;
      if (overtakes_empty_epoch(one.hello, other.hello) && !catches_up) return id;
    }
  }
  const auto rank = [](const auto& item) {
    const Hello& hello = item.second.hello;
    const std::uint64_t seniority = hello.has_state ? ~hello.joined_at : 0;
    return std::tuple{donor_rank(hello), seniority, ~item.first.get()};
  };
  return std::ranges::max_element(hellos_, std::less{}, rank)->first;
}

std::uint16_t JoinProtocol::common_level() const {
  std::uint16_t level = step_.identity().minor;
  if (mutant::active("VM2")) return level;
  for (const auto& [id, greeting] : hellos_) level = std::min(level, greeting.hello.minor);
  return level;
}

void JoinProtocol::become_joiner(StateWriter& writer, NodeId donor) {
  reporter_.keep_own_knowledge();
  turns_.forget_favoured();
  step_.log(Level::info, formatted("joining: receiving the cluster state from {}", name_of(donor)));
  snapshots_.expect(donor, hellos_.at(donor).hello.committed.position.index > 0);
  // The donor's boot may have run things while this node was away, so E7 does not hold for it.
  const Incarnation& incarnation = hellos_.at(donor).incarnation;
  const NodeState& node = state_.node(donor);
  const bool settled = node.evidence && node.evidence->left_running.empty();
  const BootId before = settled ? BootId{} : node.incarnation.boot;
  // First the join: after a restart, the end of its last boot alone would mean that nothing runs there.
  writes_.enqueue({StoreJoin{donor, incarnation}});
  if (!before.get().empty() && before != incarnation.boot) evidence_.record_ended_boot(donor, before);
  writer.await_donor(donor, incarnation);
}

void JoinProtocol::become_donor(StateWriter& writer, bool is_refused) {
  config_.keep_branch();
  writer.begin_common_state(is_refused ? step_.identity().minor : common_level());
  enter_own_incarnation(writer);
  // After a cut this node completes its join alone and relies on E7 against the peer, which must not do the same.
  if (!mutant::active("PM7")) writer.enter_in_ledger(self());
  // What a boot may run from earlier orders belongs to the epochs so far, and a probe of the next one settles it.
  for (const auto& [id, greeting] : hellos_) writer.raise_epoch_to(greeting.hello.stream_epoch);
  for (const auto& [id, greeting] : hellos_) {
    if (id != self()) welcome(writer, id, greeting);
    writer.set_split(id, state_.level >= stateless_pair_minor ? greeting.hello.split : SplitRecord{});
  }
  writer.set_fork(std::nullopt);  // it is found again below, unless one node has given up its branch
  channel_.next_epoch(writer);
  for (const auto& [id, greeting] : hellos_) {
    if (id != self() && !is_refused) snapshots_.send(writer, id, greeting.hello);
  }
  commits_.state_replaced(writer);
}

void JoinProtocol::welcome(StateWriter& writer, NodeId node, const Greeting& greeting) {
  const Incarnation& incarnation = greeting.incarnation;
  // It has joined without this node, or can. What it runs is known only from its report, so E7 does not hold for it.
  const bool joined_before = greeting.hello.joined_at != 0;
  if (joined_before) writes_.enqueue({StoreJoin{node, incarnation}});  // first, as in become_joiner(writer)
  const auto& evidence = state_.node(node).evidence;
  if (evidence && evidence->kind == EvidenceKind::fenced && evidence->boot == incarnation.boot) {
    step_.log(Level::error,
              formatted("{} is alive although it is recorded as fenced: the fence device reported a false success",
                        name_of(node)));
    writer.withdraw_evidence(node);
  }
  if (state_.node(node).incarnation.boot != incarnation.boot) causes_.mark(writer, node);
  if (const auto ended = writer.begin_incarnation(node, incarnation)) evidence_.record_ended_boot(node, *ended);
  peer_.end_absence();
  if (joined_before) writer.enter_in_ledger(node);
}

void JoinProtocol::check() const {
  DUET_INVARIANT(early_.empty() || !step_.knows_boot());
  DUET_INVARIANT(!channel_.receives_snapshot() || hellos_.size() == view_.group().size());
}

}  // namespace duet::node
