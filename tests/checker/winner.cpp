// SPDX-License-Identifier: Apache-2.0
// S5: two boots never power each other off. The exemptions of docs/reference/limits.md apply only to the two power-off
// requests that took effect: a device fault, or another request at about that time, exempts nothing.

#include <algorithm>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"

namespace duet::checker {

namespace {

constexpr Duration longest_power_off = 2500ms;  // F_max
constexpr Duration duetd_watchdog = 10s;

class OneWinner final : public Checker {
 public:
  explicit OneWinner(const ClusterModel& model) : Checker{"S5"}, model_{model} {}

  [[nodiscard]] bool wants_digests() const override { return true; }
  void on(Duration now, const TraceEvent& event) override {
    switch (event.kind) {
      case TraceKind::digest:
        boots_[event.boot].ticked = now;
        return;
      case TraceKind::proc_start:
        if (event.get("process") == "duetd") started(event);
        return delayed(event);
      case TraceKind::resume:
        boots_[event.boot].resumed = now;
        return delayed(event);
      case TraceKind::fence_cause:
        return raised(event);
      case TraceKind::view:
        return viewed(now, event);
      case TraceKind::fault:
        return note_stall(now, event);
      case TraceKind::fence_done:
        if (event.get("result") == "failed") attempt_failed(event);
        return;
      case TraceKind::fence_dispatch:
        return dispatched(now, event);
      case TraceKind::dev_result:
        return answered(event);
      case TraceKind::power_off:
        return struck(now, event);
      default:
        return;
    }
  }

 private:
  /// When a boot has lost its peer, and whether it had been paused or stalled since its last heartbeat.
  struct Loss {
    Duration at;
    bool was_held = false;
  };
  struct Order {
    Duration dispatched{0};
    Duration began{0};  ///< with several power supplies, the dispatch time for the first
    std::string cause_kind = {};
    bool follows_failure = false;
    bool excused = false;  ///< exempt regardless of the other node's request
    Duration learnt{0};    ///< the delay that its node has learnt and takes for agreed
    std::optional<Loss> loss = {};
    Duration took{0};  ///< by the device; known once it has struck

    [[nodiscard]] bool is_for_operation() const { return is_failed_operation(cause_kind); }
  };
  struct Request {
    enum class Step : std::uint8_t { none, ordered, done, verified } step = Step::none;
    bool has_failed = false;
    bool misled = false;  ///< the last answer of a trusted device was a false "off"
  };
  /// What has happened since this boot last saw both nodes as members.
  struct Split {
    bool has_cause = false;
    bool has_loss = false;
    bool peer_is_late = false;  ///< the peer was paused, stalled or without duetd when this boot lost it
    /// An attempt has failed after the late peer had begun to count its own slots, or this boot was held up too.
    bool has_no_lead = false;
    std::optional<Loss> loss = {};
  };
  struct Boot {
    Split split;
    std::vector<Order> orders;
    Request request;
    std::string asleep_at_start;  ///< the boot of the peer, if that was paused when this duetd started
    Duration stalled_until{0};    ///< corosync or duetd stands still, so a loss is noticed only then
    Duration resumed{0};
    Duration ticked{0};
    Duration met{0};  ///< its last view of both nodes
    std::string killer;
    Order fatal;  ///< the killer's order
  };

  void started(const TraceEvent& event) {
    const NodeModel& peer = model_.node(3 - event.node);
    boots_[event.boot].asleep_at_start = peer.paused ? peer.boot : "";
  }

  /// Only a notice is raised by the answer before it.
  void raised(const TraceEvent& cause) {
    Boot& self = boots_[cause.boot];
    self.request = {.misled = self.request.misled && cause.get("cause_kind") == "notice"};
    self.split.has_cause = true;
  }

  void note_stall(Duration now, const TraceEvent& fault) {
    const bool is_duetd = fault.get("fault") == "stall-duetd";
    if (!is_duetd && fault.get("fault") != "stall-corosync") return;
    const Duration end = is_duetd ? std::min(fault_end(now, fault), now + duetd_watchdog) : fault_end(now, fault);
    Duration& until = boots_[model_.node(fault.get("target") == "n2" ? 2 : 1).boot].stalled_until;
    until = std::max(until, end);
  }

  void viewed(Duration now, const TraceEvent& event) {
    Boot& self = boots_[event.boot];
    if (event.get("members") == "1,2") self.met = now;
    if (event.get("members") == "1,2") self.split = {};
    if (event.get("corosync") == "1,2") self.split.has_loss = false;
    const bool lacks_machine = event.get("corosync") == "1" || event.get("corosync") == "2";
    const bool is_loss = lacks_machine && !std::exchange(self.split.has_loss, true);
    if (event.get("left").empty() && !is_loss) return;
    if (!self.split.loss)
      self.split.loss = {now, std::max(self.stalled_until, self.resumed) > std::max(self.ticked, self.met)};
    const NodeModel& peer = model_.node(3 - event.node);
    const bool is_deaf = is_loss && peer.on && peer.view.empty();
    if (peer.paused || is_deaf || now < boots_[peer.boot].stalled_until) self.split.peer_is_late = true;
  }

