// SPDX-License-Identifier: Apache-2.0
// S26: beside a peer that is absent without evidence, a stateless service starts only while nobody answers for its
// addresses. ClusterModel::may_take_over() says when S1b and S2 exempt such a start.

#include <algorithm>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"

namespace duet::checker {

namespace {

/// A silence counts for 1 s, and the start may begin 1 s after its order (S12).
constexpr Duration silence_justifies = 2100ms;
/// An answer cannot call back a start that is already ordered.
constexpr Duration ordered_before = 1100ms;
/// No corosync gives a node up sooner. The unit tests of the node hold the exact time.
constexpr Duration least_detection = 1s;

class UnansweredStart final : public Checker {
 public:
  explicit UnansweredStart(const ClusterModel& model) : Checker{"S26"}, model_{model} {}

  [[nodiscard]] bool needs_stateless() const override { return true; }

  void on(Duration now, const TraceEvent& event) override {
    const auto place = [&] { return Place{event.get("resource"), event.node}; };
    if (event.kind == TraceKind::decision) follow_questions(now, event);
    if (event.kind == TraceKind::fence_done && event.get("result") == "failed") failed_to_fence_.insert(event.node);
    if (event.kind == TraceKind::join && event.get("step") == "hello") failed_to_fence_.erase(event.node);
    if (event.kind == TraceKind::commit_durable && event.get("step") == "override") overridden_[event.node] = now;
    if (event.kind == TraceKind::commit_durable && event.get("step") == "entry") {
      if (event.get("devices").empty() || event.get("stonith") == "no") without_fencing_.emplace(event.get("hash"));
    }
    if (event.kind == TraceKind::op_end && event.get("status") == "done") {
      const bool runs = event.get("rc") == "0" && (event.get("action") == "start" || event.get("action") == "probe");
      runs ? static_cast<void>(held_.insert(place())) : static_cast<void>(held_.erase(place()));
    }
    if (event.kind == TraceKind::op_end && !says_stopped(event)) touched_.insert(place());
    if (event.kind == TraceKind::boot) {
      for (auto* places : {&held_, &touched_})
        std::erase_if(*places, [&](const Place& one) { return one.second == event.node; });
      std::erase_if(heard_, [&](const auto& one) { return one.first.second == event.node; });
    }
    if (event.kind == TraceKind::op_begin && event.get("action") == "start")
      check(now, place(), model_.is_lone_start(event));
  }

 private:
  struct Silence {
    std::optional<Duration> first;
    std::optional<Duration> last;
    std::optional<Duration> contradicted;  ///< the first other result since

    void note(Duration now, bool is_silent) {
      if (is_silent) *this = {contradicted ? now : first.value_or(now), now, std::nullopt};
      if (!is_silent && !contradicted) contradicted = now;
    }
    [[nodiscard]] bool holds(Duration now) const {
      return last && now - *last <= silence_justifies && (!contradicted || now - *contradicted <= ordered_before);
    }
  };
  struct Heard {
    Silence of_all;
    Silence of_strangers;
    Duration at{0};
  };
  struct Admind {
    std::optional<Duration> unanswered_since;
    std::optional<Duration> silent_until;  ///< an answer has ended a silence that was long enough
  };

  void follow_questions(Duration now, const TraceEvent& event) {
    Admind& admind = admind_[event.node];
    if (event.get("rule") == "admind_asked") admind.unanswered_since = admind.unanswered_since.value_or(now);
    if (event.get("rule") == "admind_heard") {
      if (admind.unanswered_since && now - *admind.unanswered_since >= least_detection) admind.silent_until = now;
      admind.unanswered_since.reset();
    }
    if (event.get("rule") != "address_heard") return;
    Heard& heard = heard_[{std::string{event.get("resource")}, event.node}];
    heard.at = now;
    heard.of_all.note(now, event.get("what") == "silent");
    heard.of_strangers.note(now, event.get("what") == "silent" || event.get("what") == "peer");
  }

  /// Its duet-admind is silent too, and no fencing can come.
  [[nodiscard]] bool may_ignore_peer(Duration now, NodeNumber node) {
    const Admind& admind = admind_[node];
    const bool is_silent = (admind.unanswered_since && now - *admind.unanswered_since >= least_detection) ||
                           (admind.silent_until && now - *admind.silent_until <= ordered_before);
    return is_silent && (failed_to_fence_.contains(node) || !model_.node(node).quorate ||
                         without_fencing_.contains(model_.node(node).disk.committed));
  }

  void check(Duration now, const Place& start, bool is_lone) {
    const auto& [resource, node] = start;
    const std::vector<std::string>* addresses = model_.stateless_addresses(node, resource);
    const bool lacks_evidence = is_lone || model_.is_beside_unfenced(node);
    if (addresses == nullptr || (!lacks_evidence && !model_.is_taken_over_unseen(node, resource))) return;
    evaluated();
    const auto has_run_here = [&, at = node](const Place& one) {
      return one.second == at && model_.stateless_addresses(at, one.first) != nullptr;
    };
    const bool starts_alone = model_.is_beside_unfenced(node) || (is_lone && model_.node(node).waits_for_all);
    const bool is_first =
        starts_alone && !model_.node(node).has_met_peer && std::ranges::none_of(touched_, has_run_here);
    if (is_first && now - model_.node(node).daemon_changed < least_detection)
      return violated(now, formatted("n{} starts {} alone, before its peer could have joined", node, resource));
    for (const std::string& address : *addresses) {
      // A node that believes it has the address asks nobody, but it does ask before it starts that address.
      if (address != resource && (held_.contains({address, node}) || model_.is_up(address, node))) continue;
      // An emergency change may have disabled it, and the trace has no such configuration.
      const Heard& heard = heard_[{address, node}];
      if (address != resource && model_.node(node).disk.overridden && heard.at <= overridden_[node]) continue;
      const Silence& silence = may_ignore_peer(now, node) ? heard.of_strangers : heard.of_all;
      if (!silence.holds(now)) {
        return violated(now, formatted("n{} starts {} without evidence, and has not just heard silence for {}", node,
                                       resource, address));
      }
      if (is_first && *silence.last - *silence.first < least_detection) {
        return violated(now,
                        formatted("n{} starts {} alone, and the silence for {} is too short", node, resource, address));
      }
    }
  }

  const ClusterModel& model_;
  std::map<Place, Heard> heard_;
  std::set<Place> held_;                       ///< by the last ordered operation
  std::set<Place> touched_;                    ///< may have run in this boot
  std::map<NodeNumber, Admind> admind_;        ///< by the node that asks
  std::map<NodeNumber, Duration> overridden_;  ///< the last emergency change
  std::set<NodeNumber> failed_to_fence_;
  std::set<std::string> without_fencing_;  ///< hashes of configurations
};

}  // namespace

void add_stateless_checker(Checkers& all, const ClusterModel& model) {
  all.push_back(std::make_unique<UnansweredStart>(model));
}

}  // namespace duet::checker
