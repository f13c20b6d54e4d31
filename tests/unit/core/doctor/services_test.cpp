// SPDX-License-Identifier: Apache-2.0
// Managed units, and other programs that manage.
#include "tests/unit/core/doctor/pair.hpp"

namespace duet::doctor {

namespace {

UnitFact& unit(Facts& facts, std::size_t machine, const std::string& name) {
  for (UnitFact& fact : facts.machines[machine].facts->examined->units) {
    if (fact.name == name) return fact;
  }
  FAIL(name + " was not asked for");
  throw std::runtime_error{name};
}

}  // namespace

TEST_CASE("services: nothing is said of a healthy pair", "[doctor]") {
  CHECK(findings(healthy_pair(), check_services).empty());
  CHECK(unit_of(resource("a", "systemd:x.socket")) == "x.socket");
  CHECK(unit_of(resource("a", "systemd:php8.2-fpm")) == "php8.2-fpm.service");
  CHECK(unit_of(resource("a", "lsb:x")) == "x.service");
  CHECK(unit_of(resource("a", "ocf:heartbeat:IPaddr2")).empty());
}

TEST_CASE("services: enabled, missing, misconfigured", "[doctor]") {
  Facts facts = healthy_pair();
  for (const std::size_t machine : {0U, 1U}) unit(facts, machine, "haproxy.service").enabled = true;
  CHECK(findings(facts, check_services) ==
        Lines{"service both WARNING haproxy.service is enabled at boot: systemd will start it outside the cluster / "
              "systemctl disable haproxy.service"});
  unit(facts, 0, "haproxy.service") = {"haproxy.service", true, true, false,
                                       "haproxy.cfg:31: unknown keyword 'blance'"};
  unit(facts, 1, "haproxy.service") = {"haproxy.service", false, false, false, ""};
  CHECK(
      findings(facts, check_services) ==
      Lines{"service server4 ERROR haproxy.service is not installed: it cannot start here / install it",
            "config server1 ERROR haproxy.service would not start: haproxy.cfg:31: unknown keyword 'blance' / correct "
            "its configuration"});
}

TEST_CASE("services: masked, and started at boot without being enabled", "[doctor]") {
  Facts facts = healthy_pair();
  unit(facts, 0, "haproxy.service").masked = true;
  unit(facts, 1, "haproxy.service").enabled = true;
  unit(facts, 1, "haproxy.service").boot_cause = "web.service";
  CHECK(
      findings(facts, check_services) ==
      Lines{"service server1 ERROR haproxy.service is masked: it cannot start here / systemctl unmask haproxy.service",
            "service server4 WARNING haproxy.service is started at boot by web.service: systemd will start it outside "
            "the cluster / keep web.service from starting it"});
}

TEST_CASE("services: the advice quotes a unit that a shell would misread", "[doctor]") {
  Facts facts = healthy_pair();
  facts.view->effective.primitives.back().agent.type = "app@shop\\x2deu";
  for (const std::size_t machine : {0U, 1U}) unit(facts, machine, "haproxy.service").name = "app@shop\\x2deu.service";
  unit(facts, 0, "app@shop\\x2deu.service").masked = true;
  CHECK(findings(facts, check_services).at(0).ends_with("systemctl unmask 'app@shop\\x2deu.service'"));
}

TEST_CASE("services: a clone that runs on both nodes may start at boot", "[doctor]") {
  Facts facts = healthy_pair();
  unit(facts, 0, "haproxy.service").enabled = true;
  facts.view->effective.groups.clear();
  facts.view->effective.clones.push_back({"haproxy-clone", "haproxy", {}});
  CHECK(findings(facts, check_services).empty());
}

TEST_CASE("services: an init script needs no unit", "[doctor]") {
  Facts facts = healthy_pair();
  facts.view->effective.primitives.back() = resource("haproxy", "lsb:haproxy");
  unit(facts, 1, "haproxy.service").installed = false;
  CHECK(findings(facts, check_services).empty());
}

TEST_CASE("services: wrappers and sockets that escape the cluster", "[doctor]") {
  Facts facts = healthy_pair();
  UnitFact& fact = unit(facts, 0, "haproxy.service");
  fact.wrapper = true;
  fact.members = {"haproxy@a.service"};
  fact.strays = {"logger.service"};
  fact.activators = {"haproxy.socket"};
  const Lines found = findings(facts, check_services);
  REQUIRE(found.size() == 3);
  CHECK_THAT(found[0], Catch::Contains("WARNING haproxy.service is only a wrapper") &&
                           Catch::EndsWith("systemd:haproxy@a.service"));
  CHECK_THAT(found[1], Catch::Contains("does not stop logger.service") && Catch::Contains("PartOf=haproxy.service"));
  CHECK_THAT(found[2], Catch::Contains("haproxy.socket can start haproxy.service outside the cluster"));
  facts.view->effective.primitives.push_back(resource("s", "systemd:haproxy.socket"));
  facts.view->effective.primitives.push_back(resource("l", "systemd:logger"));
  CHECK(findings(facts, check_services).size() == 1);
}

TEST_CASE("services: a stop timeout that ends before systemd's", "[doctor]") {
  Facts facts = healthy_pair();
  unit(facts, 0, "haproxy.service").stop_timeout_ms = 19'000;
  unit(facts, 1, "haproxy.service").stop_timeout_ms = 40'000;
  CHECK(findings(facts, check_services).empty());  // none is named, so the stop follows the unit
  Operation& stop = facts.view->effective.primitives.back().operations.emplace_back();
  stop.action = "stop";
  stop.timeout = 20s;
  CHECK(findings(facts, check_services) ==
        Lines{"service server4 WARNING the stop timeout of haproxy is 20s, but systemd gives haproxy.service 40s: a "
              "slow stop has the node fenced / duet resource update haproxy op stop timeout=50s"});
}

TEST_CASE("services: another cluster manager", "[doctor]") {
  Facts facts = healthy_pair();
  unit(facts, 0, "pacemaker.service").active = true;
  unit(facts, 1, "pcsd.service").enabled = true;
  CHECK(findings(facts, check_services) ==
        Lines{"foreign server1 ERROR pacemaker.service runs: it starts and stops the same resources / this stops the "
              "services and addresses that it manages: systemctl disable "
              "--now pacemaker.service",
              "foreign server4 WARNING pcsd.service is enabled at boot: it uses port 2224, which duet-admind needs / "
              "systemctl "
              "disable --now pcsd.service"});
}

TEST_CASE("services: the pcsd of the package duet-pcs is no other cluster manager", "[doctor]") {
  Facts facts = healthy_pair();
  UnitFact& pcsd = unit(facts, 0, "pcsd.service");
  pcsd.active = pcsd.enabled = pcsd.wrapper = true;
  CHECK(findings(facts, check_services).empty());
}

}  // namespace duet::doctor
