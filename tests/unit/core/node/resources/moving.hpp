// SPDX-License-Identifier: Apache-2.0
// A serving pair whose group can be moved in each way, and the records of its outages.
#pragma once

#include <algorithm>

#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

namespace duet::test::moves {

using State = OutageRecord::State;

inline std::vector<OutageRecord> outages(Pair& pair, NodeId teller, const ObjectId& service = "hagroup") {
  std::vector<OutageRecord> all;
  for (const ClusterEvent& event : pair.node(teller).core->events(0)) {
    if (event.facts->outage && event.subject == service) all.push_back(*event.facts->outage);
  }
  std::ranges::stable_sort(all, {}, &OutageRecord::sequence);
  return all;
}

inline std::vector<OutageRecord> open_outages(Pair& pair, NodeId teller) {
  return pair.node(teller).core->view(pair.now, {}).outages;
}

struct Injected {
  MoveCause cause;
  std::string words;
};

/// A serving pair with a rule, and each way of moving its group. Every way restores the conditions for the next.
struct Moving : Serving {
  Moving() {
    change({UpdateResource{"hagroup", {}, {{"migration-threshold", "1"}}, {}},
            AddLocationRule{{"uplink", "hagroup", "pingd eq 0", Score::minus_infinity()}},
            CreateResource{primitive("follower"), std::nullopt},
            AddColocation{{"with", "follower", "hagroup", Score::infinity()}}});
  }
  void change(const std::vector<ConfigEdit>& edits, const std::string& command = "other change") {
    REQUIRE_FALSE(edit(other, edits, command).error);
    advance(2s);
  }
  void ask_for(const ClusterAction& action) {
    REQUIRE_FALSE(act(other, action).error);
    advance(2s);
  }
  std::vector<MoveRecord> records(NodeId teller, const ObjectId& service = "hagroup") {
    std::vector<MoveRecord> all;
    for (const OutageRecord& outage : outages(*this, teller, service)) {
      if (const auto move = move_of(outage)) all.push_back(*move);
    }
    return all;
  }
  void lose_and_boot(NodeId lost) {
    powered_off.insert(lost);
    node(lost).running.clear();
    lose(lost);
    advance(8s);
    boot(lost, "boot at " + std::to_string(now.since_origin().count()));
    meet();
    advance(4s);
  }
  void break_service(const ObjectId& id) {
    node(active).running[id] = false;
    step(active, ExecReplied{ResourceHint{id, "gone"}});
    advance(2s);
  }

  Injected inject(unsigned way) {
    switch (way) {
      case 0:
        lose_and_boot(active);
        return {MoveCause::fencing, "was fenced (unreachable)"};
      case 1:
        step(active, StopWanted{});
        advance(3s);
        lose_and_boot(active);
        return {MoveCause::reboot, active == n1 ? "server1" : "server4"};
      case 2:
      case 3:
        break_service(way == 2 ? "VIP" : "haproxy");
        ask_for(CleanupResource{});
        return {MoveCause::failure, way == 2 ? "VIP: it failed" : "haproxy: it failed"};
      case 4:
        for (const char* value : {"0", "1"}) {
          REQUIRE_FALSE(act(active, WriteAttribute{{AttributeKind::transient, active, "pingd"}, value}).error);
          advance(2s);
        }
        return {MoveCause::rule, "constraint uplink"};
      case 5:
        change({SetNodeAttributes{{active}, {{"standby", "on"}}}}, "node standby");
        change({SetNodeAttributes{{active}, {{"standby", ""}}}});
        return {MoveCause::command, "'node standby'"};
      case 6:
        change({AddLocation{{"wish", "hagroup", other, Score::infinity()}}}, "constraint location");
        change({DeleteConstraints{{"wish"}}});
        return {MoveCause::command, "'constraint location'"};
      default:
        ask_for(MoveResource{"hagroup", other});
        return {MoveCause::command, "it was moved"};
    }
  }
};

}  // namespace duet::test::moves
