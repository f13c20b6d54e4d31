// SPDX-License-Identifier: Apache-2.0
// rollout: has duet-admind replace a service's file on both nodes.
#include <fmt/core.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "cli/change/planned_step.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/words/words.hpp"
#include "core/health/serving.hpp"
#include "core/model/readiness.hpp"
#include "platform/process/read_file.hpp"

namespace duet::cli {

namespace {

/// The node on which the service tries the file: the one that runs it, or the less busy one if both do.
Outcome<NodeId> trial_node(const ClusterView& view, const std::string& name) {
  std::set<NodeId> running;
  std::set<std::string> known;
  bool is_named = false;
  for (const Primitive& primitive : view.effective.primitives) {
    if (primitive.meta.contains("ready-files")) known.insert(cited(primitive.meta.at("ready-files")));
    if (!names_file(primitive.meta, name)) continue;
    is_named = true;
    for (const Node& node : view.effective.nodes) {
      const ResourceOnNode* on = view.state.find(primitive.id, node.id);
      if (on != nullptr && on->may_run) running.insert(node.id);
    }
  }
  if (!is_named) {
    return failure(
        {.code = Exit::not_found,
         .what = fmt::format("no resource has {} in its ready-files", cited(name)),
         .why = known.empty() ? "" : fmt::format("the first argument is a name, one of {}", fmt::join(known, ", ")),
         .fix = fmt::format(
             "for a new file, add 'file NAME PATH replaceable' to {} on both nodes; then: duet resource meta "
             "ID ready-files=NAME",
             readiness_list_path)});
  }
  return running.size() == 1 ? *running.begin() : less_busy_node(view);
}

}  // namespace

Outcome<Exit> rollout(Shell& shell, const Invocation& call) {
  const auto view = shell.view();
  if (!view) return tl::unexpected(view.error());
  const std::vector<NodeId> nodes = (*view)->state.joined();
  if (nodes.size() != 2) {
    return failure({.what = "a roll-out needs both nodes in the cluster",
                    .why = "their files would differ afterwards",
                    .fix = "duet status"});
  }
  if (!(*view)->state.allows(Feature::readiness_settings))
    return failure(
        {.what = "the other node runs a version of Duet that cannot handle 'duet rollout'", .fix = "upgrade it"});
  const auto first = trial_node(**view, call.args[0]);
  if (!first) return tl::unexpected(first.error());
  auto content = read_file(call.args[1], transfer_size_max);
  if (!content || (content->empty() && !shell.force)) {
    return failure({.what = fmt::format("{} cannot be rolled out", cited(call.args[1])),
                    .why = content ? "it is empty" : content.error().what,
                    .fix = content ? "add --force if that is intended" : "name a readable file of at most 512 KiB"});
  }
  RollOutFile wanted{call.args[0], std::move(*content), (*view)->effective.node_name(*first),
                     (*view)->effective.node_name(nodes[nodes[0] == *first ? 1 : 0]), call.has("dry-run")};
  static_cast<void>(renew_readiness(shell, call));  // so that both nodes know a ready-files that was just set
  const auto result = order(shell, std::move(wanted));
  if (!result) return tl::unexpected(result.error());
  return call.has("dry-run") ? only_shown(shell, "") : ordered(shell, *result);
}

}  // namespace duet::cli
