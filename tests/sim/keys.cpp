// SPDX-License-Identifier: Apache-2.0
// Steps of a change of the fence key, and who is there to take them.
#include "tests/sim/keys.hpp"

#include "core/base/format.hpp"
#include "tests/sim/world.hpp"

namespace duet::sim {

namespace {

constexpr Duration admind_pause = 200ms;  // RestartSec of the unit
constexpr std::uint64_t steps_max = 12;   // a change has 10 on the node that decides, 4 on the other one

std::unexpected<Error> gone(const std::string& who) {
  return fail(Errc::disconnected, who, "does not answer");
}

TraceEvent key_event(const std::string& keys) {
  return {TraceKind::commit_durable, 0, {}, 0, {{"step", "key"}, {"keys", keys}}};
}

}  // namespace

// ---- the nodes ------------------------------------------------------------------------------------------------------

bool SimAdmind::up() const {
  const SimNode& node = world_.node(index_);
  return node.booted() && !node.paused() && world_.scheduler.now() >= starts_at_;
}

std::string SimAdmind::life() const {
  return formatted("{}/{}", world_.node(index_).boot_id(), deaths_);
}

Result<void> SimAdmind::step() {
  if (up() && ends_before_ != 0 && --ends_before_ == 0) {
    ++deaths_;
    starts_at_ = world_.scheduler.now() + admind_pause;
  }
  if (!up()) return gone("duet-admind");
  return {};
}

Result<void> SimAdmind::write() {
  if (auto there = step(); !there) return there;
  if (world_.scheduler.now() < world_.node(index_).disk_full_until) return fail(Errc::storage, "the disk", "is full");
  return {};
}

Result<void> SimAdmind::order(const MachineOrderBody& order) {
  if (auto writes = write(); !writes) return writes;
  if (!world_.node(index_).exec()->running()) return gone("duet-execd");
  if (const auto* stage = std::get_if<StageFiles>(&order)) {
    staged_change_ = stage->change;
    staged_key_ = stage->files.front().content.view();
  }
  const auto* const taken = std::get_if<SwitchFiles>(&order);
  if (taken != nullptr && taken->change == staged_change_) {
    key_ = staged_key_;
    staged_change_.clear();
    trace_key();
  }
  if (std::holds_alternative<DropFiles>(order)) staged_change_.clear();
  return {};
}

void SimAdmind::trace_key() const {
  world_.node(index_).emit(key_event(key_));
}

Result<void> SimAdmind::trust(const std::vector<KnownNode>&) {
  return write();
}

Result<void> SimAdmind::save(const ChangeRecord& record) {
  auto written = write();
  if (written) record_ = record;
  return written;
}

Result<void> SimAdmind::save(const ChangeDecision& decision) {
  auto written = write();
  if (written) decision_ = decision;
  return written;
}

std::string SimAdmind::running() {
  return running_in_ == life() ? running_ : std::string{};
}

void SimAdmind::set_running(const std::string& change) {
  if (!up()) return;
  running_ = change;
  running_in_ = life();
}

Result<NodeReply> SimAdmind::ask(const std::string& node, const NodeRequestBody& request) {
  if (auto there = step(); !there) return std::unexpected{there.error()};
  if (node == formatted("n{}", index_ + 1)) return answer(request);
  const bool linked = world_.corosync.path(0) && world_.corosync.path(1);
  SimAdmind& other = pair_[static_cast<std::size_t>(1 - index_)];
  if (!linked || !other.up()) return gone(node);
  auto reply = other.answer(request);
  if (!other.up()) return gone(node);
  return reply;
}

Result<NodeReply> SimAdmind::answer(const NodeRequestBody& request) {
  NodeReply reply;
  Result<void> done;
  if (const auto* stage = std::get_if<StageChange>(&request)) done = stage_change(*this, *stage);
  if (const auto* taken = std::get_if<SwitchChange>(&request)) done = switch_change(*this, taken->change);
  if (const auto* drop = std::get_if<DropChange>(&request)) done = drop_change(*this, drop->change);
  if (const auto* question = std::get_if<AskChange>(&request)) reply.body = fate_of(*this, question->change);
  if (!done) reply.error = done.error();
  return reply;
}

void SimAdmind::catch_up() {
  if (!up()) return;
  static_cast<void>(finish_decided(*this));
  static_cast<void>(settle_staged(*this));
}

// ---- the host -------------------------------------------------------------------------------------------------------

SimKeys::SimKeys(World& world) : world_{world}, nodes_{SimAdmind{world, 0, nodes_}, SimAdmind{world, 1, nodes_}} {}

void SimKeys::replace(int node, std::uint64_t salt) {
  SimAdmind& offers = nodes_[static_cast<std::size_t>(node)];
  if (!offers.up()) return;
  if (keys_ == 0) begin();
  Rng rng{world_.plan.seed + salt, "keys"};
  const bool unfinished = !former_.empty();
  const Offer offer{node, offers.life(), unfinished ? offers.key() : formatted("k{}", ++keys_)};
  for (SimAdmind& each : nodes_) each.end_before(rng.chance(1, 2) ? 1 + rng.below(steps_max) : 0);
  world_.scheduler.after(Rng{rng}.between(1s, 20s), [this, offer, rng] { fetch(offer, rng); });
}

/// With the first change: a run without any has none of these events.
void SimKeys::begin() {
  trace_host();
  for (const SimAdmind& each : nodes_) each.trace_key();
  catch_up();
}

void SimKeys::heal() {
  for (SimAdmind& each : nodes_) each.end_before(0);
}

bool SimKeys::reaches(const Offer& offer) const {
  const SimAdmind& node = nodes_[static_cast<std::size_t>(offer.node)];
  return world_.fence.network(offer.node) && node.up() && node.life() == offer.life;
}

/// Both keys are accepted until both nodes have said that they use the new one.
void SimKeys::fetch(const Offer& offer, Rng rng) {
  if (taken_ || !reaches(offer)) return;
  if (offer.key != present_ && offer.key != former_) {
    if (!former_.empty()) return;  // which of the two the nodes have is known to them alone
    former_ = std::exchange(present_, offer.key);
    trace_host();
  }
  if (rng.chance(1, 10)) return;  // the administrator was called away
  taken_ = true;
  world_.scheduler.after(rng.between(50ms, 3s), [this, offer] { tell_accepted(offer); });
}

void SimKeys::tell_accepted(const Offer& offer) {
  taken_ = false;
  if (!reaches(offer)) return;
  SimAdmind& decides = nodes_[static_cast<std::size_t>(offer.node)];
  StageChange change;
  change.change = formatted("{:032}", ++changes_);
  change.members = {formatted("n{}", offer.node + 1), formatted("n{}", 2 - offer.node)};
  change.files.push_back({FileKind::fence_key, offer.key});
  const auto waiting = change_hosts(decides, change);
  if (!waiting || !waiting->empty() || !reaches(offer) || former_.empty()) return;
  present_ = offer.key;
  former_.clear();
  trace_host();
}

void SimKeys::trace_host() {
  world_.record(key_event(former_.empty() ? present_ : present_ + "," + former_));
}

void SimKeys::catch_up() {
  for (SimAdmind& each : nodes_) each.catch_up();
  world_.scheduler.after(setup::change_patience, [this] { catch_up(); });
}

}  // namespace duet::sim
