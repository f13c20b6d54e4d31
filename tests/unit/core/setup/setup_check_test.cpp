// SPDX-License-Identifier: Apache-2.0
// From two machines to the file of a cluster, or to everything that is in the way.
#include "core/setup/setup_check.hpp"

#include "core/base/digest.hpp"
#include "core/base/text.hpp"
#include "core/setup/corosync_guard.hpp"
#include "core/setup/corosync_links.hpp"
#include "core/setup/detection.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/setup/machines.hpp"

namespace duet::setup {

namespace {

const SetUpPlace nowhere{"", "0123"};

/// A machine that is in the cluster of this file.
void join(NodeFacts& facts, const std::string& cluster, const std::string& conf) {
  facts.cluster = cluster;
  facts.corosync_conf_sha256 = to_hex(sha256(as_bytes(conf)));
}

std::vector<std::string> said(const SetUpPlan& plan) {
  std::vector<std::string> lines;
  for (const Error& error : plan.errors) lines.push_back(error.what);
  return lines;
}

}  // namespace

TEST_CASE("setup_check: two fresh machines get this file", "[setup]") {
  const auto plan = plan_set_up(wanted_cluster(), fresh_machines(), nowhere);
  CHECK(said(plan).empty());
  CHECK(plan.corosync_conf == R"(totem {
    version: 2
    cluster_name: TestCluster
    cluster_uuid: 0123
    transport: knet
    crypto_cipher: aes256
    crypto_hash: sha256
    link_mode: active
    consensus: 300
    hold: 100
    interface {
        linknumber: 0
        knet_ping_interval: 200
        knet_ping_timeout: 1500
        knet_pong_count: 1
    }
}

nodelist {
    node {
        name: server1
        nodeid: 1
        ring0_addr: 192.168.122.11
    }
    node {
        name: server4
        nodeid: 2
        ring0_addr: 192.168.122.14
    }
}

quorum {
    provider: corosync_votequorum
    two_node: 1
    wait_for_all: 1
}

logging {
    to_logfile: yes
    logfile: /var/log/corosync/corosync.log
    to_syslog: yes
    timestamp: on
}

)");
  CHECK(check_installable(read_conf(plan.corosync_conf).value()));
  CHECK_FALSE(plan.overwrite);
  CHECK(plan.destroyed.empty());
}

TEST_CASE("setup_check: the log is in this machine's directory, which is no setting of the cluster", "[setup]") {
  auto nodes = fresh_machines();
  const std::string conf = plan_set_up(wanted_cluster(), nodes, {"", "0123", "cluster"}).corosync_conf;
  CHECK(*find_option(read_conf(conf).value(), "logging.logfile") == "/var/log/cluster/corosync.log");
  for (AskedNode& node : nodes) join(*node.facts, "TestCluster", conf);
  CHECK(plan_set_up(wanted_cluster(), nodes, {conf, "4567", "corosync"}).errors.at(0).code == Errc::unchanged);
}

TEST_CASE("setup_check: options go where corosync reads them", "[setup]") {
  auto wanted = wanted_cluster();
  wanted.transport_options = {{"link_mode", "active"}};
  wanted.crypto = {{"hash", "sha512"}};
  wanted.links = {{{"link_priority", "3"}}};
  wanted.totem = {{"token", "fast"}};
  wanted.quorum = {{"wait_for_all", "0"}};
  const auto plan = plan_set_up(wanted, fresh_machines(), nowhere);
  CHECK(said(plan).empty());
  const auto conf = read_conf(plan.corosync_conf).value();
  CHECK(*find_option(conf, "totem.link_mode") == "active");
  CHECK(*find_option(conf, "totem.crypto_hash") == "sha512");
  CHECK(*find_option(conf, "totem.interface.knet_link_priority") == "3");
  CHECK(*find_option(conf, "totem.token") == "1000");
  CHECK(*find_option(conf, "quorum.wait_for_all") == "0");
  wanted.totem = {{"token", "default"}};
  CHECK(find_option(read_conf(plan_set_up(wanted, fresh_machines(), nowhere).corosync_conf).value(), "totem.token") ==
        nullptr);
  wanted.totem = {{"token", "500"}};
  CHECK(plan_set_up(wanted, fresh_machines(), nowhere).warnings.size() == 1);
}

