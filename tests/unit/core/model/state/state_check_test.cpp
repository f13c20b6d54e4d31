// SPDX-License-Identifier: Apache-2.0
// Each invariant of the shared state, broken on its own.
#include <functional>

#include "core/base/limits.hpp"
#include "core/model/state/state.hpp"
#include "tests/catch.hpp"

namespace duet {

TEST_CASE("state check: each contradiction is named", "[model]") {
  const NodeId up{1};
  const NodeId down{2};
  ClusterState state;
  NodeState& member = state.nodes[up];
  member.membership = Membership::joined;
  member.incarnation = {BootId{"a"}, 1};
  member.reported = member.in_ledger = true;
  member.joined_at = state.join_counter = 1;
  NodeState& fenced = state.nodes[down];
  fenced.incarnation = {BootId{"b"}, 1};
  fenced.evidence = Evidence{EvidenceKind::fenced, down, BootId{"b"}, "E3-1", "", {}};
  state.solo = true;
  ResourceState& resource = state.resources["R"];
  ResourceOnNode& place = resource.on[up];
  REQUIRE(state.contradiction().empty());

  const std::vector<std::pair<std::string, std::function<void()>>> breaks{
      {"not been given out", [&] { member.joined_at = 2; }},
      {"not unique", [&] { fenced.joined_at = 1; }},
      {"join is acknowledged twice", [&] { member.join_acks.assign(2, up); }},
      {"no boot", [&] { member.incarnation = {}; }},
      {"skipped a step", [&] { member.in_ledger = false; }},
      {"joined node is unclean", [&] { member.unclean = true; }},
      {"another boot", [&] { fenced.incarnation.boot = BootId{"c"}; }},
      {"down, but a member", [&] { fenced.membership = Membership::present; }},
      {"node is unknown", [&] { resource.on[NodeId{3}].probed = true; }},
      {"R on node 2: it may run on a node that is down", [&] { resource.on[down].may_run.emplace(); }},
      {"active outside", [&] { place.activity = Activity::running; }},
      {"ordered to start outside", [&] { place.pending.emplace().action = Action::start; }},
      {"may be promoted outside", [&] { place.may_be_promoted = true; }},
      {"failed outside", [&] { place.stop_failed = true; }},
      {"outside the may-be-promoted set", [&] { place.promotion = Promotion::promoted; }},
      {"future epoch", [&] { place.pending.emplace().id.epoch = 1; }},
      {"two failure records", [&] { place.failures.resize(2); }},
      {"only a clone", [&] { resource.change.emplace(); }},
      {"commits alone", [&] { (fenced = member).joined_at = ++state.join_counter; }},
      {"entry is acknowledged twice", [&] { state.prepared.emplace().acked.assign(2, up); }},
      {"too long", [&] { state.fencing.resize(limits::fencing_history + 1); }}};
  const auto& broken = breaks[GENERATE_COPY(range(std::size_t{0}, breaks.size()))];
  broken.second();
  CHECK_THAT(state.contradiction(), Catch::Contains(broken.first));
}

}  // namespace duet
