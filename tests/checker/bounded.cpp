// SPDX-License-Identifier: Apache-2.0
// S22: nothing that duetd or duet-execd keeps exceeds its maximum. A slow leak would not reach one within a run, so
// also: at rest the queues are empty, and the tables know only the resources that are there.

#include <array>
#include <optional>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"

namespace duet::checker {

namespace {

constexpr std::uint64_t most_waiting = 100;  // the ten resources of a run, with an order and a few monitors each
constexpr int rests_of_a_leak = 3;           // in a row: at one of them the result of a monitor may be on its way

struct Limit {
  std::string_view name;
  std::uint64_t most = 0;
  /// At rest, for each resource; none: a history, which may be full.
  std::optional<std::uint64_t> resting;
};

constexpr std::array<Limit, 13> limits{{{"writes", most_waiting, 0},
                                        {"requests", most_waiting, 0},
                                        {"messages", 4096, 0},
                                        {"orders", most_waiting, 0},
                                        {"results", most_waiting, 0},
                                        {"lanes", most_waiting, 1},
                                        {"agents", most_waiting, 1},
                                        {"watches", most_waiting, 1},
                                        {"expiries", most_waiting, 2},
                                        {"causes", most_waiting, 2},
                                        {"commits", 100, std::nullopt},
                                        {"events", 1000, std::nullopt},
                                        {"fencings", 500, std::nullopt}}};

class Bounded final : public Checker {
 public:
  Bounded() : Checker{"S22"} {}

  void on(Duration now, const TraceEvent& event) override {
    if (event.kind == TraceKind::proc_start && event.get("process") == "duetd") too_long_.erase(event.node);
    if (event.kind == TraceKind::resource_use) {
      evaluated();
      for (const Limit& limit : limits) check(now, event, limit);
    }
    if (event.kind == TraceKind::exec_begin && number(event, "kept") > most_waiting) {
      violated(now, formatted("duet-execd of n{} keeps {} runs", event.node, event.get("kept")));
    }
  }

 private:
  void check(Duration now, const TraceEvent& event, const Limit& limit) {
    const std::uint64_t length = number(event, limit.name);
    if (length > limit.most) violated(now, formatted("duetd of n{} keeps {} {}", event.node, length, limit.name));
    if (!limit.resting || !event.text.contains("rest")) return;
    int& rests = too_long_[event.node][limit.name];
    rests = length > *limit.resting * number(event, "resources") ? rests + 1 : 0;
    if (rests == rests_of_a_leak) {
      violated(now, formatted("duetd of n{} keeps {} {} at rest, with {} resources", event.node, length, limit.name,
                              event.get("resources")));
    }
  }

  std::map<NodeNumber, std::map<std::string_view, int>> too_long_;  ///< at so many rests in a row
};

}  // namespace

void add_bounded_checker(Checkers& all) {
  all.push_back(std::make_unique<Bounded>());
}

}  // namespace duet::checker
