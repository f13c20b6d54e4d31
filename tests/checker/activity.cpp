// SPDX-License-Identifier: Apache-2.0
// S1a: never up on two nodes. S1b: each start is justified by the may-run set as one can derive it from the trace.
// S24: the same for promotions and the may-be-promoted set. The instances of a clone may be up on both nodes.
// S2: after a failed stop nothing starts before there is evidence.

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"

namespace duet::checker {

namespace {

class TruthOverlap final : public Checker {
 public:
  explicit TruthOverlap(const ClusterModel& model) : Checker{"S1a"}, model_{model} {}

  void on(Duration now, const TraceEvent& event) override {
    if (event.kind == TraceKind::config && event.get("stonith") == "no") fencing_off_ = true;
    if (event.kind != TraceKind::truth_up || model_.is_cloned(std::string{event.get("resource")})) return;
    evaluated();
    const bool twice = model_.is_up(std::string{event.get("resource")}, 3 - event.node);
    const bool lied = model_.lied_about(model_.node(1).boot) || model_.lied_about(model_.node(2).boot);
    if (model_.is_taken_over(std::string{event.get("resource")})) return;  // S26
    if (twice && !fencing_off_ && !lied) violated(now, formatted("{} is up on n1 and n2", event.get("resource")));
  }

 private:
  const ClusterModel& model_;
  bool fencing_off_ = false;  ///< S18: once the administrator has done without fencing, doubles are not excluded
};

/// What only one node may have: a resource that is not cloned, or the promoted role.
struct Exclusive {
  const char* invariant;
  std::string_view action;  ///< that takes it
  std::string_view code;    ///< of a probe that finds it held
  bool (*is_released)(const TraceEvent& result);
  bool (*applies)(const ClusterModel& model, const std::string& resource);
};

constexpr Exclusive running{"S1b", "start", "0", says_stopped,
                            [](const ClusterModel& model, const std::string& id) { return !model.is_cloned(id); }};
constexpr Exclusive promoted{
    "S24", "promote", "8", says_unpromoted,
    [](const ClusterModel& model, const std::string& id) { return model.is_promoted_once(id); }};

class JustifiedStart final : public Checker {
 public:
  JustifiedStart(const ClusterModel& model, const Exclusive& what)
      : Checker{what.invariant}, model_{model}, what_{what} {}

  [[nodiscard]] bool needs_clones() const override { return &what_ == &promoted; }

  void on(Duration now, const TraceEvent& event) override {
    if (&what_ == &running) follow_migration(now, event);
    switch (event.kind) {
      case TraceKind::msg_send:
      case TraceKind::msg_recv:
        return on_message(now, event);
      case TraceKind::msg_reject:
        return rejected(now, event);
      case TraceKind::join:  // not when it comes: a repeated one is refused
        if (event.get("step") == "snapshot") known_[event.node] = known_[3 - event.node];
        return;
      case TraceKind::proc_start:
        if (event.get("process") == "duetd") return new_life(event.node);
        return;
      case TraceKind::op_begin:
        if (event.get("action") != what_.action) return;
        check(now, event);
        sent_.erase({event.node, OpNumber::parse(event.get("op"))});
        return ordered(known_[event.node], event, event.node, event.boot);
      case TraceKind::op_end:
        return result(known_[event.node], event, event.node, event.boot, event.get("op"));
      default:
        return;
    }
  }

 private:
  struct MayRun {
    std::string boot;
    OpNumber since;                      ///< highest start order
    std::optional<std::string> stopped;  ///< boot in which it is known to be stopped
    std::optional<std::string> before;   ///< `stopped` before that order, in case it is never begun
  };
  using Knowledge = std::map<std::pair<std::string, NodeNumber>, MayRun>;

  /// What the delivery at hand changed, in case the node refuses the message (an older epoch: the order is void).
  struct Undo {
    Duration at{-1};
    std::string sender;
    std::pair<std::string, NodeNumber> key;
    MayRun before;
  };

