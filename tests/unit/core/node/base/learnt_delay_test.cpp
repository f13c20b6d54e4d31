// SPDX-License-Identifier: Apache-2.0
// The fencing delay grows with a slow device, and no node relies on it before the other one has it.
#include "core/node/base/learnt_delay.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

namespace {

struct SlowDevicePair : Serving {
  /// n1 fences n4, which stays off.
  void measure(Duration took) {
    advance(took + 1s, 500ms);
    power_off_takes = took;
    act(n1, FenceNode{n4});
    power_off_takes = {};
    REQUIRE(powered_off.contains(n4));
    lose(n4);
  }
  void bring_back() {
    boot(n4, "boot " + std::to_string(++boots));
    meet();
    advance(2s);
  }
  void learn(Duration took = 8s) {
    measure(took);
    bring_back();
  }
  Duration delay(NodeId id) { return node(id).core->fencing_delay(); }
  bool is_agreed(NodeId id) {
    const auto status = node(id).core->view(now, {}).delay;
    return status && status->agreed;
  }
  bool both_use(Duration value) {
    return delay(n1) == value && delay(n4) == value && is_agreed(n1) == (value > 5s) && is_agreed(n4) == (value > 5s);
  }
  bool has_stored(NodeId id, std::string_view prefix = "learnt-") {
    return std::ranges::any_of(node(id).disk.verified_devices,
                               [&](const ObjectId& record) { return record.starts_with(prefix); });
  }
  void update_device(const std::string& name, const std::string& value) {
    UpdateResource update;
    update.id = "vmfence";
    update.parameters[name] = value;
    REQUIRE_FALSE(edit(n1, {update}).error);
  }
  /// The keys under which 0.6.0 keeps the times of the present configuration.
  std::set<std::uint64_t> exact_keys() {
    std::set<std::uint64_t> keys;
    const ClusterConfig& config = node(n1).core->committed().config;
    for (const Node& target : config.nodes)
      keys.insert(timed_outlet(device_steps(config, config.devices[0], target)[0]));
    return keys;
  }
  void set_property(const std::string& value) {
    REQUIRE_FALSE(edit(n1, {SetAttributes{AttributeScope::properties, {{"priority-fencing-delay", value}}}}).error);
  }
  /// Lets the disks answer in turn. Whenever a split could fall, a delay that one node takes for agreed must be in use
  /// on the other, and on its disk.
  void step_through_agreement(NodeId first) {
    for (int turn = 0; turn < 24; ++turn) {
      for (const auto& [one, peer] : {std::pair{n1, n4}, std::pair{n4, n1}}) {
        if (!is_agreed(one)) continue;
        CHECK(delay(peer) == delay(one));
        CHECK(has_stored(peer, "learnt-delay-" + std::to_string(delay(one) / 1s)));
      }
      flush_disk((turn % 2 == 0) == (first == n1) ? n1 : n4);
      advance(300ms);
    }
  }

  int boots = 0;
};

}  // namespace

TEST_CASE_METHOD(SlowDevicePair, "learnt delay: it is twice the power-off, from 5 to 30 s", "[node][S5]") {
  const auto [took, learnt] =
      GENERATE(table<Duration, Duration>({{300ms, 5s}, {2500ms, 5s}, {2600ms, 6s}, {8s, 16s}, {40s, 30s}}));
  const auto committed = node(n1).core->committed().position;
  measure(took);
  CHECK(delay(n1) == 5s);  // the other node knows nothing yet
  bring_back();
  CHECK(both_use(learnt));
  CHECK(has_stored(n4) == (learnt > 5s));
  CHECK(node(n1).core->committed().position == committed);
  learn(100ms);
  CHECK(both_use(learnt));
}

TEST_CASE_METHOD(SlowDevicePair, "learnt delay: the node that is not preferred waits for it", "[node][S5]") {
  learn();
  advance(3s);
  const NodeId serving = *runs_on("VIP");
  lose(serving);
  advance(15s);
  CHECK_FALSE(powered_off.contains(serving));
  advance(2s);
  CHECK(powered_off.contains(serving));
}

TEST_CASE_METHOD(SlowDevicePair, "learnt delay: the administrator's value applies instead", "[node][S5]") {
  set_property("2s");
  learn();
  CHECK((delay(n1) == 2s && delay(n4) == 2s));
  set_property("");
  CHECK(both_use(16s));
}

