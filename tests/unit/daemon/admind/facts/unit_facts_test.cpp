// SPDX-License-Identifier: Apache-2.0
// Facts about units, from descriptions as systemd gives them.
#include "daemon/admind/facts/unit_facts.hpp"

#include <map>

#include "tests/catch.hpp"

namespace duet::admind {

namespace {

struct KnownUnits {
  std::map<std::string, units::UnitDescription> all;

  units::UnitDescription& add(const std::string& name) {
    all[name].load_state = "loaded";
    return all[name];
  }
  UnitFact fact(const std::string& name) {
    return unit_fact(name, [this](const std::string& unit) { return std::optional{all[unit]}; }).value_or(UnitFact{});
  }
};

}  // namespace

TEST_CASE("unit facts: a unit is installed if systemd knows it", "[admind]") {
  KnownUnits units;
  units.add("worker@15-main.service").active_state = "active";
  units.add("hidden.service").load_state = "masked";
  units.add("broken.service").load_state = "bad-setting";
  const UnitFact worker = units.fact("worker@15-main.service");
  CHECK((worker.installed && worker.active && !worker.enabled));
  CHECK_FALSE(units.fact("none.service").installed);
  CHECK(units.fact("hidden.service").masked);
  CHECK(units.fact("broken.service").complaint == "systemd cannot load it (bad-setting)");
}

TEST_CASE("unit facts: the pacemaker.service of duet-pcs is no Pacemaker", "[admind]") {
  KnownUnits units;
  units.add("pacemaker.service").active_state = "active";
  units.add("pacemaker.service").file_state = "enabled";
  const bool is_real = GENERATE(true, false);
  units.add("pacemaker.service").wanted_by = {is_real ? "multi-user.target" : "duetd.service"};
  const UnitFact fact = units.fact("pacemaker.service");
  CHECK(std::vector{fact.installed, fact.active, fact.enabled} == std::vector(3, is_real));
}

TEST_CASE("unit facts: what starts a unit at boot is named unless it is simply enabled", "[admind]") {
  KnownUnits units;
  units.add("web.service").file_state = "enabled";
  CHECK(units.fact("web.service").enabled);
  CHECK(units.fact("web.service").boot_cause.empty());

  units.add("srv.mount").source_path = "/etc/fstab";
  CHECK_FALSE(units.fact("srv.mount").enabled);
  units.add("srv.mount").wanted_by = {"local-fs.target"};
  CHECK(units.fact("srv.mount").boot_cause == "/etc/fstab");

  units.add("postgresql@15-main.service").wanted_by = {"postgresql.service"};
  units.add("postgresql.service").wanted_by = {"postgresql@15-main.service"};
  CHECK_FALSE(units.fact("postgresql@15-main.service").enabled);
  units.add("postgresql.service").wanted_by.emplace_back("multi-user.target");
  CHECK(units.fact("postgresql@15-main.service").boot_cause == "postgresql.service");
}

TEST_CASE("unit facts: a wrapper has members, strays, and the stop timeout of its slowest member", "[admind]") {
  KnownUnits units;
  auto& wrapper = units.add("postgresql.service");
  wrapper.remains_after_exit = true;
  wrapper.programs = {"/usr/sbin/exportfs"};
  wrapper.stop_timeout_us = 90'000'000;
  CHECK_FALSE(units.fact("postgresql.service").wrapper);
  wrapper.programs = {"/bin/true"};
  wrapper.parts = {"postgresql@15-main.service"};
  wrapper.wants = {"postgresql@15-main.service", "stray.service", "rpcbind.service", "none.service", "system.slice"};
  units.add("postgresql@15-main.service").stop_timeout_us = 3'600'000'000;
  units.add("stray.service");
  units.add("rpcbind.service").wanted_by = {"multi-user.target"};
  const UnitFact fact = units.fact("postgresql.service");
  CHECK(fact.wrapper);
  CHECK(fact.members == std::vector<std::string>{"postgresql@15-main.service"});
  CHECK(fact.strays == std::vector<std::string>{"stray.service"});
  CHECK(fact.stop_timeout_ms == 3'600'000);
}

TEST_CASE("unit facts: the strays of a target are what it starts and what outlasts its stop", "[admind]") {
  KnownUnits units;
  auto& target = units.add("app.target");
  target.wanted_by = {"multi-user.target"};
  target.wants = {"part.service", "needs-part.service", "once.service", "inner.target", "job.timer", "loose.service"};
  target.holds = {"upheld.service"};
  target.parts = {"part.service"};
  for (const auto& names : {target.wants, target.holds}) {
    for (const std::string& name : names) units.add(name).wanted_by = {"app.target"};
  }
  units.add("part.service").required_by = {"needs-part.service"};
  units.add("once.service").type = "oneshot";
  units.add("inner.target").wants = {"deep.service"};
  units.add("deep.service").wanted_by = {"inner.target"};
  CHECK(units.fact("app.target").strays ==
        std::vector<std::string>{"job.timer", "loose.service", "upheld.service", "deep.service"});
}

TEST_CASE("unit facts: an alias alone starts nothing at boot", "[admind]") {
  KnownUnits units;
  auto& unit = units.add("mariadb.service");
  unit.file_state = "enabled";
  unit.names = {"mariadb.service", "mysql.service"};
  CHECK_FALSE(units.fact("mariadb.service").enabled);
  unit.wanted_by = {"multi-user.target"};
  CHECK(units.fact("mariadb.service").enabled);
  CHECK(units.fact("mariadb.service").boot_cause.empty());
}

TEST_CASE("unit facts: a socket counts if it can start its service behind the cluster's back", "[admind]") {
  KnownUnits units;
  units.add("web.socket").triggers = {"web.service"};
  units.add("web.service").triggered_by = {"web.socket"};
  units.add("web.service").stop_timeout_us = 300'000'000;
  CHECK(units.fact("web.socket").activates.empty());
  CHECK(units.fact("web.socket").stop_timeout_ms == 300'000);
  CHECK(units.fact("web.service").activators.empty());
  units.add("web.socket").active_state = "active";
  CHECK(units.fact("web.service").activators == std::vector<std::string>{"web.socket"});
  units.add("web.service").parts = {"web.socket"};
  CHECK(units.fact("web.service").activators.empty());
  units.add("web.socket").file_state = "enabled";
  CHECK(units.fact("web.service").activators.size() == 1);
}

}  // namespace duet::admind
