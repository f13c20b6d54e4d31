// SPDX-License-Identifier: Apache-2.0
// One question to duet-admind, which asks both machines; the same facts as those of `duet doctor`.
#include "cli/change/checks/machine_check.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "cli/agents/catalog.hpp"
#include "cli/agents/unusable.hpp"
#include "cli/change/checks/change_review.hpp"
#include "cli/change/checks/foundations.hpp"
#include "cli/words/words.hpp"
#include "core/agentapi/agent_name.hpp"
#include "core/base/escape.hpp"
#include "core/doctor/doctor.hpp"
#include "core/model/known_agents.hpp"

namespace duet::cli {

namespace {

/// Finding out that nobody has an address takes 1 s. A server reads some thousand certificates in 3 s, and may be
/// tested twice.
constexpr Duration patience = 8s;

struct Questions {
  std::optional<xvm::Address> address;
  bool service = false;
  bool agent = false;
};

Questions questions_for(const Shell& shell, const Invocation& call, const Primitive& wanted, const Primitive* before) {
  if (shell.force || call.has("file")) return {};
  Questions questions;
  questions.agent = !skips_check(shell, call, "agent") && (before == nullptr || before->agent != wanted.agent);
  if (call.has("disabled")) return questions;
  if (!skips_check(shell, call, "address")) questions.address = doctor::floating_address(wanted);
  if (before != nullptr && doctor::floating_address(*before) == questions.address) questions.address.reset();
  questions.service = !skips_check(shell, call, "service") && before == nullptr && unit_name(doctor::unit_of(wanted));
  return questions;
}

/// Facts of the machines that are in the cluster now: one that is off would only take the time.
std::vector<doctor::Machine> ask_machines(Shell& shell, const ClusterView& view, const Primitive& primitive,
                                          const Questions& questions) {
  DescribeNodes wanted;
  for (const auto& [id, node] : view.state.nodes) {
    if (node.in_corosync) wanted.names.push_back(view.effective.node_name(id));
  }
  if (wanted.names.empty()) return {};
  wanted.examine.emplace();
  if (questions.address) wanted.examine->vacant.push_back(xvm::to_text(*questions.address));
  const std::string unit = doctor::unit_of(primitive);
  if (questions.service || (questions.agent && unit_name(unit))) wanted.examine->units.push_back(unit);
  if (questions.agent) wanted.examine->agents.push_back(primitive.agent.text());
  SetupWaiting waiting;
  waiting.progress = [](const SetupProgress&) {};
  waiting.limit = patience;
  auto result = shell.setup(std::move(wanted), waiting);
  std::vector<doctor::Machine> machines;
  const auto warn_of_silence = [&](const std::string& where) {
    shell.warn(fmt::format("{} was not examined on {}: duet-admind did not answer in time", primitive.id, where),
               "duet doctor");
  };
  if (!result && result.error().code == Exit::unknown_result) warn_of_silence("the nodes");
  if (!result) return machines;
  for (NodeOutcome& node : result->nodes) {
    if (node.error && node.error->code == Errc::timeout) warn_of_silence(node.node);
    if (node.facts) machines.push_back({node.node, std::move(*node.facts)});
  }
  return machines;
}

tl::unexpected<Failure> cannot_run(const Primitive& wanted, const std::string& node, const std::string& refusal) {
  return failure(
      {.what = fmt::format("{} cannot be run on {}", wanted.agent.text(), node),
       .why = escape_line(refusal, 400),
       .fix = fmt::format("correct that on {} ({}); to skip this check: --skip-check=agent", node, doctor::agent_rule),
       .subject = wanted.id});
}

/// A missing agent is only a warning: the resource may be meant for one node, or the package may follow.
Outcome<void> check_agent_files(Shell& shell, const std::vector<doctor::Machine>& machines, const Primitive& wanted) {
  for (const doctor::Machine& machine : machines) {
    if (!machine.facts->examined) continue;
    for (const AgentFact& fact : machine.facts->examined->agents) {
      if (!fact.refusal.empty()) return cannot_run(wanted, machine.name, fact.refusal);
      if (fact.installed) continue;
      shell.warn(fmt::format("agent {} is not installed on {}: {} cannot run there", wanted.agent.text(), machine.name,
                             wanted.id),
                 fmt::format("install it, then: duet resource refresh {}", wanted.id));
    }
  }
  return {};
}

/// Duet stops no unit that is merely wanted, because other services may need it.
Outcome<void> check_target(const ClusterConfig& config, const std::vector<doctor::Machine>& machines,
                           const Primitive& wanted) {
  const std::string target = doctor::unit_of(wanted);
  if (!target.ends_with(".target")) return {};
  for (const doctor::Machine& machine : machines) {
    if (!machine.facts->examined) continue;
    for (const UnitFact& unit : machine.facts->examined->units) {
      std::vector<std::string> left = unit.strays;
      std::erase_if(left, [&](const std::string& other) { return doctor::is_resource(config, other); });
      if (unit.name != target || left.empty()) continue;
      return failure(
          {.what = fmt::format("a stop of {} would leave {} running on {}", target, escape_line(join(left, ", "), 400),
                               machine.name),
           .why =
               "systemd does not stop what a target only wants or requires, so after a move it would run on both nodes",
           .fix = fmt::format("on both nodes, add PartOf={} to each such unit, then: systemctl daemon-reload; or make "
                              "those units resources instead",
                              target),
           .subject = wanted.id});
    }
  }
  return {};
}

/// What doctor would say about the unit afterwards. Duet itself disables it at boot, and a bad configuration is E23.
void warn_of_unit(Shell& shell, const ClusterConfig& config, const std::vector<doctor::Machine>& machines,
                  const Primitive& wanted) {
  doctor::Report report;
  std::vector<std::string> names;
  for (const doctor::Machine& machine : machines) {
    names.push_back(machine.name);
    if (!machine.facts->examined) continue;
    for (const UnitFact& unit : machine.facts->examined->units) {
      if (unit.name == doctor::unit_of(wanted)) doctor::check_unit(config, wanted, machine, unit, report);
    }
  }
  for (const doctor::Check& check : report.checks(names)) {
    if (check.has_passed() || check.safe || check.area != doctor::Area::services) continue;
    shell.warn(fmt::format("on {}: {}", check.node == "both" ? "both nodes" : check.node, escape_line(check.text, 400)),
               escape_line(check.fix, 400));
  }
}

/// E21
Outcome<void> check_fit(const std::vector<doctor::Machine>& machines, const Primitive& wanted,
                        const xvm::Address& address) {
  const auto nic = wanted.parameters.find("nic");
  if (nic != wanted.parameters.end() && !nic->second.empty()) return {};
  for (const doctor::Machine& machine : machines) {
    const doctor::Fit fit = doctor::fit_address(machine, wanted, address);
    if (fit.misfit.empty()) continue;
    return failure({.id = "E21",
                    .what = escape_line(fit.misfit, 400),
                    .fix = "use another address, or set nic=; to skip this check: --skip-check=address",
                    .subject = wanted.id});
  }
  return {};
}

/// An interface of a node has it already: the resource takes over what runs.
bool is_ours(const std::vector<doctor::Machine>& machines, const std::string& address) {
  return std::any_of(machines.begin(), machines.end(), [&](const doctor::Machine& machine) {
    const auto& all = machine.facts->addresses;
    return std::any_of(all.begin(), all.end(), [&](const AddressFact& fact) {
      return fact.address.substr(0, fact.address.find('/')) == address;
    });
  });
}

/// E22
Outcome<void> check_free(const std::vector<doctor::Machine>& machines, const Primitive& wanted,
                         const std::string& address) {
  if (is_ours(machines, address)) return {};
  for (const doctor::Machine& machine : machines) {
    if (!machine.facts->examined) continue;
    for (const OccupiedAddress& taken : machine.facts->examined->occupied) {
      if (taken.address != address) continue;
      return failure({.id = "E22",
                      .what = fmt::format("{} is in use by {} (answered ARP on {})", address,
                                          escape_line(taken.hardware, 40), machine.name),
                      .fix = "choose another address, or stop that host; to skip this check: --skip-check=address",
                      .subject = wanted.id});
    }
  }
  return {};
}

/// E23
Outcome<void> check_service(Shell& shell, const std::vector<doctor::Machine>& machines, const Primitive& wanted) {
  for (const doctor::Machine& machine : machines) {
    if (!machine.facts->examined) continue;
    for (const UnitFact& unit : machine.facts->examined->units) {
      if (unit.complaint.empty()) continue;
      if (unit.name != "haproxy.service") {
        shell.warn(
            fmt::format("{} would not start on {}: {}", unit.name, machine.name, escape_line(unit.complaint, 300)),
            fmt::format("correct its configuration, then: duet resource cleanup {}", wanted.id));
        continue;
      }
      return failure(
          {.id = "E23",
           .what = fmt::format("haproxy would not start on {}: {}", machine.name, escape_line(unit.complaint, 300)),
           .fix =
               fmt::format("correct its configuration on {}; to skip this check: --skip-check=service", machine.name),
           .subject = wanted.id});
    }
  }
  return {};
}

}  // namespace

Outcome<void> check_on_machines(Shell& shell, const Invocation& call, const ClusterView& view, const Primitive& wanted,
                                const Primitive* before, const ClusterConfig* asked) {
  const Questions questions = questions_for(shell, call, wanted, before);
  if (!questions.address && !questions.service && !questions.agent) return {};
  if (auto usable = check_usable(wanted.agent); questions.agent && !usable) {
    usable.error().fix += "; to skip this check: --skip-check=agent";
    return usable;
  }
  if (questions.address) {  // first, because the lesser faults below advise the option that skips this check too
    ClusterConfig alone;
    alone.primitives.push_back(wanted);
    if (auto good = check_foundations(shell, call, view.effective, alone); !good) return good;
  }
  // This node's answer does not depend on duet-admind.
  const std::string refusal = questions.agent ? shell.agents().refusal(wanted.agent) : std::string{};
  if (!refusal.empty()) return cannot_run(wanted, view.node_name, refusal);
  const auto machines = ask_machines(shell, view, wanted, questions);
  if (auto good = check_agent_files(shell, machines, wanted); !good) return good;
  if (questions.agent) {
    const ClusterConfig& config = asked != nullptr ? *asked : view.effective;
    if (auto good = check_target(config, machines, wanted); !good) return good;
    warn_of_unit(shell, config, machines, wanted);
  }
  if (questions.service) return check_service(shell, machines, wanted);
  if (!questions.address) return {};
  auto good = check_fit(machines, wanted, *questions.address);
  if (good) good = check_free(machines, wanted, xvm::to_text(*questions.address));
  // Scripts rely on it that the other address agents have never been refused.
  if (good || traits_of(wanted.agent).is_ipaddr2()) return good;
  shell.warn(good.error().what, good.error().fix);
  return {};
}

}  // namespace duet::cli
