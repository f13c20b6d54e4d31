// SPDX-License-Identifier: Apache-2.0
// Administrator's commands on two machines: what happens, what is printed, what is told when it does not work.
#include "daemon/admind/commands.hpp"

#include <array>
#include <sstream>

#include "core/agentapi/kept_secrets.hpp"
#include "tests/catch.hpp"
#include "tests/unit/daemon/admind/pair_of_nodes.hpp"

using namespace duet;
using test::PairOfNodes;

namespace {

const std::string cluster_conf = R"(totem {
    version: 2
    cluster_name: TestCluster
}
nodelist {
    node {
        ring0_addr: 192.0.2.1
        name: server1
        nodeid: 1
    }
    node {
        ring0_addr: 192.0.2.4
        name: server4
        nodeid: 2
    }
}
)";

/// Both are in a cluster.
void join(PairOfNodes& pair) {
  for (test::TestNode* node : {&pair.server1, &pair.server4}) {
    node->machine.files[FileKind::corosync_conf] = cluster_conf;
    node->machine.files[FileKind::corosync_key] = "key of " + node->name;
  }
}

}  // namespace

TEST_CASE("commands: --all reaches the nodes of corosync.conf, nothing only this one", "[admind]") {
  PairOfNodes pair;
  join(pair);
  REQUIRE_FALSE(pair.run(ControlNodes{ClusterVerb::start, {}, true}).error);
  CHECK(pair.lines.text == "server1: Starting Cluster...\nserver4: Starting Cluster...\n");
  REQUIRE_FALSE(pair.run(ControlNodes{ClusterVerb::enable, {}, false}).error);
  CHECK(pair.lines.text == "server1: Cluster Enabled\n");
  CHECK(pair.server1.machine.verbs == std::vector{ClusterVerb::start, ClusterVerb::enable});
  CHECK(pair.server4.machine.verbs == std::vector{ClusterVerb::start});
}

TEST_CASE("commands: --all without a cluster says what to do", "[admind]") {
  PairOfNodes pair;
  const auto result = pair.run(ControlNodes{ClusterVerb::start, {}, true});
  REQUIRE(result.error);
  CHECK(result.error->code == Errc::not_found);
  CHECK(result.error->fix == "duet init NAME PEER --token=CODE, with the code of 'duet token' on PEER");
}

TEST_CASE("commands: a node that cannot be reached is named, the other one has done it", "[admind]") {
  PairOfNodes pair;
  join(pair);
  pair.server4.reachable = false;
  const auto result = pair.run(ControlNodes{ClusterVerb::stop, {}, true});
  REQUIRE(result.error);
  CHECK(result.error->what == "1 of 2 nodes could not be stopped");
  CHECK(result.error->why == "server4: server4: does not answer");
  CHECK(result.nodes.size() == 2);
  CHECK(pair.server1.machine.verbs == std::vector{ClusterVerb::stop});
}

TEST_CASE("commands: a new corosync.conf comes to both nodes with the key of this one", "[admind]") {
  PairOfNodes pair;
  join(pair);
  const std::string changed = cluster_conf + "# changed\n";
  REQUIRE_FALSE(pair.run(ChangeCorosync{changed, {}, false}).error);
  CHECK(pair.lines.text == "Sending updated corosync.conf to nodes...\nserver1: Succeeded\nserver4: Succeeded\n");
  for (test::TestNode* node : {&pair.server1, &pair.server4}) {
    CHECK(node->machine.files[FileKind::corosync_conf] == changed);
    CHECK(node->machine.files[FileKind::corosync_key] == "key of server1");
  }
}

TEST_CASE("commands: a corosync.conf that one node gets later has to be read then, which is said", "[admind]") {
  PairOfNodes pair;
  join(pair);
  pair.cut = [](const std::string&, const NodeRequestBody& request) -> std::optional<Error> {
    if (!std::holds_alternative<SwitchChange>(request)) return std::nullopt;
    return Error{Errc::timeout, "server4 does not answer"};
  };
  const auto result = pair.run(ChangeCorosync{{}, {}, true});
  REQUIRE(result.error);
  CHECK(result.error->code == Errc::unknown_result);
  CHECK(pair.lines.text.find("once all nodes have it: duet cluster reload corosync") != std::string::npos);
}