TEST_CASE_METHOD(SlowDevicePair, "learnt delay: it ends with another address of the device", "[node][S5]") {
  learn();
  update_device("pcmk_off_timeout", "90s");
  advance(2s);
  CHECK(both_use(16s));
  update_device("ip", "192.0.2.1");
  advance(2s);
  CHECK(both_use(5s));
  CHECK_FALSE((has_stored(n1) || has_stored(n4)));
}

TEST_CASE_METHOD(SlowDevicePair, "learnt delay: it outlasts other changes of the device", "[node][S5]") {
  const auto [name, value] = GENERATE(table<std::string, std::string>({{"password", "example-new"},
                                                                       {"username", "operator"},
                                                                       {"power_timeout", "40"},
                                                                       {"pcmk_off_action", "reboot"},
                                                                       {"pcmk_host_map", "server1:one;server4:four"}}));
  CAPTURE(name);
  learn();
  bool was_withdrawn = false;
  std::vector<OutletTime> reported;
  spy = [&](const StreamMessage& message) {
    const auto* tick = std::get_if<Tick>(&message.body);
    if (tick == nullptr) return;
    was_withdrawn = was_withdrawn || tick->delay.offered_s != 16;
    reported = tick->delay.times;
  };
  update_device(name, value);
  advance(2s);
  CHECK((both_use(16s) && !was_withdrawn));
  // A peer of 0.6.0 has dropped its time, and gets it back in this way.
  CHECK(std::ranges::any_of(
      reported, [&](const OutletTime& time) { return exact_keys().contains(time.outlet) && time.took_ms == 8000; }));
  separate();
  boot(n1, "cold 1");
  boot(n4, "cold 4");
  meet();
  advance(3s);
  CHECK(both_use(16s));
}

TEST_CASE_METHOD(SlowDevicePair, "learnt delay: a time that 0.6.0 has stored counts and lasts", "[node][S5][S17]") {
  separate();
  for (const NodeId id : {n1, n4}) {
    for (const std::uint64_t key : exact_keys())
      node(id).disk.verified_devices.push_back(formatted("learnt-off-time-{:016x}-8000", key));
    node(id).disk.verified_devices.emplace_back("learnt-delay-16");
    boot(id, "upgraded " + std::to_string(id.get()));
  }
  meet();
  CHECK(both_use(16s));
  update_device("password", "example-new");
  advance(2s);
  CHECK(both_use(16s));
}

TEST_CASE_METHOD(SlowDevicePair, "learnt delay: it outlasts restarts, and a lost store", "[node][S5]") {
  learn();
  SECTION("a new duetd inherits the agreement") {
    const auto handover = node(n1).core->handover();
    lose(n1, LeaveReason::process_down);
    CHECK(is_agreed(n4));
    replace(n1, handover);
    CHECK(is_agreed(n1));
  }
  SECTION("after a cold start it has to be confirmed") {
    separate();
    boot(n1, "cold 1");
    boot(n4, "cold 4");
    CHECK((delay(n1) == 16s && !is_agreed(n1)));
  }
  SECTION("a node with an empty store gets it from the other") {
    lose(n4);
    advance(40s);
    node(n4).disk = {};
    boot(n4, "new");
    CHECK(delay(n4) == 5s);
  }
  meet();
  advance(3s);
  CHECK(both_use(16s));
}

TEST_CASE_METHOD(SlowDevicePair, "learnt delay: it does not count while a store refuses it", "[node][S5]") {
  measure(8s);
  const NodeId full = GENERATE(n1, n4);
  node(full).disk_fails = true;
  bring_back();
  CHECK_FALSE((is_agreed(n1) || is_agreed(n4)));
  node(full).disk_fails = false;
  advance(15s);
  CHECK(both_use(16s));
}

TEST_CASE_METHOD(SlowDevicePair, "learnt delay: no step of a change lets the slots differ", "[node][S5]") {
  const NodeId first = GENERATE(n1, n4);
  if (GENERATE(false, true)) learn(4s);
  measure(8s);
  boot(n4, "slow disk");
  node(n1).disk_slow = node(n4).disk_slow = true;
  meet();
  step_through_agreement(first);
  CHECK(both_use(16s));
}

}  // namespace duet::test
