// SPDX-License-Identifier: Apache-2.0
// Two duet-admind in two networks: pairing, set-up, and what a stranger gets.
#include "core/codec/node_codec.hpp"
#include "daemon/virtd/key_fetch.hpp"
#include "platform/tls/client.hpp"
#include "tests/catch.hpp"
#include "tests/figure.hpp"
#include "tests/integration/admind/admind_process.hpp"
#include "tests/waiting.hpp"

using namespace duet;
using test::AdmindProcess;

namespace {

struct TwoMachines {
  test::TwoHosts hosts;
  AdmindProcess server1{"server1"};
  std::unique_ptr<AdmindProcess> server4 = [this] {
    const test::TwoHosts::AtPeer at_peer{hosts};
    return std::make_unique<AdmindProcess>("server4");
  }();

  /// As an administrator does it: a code from one machine, typed on the other.
  void pair() {
    const std::string code = server4->run(MakePairingCode{}).text;
    PairHosts wanted;
    wanted.hosts = {{"server4", "10.9.0.2", 0}};
    wanted.code = code;
    const auto result = server1.run(wanted);
    if (result.error) FAIL(result.error->what << ": " << result.error->why);
  }
};

SetUpCluster wanted_cluster() {
  SetUpCluster wanted;
  wanted.name = "TestCluster";
  wanted.nodes = {{"server1", {"10.9.0.1"}}, {"server4", {"10.9.0.2"}}};
  return wanted;
}

std::string conf(AdmindProcess& node) {
  return node.machine.files[FileKind::corosync_conf];
}

}  // namespace

TEST_CASE("admind: from two strangers to a cluster, in less than 3 s", "[admind]") {
  TwoMachines pair;
  const auto unpaired = pair.server1.run(wanted_cluster());
  REQUIRE(unpaired.error);
  CHECK(unpaired.error->fix.find("duet token") != std::string::npos);

  pair.pair();
  CHECK(pair.server1.lines == "server4: Authorized\n");
  const auto set_up = [&] {
    const auto result = pair.server1.run(wanted_cluster());
    if (result.error) FAIL(result.error->what << ": " << result.error->why);
  };
  test::figure("set-up of two nodes", test::time_of(set_up), 3s);
  CHECK(conf(pair.server1).find("TestCluster") != std::string::npos);
  CHECK(conf(*pair.server4) == conf(pair.server1));

  // Both directions: the other node may give commands, too.
  REQUIRE_FALSE(pair.server4->run(ControlNodes{ClusterVerb::enable, {}, true}).error);
  CHECK(pair.server1.machine.verbs == std::vector{ClusterVerb::enable});
}

TEST_CASE("admind: a decided change is finished by the next process (SIGKILL, node away)", "[admind]") {
  TwoMachines pair;
  pair.pair();
  pair.server4->machine.refuse = [](const MachineOrderBody& order) -> std::optional<Error> {
    if (!std::holds_alternative<SwitchFiles>(order)) return std::nullopt;
    return Error{Errc::storage, "the disk", "is full"};
  };
  const auto result = pair.server1.run(wanted_cluster());
  REQUIRE(result.error);
  CHECK(result.error->code == Errc::unknown_result);
  CHECK(conf(*pair.server4).empty());
  pair.server1.kill();
  pair.server4->machine.refuse = nullptr;
  pair.server1.start();
  REQUIRE(test::eventually([&] { return !pair.server1.run(ListHosts{}).error && !conf(*pair.server4).empty(); }));
  CHECK(conf(*pair.server4) == conf(pair.server1));
}