  void delayed(const TraceEvent& event) {
    Split& split = boots_[event.boot].split;
    split.has_no_lead = split.peer_is_late;
  }

  void attempt_failed(const TraceEvent& event) {
    Split& split = boots_[event.boot].split;
    if (boots_[std::string{event.get("target_boot")}].split.has_cause) split.has_no_lead = split.peer_is_late;
  }

  void dispatched(Duration now, const TraceEvent& event) {
    Boot& self = boots_[event.boot];
    Request& request = self.request;
    const bool next_supply = request.step == Request::Step::verified;
    request.has_failed = request.has_failed || (request.step != Request::Step::none && !next_supply);
    request.step = Request::Step::ordered;
    const std::string kind{event.get("cause_kind")};
    // One node times its delay from its start, the other from the end of its pause (ADR 0037).
    const bool strangers =
        kind == "startup" && !self.asleep_at_start.empty() && self.asleep_at_start == event.get("target_boot");
    self.orders.push_back({now, next_supply ? self.orders.back().began : now, kind, request.has_failed,
                           kind == "administrator" || strangers || request.misled || self.split.has_no_lead,
                           std::chrono::milliseconds{number(event, "learnt_ms")}, self.split.loss});
  }

  void answered(const TraceEvent& event) {
    Request& request = boots_[event.boot].request;
    if (event.get("action") == "off" && event.get("rc") == "0" && request.step == Request::Step::ordered)
      request.step = Request::Step::done;
    if (event.get("action") != "status") return;
    const bool off = event.get("rc") == "2";
    if (request.step >= Request::Step::done) request.step = off ? Request::Step::verified : Request::Step::ordered;
    request.misled = off && event.get("lie") == "yes" && event.get("exact") != "no";
  }

  /// Finds the request that caused a power-off. The simulator reports its age; on real nodes the newest is assumed.
  [[nodiscard]] static Order order_behind(Duration now, const TraceEvent& power_off, const Boot& killer) {
    const std::vector<Order>& orders = killer.orders;
    const Duration given = now - std::chrono::milliseconds{number(power_off, "took_ms")};
    const auto later = std::ranges::upper_bound(orders, given, {}, &Order::dispatched);
    if (later == orders.begin()) return {};
    Order order = *std::prev(later);
    // The time in which an agent repeats its request counts against Duet, not as the latency of a slow device.
    const Duration retried = std::chrono::milliseconds{number(power_off, "retried_ms")};
    order.took = now - order.began - retried;
    // Nobody can call back an agent that was paused with its machine, or a request that the device has accepted.
    const Duration accepted = order.dispatched + retried;
    if (killer.resumed > order.dispatched || killer.met > accepted) order.excused = true;
    return order;
  }

  /// Each node counts its slots from its own report of the loss. That is safe only while the other one keeps its lead.
  [[nodiscard]] static bool counts_from_later(const Order& late, const Order& other, Duration allowed) {
    return late.loss && other.loss && late.loss->was_held && late.loss->at - other.loss->at > allowed &&
           (other.loss->was_held || other.follows_failure);
  }

  [[nodiscard]] static bool may_overlap(const Order& one, const Order& other) {
    // A delay counts only if both nodes use it. Then it must keep the orders of a slower device apart too.
    const Duration allowed = std::max(longest_power_off, std::min(one.learnt, other.learnt) / 2);
    if (one.excused || other.excused || std::max(one.took, other.took) > allowed) return true;
    if (counts_from_later(one, other, allowed) || counts_from_later(other, one, allowed)) return true;
    if (one.cause_kind == "startup" && other.cause_kind == "startup") return true;  // the delays have no common start
    return one.is_for_operation() && other.is_for_operation() && (one.follows_failure || other.follows_failure);
  }

  void struck(Duration now, const TraceEvent& event) {
    const std::string_view why = event.get("why");
    const auto at = why.find("_boot_");
    if (!why.starts_with("fenced_by") || at == std::string_view::npos) return;
    evaluated();
    Boot& victim = boots_[event.boot];
    victim.killer = why.substr(at + 6);
    const Boot& killer = boots_[victim.killer];
    victim.fatal = order_behind(now, event, killer);
    if (killer.killer == event.boot && !may_overlap(victim.fatal, killer.fatal))
      violated(now, formatted("both nodes are powered off, each by the other (n{} last)", event.node));
  }

  const ClusterModel& model_;
  std::map<std::string, Boot> boots_;
};

}  // namespace

void add_winner_checker(Checkers& all, const ClusterModel& model) {
  all.push_back(std::make_unique<OneWinner>(model));
}

}  // namespace duet::checker
