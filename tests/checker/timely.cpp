// SPDX-License-Identifier: Apache-2.0
// L9: a fencing is dispatched 0.2 s after it is due, at the latest, whatever else goes on. Due is: the cause, and the
// delay of this node; at once when every device that is asked for the power state says off and is trusted; after a
// failure the back-off of L5. A cause that is dropped and raised again counts from its first time, unless something has
// happened meanwhile that can take a cause away. After the back-off a node may wait once for its next slot, at most
// as long as from the loss to the first slot of its id.
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "tests/checker/checkers.hpp"

namespace duet::checker {

namespace {

constexpr Duration bound = 200ms;
constexpr Duration question = 1s;       // the longest wait for one answer about the power state, protocol.md 7
constexpr Duration agent_exits = 1ms;   // after the device's answer; the limit of a question includes it
constexpr Duration backoff_first = 1s;  // L5
constexpr Duration backoff_max = 60s;
constexpr Duration reconnected = 500ms;  // an agent can be run again so long after execd's start
constexpr Duration caught_up = 1s;       // what a troubled link has held up has come
constexpr Duration token_missed = 3s;    // by then a node has noticed that its own ticks do not come back
constexpr int replaced_max = 3;

class Timely final : public Checker {
 public:
  explicit Timely(const ClusterModel& model) : Checker{"L9"}, model_{model} {}

  [[nodiscard]] bool wants_digests() const override { return true; }
  void on(Duration now, const TraceEvent& event) override {
    for (auto& [node, self] : nodes_) overdue(now, node, self);
    if (event.node == 0) {
      // As good as asleep; or it knows nothing of the other one, and a wait begins anew.
      const bool stalled = event.get("fault") == "stall-duetd" || event.get("fault") == "stall-corosync";
      if (stalled) stall(now, event, nodes_[event.get("target") == "n2" ? 2 : 1]);
      const bool holds_token = event.get("fault") == "cut-one-way" || event.get("fault") == "stall-corosync";
      if (event.get("target") == "link" || holds_token) {
        link_troubled_ = std::max(link_troubled_, fault_end(now, event) + caught_up);
      }
      return;
    }
    // The token goes with a machine. One that boots quickly is in the next ring, and no view tells of it.
    if (event.kind == TraceKind::power_off) link_troubled_ = std::max(link_troubled_, now + token_missed);
    if (event.kind == TraceKind::resume) link_troubled_ = std::max(link_troubled_, now + caught_up);
    Node& self = nodes_[event.node];
    switch (event.kind) {
      case TraceKind::fence_cause:
        if (event.get("cause_kind") == "dlm") replace_dlm_survivor(nodes_[3 - event.node]);
        return raised(now, event, self);
      case TraceKind::fence_dispatch:
        return dispatched(now, event, self);
      case TraceKind::fence_delay:
        return postponed(now, event, self);
      case TraceKind::dev_result:
        return answered(now, event, self);
      case TraceKind::fence_done:
        return done(now, event, self);
      case TraceKind::fence_cancel:
        self.dropped = std::exchange(self.request, std::nullopt);
        if (self.dropped && self.dropped->held_up) self.dropped.reset();
        // The token is lost, for too short a time to change the view: not even its own messages come back (S5).
        if (self.ring_of_two && (now <= link_troubled_ || model_.node(3 - event.node).paused)) self.dropped.reset();
        if (now <= self.stalled_until) self.dropped.reset();
        return;
      case TraceKind::config:
        // A change may cancel a fencing and raise it anew, but one that goes on stays due.
        for (auto& [node, each] : nodes_) {
          each.dropped.reset();
          if (each.request) each.request->held_up = true;
        }
        return;
      default:
        return other(now, event, self);
    }
  }

