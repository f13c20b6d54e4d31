// SPDX-License-Identifier: Apache-2.0
// S9: one operation at a time, in order, once. S10: probe first. S12: fresh decisions. S16: equal states.

#include <algorithm>
#include <iterator>
#include <optional>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"

namespace duet::checker {

namespace {

constexpr Duration fresh = 1s;           // replication.md 3
constexpr Duration order_of_days = 1ms;  // order and begin are recorded by two clocks of one node

class OneAtATime final : public Checker {
 public:
  OneAtATime() : Checker{"S9"} {}

  void on(Duration now, const TraceEvent& event) override {
    if (event.kind == TraceKind::boot) {
      std::erase_if(open_, [&](const auto& entry) { return entry.first.first == event.node; });
      std::erase_if(newest_, [&](const auto& entry) { return entry.first.first == event.node; });
    }
    if (event.kind == TraceKind::proc_start && event.get("process") == "duetd") {  // a new life decides anew
      std::erase_if(newest_, [&](const auto& entry) { return entry.first.first == event.node; });
      const auto here = [&](const Execution& entry) { return std::get<0>(entry) == event.node; };
      std::copy_if(begun_.begin(), begun_.end(), std::inserter(earlier_, earlier_.end()), here);
      std::erase_if(begun_, here);
    }
    decided_anew(event);
    if (event.kind == TraceKind::exec_end) open_.erase({event.node, std::string{event.get("resource")}});
    if (event.kind != TraceKind::exec_begin) return;
    evaluated();
    const Key key{event.node, std::string{event.get("resource")}};
    const auto [other, free] = open_.emplace(key, formatted("{} {}", event.get("action"), event.get("op")));
    if (!free) {
      return violated(now, formatted("n{} begins {} of {} ({}) while {} runs", event.node, event.get("action"),
                                     key.second, event.get("op"), other->second));
    }
    const OpNumber op = OpNumber::parse(event.get("op"));
    if (!op.valid()) return;
    const Execution execution{event.node, event.boot, op};
    if (!begun_.insert(execution).second || earlier_.contains(execution)) {
      return violated(now, formatted("n{} executes {} twice", event.node, event.get("op")));
    }
    OpNumber& newest = newest_[key];
    if (op < newest)
      violated(now, formatted("n{} begins {} of {} after a later one", event.node, event.get("op"), key.second));
    newest = op;
  }

 private:
  using Key = std::pair<NodeNumber, std::string>;
  using Execution = std::tuple<NodeNumber, std::string, OpNumber>;  ///< node, boot, operation

  /// When both duetds are new their numbers may begin anew: another order then, not the old one once more.
  void decided_anew(const TraceEvent& event) {
    const bool given = event.kind == TraceKind::msg_send && event.get("body") == "order";
    const bool alone = event.kind == TraceKind::op_begin && event.get("mode") != "normal";
    if (earlier_.empty() || (!given && !alone)) return;
    const OpNumber op = OpNumber::parse(event.get("op"));
    std::erase_if(earlier_, [&](const Execution& entry) { return std::get<2>(entry) == op; });
  }

  std::map<Key, std::string> open_;
  std::map<Key, OpNumber> newest_;
  std::set<Execution> begun_;    ///< in this life of duetd
  std::set<Execution> earlier_;  ///< in those before
};

class ProbeFirst final : public Checker {
 public:
  ProbeFirst() : Checker{"S10"} {}

  void on(Duration now, const TraceEvent& event) override {
    const std::string resource{event.get("resource")};
    if (event.kind == TraceKind::proc_start && event.get("process") == "duetd") probed_[event.node].clear();
    if (event.kind == TraceKind::op_end && event.get("action") == "probe" && event.get("status") != "voided") {
      probed_[event.node].insert(resource);
    }
    if (event.kind != TraceKind::op_begin) return;
    if (!changes_resource(event)) return;
    evaluated();
    if (!probed_[event.node].contains(resource)) {
      violated(now, formatted("n{} begins {} of {} before a probe since its daemon started", event.node,
                              event.get("action"), resource));
    }
  }

