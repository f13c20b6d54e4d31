// SPDX-License-Identifier: Apache-2.0
// The replicated stream: envelopes, what is refused on delivery, epochs, ticks (protocol.md 2, 3).
#include <fmt/core.h>

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/node/impl.hpp"
#include "core/replica/membership.hpp"

namespace duet {

namespace {

/// Ticks whose digests are remembered: the peer's comparison arrives within a few of them.
constexpr std::size_t digests_kept = 16;
constexpr std::size_t lives_remembered = 8;  ///< more than systemd starts in five minutes (StartLimitBurst)
constexpr std::size_t held_back_max = 4096;  ///< messages during a snapshot: half an hour of ticks
constexpr Duration ring_forming = 10s;       ///< on a network that loses much, beside the times of corosync
constexpr Duration tick_soon = 50ms;         ///< many results at once are one reason to hurry

/// Most messages are ticks and devices that are as they were: nothing is decided anew because of them.
bool is_no_news(const ClusterState& state, const StreamMessage& message) {
  const auto* report = std::get_if<DeviceReport>(&message.body);
  if (report == nullptr) return std::holds_alternative<Tick>(message.body);
  const auto device = state.devices.find(report->device);
  if (device == state.devices.end()) return false;
  const auto before = device->second.seen.find(message.sender);
  return before != device->second.seen.end() && before->second == report->seen;
}

}  // namespace

bool NodeCore::Impl::can_send() const {
  return !me_.boot.get().empty() && (solo_stream_ || (stream_open_ && view_members_.contains(identity_.id)));
}

bool NodeCore::Impl::send(StreamBody body) {
  if (!can_send()) return false;
  if (mutant::active("M31")) sequence_ %= 256;
  StreamMessage message{identity_.id, me_, ++sequence_, state_.stream_epoch, ring_, std::move(body)};
  if (solo_stream_) {
    local_queue_.push_back(std::move(message));
  } else {
    out_.emplace_back(Multicast{std::move(message)});
  }
  return true;
}

/// Looked at once, as it comes from corosync, and before anything is remembered of it: a sender that is not ours leaves
/// no trace, and no message counts twice (SEC-CPG 2).
std::string NodeCore::Impl::stranger(const StreamMessage& message) {
  const auto is_sender = [&](const Node& node) { return node.id == message.sender; };
  const auto& committed = chain_.committed().config.nodes;
  const bool known = message.sender == identity_.id || std::any_of(committed.begin(), committed.end(), is_sender) ||
                     std::any_of(identity_.nodes.begin(), identity_.nodes.end(), is_sender);
  if (!known) return "a node that does not belong to this cluster";
  // For each life by itself: a copy from an earlier one must not make us forget how far this one is.
  std::vector<LastHeard>& lives = last_heard_[message.sender];
  const auto last = std::find_if(lives.begin(), lives.end(),
                                 [&](const LastHeard& life) { return life.incarnation == message.incarnation; });
  const bool again = last != lives.end() && message.sequence <= last->sequence;
  const bool passes = (mutant::active("M17") && std::holds_alternative<Order>(message.body)) ||
                      (mutant::active("PM2") && std::holds_alternative<OpResult>(message.body));
  if (again) return passes ? "" : "a message that has come already";
  if (last != lives.end()) lives.erase(last);
  if (lives.size() == lives_remembered) lives.erase(lives.begin());
  lives.push_back({message.incarnation, message.sequence});
  return {};
}

/// What is lost with a ring is lost with its epoch, and proposed again in the next. But the ring of a node that is
/// alone in the group changes without a new epoch when the other corosync comes or goes: then only the gap tells (A8).
void NodeCore::Impl::notice_gap(const StreamMessage& message) {
  if (message.incarnation != me_ || message.sequence <= settled_sequence_) return;
  const bool gap = message.sequence > std::exchange(settled_sequence_, message.sequence) + 1;
  if (!gap || view_members_.size() != 1 || solo_stream_) return;
  log(Level::warning, "corosync lost a message from this node: pending operations are rescheduled");
  next_epoch();
}

void NodeCore::Impl::reject(const StreamMessage& message, const std::string& why) {
  ++rejected_;
  const bool operation = std::holds_alternative<Order>(message.body) || std::holds_alternative<OpResult>(message.body);
  trace(TraceKind::msg_reject,
        {{"from", std::to_string(message.sender.get())}, {"of", operation ? "operation" : "other"}, {"why", why}});
}

/// Empty: the message is applied.
std::string NodeCore::Impl::refusal(const StreamMessage& message) {
  const bool hello = std::holds_alternative<Hello>(message.body);
  const NodeState& sender = state_.nodes[message.sender];
  if (blocked_.contains(message.sender)) return "the sender is blocked";
  if (solo_stream_ && message.sender != identity_.id) return "the sender is down by evidence";
  const bool refused = std::holds_alternative<JoinRefused>(message.body);  // who parts from us has another epoch
  if (hello || refused) return message.ring == ring_ && in_view(message.sender) ? "" : "hello of another view";
  if (awaiting_hellos_ && message.sender != identity_.id) return "the sender has not said hello in this view";
  // In a new ring of the same two the other one still counts as a member, and it refuses this.
  const bool apart = awaiting_hellos_ && !std::holds_alternative<Tick>(message.body) && !mutant::active("PM12");
  if (apart && present_nodes(state_).size() > 1) return "the other node has not said hello in this view";
  if (message.incarnation != sender.incarnation && !mutant::active("PM1")) return "an incarnation that is not current";
  if (sender.evidence && sender.evidence->boot == message.incarnation.boot && !mutant::active("PM1")) {
    return "the sender is down by evidence";
  }
  if (message.epoch != state_.stream_epoch && !mutant::active("PM1")) return "an older stream epoch";
  return {};
}

void NodeCore::Impl::deliver(const StreamMessage& message) {
  if (me_.boot.get().empty()) {
    // A hello is said once for each view: it must not be lost while duet-execd is connecting.
    if (std::holds_alternative<Hello>(message.body)) early_hellos_.push_back(message);
    return;
  }
  const bool chunk = std::holds_alternative<SnapshotChunk>(message.body);
  const bool hello = std::holds_alternative<Hello>(message.body);
  const bool refused = std::holds_alternative<JoinRefused>(message.body);
  heard_[message.sender] = now_;
  // The stream had stalled: a lost token, a ring that was formed anew. Nobody could come in meanwhile, so that silence
  // said nothing about the peer. What comes back first need not be the tick.
  if (message.incarnation == me_ && tick_is_overdue()) {
    stalled_until_ = now_;
    count_absence_anew();
  }
  if (const auto* tick = std::get_if<Tick>(&message.body); tick && message.incarnation == me_) {
    own_tick_back(tick->number);
  }
  if (message.sender != identity_.id) {
    if (state_.nodes[message.sender].incarnation.boot == message.incarnation.boot) fencer_.heard_from_target();
    if (hello) notice_new_life(message);
    if (lifts_its_block(message)) {
      return end_process(fmt::format("{} no longer blocks this node: joining again", name_of(message.sender)));
    }
    if (outlived_evidence(message)) {
      return end_process(
          fmt::format("{} is alive although it was declared down: joining again", name_of(message.sender)));
    }
    // The sender is understood, and ahead of us: what is awaited of it came, and could not be read (R16). Each message
    // of a join is sent once for a view; a new duetd makes a new one.
    const auto unread = refused_lately_.find(message.sender);
    const bool torn = unread != refused_lately_.end() && unread->second.back() >= view_changed_;
    const auto& evidence = state_.nodes[message.sender].evidence;
    const bool unannounced = solo_stream_ && evidence && evidence->boot != message.incarnation.boot;
    const bool behind = awaiting_hellos_ || syncing_ || unannounced || message.epoch > state_.stream_epoch;
    if (torn && behind && std::holds_alternative<Tick>(message.body)) {
      return end_process("a join message was corrupt: joining again");
    }
  }
  if (syncing_ && !chunk && !hello && !refused) {
    // None may be missing when the snapshot has come.
    if (held_back_.size() == held_back_max) return end_process("the snapshot did not arrive in time: joining again");
    held_back_.push_back(message);
    return;
  }
  if (syncing_ && (chunk || refused)) {
    if (message.sender == donor_ && message.ring == ring_) apply_message(message);
    return;
  }
  if (const std::string why = refusal(message); !why.empty()) return reject(message, why);
  apply_message(message);
}

/// A first view over a new connection to corosync does not tell who in it is new. Alone by evidence, we take the other
/// member for the dead boot; the hello of another boot says that it is not, and that solo is over.
void NodeCore::Impl::notice_new_life(const StreamMessage& hello) {
  const auto& evidence = state_.nodes[hello.sender].evidence;
  if (!solo_stream_ || hello.ring != ring_ || !in_view(hello.sender) || blocked_.contains(hello.sender)) return;
  if (!evidence || evidence->boot == hello.incarnation.boot) return;
  change_view({ring_, {view_members_.begin(), view_members_.end()}, {}, {hello.sender}});
}

/// Alone by evidence, and the boot that was declared down goes on talking. In solo nothing is said to it; the hello of
/// our next life tells it (S6). What was sent before an end may come late, but all at once.
bool NodeCore::Impl::outlived_evidence(const StreamMessage& message) {
  const auto& evidence = state_.nodes[message.sender].evidence;
  if (!solo_stream_ || !evidence || evidence->boot != message.incarnation.boot) return false;
  if (!talks_since_) talks_since_ = now_;
  return now_ - *talks_since_ > 2 * limits::tick_interval;
}

/// A device has called both nodes off: each is alone by evidence and says nothing, so that neither would ever hear of
/// it. But corosync would have given up a machine that is off.
void NodeCore::Impl::maintain_solo() {
  if (!solo_stream_ || !stream_open_) return stays_since_.reset();
  const auto other = peer();
  if (!other || !in_view(*other)) return stays_since_.reset();
  const auto& evidence = state_.nodes[*other].evidence;
  if (!evidence || evidence->kind != EvidenceKind::fenced) return stays_since_.reset();
  if (!stays_since_) stays_since_ = now_;
  const Duration usual = transport_.gives_up_after;
  if (usual == Duration{0} || now_ - *stays_since_ < 2 * usual + ring_forming) return;
  end_process(fmt::format("{} is still a corosync member although it was fenced: joining again", name_of(*other)));
}

void NodeCore::Impl::apply_message(const StreamMessage& message) {
  if (!is_no_news(state_, message)) plan_dirty_ = true;
  std::visit([&](const auto& body) { apply(message.sender, body, message); }, message.body);
  for (auto& [id, node] : state_.nodes) {
    if (ready_to_join(state_, id)) node.in_ledger = true;
  }
  try_commit();
  if (!std::holds_alternative<Tick>(message.body)) ++generation_;
}

void NodeCore::Impl::next_epoch() {
  ++state_.stream_epoch;
  forget_in_flight();
}

void NodeCore::Impl::forget_in_flight() {
  settled_sequence_ = sequence_;
  order_sequence_ = 0;
  orders_in_flight_.clear();
  executor_.forget_in_flight();
  report_in_flight_ = false;
  prepared_said_.clear();
  for (auto& [id, device] : devices_) device.told = false;
  overrides_in_flight_ = 0;
  leave_sent_ = false;
  clean_leave_sent_ = false;
  proving_tick_ = 0;
  if (must_prove_fresh_) tick_due_ = now_;  // the tick that would have proved it is gone with the old epoch
  join_recorded_.clear();
  lost_said_.clear();
  // Overrides are proposed anew by maintain_overrides(), when they can be committed.
  std::erase_if(clients_, [](const auto& item) { return item.second.client == 0 && !item.second.accepted; });
  for (auto& [number, client] : clients_) client.in_flight = false;
  plan_dirty_ = true;
}

void NodeCore::Impl::maintain_ticks() {
  if (!can_send() || solo_stream_) {
    if (solo_stream_) must_prove_fresh_ = false;
    return;
  }
  if (now_ >= tick_due_) {
    Tick tick;
    tick.number = ++tick_number_;
    tick.alert_problems = alert_problems_.own();
    if (!digests_.empty()) {
      tick.digest_sender = digests_.back().sender;
      tick.digest_number = digests_.back().number;
      tick.digest = digests_.back().digest;
      tick.digest_form = state_.digest_form();
    }
    if (send(tick) && !tick_out_) tick_out_ = {tick.number, now_};
    if (must_prove_fresh_ && proving_tick_ == 0) proving_tick_ = tick.number;
    tick_due_ = now_ + limits::tick_interval;
  }
  wake_at(tick_due_);
}

bool NodeCore::Impl::tick_is_overdue() const {
  return tick_out_ && now_ - tick_out_->second > limits::tick_interval;
}

void NodeCore::Impl::own_tick_back(std::uint64_t number) {
  notice_outlived(number);
  if (tick_out_ && number >= tick_out_->first) tick_out_.reset();
}

void NodeCore::Impl::apply(NodeId sender, const Tick& body, const StreamMessage&) {
  if (sender == identity_.id && must_prove_fresh_ && proving_tick_ != 0 && body.number >= proving_tick_) {
    must_prove_fresh_ = false;
    plan_dirty_ = true;
  }
  if (sender != identity_.id) loss_.reset();
  if (sender != identity_.id && alert_problems_.set_peer(sender, body.alert_problems)) ++generation_;
  check_digest(sender, body);
  for (TickDigest& tick : digests_) {
    const bool named = tick.sender == body.digest_sender && tick.number == body.digest_number;
    if (named && sender != identity_.id) tick.other_has_it = true;
  }
  digests_.push_back({sender, body.number, state_.digest(), favoured_now()});
  if (digests_.size() > digests_kept) digests_.erase(digests_.begin());
  if (digests_.back().favoured != NodeId{} && !is_agreed(digests_.back().favoured)) hasten_tick();
}

/// Who is favoured changes with what runs where. Two ticks of each node settle it: until then a cut costs more time.
void NodeCore::Impl::hasten_tick() {
  tick_due_ = std::min(tick_due_, now_ + tick_soon);
}

/// Both nodes took the digest at the same place of the stream: right after the tick that the sender names (S16).
void NodeCore::Impl::check_digest(NodeId sender, const Tick& body) {
  if (sender == identity_.id || body.digest_number == 0 || body.digest_form != state_.digest_form()) return;
  const auto own = std::find_if(digests_.begin(), digests_.end(), [&](const TickDigest& digest) {
    return digest.sender == body.digest_sender && digest.number == body.digest_number;
  });
  if (own == digests_.end() || own->digest == body.digest) return;
  log(Level::error, fmt::format("the shared state differs from {}'s", name_of(sender)));
  trace(TraceKind::assert_fail, {{"what", "state digests differ"}, {"with", std::to_string(sender.get())}});
  digests_.clear();
  if (acting_coordinator(state_) == identity_.id) return;
  end_process("the shared state differs from the coordinator's: joining again");
}

}  // namespace duet
