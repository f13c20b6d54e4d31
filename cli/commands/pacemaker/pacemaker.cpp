// SPDX-License-Identifier: Apache-2.0
// See pacemaker.hpp.
#include "cli/commands/pacemaker/pacemaker.hpp"

#include <algorithm>

#include "cli/commands/cluster/administer.hpp"
#include "cli/formats/cib/status.hpp"
#include "cli/shell/waiting.hpp"
#include "cli/words/words.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/options/options.hpp"

namespace duet::cli {

namespace {

constexpr Duration pacemaker_patience = 3min;  // an election after a start takes 20 s
constexpr Duration agreement_patience = 15s;   // for a start or stop of duetd that has reached only one node so far
constexpr const char* cib_on_disk = "CIB_file=/var/lib/pacemaker/cib/cib.xml";
constexpr std::size_t largest_cib = 16UL * 1024 * 1024;

UnitFact fact_of_unit(const NodeFacts& facts, const std::string& name) {
  const Examination examined = facts.examined.value_or(Examination{});
  const auto found = std::ranges::find(examined.units, name, &UnitFact::name);
  return found == examined.units.end() ? UnitFact{} : *found;
}

Outcome<XmlElement> parsed_output(const Outcome<std::string>& text) {
  if (!text) return std::unexpected(text.error());
  return parse_xml(*text);
}

std::vector<std::string> attribute_command(const AgentValue& value, const std::string& action) {
  if (value.node.empty()) return {"crm_attribute", "--type=crm_config", "--name=" + value.name, action};
  return {"crm_attribute", "--node=" + value.node,
          ends_with_boot(value.kind) ? "--lifetime=reboot" : "--lifetime=forever", "--name=" + value.name, action};
}

Outcome<std::vector<Managers>> managers_now(Shell& shell) {
  const auto result = order(shell, DescribeNodes{{}, ExamineMachine{{"pacemaker.service", "duetd.service"}, {}}});
  if (!result) {
    Failure failed = result.error();
    failed.detail.emplace_back(
        "Both nodes must be paired, and pcsd must be stopped there: duet-admind needs its port.");
    return failure(std::move(failed));
  }
  std::vector<Managers> found;
  for (const NodeOutcome& node : result->nodes) {
    if (!node.facts) continue;
    found.push_back(
        {node.node, fact_of_unit(*node.facts, "pacemaker.service"), fact_of_unit(*node.facts, "duetd.service")});
  }
  if (found.size() == 2) return found;
  return failure({.what = formatted("a cluster of duet has two nodes, and corosync.conf names {}", found.size())});
}

}  // namespace

Outcome<std::vector<Managers>> find_managers(Shell& shell) {
  Outcome<std::vector<Managers>> found;
  for (Waiting wait{shell, agreement_patience, 1s}; wait.again();) {
    found = managers_now(shell);
    if (!found || found->front().duetd.active == found->back().duetd.active) break;
  }
  return found;
}

bool duetd_ends(Shell& shell) {
  for (Waiting wait{shell, agreement_patience, 1s}; wait.again();) {
    const auto found = managers_now(shell);
    if (found && std::ranges::none_of(*found, &Managers::has_duetd)) return true;
  }
  return false;
}

std::optional<std::string> cib_property(const XmlElement& root, std::string_view name) {
  for (const XmlElement& set : root.child("configuration").child("crm_config").children) {
    for (const XmlElement& pair : set.children) {
      if (pair["name"] == name) return pair["value"];
    }
  }
  return std::nullopt;
}

Outcome<std::string> Pacemaker::run(ProgramCall call) {
  const std::string program = call.command.front();
  call.command.front() = "/usr/sbin/" + program;
  call.output_limit = largest_cib;
  call.with_errors = program != "cibadmin" && program != "crm_simulate";  // their output is parsed
  auto output = DUET_TRY(shell_.machine().run(call));
  if (output.exit_code == 0) return std::move(output.text);
  return failure({.what = formatted("Pacemaker's {} failed with exit code {}", program, output.exit_code),
                  .why = call.with_errors ? escape_line(output.text, 400) : "",
                  .fix = "crm_mon -1; journalctl -u pacemaker"});
}

Outcome<XmlElement> Pacemaker::cib() {
  return parsed_output(run({.command = {"cibadmin", "--query"}}));
}

Outcome<void> Pacemaker::run_for_effect(ProgramCall call) {
  return run(std::move(call)).transform([](const std::string&) {});
}

Outcome<XmlElement> Pacemaker::last_cib() {
  auto live = cib();
  return live ? live : parsed_output(run({.command = {"cibadmin", "--query"}, .environment = {cib_on_disk}}));
}

std::string Pacemaker::version_at_rest() {
  const auto root = cib();
  if (!root || online_in_cib(*root) < 2) return {};
  for (const XmlElement& node : root->child("status").children) {
    if (node["id"] != (*root)["dc-uuid"]) continue;
    const auto state = run({.command = {"crmadmin", "--status=" + node["uname"]}});
    if (state && state->contains("S_IDLE")) return (*root)["epoch"] + "." + (*root)["num_updates"];
  }
  return {};
}

/// `crm_resource --wait` would also wait for the recovery of a failed resource, which the maintenance prevents.
Outcome<void> Pacemaker::wait_until_idle() {
  std::string before;
  for (Waiting wait{shell_, pacemaker_patience, 1s}; wait.again();) {
    const std::string now = version_at_rest();
    if (!now.empty() && now == before) return {};
    before = now;
  }
  return failure(
      {.code = Exit::timeout,
       .what = "Pacemaker is not at rest with both nodes online after " + format_duration(pacemaker_patience),
       .fix = "crm_mon -1; journalctl -u pacemaker"});
}

Outcome<void> Pacemaker::write(const AgentValue& value) {
  return run_for_effect({.command = attribute_command(value, "--update=" + value.value)});
}

Outcome<void> Pacemaker::erase(const AgentValue& value) {
  return run_for_effect({.command = attribute_command(value, "--delete")});
}

Outcome<void> Pacemaker::store(const AgentValue& property) {
  const std::string action = property.value.empty() ? "--delete" : "--update=" + property.value;
  return run_for_effect({.command = attribute_command(property, action), .environment = {cib_on_disk}});
}

Outcome<void> Pacemaker::store_admin_epoch(std::uint64_t admin_epoch) {
  const std::string element = formatted("<cib admin_epoch=\"{}\"/>", admin_epoch);
  return run_for_effect({.command = {"cibadmin", "--modify", "--xml-text", element}, .environment = {cib_on_disk}});
}

Outcome<void> Pacemaker::probe_again() {
  const auto asked = run_for_effect({.command = {"crm_resource", "--refresh"}, .timeout = pacemaker_patience});
  return asked ? wait_until_idle() : asked;
}

Outcome<void> Pacemaker::suspend() {
  const auto root = DUET_TRY(cib());
  // An interrupted takeover has already recorded the original maintenance-mode.
  const std::string before =
      cib_property(root, takeover_property).value_or(cib_property(root, "maintenance-mode").value_or("false"));
  DUET_TRY(write({AttributeKind::cluster, "", takeover_property, before}));
  return write({AttributeKind::cluster, "", "maintenance-mode", "true"});
}

/// What Pacemaker's scheduler would do outside maintenance, other than to start or promote something.
Outcome<std::vector<std::string>> Pacemaker::interruptions(const std::string& cib_text) {
  std::string managed;
  for (const std::string_view line : split(cib_text, '\n')) {  // cibadmin prints one element per line
    if (!line.contains("name=\"maintenance-mode\"")) managed.append(line).push_back('\n');
  }
  const auto plan = DUET_TRY(
      parsed_output(run({.command = {"crm_simulate", "--xml-pipe", "--run", "--output-as=xml"}, .input = managed})));
  std::vector<std::string> found;
  for (const XmlElement& step : plan.child("actions").children) {
    if (step.name == "fence_action") found.push_back("fence " + escape_line(step["target"], 200));
    if (step.name != "rsc_action" || step["action"] == "start" || step["action"] == "promote") continue;
    found.push_back(escape_line(step["action"] + " " + step["resource"], 200));
  }
  return found;
}

Outcome<void> Pacemaker::resume() {
  const auto text = run({.command = {"cibadmin", "--query"}});
  const auto root = DUET_TRY(parsed_output(text));
  const auto before = cib_property(root, takeover_property);
  if (!before) return {};
  if (!parse_bool(*before).value_or(false)) {
    auto steps = DUET_TRY(interruptions(*text));
    if (!steps.empty()) {
      return failure({.what = "Pacemaker runs, but stays in maintenance: otherwise it would interrupt resources",
                      .detail = std::move(steps),
                      .fix = "adapt its configuration and run 'duet cluster hand-back' again, or accept that: "
                             "crm_attribute --name maintenance-mode --delete"});
    }
    DUET_TRY(erase({AttributeKind::cluster, "", "maintenance-mode", ""}));
  }
  return erase({AttributeKind::cluster, "", takeover_property, ""});
}

}  // namespace duet::cli
