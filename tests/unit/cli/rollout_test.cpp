// SPDX-License-Identifier: Apache-2.0
// What `duet rollout` tells duet-admind to stop at, and how it ends.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/cli/plan_file.hpp"

namespace duet::cli::test {

namespace {

/// Its duet-admind has a doubt about every file.
struct DoubtingPair : FakeDaemon {
  PlanFile draft{"new"};
  RollOutFile order;
  bool is_unit_active = true;

  DoubtingPair() {
    view = tutorial_view();
    view.effective.primitives.back().meta["ready-files"] = "app";
    admind.answer = [this](const SetupRequestBody& request, const auto&) {
      SetupResult result;
      if (const auto* wanted = std::get_if<RollOutFile>(&request)) {
        order = *wanted;
        result.doubt = "nothing tests it";
        if (order.needs_evidence) result.error = stopped_at(result.doubt).error();
        return result;
      }
      NodeFacts facts;
      facts.examined.emplace().units = {{"haproxy.service", true, is_unit_active, false, ""}};
      result.nodes = {{"server1", {}, facts, {}}};
      return result;
    };
  }
  Printed roll_out(const std::string& options) { return duet(*this, "rollout app " + draft.path() + options); }
};

}  // namespace

TEST_CASE_METHOD(DoubtingPair, "rollout: only --force overrides a doubt", "[cli][rollout]") {
  for (const std::string options : {"", " --yes", " --dry-run", " --safe", " --safe --force"}) {
    CAPTURE(options);
    const Printed refused = roll_out(options);
    CHECK(refused.code == 107);
    CHECK_THAT(refused.err, Catch::Contains("nothing tests it") && Catch::Contains("--force"));
    CHECK(order.is_strict == options.starts_with(" --safe"));
  }
  const Printed forced = roll_out(" --force");
  CHECK(forced.code == 0);
  CHECK_THAT(forced.err, Catch::Contains("--force overrides") && Catch::Contains("nothing tests it"));
}

TEST_CASE_METHOD(DoubtingPair, "rollout: it goes on alone, and says what a missing check means", "[cli][rollout]") {
  view.effective.primitives.back().meta.erase("check-url");
  view.state.nodes[server4].membership = Membership::absent;
  const Printed done = roll_out(" --force");
  CHECK((done.code == 0 && order.first == "server1" && order.last.empty()));
  CHECK_THAT(done.err, Catch::Contains("haproxy has no check"));
  CHECK_THAT(roll_out("").err, Catch::StartsWith("Error:") && !Catch::Contains("has no check"));
}

TEST_CASE("rollout: a move to a node that is behind needs --force", "[cli][rollout]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.state.nodes[server1].fitness.readiness = {.round = 1,
                                                        .rolled_out = {{"haproxy", "haproxy/a.pem", "", Lag::refused}}};
  for (const std::string line : {"node standby server1 --dry-run", "resource move hagroup server4 --dry-run"}) {
    const Printed refused = duet(daemon, line);
    CHECK(refused.code == 107);
    CHECK_THAT(refused.err, Catch::Contains("server4 is behind"));
    CHECK(duet(daemon, line + " --force").code == 0);
  }
  CHECK(duet(daemon, "node standby server4 --dry-run").code == 0);
}

TEST_CASE_METHOD(DoubtingPair, "rollout: only a service that serves is guarded", "[cli][rollout]") {
  bool serves = false;
  SECTION("it runs") {
    serves = true;
  }
  SECTION("its check keeps failing") {
    view.state.nodes[server1].fitness.mute = {"haproxy"};
  }
  SECTION("its unit has ended in maintenance") {
    view.effective.properties["maintenance-mode"] = "true";
    is_unit_active = false;
  }
  SECTION("its unit was started by hand in maintenance") {
    view.effective.properties["maintenance-mode"] = "true";
    stop_everywhere(view, "haproxy");
    serves = true;
  }
  static_cast<void>(roll_out(""));
  CHECK(order.name == "app");
  CHECK(order.serving == (serves ? std::vector<ObjectId>{"haproxy"} : std::vector<ObjectId>{}));
}

}  // namespace duet::cli::test