 private:
  struct Request {
    std::string key;  ///< target's boot and kind of cause
    NodeNumber target = 0;
    Duration raised{0};
    Duration first_window{0};
    std::optional<Duration> due;  ///< nullopt: an agent runs
    std::set<std::string> off;    ///< devices that said so, before the first dispatch
    std::size_t asked = 0;
    bool for_a_failure = false;  ///< of an operation: a failed stop, or on-fail=fence
    bool begun = false;
    bool held_up = false;  ///< duet-execd was lost, or the configuration or survivor changed; the wait may restart
    Duration backoff{backoff_first};
    bool may_await_slot = false;
  };
  struct Node {
    std::optional<Request> request;
    std::optional<Request> dropped;  ///< cancelled, and nothing has happened since that explains it
    bool execd = true;
    bool ring_of_two = false;
    int replaced = 0;  ///< as the survivor of a split of DLM, since the last dispatch
    Duration stalled_until{-1};
    void forget() {
      request.reset();
      dropped.reset();
    }
  };

  /// What corosync had told before may still arrive, and be a cause. That the own messages were late shows afterwards.
  static void stall(Duration now, const TraceEvent& event, Node& self) {
    self.forget();
    self.stalled_until = std::max(self.stalled_until, fault_end(now, event) + bound);
  }

  /// The survivor of a split of DLM depends on the nodes' fitness. A former one waits anew if it is chosen again.
  /// The limit catches two nodes that keep passing the task to each other.
  static void replace_dlm_survivor(Node& former) {
    const auto& wait = former.request ? former.request : former.dropped;
    if (!wait || !wait->key.ends_with("/dlm") || ++former.replaced > replaced_max) return;
    former.dropped.reset();
    if (former.request) former.request->held_up = true;
  }

  /// The target may begin its probe before the fencing node has applied the cleanup that ordered it.
  static void take_failure_back(Node& fencer) {
    if (fencer.dropped && fencer.dropped->for_a_failure) fencer.dropped.reset();
    if (fencer.request && fencer.request->for_a_failure) fencer.request->held_up = true;
  }

  void overdue(Duration now, NodeNumber node, Node& self) {
    if (!self.request || !self.request->due || !self.execd || now <= *self.request->due + bound) return;
    violated(now, fmt::format("n{} has not fenced n{}, due {:.3f} s ago", node, self.request->target,
                              static_cast<double>((now - *self.request->due).count()) / 1e9));
    self.request->due.reset();
  }

  void raised(Duration now, const TraceEvent& event, Node& self) {
    Request request;
    request.raised = now;
    request.key = fmt::format("{}/{}", event.get("target_boot"), event.get("cause_kind"));
    request.for_a_failure = is_failed_operation(event.get("cause_kind"));
    request.target = static_cast<NodeNumber>(number(event, "target"));
    request.asked = number(event, "asked");
    const Duration delay = std::chrono::milliseconds{number(event, "delay_ms")};
    const Duration questions = question * static_cast<std::int64_t>(request.asked);
    request.first_window = now + delay;
    request.due = now + std::max(delay, questions);
    if (event.get("trusts_off") == "no") request.asked = 0;
    const bool again = self.dropped && self.dropped->key == request.key && self.dropped->due;
    if (again) request.due = std::min(*request.due, *self.dropped->due);
    self.dropped.reset();
    self.request = std::move(request);
  }

  void dispatched(Duration now, const TraceEvent& event, Node& self) {
    if (!self.request) return;
    Request& request = *self.request;
    if (request.due) {
      evaluated();
      if (now > *request.due + bound) {
        violated(now, fmt::format("n{} fences n{} {:.3f} s after it is due", event.node, request.target,
                                  static_cast<double>((now - *request.due).count()) / 1e9));
      }
    }
    request.due.reset();
    request.begun = true;
    self.replaced = 0;
  }

  static void postponed(Duration now, const TraceEvent& event, Node& self) {
    if (!self.request || !self.request->due || !event.text.contains("slot_ms")) return;
    if (!std::exchange(self.request->may_await_slot, false)) return;
    // An "off" lets the first attempt precede the first window, which is far away after a crash of duetd.
    const Duration latest =
        std::max(now + std::chrono::milliseconds{number(event, "longest_ms")}, self.request->first_window);
    self.request->due = std::min(now + std::chrono::milliseconds{number(event, "slot_ms")}, latest);
  }

