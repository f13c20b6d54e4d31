// SPDX-License-Identifier: Apache-2.0
// S3a-d: what was acknowledged is on the disks that must have it, is never lost, and there is one chain only. "Durable"
// comes from the disks (commit_durable), never from what the core believes.

#include <tuple>
#include <utility>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"

namespace duet::checker {

namespace {

using Position = std::pair<std::uint64_t, std::uint64_t>;

Position position(const TraceEvent& event) {
  return {number(event, "epoch"), number(event, "index")};
}

/// The chains on the disks, by what became durable.
class Disks {
 public:
  void on(const TraceEvent& event) {
    if (event.kind == TraceKind::store_load && event.text.contains("damaged")) {  // set aside, a new one is begun
      entries_[event.node].clear();
      committed_[event.node] = {};
    }
    if (event.kind != TraceKind::commit_durable) return;
    if (event.get("step") == "entry") {
      const std::string hash{event.get("hash")};
      entries_[event.node][position(event)] = hash;
      previous_[hash] = std::string{event.get("previous_hash")};
    } else if (event.get("step") == "committed") {
      committed_[event.node] = position(event);
    } else if (event.get("step") == "abandon") {
      auto& mine = entries_[event.node];
      mine.erase(mine.upper_bound(position(event)), mine.end());
    }
  }
  [[nodiscard]] std::string hash_at(NodeNumber node, const Position& at) const {
    const auto mine = entries_.find(node);
    if (mine == entries_.end()) return {};
    const auto found = mine->second.find(at);
    return found == mine->second.end() ? std::string{} : found->second;
  }
  [[nodiscard]] bool is_ancestor(const std::string& old, std::string newer) const {
    for (int i = 0; i < 100000; ++i) {
      if (newer == old) return true;
      const auto found = previous_.find(newer);
      if (found == previous_.end() || found->second == newer) return false;
      newer = found->second;
    }
    return false;
  }
  [[nodiscard]] Position committed(NodeNumber node) const {
    const auto found = committed_.find(node);
    return found == committed_.end() ? Position{} : found->second;
  }

 private:
  std::map<NodeNumber, std::map<Position, std::string>> entries_;
  std::map<NodeNumber, Position> committed_;
  std::map<std::string, std::string> previous_;
};

/// Two branches are possible only when somebody goes on alone without all that was committed: by the word of a human
/// who has not looked (E6), or because a fence device lied (O1). Then, and until both nodes have met again and have one
/// chain, the rules about one chain rest; but nobody changes over to the other branch without having been asked to.
class Branches {
 public:
  void on(const TraceEvent& event, const Disks& disks, const ClusterModel& model) {
    if (event.kind == TraceKind::admin_req && event.get("what") == "adopt") chosen_ = true;
    const bool joined = event.kind == TraceKind::join && event.get("step") == "joined";
    if (joined && number(event, "member") != event.node) met_ = true;
    if (event.kind == TraceKind::evidence && goes_on_without(event, disks, model)) {
      forked_ = true;
      met_ = false;
    }
    if (!forked_ || !met_ || event.kind != TraceKind::commit_durable) return;
    const std::string one = disks.hash_at(1, disks.committed(1));
    if (one.empty() || one != disks.hash_at(2, disks.committed(2))) return;
    forked_ = chosen_ = false;
    ++ended_;
  }
  [[nodiscard]] bool forked() const { return forked_; }
  [[nodiscard]] bool chosen() const { return chosen_; }
  /// How many forks are over.
  [[nodiscard]] int ended() const { return ended_; }

 private:
  static bool goes_on_without(const TraceEvent& event, const Disks& disks, const ClusterModel& model) {
    if (model.lied_about(std::string{event.get("target_boot")})) return true;
    if (event.get("evidence_kind") != "E6") return false;
    const auto other = static_cast<NodeNumber>(number(event, "target"));
    const std::string there = disks.hash_at(other, disks.committed(other));
    return !there.empty() && !disks.is_ancestor(there, disks.hash_at(event.node, disks.committed(event.node)));
  }
  bool forked_ = false;
  bool met_ = false;  ///< since it forked
  bool chosen_ = false;
  int ended_ = 0;
};

/// An answer "done" to a change of the configuration. Other requests are answered with its position, too, and so are an
/// emergency change that is valid on one node only, and one that changes nothing.
bool is_acknowledgement(const TraceEvent& event) {
  if (event.kind != TraceKind::admin_resp || event.get("result") != "ok" || event.text.contains("code")) return false;
  return event.get("what") == "edit" && event.text.contains("index") && !event.text.contains("local");
}

class Acknowledged final : public Checker {
 public:
  Acknowledged(const ClusterModel& model, bool in_doubt)
      : Checker{in_doubt ? "S3b" : "S3a"}, model_{model}, in_doubt_{in_doubt} {}

