// SPDX-License-Identifier: Apache-2.0
// S14: begins respect groups and mandatory orders. A constraint counts only if every configuration of the last 30 s had
// it, so that what was ordered before a change of the configuration is no violation.

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"
#include "tests/checker/rule_book.hpp"

namespace duet::checker {

namespace {

/// `first` must be up before `then` starts, and `then` down before `first` stops.
struct Pair {
  std::string first;
  std::string then;
  bool same_node = false;  ///< in a group: on the node in question; an order: anywhere
  /// Addresses of one run. They may also begin together, because the agent keeps their order.
  bool in_run = false;
  friend auto operator<=>(const Pair&, const Pair&) = default;
};

class RightOrder final : public Checker {
 public:
  explicit RightOrder(const ClusterModel& model) : Checker{"S14"}, model_{model}, book_{model, parse} {}

  void on(Duration now, const TraceEvent& event) override {
    book_.on(now, event);
    const std::string_view action = event.get("action");
    const bool of_role = action == "promote" || action == "demote";
    const std::string resource = of_role ? promoted_role(event.get("resource")) : std::string{event.get("resource")};
    const bool stops = action == "stop" || action == "demote" || action == "migrate_to";
    switch (event.kind) {
      case TraceKind::decision:
        ordered_.insert_or_assign(std::string{event.get("what")}, now);
        return;
      case TraceKind::msg_send:  // a duetd can end between an order and the trace of its decision
        if (event.get("body") == "order")
          ordered_.insert_or_assign(formatted("{} {} on {}", action, resource, event.get("target")), now);
        return;
      case TraceKind::truth_up:
        died_.erase({resource, event.node});
        return;
      case TraceKind::truth_down:
        if (!stopping_.contains({resource, event.node})) died_.insert({resource, event.node});
        return;
      case TraceKind::exec_begin:
        if (stops) stopping_.insert({resource, event.node});
        if (stops) return before_stop(now, event, resource);
        if (acquires(event)) return before_start(now, event, resource);
        return;
      case TraceKind::exec_end:
        if (stops) stopping_.erase({resource, event.node});
        return;
      case TraceKind::boot:
        std::erase_if(stopping_, [&](const auto& entry) { return entry.second == event.node; });
        return;
      default:
        return;
    }
  }

 private:
  static std::set<Pair> parse(const TraceEvent& event) {
    std::map<std::string, std::string> run_of;
    for (const std::string& run : split(event.get("address_runs"), ';')) {
      for (const std::string& member : split(run, ',')) run_of[member] = run;
    }
    const auto share_run = [&](const std::string& one, const std::string& other) {
      return run_of.contains(one) && run_of.contains(other) && run_of.at(one) == run_of.at(other);
    };
    std::set<Pair> pairs;
    for (const std::string& group : split(event.get("groups"), ';')) {
      const std::vector<std::string> members = split(group, ',');
      for (std::size_t i = 0; i < members.size(); ++i) {
        for (std::size_t j = i + 1; j < members.size(); ++j)
          pairs.insert({members[i], members[j], true, share_run(members[i], members[j])});
      }
    }
    for (const std::string& order : split(event.get("orders"), ';')) {
      const std::vector<std::string> sides = split(order, '>');
      if (sides.size() == 2) pairs.insert({sides[0], sides[1], false});
    }
    for (const std::string& order : split(event.get("after_promotion"), ';')) {
      const std::vector<std::string> sides = split(order, '>');
      if (sides.size() == 2) pairs.insert({promoted_role(sides[0]), sides[1], false});
    }
    return pairs;
  }

  [[nodiscard]] bool binds(Duration now, NodeNumber node, const Pair& pair) const {
    return book_.binds(now, node, [&](const std::set<Pair>& pairs) { return pairs.contains(pair); });
  }
  /// Whether the action of `ahead` on that node was ordered in the same round as that of `behind`, or since.
  [[nodiscard]] bool go_together(const TraceEvent& begin, const std::string& ahead, const std::string& behind) const {
    constexpr Duration one_round = 1s;  // a real node stamps each order by itself
    const auto order_of = [&](const std::string& resource) {
      return ordered_.find(formatted("{} {} on {}", begin.get("action"), resource, begin.node));
    };
    return order_of(ahead) != ordered_.end() && order_of(behind) != ordered_.end() &&
           order_of(ahead)->second >= order_of(behind)->second - one_round;
  }
  void before_start(Duration now, const TraceEvent& event, const std::string& resource) {
    if (book_.newest() == nullptr) return;
    for (const Pair& pair : *book_.newest()) {
      if (pair.then != resource || !binds(now, event.node, pair)) continue;
      evaluated();
      const bool excused = died_.contains({pair.first, 1U}) || died_.contains({pair.first, 2U});
      const bool up = pair.same_node ? model_.is_up(pair.first, event.node) : model_.is_up(pair.first);
      if (!excused && !up && !(pair.in_run && go_together(event, pair.first, resource))) {
        violated(now, formatted("n{} starts {} while {} is not up", event.node, resource, pair.first));
      }
    }
  }
  /// S26: after a takeover, an address that both nodes have is removed before anything else.
  [[nodiscard]] bool is_surplus_address(NodeNumber node, const std::string& resource) const {
    const std::vector<std::string>* addresses = model_.stateless_addresses(node, resource);
    const bool is_address =
        addresses != nullptr ? std::ranges::contains(*addresses, resource) : model_.is_unfenced_address(node, resource);
    return is_address && model_.is_taken_over(resource) &&
           (model_.is_up(resource, 3 - node) || died_.contains({resource, 3 - node}));
  }
  void before_stop(Duration now, const TraceEvent& event, const std::string& resource) {
    if (book_.newest() == nullptr) return;
    for (const Pair& pair : *book_.newest()) {
      if (pair.first != resource || !binds(now, event.node, pair)) continue;
      evaluated();
      if (!model_.is_up(resource, event.node)) continue;  // nothing is taken away from anybody
      if (is_surplus_address(event.node, resource)) continue;
      if (model_.is_up(pair.then, event.node) && !(pair.in_run && go_together(event, pair.then, resource))) {
        violated(now, formatted("n{} stops {} while {} is still up", event.node, resource, pair.then));
      }
    }
  }

  const ClusterModel& model_;
  RuleBook<std::set<Pair>> book_;
  std::set<Place> died_;
  std::set<Place> stopping_;
  std::map<std::string, Duration> ordered_;  ///< when each "ACTION RESOURCE on NODE" was last decided
};

/// A plan is not in the trace, so the simulator judges it (tests/plancheck) and traces the verdict.
class RightPlan final : public Checker {
 public:
  RightPlan() : Checker{"S14"} {}

  void on(Duration now, const TraceEvent& event) override {
    if (event.kind != TraceKind::expect || event.get("what") != "plan") return;
    evaluated();
    if (!event.get("fault").empty()) violated(now, formatted("in a plan of n{}, {}", event.node, event.get("fault")));
  }
};

}  // namespace

void add_order_checker(Checkers& all, const ClusterModel& model) {
  all.push_back(std::make_unique<RightOrder>(model));
  all.push_back(std::make_unique<RightPlan>());
}

}  // namespace duet::checker
