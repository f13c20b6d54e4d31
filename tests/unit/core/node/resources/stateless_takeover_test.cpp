// SPDX-License-Identifier: Apache-2.0
// S26: when a stateless service starts beside a lost node, when it does not, and what follows the node's return.
#include <algorithm>

#include "core/health/status_model.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/policy/forecast.hpp"
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

namespace {

/// The stateless group `web` and the ordinary `db` run on `active`, and no fencing succeeds.
struct StatelessPair : Pair {
  explicit StatelessPair(bool beside_clone = false) {
    meet();
    for (const NodeId id : {n1, n4}) step(id, DetectionChanged{3300ms});
    Primitive address = primitive("ip");
    address.agent.type = "IPaddr2";
    address.parameters["ip"] = "192.0.2.1";
    Primitive proxy = primitive("proxy");
    proxy.agent = {"systemd", "", "haproxy"};
    const GroupPlace group{"web", {}, {}};
    std::vector<ConfigEdit> edits{
        CreateDevice{{"vmfence", "fence_xvm", {{"pcmk_host_map", "server1:vm1;server4:vm4"}}, {}, {}}},
        CreateResource{address, group}, CreateResource{proxy, beside_clone ? std::nullopt : std::optional{group}},
        CreateResource{primitive("db"), std::nullopt}, UpdateResource{"web", {}, marks, {}}};
    if (beside_clone) {
      edits.insert(edits.end(), {CreateClone{{"proxies", "proxy", {}}}, AddOrder{{"after", "proxies", "web"}},
                                 AddColocation{{"with", "web", "proxies", Score::infinity()}}});
    }
    change(edits);
    for (const char* id : {"web", "db"}) REQUIRE_FALSE(act(n1, MoveResource{id, active}).error);
    advance(3s);
    REQUIRE(runs_on("ip") == active);
    fence_works = false;
    for (const NodeId id : {n1, n4}) node(id).operations.clear();
  }

  void change(const std::vector<ConfigEdit>& edits) {
    REQUIRE_FALSE(edit(n1, edits).error);
    advance(2s);
  }
  /// Both nodes go on, and `second` hears of the split only when `first` has acted.
  void split(NodeId first, Duration lasts = 1s) {
    const NodeId second = first == n1 ? n4 : n1;
    lose(second);
    advance(lasts);
    node(second).up = true;
    lose(first);
    node(first).up = true;
  }
  std::vector<std::string> changes(NodeId id) {
    std::vector<std::string> all = node(id).operations;
    std::erase_if(all, [](const std::string& one) { return one.starts_with("probe"); });
    return all;
  }
  std::vector<Finding> health() {
    const ClusterView view = node(other).core->view(now, {});
    return status_model(view, plan_of(view)).reasons;
  }
  bool says(Code code, const std::string& text) {
    return std::ranges::any_of(health(),
                               [&](const Finding& one) { return one.code == code && one.text.contains(text); });
  }

  using Calls = std::vector<std::string>;
  const Attributes marks{{"requires", "nothing"}, {stateless_mark_name, "true"}};
  const NodeId active = GENERATE(n1, n4);  // n1 is the donor of a join
  const NodeId other = active == n1 ? n4 : n1;
};

struct StatelessBesideClone : StatelessPair {
  StatelessBesideClone() : StatelessPair{true} {}
};

}  // namespace

TEST_CASE_METHOD(StatelessPair, "stateless: only that service starts, and nothing else changes", "[node][S26]") {
  lose(active);
  advance(100ms);
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
  advance(30s);
  CHECK(changes(other).size() == 2);
  CHECK(state(other).node(active).unclean);
  CHECK_FALSE(state(other).node(active).evidence);
  CHECK(state(other).find("ip", active)->may_run);
  CHECK(edit(other, timeout_edit("30s")).error);
  CHECK(says(Code::resource_unfenced, "web runs on"));
  fence_works = true;
  advance(70s);
  CHECK(changes(other) == Calls{"start ip", "start proxy", "start db"});
  CHECK_FALSE(says(Code::resource_unfenced, ""));
}

TEST_CASE_METHOD(StatelessPair, "stateless: an answer or an unsent question means waiting", "[node][S26][ST1]") {
  const Hearing hearing = node(other).hears = GENERATE(Hearing::answered, Hearing::unsent);
  lose(active);
  advance(20s);
  CHECK(changes(other).empty());
  CHECK(node(other).questions > 10);
  CHECK(state(other).find("ip", other)->failures.empty());
  CHECK(says(Code::resource_unknown, hearing == Hearing::answered ? "still answers" : "cannot ask"));
  CHECK(says(Code::fencing_needs_person, "db waits for an administrator"));
  CHECK_FALSE(says(Code::fencing_needs_person, "web"));
  node(other).hears = Hearing::silent;
  advance(1500ms);
  CHECK(changes(other).empty() == (hearing == Hearing::answered));  // one silence does not outweigh an answer
  advance(10s);
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
}

