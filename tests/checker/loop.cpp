// SPDX-License-Identifier: Apache-2.0
// L2: no fence loop. Each cause gives at most one success, and there are no more of them than faults.

#include <algorithm>
#include <utility>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"

namespace duet::checker {

namespace {

/// Each cause gives at most one success; the counts over a whole fault are in the `expect` events of rule L2.
class NoLoop final : public Checker {
 public:
  NoLoop() : Checker{"L2"} {}

  void on(Duration now, const TraceEvent& event) override {
    if (event.kind == TraceKind::fence_done && event.get("result") == "ok") {
      evaluated();
      if (spare_successes_.erase(std::string{event.get("target_boot")}) == 0) successes_.push_back(now);
      if (!succeeded_.insert(cause_key(event)).second) {
        violated(now, formatted("cause {} of n{} has succeeded twice", event.get("cause"), event.node));
      }
    }
    if (event.kind == TraceKind::fence_dispatch) orders_[static_cast<NodeNumber>(number(event, "target"))] = event;
    if (event.kind == TraceKind::power_off && event.get("why").starts_with("fenced")) struck(now, event);
    if (event.kind != TraceKind::expect || event.get("what") != "fenced_at_most") return;
    evaluated();
    const Duration since{static_cast<std::int64_t>(number(event, "since_ns"))};
    const auto recent = [&](Duration at) { return at >= since; };
    // A machine that is off can be fenced again and again, and one can be switched off without anybody's success.
    const auto count = std::max(std::ranges::count_if(fenced_, recent), std::ranges::count_if(successes_, recent));
    if (count > static_cast<std::int64_t>(number(event, "count"))) {
      violated(now, formatted("{} nodes were fenced since {:.3f} s, {} may be", count,
                              static_cast<double>(since.count()) / 1e9, event.get("count")));
    }
  }

 private:
  /// E3 repeats the order against a member that has sent since. After a reset, that can strike the next boot before
  /// its hello stops it. This second strike, and one fencing of the boot that it ended, belong to the first.
  void struck(Duration now, const TraceEvent& event) {
    const TraceEvent order = std::exchange(orders_[event.node], {});
    if (is_failed_operation(order.get("cause_kind")) && ++strikes_[cause_key(order)] == 2) {
      spare_strikes_.insert(event.boot);
      spare_successes_.insert(event.boot);
    } else if (spare_strikes_.erase(std::string{order.get("target_boot")}) == 0) {
      fenced_.push_back(now);
    }
  }

  std::map<NodeNumber, TraceEvent> orders_;  ///< the last one against each node, until it strikes
  std::map<std::string, int> strikes_;       ///< by cause
  std::set<std::string> spare_strikes_;      ///< boots that a repeated order has ended
  std::set<std::string> spare_successes_;    ///< likewise
  std::set<std::string> succeeded_;
  std::vector<Duration> successes_;
  std::vector<Duration> fenced_;
};

/// Over a whole phase of a run, whose faults nobody has counted: each of them, and each wish of an administrator, may
/// cost one fencing. A cut is one fault, however long it lasts.
class OnePerFault final : public Checker {
 public:
  OnePerFault() : Checker{"L2"} {}

  void on(Duration now, const TraceEvent& event) override {
    expire(now, event);
    if (event.kind == TraceKind::fault) fault(now, event);
    if (event.kind == TraceKind::admin_req && event.get("what") == "fence") ++allowed_;
    const std::string target{event.get("target_boot")};
    if (event.kind == TraceKind::fence_dispatch && is_failed_operation(event.get("cause_kind")))
      ordered_off_.insert(target);
    if (event.kind != TraceKind::fence_done || event.get("result") != "ok" || !faults_are_told_) return;
    evaluated();
    if (now <= striking_until_) return;
    // With lone-start the loser of a split may fence back, but that must be the end of it.
    if (event.get("cause_kind") == "startup" && alone_.contains(event.boot) && std::exchange(may_fence_back_, false))
      return;
    may_fence_back_ = true;
    // Maintenance can put off the fencing for a failed operation for any time.
    const bool is_for_operation = is_failed_operation(event.get("cause_kind")) || ordered_off_.contains(target);
    if (--(is_for_operation && expired_ > 0 ? expired_ : allowed_) < 0)
      violated(now, formatted("n{} fences once more than there were faults", event.node));
  }

