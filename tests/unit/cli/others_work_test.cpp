// SPDX-License-Identifier: Apache-2.0
// A file does not undo what others have done since: apply keeps the operating state, and cib-push merges.
#include <nlohmann/json.hpp>

#include "core/admin/admin.hpp"
#include "core/model/config/temporary_stop.hpp"
#include "core/model/options/options.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/cli/plan_file.hpp"

namespace duet::cli::test {

namespace {

using Catch::Contains;

/// The tutorial's cluster with a clone and a history. Nothing runs, so that no command waits or is held back.
struct SharedCluster {
  FakeDaemon daemon;
  PlanFile copy{""};

  SharedCluster() {
    daemon.view = tutorial_view();
    for (const char* id : {"VIP", "haproxy"}) stop_everywhere(daemon.view, id);
    run("resource create ping Dummy clone");
  }
  Printed attempt(const std::string& line) {
    Printed printed = duet(daemon, line);
    const ConfigEntry& last = daemon.view.committed;
    std::vector<HistoryItem>& items = daemon.history.items;
    if (items.empty() || items.back().position != last.position)
      items.push_back({last.position, "", "root@server1", last.command, 0, last.config});
    return printed;
  }
  Printed run(const std::string& line) {
    Printed printed = attempt(line);
    INFO(line << "\n" << printed.err);
    REQUIRE(printed.code == 0);
    return printed;
  }
  void save(const std::string& scope = "") { run("cluster cib " + copy.path() + " " + scope); }
  void edit(const std::string& line) { run("-f " + copy.path() + " " + line); }
  [[nodiscard]] std::string push() const { return "cluster cib-push " + copy.path(); }
  [[nodiscard]] const ClusterConfig& config() const { return daemon.view.effective; }
  nlohmann::json exported() { return nlohmann::json::parse(run("export").out); }
  Printed apply(const nlohmann::json& file) { return run("apply --prune --yes -f " + PlanFile{file.dump()}.path()); }
};

const std::vector<std::string> commands_of_states{"property set maintenance-mode=true",
                                                  "property set stop-all-resources=true --yes",
                                                  "node standby server4",
                                                  "node maintenance server4",
                                                  "resource defaults update is-managed=false",
                                                  "resource defaults update maintenance=true",
                                                  "resource defaults update target-role=Stopped",
                                                  "resource disable haproxy",
                                                  "resource disable hagroup",
                                                  "resource disable ping-clone",
                                                  "resource unmanage VIP",
                                                  "resource unmanage hagroup --monitor",
                                                  "resource meta ping-clone maintenance=true",
                                                  "resource ban hagroup server4",
                                                  "resource ban ping-clone server4 lifetime=1h",
                                                  "resource move-with-constraint hagroup server4",
                                                  "stonith disable vmfence --yes"};

}  // namespace

TEST_CASE("apply: keeps each operating state and says how to end it; a restore ends it", "[cli][apply][state]") {
  const std::string command = GENERATE(from_range(commands_of_states));
  CAPTURE(command);
  SharedCluster cluster;
  const PlanFile file{cluster.run("export").out};
  const ClusterConfig before = cluster.config();
  cluster.run(command);
  const ClusterConfig held = cluster.config();
  REQUIRE(held != before);
  for (const std::string options : {"", "--prune", "--prune --dry-run"}) {
    const Printed printed = cluster.run("apply -f " + file.path() + " " + options);
    CHECK_THAT(printed.err, Contains("is kept: the file does not mention it") && Catch::EndsWith("unchanged\n"));
    CHECK(cluster.config() == held);
  }
  const Printed difference = cluster.run("diff -f " + file.path());
  CHECK(difference.out + difference.err == "");

  SECTION("restore") {
    cluster.run("config restore --yes " + file.path());
    CHECK(same_objects(cluster.config(), before));
  }
  SECTION("advice") {
    const std::string notes = cluster.run("apply -f " + file.path()).err;
    const std::string mark = "(to end it: duet ";
    for (auto at = notes.find(mark); at != std::string::npos; at = notes.find(mark, at)) {
      at += mark.size();
      cluster.run(notes.substr(at, notes.find(')', at) - at));
    }
    CHECK(cluster.run("apply -f " + file.path()).err == "unchanged\n");
    CHECK(same_objects(cluster.config(), before));
  }
}

TEST_CASE("apply: a value in the file ends the state, and other changes leave it", "[cli][apply][state]") {
  SharedCluster cluster;
  nlohmann::json file = cluster.exported();
  for (const char* line : {"node standby server4", "resource disable VIP", "resource unmanage haproxy --monitor"})
    cluster.run(line);
  file["resources"][0]["parameters"]["ip"] = "192.168.122.7";
  cluster.apply(file);
  CHECK(cluster.config().primitive("VIP")->parameters.at("ip") == "192.168.122.7");
  CHECK(cluster.config().primitive("VIP")->meta.at("target-role") == "Stopped");

  file["nodes"][1]["attributes"]["standby"] = "off";
  file["resources"][0]["meta"]["target-role"] = "Started";
  file["resources"][1]["meta"]["is-managed"] = true;
  CHECK_THAT(cluster.apply(file).err, !Contains("is kept"));
  CHECK_FALSE(node_options(*cluster.config().node(server4)).standby);
  CHECK_FALSE(resource_options(cluster.config(), *cluster.config().primitive("VIP")).stopped);
  CHECK(std::ranges::all_of(cluster.config().primitive("haproxy")->operations, &Operation::enabled));

  // Such a value is no state, so it goes when the file drops it.
  file["resources"][0]["meta"].erase("target-role");
  cluster.apply(file);
  CHECK_FALSE(cluster.config().primitive("VIP")->meta.contains("target-role"));
}

TEST_CASE("apply: resources take along the state of a group or clone that they leave", "[cli][apply][state]") {
  SharedCluster cluster;
  nlohmann::json file = cluster.exported();
  for (const char* line : {"resource disable hagroup", "resource ban hagroup server4", "resource disable ping-clone",
                           "resource ban ping server4"})
    cluster.run(line);
  file["groups"][0]["id"] = "web";
  file["resources"].erase(2);
  file.erase("clones");
  CHECK_THAT(cluster.apply(file).err, Contains("target-role=Stopped of VIP is kept") && !Contains("of ping"));
  CHECK(resource_options(cluster.config(), *cluster.config().primitive("haproxy")).stopped);
  REQUIRE(cluster.config().locations.size() == 1);
  CHECK(cluster.config().locations[0].id == "cli-ban-web-on-server4");
  CHECK(cluster.config().locations[0].resource == "web");
}

TEST_CASE("apply: a restart that is under way can still be finished", "[cli][apply][state]") {
  SharedCluster cluster;
  const nlohmann::json file = cluster.exported();
  const StopOwner owner{server1, "boot", 7, ""};
  cluster.daemon.view.effective.primitives[0].meta = {{"target-role", "stopped"}, {temporary_stop_name, owner.text()}};
  cluster.apply(file);
  CHECK(temporary_stops(cluster.config()).size() == 1);
}

TEST_CASE("cib-push: a stale copy is merged with the changes made since", "[cli][cib][merge]") {
  const std::string scope = GENERATE("", "--config");
  SharedCluster cluster;
  cluster.run("node standby server4");
  cluster.run("resource create old Dummy");
  cluster.save(scope);
  const std::vector<std::string> mine{"resource create mine Dummy --group hagroup",
                                      "resource update VIP cidr_netmask=16", "constraint order VIP then ping-clone",
                                      "resource delete old", "property set stonith-timeout=99s"};
  const std::vector<std::string> theirs{"resource disable haproxy",     "resource update VIP ip=192.168.122.7",
                                        "resource create theirs Dummy", "node unstandby server4",
                                        "resource ban hagroup server4", "property set stonith-timeout=99s"};
  for (const auto& line : mine) cluster.edit(line);
  for (const auto& line : theirs) cluster.run(line);
  SharedCluster in_turn;
  in_turn.daemon.view = cluster.daemon.view;
  for (const auto& line : mine) in_turn.run(line);
  CHECK_THAT(cluster.run(cluster.push()).err, Contains("the changes made since are kept"));
  CHECK(same_objects(cluster.config(), in_turn.config()));
  CHECK_THAT(cluster.run(cluster.push()).err, Contains("unchanged"));
}

TEST_CASE("cib-push: what cannot be merged is refused, also with --yes", "[cli][cib][merge]") {
  const auto [mine, theirs, named] = GENERATE(table<std::string, std::string, std::string>({
      {"resource update VIP ip=192.168.122.8", "resource update VIP ip=192.168.122.7", "resource VIP: ip"},
      {"resource delete haproxy", "resource disable haproxy", "resource haproxy"},
      {"resource group remove hagroup haproxy", "resource unmanage hagroup", "group hagroup"},
      {"constraint order VIP then ping-clone", "resource delete ping", "ping-clone"},
      {"resource delete ping", "constraint order VIP then ping-clone", "ping-clone"},
      {"resource config", "resource disable haproxy", "duet config restore"},
  }));
  SharedCluster cluster;
  cluster.save();
  cluster.edit(mine);
  cluster.run(theirs);
  const ClusterConfig before = cluster.config();
  const Printed refused = cluster.attempt(cluster.push() + " --yes");
  CHECK(refused.code == 108);
  CHECK_THAT(refused.err, Contains(named));
  CHECK(cluster.config() == before);
}

TEST_CASE("cib-push: a copy ends a state that it was saved with, and can be pushed again", "[cli][cib][merge]") {
  SharedCluster cluster;
  const auto is_disabled = [&] { return cluster.config().primitive("VIP")->meta.contains("target-role"); };
  cluster.run("resource disable VIP");
  cluster.save();
  cluster.run("node standby server4");
  for (const bool disable : {false, true, false}) {
    cluster.edit(disable ? "resource disable VIP" : "resource enable VIP");
    cluster.run(cluster.push());
    CHECK(is_disabled() == disable);
  }
  CHECK(node_options(*cluster.config().node(server4)).standby);
}

TEST_CASE("cib-push: two copies of one commit both arrive", "[cli][cib][merge]") {
  SharedCluster cluster;
  cluster.save();
  const PlanFile second{cluster.copy.text()};
  cluster.edit("resource create one Dummy");
  cluster.run("-f " + second.path() + " resource create two Dummy");
  cluster.run(cluster.push());
  cluster.run("cluster cib-push " + second.path());
  CHECK(cluster.config().primitive("one") != nullptr);
  CHECK(cluster.config().primitive("two") != nullptr);
}

TEST_CASE("cib-push: a section, a scope and a difference are merged too", "[cli][cib][merge]") {
  const std::string way = GENERATE("section", "scope", "difference");
  SharedCluster cluster;
  cluster.save(way == "section" ? "scope=resources" : "");
  const PlanFile original{cluster.copy.text()};
  std::string text = original.text();
  const PlanFile changed{text.replace(text.find("192.168.122.100"), 15, "192.168.122.7")};
  for (const char* line : {"resource create theirs Dummy", "resource ban theirs server4", "resource disable VIP"})
    cluster.run(line);
  ClusterConfig wanted = cluster.config();
  wanted.primitives[0].parameters["ip"] = "192.168.122.7";
  const std::string option = way == "scope" ? " scope=resources" : " diff-against=" + original.path();
  cluster.run("cluster cib-push " + changed.path() + (way == "section" ? "" : option));
  CHECK(same_objects(cluster.config(), wanted));
}

TEST_CASE("cib-push: an emergency change counts, although it is no commit", "[cli][cib][merge]") {
  SharedCluster cluster;
  cluster.save();
  cluster.edit("resource create mine Dummy");
  cluster.daemon.view.effective.nodes[0].attributes["standby"] = "on";
  cluster.run(cluster.push());
  CHECK(node_options(*cluster.config().node(server1)).standby);
}

TEST_CASE("cib-push: a copy whose original is gone overwrites only with --yes, and no state", "[cli][cib][merge]") {
  SharedCluster cluster;
  cluster.save();
  cluster.run("resource update VIP ip=192.168.122.7");
  cluster.run("resource disable haproxy");
  cluster.daemon.history.items.erase(cluster.daemon.history.items.begin());
  CHECK(cluster.attempt(cluster.push()).code == 107);
  CHECK_THAT(cluster.run(cluster.push() + " --yes").err, Contains("target-role=Stopped of haproxy is kept"));
  CHECK(cluster.config().primitive("VIP")->parameters.at("ip") == "192.168.122.100");
}

TEST_CASE("cib-push: without its comment, a copy is known by its commit", "[cli][cib][merge]") {
  SharedCluster cluster;
  cluster.save();
  cluster.edit("resource create mine Dummy");
  std::string text = cluster.copy.text();
  const std::size_t comment = text.find("<!--");
  const PlanFile bare{text.erase(comment, text.find('\n', comment) - comment)};
  cluster.run("resource create theirs Dummy");
  cluster.run("cluster cib-push " + bare.path());
  CHECK(cluster.config().primitive("mine") != nullptr);
  CHECK(cluster.config().primitive("theirs") != nullptr);
}

}  // namespace duet::cli::test
