// SPDX-License-Identifier: Apache-2.0
// The remedies that `why` suggests for a missing node, their order, and what the commands do on a lone node.
#include "status/advice.hpp"

#include "core/model/reports/finding_codes.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

/// server4 has booted without server1.
FakeDaemon booted_alone() {
  FakeDaemon daemon;
  daemon.view = states().at("down-unfenced")();
  daemon.view.fencing.clear();
  daemon.view.quorate = false;
  daemon.view.waiting_for_all = true;
  return daemon;
}

std::string advised_commands(const ClusterView& view) {
  std::string commands;
  for (const std::string& line : missing_node_advice(view, server1)) {
    if (const auto at = line.find("duet "); at != std::string::npos) commands += line.substr(at + 5) + ";";
  }
  return commands;
}

}  // namespace

TEST_CASE("advice: the safest command is first, and none is named that would not help", "[cli][why]") {
  ClusterView view = booted_alone().view;
  CHECK(advised_commands(view) == "quorum unblock;stonith fence server1;stonith confirm server1;");
  view.effective.properties = {{"stonith-enabled", "false"}, {"lone-start", "true"}};
  CHECK(advised_commands(view) == "stonith fence server1 --off;stonith confirm server1;");
  view.effective.devices.clear();
  CHECK(advised_commands(view) == "stonith confirm server1;");
  view.state.nodes[server1].unclean = false;
  view.state.nodes[server1].evidence.emplace();
  CHECK(advised_commands(view) == "cluster start;quorum unblock;");
  view.corosync_connected = false;
  CHECK(advised_commands(view).empty());
}

TEST_CASE("advice: a node that is cut off says so first, and presumes nothing about its peer", "[cli][why]") {
  FakeDaemon daemon;
  daemon.view = states().at(GENERATE("down-unfenced", "fencing-first-try"))();
  daemon.view.warnings.push_back({Code::node_cut_off, Severity::warning, "", "server4", "no carrier", "plug it in"});
  CHECK_THAT(duet(daemon, "status --check").out, Catch::Contains("UNKNOWN - no carrier"));
  for (const char* command : {"why server1", "why server4", "why hagroup"}) {
    CAPTURE(command);
    CHECK_THAT(duet(daemon, command).out, Catch::Contains("to resolve: plug it in") &&
                                              !Catch::Contains("duet stonith") && !Catch::Contains("No action"));
  }
}

TEST_CASE("advice: a confirmation on a lone node ends corosync's wait, or says what does", "[cli][stonith]") {
  FakeDaemon daemon = booted_alone();
  SECTION("accepted") {
    CHECK(duet(daemon, "stonith confirm server1 --yes").code == 0);
    CHECK(std::holds_alternative<UnblockQuorum>(daemon.admind.requests.at(0)));
  }
  SECTION("refused") {
    daemon.refuse = Error{Errc::storage, "disk full", {}, {}};
    CHECK(duet(daemon, "stonith confirm server1 --yes").code != 0);
    CHECK(daemon.admind.requests.empty());
  }
  SECTION("without duet-admind") {
    daemon.admind.down = true;
    CHECK_THAT(duet(daemon, "stonith confirm server1 --yes").err, Catch::Contains("duet quorum unblock"));
  }
}

TEST_CASE("advice: a clone that may be serving on a lost node is UNKNOWN", "[cli][why]") {
  FakeDaemon daemon = booted_alone();
  Clone& clone = daemon.view.effective.clones.emplace_back();
  clone.id = "both";
  clone.child = "hagroup";
  CHECK_THAT(duet(daemon, "why health").out, Catch::StartsWith("Health: UNKNOWN"));
}

}  // namespace duet::cli::test
