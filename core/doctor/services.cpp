// SPDX-License-Identifier: Apache-2.0
// Units that the cluster starts, and programs that would manage the same things.

#include <algorithm>

#include "core/agentapi/agent_name.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/base/shell_word.hpp"
#include "core/doctor/doctor.hpp"
#include "core/message/gated_units.hpp"
#include "core/model/options/options.hpp"
#include "core/model/options/stop_time.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/model/state/readiness.hpp"

namespace duet::doctor {

namespace {

/// An init script needs no unit. systemd makes one of it, which only tells whether it is started at boot.
bool runs_as_script(const Machine& machine, const Primitive& primitive) {
  if (primitive.agent.standard == "lsb") return true;
  const std::vector<AgentFact>& files = machine.facts->examined->agents;
  return std::any_of(files.begin(), files.end(),
                     [&](const AgentFact& file) { return file.agent == primitive.agent.text(); });
}

void check_boot(const Machine& machine, const UnitFact& unit, Report& report) {
  if (!unit.enabled) {
    return report.passed(Area::services, machine.name, formatted("{} is started only by the cluster", unit.name));
  }
  if (!unit.boot_cause.empty()) {
    return report.warning(
        {Code::unit_started_at_boot, unit.name}, Area::services, machine.name,
        formatted("{} is started at boot by {}: systemd will start it outside the cluster", unit.name, unit.boot_cause),
        unit.boot_cause == "/etc/fstab" ? "add the option noauto to its line, then: systemctl daemon-reload"
                                        : formatted("keep {} from starting it", unit.boot_cause));
  }
  report.mendable(Area::services,
                  {Code::unit_enabled, Severity::warning, unit.name, machine.name,
                   formatted("{} is enabled at boot: systemd will start it outside the cluster", unit.name),
                   formatted("systemctl disable {}", shell_word(unit.name))});
}

void check_wrapper(const Machine& machine, const UnitFact& unit, Report& report) {
  if (!unit.wrapper) return;
  report.warning(
      {Code::unit_wrapper, unit.name}, Area::services, machine.name,
      formatted(
          "{} is only a wrapper: it stays active when the service behind it dies, so that failure is not detected",
          unit.name),
      unit.members.empty() ? "manage the service's own unit or init script instead"
                           : formatted("manage the units behind it instead, such as systemd:{}", unit.members.front()));
}

/// Units that systemd starts or keeps running behind the cluster's back. One that is a resource itself is looked after.
void check_related(const ClusterConfig& config, const Machine& machine, const UnitFact& unit, Report& report) {
  for (const auto* const started : {&unit.strays, &unit.activates}) {
    for (const std::string& service : *started) {
      if (is_resource(config, service)) continue;
      report.warning({Code::unit_leaves_service, unit.name}, Area::services, machine.name,
                     formatted("{0} starts {1}, but stopping it does not stop {1}: after a move it runs on both nodes",
                               unit.name, service),
                     formatted("make {0} a resource too, or add PartOf={1} to {0}", service, unit.name));
    }
  }
  for (const std::string& activator : unit.activators) {
    if (is_resource(config, activator)) continue;
    report.warning(
        {Code::unit_activated, unit.name}, Area::services, machine.name,
        formatted("{} can start {} outside the cluster", activator, unit.name),
        formatted("systemctl disable --now {0}; if the service needs it, make {1} a resource in the same group",
                  shell_word(activator), activator));
  }
}

/// systemd kills a service that is slow to stop, which is a success. A stop that times out first has the node fenced.
void check_stop_timeout(const ClusterConfig& config, const Primitive& primitive, const Machine& machine,
                        const UnitFact& unit, Report& report) {
  const Duration ours = operation_timeout(config, primitive.operations, "stop", Duration{0});
  const Duration systemds = std::chrono::milliseconds{unit.stop_timeout_ms};
  if (ours > systemds || stop_follows_unit(primitive)) return;
  const bool endless = systemds >= limits::duration_max;
  report.warning(
      {Code::unit_stop_timeout, unit.name}, Area::services, machine.name,
      formatted("the stop timeout of {} is {}, but systemd {}: a slow stop has the node fenced", primitive.id,
                format_duration(ours),
                endless ? "waits for " + unit.name + " without limit"
                        : formatted("gives {} {}", unit.name, format_duration(systemds))),
      endless ? formatted("set TimeoutStopSec= below {} in the unit", format_duration(ours))
              : formatted("duet resource update {} op stop timeout={}", primitive.id, format_duration(systemds + 10s)));
}

void check_foreign(const Machine& machine, const UnitFact& unit, const ForeignManager& known, Report& report) {
  if (!unit.active && !unit.enabled) {
    report.passed(Area::foreign, machine.name, formatted("{} is not running", unit.name));
    return;
  }
  // The package duet-pcs has a unit of this name, without a process.
  if (unit.name == "pcsd.service" && unit.wrapper) {
    report.passed(Area::foreign, machine.name, "pcsd.service only starts duet-admind");
    return;
  }
  const std::string text = formatted("{} {}: {}", unit.name, unit.active ? "runs" : "is enabled at boot", known.harm);
  const bool interrupts = unit.active && unit.name != "pcsd.service";
  const std::string fix =
      formatted("{}systemctl disable --now {}",
                interrupts ? "this stops the services and addresses that it manages: " : "", unit.name);
  const Severity severity = known.fatal && unit.active ? Severity::error : Severity::warning;
  report.add(Area::foreign, {Code::foreign_manager, severity, unit.name, machine.name, text, fix});
}

}  // namespace

std::string unit_of(const Primitive& primitive) {
  if (primitive.agent.standard == "lsb") return script_unit_name(primitive.agent.type);
  return primitive.agent.may_be_unit() ? full_unit_name(primitive.agent.type) : std::string{};
}

bool is_resource(const ClusterConfig& config, const std::string& unit) {
  return std::any_of(config.primitives.begin(), config.primitives.end(),
                     [&](const Primitive& primitive) { return unit_of(primitive) == unit; });
}

void check_unit(const ClusterConfig& config, const Primitive& primitive, const Machine& machine, const UnitFact& unit,
                Report& report) {
  const bool is_script = runs_as_script(machine, primitive);
  const bool is_usable = is_script || (unit.installed && !unit.masked);
  if (is_usable && !configured_subject(config, primitive).may_start_at_boot()) check_boot(machine, unit, report);
  if (is_script) return;
  if (!unit.installed) {
    return report.error({Code::unit_missing, unit.name}, Area::services, machine.name,
                        formatted("{} is not installed: it cannot start here", unit.name), "install it");
  }
  if (unit.masked) {
    return report.error({Code::unit_masked, unit.name}, Area::services, machine.name,
                        formatted("{} is masked: it cannot start here", unit.name),
                        "systemctl unmask " + shell_word(unit.name));
  }
  check_wrapper(machine, unit, report);
  check_related(config, machine, unit, report);
  check_stop_timeout(config, primitive, machine, unit, report);
  if (!unit.complaint.empty()) {
    report.error({Code::service_config_invalid, unit.name}, Area::config, machine.name,
                 formatted("{} would not start: {}", unit.name, unit.complaint), "correct its configuration");
  }
}

void check_agent_files(const Facts& facts, Report& report) {
  for (const Machine& machine : facts.machines) {
    if (!machine.facts || !machine.facts->examined) continue;
    for (const AgentFact& file : machine.facts->examined->agents) {
      if (!file.installed) {
        report.error({Code::agent_missing, file.agent}, Area::agents, machine.name,
                     formatted("agent {} is not installed", file.agent), "install its package");
      } else if (!file.refusal.empty()) {
        report.error({Code::agent_refused, file.agent}, Area::agents, machine.name,
                     formatted("agent {} cannot be run: {}", file.agent, file.refusal), std::string{agent_rule});
      } else {
        report.passed(Area::agents, machine.name, formatted("{} is installed", file.agent));
      }
    }
  }
}

void check_services(const Facts& facts, Report& report) {
  for (const Machine& machine : facts.machines) {
    if (!machine.facts || !machine.facts->examined) continue;
    for (const UnitFact& unit : machine.facts->examined->units) {
      const auto* const known = std::find_if(foreign_managers.begin(), foreign_managers.end(),
                                             [&](const ForeignManager& other) { return other.unit == unit.name; });
      if (known != foreign_managers.end()) {
        check_foreign(machine, unit, *known, report);
      } else if (facts.view) {
        for (const Primitive& primitive : facts.view->effective.primitives) {
          if (unit_of(primitive) == unit.name) check_unit(facts.view->effective, primitive, machine, unit, report);
        }
      }
    }
  }
}

}  // namespace duet::doctor