  /// migrate_to needs what a start needs. Whatever its target was known to be until it ended does not count after
  /// that. migrate_from needs no evidence, but the last word of the other node must be that it has handed over.
  void follow_migration(Duration now, const TraceEvent& event) {
    const std::string_view action = event.get("action");
    const Place here{event.get("resource"), event.node};
    const Place there{here.first, 3 - event.node};
    const bool is_outcome = number(event, "interval_ms") == 0 && event.get("status") != "voided";
    const bool hands_over = action == "migrate_to" && event.get("status") == "done" && event.get("rc") == "0";
    const bool orders = event.get("body") == "order" && action == "migrate_from";
    const bool is_target = number(event, "target") == event.node;
    if (event.kind == TraceKind::op_end && is_outcome) {
      has_sent_[here] = hands_over;
      // That the source has nothing left does not contradict an earlier order that has not begun yet.
      const bool is_empty = event.get("status") == "done" && ((action == "probe" && event.get("rc") == "7") ||
                                                              (action == "stop" && event.get("rc") == "0"));
      if (!is_empty) valid_order_.erase(there);
    }
    if (event.kind == TraceKind::msg_send && orders && (is_target ? handed_over_[here] : has_sent_[here])) {
      valid_order_[is_target ? here : there] = event.get("op");
    }
    if (event.kind == TraceKind::msg_recv && number(event, "sender") != event.node) {
      if (event.get("body") == "op_result" && is_outcome) handed_over_[here] = hands_over;
      // As with a start: a source that gives the order knows first-hand, also when its result could not be read here.
      if (orders && is_target) handed_over_[here] = has_sent_[there];
    }
    if (action == "migrate_to" && (event.kind == TraceKind::op_begin || event.kind == TraceKind::op_end)) {
      if (event.kind == TraceKind::op_begin) check(now, event);
      MayRun& target = known_[event.node][there];
      target.stopped = target.before = std::nullopt;
    }
    if (action != "migrate_from" || event.kind != TraceKind::op_begin) return;
    const auto order = valid_order_.extract(here);
    if (!handed_over_[here] && (!order || order.mapped() != event.get("op"))) {
      violated(now, formatted("n{} takes up {}, which the other node has not handed over", event.node, here.first));
    }
    ordered(known_[event.node], event, event.node, event.boot);
  }

  /// Its operation numbers may begin anew: results of this life count whatever their number. What it ran it may still
  /// run; what was known to be stopped in this boot stays so, for no order to start it was given since.
  void new_life(NodeNumber node) {
    for (auto& [observer, known] : known_) {
      for (auto& [key, may] : known) {
        if (key.second != node) continue;
        may.since = OpNumber{};
      }
    }
  }

  void remember(Duration now, const TraceEvent& event, NodeNumber about) {
    const std::pair key{std::string{event.get("resource")}, about};
    const OpNumber op = OpNumber::parse(event.get("op"));
    const auto sent = sent_.find({event.node, op});
    undo_[event.node] =
        Undo{now, std::string{event.get("sender")}, key, sent == sent_.end() ? known_[event.node][key] : sent->second};
    sent_.erase({event.node, op});
  }
  void rejected(Duration now, const TraceEvent& event) {
    Undo& undo = undo_[event.node];
    if (undo.at != now || undo.sender != event.get("from") || event.get("of") != "operation") return;
    known_[event.node][undo.key] = undo.before;
    undo.at = Duration{-1};
  }

  /// An order to itself that a node has not got within its epoch is void, and it knows first-hand (replication.md 4).
  void forget_lost_order(const TraceEvent& next) {
    MayRun& own = known_[next.node][{std::string{next.get("resource")}, next.node}];
    const auto sent = sent_.find({next.node, own.since});
    if (sent == sent_.end() || own.since.epoch >= OpNumber::parse(next.get("op")).epoch) return;
    if (!own.stopped) own.stopped = own.before;
    sent_.erase(sent);
  }

  void on_message(Duration now, const TraceEvent& event) {
    const std::string_view body = event.get("body");
    const auto about = static_cast<NodeNumber>(number(event, body == "order" ? "target" : "sender"));
    if (event.kind == TraceKind::msg_recv) remember(now, event, about);
    if (body == "order" && event.get("action") == what_.action) {
      const auto target = static_cast<NodeNumber>(number(event, "target"));
      if (event.kind == TraceKind::msg_send) {  // counts from here on, until it is delivered and refused
        forget_lost_order(event);
        sent_[{event.node, OpNumber::parse(event.get("op"))}] =
            known_[event.node][{std::string{event.get("resource")}, target}];
      }
      ordered(known_[event.node], event, target, model_.node(target).boot);
    }
    if (event.kind == TraceKind::msg_send) return;
    const auto sender = static_cast<NodeNumber>(number(event, "sender"));
    // Who orders a start knows first-hand what runs on itself, also when its own result could not be read here.
    if (body == "order" && event.get("action") == what_.action && sender != event.node) {
      const std::pair itself{std::string{event.get("resource")}, sender};
      if (known_[sender][itself].stopped) known_[event.node][itself] = known_[sender][itself];
    }
    if (body == "op_result") {
      result(known_[event.node], event, sender, std::string{event.get("sender_boot")}, event.get("highest"));
    }
  }

  static void ordered(Knowledge& known, const TraceEvent& event, NodeNumber target, const std::string& boot) {
    MayRun& may = known[{std::string{event.get("resource")}, target}];
    const OpNumber op = OpNumber::parse(event.get("op"));
    if (may.boot == boot && op <= may.since) return;
    if (may.stopped) may.before = std::exchange(may.stopped, std::nullopt);
    may.boot = boot;
    may.since = op;
  }

