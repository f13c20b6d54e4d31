// SPDX-License-Identifier: Apache-2.0
// `init` in a cluster that already runs a service.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

struct ServingPair {
  ServingPair() {
    daemon.view = tutorial_view();
    const Attributes& address = config().primitive("VIP")->parameters;
    first = "--vip=" + address.at("ip") + "/" + address.at("cidr_netmask") + " --service=haproxy";
  }
  [[nodiscard]] const ClusterConfig& config() const { return daemon.view.effective; }
  void prepare(const std::string& line) { REQUIRE(duet(daemon, line).code == 0); }

  /// Runs init, which must make that many commits and leave the machines alone.
  Printed init(const std::string& options, std::uint64_t commits) {
    const std::uint64_t before = daemon.view.committed.position.index;
    daemon.admind.requests.clear();
    Printed done = duet(daemon, "init TestCluster server4 " + options);
    INFO(options << "\n" << done.err);
    REQUIRE(daemon.view.committed.position.index == before + commits);
    for (const auto& request : daemon.admind.requests) CHECK(std::holds_alternative<DescribeNodes>(request));
    return done;
  }
  void refuses(const std::string& options, const std::string& reason) {
    const Printed done = init(options, 0);
    CHECK(done.code != 0);
    CHECK_THAT(done.err, Catch::Contains(reason));
  }

  FakeDaemon daemon;
  std::string first;  ///< the options for the service that it has
};

}  // namespace

TEST_CASE("init again: a second service gets an address and a group of its own", "[cli][init]") {
  ServingPair pair;
  const ClusterConfig before = pair.config();
  const std::string second = "--vip=192.168.122.101/24 --service=nginx";
  CHECK_THAT(pair.init(second, 1).err, Catch::Contains("duet resource create VIP2") &&
                                           Catch::Contains("Start VIP2 server") && !Catch::Contains("fence device"));
  CHECK(pair.config().group("nginx-group")->members == std::vector<ObjectId>{"VIP2", "nginx"});
  CHECK(*pair.config().primitive("VIP") == *before.primitive("VIP"));
  CHECK(*pair.config().group("hagroup") == *before.group("hagroup"));
  for (const auto& again : {pair.first, second}) CHECK_THAT(pair.init(again, 0).err, Catch::StartsWith("unchanged"));
  pair.refuses("--vip=192.168.122.101/24 --service=haproxy", "haproxy is in group hagroup, not in nginx-group");
  pair.refuses("--vip=192.168.122.101/16", "duet resource update VIP2 cidr_netmask=16");
}

TEST_CASE("init again: a further address joins only a group that is named, ahead of the service", "[cli][init]") {
  ServingPair pair;
  pair.refuses("--vip=192.168.122.101/24 --service=haproxy", "--group=NAME");
  pair.init("--vip=192.168.122.101/24 --service=haproxy --group=hagroup", 1);
  CHECK(pair.config().group("hagroup")->members == std::vector<ObjectId>{"VIP", "VIP2", "haproxy"});
}

TEST_CASE("init again: a check is added, and other settings stay", "[cli][init]") {
  ServingPair pair;
  pair.prepare("resource meta haproxy migration-threshold=3");
  pair.init(pair.first + " --check-url=tcp://a:1", 1);
  pair.init("--service=haproxy.service --check-url=tcp://a:2", 1);
  CHECK(pair.init(pair.first, 0).err == "unchanged\n");
  CHECK(pair.config().primitive("haproxy")->meta ==
        Attributes{{"check-url", "tcp://a:2"}, {"migration-threshold", "3"}});
}

TEST_CASE("init again: --on-both clones only the service, as the commands that it prints do", "[cli][init]") {
  ServingPair pair;
  ServingPair by_hand;
  for (ServingPair* each : {&pair, &by_hand}) each->prepare("resource meta hagroup migration-threshold=3");
  const std::string options = pair.first + " --on-both --check-url=tcp://a:1";
  for (std::string rest = pair.init(options + " --dry-run", 0).out; rest.starts_with("duet ");
       rest.erase(0, rest.find('\n') + 1)) {
    by_hand.prepare(rest.substr(5, rest.find('\n') - 5));
  }
  pair.daemon.later = [](ClusterView& view) {
    auto& on = view.state.resources.at("haproxy").on;
    if (!view.effective.clones.empty()) on[server4] = on.at(server1);
  };
  CHECK(pair.init(options, 1).code == 0);
  CHECK(pair.config() == by_hand.config());
  CHECK(pair.config().clones == std::vector{Clone{"haproxy-clone", "haproxy", {{"migration-threshold", "3"}}}});
  CHECK(pair.config().group("hagroup")->members == std::vector<ObjectId>{"VIP"});
  CHECK(pair.config().colocations.at(0).with == "haproxy-clone");
  CHECK(pair.config().orders.at(0).first == "haproxy-clone");
  CHECK(pair.init("--service=haproxy --on-both", 0).err == "unchanged\n");
  CHECK_THAT(pair.init(pair.first, 0).err, Catch::Contains("haproxy keeps running on both nodes"));
}

TEST_CASE("init again: --stateless needs no --vip for a group that has its address", "[cli][init]") {
  ServingPair pair;
  pair.refuses("--service=nginx --group=other --stateless", "other has no address");
  CHECK(pair.init("--service=haproxy --stateless", 1).code == 0);
  CHECK(pair.config().group("hagroup")->meta.at("requires") == "nothing");
}

