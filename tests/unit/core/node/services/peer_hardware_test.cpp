// SPDX-License-Identifier: Apache-2.0
// When an ARP answer with the peer's hardware address is no conflict.
#include "core/node/services/peer_hardware.hpp"

#include "tests/catch.hpp"

TEST_CASE("peer hardware: harmless only if the peer cannot have the address", "[node]") {
  using namespace duet;
  const NodeId other{2};
  ClusterConfig config;
  config.devices.emplace_back().id = "power";
  ClusterState state;
  NodeState& peer = state.nodes[other];
  peer.fitness.addresses.hardware = {0x525400000001, 0x020000000002};
  node::PeerHardware hardware;
  hardware.remember(peer.fitness.addresses.hardware);
  peer.fitness = {};
  hardware.remember(peer.fitness.addresses.hardware);
  const auto harmless = [&] { return hardware.harmless_for("VIP", other, config, state, {}); };
  CHECK(harmless() == "525400000001 020000000002");

  SECTION("it may run there") {
    state.resources["VIP"].on[other].may_run.emplace();
    CHECK(harmless().empty());
  }
  SECTION("another program has added an address there") {
    peer.fitness.add({Ability::keep_stopped, "added outside the cluster"});
    CHECK(harmless().empty());
  }
  SECTION("its boot has ended") {
    peer.evidence.emplace().kind = GENERATE(EvidenceKind::fenced, EvidenceKind::clean_leave, EvidenceKind::new_boot);
    CHECK_FALSE(harmless().empty());
  }
  SECTION("nothing has verified that") {
    peer.evidence.emplace().kind = GENERATE(EvidenceKind::administrator, EvidenceKind::fencing_disabled);
    CHECK(harmless().empty());
  }
  SECTION("beside a fabric device, the device that fenced decides") {
    config.devices.emplace_back().id = "san";
    config.devices.back().meta["provides"] = "unfencing";
    peer.evidence.emplace().kind = EvidenceKind::fenced;
    FenceEvent& event = state.fencing.emplace_back();
    event.outcome = FenceOutcome::succeeded;
    event.device = "san";
    CHECK(harmless().empty());
    event.device = "power";
    CHECK_FALSE(harmless().empty());
  }
}