TEST_CASE("setup_check: everything that is in the way is told at once", "[setup]") {
  auto wanted = wanted_cluster();
  wanted.totem = {{"tokn", "1"}};
  wanted.crypto = {{"cipher", "none"}};
  wanted.links = {{{"linknumber", "1"}, {"mcastport", "5500"}}};
  auto nodes = fresh_machines();
  nodes[1].facts->version = "0.9.0";
  nodes[1].facts->unix_ms += 61'000;
  nodes[1].facts->free_bytes = 1024;
  join(*nodes[1].facts, "Other", "its file");
  CHECK(said(plan_set_up(wanted, nodes, nowhere)) ==
        std::vector<std::string>{"server4 has no space left for its state", "server4 is in cluster 'Other' already",
                                 "server1 has duet 1.0.0, server4 has 0.9.0",
                                 "the clocks of server1 and server4 are 61 s apart",
                                 "there are options for more links than the nodes have addresses",
                                 "cipher=none is not valid for crypto", "'tokn' is not an option of totem"});
}

TEST_CASE("setup_check: machines that say nothing, and a wrong number of them", "[setup][E08][E26]") {
  auto nodes = fresh_machines();
  nodes[0].facts = fail(Errc::disconnected, "one");
  nodes[1].facts = fail(Errc::disconnected, "two");
  CHECK(said(plan_set_up(wanted_cluster(), nodes, nowhere)) == std::vector<std::string>{"one", "two"});
  auto wanted = wanted_cluster();
  wanted.nodes.push_back({"server4", {}});
  wanted.name = "a b";
  CHECK(said(plan_set_up(wanted, {}, nowhere)) == std::vector<std::string>{"'a b' cannot be the name of a cluster",
                                                                           "a cluster has exactly two nodes; 3 given",
                                                                           "server4 is named twice"});
  nodes = fresh_machines();
  nodes[1].facts = nodes[0].facts;
  nodes[1].facts->names[1].addresses = {"192.168.122.11"};
  CHECK(said(plan_set_up(wanted_cluster(), nodes, nowhere)) ==
        std::vector<std::string>{"192.168.122.11 is used twice"});
}

TEST_CASE("setup_check: the same command again changes nothing", "[setup]") {
  auto nodes = fresh_machines();
  const std::string conf = plan_set_up(wanted_cluster(), nodes, nowhere).corosync_conf;
  for (AskedNode& node : nodes) join(*node.facts, "TestCluster", conf);
  const SetUpPlace there{conf, "4567"};
  auto wanted = wanted_cluster();
  const auto same = plan_set_up(wanted, nodes, there);
  REQUIRE(same.errors.size() == 1);
  CHECK(same.errors[0].code == Errc::unchanged);

  auto untuned = *read_conf(there.corosync_conf);  // as the first release wrote it
  CHECK(effective_consensus(untuned) == 300);
  CHECK(find_link_option(untuned, 0, "knet_pong_count") != nullptr);
  std::erase_if(find_sections(untuned, "totem").front()->entries, [](const ConfEntry& entry) {
    return entry.name == "link_mode" || entry.name == "consensus" || entry.name == "hold" || entry.name == "interface";
  });
  SetUpPlace first_release = there;
  first_release.corosync_conf = *write_conf(untuned);
  const std::string digest = to_hex(sha256(as_bytes(first_release.corosync_conf)));
  auto older = nodes;
  for (AskedNode& node : older) node.facts->corosync_conf_sha256 = digest;
  CHECK(plan_set_up(wanted, older, first_release).errors.at(0).code == Errc::unchanged);

  auto passive = *read_conf(there.corosync_conf);  // as version 0.2.0 wrote it
  remove_option(passive, "totem.link_mode");
  const SetUpPlace second_release{*write_conf(passive), "4567"};
  auto second = nodes;
  for (AskedNode& node : second) join(*node.facts, "TestCluster", second_release.corosync_conf);
  CHECK(plan_set_up(wanted, second, second_release).errors.at(0).code == Errc::unchanged);

  wanted.totem = {{"token", "1000"}};
  const auto other = plan_set_up(wanted, nodes, there);
  REQUIRE(other.errors.size() == 1);
  CHECK(other.errors[0].code == Errc::exists);
  CHECK(other.errors[0].why ==
        "totem.interface.knet_ping_timeout: 1500 (now), totem.interface.knet_ping_timeout: 500 (asked), "
        "totem.token: 1000 (asked)");
  CHECK(plan_set_up(wanted, older, first_release).errors.at(0).why == "totem.token: 1000 (asked)");

  wanted.overwrite = true;
  const auto anew = plan_set_up(wanted, nodes, there);
  CHECK(said(anew).empty());
  CHECK(anew.overwrite);
  CHECK(anew.destroyed == std::vector<std::string>{"server1", "server4"});
  CHECK_THAT(anew.corosync_conf, Catch::Contains("cluster_uuid: 4567"));
}