TEST_CASE("commands: a new key for corosync is random and the same on both nodes", "[admind]") {
  PairOfNodes pair;
  join(pair);
  REQUIRE_FALSE(pair.run(ChangeCorosync{{}, {}, true}).error);
  const std::string key = pair.server1.machine.files[FileKind::corosync_key];
  CHECK(key.size() == 256);
  CHECK(pair.lines.text.contains("Sending a new corosync key"));
  CHECK(pair.server4.machine.files[FileKind::corosync_key] == key);
  REQUIRE_FALSE(pair.run(ChangeCorosync{{}, {}, true}).error);
  CHECK(pair.server1.machine.files[FileKind::corosync_key] != key);
}

TEST_CASE("commands: a new machine learns its node name with corosync.conf", "[admind]") {
  PairOfNodes pair;
  join(pair);
  pair.server4.machine.files.clear();
  pair.cut = [](const std::string&, const NodeRequestBody& request) -> std::optional<Error> {
    if (!std::holds_alternative<AskDuetd>(request)) return std::nullopt;
    return Error{Errc::not_running, "duetd is not running"};
  };
  REQUIRE_FALSE(pair.run(ChangeCorosync{{}, {}, true}).error);
  CHECK(pair.server4.memory->find("server4").value_or(KnownNode{}).fingerprint == pair.server4.fingerprint);
}

TEST_CASE("commands: a corosync.conf that was made from an older one is refused", "[admind]") {
  PairOfNodes pair;
  join(pair);
  const auto result = pair.run(ChangeCorosync{cluster_conf, std::string(64, 'a'), false});
  REQUIRE(result.error);
  CHECK(result.error->code == Errc::refused);
}

TEST_CASE("commands: the fence key of this node comes to the other one, nobody sees it on the way", "[admind]") {
  PairOfNodes pair;
  join(pair);
  CHECK(pair.run(DistributeFenceKey{}).error->fix ==
        "run this command on the other node; only if that has none either: duet stonith key generate");
  pair.server1.machine.files[FileKind::fence_key] = "secret";
  const auto result = pair.run(DistributeFenceKey{});
  CHECK_FALSE(result.error);
  CHECK(pair.server4.machine.files[FileKind::fence_key] == "secret");
  const auto read = pair.nodes_of(pair.server1)->ask("server4", ReadFile{FileKind::fence_key}, 1s);
  REQUIRE(read);
  CHECK(std::get<FileState>(*read).content.empty());
}

TEST_CASE("commands: every node keeps a secret, one that was away gets it with the next change", "[admind]") {
  PairOfNodes pair;
  join(pair);
  pair.server4.reachable = false;
  const auto first = pair.run(KeepSecret{"one"});
  REQUIRE_FALSE(first.error);
  CHECK_THAT(pair.lines.text, Catch::StartsWith("server4: did not receive the agent secrets"));
  CHECK(pair.server4.machine.files[FileKind::agent_secrets].empty());
  pair.server4.reachable = true;
  const auto second = pair.run(KeepSecret{"two"});
  REQUIRE_FALSE(second.error);
  CHECK(second.text != first.text);
  const std::string& kept = pair.server4.machine.files[FileKind::agent_secrets];
  CHECK(kept == pair.server1.machine.files[FileKind::agent_secrets]);
  std::map<std::string, std::string> parameters{{"a", first.text}, {"b", second.text}};
  REQUIRE(reveal_secrets(parameters, kept));
  CHECK(parameters == std::map<std::string, std::string>{{"a", "one"}, {"b", "two"}});
  CHECK(pair.run(KeepSecret{"one"}).text == first.text);  // the same password again is no change
  pair.server4.machine.files.erase(FileKind::agent_secrets);
  CHECK_FALSE(pair.run(ChangeCorosync{}).error);
  CHECK(pair.server4.machine.files[FileKind::agent_secrets] == pair.server1.machine.files[FileKind::agent_secrets]);
}