 private:
  std::map<NodeNumber, std::set<std::string>> probed_;
};

class FreshDecision final : public Checker {
 public:
  explicit FreshDecision(const ClusterModel& model) : Checker{"S12"}, model_{model} {}

  [[nodiscard]] bool wants_digests() const override { return true; }
  void on(Duration now, const TraceEvent& event) override {
    if (event.kind == TraceKind::pause) paused_[event.node].first = now;
    if (event.kind == TraceKind::resume) paused_[event.node].second = now;
    if (event.kind == TraceKind::msg_send && event.get("body") == "order") {
      sent_[std::string{event.get("op")}] = {now, static_cast<NodeNumber>(number(event, "target"))};
    }
    if (event.kind == TraceKind::proc_start && event.get("process") == "duetd") {
      std::erase_if(orders_, [&](const auto& order) { return order.first.first == event.node; });
    }
    if (event.kind == TraceKind::msg_recv && event.get("body") == "order") {  // the first time counts (F10)
      orders_.try_emplace({event.node, std::string{event.get("op")}}, Delivery{now, model_.node(event.node).views});
    }
    never_decided(now);
    if (event.kind == TraceKind::proc_exit) {
      std::erase_if(undecided_, [&](const auto& run) { return run.first.first == event.node; });
    }
    if (!acquires(event) && event.get("action") != "migrate_to") return;
    if (event.kind == TraceKind::op_begin) decided(now, event);
    if (event.kind == TraceKind::exec_begin) begun(now, event);
  }

 private:
  struct Delivery {
    Duration at{0};
    std::uint64_t views = 0;
  };
  void decided(Duration now, const TraceEvent& event) {
    evaluated();
    decided_[run_key(event)] = now;
    undecided_.erase({event.node, std::string{event.get("run")}});
    const auto wrong = [&](std::string_view what) {
      violated(now, formatted("n{} begins start of {} ({}, {}): {}", event.node, event.get("resource"), event.get("op"),
                              event.get("mode"), what));
    };
    if (event.get("mode") == "normal") {
      const auto order = orders_.find({event.node, std::string{event.get("op")}});
      if (order == orders_.end()) return wrong("its order was never delivered here");
      if (now - order->second.at > fresh + order_of_days) return wrong("its order is older than 1 s");
      if (order->second.views != model_.node(event.node).views) return wrong("its order came in an older view");
      if (given_before_pause(event)) return wrong("its order is from before the node was paused");
    } else if (event.get("mode") == "solo") {
      for (const auto& [other, node] : model_.nodes()) {
        if (other == event.node) continue;
        for (const std::string& boot : model_.recorded(event.node, other)) {
          if (!model_.excluded(event.node, other, boot, std::string{event.get("resource")}))
            return wrong("solo without evidence against the peer");
        }
      }
    } else if (event.get("mode") != "inplace") {
      wrong("no such mode");
    }
  }
  /// Sent while the node slept for more than a second, or before: what it was decided from may long be over.
  [[nodiscard]] bool given_before_pause(const TraceEvent& event) const {
    const auto pause = paused_.find(event.node);
    const auto sent = sent_.find(std::string{event.get("op")});
    if (pause == paused_.end() || sent == sent_.end() || sent->second.second != event.node) return false;
    const auto& [from, to] = pause->second;
    return to - from > fresh && sent->second.first <= to;
  }
  void begun(Duration now, const TraceEvent& event) {
    evaluated();
    const auto decision = decided_.find(run_key(event));
    if (decision == decided_.end()) {
      if (event.get("op").empty()) return;  // by the hand of an administrator: debug-start
      undecided_[{event.node, std::string{event.get("run")}}] = now;
    } else if (now - decision->second > fresh + order_of_days) {
      violated(now, formatted("n{} executes start of {} more than 1 s after its decision", event.node,
                              event.get("resource")));
    }
  }
  /// Two processes of a real node write down when a start was decided and when it began: a moment apart.
  void never_decided(Duration now) {
    for (const auto& [run, at] : undecided_) {
      if (now - at <= fresh) continue;
      violated(now, formatted("n{} executes a start (run {}) that it never decided", run.first, run.second));
      undecided_.erase(run);
      return;
    }
  }

