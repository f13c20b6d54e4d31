// SPDX-License-Identifier: Apache-2.0
// Rings, order and views of the simulated corosync.
#include "tests/sim/corosync.hpp"

#include <algorithm>
#include <utility>

#include "core/codec/stream_codec.hpp"
#include "tests/sim/unreadable.hpp"

namespace duet::sim {

namespace {
constexpr Duration slowest = 500ms;      // less than the shortest token time: else the link is down
constexpr std::size_t queue_limit = 64;  // messages that corosync accepts before it says "try again"
constexpr Duration sent_again = 20ms;    // a lost packet is asked for when the token comes round
constexpr Duration per_byte = 10us;      // of a narrow link: 100 kB a second
constexpr Duration window = 500ms;       // corosync's flow control: so much is on the way over a narrow link

/// The bytes that the network's faults count. The records of outages are left out: they hold readings of the wall
/// clock, so their size would give two runs that must be equal two different networks (S13).
std::size_t counted_size(StreamMessage message) {
  if (Tick* tick = std::get_if<Tick>(&message.body)) tick->outages.clear();
  if (Order* order = std::get_if<Order>(&message.body)) {
    // The wording of a cause must not shift the races that the corpus has caught.
    order->cause.reset();
    if (order->move) order->move->facts.clear();
  }
  return encode(message).size();
}
}  // namespace

SimCorosync::SimCorosync(Scheduler& scheduler, const Plan& plan)
    : scheduler_{scheduler},
      plan_{plan},
      net_{std::chrono::microseconds{plan.option("net_us")}},
      duplicates_{plan.option("duplicates") != 0},
      rings_{plan.option("rings") != 0},
      vote_time_{plan.ms("vote_ms")},
      rng_{plan.seed, "corosync"} {}

// ---- processes ------------------------------------------------------------------------------------------------------

void SimCorosync::start(int node) {
  Member& m = member(node);
  const std::uint64_t instance = m.instance + 1;
  m = Member{};
  m.running = true;
  m.instance = instance;
  m.ring = ++ring_counter_;
  topology_changed();
}

void SimCorosync::kill(int node) {
  Member& m = member(node);
  if (!m.running) return;
  CorosyncClient* client = std::exchange(m.client, nullptr);
  m.running = false;
  m.attached = m.joined = false;
  m.queue.clear();
  m.carried.clear();
  m.missing.clear();
  topology_changed();
  if (client != nullptr) client->cpg_lost();
}

void SimCorosync::stop(int node) {
  const int other = 1 - node;
  const bool announced = member(node).running && same_ring() && reachable();
  kill(node);
  if (announced) split(other, LeaveReason::leave);
}

void SimCorosync::pause(int node, bool paused) {
  Member& m = member(node);
  m.paused = paused;
  if (!paused) {
    for (const auto& [ring, item] : std::exchange(m.buffered, {})) arrive(node, m.instance, ring, item);
  }
  topology_changed();
}

bool SimCorosync::attach(int node, CorosyncClient& client) {
  Member& m = member(node);
  if (!m.running || m.client != nullptr) return false;
  m.client = &client;
  m.attached = true;
  m.joined = false;
  ++m.client_number;
  m.queue.push_back(Item{ItemKind::join, node, nullptr, m.client_number});
  plan_visit(node);
  tell_quorum(node);
  return true;
}

void SimCorosync::detach(int node, Goodbye how) {
  Member& m = member(node);
  if (!m.running || m.client == nullptr) return;
  m.client = nullptr;
  m.attached = m.joined = false;
  m.queue.push_back(Item{how == Goodbye::leave ? ItemKind::leave : ItemKind::crash, node, nullptr, m.client_number});
  plan_visit(node);
}

void SimCorosync::break_handle(int node) {
  CorosyncClient* client = member(node).client;
  detach(node, Goodbye::crash);
  if (client != nullptr) client->cpg_lost();
}

bool SimCorosync::send(int node, const std::shared_ptr<const StreamMessage>& message) {
  Member& m = member(node);
  if (!m.running || m.client == nullptr) return true;  // the handle is gone: nothing to wait for
  if (m.queue.size() >= queue_limit || scheduler_.now() < m.sync_until) return false;
  if (scheduler_.now() < narrow_until_ && member(1 - node).arrival > scheduler_.now() + window) return false;
  Item item{ItemKind::message, node, message, m.client_number};
  item.next_version = is_of_next_version(node);
  m.queue.push_back(std::move(item));
  plan_visit(node);
  return true;
}

void SimCorosync::set_path(int from, bool open) {
  path_[static_cast<std::size_t>(from)] = open;
  topology_changed();
}

void SimCorosync::interrupt(Duration length) {
  interrupted_until_ = std::max(interrupted_until_, scheduler_.now() + length);
  topology_changed();
  scheduler_.at(interrupted_until_, [this] { topology_changed(); });
}

void SimCorosync::lose_until(Duration end, std::uint64_t percent) {
  lose_until_ = end;
  lost_percent_ = percent;
}

void SimCorosync::lose_large_until(Duration end, std::size_t bytes) {
  large_lost_until_ = end;
  largest_ = bytes;
  scheduler_.at(end, [this] { topology_changed(); });
}

bool SimCorosync::is_too_large(int node, const Item& item) const {
  return scheduler_.now() < large_lost_until_ && item.from != node && item.message != nullptr &&
         counted_size(*item.message) > largest_;
}

bool SimCorosync::cannot_receive(int node) const {
  const Member& m = member(node);
  return !m.missing.empty() && is_too_large(node, m.missing.front());
}

/// corosync counts rotations of the token, whose speed depends on the traffic. A lost token only postpones the failure.
void SimCorosync::plan_receive_failure(int node, Duration wait) {
  scheduler_.after(wait, [this, node, ring = member(node).ring] {
    if (member(node).ring != ring || !cannot_receive(node)) return;
    in_order(node) ? fail_to_receive(node) : plan_receive_failure(node, 1s);
  });
}

/// The other node notices when the rings merge, or when its own timeouts end.
void SimCorosync::fail_to_receive(int node) {
  split(node, LeaveReason::node_down);
  const Duration apart = rng_.between(0s, plan_.ms("token_ms") + plan_.ms("consensus_ms") + 2s);
  interrupt(std::min(apart, large_lost_until_ - scheduler_.now()));
}

void SimCorosync::mend() {
  large_lost_until_ = Duration{-1};
  duplicate_until_ = slow_until_ = lose_until_ = narrow_until_ = damage_until_ = Duration{-1};
  interrupted_until_ = Duration{0};
}

// ---- rings ----------------------------------------------------------------------------------------------------------

bool SimCorosync::hears(int node) const {
  return path_[static_cast<std::size_t>(1 - node)] && scheduler_.now() >= interrupted_until_;
}

bool SimCorosync::reachable() const {
  return hears(0) && hears(1) && members_[0].running && members_[1].running && !members_[0].paused &&
         !members_[1].paused;
}

bool SimCorosync::same_ring() const {
  const auto& [a, b] = members_;
  return a.running && b.running && a.both && b.both && a.ring == b.ring && a.peer_instance == b.instance &&
         b.peer_instance == a.instance;
}

bool SimCorosync::in_order(int node) const {
  const Member& m = member(node);
  if (!m.running || m.paused) return false;
  return !m.both || (same_ring() && reachable());
}

void SimCorosync::topology_changed() {
  if (reachable() && !same_ring()) plan_merge();
  plan_vote();
  bool token_was_lost = false;
  for (int node = 0; node < 2; ++node) {
    Member& m = member(node);
    if (!m.running || m.paused || !m.both) {
      m.loss_watch = 0;
    } else if (in_order(node)) {
      token_was_lost |= m.loss_watch != 0 && scheduler_.now() - m.token_missed >= plan_.ms("token_ms");
      m.loss_watch = 0;
      if (!cannot_receive(node)) {
        for (Item& item : std::exchange(m.missing, {})) deliver(node, item);  // retransmitted
      }
      plan_visit(node);
    } else if (m.loss_watch == 0) {
      watch_loss(node);
    }
  }
  if (token_was_lost && rings_) plan_new_ring();
}

/// The same two in a new ring: both get all that was ordered in the old one first. If one cannot, the ring splits.
void SimCorosync::plan_new_ring() {
  const Duration formed = std::max({scheduler_.now(), member(0).arrival, member(1).arrival}) + rng_.between(1ms, 100ms);
  for (Member& m : members_) m.sync_until = std::max(m.sync_until, formed + 1ms);
  scheduler_.at(formed, [this, old = member(0).ring] {
    if (member(0).ring != old || !same_ring() || !reachable()) return;
    for (int node = 0; node < 2; ++node) {
      if (cannot_receive(node)) return fail_to_receive(node);
    }
    const std::uint64_t ring = ++ring_counter_;
    for (int node = 0; node < 2; ++node) {
      member(node).ring = ring;
      tell_view(node, {}, {});
      tell_quorum(node);
    }
  });
}

/// No token for `token`, then consensus among those who are left: corosync's detection time (A4).
void SimCorosync::watch_loss(int node) {
  Member& m = member(node);
  const std::uint64_t watch = m.loss_watch = ++watch_counter_;
  m.token_missed = scheduler_.now();
  const Duration skew = node == 1 ? plan_.ms("detect_skew_ms") : 0ms;
  const Duration token = std::max(Duration{0}, plan_.ms("token_ms") - rng_.between(0ms, 20ms));
  scheduler_.after(token + plan_.ms("consensus_ms") + rng_.between(0ms, 80ms) + skew + vote_time_, [this, node, watch] {
    if (member(node).loss_watch == watch && !in_order(node)) split(node, LeaveReason::node_down);
  });
}

void SimCorosync::plan_merge() {
  if (merge_planned_) return;
  merge_planned_ = true;
  scheduler_.after(rng_.between(30ms, 700ms), [this] {
    merge_planned_ = false;
    if (reachable() && !same_ring()) merge();
  });
}

/// Who of this node is in the group is exchanged anew in the next ring. A later process of it has told for itself.
void SimCorosync::carry_over(int node, const Item& item) {
  Member& m = member(node);
  const bool current = item.from == node && item.client == m.client_number;
  if (current && item.kind != ItemKind::message) m.carried.push_back(item);
}

/// The messages are lost with their ring.
void SimCorosync::drop_missing(int node) {
  Member& m = member(node);
  for (const Item& item : std::exchange(m.missing, {})) carry_over(node, item);
}

/// `node` goes on in a ring of its own. What was on its way to it from the other is lost for it.
void SimCorosync::split(int node, LeaveReason reason) {
  Member& m = member(node);
  const int other = 1 - node;
  m.loss_watch = 0;
  drop_missing(node);
  cast_vote();
  m.both = false;
  m.ring = ++ring_counter_;
  m.sync_until = scheduler_.now() + rng_.between(1ms, 50ms);
  const bool had = std::exchange(m.group[static_cast<std::size_t>(other)], false);
  if (had) tell_view(node, {{id(other), reason}}, {});
  if (!had && rings_) tell_view(node, {}, {});
  tell_quorum(node);
  plan_visit(node);
}

/// Both form one ring. Who still has an older ring with the other in it hears of the departure first.
void SimCorosync::merge() {
  std::array<bool, 2> combined{};
  for (int node = 0; node < 2; ++node) {
    Member& m = member(node);
    const bool other_is_in = member(1 - node).joined;
    const bool stale = m.both && m.group[static_cast<std::size_t>(1 - node)];
    combined[static_cast<std::size_t>(node)] =
        stale && other_is_in && plan_.option("merge_left_joined") != 0 && rng_.chance(1, 2);
    if (m.both && !combined[static_cast<std::size_t>(node)]) split(node, LeaveReason::node_down);
  }
  voted_.reset();
  const std::uint64_t ring = ++ring_counter_;
  for (int node = 0; node < 2; ++node) {
    const int other = 1 - node;
    Member& m = member(node);
    m.ring = ring;
    m.both = true;
    m.loss_watch = 0;
    drop_missing(node);
    m.peer_instance = member(other).instance;
    m.seen_all = true;
    m.sync_until = scheduler_.now() + rng_.between(1ms, 50ms);
    const bool other_is_in = member(other).joined;
    m.group[static_cast<std::size_t>(other)] = other_is_in;
    std::vector<ViewChanged::Left> left;
    if (combined[static_cast<std::size_t>(node)]) left.push_back({id(other), LeaveReason::node_down});
    std::vector<NodeId> joined;
    if (other_is_in) joined.push_back(id(other));
    if (!left.empty() || !joined.empty() || rings_) tell_view(node, std::move(left), std::move(joined));
    tell_quorum(node);
    plan_visit(node);
  }
}

// ---- order and delivery ---------------------------------------------------------------------------------------------

void SimCorosync::plan_visit(int node) {
  Member& m = member(node);
  if (m.visit_planned || !m.running || (m.queue.empty() && m.carried.empty())) return;
  m.visit_planned = true;
  const Duration wait = std::max(Duration{0}, m.sync_until - scheduler_.now());
  scheduler_.after(wait + rng_.between(20us, 300us), [this, node, instance = m.instance] {
    if (member(node).instance == instance) visit(node);
  });
}

/// The token is here: everything that waits gets its place in the order.
void SimCorosync::visit(int node) {
  Member& m = member(node);
  m.visit_planned = false;
  if (!in_order(node)) return;  // planned again when the ring is whole, or re-formed
  if (scheduler_.now() < m.sync_until) return plan_visit(node);
  for (const Item& item : std::exchange(m.carried, {})) order(node, item);
  for (const Item& item : std::exchange(m.queue, {})) {
    order(node, item);
    const bool twice = scheduler_.now() < duplicate_until_ || (duplicates_ && rng_.chance(1, 20));
    if (item.kind == ItemKind::message && !item.again && twice) repeat(node, item);
  }
}

/// F10: the same message a second time, to both alike, at once or much later; perhaps in another ring by then.
void SimCorosync::repeat(int node, const Item& item) {
  const Member& m = member(node);
  Item copy = item;
  copy.again = true;
  scheduler_.after(rng_.chance(1, 2) ? rng_.between(0us, 50ms) : rng_.between(50ms, 10s),
                   [this, node, copy, instance = m.instance] {
                     Member& now = member(node);
                     if (!now.running || now.instance != instance || now.client_number != copy.client) return;
                     if (now.client == nullptr) return;
                     now.queue.push_back(copy);
                     plan_visit(node);
                   });
}

void SimCorosync::order(int ring_owner, const Item& item) {
  for (int node = 0; node < 2; ++node) {
    Member& m = member(node);
    if (!m.running || m.ring != member(ring_owner).ring) continue;
    m.arrival = std::max(m.arrival + 1us, scheduler_.now() + way(node, item));
    scheduler_.at(m.arrival,
                  [this, node, instance = m.instance, ring = m.ring, item] { arrive(node, instance, ring, item); });
  }
}

/// How long this item takes to that member.
Duration SimCorosync::way(int node, const Item& item) {
  const Duration now = scheduler_.now();
  if (node == item.from) return rng_.between(10us, 100us);
  Duration way = net_ / 2 + rng_.between(0us, net_);
  if (now < slow_until_) way += rng_.between(0us, slowest);
  while (now < lose_until_ && way < slowest && rng_.below(100) < lost_percent_) way += sent_again;
  if (now < narrow_until_ && item.message != nullptr) {  // one after the other
    way += std::max(Duration{0}, member(node).arrival - now) + counted_size(*item.message) * per_byte;
  }
  return way;
}

void SimCorosync::arrive(int node, std::uint64_t instance, std::uint64_t ring, const Item& item) {
  Member& m = member(node);
  if (!m.running || m.instance != instance) return;
  if (m.ring != ring) {
    carry_over(node, item);
    return plan_visit(node);
  }
  if (m.paused) {
    m.buffered.emplace_back(ring, item);
    return;
  }
  const bool too_large = is_too_large(node, item);
  if (too_large && m.missing.empty()) plan_receive_failure(node, rng_.between(3s, 30s));
  const bool cut = too_large || (item.from != node && !hears(node));
  if (cut || !m.missing.empty()) {
    m.missing.push_back(item);
  } else {
    deliver(node, item);
  }
}

void SimCorosync::deliver(int node, const Item& item) {
  Member& m = member(node);
  const auto from = static_cast<std::size_t>(item.from);
  switch (item.kind) {
    case ItemKind::message:
      if (!m.joined || m.client == nullptr) return;
      if (item.next_version != is_of_next_version(node)) {
        return m.client->cpg_event(of_other_version(*item.message), rng_.between(5us, 60us));
      }
      if (item.from != node && scheduler_.now() < damage_until_ && rng_.chance(1, 20)) {
        const Duration delay = rng_.between(5us, 60us);
        return m.client->cpg_event(damaged(*item.message, rng_.next()), delay);
      }
      return m.client->cpg_event(Delivered{*item.message}, rng_.between(5us, 60us));
    case ItemKind::join:
      m.group[from] = true;
      if (item.from == node && m.attached && item.client == m.client_number) m.joined = true;
      tell_view(node, {}, {id(item.from)});
      return;
    case ItemKind::leave:
    case ItemKind::crash:
      if (!m.group[from]) return;
      m.group[from] = false;
      const auto reason = item.kind == ItemKind::leave ? LeaveReason::leave : LeaveReason::process_down;
      tell_view(node, {{id(item.from), reason}}, {});
      return;
  }
}

void SimCorosync::tell_view(int node, std::vector<ViewChanged::Left> left, std::vector<NodeId> joined) {
  Member& m = member(node);
  if (m.client == nullptr || !m.joined) return;
  ViewChanged view;
  view.ring = m.ring;
  for (int each = 0; each < 2; ++each) {
    if (m.group[static_cast<std::size_t>(each)]) view.members.push_back(id(each));
  }
  view.left = std::move(left);
  view.joined = std::move(joined);
  m.client->cpg_event(std::move(view), rng_.between(5us, 10ms));
}

void SimCorosync::tell_quorum(int node) {
  Member& m = member(node);
  if (m.client == nullptr) return;
  QuorumChanged quorum;
  quorum.ring = m.ring;
  quorum.quorate = is_quorate(node);
  quorum.waiting_for_all = !m.seen_all;
  quorum.members.push_back(id(node));
  if (m.both) quorum.members.push_back(id(1 - node));
  std::sort(quorum.members.begin(), quorum.members.end());
  m.client->quorum_event(std::move(quorum), rng_.between(5us, 30ms));
}

}  // namespace duet::sim
