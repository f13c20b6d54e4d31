// SPDX-License-Identifier: Apache-2.0
// S26: when a stateless service starts beside a lost node, when it does not, and what follows the node's return.
#include "core/policy/forecast.hpp"
#include "tests/unit/core/node/stateless_pair.hpp"

namespace duet::test {

TEST_CASE_METHOD(StatelessPair, "stateless: only that service starts, and nothing else changes", "[node][S26]") {
  lose(active);
  pass(100ms);
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
  pass(30s);
  CHECK(changes(other).size() == 2);
  CHECK(state(other).node(active).unclean);
  CHECK_FALSE(state(other).node(active).evidence);
  CHECK(state(other).find("ip", active)->may_run);
  CHECK(edit(other, timeout_edit("30s")).error);
  CHECK(says(Code::resource_unfenced, "web runs on"));
  fence_works = true;
  pass(70s);
  CHECK(changes(other) == Calls{"start ip", "start proxy", "start db"});
  CHECK_FALSE(says(Code::resource_unfenced, ""));
}

TEST_CASE_METHOD(StatelessPair, "stateless: an answer or an unsent question means waiting", "[node][S26][ST1]") {
  const Hearing hearing = node(other).hears = GENERATE(Hearing::answered, Hearing::unsent);
  lose(active);
  pass(20s);
  CHECK(changes(other).empty());
  CHECK(node(other).questions.size() > 10);
  CHECK(state(other).find("ip", other)->failures.empty());
  CHECK(says(Code::resource_unknown, hearing == Hearing::answered ? "still answers" : "cannot ask"));
  CHECK(says(Code::fencing_needs_person, "db waits for an administrator"));
  CHECK_FALSE(says(Code::fencing_needs_person, "web"));
  node(other).hears = Hearing::silent;
  pass(1500ms);
  CHECK(changes(other).empty() == (hearing == Hearing::answered));  // one silence does not outweigh an answer
  pass(10s);
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
}

TEST_CASE_METHOD(StatelessPair, "stateless: a unit that would start a resource waits for the fencing", "[node][S26]") {
  node(other).ties = {{"proxy", ResourceFault::Kind::tie, "systemd would also start db.service"}};
  lose(active);
  pass(20s);
  CHECK(changes(other).empty());
  CHECK_FALSE(says(Code::resource_unknown, "starts without fencing"));
  SECTION("or for the repair of the unit") {
    node(other).ties.clear();
    pass(5s);
    CHECK(changes(other) == Calls{"start ip", "start proxy"});
  }
  SECTION("and starts after it") {
    fence_works = true;
    pass(70s);
    CHECK(changes(other).size() == 3);
  }
}

TEST_CASE_METHOD(StatelessPair, "stateless: a tie that comes after the takeover stops only new starts", "[node][S26]") {
  lose(active);
  pass(5s);
  node(other).ties = {{"proxy", ResourceFault::Kind::tie, "systemd would also start db.service"}};
  pass(5s);
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
  node(other).running["proxy"] = false;
  pass(70s);
  CHECK(std::ranges::count(changes(other), "start proxy") == 1);
}

TEST_CASE_METHOD(StatelessPair, "stateless: a survivor in standby promises no start", "[node][S26]") {
  change({SetNodeAttributes{{other}, {{"standby", "on"}}}});
  lose(active);
  pass(10s);
  CHECK_FALSE(says(Code::resource_unknown, "starts without fencing"));
  REQUIRE_FALSE(edit(other, {SetNodeAttributes{{other}, {{"standby", ""}}}}).error);
  pass(5s);
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
}

TEST_CASE_METHOD(StatelessPair, "stateless: a conflict beside the unfenced peer may be that peer", "[node][S26]") {
  lose(active);
  pass(5s);
  ClusterView view = node(other).core->view(now, {});
  view.state.nodes.at(other).fitness.addresses.conflicts = {{"ip", "192.0.2.1 is also in use"}};
  const std::vector<Finding> reasons = status_model(view, plan_of(view)).reasons;
  const auto conflict = std::ranges::find(reasons, Code::address_conflict, &Finding::code);
  REQUIRE(conflict != reasons.end());
  CHECK_THAT(conflict->fix, Catch::Contains("reconnect or fence it"));
}

TEST_CASE_METHOD(StatelessPair, "stateless: the questions begin when the peer is overdue", "[node][S26]") {
  pass(10s);
  for (const NodeId id : {n1, n4}) node(id).questions.clear();
  wire_cut = true;
  pass(3s);
  CHECK(node(other).questions.size() > 3);
  CHECK(node(active).questions.empty());
  CHECK(changes(other).empty());
}

TEST_CASE_METHOD(StatelessPair, "stateless: nothing starts without a loss that counts", "[node][S26]") {
  SECTION("the attribute was removed") {
    change({UpdateResource{"web", {}, {{"requires", ""}}, {}}});
    lose(active);
  }
  SECTION("only its duetd is gone") {
    lose(active, LeaveReason::process_down);
  }
  SECTION("no quorum") {
    survivor_is_quorate = false;
    lose(active);
  }
  SECTION("no corosync") {
    step(other, StreamClosed{});
    node(active).up = false;
  }
  SECTION("maintenance of the cluster") {
    change({SetAttributes{AttributeScope::properties, {{"maintenance-mode", "true"}}}});
    lose(active);
  }
  SECTION("maintenance of the lost node") {
    change({SetNodeAttributes{{active}, {{"maintenance", "on"}}}});
    lose(active);
  }
  SECTION("maintenance of this node, which ends after the loss") {
    change({SetNodeAttributes{{other}, {{"maintenance", "on"}}}});
    lose(active);
    static_cast<void>(edit(other, {SetNodeAttributes{{other}, {{"maintenance", ""}}}}));
  }
  pass(20s);
  CHECK(changes(other).empty());
}

TEST_CASE_METHOD(StatelessPair, "stateless: after a return the new copy stays, and is announced", "[node][S26]") {
  change({UpdateResource{"web", {}, {{"multiple-active", GENERATE("stop_start", "stop_only", "block")}}, {}}});
  split(other);
  if (GENERATE(false, true)) replace(other, node(other).core->handover());
  meet();
  CHECK(changes(active) == Calls{"stop ip", "stop proxy"});
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
  CHECK(node(other).announced == Calls{"192.0.2.1"});
  CHECK(node(active).announced.empty());
  CHECK(runs_on("db") == active);
  CHECK_FALSE(state(n1).resources.at("ip").is_taken_over());
  CHECK(node(n1).core->state_digest() == node(n4).core->state_digest());
}

TEST_CASE_METHOD(StatelessPair, "stateless: a takeover that is under way at the return is finished", "[node][S26]") {
  node(other).hanging = {"proxy start"};
  split(other);
  meet();
  pass(1s);
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
  node(other).hanging.clear();
  let_go(other);
  pass(3s);
  CHECK(changes(active) == Calls{"stop ip", "stop proxy"});
  CHECK((runs_on("ip") == other && runs_on("proxy") == other));
}

TEST_CASE_METHOD(StatelessPair, "stateless: a copy that gives way waits for its last member's start", "[node][S26]") {
  for (const std::string number : {"2", "3"}) {
    Primitive address = primitive("ip" + number);
    address.agent.type = "IPaddr2";
    address.parameters["ip"] = "192.0.2." + number;
    change({CreateResource{address, GroupPlace{"web", {}, {}}}});
  }
  node(other).hanging = {"ip3 start"};
  split(other);
  REQUIRE_FALSE(edit(other, {SetNodeAttributes{{other}, {{"standby", "on"}}}}).error);
  meet();
  pass(2s);
  CHECK(std::ranges::count(changes(other), "stop proxy") == 0);
  node(other).hanging.clear();
  let_go(other);
  pass(3s);
  CHECK(std::ranges::count(changes(other), "stop proxy") == 1);
}

TEST_CASE_METHOD(StatelessPair, "stateless: the takeover after a return is as quick as the first", "[node][S26]") {
  split(other);
  meet();
  pass(3s);
  node(active).operations.clear();
  lose(other);
  pass(1s);
  CHECK(changes(active) == Calls{"start ip", "start proxy"});
}

TEST_CASE_METHOD(StatelessPair, "stateless: the second copy of a node that returns is no outage", "[node][S26]") {
  node(active).hanging.insert("ip stop");
  split(other);
  meet();
  CHECK_FALSE(says(Code::resource_active_twice, "proxy"));
  CHECK(says(Code::resource_unfenced, "proxy is active on"));
  // Nothing stops an unmanaged copy.
  REQUIRE_FALSE(edit(other, {UpdateResource{"proxy", {}, {{"is-managed", "false"}}, {}}}).error);
  pass(1s);
  CHECK(says(Code::resource_active_twice, "proxy"));
}

TEST_CASE_METHOD(StatelessPair, "stateless: a restarted duetd still takes over", "[node][S26]") {
  node(other).hears = Hearing::answered;
  lose(active);
  pass(2s);
  replace(other, node(other).core->handover());
  node(other).hears = Hearing::silent;
  alone(other);
  pass(2s);  // it does not know which node had the address last
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
}

TEST_CASE_METHOD(StatelessPair, "stateless: the old node asks before it restarts the address", "[node][S26]") {
  const Hearing hearing = node(active).hears = GENERATE(Hearing::answered, Hearing::silent);
  lose(other);
  node(active).running["ip"] = false;
  pass(30s);
  CHECK(node(active).running["ip"] == (hearing == Hearing::silent));
}

TEST_CASE_METHOD(StatelessPair, "stateless: in a move that a split interrupts, the target goes first", "[node][S26]") {
  node(active).hanging.insert("ip stop");
  REQUIRE_FALSE(act(n1, MoveResource{"web", other}).error);
  lose(other);
  node(active).hanging.clear();
  let_go(active);
  pass(1s);
  CHECK_FALSE(node(active).running["ip"]);
  pass(10s);
  CHECK(node(active).running["ip"]);
}

TEST_CASE_METHOD(StatelessPair, "stateless: the old node announces its address once it has fenced", "[node][S26]") {
  fence_works = true;
  lose(other);
  pass(10s);
  CHECK(node(active).announced == Calls{"192.0.2.1"});
}

TEST_CASE_METHOD(StatelessBesideClone, "stateless: an address moves beside a clone", "[node][S26]") {
  split(other);
  CHECK(changes(other) == Calls{"start ip"});
  meet();
  CHECK(changes(other) == Calls{"start ip"});
  CHECK(changes(active) == Calls{"stop ip"});
}

TEST_CASE_METHOD(StatelessPair, "stateless: a takeover follows from the loss, and a cut-off node takes it back",
                 "[node]") {
  node(other).hears_neighbours = false;
  split(other, 8s);
  node(other).up = false;
  pass(8s);
  node(other).up = true;
  meet();
  pass(4s);
  REQUIRE(runs_on("ip") == active);
  std::uint64_t loss = 0;
  std::vector<OutageRecord> records;
  for (const ClusterEvent& event : node(other).core->events(0)) {
    if (event.facts->action == EventAction::membership && event.facts->result == EventResult::lost) loss = event.number;
    if (loss != 0 && event.facts->action == EventAction::start) CHECK(event.cause == loss);
    if (loss != 0 && event.facts->outage && event.subject == "web") records.push_back(*event.facts->outage);
  }
  REQUIRE(records.size() == 2);
  CHECK((records[1].replaces(records[0]) && records[1].was_out_of_contact()));
}

TEST_CASE_METHOD(StatelessPair, "stateless: the records say that the service did not wait", "[node][S26]") {
  lose(active);
  pass(5s);
  fence_works = true;
  pass(70s);
  std::map<ObjectId, OutageRecord> records;
  for (const ClusterEvent& event : node(other).core->events(0)) {
    if (event.facts->outage && event.facts->outage->loss) records[event.subject] = *event.facts->outage;
  }
  CHECK(outage_text(records.at("web")).ends_with("was lost, and stateless services did not wait for its fencing"));
  CHECK(records.at("db").loss->end == NodeLoss::End::fenced);
  CHECK(records.at("db").began_ms == records.at("web").began_ms);
  CHECK(records.at("db").lasted_ms > records.at("web").lasted_ms + 4000);
}

TEST_CASE_METHOD(StatelessPair, "stateless: the forecast moves only that service", "[node][S26]") {
  ClusterConfig config = node(other).core->committed().config;
  ClusterConfig without_devices = config;
  without_devices.devices.clear();
  ClusterState lost = state(other);
  REQUIRE_FALSE(lose_node(without_devices, lost, active));
  CHECK(suppose_silence(config, lost, active) == std::vector<ObjectId>{"web"});
  const ClusterState end = forecast({config, lost, true, {}}).end;
  CHECK(end.find("proxy", other)->activity == Activity::running);
  CHECK(end.find("db", other)->activity == Activity::stopped);
}

TEST_CASE_METHOD(StatelessPair, "stateless: with fencing disabled an answer means waiting, too", "[node][S26]") {
  disable_fencing();
  node(other).hears = Hearing::answered;
  lose(active);
  pass(20s);
  CHECK(changes(other) == Calls{"start db"});
  CHECK(state(other).find("ip", other)->failures.empty());
  node(other).hears = Hearing::silent;
  pass(5s);
  CHECK(changes(other) == Calls{"start db", "start ip", "start proxy"});
}

TEST_CASE_METHOD(StatelessPair, "stateless: with fencing disabled the new copy stays, unless it has state",
                 "[node][S26]") {
  const bool has_state = GENERATE(false, true);
  disable_fencing();
  change({UpdateResource{"db", {}, {{"target-role", "Stopped"}}, {}}});
  if (has_state) change({CreateResource{primitive("data"), GroupPlace{"web", {}, {}}}});
  for (const NodeId id : {n1, n4}) node(id).operations.clear();
  split(other);
  meet();
  pass(3s);
  CHECK(std::ranges::contains(changes(other), "stop ip") == has_state);
  CHECK(std::ranges::contains(changes(active), "stop ip"));
  CHECK(runs_on("ip"));
}

TEST_CASE_METHOD(StatelessPair, "stateless: a node that cannot have one address gives up the service", "[node][S26]") {
  Primitive second = primitive("ip2");
  second.agent.type = "IPaddr2";
  second.parameters["ip"] = "192.0.2.2";
  change({CreateResource{second, GroupPlace{"web", {}, {}}}});
  if (GENERATE(false, true)) disable_fencing();
  bool gives_up = true;
  SECTION("it has no carrier") {
    node(active).hears = Hearing::unsent;
    node(active).link = InterfaceFault::no_carrier;
  }
  SECTION("the peer answers") {
    peer_answers(active);
    node(active).inquiries_fail = Errc::not_found;
  }
  SECTION("but not if another machine answers, or if the question has failed") {
    node(active).hears = GENERATE(Hearing::answered, Hearing::unsent);
    gives_up = false;
  }
  lose(other);
  pass(3s);
  CHECK(node(active).checks.at("ip2").contains("check-carrier"));
  node(active).running["ip2"] = false;
  pass(30s);
  CHECK(node(active).running["ip"] != gives_up);
  CHECK(node(active).running["proxy"] != gives_up);
  node(active).hears = Hearing::silent;
  node(active).link = InterfaceFault::none;
  node(active).answerers.clear();
  pass(6s);
  CHECK((node(active).running["ip"] && node(active).running["proxy"] && node(active).running["ip2"]));
}

TEST_CASE_METHOD(StatelessPair, "stateless: a lost carrier of another address is left to the fencing", "[node][S26]") {
  change({UpdateResource{"web", {}, {{"requires", ""}}, {}}});
  lose(other);
  pass(3s);
  CHECK_FALSE(node(active).checks.at("ip").contains("check-carrier"));
}

TEST_CASE_METHOD(StatelessPair, "stateless: an earlier member may create the interface", "[node][S26]") {
  disable_fencing();
  change({CreateResource{primitive("vlan"), GroupPlace{"web", "ip", {}}}});
  node(other).hears = Hearing::unsent;
  node(other).link = InterfaceFault::no_interface;
  node(other).operations.clear();
  lose(active);
  pass(3s);
  CHECK((node(other).running["vlan"] && !node(other).running["ip"]));
  node(other).hears = Hearing::silent;
  node(other).link = InterfaceFault::none;
  pass(2s);
  CHECK(node(other).running["ip"]);
}

TEST_CASE_METHOD(StatelessPair, "stateless: long after a fencing the peer may have started alone", "[node][S26]") {
  fence_works = true;
  lose(other);
  pass(20s);
  REQUIRE(state(active).node(other).evidence);
  node(active).hears = Hearing::answered;
  node(active).running["ip"] = false;
  pass(30s);
  CHECK_FALSE(node(active).running["ip"]);
  SECTION("it waits until the address is free") {
    node(active).hears = Hearing::silent;
  }
  SECTION("or the service is stateless no longer") {
    REQUIRE_FALSE(edit(active, {UpdateResource{"web", {}, {{"requires", ""}}, {}}}).error);
  }
  pass(6s);
  CHECK(node(active).running["ip"]);
}

}  // namespace duet::test