namespace {

/// Seven of these fill the file of a fake machine.
KeepSecret long_secret(char letter) {
  return {std::string(500, letter)};
}

bool has_secret(test::TestNode& node, const std::string& reference) {
  return !secret_value(node.machine.files[FileKind::agent_secrets], reference).empty();
}

}  // namespace

TEST_CASE("commands: renewals drop no secret that is in use, on either node", "[admind]") {
  PairOfNodes pair;
  join(pair);
  const SecretReferences passwords{pair.run(long_secret('A')).text, pair.run(long_secret('B')).text};
  pair.server1.machine.secret_use = pair.server4.machine.secret_use = SecretUse{passwords};
  for (char letter = 'a'; letter <= 'z'; ++letter) {
    pair.server1.local->secrets().release(0);
    const auto token = pair.run(long_secret(letter));
    REQUIRE_FALSE(token.error);
    for (test::TestNode* node : {&pair.server1, &pair.server4}) {
      CAPTURE(node->name, letter);
      REQUIRE(has_secret(*node, token.text));
      for (const std::string& password : passwords) REQUIRE(has_secret(*node, password));
    }
  }
}

TEST_CASE("commands: a secret stays until its client has gone, whatever others store on either node", "[admind]") {
  PairOfNodes pair;
  join(pair);
  pair.server1.machine.secret_use = pair.server4.machine.secret_use = SecretUse{};
  pair.server1.machine.client = 1;
  const std::string pending = pair.run(long_secret('A')).text;
  pair.server1.machine.client = 0;
  const auto renew_often = [&](test::TestNode& node) {
    for (char letter = 'a'; letter <= 'j'; ++letter) {
      REQUIRE_FALSE(pair.run_on(node, long_secret(letter)).error);
      node.local->secrets().release(0);
    }
  };
  renew_often(pair.server4);
  renew_often(pair.server1);
  CHECK(has_secret(pair.server1, pending));
  CHECK(has_secret(pair.server4, pending));
  pair.server1.local->secrets().release(1);
  for (char letter = 'k'; letter <= 'q'; ++letter) REQUIRE_FALSE(pair.run(long_secret(letter)).error);
  CHECK_FALSE(has_secret(pair.server1, pending));
  CHECK(pair.run(long_secret('r')).error.value().code == Errc::limit);  // one change alone fills the file
}

TEST_CASE("commands: a secret is found, or stored again, under its reference", "[admind]") {
  PairOfNodes pair;
  join(pair);
  const std::string reference = secret_reference(std::string(32, '7'));
  CHECK(pair.run(KeepSecret{{}, reference}).error.value().code == Errc::not_found);
  CHECK(pair.run(KeepSecret{"one", "no reference"}).error.value().code == Errc::invalid_argument);
  CHECK(pair.run(KeepSecret{"one", reference}).text == reference);
  CHECK(pair.run(KeepSecret{"forged", reference}).text == reference);
  CHECK(pair.run(KeepSecret{{}, reference}).text == reference);
  CHECK(pair.server4.machine.files[FileKind::agent_secrets] == reference + " one\n");
}

namespace {

constexpr const char* host_key = "fingerprint of the host's key";

/// As duet-virtd asks for it, over a connection that proves `caller`.
Result<FenceKey> fetch(PairOfNodes& pair, const std::string& code, const std::string& caller = host_key) {
  const setup::PairingSession session{"exporter", caller, pair.server1.fingerprint};
  const auto typed = setup::pairing_key(code);
  REQUIRE(typed);
  auto given = pair.keys.give({"hv1", setup::pairing_proof(*typed, setup::PairingSide::caller, session)}, session);
  if (given) CHECK(given->proof == setup::pairing_proof(*typed, setup::PairingSide::answerer, session));
  return given;
}

}  // namespace

