// SPDX-License-Identifier: Apache-2.0
// doctor: gathers what duetd, both machines, the fence devices and the agents say, and tells what is wrong with it.
#include "core/doctor/doctor.hpp"

#include <algorithm>
#include <set>

#include "cli/agents/catalog.hpp"
#include "cli/change/checks/device_trial.hpp"
#include "cli/change/guard/examination.hpp"
#include "cli/commands/diagnosis/doctor_health.hpp"
#include "cli/commands/diagnosis/firewalld.hpp"
#include "cli/commands/diagnosis/hosts.hpp"
#include "cli/commands/diagnosis/panic_device.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/formats/command_lines.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/render/doctor_text.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/model/similar.hpp"

namespace duet::cli {

namespace {

using doctor::Area;

struct Wish {
  std::set<Area> areas;
  std::string node;  ///< empty: all
  bool warnings_fail = true;
  [[nodiscard]] bool looks_at(Area area) const { return areas.count(area) != 0; }
};

Outcome<Wish> read_wish(const Invocation& call) {
  Wish wish;
  std::vector<std::string_view> names;
  for (const Area area : doctor::areas) names.push_back(to_string(area));
  for (const std::string& word : call.args) {
    const auto area = doctor::parse_area(word);
    if (area) {
      wish.areas.insert(*area);
      continue;
    }
    std::string all;
    for (const std::string_view name : names) all += (all.empty() ? "" : " ") + std::string{name};
    const std::string guess = duet::did_you_mean(word, names);
    return usage_failure(formatted("doctor has no area '{}'", escape_line(word, 64)), guess.empty() ? all : guess);
  }
  if (wish.areas.empty()) wish.areas.insert(doctor::areas.begin(), doctor::areas.end());
  wish.node = call.value("node").value_or("");
  const std::string fail_on = call.value("fail-on").value_or("warning");
  if (fail_on != "warning" && fail_on != "error") {
    return usage_failure(formatted("--fail-on={} is not valid", escape_line(fail_on, 64)), "warning or error");
  }
  wish.warnings_fail = fail_on == "warning";
  return wish;
}

/// Facts of the machines through the duet-admind of this one. Without it there are none, and that is the first finding.
std::vector<doctor::Machine> ask_machines(Shell& shell, const doctor::Facts& facts, doctor::Report& report) {
  shell.live("querying the nodes");
  auto result = shell.setup(DescribeNodes{{}, doctor::examination_for(facts.view)});
  shell.end_live();
  std::vector<doctor::Machine> machines;
  if (!result || (result->error && result->nodes.empty())) {
    const Failure why = result ? to_failure(*result->error) : result.error();
    const std::string& here = shell.machine().host_name;
    if (!result && why.code == Exit::not_running) {
      report.mendable(Area::firewall, {Code::node_unreachable, Severity::error, "", here, why.what, why.fix});
    } else {
      report.error({Code::node_unreachable}, Area::firewall, here, why.what, why.fix);
    }
    return machines;
  }
  for (NodeOutcome& node : result->nodes) {
    if (node.facts) machines.push_back({node.node, std::move(*node.facts)});
    if (!node.facts) {
      const Error unknown{Errc::disconnected, node.node + " returned no information"};
      machines.push_back({node.node, std::unexpected{node.error.value_or(unknown)}});
    }
  }
  return machines;
}

/// Both nodes ask each device for the power state of each machine: multicast there and back, key, map, hypervisor.
void try_devices(Shell& shell, const Invocation& call, const ClusterView& view, doctor::Report& report) {
  doctor::NodeHosts hosts;
  for (const FenceDevice& device : view.effective.devices) {
    const auto findings = ask_nodes(shell, call, device);
    if (findings) hosts.learn(view.effective, device, *findings);
    const Outcome<void> tried = trial_result(shell, findings, view.effective, device);
    if (tried) {
      report.passed(Area::fence, "", formatted("{} answers and reports the power state of each node", device.id));
      continue;
    }
    const Failure& failure = tried.error();
    report.error({Code::fence_device_failing, device.id}, Area::fence, "",
                 failure.why.empty() ? failure.what : failure.what + ": " + failure.why, failure.fix);
  }
  const auto events = [&] { return events_of_both_nodes(shell, view); };
  doctor::check_hosts(view, installed_fence_agents(shell, view.effective), hosts, events, report);
}

/// This node's agents, as far as its duet-admind has not reported on them.
void check_agents(Shell& shell, const doctor::Facts& facts, doctor::Report& report) {
  const ClusterView& view = *facts.view;
  std::set<AgentRef> agents;
  for (const Primitive& primitive : view.effective.primitives) agents.insert(primitive.agent);
  for (const FenceDevice& device : view.effective.devices) agents.insert({"stonith", "", device.agent});
  for (const doctor::Machine& machine : facts.machines) {
    if (machine.name != view.node_name || !machine.facts || !machine.facts->examined) continue;
    for (const AgentFact& file : machine.facts->examined->agents) {
      std::erase_if(agents, [&](const AgentRef& agent) { return agent.text() == file.agent; });
    }
  }
  for (const AgentRef& agent : agents) {
    if (shell.agents().installed(agent)) {
      report.passed(Area::agents, view.node_name, formatted("{} is installed", agent.text()));
    } else {
      report.error({Code::agent_missing, agent.text()}, Area::agents, view.node_name,
                   formatted("agent {} is not installed", agent.text()), "install its package");
    }
  }
}

void check_own_firewall(Shell& shell, const doctor::Facts& facts, doctor::Report& report) {
  for (const doctor::Machine& machine : facts.machines) {
    if (!machine.facts || machine.name != shell.machine().host_name) continue;
    if (const auto firewall = read_firewalld(shell)) check_firewall(facts, machine, *firewall, report);
    return;
  }
}

std::vector<doctor::Check> examine(Shell& shell, const Invocation& call, const Wish& wish) {
  doctor::Report report;
  doctor::Facts facts;
  const bool wants_readiness = wish.looks_at(Area::services) || wish.looks_at(Area::config);
  if (wants_readiness && !renew_readiness(shell, call)) {
    report.warning({Code::readiness_pending}, Area::services, "",
                   "a node has not finished examining its readiness; its last report is used");
  }
  if (auto view = shell.view()) facts.view = **view;
  const auto conf = shell.machine().corosync_conf();
  facts.corosync_conf = conf.value_or("");
  facts.has_corosync_conf = conf.has_value();
  facts.machines = ask_machines(shell, facts, report);
  // Waiting for a silent machine takes seconds, in which corosync may have lost it.
  if (facts.view && std::ranges::any_of(facts.machines, [](const doctor::Machine& one) { return !one.facts; })) {
    if (auto view = shell.fetch_view({})) facts.view = std::move(*view);
  }
  check_machines(facts, report);
  check_network(facts, report);
  check_cluster(facts, report);
  check_services(facts, report);
  check_sbd(facts, report);
  check_agent_files(facts, report);
  if (wish.looks_at(Area::firewall)) check_own_firewall(shell, facts, report);
  if (facts.view && wish.looks_at(Area::fence)) try_devices(shell, call, *facts.view, report);
  if (facts.view && wish.looks_at(Area::fence)) check_own_panic_device(shell, *facts.view, report);
  if (facts.view && wish.looks_at(Area::agents)) check_agents(shell, facts, report);
  if (facts.view) check_health(facts, report);
  std::vector<std::string> names;
  for (const doctor::Machine& machine : facts.machines) names.push_back(machine.name);
  std::vector<doctor::Check> checks = report.checks(names);
  std::erase_if(checks, [&](const doctor::Check& check) {
    const bool elsewhere = !wish.node.empty() && !check.node.empty() && check.node != "both" && check.node != wish.node;
    return !wish.looks_at(check.area) || elsewhere;
  });
  return checks;
}

/// Runs "systemctl enable|disable ... UNIT" and looks whether the unit is what it should be then.
bool carried_out(Shell& shell, const std::string& command) {
  constexpr const char* systemctl = "/usr/bin/systemctl";
  const auto lines = read_command_lines("duet" + command.substr(command.find(' ')));  // takes the quotes off the unit
  if (!lines) return false;
  const std::vector<std::string>& words = lines->front().words;
  static_cast<void>(shell.machine().ask(systemctl, words));
  const auto state = shell.machine().ask(systemctl, {"is-enabled", words.back()});
  return state && state->starts_with(words.front() + "d");
}

/// Carries out what loses nothing, on this machine. What is mended is no finding any more.
Outcome<void> mend(Shell& shell, const Invocation& call, std::vector<doctor::Check>& checks) {
  const auto view = shell.view();
  const std::string here = view ? (*view)->node_name : shell.machine().host_name;
  for (doctor::Check& check : checks) {
    if (!check.safe || check.has_passed()) continue;
    if (check.node != here && check.node != "both" && check.node != shell.machine().host_name) {
      shell.note(formatted("on {}: duet doctor --fix\n", check.node));
      continue;
    }
    if (!confirm(shell, call, "This runs: " + check.fix, "yes")) {
      if (shell.machine().input_is_terminal) continue;
      return failure({.code = Exit::dangerous,
                      .what = "nothing was fixed",
                      .fix = "add --yes to apply all fixes without confirmation"});
    }
    if (!carried_out(shell, check.fix)) {
      shell.warn(formatted("'{}' had no effect", check.fix), "run it as root to see the error");
      continue;
    }
    shell.out(formatted("done: {}\n", check.fix));
    if (check.node == "both") {
      shell.note("on the other node: duet doctor --fix\n");
    } else {
      check.severity = Severity::ok;
    }
  }
  return {};
}

}  // namespace

Outcome<Exit> doctor_command(Shell& shell, const Invocation& call) {
  const auto wish = DUET_TRY(read_wish(call));
  std::vector<doctor::Check> checks = examine(shell, call, wish);
  shell.out(shell.format == Format::json ? doctor_json(checks)
                                         : doctor_text(checks, shell.verbose, shell.color(), shell.out_columns()));
  if (call.has("fix")) {
    DUET_TRY(mend(shell, call, checks));
  }
  if (std::ranges::any_of(checks, &doctor::Check::is_error)) return Exit{2};
  return !std::ranges::all_of(checks, &doctor::Check::has_passed) && wish.warnings_fail ? Exit{1} : Exit::ok;
}

}  // namespace duet::cli
