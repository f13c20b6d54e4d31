// SPDX-License-Identifier: Apache-2.0
// S20: nothing relies on a record that is not on the disk. S3f: a damaged store is never taken for a good one. S3e: who
// has booted and neither met the other one nor proved that the other one is down starts nothing, and a clean leave
// outlasts that boot only by a true answer. S1b: never do both disks let their nodes start alone.

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"

namespace duet::checker {

namespace {

/// replication.md 10: after 2 s a fenced node counts as down without the disk.
constexpr Duration disk_patience = 1900ms;

class DurableFirst final : public Checker {
 public:
  explicit DurableFirst(const ClusterModel& model) : Checker{"S20"}, model_{model} {}

  void on(Duration now, const TraceEvent& event) override {
    switch (event.kind) {
      case TraceKind::store_load:
        if (event.text.contains("damaged")) lost_joins_[event.node].merge(std::exchange(disks_[event.node], {}).joins);
        return;
      case TraceKind::commit_durable:
        return durable(event);
      case TraceKind::fence_done:
        if (event.get("result") == "ok") fenced_[event.node] = now;
        return;
      case TraceKind::evidence:
        return relied_on(now, event);
      case TraceKind::join:
        if (event.get("step") == "hello") disks_[event.node].down.erase(std::string{event.get("member_boot")});
        if (event.get("step") == "joined") joined(now, event);
        return;
      case TraceKind::commit_ack:
        return alone(now, event);
      default:
        return;
    }
  }

 private:
  struct Disk {
    std::set<std::string> evidence;  ///< ids
    std::set<std::string> joins;     ///< "node/boot"
    std::set<std::string> down;      ///< boots that this node counts as down
    std::uint64_t solo = 0;          ///< the newest solo epoch
    bool broken = false;             ///< the last write was refused
  };

  void durable(const TraceEvent& event) {
    Disk& disk = disks_[event.node];
    disk.broken = false;
    if (event.get("step") == "failed") disk.broken = true;
    if (event.get("step") == "evidence") disk.evidence.insert(std::string{event.get("id")});
    if (event.get("step") == "join")
      disk.joins.insert(formatted("{}/{}", event.get("target"), event.get("target_boot")));
    if (event.get("step") == "solo") disk.solo = std::max(disk.solo, number(event, "solo_epoch"));
  }

  /// A newer boot speaks for itself (E4): nobody waits for the record of it.
  void relied_on(Duration now, const TraceEvent& event) {
    disks_[event.node].down.insert(std::string{event.get("target_boot")});
    if (event.get("evidence_kind") == "E4") return;
    evaluated();
    if (disks_[event.node].evidence.contains(std::string{event.get("id")})) return;
    const bool hopeless = disks_[event.node].broken || now - fenced_[event.node] >= disk_patience;
    const bool waited = event.get("evidence_kind") == "E3" && hopeless;
    if (!waited) violated(now, formatted("n{} relies on {} before it is durable", event.node, event.get("id")));
  }

  void joined(Duration now, const TraceEvent& event) {
    evaluated();
    const std::string join = formatted("{}/{}", event.get("member"), event.get("member_boot"));
    const NodeModel& self = model_.node(event.node);
    for (const NodeNumber node : {1U, 2U}) {
      const bool greeted = self.view.contains(node) && self.greeted.contains(node);
      const bool here = node == event.node || (greeted && !disks_[event.node].down.contains(self.greeted.at(node)));
      const bool lost_since = node != event.node && lost_joins_[node].contains(join);  // which this one cannot know
      if (here && !disks_[node].joins.contains(join) && !lost_since) {
        violated(now, formatted("n{} counts {} as joined, n{} has not recorded it", event.node, join, node));
      }
    }
  }

  void alone(Duration now, const TraceEvent& event) {
    if (event.get("mode") != "solo") return;
    evaluated();
    // What was prepared before is committed in its own, older epoch.
    if (disks_[event.node].solo == 0 || disks_[event.node].solo < number(event, "epoch")) {
      violated(now,
               formatted("n{} commits alone in epoch {}, which is not on its disk", event.node, event.get("epoch")));
    }
  }

  const ClusterModel& model_;
  std::map<NodeNumber, Disk> disks_;
  std::map<NodeNumber, std::set<std::string>> lost_joins_;  ///< of a store that was damaged later
  std::map<NodeNumber, Duration> fenced_;
};

/// The next duetd must hear of a stop that failed, from duet-execd or from the disk.
class MarkFirst final : public Checker {
 public:
  MarkFirst() : Checker{"S20"} {}

  [[nodiscard]] bool needs_whole_runs() const override { return true; }  // and a stop that fails in them

