// SPDX-License-Identifier: Apache-2.0
// `duet cluster setup`: facts of both machines, every check at once, then files on both or on none.

#include <algorithm>
#include <array>
#include <filesystem>

#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/setup/setup_check.hpp"
#include "daemon/admind/commands.hpp"
#include "daemon/admind/common/time_limits.hpp"
#include "platform/clock/random.hpp"

namespace duet::admind {
namespace {

/// Who the nodes are to each other afterwards.
KnownNode known_as(const Tools& tools, const std::string& name) {
  KnownNode node = tools.nodes.is_self(name) ? tools.introducer.self() : tools.memory.find(name).value_or(KnownNode{});
  node.name = name;
  return node;
}

/// In the words that name the address and the port, where it was the network that failed.
Error explain(const Error& error, const KnownNode& node) {
  const std::string address = node.addresses.empty() ? node.name : node.addresses.front();
  if (error.code == Errc::timeout) {
    return setup::no_answer(node.name, address, node.port, setup::NoAnswer::timed_out);
  }
  if (error.code == Errc::not_running) {
    return setup::no_answer(node.name, address, node.port, setup::NoAnswer::refused);
  }
  return error;
}

std::vector<setup::AskedNode> ask_for_facts(const Tools& tools, const SetUpCluster& wanted) {
  std::vector<std::string> names;
  for (const SetUpNode& node : wanted.nodes) names.push_back(node.name);
  std::vector<setup::AskedNode> asked;
  ask_all(tools.nodes, names, DescribeNode{setup::names_to_look_up(wanted)}, question_limit,
          [&](const std::string& name, const NodeAnswer& answer) {
            const KnownNode node = known_as(tools, name);
            auto facts = part_of<NodeFacts>(answer, name);
            if (!facts) facts = std::unexpected{explain(facts.error(), node)};
            asked.push_back({name, std::move(facts), node.addresses});
          });
  return asked;
}

std::string new_uuid() {
  std::array<std::uint8_t, 16> bytes{};
  fill_random(bytes);
  bytes[6] = static_cast<std::uint8_t>((bytes[6] & 0x0FU) | 0x40U);  // version 4, RFC 4122 4.4
  bytes[8] = static_cast<std::uint8_t>((bytes[8] & 0x3FU) | 0x80U);
  const std::string digits = to_hex(bytes);
  return formatted("{}-{}-{}-{}-{}", digits.substr(0, 8), digits.substr(8, 4), digits.substr(12, 4),
                   digits.substr(16, 4), digits.substr(20));
}

/// The one that this machine's logrotate looks after. duet-execd creates it on a node that lacks it.
std::string_view own_log_directory() {
  for (const std::string_view name : setup::log_directories) {
    std::error_code error;
    if (std::filesystem::is_directory(std::filesystem::path{"/var/log"} / name, error)) return name;
  }
  return setup::log_directories[0];
}

/// 'server1', 'server4'
std::string quoted_names(const std::vector<std::string>& names) {
  std::string text;
  for (const std::string& name : names) text += formatted("{}'{}'", text.empty() ? "" : ", ", name);
  return text;
}

SetupResult refuse(const setup::SetUpPlan& plan, const std::vector<setup::AskedNode>& asked) {
  SetupResult result;
  result.error = plan.errors.front();
  result.more.assign(plan.errors.begin() + 1, plan.errors.end());
  for (const setup::AskedNode& node : asked) {
    NodeOutcome& outcome = result.nodes.emplace_back(NodeOutcome{node.name, {}, {}, {}});
    if (node.facts) {
      outcome.facts = *node.facts;
    } else {
      outcome.error = node.facts.error();
    }
  }
  return result;
}

/// Two names, of which one was paired with this machine itself.
bool is_same_machine(const Tools& tools, const SetUpCluster& wanted) {
  return wanted.nodes.size() == 2 &&
         known_as(tools, wanted.nodes[0].name).fingerprint == known_as(tools, wanted.nodes[1].name).fingerprint &&
         !known_as(tools, wanted.nodes[0].name).fingerprint.empty();
}

/// The machines without a cluster on which a script has enabled the future one. An overwrite disables it there too.
std::vector<std::string> enabled_in_advance(const Tools& tools, const std::vector<std::string>& names) {
  std::vector<std::string> enabled;
  ask_all(tools.nodes, names, DescribeNode{{}, ExamineMachine{{"duetd.service"}, {}}}, examination_limit,
          [&](const std::string& name, const NodeAnswer& answer) {
            const auto facts = part_of<NodeFacts>(answer, name);
            if (!facts || !facts->cluster.empty() || !facts->examined) return;
            if (std::ranges::any_of(facts->examined->units, &UnitFact::enabled)) enabled.push_back(name);
          });
  return enabled;
}

}  // namespace

SetupResult set_up_cluster(const Tools& tools, const SetUpCluster& wanted) {
  if (is_same_machine(tools, wanted)) {
    return failed({Errc::invalid_argument,
                   formatted("{} and {} are the same machine", wanted.nodes[0].name, wanted.nodes[1].name),
                   "they have the same key"});
  }
  const auto asked = ask_for_facts(tools, wanted);
  const auto present = tools.machine.order(ReadFile{FileKind::corosync_conf}, file_limit);
  if (!present) return failed(present.error());
  const setup::SetUpPlan plan =
      setup::plan_set_up(wanted, asked, {std::string{present->content.view()}, new_uuid(), own_log_directory()});
  if (!plan.errors.empty()) return refuse(plan, asked);
  for (const std::string& note : plan.notes) tools.progress.say({"", note});
  for (const std::string& warning : plan.warnings) tools.progress.say({"", warning, true});
  if (wanted.dry_run) return {.error = {}, .more = {}, .text = plan.corosync_conf, .nodes = {}, .hosts = {}};

  StageChange change;
  std::vector<std::string> names;
  for (const SetUpNode& node : wanted.nodes) {
    names.push_back(node.name);
    change.nodes.push_back(known_as(tools, node.name));
  }
  change.files = {new_key(FileKind::corosync_key), {FileKind::corosync_conf, plan.corosync_conf}};
  change.overwrite = plan.overwrite;
  std::vector<SetupProgress> lines;
  if (!plan.destroyed.empty()) {
    tools.progress.say({"", formatted("Destroying cluster on hosts: {}...", quoted_names(plan.destroyed))});
    for (const std::string& name : plan.destroyed) lines.push_back({name, "Successfully destroyed cluster"});
  }
  lines.push_back({"", "Sending 'corosync authkey', 'duet keys', 'corosync.conf' to " + quoted_names(names)});
  const auto enabled = plan.overwrite ? enabled_in_advance(tools, names) : std::vector<std::string>{};
  SetupResult result = change_files(tools, names, std::move(change), lines);
  if (result.error) return result;
  tools.progress.say({"", "Cluster has been successfully set up."});
  if (enabled.empty()) return result;
  SetupResult again = control_nodes(tools, {ClusterVerb::enable, enabled, false});
  return again.error ? again : result;
}

}  // namespace duet::admind