TEST_CASE("setup_check: another cluster needs a confirmation, corosync as installed does not", "[setup]") {
  auto nodes = fresh_machines();
  nodes[0].facts->cluster_runs = true;
  const auto plan = plan_set_up(wanted_cluster(), nodes, nowhere);
  CHECK(said(plan).empty());
  CHECK(plan.overwrite);
  CHECK(plan.destroyed.empty());
  join(*nodes[0].facts, "TestCluster", "a file with other nodes");
  const auto refused = plan_set_up(wanted_cluster(), nodes, {"a file with other nodes", "1"});
  REQUIRE(refused.errors.size() == 1);
  CHECK(refused.errors[0].code == Errc::dangerous);
}

TEST_CASE("setup_check: the transports of old tutorials", "[setup]") {
  auto wanted = wanted_cluster();
  wanted.transport = "udpu";
  const auto plan = plan_set_up(wanted, fresh_machines(), nowhere);
  CHECK(said(plan).empty());
  CHECK(plan.warnings == std::vector<std::string>{"knet is used: udpu has no encryption"});
  wanted.transport = "tcp";
  CHECK(said(plan_set_up(wanted, fresh_machines(), nowhere)) ==
        std::vector<std::string>{"there is no transport 'tcp'"});
}

TEST_CASE("setup_check: why a machine does not answer", "[setup][E08][E09]") {
  const Error refused = no_answer("server4", "192.168.122.14", 2224, NoAnswer::refused);
  CHECK(refused.what == "server4 does not answer on 192.168.122.14:2224 (connection refused)");
  CHECK(refused.why == "duet-admind is not running there");
  CHECK(refused.fix == "on server4: systemctl enable --now duet-admind");
  CHECK_THAT(no_answer("server4", "192.168.122.14", 2224, NoAnswer::timed_out).why, Catch::Contains("firewall"));
  CHECK(names_to_look_up(wanted_cluster()) == std::vector<std::string>{"server1", "server4"});
}

TEST_CASE("setup_check: names stay ring addresses on request, if both nodes resolve them alike", "[setup]") {
  SetUpCluster wanted = wanted_cluster();
  wanted.keep_names = true;
  auto machines = fresh_machines();
  for (AskedNode& node : machines) {
    node.facts->names = {{"server1", {"192.168.122.11"}, ""}, {"server4", {"192.168.122.14"}, ""}};
  }
  machines[1].facts->names[1].addresses = {"127.0.1.1"};
  const std::string conf = plan_set_up(wanted, machines, nowhere).corosync_conf;
  CHECK_THAT(conf, Catch::Contains("ring0_addr: server1") && Catch::Contains("ring0_addr: 192.168.122.14"));
  for (AskedNode& node : machines) join(*node.facts, wanted.name, conf);
  wanted.keep_names = GENERATE(true, false);
  CHECK(plan_set_up(wanted, machines, {conf, "4567"}).errors.at(0).code == Errc::unchanged);
}

}  // namespace duet::setup