  void on(Duration now, const TraceEvent& event) override {
    const auto key = [&] { return std::pair{event.boot, std::string{event.get("resource")}}; };
    if (event.kind == TraceKind::commit_durable && event.get("step") == "stop_failed") {
      if (event.get("failed") == "yes") marked_.insert(key());
      if (event.get("failed") == "no") marked_.erase(key());
    }
    if (event.kind == TraceKind::exec_end && event.get("action") == "stop") failed_[key()] = !says_stopped(event);
    // A probe has looked again: what it has found counts from now on.
    if (event.kind == TraceKind::exec_end && event.get("action") == "probe") failed_.erase(key());
    if (event.kind != TraceKind::exec_drop || says_stopped(event) || !failed_[key()]) return;
    evaluated();
    if (marked_.contains(key())) return;
    violated(now, formatted("n{} forgets the failed stop of {} before its mark is durable", event.node, key().second));
  }

 private:
  using Key = std::pair<std::string, std::string>;  ///< boot, resource
  std::map<Key, bool> failed_;                      ///< its last stop
  std::set<Key> marked_;
};

class BrokenStore final : public Checker {
 public:
  explicit BrokenStore(const ClusterModel& model) : Checker{"S3f"}, model_{model} {}

  void on(Duration now, const TraceEvent& event) override {
    if (event.kind == TraceKind::store_load) evaluated();
    if (event.node == 0 || !model_.node(event.node).disk.damaged) return;
    const bool acts = event.kind == TraceKind::op_begin && event.get("action") != "probe";
    const bool fences = event.kind == TraceKind::fence_dispatch && event.get("cause_kind") != "administrator";
    if (!acts && !fences && event.kind != TraceKind::commit_ack) return;
    violated(now, formatted("n{} acts ({}) by a damaged store, without the other node's copy", event.node,
                            to_string(event.kind)));
  }

 private:
  const ClusterModel& model_;
};

class StaleBoot final : public Checker {
 public:
  explicit StaleBoot(const ClusterModel& model) : Checker{"S3e"}, model_{model} {}

  void on(Duration now, const TraceEvent& event) override {
    const NodeNumber other = event.node == 1 ? 2 : 1;
    const bool proved = event.kind == TraceKind::evidence && number(event, "target") == other;
    const bool met =
        event.kind == TraceKind::join && number(event, "member") == other;  // S1b says whether that is enough
    if (proved || met) entitled_[event.node] = event.boot;
    if (event.kind != TraceKind::op_begin || !acquires(event)) return;
    evaluated();
    if (entitled_[event.node] == event.boot) return;
    const bool is_stateless =
        event.get("action") == "start" && model_.is_stateless(event.node, std::string{event.get("resource")});
    if (is_stateless && model_.is_on_its_own(event.node)) return;  // S26 judges it
    violated(now, formatted("n{} starts {} in a boot that has not seen n{} nor proved that it is down", event.node,
                            event.get("resource"), other));
  }

 private:
  const ClusterModel& model_;
  std::map<NodeNumber, std::string> entitled_;  ///< boot
};

/// E5 in another boot than the one that saw the leave needs an answer. That answer must follow a question of this
/// duetd, at which no duetd had started there since the stored leave. No duetd of the peer has been in the view since,
/// and the evidence names the same resources as left running.
class RenewedLeave final : public Checker {
 public:
  explicit RenewedLeave(const ClusterModel& model) : Checker{"S3e"}, model_{model} {}

  [[nodiscard]] bool needs_whole_runs() const override { return true; }  // and a node that leaves in them

  void on(Duration now, const TraceEvent& event) override {
    if (event.kind == TraceKind::clean_leave) {
      Leave& leave = leaves_[event.boot];
      leave.witnesses.insert(model_.node(3 - event.node).boot);
      leave.stage = std::max(leave.stage, Stage::sent);
      leave.left.reset();
    }
    if (event.kind == TraceKind::commit_durable && event.get("id").starts_with("E5")) {
      const auto leave = leaves_.find(std::string{event.get("target_boot")});
      if (leave != leaves_.end() && leave->second.stage == Stage::sent) leave->second.stage = Stage::stored;
    }
    if (event.kind == TraceKind::proc_start && event.get("process") == "duetd") {
      if (const auto leave = leaves_.find(event.boot); leave != leaves_.end()) leave->second.stage = Stage::over;
      holds_.erase(event.node);
    }
    if (event.kind == TraceKind::view && model_.node(event.node).view.contains(3 - event.node))
      holds_.erase(event.node);
    if (event.kind == TraceKind::decision && event.get("rule") == "farewell_asked") asked(event);
    if (event.kind == TraceKind::decision && event.get("rule") == "farewell_heard") heard(now, event);
    if (event.kind == TraceKind::evidence && event.get("evidence_kind") == "E5") relied_on(now, event);
  }