TEST_CASE("commands: the nodes get a new key only when both hosts accept it", "[admind]") {
  PairOfNodes pair;
  join(pair);
  pair.server1.machine.files[FileKind::fence_key] = "old";
  const auto accepts = [&](const std::string& code) {
    const setup::PairingSession session{"exporter", code, pair.server1.fingerprint};
    const auto proof = setup::pairing_proof(setup::pairing_key(code).value(), setup::PairingSide::caller, session);
    const auto given = pair.keys.give({"hv", proof}, session);
    REQUIRE(given);
    CHECK_FALSE(given->key == "old");
    return pair.keys.give({"hv", proof, true}, session);
  };
  std::istringstream codes{pair.run(DistributeFenceKey{"hv1 hv2 hv1", true}).text};
  std::array<std::string, 3> code;
  REQUIRE(codes >> code[0] >> code[1] >> code[2]);
  for (const std::string& of_first_host : {code[0], code[2]}) {
    const auto waits = accepts(of_first_host);
    REQUIRE_FALSE(waits);
    CHECK(waits.error().code == Errc::try_again);
    CHECK_THAT(waits.error().what, Catch::Contains("hv2"));
  }
  CHECK(accepts(code[1]));
  CHECK(accepts(code[2]));
}

TEST_CASE("commands: a fence host gets the key for a code of its own, and no other machine after it", "[admind]") {
  PairOfNodes pair;
  CHECK(pair.run(DistributeFenceKey{"hv1"}).error->code == Errc::not_found);  // no cluster yet
  join(pair);
  pair.server1.machine.files[FileKind::fence_key] = "secret";
  const std::string void_code = pair.run(DistributeFenceKey{"hv1"}).text;
  const auto offered = pair.run(DistributeFenceKey{"hv1"});
  REQUIRE_FALSE(offered.error);
  CHECK(offered.hosts.size() == 1);
  CHECK_FALSE(fetch(pair, void_code));
  const auto given = fetch(pair, offered.text);
  REQUIRE(given);
  CHECK(given->key == "secret");
  CHECK(fetch(pair, offered.text));  // the answer may have been lost
  const auto other = fetch(pair, offered.text, "another machine");
  REQUIRE_FALSE(other);
  CHECK_THAT(other.error().fix, Catch::Contains("duet stonith key distribute"));
  REQUIRE(pair.server1.memory->forget(pair.server4.fingerprint));
  CHECK(pair.run(DistributeFenceKey{"hv1"}).error->fix.starts_with("on server4: duet token;"));
}

TEST_CASE("commands: the pair's machines go with the key, and a host that needs them spends no code in vain",
          "[admind]") {
  PairOfNodes pair;
  join(pair);
  const std::string code = pair.run(DistributeFenceKey{"hv1"}).text;
  const setup::PairingSession session{"exporter", "first run", pair.server1.fingerprint};
  const auto proof = setup::pairing_proof(setup::pairing_key(code).value(), setup::PairingSide::caller, session);
  CHECK_FALSE(pair.keys.give({"hv1", proof, false, true}, session));
  CHECK(fetch(pair, code, "second run"));
  const std::string domains = "192.0.2.1:Node1,192.0.2.4:Node4";
  CHECK(fetch(pair, pair.run(DistributeFenceKey{"hv1", false, domains}).text).value().domains == domains);
}

TEST_CASE("commands: a new fence key is offered first, the nodes have the old one until the host accepts",
          "[admind][R44]") {
  PairOfNodes pair;
  join(pair);
  const auto made = fetch(pair, pair.run(DistributeFenceKey{"hv1"}).text);
  REQUIRE(made);
  CHECK(made->key.size() == 4096);  // there was none
  pair.server1.machine.files[FileKind::fence_key] = "old";
  const auto renewed = fetch(pair, pair.run(DistributeFenceKey{"hv1", true}).text);
  REQUIRE(renewed);
  CHECK(renewed->key.size() == 4096);
  CHECK_FALSE(renewed->key == made->key);
  CHECK(pair.server1.machine.files[FileKind::fence_key] == "old");
}