  void on(Duration now, const TraceEvent& event) override {
    disks_.on(event);
    if (!is_acknowledgement(event)) return;
    const Position at = position(event);
    const std::string own = disks_.hash_at(event.node, at);
    if (!in_doubt_) evaluated();
    if (own.empty() && !in_doubt_) {
      return violated(now,
                      formatted("n{} acknowledges {}.{} that is not on its own disk", event.node, at.first, at.second));
    }
    for (const auto& [other, node] : model_.nodes()) {
      if (other == event.node || own.empty()) continue;
      if (in_doubt_) evaluated();
      if (disks_.hash_at(other, at) == own || peer_is_down(event.node, other)) continue;
      const bool in_view = model_.node(event.node).joined.contains(other);
      if (in_view == in_doubt_) continue;  // the other of the two checkers speaks
      violated(now, formatted("n{} acknowledges {}.{} alone; n{} {}", event.node, at.first, at.second, other,
                              in_view ? "is joined and has it not on its disk" : "is not joined and not excluded"));
    }
  }

 private:
  /// Every boot of it that ever joined is excluded by evidence that `holder` has on its disk.
  [[nodiscard]] bool peer_is_down(NodeNumber holder, NodeNumber other) const {
    for (const std::string& boot : model_.recorded(holder, other)) {
      if (!model_.proved(holder, other, boot)) return false;
    }
    return true;
  }
  const ClusterModel& model_;
  bool in_doubt_;
  Disks disks_;
};

class Monotonic final : public Checker {
 public:
  explicit Monotonic(const ClusterModel& model) : Checker{"S3c"}, model_{model} {}

  void on(Duration now, const TraceEvent& event) override {
    const Position before = disks_.committed(event.node);
    disks_.on(event);
    const int ended = branches_.ended();
    branches_.on(event, disks_, model_);
    if (branches_.ended() != ended) acknowledged_.clear();  // what the branch that was given up had, is gone
    const bool damaged = event.kind == TraceKind::store_load && event.text.contains("damaged");
    // Acknowledged while the other node was down, it was on this disk only, and is gone with it.
    if (damaged && disks_.hash_at(3 - event.node, acknowledged_at_) != acknowledged_) acknowledged_.clear();
    if (branches_.forked() || branches_.ended() != ended) return;
    if (event.kind == TraceKind::store_load && !damaged) {
      evaluated();
      if (position(event) < before) {
        violated(now, formatted("n{} loads {}.{}, but {}.{} was committed there", event.node, position(event).first,
                                position(event).second, before.first, before.second));
      }
    }
    if (event.kind == TraceKind::commit_durable && event.get("step") == "committed") {
      evaluated();
      const Position at = position(event);
      if (at < before)
        violated(now, formatted("n{} goes back from {}.{} to {}.{}", event.node, before.first, before.second, at.first,
                                at.second));
      const std::string hash = disks_.hash_at(event.node, at);
      if (!acknowledged_.empty() && at >= acknowledged_at_ && !hash.empty() &&
          !disks_.is_ancestor(acknowledged_, hash)) {
        violated(now, formatted("n{} commits {}.{}, which does not contain the acknowledged {}.{}", event.node,
                                at.first, at.second, acknowledged_at_.first, acknowledged_at_.second));
      }
    }
    if (is_acknowledgement(event)) acknowledge(now, event);
  }