 private:
  enum class Stage : std::uint8_t { over, sent, stored };  ///< over: another duetd has started in that boot
  struct Leave {
    Stage stage = Stage::over;
    std::set<std::string> witnesses;       ///< the boots of the other node that ran at one of its leaves
    std::set<std::string> told;            ///< those that have had a true answer
    std::optional<std::string> left = {};  ///< as a witness has last recorded it
  };

  void asked(const TraceEvent& event) {
    const std::string& boot = model_.node(3 - event.node).boot;
    const auto leave = leaves_.find(boot);
    holds_.erase(event.node);
    if (leave != leaves_.end() && leave->second.stage == Stage::stored)
      holds_[event.node] = {std::string{event.get("question")}, boot};
  }

  void heard(Duration now, const TraceEvent& event) {
    evaluated();
    const std::string boot{event.get("target_boot")};
    if (holds_[event.node] != std::pair{std::string{event.get("question")}, boot})
      return violated(now, formatted("n{} renews a leave, but another duetd or boot has followed it", event.node));
    leaves_[boot].told.insert(event.boot);
  }

  void relied_on(Duration now, const TraceEvent& event) {
    const auto found = leaves_.find(std::string{event.get("target_boot")});
    if (found == leaves_.end()) return;  // S8
    evaluated();
    Leave& leave = found->second;
    if (leave.witnesses.contains(event.boot)) {
      leave.left = event.get("left");
    } else if (!leave.told.contains(event.boot)) {
      violated(now, formatted("n{} relies on a leave from before its boot without an answer", event.node));
    } else if (leave.left && *leave.left != event.get("left")) {
      violated(now, formatted("n{} renews a leave, but not that it left {} running", event.node, *leave.left));
    }
  }

  const ClusterModel& model_;
  std::map<std::string, Leave> leaves_;  ///< by the boot that has left
  /// By the node that asks: its question, and the boot whose farewell would be a true answer.
  std::map<NodeNumber, std::pair<std::string, std::string>> holds_;
};

/// A ledger whose newest boot of the other node is down by evidence of the own, running boot lets a duetd start alone.
/// If both do, a double start needs no more than a cut and new duetds: too rare a chance to wait for.
class OneGoesAlone final : public Checker {
 public:
  explicit OneGoesAlone(const ClusterModel& model) : Checker{"S1b"}, model_{model} {}

  [[nodiscard]] bool needs_whole_runs() const override { return true; }  // and a node that goes down in them

  void on(Duration now, const TraceEvent& event) override {
    const bool damaged = event.kind == TraceKind::store_load && event.text.contains("damaged");
    if (event.kind == TraceKind::power_off || event.kind == TraceKind::boot || damaged) down_[event.node].clear();
    if (event.kind != TraceKind::commit_durable) return;
    const std::string boot{event.get("target_boot")};
    if (event.get("step") == "join") down_[event.node].erase(boot);
    if (event.get("step") != "evidence" || !is_proof(event.get("id")) || model_.lied_about(boot)) return;
    // A real duetd repeats what it finds on its disk, where the evidence of an earlier boot proves nothing (S3e).
    if (!event.boot.starts_with(event.get("author"))) return;
    // The order was for the last boot that this node knows; a true "off" would have ended the one that runs.
    if (event.get("id").starts_with("E3") && model_.lied_about(model_.node(3 - event.node).boot)) return;
    down_[event.node].insert(boot);
    evaluated();
    if (goes_alone(1) && goes_alone(2)) violated(now, "each node has evidence against the other one on its disk");
  }

 private:
  /// Not an administrator's word, nor what fencing that is switched off makes of a loss.
  static bool is_proof(std::string_view id) { return id.starts_with("E") && !id.starts_with("E6"); }
  [[nodiscard]] bool goes_alone(NodeNumber node) {
    const auto& noted = model_.node(node).noted;
    const auto newest = noted.find(3 - node);
    return newest != noted.end() && down_[node].contains(newest->second);
  }

  const ClusterModel& model_;
  std::map<NodeNumber, std::set<std::string>> down_;  ///< boots, by the disk of that node
};

}  // namespace

void add_ledger_checkers(Checkers& all, const ClusterModel& model) {
  all.push_back(std::make_unique<DurableFirst>(model));
  all.push_back(std::make_unique<MarkFirst>());
  all.push_back(std::make_unique<BrokenStore>(model));
  all.push_back(std::make_unique<StaleBoot>(model));
  all.push_back(std::make_unique<RenewedLeave>(model));
  all.push_back(std::make_unique<OneGoesAlone>(model));
}

}  // namespace duet::checker
