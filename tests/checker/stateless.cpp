// SPDX-License-Identifier: Apache-2.0
// S26: beside a peer that is absent without evidence, a stateless service starts only while nobody answers for its
// addresses. ClusterModel::may_take_over() says when S1b and S2 exempt such a start.

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"

namespace duet::checker {

namespace {

/// A silence counts for 1 s, and the start may begin 1 s after its order (S12).
constexpr Duration silence_justifies = 2100ms;
/// An answer cannot call back a start that is already ordered.
constexpr Duration ordered_before = 1100ms;

class UnansweredStart final : public Checker {
 public:
  explicit UnansweredStart(const ClusterModel& model) : Checker{"S26"}, model_{model} {}

  [[nodiscard]] bool needs_stateless() const override { return true; }

  void on(Duration now, const TraceEvent& event) override {
    const auto place = [&] { return Place{event.get("resource"), event.node}; };
    if (event.kind == TraceKind::decision && event.get("rule") == "address_heard") {
      Heard& heard = heard_[place()];
      if (event.get("what") == "silent") {
        heard = {now, std::nullopt};
      } else if (!heard.contradicted) {
        heard.contradicted = now;
      }
    }
    if (event.kind == TraceKind::op_end && event.get("status") == "done") {
      const bool runs = event.get("rc") == "0" && (event.get("action") == "start" || event.get("action") == "probe");
      runs ? static_cast<void>(held_.insert(place())) : static_cast<void>(held_.erase(place()));
    }
    if (event.kind == TraceKind::boot) std::erase_if(held_, [&](const Place& one) { return one.second == event.node; });
    if (event.kind == TraceKind::op_begin && event.get("action") == "start") check(now, place());
  }

 private:
  struct Heard {
    std::optional<Duration> silent;
    std::optional<Duration> contradicted;  ///< the first other result since
  };

  void check(Duration now, const Place& start) {
    const auto& [resource, node] = start;
    const std::vector<std::string>* addresses = model_.stateless_addresses(node, resource);
    if (addresses == nullptr || !model_.is_beside_unfenced(node)) return;
    evaluated();
    for (const std::string& address : *addresses) {
      // A node that believes it has the address asks nobody, but it does ask before it starts that address.
      if (address != resource && (held_.contains({address, node}) || model_.is_up(address, node))) continue;
      const Heard& heard = heard_[{address, node}];
      const bool is_contradicted = heard.contradicted && now - *heard.contradicted > ordered_before;
      if (heard.silent && now - *heard.silent <= silence_justifies && !is_contradicted) continue;
      return violated(now, formatted("n{} starts {} without evidence, and has not just heard silence for {}", node,
                                     resource, address));
    }
  }

  const ClusterModel& model_;
  std::map<Place, Heard> heard_;
  std::set<Place> held_;  ///< by the last ordered operation
};

}  // namespace

void add_stateless_checker(Checkers& all, const ClusterModel& model) {
  all.push_back(std::make_unique<UnansweredStart>(model));
}

}  // namespace duet::checker