  /// Before the first dispatch only status is asked. An answer to an agent that was killed by then, or to a question of
  /// an earlier request, reaches nobody.
  void answered(Duration now, const TraceEvent& event, Node& self) {
    if (!self.request || self.request->begun || !self.request->due || event.get("action") != "status") return;
    Request& request = *self.request;
    const Duration took = std::chrono::milliseconds{number(event, "took_ms")};
    if (took + agent_exits >= question || now - took < request.raised) return;
    if (event.get("rc") != "2" || event.get("exact") == "no") return request.off.clear();
    request.off.insert(std::string{event.get("device")});
    if (request.asked != 0 && request.off.size() >= request.asked) request.due = std::min(*request.due, now);
  }

  void done(Duration now, const TraceEvent& event, Node& self) {
    if (event.get("result") == "ok") return self.forget();
    if (!self.request) return;
    self.request->begun = self.request->may_await_slot = true;
    self.request->due = now + self.request->backoff;
    self.request->backoff = std::min(self.request->backoff * 2, backoff_max);
  }

  /// What takes a cause away, or forbids to act on it for a while.
  void other(Duration now, const TraceEvent& event, Node& self) {
    const bool execd = event.get("process") == "duet-execd";
    switch (event.kind) {
      case TraceKind::proc_exit:
      case TraceKind::proc_start:
        if (!execd) return self.forget();
        self.execd = event.kind == TraceKind::proc_start;
        if (self.request && !self.request->begun) self.request->held_up = true;
        if (self.request && self.request->begun) self.request->may_await_slot = true;  // it may have missed one
        if (self.request && self.request->due) self.request->due = std::max(*self.request->due, now + reconnected);
        return;
      case TraceKind::boot:
        self = Node{};
        return;
      case TraceKind::power_off:
      case TraceKind::pause:
      case TraceKind::resume:
      case TraceKind::evidence:
      case TraceKind::clean_leave:
      case TraceKind::self_fence:
        return self.forget();
      case TraceKind::view:
        if (event.text.contains("corosync")) self.ring_of_two = split(event.get("corosync"), ',').size() > 1;
        if (sees_other(event)) return self.forget();
        self.dropped.reset();  // until the ring was formed anew nothing came back: a wait begins anew
        return;
      case TraceKind::admin_req:  // a cleanup takes a failed stop back; a request to fence ends by itself
        if (event.get("what") == "dlm") return;
        for (auto& [node, each] : nodes_) each.dropped.reset();
        return;
      case TraceKind::op_begin:  // and so does the probe that follows it
        if (event.get("action") != "probe") return;
        return take_failure_back(nodes_[3 - event.node]);
      case TraceKind::admin_resp:  // his word has taken the cause away, until the disk refused it
        if (event.get("what") == "confirm") self.dropped.reset();
        return;
      case TraceKind::join:
        self.dropped.reset();
        return;
      default:
        return;
    }
  }

  /// The other one is back, or this node is no longer in charge.
  [[nodiscard]] static bool sees_other(const TraceEvent& event) {
    if (event.get("quorate") == "no") return true;
    const bool closed = event.text.contains("members") && event.get("members").empty();
    return closed || split(event.get("members"), ',').size() > 1 || split(event.get("corosync"), ',').size() > 1;
  }

  const ClusterModel& model_;
  std::map<NodeNumber, Node> nodes_;
  Duration link_troubled_{0};  ///< until when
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
      violated(now, fmt::format("n{} has failed to fence {} times in 10 s", event.node, times.size()));
  }

 private:
  static constexpr Duration window = 10s;
  static constexpr std::size_t most = 7;
  std::map<NodeNumber, std::vector<Duration>> failures_;
};

}  // namespace

void add_timely_checker(Checkers& all, const ClusterModel& model) {
  all.push_back(std::make_unique<Timely>(model));
  all.push_back(std::make_unique<BackOff>());
}

}  // namespace duet::checker