TEST_CASE("init again: a second instance that does not start is an error that names the way back", "[cli][init]") {
  ServingPair pair;
  pair.prepare("constraint location haproxy avoids server4");
  const std::string before = std::to_string(pair.daemon.view.committed.position.index);
  const Printed done = pair.init(pair.first + " --on-both", 1);
  CHECK(done.code == 1);
  CHECK_THAT(done.err, Catch::Contains("ban haproxy-clone server4 --wait; duet rollback " + before + ";"));
}

TEST_CASE("init again: a second instance that fails just after its start is an error too", "[cli][init]") {
  ServingPair pair;
  int views = 0;
  pair.daemon.later = [&views](ClusterView& view) {
    if (view.effective.clones.empty()) return;
    auto& on = view.state.resources.at("haproxy").on;
    on[server4] = on.at(server1);
    if (++views > 4) on[server4].failures = {{.count = 1, .last = {}}};
  };
  const Printed done = pair.init(pair.first + " --on-both", 1);
  CHECK(done.code == 1);
  CHECK_THAT(done.err, Catch::Contains("an instance has failed") && Catch::Contains("duet rollback"));
}

TEST_CASE("init again: the instances of a clone are not checked through the floating address", "[cli][init]") {
  ServingPair pair;
  const std::string url = "http://" + pair.config().primitive("VIP")->parameters.at("ip");
  pair.refuses("--service=haproxy --on-both --check-url=" + url, "one hang would fail both");
  pair.init("--service=haproxy --check-url=" + url + ":81/", 1);
  pair.refuses("--service=haproxy --on-both", "one hang would fail both");
  CHECK(pair.init("--service=haproxy --on-both --check-url=http://127.0.0.1:81/ --dry-run", 0).code == 0);
  pair.prepare("resource create nginx systemd:nginx clone");
  CHECK_THAT(pair.init("--service=nginx --check-url=" + url, 1).err, Catch::Contains("one hang would fail both"));
}

TEST_CASE("init again: a service in a group without an address is pointed out", "[cli][init]") {
  CHECK_THAT(ServingPair{}.init("--service=nginx --group=hagrop", 1).err,
             Catch::Contains("Group hagrop has no floating address"));
}

TEST_CASE("init again: the arrangement of clone.sh is recognized", "[cli][init]") {
  ServingPair pair;
  for (const char* line :
       {"resource ungroup hagroup", "resource clone haproxy", "constraint colocation add VIP with haproxy-clone",
        "constraint order haproxy-clone then VIP"}) {
    pair.prepare(line);
  }
  CHECK(pair.init(pair.first + " --on-both", 0).code == 0);
}

TEST_CASE("init again: a refused conversion changes nothing", "[cli][init]") {
  for (const auto& [line, reason] : {std::pair{"resource group add hagroup data", "also holds data"},
                                     {"constraint order data then hagroup", "constraints tie it"},
                                     {"constraint colocation add haproxy with data", "constraints tie it"},
                                     {"property set maintenance-mode=true", "in maintenance mode"},
                                     {"node maintenance server4", "duet node unmaintenance server4"},
                                     {"node standby server4", "duet node unstandby server4"},
                                     {"resource disable hagroup", "duet resource enable hagroup"},
                                     {"resource unmanage haproxy", "duet resource manage haproxy"}}) {
    ServingPair pair;
    pair.prepare("resource create data ocf:heartbeat:Dummy");
    pair.prepare(line);
    pair.refuses(pair.first + " --on-both --check-url=tcp://a:1", reason);
  }
  ServingPair moving;
  for (const char* id : {"VIP", "haproxy"}) moving.daemon.view.state.resources.at(id).preferred = server4;
  moving.refuses(moving.first + " --on-both", "hagroup is starting, stopping or moving");
}

TEST_CASE("init again: a bad service leaves no address and no fence key behind", "[cli][init]") {
  ServingPair pair;
  pair.refuses("--vip=192.168.122.101/24 --service=ngnix", "ngnix");
  pair.prepare("stonith delete vmfence --yes");
  pair.refuses("--vip=192.168.122.101/24 --service=ngnix --fence-map=server1:A;server4:B", "ngnix");
  CHECK_THAT(duet(pair.daemon, "init Other server4").err, Catch::Contains("duet init TestCluster server4"));
}

TEST_CASE("init again: an absent peer is not started", "[cli][init]") {
  ServingPair pair;
  pair.daemon.view.state.nodes.at(server4).membership = Membership::absent;
  pair.refuses(pair.first + " --on-both", "cannot be started on both nodes now");
  CHECK_THAT(pair.init(pair.first + " --check-url=tcp://a:1", 1).err, Catch::Contains("server4 is not online"));
}

TEST_CASE("init again: the pairing code stays out of the history", "[cli][init]") {
  ServingPair pair;
  pair.prepare("init TestCluster server4 --token C0DE --service nginx");
  CHECK(pair.daemon.view.committed.command == "init TestCluster server4 --service=nginx");
}

TEST_CASE("init again: --wait includes the first pass of the check", "[cli][init]") {
  ServingPair pair;
  const std::string options = pair.first + " --check-url=tcp://a:1 --wait=20";
  auto& checks = pair.daemon.view.state.nodes[server1].fitness.checks;
  const Printed late = pair.init(options, 1);
  CHECK(late.code == 124);
  CHECK_THAT(late.err, Catch::Contains("its check has not passed yet"));
  checks.push_back({"haproxy", ""});
  CHECK(pair.init(options, 0).code == 0);
}

}  // namespace duet::cli::test
