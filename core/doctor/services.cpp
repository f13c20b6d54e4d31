// SPDX-License-Identifier: Apache-2.0
// Units that the cluster starts, and programs that would manage the same things.
#include <fmt/core.h>

#include <algorithm>

#include "core/doctor/doctor.hpp"

namespace duet::doctor {

namespace {

void check_managed(const Machine& machine, const UnitFact& unit, Report& report) {
  if (!unit.installed) {
    report.error(Area::services, machine.name, fmt::format("{} is not installed: it cannot start here", unit.name),
                 "install it");
    return;
  }
  if (unit.enabled) {
    report.mendable(Grade::warning, Area::services, machine.name,
                    fmt::format("{} is enabled at boot: systemd will start it outside the cluster", unit.name),
                    fmt::format("systemctl disable {}", unit.name));
  } else {
    report.passed(Area::services, machine.name, fmt::format("{} is started only by the cluster", unit.name));
  }
  if (!unit.complaint.empty()) {
    report.error(Area::config, machine.name, fmt::format("{} would not start: {}", unit.name, unit.complaint),
                 "correct its configuration");
  }
}

void check_foreign(const Machine& machine, const UnitFact& unit, const ForeignManager& known, Report& report) {
  if (!unit.active && !unit.enabled) {
    report.passed(Area::foreign, machine.name, fmt::format("{} is not running", unit.name));
    return;
  }
  const std::string text = fmt::format("{} {}: {}", unit.name, unit.active ? "runs" : "is enabled at boot", known.harm);
  const std::string fix = fmt::format("systemctl disable --now {}", unit.name);
  if (known.fatal && unit.active) report.error(Area::foreign, machine.name, text, fix);
  if (!known.fatal || !unit.active) report.warning(Area::foreign, machine.name, text, fix);
}

}  // namespace

std::string unit_of(const Primitive& primitive) {
  const std::string& standard = primitive.agent.standard;
  if (standard != "systemd" && standard != "service" && standard != "lsb") return {};
  const std::string& name = primitive.agent.type;
  return name.find('.') == std::string::npos ? name + ".service" : name;
}

void check_services(const Facts& facts, Report& report) {
  for (const Machine& machine : facts.machines) {
    if (!machine.facts || !machine.facts->examined) continue;
    for (const UnitFact& unit : machine.facts->examined->units) {
      const auto* const known = std::find_if(foreign_managers.begin(), foreign_managers.end(),
                                             [&](const ForeignManager& other) { return other.unit == unit.name; });
      if (known == foreign_managers.end()) {
        check_managed(machine, unit, report);
      } else {
        check_foreign(machine, unit, *known, report);
      }
    }
  }
}

}  // namespace duet::doctor
