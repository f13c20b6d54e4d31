// SPDX-License-Identifier: Apache-2.0
// What the events of an earlier duetd say about where resources run.
#include "core/node/resources/last_places.hpp"

#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

TEST_CASE("last places: a node that has left in good order knows nothing of its peer", "[node]") {
  ClusterConfig config;
  config.primitives = {primitive("here"), primitive("there")};
  const auto found = [](NodeId node, const char* id) {
    return ClusterEvent{.node = node, .subject = id, .facts = EventFacts{EventAction::probe, EventResult::ok}};
  };
  std::vector<ClusterEvent> events{found(n1, "here"), found(n4, "there")};
  CHECK(node::LastPlaces{config, n1, events}.of("there") == n4);
  events.push_back({.node = n1, .facts = EventFacts{EventAction::leave, EventResult::requested}});
  const node::LastPlaces places{config, n1, events};
  CHECK((places.of("here") == n1 && !places.of("there")));
}

TEST_CASE("last places: the newest record counts, although the peer sends it first", "[node]") {
  ClusterConfig config;
  config.primitives = {primitive("web")};
  const auto served = [](NodeId node, std::uint64_t sequence) {
    const OutageRecord outage{.state = OutageRecord::State::served, .sequence = sequence};
    return ClusterEvent{
        .node = node, .subject = "web", .facts = EventFacts{.action = EventAction::move, .outage = outage}};
  };
  CHECK(node::LastPlaces{config, n1, {served(n4, 9), served(n1, 8)}}.of("web") == n4);
}

}  // namespace duet::test
