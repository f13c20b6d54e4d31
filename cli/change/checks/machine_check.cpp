// SPDX-License-Identifier: Apache-2.0
// One question to duet-admind, which asks both machines; the same facts as those of `duet doctor`.
#include "cli/change/checks/machine_check.hpp"

#include <algorithm>

#include "cli/agents/catalog.hpp"
#include "cli/agents/unusable.hpp"
#include "cli/change/checks/foundations.hpp"
#include "cli/words/words.hpp"
#include "core/agentapi/agent_name.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/reports/finding_codes.hpp"

namespace duet::cli {

namespace {

/// Finding out that nobody has an address takes 1 s, and 4 s for 1,000. A server reads some thousand certificates in 3
/// s, and may be tested twice.
constexpr Duration patience = 8s;

Failure cannot_run(const Primitive& wanted, const std::string& node, const std::string& refusal) {
  return {.what = formatted("{} cannot be run on {}", wanted.agent.text(), node),
          .why = escape_line(refusal, 400),
          .fix = formatted("correct that on {} ({}); to skip this check: --skip-check=agent", node, doctor::agent_rule),
          .subject = wanted.id};
}

/// What this node can tell without duet-admind.
Objections check_own_agent(Shell& shell, const ClusterView& view, const Primitive& wanted) {
  Objections found = as_flaw(Check::agent, check_usable(wanted.agent));
  for (Objection& unusable : found) unusable.text.fix += "; to skip this check: --skip-check=agent";
  if (const std::string refusal = shell.agents().refusal(wanted.agent); !refusal.empty())
    found.flaw(Check::agent, cannot_run(wanted, view.node_name, refusal));
  return found;
}

Objections check_agent_on(const std::vector<doctor::Machine>& machines, const ClusterConfig& config,
                          const Primitive& wanted) {
  Objections found;
  doctor::Report report;
  std::vector<std::string> names;
  for (const doctor::Machine& machine : machines) {
    names.push_back(machine.name);
    for (const AgentFact& fact : machine.facts->examined->agents) {
      if (fact.agent != wanted.agent.text()) continue;
      if (!fact.refusal.empty()) {
        found.flaw(Check::agent, cannot_run(wanted, machine.name, fact.refusal));
      } else if (!fact.installed) {  // the resource may be meant for one node, or the package may follow
        found.warn(Check::agent,
                   formatted("agent {} is not installed on {}: {} cannot run there", wanted.agent.text(), machine.name,
                             wanted.id),
                   formatted("install it, then: duet resource refresh {}", wanted.id));
      }
    }
    for (const UnitFact& unit : machine.facts->examined->units) {
      if (unit.name == doctor::unit_of(wanted)) doctor::check_unit(config, wanted, machine, unit, report);
    }
  }
  // What doctor would say about the unit afterwards. The gate will hold other starts, and a bad configuration is E23.
  for (const doctor::Check& check : report.checks(names)) {
    if (check.has_passed() || check.safe || check.area != doctor::Area::services) continue;
    if (check.code == Code::unit_started_at_boot || check.code == Code::unit_activated) continue;
    found.warn(Check::agent,
               formatted("on {}: {}", check.node == "both" ? "both nodes" : check.node, escape_line(check.text, 400)),
               escape_line(check.fix, 400));
  }
  return found;
}

/// E21, E22
Objections check_address_on(const std::vector<doctor::Machine>& machines, const Primitive& wanted,
                            const net::IpAddress& address) {
  const std::string text = address.to_string();
  Objections found;
  bool is_ours = false;  // an interface of a node has it already: the resource takes over what runs
  for (const doctor::Machine& machine : machines) {
    for (const AddressFact& fact : machine.facts->addresses)
      is_ours = is_ours || fact.address.substr(0, fact.address.find('/')) == text;
    const std::string misfit = doctor::fit_address(machine, wanted, address).misfit;
    if (misfit.empty() || !parameter_of(wanted, "nic").empty()) continue;
    found.flaw(Check::address, {.id = "E21",
                                .what = escape_line(misfit, 400),
                                .fix = "use another address, or set nic=; to skip this check: --skip-check=address",
                                .subject = wanted.id});
  }
  for (const doctor::Machine& machine : machines) {
    for (const OccupiedAddress& taken : machine.facts->examined->occupied) {
      if (is_ours || taken.address != text) continue;
      found.flaw(Check::address,
                 {.id = "E22",
                  .what = formatted("{} is in use by {} (answered ARP on {})", text, escape_line(taken.hardware, 40),
                                    machine.name),
                  .fix = "choose another address, or stop that host; to skip this check: --skip-check=address",
                  .subject = wanted.id});
    }
  }
  // Scripts rely on it that the other address agents have never been refused.
  if (traits_of(wanted.agent).is_ipaddr2()) return found;
  for (Objection& objection : found) objection.weight = Weight::warning;
  return found;
}

/// nginx binds its addresses last in its test. The nodes excuse only the floating addresses that are stored already.
bool lacks_floating_address(std::string_view complaint, const ClusterConfig& config) {
  constexpr std::string_view before = "bind() to ";
  if (!complaint.starts_with(before) || complaint.find("Cannot assign requested address") == std::string_view::npos)
    return false;
  std::string host{complaint.substr(before.size(), complaint.rfind(':', complaint.find(" failed")) - before.size())};
  std::erase_if(host, [](char letter) { return letter == '[' || letter == ']'; });
  const auto address = net::parse_address(host);
  return address && std::ranges::any_of(config.primitives,
                                        [&](const Primitive& one) { return doctor::floating_address(one) == address; });
}

/// E23
Objections check_service_on(const std::vector<doctor::Machine>& machines, const ClusterConfig& config,
                            const Primitive& wanted) {
  Objections found;
  for (const doctor::Machine& machine : machines) {
    for (const UnitFact& unit : machine.facts->examined->units) {
      if (unit.complaint.empty() || unit.name != doctor::unit_of(wanted) ||
          lacks_floating_address(unit.complaint, config))
        continue;
      const std::string what = formatted(" would not start on {}: {}", machine.name, escape_line(unit.complaint, 300));
      if (unit.name != "haproxy.service") {
        found.warn(Check::service, unit.name + what,
                   "correct its configuration, then: duet resource cleanup " + wanted.id);
        continue;
      }
      found.flaw(
          Check::service,
          {.id = "E23",
           .what = "haproxy" + what,
           .fix = formatted("correct its configuration on {}; to skip this check: --skip-check=service", machine.name),
           .subject = wanted.id});
    }
  }
  return found;
}

/// What is new, and not skipped.
Novelty to_examine(const Invocation& call, const Primitive& wanted, Novelty novelty) {
  return {.agent = novelty.agent && !is_skipped(call, Check::agent),
          .service = novelty.service && !is_skipped(call, Check::service) && unit_name(doctor::unit_of(wanted)),
          .address = novelty.address && !is_skipped(call, Check::address) && doctor::floating_address(wanted)};
}

void warn_of_late(Objections& found, const std::string& subject, const std::vector<std::string>& late) {
  for (const std::string& where : late) {
    found.warn(Check::advice,
               formatted("{} was not examined on {}: duet-admind did not answer in time", subject, where),
               "duet doctor");
  }
}

}  // namespace

NodeAnswers examine_nodes(Shell& shell, const ClusterView& view, ExamineMachine question, Duration limit) {
  DescribeNodes wanted{{}, std::move(question)};
  for (const auto& [id, node] : view.state.nodes) {
    if (node.in_corosync) wanted.names.push_back(view.effective.node_name(id));
  }
  if (wanted.names.empty()) return {};
  auto result = shell.setup(std::move(wanted), {.progress = [](const SetupProgress&) {}, .limit = limit});
  NodeAnswers answers;
  if (!result && result.error().code == Exit::unknown_result) answers.late.emplace_back("the nodes");
  if (!result) return answers;
  for (NodeOutcome& node : result->nodes) {
    if (node.error && node.error->code == Errc::timeout) answers.late.push_back(node.node);
    if (!node.facts) continue;
    if (!node.facts->examined) node.facts->examined.emplace();
    answers.machines.push_back({node.node, std::move(*node.facts)});
  }
  return answers;
}

void add_question(const Invocation& call, const Primitive& wanted, Novelty novelty, ExamineMachine& question) {
  const auto [agent, service, address] = to_examine(call, wanted, novelty);
  const std::string unit = doctor::unit_of(wanted);
  if (agent) question.agents.push_back(wanted.agent.text());
  if ((service || (agent && unit_name(unit))) && !std::ranges::contains(question.units, unit))
    question.units.push_back(unit);
  if (address) question.vacant.push_back(doctor::floating_address(wanted)->to_string());
}

NodeAnswers examine_resources(Shell& shell, const ClusterView& view, ExamineMachine question) {
  if (shell.is_file() || (question.agents.empty() && question.units.empty() && question.vacant.empty())) return {};
  const Duration limit = patience + std::max<std::ptrdiff_t>(std::ssize(question.units) - 1, 0) * 1s;
  return examine_nodes(shell, view, std::move(question), limit);
}

Outcome<void> review_on_machines(Shell& shell, const Invocation& call, const ClusterView& view,
                                 const ClusterConfig& config, const Primitive& wanted, Novelty novelty,
                                 const NodeAnswers* known) {
  const auto [agent, service, address] = to_examine(call, wanted, novelty);
  if (shell.is_file() || (!agent && !service && !address)) return {};
  Objections found = agent ? check_own_agent(shell, view, wanted) : Objections{};
  if (address) {
    ClusterConfig alone;  // before E21 and E22, which advise the option that overrides this check too
    alone.primitives.push_back(wanted);
    found.add(check_foundations(shell, view.effective, alone));
  }
  DUET_TRY(judge(shell, call, found));
  ExamineMachine question;
  if (known == nullptr) add_question(call, wanted, novelty, question);
  const NodeAnswers asked = examine_resources(shell, view, std::move(question));
  const auto& [machines, late] = known != nullptr ? *known : asked;
  found = agent ? check_agent_on(machines, config, wanted) : Objections{};
  if (service) found.add(check_service_on(machines, config, wanted));
  if (address) found.add(check_address_on(machines, wanted, *doctor::floating_address(wanted)));
  warn_of_late(found, wanted.id, late);
  return judge(shell, call, found);
}

Outcome<void> review_addresses(Shell& shell, const Invocation& call, const ClusterView& view,
                               std::vector<Primitive> wanted) {
  std::erase_if(wanted, [](const Primitive& one) { return !doctor::floating_address(one); });
  if (shell.is_file() || is_skipped(call, Check::address) || wanted.empty()) return {};
  ClusterConfig added;
  added.primitives = wanted;
  DUET_TRY(judge(shell, call, check_foundations(shell, view.effective, added)));
  ExamineMachine question;
  for (const Primitive& one : wanted) question.vacant.push_back(doctor::floating_address(one)->to_string());
  const auto [machines, late] = examine_nodes(shell, view, std::move(question), patience);
  Objections found;
  for (const Primitive& one : wanted) found.add(check_address_on(machines, one, *doctor::floating_address(one)));
  warn_of_late(found, wanted.size() == 1 ? wanted.front().id : "the use of the new addresses", late);
  return judge(shell, call, found);
}

Novelty novelty_of(const Primitive& wanted, const Primitive* before, bool is_disabled) {
  if (before == nullptr) return {.agent = true, .service = !is_disabled, .address = !is_disabled};
  return {.address = doctor::floating_address(*before) != doctor::floating_address(wanted)};
}

}  // namespace duet::cli
