// SPDX-License-Identifier: Apache-2.0
// L9: a fencing that is due is not delayed. The exact bound holds for a first attempt that no other fault disturbs;
// a load is no such fault. Every other wait has one coarse bound, so that the checker need not know the schedule.

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"

namespace duet::checker {

namespace {

constexpr Duration exact_bound = 200ms;
constexpr Duration coarse_bound = 150s;   // the longest stall of corosync, the longest back-off, and some slots
constexpr Duration question = 1s;         // the longest wait for one answer about the power state
constexpr Duration surely_heard = 900ms;  // a slower answer may find its agent killed
constexpr Duration aftermath = 5s;        // of a fault that has ended

/// Each of up to eight slots is longer by a learnt delay. A node that is unsure of that delay may wait a minute more.
Duration coarse_bound_of(const TraceEvent& event) {
  const Duration unsure = std::chrono::milliseconds{number(event, "unsure_ms")};
  const Duration learnt = std::chrono::milliseconds{number(event, "learnt_ms")};
  return coarse_bound + 8 * (std::clamp<Duration>(learnt + unsure, 5s, 30s) - 5s) + (unsure > 0s ? 60s : 0s);
}

/// Neither a load nor a power loss excuses a delay. The trace tells by itself if the waiting node or a daemon ends.
bool excuses_nothing(const TraceEvent& fault) {
  constexpr auto kinds = std::to_array<std::string_view>(
      {"agent-", "blind-monitor", "busy", "clock-", "disk-", "false-notice", "fence-", "kill-agent", "memory-short",
       "no-processes", "power-loss", "probe-", "resource-dies", "run-full", "stop-fail"});
  const auto names_it = [&](std::string_view kind) { return fault.get("fault").starts_with(kind); };
  return fault.get("target") != "link" && std::ranges::any_of(kinds, names_it);
}

class Timely final : public Checker {
 public:
  Timely() : Checker{"L9"} {}

  [[nodiscard]] bool wants_digests() const override { return true; }
  void on(Duration now, const TraceEvent& event) override {
    for (NodeNumber id : {1U, 2U}) judge(now, id);
    if (event.kind == TraceKind::fault) return note_fault(now, event);
    if (event.node != 0) follow(now, event, node(event.node));
  }

 private:
  /// From a cause, or from a failed attempt, to the next dispatch.
  struct Wait {
    std::string boot;  ///< of the target
    Duration raised{0};
    Duration bound{0};                 ///< the coarse one
    Duration waited{0};                ///< for the coarse bound: while the cause stood, since the last disturbance
    std::optional<Duration> due = {};  ///< nullopt: only the coarse bound holds
    bool stands = true;                ///< false: cancelled
    bool keeps_due = false;            ///< the peer is lost, and nothing has happened that could take that cause away
    std::size_t asked = 0;             ///< the devices whose "off" ends the wait
    std::set<std::string> off = {};
  };
  struct Node {
    std::optional<Wait> wait;
    bool paused = false;
    bool execd = true;
    Duration disturbed_until{-1};
    Duration judged{0};
    [[nodiscard]] bool can_fence() const { return execd && !paused; }
  };

  Node& node(NodeNumber id) { return nodes_.at(id - 1); }

  void judge(Duration now, NodeNumber id) {
    Node& self = node(id);
    const Duration passed = now - std::exchange(self.judged, now);
    if (!self.wait || !self.wait->stands || !self.can_fence()) return;
    Wait& wait = *self.wait;
    wait.waited += passed;
    if (wait.due && now > *wait.due + exact_bound) {
      violated(now, formatted("n{} has not fenced its peer, due {} ms ago", id, (now - *wait.due) / 1ms));
    } else if (wait.waited > wait.bound) {
      violated(now, formatted("n{} has put off a fencing for {} s", id, wait.waited / 1s));
    } else {
      return;
    }
    self.wait.reset();
  }

  /// Ends the exact bound of the present wait, and of those that begin up to `until`.
  static void disturb(Node& self, Duration until) {
    self.disturbed_until = std::max(self.disturbed_until, until);
    if (!self.wait) return;
    self.wait->due.reset();
    self.wait->waited = {};
  }

  /// One fault that began before a wait is taken for its cause, unless it stalls the node that waits.
  void note_fault(Duration now, const TraceEvent& fault) {
    if (excuses_nothing(fault) || fault.get("fault") == "phase") return;
    const Duration end = fault_end(now, fault) + aftermath;
    for (Node& each : nodes_) disturb(each, std::min(end, faults_end_));
    if (fault.get("fault").starts_with("stall-")) disturb(node(fault.get("target") == "n2" ? 2 : 1), end);
    faults_end_ = std::max(faults_end_, end);
  }