  const ClusterModel& model_;
  std::map<std::pair<NodeNumber, std::string>, Delivery> orders_;
  std::map<std::string, Duration> decided_;                           ///< decision times by run_key()
  std::map<std::pair<NodeNumber, std::string>, Duration> undecided_;  ///< executed, its decision not seen yet
  std::map<NodeNumber, std::pair<Duration, Duration>> paused_;        ///< the last pause: from, to
  std::map<std::string, std::pair<Duration, NodeNumber>> sent_;       ///< by operation: when, to whom
};

class EqualStates final : public Checker {
 public:
  EqualStates() : Checker{"S16"} {}

  [[nodiscard]] bool wants_digests() const override { return true; }
  void on(Duration now, const TraceEvent& event) override {
    if (event.kind == TraceKind::msg_reject && event.text.contains("unreadable")) unreadable_ = now;
    judge_gap(now, event);
    follow_rings(now, event);
    if (event.kind != TraceKind::digest) return;
    const std::pair place{std::string{event.get("place")}, std::string{event.get("epoch")}};
    const auto [known, first] = digests_.try_emplace(place, Seen{event.node, std::string{event.get("digest")}, now});
    if (first || known->second.node == event.node) return;
    evaluated();
    // One node has missed what the other one has read: their ticks tell them, and one of them joins anew.
    const bool told = unreadable_ && now - *unreadable_ < noticed_within;
    if (known->second.text == event.get("digest")) {
      agreed_at_ = now;
    } else if (!told && !awaits_snapshot_) {
      const std::string text =
          formatted("shared states differ after message {} in epoch {}", place.first, place.second);
      const bool own = event.boot.starts_with(place.first.substr(0, place.first.find('.')));
      if (own && !gap_ && now - known->second.at > stall) gap_ = Seen{event.node, text, now};
      if (!own || !gap_ || gap_->node != event.node) violated(now, text);
    }
    digests_.erase(known);
  }

 private:
  struct Seen {
    NodeNumber node = 0;
    std::string text;
    Duration at{0};
  };

  /// A corosync that leaves a stalled ring first delivers its node's own messages from behind the one that it missed
  /// (A8). That is no common place of the stream, provided that the node gets nothing more until the loss of the
  /// peer. corosync reports that only when it has a new ring, and lost packets hold that up as well.
  void judge_gap(Duration now, const TraceEvent& event) {
    if (!gap_) return;
    const bool delivers = event.kind == TraceKind::digest && event.node == gap_->node;
    const bool late = now - gap_->at > (delivers ? last_delivery : view_follows);
    if (late) violated(now, gap_->text);
    const bool split = event.kind == TraceKind::view && event.node == gap_->node && event.get("reason") == "node_down";
    if (late || split) gap_.reset();
  }

  /// A stalled ring can end with a message that only its sender has received (A8). If the same two nodes form the next
  /// ring, their states differ until its snapshot.
  void follow_rings(Duration now, const TraceEvent& event) {
    const bool ring_of_two = event.kind == TraceKind::view && event.get("members").find(',') != std::string::npos;
    if (ring_of_two && agreed_at_ && now - *agreed_at_ > ticks_overdue) awaits_snapshot_ = true;
    if (event.kind == TraceKind::join && event.get("step") == "snapshot") awaits_snapshot_ = false;
  }

  static constexpr Duration ticks_overdue = 1500ms;
  static constexpr Duration stall = 1s;
  static constexpr Duration last_delivery = 500ms;
  static constexpr Duration view_follows = 30s;
  static constexpr Duration noticed_within = 10s;
  std::optional<Seen> gap_;
  std::optional<Duration> agreed_at_;
  bool awaits_snapshot_ = false;
  std::map<std::pair<std::string, std::string>, Seen> digests_;  ///< by place and epoch
  std::optional<Duration> unreadable_;
};

}  // namespace

void add_operation_checkers(Checkers& all, const ClusterModel& model) {
  all.push_back(std::make_unique<OneAtATime>());
  all.push_back(std::make_unique<ProbeFirst>());
  all.push_back(std::make_unique<FreshDecision>(model));
  all.push_back(std::make_unique<EqualStates>());
}

}  // namespace duet::checker