TEST_CASE("commands: facts of both nodes, and the error of one that does not answer", "[admind]") {
  PairOfNodes pair;
  join(pair);
  pair.server4.reachable = false;
  const auto result = pair.run(DescribeNodes{});
  CHECK_FALSE(result.error);
  REQUIRE(result.nodes.size() == 2);
  REQUIRE(result.nodes[0].facts);
  CHECK(result.nodes[0].facts->cluster == "TestCluster");
  REQUIRE(result.nodes[1].error);
  CHECK(result.nodes[1].error->code == Errc::timeout);
}

TEST_CASE("commands: a slow machine gets more time for an examination than for a plain question", "[admind]") {
  PairOfNodes pair;
  join(pair);
  pair.server4.facts = NodeFacts{};
  pair.server4.answer_time = 15s;
  CHECK(pair.run(DescribeNodes{{"server4"}, ExamineMachine{}}).nodes.at(0).facts);
  CHECK(pair.run(DescribeNodes{{"server4"}}).nodes.at(0).error);
}

TEST_CASE("commands: a node that is forgotten forgets us, too", "[admind]") {
  PairOfNodes pair;
  REQUIRE_FALSE(pair.run(ForgetHosts{{"server4"}}).error);
  CHECK_FALSE(pair.server1.memory->find("server4"));
  CHECK_FALSE(pair.server4.memory->find("server1"));
  CHECK(pair.run(ForgetHosts{{"server4"}}).error->code == Errc::not_found);
}

TEST_CASE("commands: an unknown name in the list forgets nobody, and a repeated one is no error", "[admind]") {
  PairOfNodes pair;
  CHECK(pair.run(ForgetHosts{{"server4", "servr1"}}).error);
  CHECK(pair.server1.memory->find("server4"));
  CHECK_FALSE(pair.run(ForgetHosts{{"server4", "server4"}}).error);
  CHECK_FALSE(pair.server1.memory->find("server4"));
}

TEST_CASE("commands: no node is destroyed if the other one is not paired", "[admind]") {
  PairOfNodes pair;
  join(pair);
  REQUIRE_FALSE(pair.run(ForgetHosts{{"server4"}}).error);
  const auto refused = pair.run(ControlNodes{ClusterVerb::destroy, {}, true});
  REQUIRE(refused.error);
  CHECK(refused.error->fix.starts_with("on server4: duet token;"));
  CHECK(pair.server1.machine.verbs.empty());
}

TEST_CASE("commands: a drill harms the named machine only, and tells why one refuses", "[admind][drill]") {
  PairOfNodes pair;
  REQUIRE_FALSE(pair.run(CauseFaultOn{"server4", {DrillFault::freeze, "", false, true}}).error);
  CHECK(pair.server4.machine.faults.empty());
  REQUIRE_FALSE(pair.run(CauseFaultOn{"server4", {DrillFault::freeze, "", false, false}}).error);
  CHECK(pair.server4.machine.faults == std::vector{DrillFault::freeze});
  CHECK(pair.server1.machine.faults.empty());
  pair.server4.machine.refuse = [](const auto&) { return Error{Errc::refused, "a container", "", ""}; };
  const auto refused = pair.run(CauseFaultOn{"server4", {DrillFault::panic, "", false, false}});
  REQUIRE(refused.error);
  CHECK(refused.error->what == "a container");
  CHECK(pair.run(CauseFaultOn{"server9", {DrillFault::panic, "", false, false}}).error->code == Errc::not_found);
}

TEST_CASE("commands: a machine that has another one harmed is not harmed at the same moment", "[admind][drill]") {
  PairOfNodes pair;
  pair.server4.local->spare();
  const auto refused = pair.run(CauseFaultOn{"server4", {DrillFault::power_off, "", false, false}});
  REQUIRE(refused.error);
  CHECK(refused.error->code == Errc::busy);
  CHECK(pair.server4.machine.faults.empty());
}