  void follow(Duration now, const TraceEvent& event, Node& self) {
    switch (event.kind) {
      case TraceKind::fence_cause:
        return raised(now, event, self);
      case TraceKind::dev_result:
        if (self.wait && event.get("action") == "status") answered(now, event, *self.wait);
        return;
      case TraceKind::fence_cancel:
        if (self.wait) self.wait->stands = false;
        return;
      case TraceKind::fence_dispatch:
        if (self.wait && self.wait->due) evaluated();
        return self.wait.reset();
      case TraceKind::fence_done:
        self.wait.reset();
        if (event.get("result") == "failed")
          self.wait = Wait{std::string{event.get("target_boot")}, now, coarse_bound_of(event)};
        return;
      case TraceKind::config:
      case TraceKind::admin_req:
      case TraceKind::admin_resp:
        if (self.wait) self.wait->keeps_due = false;
        return;
      case TraceKind::view:
      case TraceKind::join:
        return disturb(self, Duration{-1});
      case TraceKind::pause:
      case TraceKind::resume:
        self.paused = event.kind == TraceKind::pause;
        return disturb(self, now + aftermath);
      case TraceKind::proc_start:
      case TraceKind::proc_exit:
        if (event.get("process") == "duetd") return self.wait.reset();
        if (event.get("process") == "duet-execd") self.execd = event.kind == TraceKind::proc_start;
        return disturb(self, now + aftermath);
      case TraceKind::power_off:
        self.paused = false;
        return self.wait.reset();
      case TraceKind::evidence:
      case TraceKind::clean_leave:
      case TraceKind::self_fence:
        return self.wait.reset();
      default:
        return;
    }
  }

  static void raised(Duration now, const TraceEvent& event, Node& self) {
    Wait wait{std::string{event.get("target_boot")}, now, coarse_bound_of(event)};
    const auto asked = static_cast<std::int64_t>(number(event, "asked"));
    const Duration delay = std::chrono::milliseconds{number(event, "delay_ms")};
    if (self.can_fence() && now > self.disturbed_until) wait.due = now + std::max(delay, question * asked);
    if (event.get("trusts_off") != "no") wait.asked = number(event, "asked");
    wait.keeps_due = event.get("cause_kind") == "lost";
    if (const auto& earlier = self.wait; earlier && earlier->boot == wait.boot) {
      wait.waited = earlier->waited;
      if (wait.keeps_due && earlier->keeps_due && wait.due && earlier->due) wait.due = std::min(wait.due, earlier->due);
    }
    self.wait = std::move(wait);
  }

  static void answered(Duration now, const TraceEvent& event, Wait& wait) {
    const Duration took = std::chrono::milliseconds{number(event, "took_ms")};
    if (!wait.due || took > surely_heard || now - took < wait.raised) return;
    if (event.get("rc") != "2" || event.get("exact") == "no") return wait.off.clear();
    wait.off.emplace(event.get("device"));
    if (wait.off.size() == wait.asked) wait.due = std::min(*wait.due, now);
  }

  std::array<Node, 2> nodes_;
  Duration faults_end_{-1};
};

/// L5: a fencing that fails is tried again after 1, 2, 4 ... 60 s, not at once: a device that is not well is not helped
/// by more questions. A few more are allowed for what makes a try worth it at once: a device that is healthy again.
/// The back-off is in the memory of duetd; one that keeps crashing waits before it connects (F16).
class BackOff final : public Checker {
 public:
  BackOff() : Checker{"L5"} {}

  void on(Duration now, const TraceEvent& event) override {
    if (event.kind == TraceKind::proc_start && event.get("process") == "duetd") failures_.erase(event.node);
    if (event.kind != TraceKind::fence_done || event.get("result") != "failed") return;
    evaluated();
    auto& times = failures_[event.node];
    times.push_back(now);
    std::erase_if(times, [now](Duration at) { return now - at > window; });
    if (times.size() > most)
      violated(now, formatted("n{} has failed to fence {} times in 10 s", event.node, times.size()));
  }

 private:
  static constexpr Duration window = 10s;
  static constexpr std::size_t most = 7;
  std::map<NodeNumber, std::vector<Duration>> failures_;
};

}  // namespace

void add_timely_checker(Checkers& all) {
  all.push_back(std::make_unique<Timely>());
  all.push_back(std::make_unique<BackOff>());
}

}  // namespace duet::checker
