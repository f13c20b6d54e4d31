// SPDX-License-Identifier: Apache-2.0
// cluster setup: from two machines that know each other to a cluster.

#include "cli/change/change.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/cluster/cluster.hpp"
#include "cli/commands/cluster/setup_words.hpp"
#include "cli/commands/handlers.hpp"
#include "core/base/escape.hpp"

namespace duet::cli {

namespace {

/// The name of the cluster that would go: what the administrator has to type.
std::string old_cluster(const SetupResult& refused) {
  for (const auto& node : refused.nodes) {
    if (node.facts && !node.facts->cluster.empty()) return escape_line(node.facts->cluster, 60);
  }
  return "overwrite";
}

/// A node is in another cluster: `--overwrite`, or the --force of pcs up to 0.11, and then the name of that cluster.
Outcome<void> may_overwrite(Shell& shell, const Invocation& call, const SetupResult& refused) {
  Failure what = to_failure(*refused.error);
  if (!call.has("overwrite")) {
    if (what.fix.empty()) what.fix = "--overwrite destroys that cluster first";
    DUET_TRY(judge(shell, call, {{Check::member, Weight::flaw, what}}));
  }
  return confirm(shell, call, what.what, old_cluster(refused));
}

Outcome<SetupResult> set_up(Shell& shell, const Invocation& call, SetUpCluster request) {
  auto result = order_anyway(shell, request);
  if (result && result->error && result->error->code == Errc::dangerous) {
    DUET_TRY(may_overwrite(shell, call, *result));
    request.overwrite = true;
    result = order_anyway(shell, std::move(request));
  }
  if (!result) return result;
  if (auto wrong = failure_of(*result)) return failure(std::move(*wrong));
  return result;
}

}  // namespace

Outcome<Exit> cluster_setup(Shell& shell, const Invocation& call) {
  auto request = DUET_TRY(parse_setup(call));
  request.keep_names = shell.machine().as_pcs;
  if (call.has("wait") && !call.has("start")) return usage_failure("'--wait' needs '--start' here");
  if (call.value("encryption") == "0") shell.warn("corosync's messages are always encrypted");
  if (call.has("dry-run")) {
    request.dry_run = true;
    auto result = DUET_TRY(set_up(shell, call, std::move(request)));
    return only_shown(shell, result.text);
  }
  auto result = DUET_TRY(set_up(shell, call, std::move(request)));
  if (call.has("enable")) {
    DUET_TRY(order(shell, ControlNodes{ClusterVerb::enable, {}, true}));
  }
  if (call.has("start")) {
    DUET_TRY(start_nodes(shell, call, {ClusterVerb::start, {}, true}));
  }
  return ordered(shell, result);
}

}  // namespace duet::cli
