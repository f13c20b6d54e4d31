// SPDX-License-Identifier: Apache-2.0
// What each configuration says, in the terms of one checker, and which of them a node has to keep to.
#pragma once

#include <algorithm>
#include <deque>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "tests/checker/model.hpp"

namespace duet::checker {

template <class Rules>
class RuleBook {
 public:
  /// Of an event `config`, or of an entry that has become durable.
  using Parse = Rules (*)(const TraceEvent&);

  RuleBook(const ClusterModel& model, Parse parse) : model_{model}, parse_{parse} {}

  void on(Duration now, const TraceEvent& event) {
    const bool entry = event.kind == TraceKind::commit_durable && event.get("step") == "entry";
    if (!entry && event.kind != TraceKind::config) return;
    const auto rules = std::make_shared<const Rules>(parse_(event));
    by_hash_[std::string{event.get("hash")}] = rules;
    if (!entry) {
      if (newest_) recent_.push_back({now, newest_});
      newest_ = rules;
      newest_hash_ = event.get("hash");
    } else {
      recent_.push_back({now, rules});
    }
    while (!recent_.empty() && now - recent_.front().until > transition) recent_.pop_front();
  }

  /// The last one that was committed anywhere; null: none yet.
  [[nodiscard]] const Rules* newest() const { return newest_.get(); }
  [[nodiscard]] const std::string& newest_hash() const { return newest_hash_; }
  /// Null: the trace has not told of it.
  [[nodiscard]] const Rules* find(const std::string& hash) const {
    const auto found = by_hash_.find(hash);
    return found == by_hash_.end() ? nullptr : found->second.get();
  }
  /// By each of these the node may act now. Empty: one is not known, or an emergency command counts there (S3b).
  [[nodiscard]] std::vector<const Rules*> in_force(Duration now, NodeNumber node) const {
    if (model_.node(node).disk.overridden) return {};
    std::vector<const Rules*> all;
    for (const std::string& hash : model_.in_force(now, node)) {
      all.push_back(find(hash));
      if (all.back() == nullptr) return {};
    }
    return all;
  }
  /// No transition can have been planned without this rule, and the node knows it. What it was never told it cannot
  /// obey; whether it may act at all then is for S3d and S3e to say.
  template <class Has>
  [[nodiscard]] bool binds(Duration now, NodeNumber node, const Has& has) const {
    const auto had = [&](const Recent& one) { return now - one.until > transition || has(*one.rules); };
    const auto knows = [&](const std::string& hash) { return find(hash) == nullptr || has(*find(hash)); };
    return newest_ && has(*newest_) && std::ranges::all_of(recent_, had) &&
           std::ranges::all_of(model_.in_force(now, node), knows);
  }

 private:
  static constexpr Duration transition = std::chrono::seconds{30};  // what was ordered before a change may go on

  /// Replaced, or prepared and perhaps acted on, on any node.
  struct Recent {
    Duration until;
    std::shared_ptr<const Rules> rules;
  };

  const ClusterModel& model_;
  Parse parse_;
  std::map<std::string, std::shared_ptr<const Rules>> by_hash_;
  std::shared_ptr<const Rules> newest_;
  std::string newest_hash_;
  std::deque<Recent> recent_;
};

}  // namespace duet::checker