 private:
  void acknowledge(Duration now, const TraceEvent& event) {
    const std::string hash = disks_.hash_at(event.node, position(event));
    if (hash.empty()) return;  // S3a speaks
    const bool newer = acknowledged_.empty() || position(event) > acknowledged_at_;
    const bool related =
        acknowledged_.empty() || disks_.is_ancestor(acknowledged_, hash) || disks_.is_ancestor(hash, acknowledged_);
    if (!related) {
      violated(now, formatted("acknowledged {}.{} and {}.{} are not on one chain", position(event).first,
                              position(event).second, acknowledged_at_.first, acknowledged_at_.second));
    }
    if (!newer) return;
    acknowledged_ = hash;
    acknowledged_at_ = position(event);
  }
  const ClusterModel& model_;
  Disks disks_;
  Branches branches_;
  std::string acknowledged_;  ///< hash of the newest acknowledged commit
  Position acknowledged_at_;
};

/// Whether one node knows of a fork: it has found it, or its disk told it so, and no branch was chosen since.
class KnownFork {
 public:
  void on(const TraceEvent& event) {
    const auto is = [&](TraceKind kind, std::string_view name, std::string_view value) {
      return event.kind == kind && event.get(name) == value;
    };
    if (is(TraceKind::join, "step", "forked")) known_ = true;
    if (is(TraceKind::commit_durable, "step", "fork")) stored_ = true;
    if (is(TraceKind::commit_durable, "step", "clear_fork")) stored_ = false;
    if (event.kind == TraceKind::store_load) known_ = stored_ = stored_ && !event.text.contains("damaged");
    const bool one_chain = is(TraceKind::msg_send, "body", "snapshot") || is(TraceKind::join, "step", "snapshot");
    if (one_chain || is(TraceKind::evidence, "evidence_kind", "E6")) known_ = false;
  }
  [[nodiscard]] bool known() const { return known_; }

 private:
  bool known_ = false;
  bool stored_ = false;
};

/// With truthful administrators and whole disks, two committed entries never share an index. Who knows that they do
/// has nothing started.
class Fork final : public Checker {
 public:
  explicit Fork(const ClusterModel& model) : Checker{"S3d"}, model_{model} {}

  void on(Duration now, const TraceEvent& event) override {
    disks_.on(event);
    starts_nothing(now, event);
    const int ended = branches_.ended();
    const bool forked = branches_.forked();
    const bool chosen = branches_.chosen();
    branches_.on(event, disks_, model_);
    if (branches_.ended() != ended) committed_.clear();
    const bool joined = event.kind == TraceKind::join && event.get("step") == "joined";
    if (joined && number(event, "member") != event.node) together(now, event);
    if (event.kind != TraceKind::commit_durable || event.get("step") != "committed") return;
    evaluated();
    const std::string hash = disks_.hash_at(event.node, position(event));
    if (hash.empty()) return;
    const std::string before = std::exchange(newest_[event.node], hash);
    if (forked) {
      const bool other_branch = !before.empty() && !disks_.is_ancestor(before, hash);
      if (other_branch && !chosen)
        violated(now, formatted("n{} takes over the other branch, nobody asked", event.node));
      return;
    }
    const auto [known, added] = committed_.emplace(position(event).second, hash);
    if (!added && known->second != hash) {
      violated(now, formatted("two committed entries at index {}: a fork without E6 and without loss of a disk",
                              position(event).second));
    }
  }

 private:
  void starts_nothing(Duration now, const TraceEvent& event) {
    KnownFork& fork = forks_[event.node];
    fork.on(event);
    if (!fork.known() || event.kind != TraceKind::decision || !event.get("what").starts_with("start ")) return;
    violated(now, formatted("n{} decides to {}, and knows of a fork", event.node, event.get("what")));
  }

  /// Who has another branch is no member before somebody has chosen.
  void together(Duration now, const TraceEvent& event) {
    const std::string one = disks_.hash_at(1, disks_.committed(1));
    const std::string two = disks_.hash_at(2, disks_.committed(2));
    if (one.empty() || two.empty() || disks_.is_ancestor(one, two) || disks_.is_ancestor(two, one)) return;
    violated(now, formatted("n{} counts n{} as joined, and their configurations have forked", event.node,
                            event.get("member")));
  }

  const ClusterModel& model_;
  Disks disks_;
  Branches branches_;
  std::map<NodeNumber, KnownFork> forks_;
  std::map<NodeNumber, std::string> newest_;        ///< hash of the last entry that was committed there
  std::map<std::uint64_t, std::string> committed_;  ///< index -> hash
};

}  // namespace

void add_commit_checkers(Checkers& all, const ClusterModel& model) {
  all.push_back(std::make_unique<Acknowledged>(model, false));
  all.push_back(std::make_unique<Acknowledged>(model, true));
  all.push_back(std::make_unique<Monotonic>(model));
  all.push_back(std::make_unique<Fork>(model));
}

}  // namespace duet::checker
