// SPDX-License-Identifier: Apache-2.0
// When an address without a carrier fails at once, and what its agent is told.
#include "core/node/resources/carrier_loss.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

namespace {

struct CarrierRig : Rig {
  CarrierRig() {
    commit([](ClusterConfig& edited) { edited.primitives.front().agent = {"ocf", "duet", "IPaddr2"}; });
    on(n1).activity = Activity::running;
    state.nodes[n4].fitness.readiness = Readiness{.round = 1};
    services.peer.heard(n4);
    resources.carrier.hinted("R");
  }
  /// The setting of the watch after some time, during which a heartbeat of this node has come back or not.
  std::string after(Duration time, bool is_delivered) {
    pass(time);
    if (is_delivered) services.peer.heard(n1);
    resources.carrier.poll();
    resources.monitors.poll();
    for (WatchResource& watch : executed<WatchResource>()) setting = watch.check["check-carrier"];
    return setting;
  }
  std::string after_two_heartbeats() {
    after(1ms, true);
    after(100ms, false);
    return after(1ms, true);
  }
  std::string setting;
};

}  // namespace

TEST_CASE_METHOD(CarrierRig, "carrier loss: two heartbeats must come back, and they count only briefly", "[node]") {
  CHECK(after(1ms, true) == "true");
  CHECK(after(100ms, false) == "true");
  CHECK(after(500ms, false) == "true");
  CHECK(after(1ms, true) == "at-once");
  CHECK(after(500ms, true) == "true");
}

TEST_CASE_METHOD(CarrierRig, "carrier loss: the peer must be able to take the address", "[node]") {
  const int obstacle = GENERATE(range(0, 7));
  CAPTURE(obstacle);
  std::optional<Readiness>& report = state.nodes[n4].fitness.readiness;
  if (obstacle == 1) report->faults = {{"R", "the interface eth1 has no carrier"}};
  if (obstacle == 2) report->faults.resize(Readiness::faults_max, {"other", "a fault"});
  if (obstacle == 3) report.reset();
  if (obstacle == 4) services.view.set_group({n1}, now());
  if (obstacle == 5) commit([](ClusterConfig& edited) { edited.primitives.front().meta["readiness"] = "false"; });
  if (obstacle == 6) commit([](ClusterConfig& edited) { edited.nodes.back().attributes["standby"] = "on"; });
  CHECK(after_two_heartbeats() == (obstacle == 0 ? "at-once" : "true"));
}

TEST_CASE_METHOD(CarrierRig, "carrier loss: only a start judges the carrier itself, if duet-execd sees it", "[node]") {
  Primitive address = services.config.effective().primitives.front();
  const auto is_left_to_duet = [&](Action action) {
    return node::job_for(services.config.effective(), address, services.step.identity(), action, 0s)
        .meta.contains("check-carrier");
  };
  CHECK(is_left_to_duet(Action::monitor));
  CHECK(is_left_to_duet(Action::probe));
  CHECK_FALSE(is_left_to_duet(Action::start));
  address.parameters["network_namespace"] = "blue";
  CHECK_FALSE(is_left_to_duet(Action::monitor));
}

}  // namespace duet::test
