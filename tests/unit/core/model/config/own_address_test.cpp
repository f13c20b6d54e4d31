// SPDX-License-Identifier: Apache-2.0
// Which members of a group form a run of addresses.
#include "core/model/config/own_address.hpp"

#include "tests/catch.hpp"

using namespace duet;

TEST_CASE("own address: a run is two or more neighbours of Duet's agent in an ordered group", "[model]") {
  ClusterConfig config;
  Group group;
  group.id = "G";
  for (const char* agent : {"ocf:duet:IPaddr2", "ocf:duet:IPaddr2", "ocf:heartbeat:IPaddr2", "ocf:duet:IPaddr2",
                            "systemd:web", "ocf:duet:IPaddr2", "ocf:duet:IPaddr2", "ocf:duet:controld"}) {
    Primitive& member = config.primitives.emplace_back();
    member.id = std::to_string(group.members.size());
    member.agent = *AgentRef::parse(agent);
    group.members.push_back(member.id);
  }
  CHECK(address_runs(config, group) == std::vector<std::vector<ObjectId>>{{"0", "1"}, {"5", "6"}});
  if (GENERATE(true, false)) {
    group.meta["members-ordered"] = "false";
  } else {
    config.clones.push_back({"C", "G", {}});
  }
  CHECK(address_runs(config, group).empty());
}
