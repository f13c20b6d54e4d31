// SPDX-License-Identifier: Apache-2.0
// duet-alertd as a whole, between a fake duetd and a real runner.
#include "daemon/alertd/service.hpp"

#include "tests/unit/daemon/alertd/rig.hpp"
#include "tests/unit/daemon/alertd/told.hpp"
#include "tests/unit/platform/follow/played_duetd.hpp"

namespace duet::alertd {

TEST_CASE("service: a proxy may be named in capitals, and small letters win", "[alertd]") {
  // The other cases pass no variable of this process on.
  ::unsetenv("https_proxy");
  ::setenv("HTTPS_PROXY", "http://capitals", 1);
  CHECK(proxy_settings().at("https_proxy") == "http://capitals");
  ::setenv("https_proxy", "http://small", 1);
  CHECK(proxy_settings().at("https_proxy") == "http://small");
  ::unsetenv("https_proxy");
  ::unsetenv("HTTPS_PROXY");
}

TEST_CASE("service: what is queued or happens while it is stopped is delivered later, once and in order", "[alertd]") {
  Rig rig;
  test::PlayedDuetd duetd{*rig.loop};
  duetd.view.committed.position.index = 1;
  duetd.view.effective.alerts = {
      {"a", rig.agent(R"(echo "$CRM_alert_rsc" >>"$HOME/log")"), "", {}, {{"kinds", "resource"}}}};
  duetd.start();
  rig.settings.follow = {.path = duetd.path(), .owners = {geteuid()}, .pause = 5ms};
  rig.settings.save_delay = 5ms;
  rig.settings.fetch_setup = [&]() -> Result<AlertSetup> { return alert_setup(duetd.view, ""); };
  const auto start = [&] {
    return std::move(
        *Service::create(*rig.loop, std::move(*ipc::listen_on_path(rig.directory + "/alertd", 0600)), rig.settings));
  };
  const auto stored = [&](const char* text) {
    return rig.run_until([&] { return rig.file("state.json").contains(text); });
  };
  Told told;

  auto service = start();
  REQUIRE(stored(R"("started":true)"));
  duetd.events.push_back(told.start(server1, "queued"));
  REQUIRE(stored("queued on server1"));
  service.reset();
  duetd.events.push_back(told.start(server1, "meanwhile"));

  service = start();
  REQUIRE(stored("meanwhile on server1"));
  rig.start_runner();  // not earlier: the service's check would block the loop that it shares with the runner
  REQUIRE(stored(R"("waiting":[])"));
  CHECK(rig.file("log") == "queued\nmeanwhile\n");

  duetd.view.effective.alerts.clear();
  CHECK(rig.run_until([&] { return rig.file("state.json").empty(); }));
}

TEST_CASE("service: a burst that the other node sends does not stay in the stored state", "[alertd]") {
  Rig rig;
  test::PlayedDuetd duetd{*rig.loop};
  duetd.view = tutorial_view();
  duetd.view.self = server4;
  duetd.view.effective.alerts = {{"a", rig.agent("true"), "", {}, {{"summary", "true"}}}};
  duetd.start();
  rig.settings.follow = {.path = duetd.path(), .owners = {geteuid()}, .pause = 5ms};
  rig.settings.save_delay = 5ms;
  rig.settings.fetch_setup = [&]() -> Result<AlertSetup> { return alert_setup(duetd.view, ""); };
  const auto service =
      Service::create(*rig.loop, std::move(*ipc::listen_on_path(rig.directory + "/alertd", 0600)), rig.settings);
  const auto stored = [&](const char* text) {
    return rig.run_until([&] { return rig.file("state.json").contains(text); });
  };
  REQUIRE(stored(R"("started":true)"));
  duetd.events.push_back(Told{}.start(server1, "old"));
  REQUIRE(stored("old on server1"));
  CHECK(stored(R"("pending":[])"));
}

}  // namespace duet::alertd
