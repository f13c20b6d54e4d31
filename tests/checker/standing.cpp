// SPDX-License-Identifier: Apache-2.0
// S6: who hears that his boot was fenced goes down within a second and begins nothing more; who has lost quorum or
// corosync begins nothing but a restart in place.

#include <algorithm>
#include <optional>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"
#include "tests/checker/rule_book.hpp"

namespace duet::checker {

namespace {

constexpr Duration goes_down_within = 1s;

class Standing final : public Checker {
 public:
  explicit Standing(const ClusterModel& model) : Checker{"S6"}, model_{model}, book_{model, ignores_quorum} {}

  [[nodiscard]] bool wants_digests() const override { return true; }
  void on(Duration now, const TraceEvent& event) override {
    book_.on(now, event);
    for (auto& [node, told] : told_) {
      if (!told || now <= *told + goes_down_within || model_.node(node).paused) continue;
      violated(now, formatted("n{} has heard that it was fenced, and goes on", node));
      told.reset();
    }
    switch (event.kind) {
      case TraceKind::evidence:
        if (event.get("evidence_kind") != "E3") return;
        fenced_.try_emplace({event.node, std::string{event.get("target_boot")}}, Record{rings_[event.node]});
        return;
      case TraceKind::view:
        rings_[event.node] = std::max(rings_[event.node], number(event, "ring"));
        for (auto& [about, record] : fenced_)
          record.said |= about.first == event.node && event.text.contains("members");
        return;
      case TraceKind::store_load:  // what it had recorded is gone
        if (!event.text.contains("damaged")) return;
        std::erase_if(fenced_, [&](const auto& record) { return record.first.first == event.node; });
        return;
      case TraceKind::join:
        if (event.get("step") == "hello") heard(now, event);
        return;
      case TraceKind::self_fence:
      case TraceKind::power_off:
      case TraceKind::proc_exit:
      case TraceKind::boot:
        told_[event.node].reset();
        return;
      case TraceKind::op_begin:
        return begins(now, event);
      case TraceKind::exec_end:  // in the lab nobody sees the truth of most resources
        if (!may_run(event)) return;
        [[fallthrough]];
      case TraceKind::truth_up:
        ran_.insert(formatted("{}/{}", event.get("resource"), event.boot));
        return;
      default:
        return;
    }
  }

 private:
  /// What a probe could not call stopped counts as running there: it is stopped and started like that (S10).
  static bool may_run(const TraceEvent& end) {
    if (end.get("action") == "probe") return !says_stopped(end) && end.get("status") != "voided";
    return end.get("action") != "stop" && end.get("status") == "done" && end.get("rc") == "0";
  }

  /// The hello of a node that holds the record says so, unless it is of a view before the record.
  void heard(Duration now, const TraceEvent& event) {
    const auto holder = static_cast<NodeNumber>(number(event, "member"));
    const auto& held = model_.node(holder).evidence;
    const auto record = fenced_.find({holder, event.boot});
    const bool about_me = held.contains(formatted("{}/{}", event.node, event.boot)) && record != fenced_.end() &&
                          record->second.said && rings_[event.node] >= record->second.ring;
    if (about_me && !told_[event.node]) told_[event.node] = now;
  }

  void begins(Duration now, const TraceEvent& event) {
    if (told_[event.node]) {
      return violated(now, formatted("n{} begins {} of {} although it was fenced", event.node, event.get("action"),
                                     event.get("resource")));
    }
    if (!acquires(event)) return;
    evaluated();
    const NodeModel& self = model_.node(event.node);
    // A start makes this boot the place of a resource, whether it succeeds or not (replication.md 4).
    const bool in_place = !ran_.insert(formatted("{}/{}", event.get("resource"), event.boot)).second;
    // With both in the view corosync is quorate, whether its other connection has told it yet or not.
    const bool stands = self.view.size() == 2 || (self.quorate && !self.view.empty());
    // Only a node with corosync may take a stateless service over: with quorum, or if it has started alone (S26).
    if ((stands || model_.is_on_its_own(event.node)) &&
        model_.may_take_over(event.node, std::string{event.get("resource")}))
      return;
    if (event.get("mode") == "inplace" && !in_place && !alone_by_evidence(event)) {
      violated(now,
               formatted("n{} starts {} as if in place, but it never ran there", event.node, event.get("resource")));
    }
    if (event.get("mode") == "normal" && !stands && !in_place && !may_ignore_quorum(now, event.node)) {
      violated(now, formatted("n{} starts {} without {}", event.node, event.get("resource"),
                              self.view.empty() ? "corosync" : "quorum"));
    }
  }

  static bool ignores_quorum(const TraceEvent& event) { return event.get("no_quorum") == "ignore"; }
  [[nodiscard]] bool may_ignore_quorum(Duration now, NodeNumber node) const {
    return std::ranges::any_of(model_.in_force(now, node), [this](const std::string& hash) {
      const bool* ignores = book_.find(hash);
      return ignores != nullptr && *ignores;
    });
  }

  [[nodiscard]] bool alone_by_evidence(const TraceEvent& event) const {
    for (const auto& [other, node] : model_.nodes()) {
      if (other == event.node) continue;
      for (const std::string& boot : model_.recorded(event.node, other)) {
        if (!model_.excluded(event.node, other, boot, std::string{event.get("resource")})) return false;
      }
    }
    return true;
  }

  const ClusterModel& model_;
  struct Record {
    std::uint64_t ring = 0;  ///< in which it was made
    bool said = false;       ///< its holder has had a view since: only then is a hello said
  };
  std::map<std::pair<NodeNumber, std::string>, Record> fenced_;  ///< who has recorded the fencing (E3) of which boot
  std::map<NodeNumber, std::uint64_t> rings_;                    ///< the newest that each was told of
  std::set<std::string> ran_;                                    ///< "resource/boot"
  RuleBook<bool> book_;                                          ///< no-quorum-policy=ignore
  std::map<NodeNumber, std::optional<Duration>> told_;
};

}  // namespace

void add_standing_checker(Checkers& all, const ClusterModel& model) {
  all.push_back(std::make_unique<Standing>(model));
}

}  // namespace duet::checker
