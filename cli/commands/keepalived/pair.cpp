// SPDX-License-Identifier: Apache-2.0
// See pair.hpp.
#include "cli/commands/keepalived/pair.hpp"

#include <algorithm>
#include <ranges>

#include "cli/change/change.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/cluster/planned_job.hpp"
#include "cli/commands/pacemaker/pacemaker.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/codec/machine_codec.hpp"
#include "core/model/config/scripts.hpp"
#include "core/model/features.hpp"
#include "core/setup/corosync_conf.hpp"
#include "core/setup/version_floor.hpp"

namespace duet::cli {

namespace {

std::string short_host_name(const std::string& name) {
  return name.substr(0, name.find('.'));
}

Outcome<KeepalivedFacts> keepalived_facts_of(Shell& shell, const std::string& node) {
  const auto result = DUET_TRY(order(shell, ControlKeepalivedOn{{node}, {KeepalivedVerb::survey}}));
  return decode_keepalived_facts(as_bytes(result.answer)).transform_error(to_failure);
}

Outcome<std::vector<std::string>> keepalived_node_names(Shell& shell) {
  const auto conf = setup::read_conf(shell.machine().corosync_conf().value_or(""));
  if (conf && !setup::cluster_of(*conf).empty() && setup::nodes_of(*conf).size() == 2) {
    return setup::nodes_of(*conf) | std::views::transform(&setup::CorosyncNode::name) | std::ranges::to<std::vector>();
  }
  const auto known = DUET_TRY(order(shell, ListHosts{}));
  const std::string& host = shell.machine().host_name;
  std::vector<std::string> peers;
  for (const KnownNode& node : known.hosts) {
    if (short_host_name(node.name) != short_host_name(host)) peers.push_back(node.name);
  }
  if (peers.size() == 1) return std::vector{peers[0].contains('.') ? host : short_host_name(host), peers[0]};
  if (peers.empty()) {
    return failure({.what = "this machine is not paired with keepalived's other node",
                    .fix = "there: duet token; then here: duet cluster auth NODE --token=CODE"});
  }
  return failure({.what = "this machine is paired with several others: " + escape_line(join(peers, ", "), 400),
                  .fix = "keep only keepalived's other node: duet host deauth NODE"});
}

}  // namespace

bool replaces_keepalived(Shell& shell) {
  if (shell.machine().unit_active("pacemaker.service")) return false;
  const auto own = keepalived_facts_of(shell, shell.machine().host_name);
  if (own && own->stage != KeepalivedStage::untouched) return true;
  if (!own || !own->installed) return false;
  // A cluster that came from Pacemaker may have a keepalived beside it, for IPVS.
  const auto cib = Pacemaker{shell}.last_cib();
  return !cib || (own->running && !cib_property(*cib, takeover_property));
}

Outcome<keepalived::Conf> KeepalivedNode::conf() const {
  std::vector<keepalived::File> texts;
  texts.reserve(files.size());
  for (const KeepalivedFile& file : files) texts.push_back({file.path, file.text, file.pattern, file.is_executable});
  auto read = fault ? std::unexpected{*fault} : keepalived::read_conf(texts, config_id);
  if (!read) {
    Failure why = to_failure(read.error());
    why.what = escape_line(formatted("{}: {}", name, why.what), 600);
    return failure(std::move(why));
  }
  read->node = name;
  return std::move(*read);
}

Outcome<KeepalivedNode> survey_keepalived(Shell& shell, const std::string& node) {
  const auto described = DUET_TRY(order(shell, DescribeNodes{{node}, ExamineMachine{{"duetd.service"}, {}}}));
  const NodeFacts machine = described.nodes.empty() ? NodeFacts{} : described.nodes[0].facts.value_or(NodeFacts{});
  if (machine.version == oldest_release || setup::is_below_floor(machine.version)) {
    return failure({.what = formatted("{} has duet {}, which cannot replace keepalived", node, machine.version),
                    .fix = "upgrade that node first"});
  }
  const bool has_duetd = machine.examined && std::ranges::any_of(machine.examined->units, &UnitFact::active);
  auto facts = DUET_TRY(keepalived_facts_of(shell, node));
  return KeepalivedNode{std::move(facts), node, machine.cluster, has_duetd};
}

Outcome<KeepalivedPair> find_keepalived_pair(Shell& shell) {
  const auto names = DUET_TRY(keepalived_node_names(shell));
  KeepalivedPair pair;
  for (const std::string& name : names) pair.push_back(DUET_TRY(survey_keepalived(shell, name)));
  return pair;
}

Outcome<Exit> with_keepalived_pair(Shell& shell, const char* title,
                                   const std::function<Outcome<Exit>(KeepalivedPair)>& steps) {
  const auto names = names_of_pair(DUET_TRY(find_keepalived_pair(shell)));
  const PlannedJob job{PlannedJob::Kind::replacement, title};
  return run_planned_job(shell, "", job, 1h, [&](const std::string& id) -> Outcome<Exit> {
    // Machines without a cluster do not tell each other of their jobs.
    for (const std::string& name : names)
      DUET_TRY(order(shell, ControlJobOn{name, {ControlJob::Verb::check, {.id = id}}}));
    return steps(DUET_TRY(find_keepalived_pair(shell)));
  });
}

std::vector<std::string> names_of_pair(const KeepalivedPair& pair) {
  return pair | std::views::transform(&KeepalivedNode::name) | std::ranges::to<std::vector>();
}

Outcome<void> order_keepalived(Shell& shell, const KeepalivedPair& pair, ControlKeepalived request) {
  if (!pair.empty()) DUET_TRY(order(shell, ControlKeepalivedOn{names_of_pair(pair), std::move(request)}));
  return {};
}

/// A backup would take over from a master that has ended before it. Two masters end at once.
Outcome<void> halt_keepalived(Shell& shell, const KeepalivedPair& pair) {
  DUET_TRY(order_keepalived(shell, pair, {KeepalivedVerb::block}));
  KeepalivedPair backups;
  KeepalivedPair masters;
  for (const KeepalivedNode& node : pair) (node.held.empty() ? backups : masters).push_back(node);
  DUET_TRY(order_keepalived(shell, backups, {KeepalivedVerb::halt}));
  return order_keepalived(shell, masters, {KeepalivedVerb::halt});
}

Attributes holding_properties(bool is_held) {
  return {{"maintenance-mode", is_held ? "true" : ""}, {run_notify_scripts_name, is_held ? "false" : ""}};
}

bool is_held(const ClusterConfig& config) {
  return std::ranges::includes(config.properties, holding_properties(true));
}

Outcome<void> set_held(Shell& shell, const Invocation& call, bool wanted) {
  const SetAttributes edit{AttributeScope::properties, holding_properties(wanted)};
  DUET_TRY(send_change(shell, call, std::vector<ConfigEdit>{edit}, false));
  const auto view = DUET_TRY(shell.refresh(Duration{0}));
  if (is_held(view->committed.config) == wanted) return {};
  return failure({.what = "maintenance-mode could not be changed on both nodes", .fix = "duet status"});
}

}  // namespace duet::cli