  void result(Knowledge& known, const TraceEvent& event, NodeNumber node, const std::string& boot,
              std::string_view highest_text) const {
    if (number(event, "interval_ms") != 0) return;
    MayRun& may = known[{std::string{event.get("resource")}, node}];
    const OpNumber highest = OpNumber::parse(highest_text);
    if (may.boot != boot) may = MayRun{};  // what an older boot was ordered to do says nothing about this one
    if (highest < may.since) return;
    if (event.get("status") == "voided") {
      if (event.get("action") == what_.action && !may.stopped) may.stopped = may.before;
    } else if (what_.is_released(event)) {
      may.stopped = boot;
    } else if (event.get("action") == what_.action || event.get("rc") == what_.code) {
      may.stopped = may.before = std::nullopt;
    }
    may.boot = boot;
  }

  void check(Duration now, const TraceEvent& event) {
    const std::string resource{event.get("resource")};
    if (!what_.applies(model_, resource)) return;
    if (event.get("action") == "start" && model_.may_take_over(event.node, resource)) return;  // S26 judges it
    evaluated();
    for (const auto& [other, node] : model_.nodes()) {
      if (other == event.node) continue;
      const auto may = known_[event.node].find({resource, other});
      for (const std::string& boot : node.boots) {
        const bool was_in = model_.recorded(event.node, other).contains(boot);
        const bool known_stopped = may != known_[event.node].end() && may->second.stopped == boot;
        if (!was_in || known_stopped || model_.excluded(event.node, other, boot, resource)) continue;
        return violated(
            now, formatted("n{} {}s {} ({}), but boot {} of n{} may run it: neither stopped nor excluded", event.node,
                           what_.action, resource, event.get("op"), model_.age(other, boot), other));
      }
    }
  }

  const ClusterModel& model_;
  const Exclusive& what_;
  std::map<NodeNumber, Knowledge> known_;
  std::map<NodeNumber, Undo> undo_;
  std::map<Place, bool> handed_over_;                       ///< by the node that has heard of it
  std::map<Place, std::string> valid_order_;                ///< by the target: a migrate_from that has not begun yet
  std::map<Place, bool> has_sent_;                          ///< by the source: its last operation handed it over
  std::map<std::pair<NodeNumber, OpNumber>, MayRun> sent_;  ///< own orders on their way: what was known before
};

class FailedStop final : public Checker {
 public:
  explicit FailedStop(const ClusterModel& model) : Checker{"S2"}, model_{model} {}

  void on(Duration now, const TraceEvent& event) override {
    if (event.kind == TraceKind::exec_end) {
      const Key key{std::string{event.get("resource")}, event.node, event.boot};
      if (says_stopped(event)) {
        failed_.erase(key);
        untold_.erase(key);
      } else if (event.get("action") == "stop" && event.get("status") != "voided") {
        if (failed_.insert(key).second && other_cannot_know(std::get<0>(key), event.node)) untold_.insert(key);
      }
    }
    if (event.kind == TraceKind::evidence && event.get("evidence_kind") == "off") {
      taken_for_down_.emplace(event.get("target_boot"));
    }
    if (event.kind == TraceKind::msg_recv && event.get("body") == "join_report" &&
        number(event, "sender") != event.node) {
      untold_.clear();
      taken_for_down_.erase(event.boot);
    }
    if (event.kind != TraceKind::op_begin || event.get("action") != "start") return;
    evaluated();
    for (const auto& [resource, node, boot] : failed_) {
      if (resource != event.get("resource") || (node != event.node && model_.is_cloned(resource))) continue;
      // A boot that never joined here has no part in anything (E7), as for S1b.
      if (node != event.node && !model_.recorded(event.node, node).contains(boot)) continue;
      if (node != event.node && model_.may_take_over(event.node, resource)) continue;  // S26
      if (node != event.node && untold_.contains({resource, node, boot})) continue;
      const bool excused =
          node == event.node ? model_.node(node).boot != boot : model_.excluded(event.node, node, boot, resource);
      if (!excused) {
        return violated(now, formatted("n{} starts {} after its stop failed on n{}", event.node, resource, node));
      }
    }
  }

 private:
  /// Behind a cut, the other node need not reckon with a stop where the resource does not run; nor where it is wrongly
  /// taken for down (S18, F35): anything may have been started there since. S1b judges it by what it knows.
  [[nodiscard]] bool other_cannot_know(const std::string& resource, NodeNumber node) const {
    const NodeNumber other = 3 - node;
    if (model_.node(node).view.contains(other)) return false;
    const std::string& boot = model_.node(other).boot;
    return taken_for_down_.contains(boot) || model_.lied_about(boot) || !model_.is_up(resource, node);
  }

  using Key = std::tuple<std::string, NodeNumber, std::string>;
  const ClusterModel& model_;
  std::set<Key> failed_;
  std::set<Key> untold_;                  ///< of those: the other node cannot know, until they meet
  std::set<std::string> taken_for_down_;  ///< boots, with fencing off; also if a damaged store has forgotten it
};

}  // namespace

void add_activity_checkers(Checkers& all, const ClusterModel& model) {
  all.push_back(std::make_unique<TruthOverlap>(model));
  all.push_back(std::make_unique<JustifiedStart>(model, running));
  all.push_back(std::make_unique<JustifiedStart>(model, promoted));
  all.push_back(std::make_unique<FailedStop>(model));
}

}  // namespace duet::checker
