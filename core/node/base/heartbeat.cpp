// SPDX-License-Identifier: Apache-2.0
// See heartbeat.hpp.
#include "core/node/base/heartbeat.hpp"

#include <algorithm>
#include <utility>

#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/replica/membership.hpp"

namespace duet::node {

namespace {

constexpr std::size_t ticks_kept = 16;    ///< the peer's comparison arrives within a few ticks
constexpr Duration tick_soon = 50ms;      ///< so that many results at once cause only one early tick
constexpr Duration peer_stall = 1500ms;   ///< longer than a slow network can spread ticks that were sent together
constexpr Duration lasting_silence = 3s;  ///< the peer's silence while this node's heartbeats are delivered
constexpr Duration lasting_stall = 4s;    ///< longer than a change of links, or the usual detection of a loss
/// Bounds the peer's claim, which could overflow a Duration.
constexpr Duration longest_membership = std::chrono::years{50};

}  // namespace

void Heartbeat::poll() {
  report_stall();
  note_joins();
  if (channel_.is_solo()) fresh_ = true;
  if (!channel_.can_send() || channel_.is_solo()) return;
  if (now() >= due_) send_tick();
  step_.wake_at(due_);
}

void Heartbeat::note_joins() {
  const auto has_joined = [this](NodeId node) { return state_.node(node).membership == Membership::joined; };
  joined_at_ = has_joined(self()) ? std::optional{joined_at_.value_or(now())} : std::nullopt;
  const auto other = config_.peer();
  const bool peer_has_joined = other && has_joined(*other);
  if (!peer_has_joined) peer_joined_at_.reset();
  if (!peer_has_joined || !joined_at_) peer_gaps_.last_tick.reset();
}

void TickGaps::note_tick(Instant now) {
  const Duration gap = now - std::exchange(last_tick, now).value_or(now);
  longest = std::max(longest, gap);
  sum += gap;
}

void Heartbeat::send_tick() {
  Tick tick = reports_;
  tick.number = ++last_number_;
  tick.alert_problems = alert_problems_.own();
  if (joined_at_) tick.joined_for_ms = (now() - *joined_at_) / 1ms;
  if (tick.turn.state == TurnState::promised) turns_.last_promise = tick.number;
  const auto newest =
      unsent_outages_.end() - std::min<std::ptrdiff_t>(std::ssize(unsent_outages_), OutageRecord::per_tick);
  tick.outages.assign(newest, unsent_outages_.end());
  unsent_outages_.erase(newest, unsent_outages_.end());
  if (!ticks_.empty()) {
    tick.digest_sender = ticks_.back().sender;
    tick.digest_number = ticks_.back().number;
    tick.digest = ticks_.back().digest;
    tick.digest_form = ClusterState::digest_form;
  }
  if (channel_.send(tick) && !unanswered_) unanswered_ = SentTick{tick.number, now()};
  if (!fresh_ && proving_tick_ == 0) proving_tick_ = tick.number;
  due_ = now() + limits::tick_interval;
}

void Heartbeat::report_outage(const OutageRecord& outage) {
  if (unsent_outages_.size() == limits::events) unsent_outages_.erase(unsent_outages_.begin());
  unsent_outages_.push_back(outage);
}

void Heartbeat::send_soon() {
  due_ = std::min(due_, now() + tick_soon);
}

void Heartbeat::note_delivery() {
  // A message that was queued for this process, or in a stalled corosync, may be of any age.
  if (fresh_ && !is_stalled() && view_.ring_is_confirmed()) last_delivery_ = now();
}

void Heartbeat::note_own_message(const StreamMessage& message) {
  // No node could join during the stall. The first message after the stall need not be the heartbeat.
  if (is_stalled()) {
    stalled_until_ = now();
    peer_.restart_absence();
  }
  const auto* tick = std::get_if<Tick>(&message.body);
  if (tick != nullptr && unanswered_ && tick->number >= unanswered_->number) unanswered_.reset();
}

void Heartbeat::apply(NodeId sender, const Tick& tick) {
  if (sender == self()) {
    if (!fresh_ && proving_tick_ != 0 && tick.number >= proving_tick_) {
      fresh_ = true;
      plan_status_.invalidate();
    }
  } else {
    if (alert_problems_.set_peer(sender, tick.alert_problems)) step_.status_changed();
    if (tick.joined_for_ms > 0 && !peer_joined_at_) {
      peer_joined_at_ = now() - std::min<std::int64_t>(tick.joined_for_ms, longest_membership / 1ms) * 1ms;
      step_.status_changed();
    }
    peer_gaps_.note_tick(now());
    compare_digests(sender, tick);
    note_peer_position(tick);
    if (std::exchange(turns_.of_peer, tick.turn) != tick.turn) step_.status_changed();
    std::uint64_t newest_own = 0;
    for (AppliedTick& named : ticks_) {
      if (named.sender == self()) newest_own = named.number;
      if (named.sender != tick.digest_sender || named.number != tick.digest_number) continue;
      named.peer_has_it = true;
      turns_.confirmed = std::max(turns_.confirmed, newest_own);
    }
  }
  const NodeId favoured = planner_.favoured();
  ticks_.push_back({sender, tick.number, state_.digest(), favoured});
  if (ticks_.size() > ticks_kept) drop_oldest_tick();
  if (favoured != NodeId{} && !is_agreed(favoured)) send_soon();
}

void Heartbeat::note_peer_position(const Tick& tick) {
  const bool same = tick.digest_number != 0 && tick.digest_sender == peer_position_.sender &&
                    tick.digest_number == peer_position_.number;
  peer_position_ = {tick.digest_sender, tick.digest_number, same ? peer_position_.first : now(), now()};
}

/// An agreement on the preferred survivor outlasts the heartbeats that showed it, even if the peer confirms no more.
void Heartbeat::drop_oldest_tick() {
  const AppliedTick& oldest = ticks_.front();
  if (oldest.favoured != agreed_before_) agreed_before_ = oldest.peer_has_it ? oldest.favoured : NodeId{};
  ticks_.erase(ticks_.begin());
}

void Heartbeat::forget_ticks() {
  ticks_.clear();
  agreed_before_ = {};
  peer_position_ = {};
}

bool Heartbeat::peer_is_stalled() const {
  return peer_position_.last - peer_position_.first > peer_stall;
}

std::string Heartbeat::describe_stall() const {
  const auto other = config_.peer();
  if (!other || !view_.in_group(*other) || channel_.is_solo()) return {};
  const bool here = unanswered_ && now() - unanswered_->sent > lasting_stall;
  if (here || (peer_is_stalled() && now() - peer_position_.first > lasting_stall)) {
    return formatted(
        "corosync's ring is stalled: no message reaches {}, so nothing can be changed or recovered; if both nodes are "
        "running, check whether the network between them loses large packets (MTU)",
        name_of(here ? self() : *other));
  }
  const auto heard = peer_.last_heard(*other);
  if (!heard || last_delivery_ - std::max({*heard, stalled_until_, view_.group_changed_at()}) < lasting_silence)
    return {};
  return formatted("duetd on {} does not answer: failures there are not noticed", name_of(*other));
}

void Heartbeat::report_stall() {
  std::string warning = describe_stall();
  if (warning == stall_warning_) return;
  step_.status_changed();
  stall_warning_ = std::move(warning);
  if (!stall_warning_.empty()) step_.log(Level::warning, stall_warning_);
}

/// Both nodes took the digest at the same place of the stream: right after the tick that the sender names (S16).
void Heartbeat::compare_digests(NodeId sender, const Tick& tick) {
  if (tick.digest_number == 0 || tick.digest_form != ClusterState::digest_form) return;
  const auto own = std::ranges::find_if(ticks_, [&](const AppliedTick& named) {
    return named.sender == tick.digest_sender && named.number == tick.digest_number;
  });
  if (own == ticks_.end() || own->digest == tick.digest) return;
  step_.log(Level::error, formatted("the shared state differs from {}'s", name_of(sender)));
  step_.trace(TraceKind::assert_fail, {{"what", "state digests differ"}, {"with", std::to_string(sender.get())}});
  forget_ticks();
  if (acting_coordinator(state_) == self()) return;
  step_.end_process("the shared state differs from the coordinator's: joining again");
}

bool Heartbeat::allows_starts() const {
  return fresh_ || channel_.is_solo() || mutant::active("M12");
}

bool Heartbeat::is_stalled() const {
  return unanswered_ && now() - unanswered_->sent > limits::tick_interval;
}

/// The token and consensus timeouts may have changed since they were read, so they are bounded by what is certain: the
/// node's last message, and the first own one that did not come back because the token was lost.
Duration Heartbeat::silence_of(NodeId lost) const {
  Duration silence = view_.transport().gives_up_after;
  if (const auto heard = peer_.last_heard(lost)) silence = std::min(silence, now() - *heard);
  return unanswered_ ? std::max(silence, now() - unanswered_->sent) : silence;
}

bool Heartbeat::is_agreed(NodeId favoured) const {
  for (auto tick = ticks_.rbegin(); tick != ticks_.rend() && tick->favoured == favoured; ++tick) {
    if (tick->peer_has_it) return true;
  }
  const auto is_same = [favoured](const AppliedTick& tick) { return tick.favoured == favoured; };
  return agreed_before_ == favoured && std::ranges::all_of(ticks_, is_same) && !mutant::active("PM24");
}

bool Heartbeat::is_accepted_by(NodeId other) const {
  const auto own = std::ranges::find_if(
      ticks_, [this](const AppliedTick& tick) { return tick.sender == self() && tick.number >= proving_tick_; });
  const auto heard = peer_.last_heard(other);
  return fresh_ && heard && now() - *heard < 2 * limits::tick_interval &&
         std::any_of(own, ticks_.end(), [&](const AppliedTick& tick) { return tick.sender == other; });
}

void Heartbeat::report_fitness(const Fitness& fitness) {
  reports_.fitness = fitness;
  send_now();
}

void Heartbeat::report_delay(DelayReport report) {
  if (report != reports_.delay) send_now();
  reports_.delay = std::move(report);
}

void Heartbeat::report_turn(const TurnReport& report) {
  if (std::exchange(reports_.turn, report) != report) send_now();
}

void Heartbeat::report_alert_problems(const std::vector<Sentence>& problems) {
  if (alert_problems_.set_own(problems)) step_.status_changed();
}

void Heartbeat::on_pause() {
  fresh_ = false;
  proving_tick_ = 0;
  send_now();
}

void Heartbeat::on_new_epoch() {
  unsent_outages_.clear();
  proving_tick_ = 0;
  if (!fresh_) send_now();  // the heartbeat that would have proved freshness is lost
}

void Heartbeat::check() const {
  DUET_INVARIANT(ticks_.size() <= ticks_kept && proving_tick_ <= last_number_);
  DUET_INVARIANT(!unanswered_ || unanswered_->number <= last_number_);
  DUET_INVARIANT(due_ <= now() + limits::tick_interval);
}

}  // namespace duet::node
