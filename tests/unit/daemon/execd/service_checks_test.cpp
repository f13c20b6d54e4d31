// SPDX-License-Identifier: Apache-2.0
// What agents do not see: failed checks, lost carriers and stray units.
#include "daemon/execd/watches/service_checks.hpp"

#include "daemon/execd/watches/lost_carriers.hpp"
#include "daemon/execd/watches/stray_addresses.hpp"
#include "daemon/execd/watches/stray_units.hpp"
#include "tests/catch.hpp"
#include "tests/unit/daemon/execd/fake_systemd.hpp"
#include "tests/waiting.hpp"

namespace duet::execd {

namespace {

struct HintBench {
  static RunAgent order(Action action) {
    RunAgent made;
    made.resource = "r";
    made.action = action;
    return made;
  }
  bool gets_hints(std::size_t count) {
    return test::run_until(*loop, [&] { return hints.size() == count; });
  }

  std::unique_ptr<Loop> loop = std::move(*Loop::create());
  std::vector<ResourceHint> hints;
  NetworkReturns::Hint hint = [this](const ResourceHint& one) { hints.push_back(one); };
};

}  // namespace

TEST_CASE("checks: failures count in a row, after the start period or the first pass", "[execd]") {
  CheckTally tally{*parse_check({{"check-url", "http://a"}}), Instant{}};
  const auto fails_after = [&](int times, CheckVerdict verdict, Duration at = 1s) {
    for (int i = 0; i < times; ++i) tally.take({verdict, Instant{at}, Instant{at}, "why"});
    return !tally.failure().empty();
  };
  CHECK_FALSE(fails_after(2, CheckVerdict::refused));
  CHECK_FALSE(tally.is_mute());
  CHECK_FALSE(fails_after(7, CheckVerdict::refused));
  CHECK(tally.is_mute());
  CHECK_THAT(tally.not_ready(), Catch::Contains("://") && Catch::EndsWith(": why"));
  CHECK(fails_after(3, CheckVerdict::refused, 61s));
  CHECK_FALSE(fails_after(1, CheckVerdict::passed));
  CHECK(tally.not_ready().empty());
  CHECK_FALSE(fails_after(2, CheckVerdict::failed));
  CHECK_FALSE(fails_after(9, CheckVerdict::impossible));
  CHECK_FALSE(tally.is_mute());
  CHECK_FALSE(fails_after(2, CheckVerdict::failed));
  CHECK(fails_after(1, CheckVerdict::failed));
  CHECK(tally.failure() == "check of http://a failed 3 times: why");
}

TEST_CASE_METHOD(HintBench, "checks: more than a list holds are still reported", "[execd]") {
  Fitness fitness;
  ServiceChecks checks{*loop, "/nonexistent", {hint, [&](const Fitness& now) { fitness = now; }, {}}};
  for (std::size_t i = 0; i <= Fitness::checks_max; ++i)
    checks.set("r" + std::to_string(i), {{"check-url", "http://a"}, {"check-failures", "1"}});
  CHECK(test::run_until(*loop, [&] { return fitness.brief_checks.size() == Fitness::checks_max + 1; }));
  CHECK(fitness.is_uncheckable("r100"));
}

TEST_CASE_METHOD(HintBench, "checks: one that cannot run is a warning and no failure", "[execd]") {
  Fitness fitness;
  const char* program = GENERATE(as<const char*>{}, "/nonexistent", "/bin/false");
  ServiceChecks checks{*loop, program, {hint, [&](const Fitness& now) { fitness = now; }, {}}};
  checks.set("r", {{"check-url", "http://a"}, {"check-failures", "1"}, {"check-start-period", "0s"}});
  REQUIRE(test::run_until(*loop, [&] { return !fitness.impairments.empty(); }));
  CHECK(fitness.impairments.front().why.starts_with("the check of r cannot run"));
  CHECK(fitness.lacks(Ability::check));
  CHECK(fitness.uncheckable == std::vector<ObjectId>{"r"});
  CHECK(fitness.mute.empty());
  CHECK_FALSE(fitness.lacks(Ability::execute));
  CHECK(checks.objection(order(Action::monitor)).empty());
  CHECK(hints.empty());
  checks.set("r", {});
  CHECK(fitness.impairments.empty());
}

TEST_CASE_METHOD(HintBench, "carriers: a flap is ignored; a loss fails the monitor and the next start", "[execd]") {
  const auto address = *net::IpAddress::parse("192.0.2.7");
  net::Network network{{{.index = 2, .name = "svc0", .up = true}}, {{2, address, 32}}};
  const auto read = [&]() -> Result<net::Network> { return network; };
  NetworkReturns returns{hint, read};
  LostCarriers carriers{*loop, returns, hint, read, 10ms};
  const auto set_carrier = [&](bool present) {
    network.links.front().carrier = present;
    carriers.look();
    returns.look();
  };
  carriers.set("r", address);
  CHECK(carriers.objection(order(Action::monitor)).empty());
  set_carrier(true);
  loop->run_for(30ms);
  CHECK(hints.empty());
  set_carrier(false);
  REQUIRE(gets_hints(1));
  for (const Action action : {Action::monitor, Action::stop, Action::start}) {
    CHECK(carriers.objection(order(action)) == (action == Action::stop ? "" : "interface svc0 has no carrier"));
    carriers.operation_ended(order(action));
    carriers.set("r", std::nullopt);
  }
  set_carrier(true);
  CHECK(hints.back().network_back);
}

TEST_CASE_METHOD(HintBench, "carriers: a restart of the address earns no new grace", "[execd]") {
  const auto address = *net::IpAddress::parse("192.0.2.7");
  const auto read = [&]() -> Result<net::Network> {
    return net::Network{{{.index = 2, .name = "svc0"}}, {{2, address, 32}}};
  };
  NetworkReturns returns{hint, read};
  LostCarriers carriers{*loop, returns, hint, read, 500ms};
  for (int restart = 0; restart < 60; ++restart) {
    carriers.set("r", address);
    loop->run_for(10ms);
    carriers.set("r", std::nullopt);
  }
  CHECK_FALSE(hints.empty());
}

TEST_CASE_METHOD(HintBench, "stray units: each activation gives one hint", "[execd]") {
  test::FakeSystemd systemd{*loop};
  units::UnitManager units{*loop};
  StrayUnits strays{&units, hint};
  systemd.units["web.service"].active_state = "active";
  strays.watch("r", "web.service");
  REQUIRE(gets_hints(1));
  for (const char* state : {"active", "inactive", "activating", "active"}) systemd.change("web.service", state);
  REQUIRE(gets_hints(2));
  loop->run_for(30ms);
  CHECK(hints.size() == 2);
}

TEST_CASE_METHOD(HintBench, "stray addresses: one that other machines can find is reported while it is watched",
                 "[execd]") {
  const auto address = *net::IpAddress::parse("192.0.2.7");
  net::Network network{{{.index = 1, .name = "lo", .loopback = true}, {.index = 2, .name = "eth0", .resolves = true}},
                       {{1, address, 32}}};
  std::optional<std::string> reported;
  StrayAddresses strays{*loop, [&](const std::string& text) { reported = text; },
                        [&]() -> Result<net::Network> { return network; }, 1ms};
  const auto next_report = [&] {
    reported.reset();
    REQUIRE(test::run_until(*loop, [&] { return reported.has_value(); }));
    return *reported;
  };
  strays.watch({"VIP", {"ocf", "heartbeat", "IPaddr2"}, {{"ip", "192.0.2.7"}}});
  strays.watch({"block", {"ocf", "heartbeat", "portblock"}, {{"ip", "192.0.2.7"}}});
  CHECK(next_report().empty());
  network.addresses.push_back({2, address, 24});
  strays.look();
  CHECK(next_report() == "192.0.2.7 of VIP was added to eth0 outside the cluster");
  strays.unwatch("VIP");
  CHECK(next_report().empty());
}

}  // namespace duet::execd