TEST_CASE_METHOD(StatelessPair, "stateless: a unit that would start a resource waits for the fencing", "[node][S26]") {
  node(other).ties = {{"proxy", ResourceFault::Kind::tie, "systemd would also start db.service"}};
  lose(active);
  advance(20s);
  CHECK(changes(other).empty());
  CHECK_FALSE(says(Code::resource_unknown, "starts without fencing"));
  SECTION("or for the repair of the unit") {
    node(other).ties.clear();
    advance(5s);
    CHECK(changes(other) == Calls{"start ip", "start proxy"});
  }
  SECTION("and starts after it") {
    fence_works = true;
    advance(70s);
    CHECK(changes(other).size() == 3);
  }
}

TEST_CASE_METHOD(StatelessPair, "stateless: a tie that comes after the takeover stops only new starts", "[node][S26]") {
  lose(active);
  advance(5s);
  node(other).ties = {{"proxy", ResourceFault::Kind::tie, "systemd would also start db.service"}};
  advance(5s);
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
  node(other).running["proxy"] = false;
  advance(70s);
  CHECK(std::ranges::count(changes(other), "start proxy") == 1);
}

TEST_CASE_METHOD(StatelessPair, "stateless: a survivor in standby promises no start", "[node][S26]") {
  change({SetNodeAttributes{{other}, {{"standby", "on"}}}});
  lose(active);
  advance(10s);
  CHECK_FALSE(says(Code::resource_unknown, "starts without fencing"));
  REQUIRE_FALSE(edit(other, {SetNodeAttributes{{other}, {{"standby", ""}}}}).error);
  advance(5s);
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
}

TEST_CASE_METHOD(StatelessPair, "stateless: a conflict beside the unfenced peer may be that peer", "[node][S26]") {
  lose(active);
  advance(5s);
  ClusterView view = node(other).core->view(now, {});
  view.state.nodes.at(other).fitness.addresses.conflicts = {{"ip", "192.0.2.1 is also in use"}};
  const std::vector<Finding> reasons = status_model(view, plan_of(view)).reasons;
  const auto conflict = std::ranges::find(reasons, Code::address_conflict, &Finding::code);
  REQUIRE(conflict != reasons.end());
  CHECK_THAT(conflict->fix, Catch::Contains("reconnect or fence it"));
}

TEST_CASE_METHOD(StatelessPair, "stateless: the questions begin when the peer is overdue", "[node][S26]") {
  advance(10s);
  CHECK(node(other).questions == 0);
  wire_cut = true;
  advance(3s);
  CHECK(node(other).questions > 0);
  CHECK(node(active).questions == 0);
  CHECK(changes(other).empty());
}

TEST_CASE_METHOD(StatelessPair, "stateless: nothing starts without a loss that counts", "[node][S26][ST2]") {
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
  SECTION("it boots alone, and its quorum is unblocked") {
    node(active).up = false;
    boot(other, "again");
    alone(other);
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
  advance(20s);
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
  advance(1s);
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
  node(other).hanging.clear();
  let_go(other);
  advance(3s);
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
  advance(2s);
  CHECK(std::ranges::count(changes(other), "stop proxy") == 0);
  node(other).hanging.clear();
  let_go(other);
  advance(3s);
  CHECK(std::ranges::count(changes(other), "stop proxy") == 1);
}

TEST_CASE_METHOD(StatelessPair, "stateless: the takeover after a return is as quick as the first", "[node][S26]") {
  split(other);
  meet();
  advance(3s);
  node(active).operations.clear();
  lose(other);
  advance(1s);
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
  advance(1s);
  CHECK(says(Code::resource_active_twice, "proxy"));
}

TEST_CASE_METHOD(StatelessPair, "stateless: a restarted duetd still takes over", "[node][S26]") {
  node(other).hears = Hearing::answered;
  lose(active);
  advance(2s);
  replace(other, node(other).core->handover());
  node(other).hears = Hearing::silent;
  alone(other);
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
}

TEST_CASE_METHOD(StatelessPair, "stateless: the old node asks before it restarts the address", "[node][S26]") {
  const Hearing hearing = node(active).hears = GENERATE(Hearing::answered, Hearing::silent);
  lose(other);
  node(active).running["ip"] = false;
  advance(30s);
  CHECK(node(active).running["ip"] == (hearing == Hearing::silent));
}

TEST_CASE_METHOD(StatelessPair, "stateless: in a move that a split interrupts, the target goes first", "[node][S26]") {
  node(active).hanging.insert("ip stop");
  REQUIRE_FALSE(act(n1, MoveResource{"web", other}).error);
  lose(other);
  node(active).hanging.clear();
  let_go(active);
  advance(1s);
  CHECK_FALSE(node(active).running["ip"]);
  advance(10s);
  CHECK(node(active).running["ip"]);
}

TEST_CASE_METHOD(StatelessPair, "stateless: the old node announces its address once it has fenced", "[node][S26]") {
  fence_works = true;
  lose(other);
  advance(10s);
  CHECK(node(active).announced == Calls{"192.0.2.1"});
}

TEST_CASE_METHOD(StatelessBesideClone, "stateless: an address moves beside a clone", "[node][S26]") {
  split(other);
  CHECK(changes(other) == Calls{"start ip"});
  meet();
  CHECK(changes(other) == Calls{"start ip"});
  CHECK(changes(active) == Calls{"stop ip"});
}

TEST_CASE_METHOD(StatelessPair, "stateless: the records say that the service did not wait", "[node][S26]") {
  lose(active);
  advance(5s);
  fence_works = true;
  advance(70s);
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

}  // namespace duet::test