 private:
  /// No node is fenced for these. Not so a device that is slow or hangs: its order may strike when all is well again.
  static bool is_harmless(std::string_view kind) {
    static const std::set<std::string_view> kinds{"clock-step",    "clock-strobe", "duplicate",     "false-notice",
                                                  "disk-full",     "disk-slow",    "blind-monitor", "probe-slow",
                                                  "flap-one-link", "run-full",     "sbd-ends"};
    const bool strikes = kind == "fence-race" || kind == "fence-slow" || kind == "fence-hang";
    return kinds.contains(kind) || (kind.starts_with("fence-") && !strikes);
  }
  /// These are many faults: as long as they last they strike again, also a node that has just come back.
  static bool strikes_again(std::string_view kind) {
    static const std::set<std::string_view> kinds{"flap",         "packet-loss",  "stop-fail",  "agent-fail",
                                                  "agent-hang",   "probe-fail",   "kill-agent", "memory-short",
                                                  "no-processes", "agent-broken", "lose-large"};
    return kinds.contains(kind);
  }

  /// Earlier faults allow no more fencings once both nodes have been members without a fault for settled_after.
  void expire(Duration now, const TraceEvent& event) {
    if (whole_.size() == 2 && now - disturbed_until_ > settled_after && allowed_ > 0)
      expired_ += std::exchange(allowed_, 0);
    if (event.kind == TraceKind::view && event.text.contains("members")) {
      whole_.erase(event.node);
      if (split(event.get("members"), ',').size() == 2) whole_.insert(event.node);
    }
    if (event.kind == TraceKind::power_off) whole_.clear();
    // A shutdown waits for minutes for a stop that is held up, and only then leaves its resources behind.
    if (event.kind == TraceKind::power_off && event.get("why") == "shutdown" && expired_ > 0) {
      --expired_;
      ++allowed_;
    }
    if (event.kind == TraceKind::fault) disturbed_until_ = std::max(disturbed_until_, fault_end(now, event));
    // After a split, DLM keeps asking for a fencing, which maintenance mode can postpone without limit.
    const bool asked =
        event.kind == TraceKind::admin_req && (event.get("what") == "fence" || event.get("what") == "dlm");
    if (asked || event.kind == TraceKind::view || event.kind == TraceKind::fence_dispatch)
      disturbed_until_ = std::max(disturbed_until_, now);
  }

  void fault(Duration now, const TraceEvent& event) {
    const std::string_view kind = event.get("fault");
    if (kind == "phase") {
      faults_are_told_ = true;
      if (event.get("target") == "heal") return;
      expired_ = 0;
      allowed_ = event.get("target") == "set-up" ? 0 : 1;  // an experiment
      return;
    }
    if (kind == "lone-start") {
      alone_.insert(event.boot);
      return;
    }
    // A delayed fault allows one fencing only when the trace reports its effect.
    if (!is_harmless(kind) && !is_delayed_fault(kind)) ++allowed_;
    if (kind == "lie") ++allowed_;  // who was called off may fence back, and is lost once more when he hears of it (S6)
    if (strikes_again(kind)) striking_until_ = std::max(striking_until_, fault_end(now, event));
  }

  bool faults_are_told_ = false;                   ///< not in the trace of a lab
  static constexpr Duration settled_after = 120s;  ///< a hung device carries out its order within 100 s
  std::int64_t allowed_ = 0;
  std::int64_t expired_ = 0;
  std::set<NodeNumber> whole_;  ///< the nodes whose view contains both nodes
  Duration disturbed_until_{0};
  std::set<std::string> alone_;  ///< boots that have asked for quorum without their peer
  /// Boots with an order for a failed operation. One that is cancelled too late strikes, and is confirmed as a loss.
  std::set<std::string> ordered_off_;
  bool may_fence_back_ = false;
  Duration striking_until_{-1};
};

}  // namespace

void add_loop_checkers(Checkers& all) {
  all.push_back(std::make_unique<NoLoop>());
  all.push_back(std::make_unique<OnePerFault>());
}

}  // namespace duet::checker
