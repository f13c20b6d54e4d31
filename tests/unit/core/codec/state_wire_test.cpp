// SPDX-License-Identifier: Apache-2.0
// What a shared state may not contain.
#include "core/codec/state_wire.hpp"

#include "tests/catch.hpp"
#include "tests/unit/core/codec/refusals.hpp"
#include "tests/unit/core/codec/samples.hpp"

using namespace duet;
using test::why_refused;

namespace {

template <class Spoil>
std::string spoiled_state(Spoil spoil) {
  v1::ClusterState wire;
  put(wire, test::sample_state());
  spoil(wire);
  return why_refused<ClusterState>(wire);
}

}  // namespace

TEST_CASE("state wire: each refused value is named with its place", "[codec]") {
  CHECK(spoiled_state([](auto&) {}).empty());
  CHECK(spoiled_state([](auto& s) { s.mutable_nodes(0)->set_membership(v1::MEMBERSHIP_UNSPECIFIED); }) ==
        "nodes[0].membership: '0' is not a known value of this enumeration");
  CHECK(spoiled_state([](auto& s) {
          s.mutable_nodes(0)->mutable_incarnation()->set_boot("xyz");
        }).starts_with("nodes[0].incarnation.boot: 'xyz' is not"));
  CHECK(spoiled_state([](auto& s) {
          s.mutable_nodes(0)->mutable_evidence()->set_kind(static_cast<v1::EvidenceKind>(1));
        }).starts_with("nodes[0].evidence.kind: '1' is not a known value"));
  CHECK(spoiled_state([](auto& s) {
          s.mutable_nodes(0)->mutable_evidence()->set_kind(static_cast<v1::EvidenceKind>(99));
        }).starts_with("nodes[0].evidence.kind: '99' is not a known value"));
  CHECK(spoiled_state([](auto& s) {
          s.mutable_nodes(0)->mutable_evidence()->clear_id();
        }).starts_with("nodes[0].evidence.id: "));
  CHECK(spoiled_state([](auto& s) {
          s.mutable_resources(0)->mutable_on(0)->clear_activity();
        }).starts_with("resources[0].on[0].activity: "));
  CHECK(spoiled_state([](auto& s) {
          s.mutable_resources(0)->mutable_on(0)->mutable_pending()->clear_id();
        }).starts_with("resources[0].on[0].pending.id.sequence: '0' is not"));
  CHECK(spoiled_state([](auto& s) {
          s.mutable_resources(0)->mutable_on(0)->mutable_highest_op()->set_giver(0);
        }).starts_with("resources[0].on[0].highest_op.giver: "));
  CHECK(spoiled_state([](auto& s) {
          s.mutable_resources(0)->mutable_on(0)->mutable_failures(0)->set_count(-1);
        }).starts_with("resources[0].on[0].failures[0].count: -1 is not within 0 .. 1000000"));
  CHECK(spoiled_state([](auto& s) {
          s.mutable_fencing(0)->set_cause(static_cast<v1::CauseKind>(9));
        }).starts_with("fencing[0].cause: '9' is not"));
  CHECK(spoiled_state([](auto& s) { s.mutable_fencing(0)->set_target(0); }).starts_with("fencing[0].target: "));
  CHECK(spoiled_state([](auto& s) { s.mutable_prepared()->set_origin(0); }).starts_with("prepared.origin: "));
  CHECK(spoiled_state([](auto& s) { s.mutable_prepared()->set_acked(0, 0); }).starts_with("prepared.acked[0]: "));
  CHECK(spoiled_state([](auto& s) { s.set_fork(std::string(4097, 'x')); }) == "fork: 4097 is above the limit of 4096");
}

TEST_CASE("state wire: keys are strictly ascending, so that a state has one form only", "[codec][S16]") {
  CHECK(spoiled_state([](auto& s) { *s.add_nodes() = s.nodes(0); }).starts_with("nodes[1].node: '4' is not after"));
  CHECK(spoiled_state([](auto& s) {
          *s.add_resources() = s.resources(0);
        }).starts_with("resources[1].resource: 'VIP' is not after"));
  CHECK(spoiled_state([](auto& s) {
          *s.mutable_resources(0)->add_on() = s.resources(0).on(0);
        }).starts_with("resources[0].on[1].node: '1' is not after"));
}

TEST_CASE("state wire: an exit reason that is too long or not text is cut, and the result survives", "[codec]") {
  v1::OpOutcome wire;
  put(wire,
      OpOutcome{.status = OpStatus::done, .exit_code = 1, .reason = std::string(600, 'x'), .unix_ms = 0, .took_ms = 0});
  CHECK(wire.reason().size() == 512);
  CHECK(why_refused<OpOutcome>(wire).empty());
  put(wire, OpOutcome{.status = OpStatus::done, .exit_code = 1, .reason = "\xFF", .unix_ms = 0, .took_ms = 0});
  CHECK(why_refused<OpOutcome>(wire).empty());
  wire.set_exit_code(256);
  CHECK(why_refused<OpOutcome>(wire) == "exit_code: 256 is not within -1 .. 255");
}

TEST_CASE("state wire: the checks of 1,000 resources fit into a heartbeat", "[codec]") {
  Fitness fitness;
  for (std::size_t i = 0; i < limits::resources; ++i) {
    const std::string id = std::string(60, 'r') + std::to_string(i);
    fitness.checks.push_back({id, std::string(ServiceNote::text_length, 'x')});
    fitness.mute.push_back(id);
  }
  fitness.abridge_checks();
  v1::Fitness wire;
  put(wire, fitness);
  CHECK(wire.ByteSizeLong() < limits::stream_body / 3);
  v1::Check check;
  Fitness taken;
  take(check, wire, taken);
  CHECK((check.ok() && taken == fitness));
}

TEST_CASE("state wire: checks are read without lists_checks, which 0.6.0 still gets", "[codec][S17]") {
  const Fitness fitness{.checks = {{"haproxy", "refused"}}};
  v1::Fitness wire;
  put(wire, fitness);
  CHECK(wire.lists_checks());
  wire.clear_lists_checks();
  v1::Check check;
  Fitness taken;
  take(check, wire, taken);
  CHECK((check.ok() && taken == fitness));
}