TEST_CASE("admind: a stranger may ask for nothing but to be paired", "[admind]") {
  TwoMachines pair;
  const auto stranger = tls::Identity::generate().value();
  for (const NodeRequestBody& body :
       {NodeRequestBody{DescribeNode{}}, NodeRequestBody{ReadFile{FileKind::corosync_conf}},
        NodeRequestBody{ControlCluster{ClusterVerb::destroy}}, NodeRequestBody{ForgetNode{std::string(64, 'a')}}}) {
    const Instant limit = boot_now() + test::patience;
    auto client = tls::Client::connect(stranger, {"server4", {{"10.9.0.2", 2224}}, {}}, limit);
    if (!client) FAIL(client.error().what << ": " << client.error().why);
    CHECK_FALSE(client->trusted());
    REQUIRE(client->send(encode(NodeRequest{1, "root@nowhere", body}), limit));
    const auto answer = client->receive(limit);
    REQUIRE(answer);
    const NodeReply reply = decode_node_reply(*answer).value();
    REQUIRE(reply.error);
    CHECK(reply.error->code == Errc::not_permitted);
  }
  CHECK(pair.server4->machine.verbs.empty());
}

TEST_CASE("admind: a fence host fetches the key by its code, and both nodes change when it accepts it",
          "[admind][L13]") {
  TwoMachines pair;
  pair.pair();
  REQUIRE_FALSE(pair.server1.run(wanted_cluster()).error);
  pair.server1.machine.files[FileKind::fence_key] = "old";
  pair.server4->machine.files[FileKind::fence_key] = "old";
  const std::string code = pair.server4->run(DistributeFenceKey{"hv1", true}).text;
  CHECK_FALSE(virtd::KeyFetch::begin("10.9.0.2", pair.server4->run(MakePairingCode{}).text, "nobody"));
  auto fetch = virtd::KeyFetch::begin("10.9.0.2", code, "nobody");
  if (!fetch) FAIL(fetch.error().what << ": " << fetch.error().why);
  CHECK(fetch->key().size() == 4096);
  CHECK(pair.server1.machine.files[FileKind::fence_key] == "old");
  const auto used = fetch->accepted();
  if (!used) FAIL(used.error().what << ": " << used.error().why);
  CHECK(fetch->key() == pair.server1.machine.files[FileKind::fence_key]);
  CHECK(fetch->key() == pair.server4->machine.files[FileKind::fence_key]);
  CHECK(pair.server4->run(ListHosts{}).hosts.size() == 2);  // the host is none of them
}

TEST_CASE("admind: a paired node cannot take the name of the other one", "[admind]") {
  TwoMachines pair;
  pair.pair();
  const auto server1 = tls::Identity::open(pair.server1.path("state")).value();
  const Instant limit = boot_now() + test::patience;
  auto client = tls::Client::connect(server1, {"server4", {{"10.9.0.2", 2224}}, {}}, limit);
  REQUIRE(client);
  REQUIRE(client->trusted());
  StageChange change;
  change.change = std::string(32, 'c');
  change.members = {"server1", "server4"};
  change.files = {{FileKind::corosync_conf, "its own"}};
  change.nodes = {{"server4", {"10.9.0.1"}, 2224, server1.fingerprint()}};
  REQUIRE(client->send(encode(NodeRequest{1, "root@server1", change}), limit));
  const auto answer = client->receive(limit);
  REQUIRE(answer);
  const NodeReply reply = decode_node_reply(*answer).value();
  REQUIRE(reply.error);
  CHECK(reply.error->what == "server4 does not take part in the change");
}

TEST_CASE("admind: a node that was forgotten is a stranger again, and knows it", "[admind]") {
  TwoMachines pair;
  pair.pair();
  REQUIRE_FALSE(pair.server4->run(ForgetHosts{{"server1"}}).error);
  const auto result = pair.server1.run(DescribeNodes{{"server4"}});
  REQUIRE(result.nodes.size() == 1);
  REQUIRE(result.nodes[0].error);
  CHECK(result.nodes[0].error->fix.find("duet") != std::string::npos);
  pair.pair();
  CHECK_FALSE(pair.server1.run(DescribeNodes{{"server4"}}).nodes[0].error);
}
