// SPDX-License-Identifier: Apache-2.0
// systemd, files that everybody may read, and duet-execd for what only root may.
#include "daemon/admind/facts/examination.hpp"

#include <filesystem>
#include <set>

#include "core/base/escape.hpp"
#include "daemon/admind/common/time_limits.hpp"
#include "daemon/admind/facts/agent_facts.hpp"
#include "daemon/admind/facts/neighbours.hpp"
#include "daemon/admind/facts/ring_facts.hpp"
#include "platform/clock/clock.hpp"
#include "platform/net/network.hpp"
#include "platform/process/unit_files.hpp"

namespace duet::admind {
namespace {

constexpr Duration test_limit{5s};  // all answers together have examination_limit

/// While systemd does not answer.
UnitFact guess_from_files(const std::string& name) {
  UnitFact unit;
  unit.name = name;
  unit.installed = unit_installed(unit_directories(), name);
  unit.enabled = unit_enabled(unit_directories(), name);
  unit.active = unit_has_cgroup("/sys/fs/cgroup", name);
  return unit;
}

void test_configuration_of(UnitFact& unit, Machine& machine) {
  if (!unit.installed || !unit.complaint.empty() || !unit.name.ends_with(".service")) return;
  const auto tested = machine.order(TestHaproxy{unit.name}, test_limit);
  if (!tested && tested.error().code == Errc::invalid_config) unit.complaint = tested.error().what;
}

CheckFact try_on_machine(const TryCheck& check, Machine& machine) {
  const auto tried = machine.order(check, order_traits(check).limit);
  if (tried) return {true};
  return {tried.error().code == Errc::invalid_config,
          escape_line(tried.error().what + (tried.error().why.empty() ? "" : ": " + tried.error().why), 300)};
}

}  // namespace

Examination examine(const ExamineMachine& wanted, Machine& machine) {
  units::UnitInspector systemd;
  Examination found = examine(wanted, machine, [&systemd](const std::string& unit) { return systemd.describe(unit); });
  found.ring = describe_ring(machine);
  if (const auto network = net::read_network(); network && network->links.size() <= Examination::interfaces_max) {
    for (const net::Link& link : network->links) found.interfaces.push_back(link.name);
  }
  return found;
}

Examination examine(const ExamineMachine& wanted, Machine& machine, const UnitLookup& lookup) {
  Examination found;
  // Each once, however often another node names it: to test a configuration is work for root.
  std::set<std::string> seen;
  const Instant last_test = boot_now() + examination_limit / 3;  // doctor has the verdicts of readiness for the rest
  if (!wanted.resources.wanted.empty()) {
    if (auto state = machine.order(wanted.resources, test_limit)) found.faults = std::move(state->faults);
  }
  for (const std::string& unit : wanted.units) {
    if (!seen.insert(unit).second) continue;
    auto known = unit_fact(unit, lookup);
    found.units.push_back(known ? std::move(*known) : guess_from_files(unit));
    if (boot_now() < last_test) test_configuration_of(found.units.back(), machine);
  }
  for (const TryCheck& check : wanted.checks) {
    found.checks.push_back(boot_now() < last_test ? try_on_machine(check, machine)
                                                  : CheckFact{false, "other checks have used up the time"});
  }
  for (const std::string& agent : wanted.agents) {
    if (auto fact = describe_agent(agent, {})) found.agents.push_back(std::move(*fact));
  }
  if (wanted.files) {
    auto state = machine.order(SurveyFiles{}, question_limit);
    if (state) found.files = std::move(state->survey);
    if (!state) found.files_fault = escape_line(state.error().what, 300);
  }
  if (!wanted.vacant.empty()) found.occupied = find_occupied(wanted.vacant);
  if (const auto key = machine.order(ReadFile{FileKind::fence_key}, test_limit)) found.fence_key_sha256 = key->sha256;
  std::error_code error;
  found.watchdog = std::filesystem::exists("/sys/class/watchdog/watchdog0", error);
  return found;
}

}  // namespace duet::admind
