// SPDX-License-Identifier: Apache-2.0
// See dlm_check.hpp.
#include "cli/change/checks/dlm_check.hpp"

#include <algorithm>

#include "cli/change/commit/removal.hpp"
#include "cli/words/lookup.hpp"
#include "core/base/format.hpp"
#include "core/model/config/dlm.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/options/options.hpp"
#include "core/policy/leaving.hpp"

namespace duet::cli {

namespace {

const Node* node_with_dlm(const ClusterView& view) {
  for (const Node& node : view.effective.nodes) {
    if (boot_with_dlm(view.effective, view.state, node.id)) return &node;
  }
  return nullptr;
}

std::vector<std::string> first_link_addresses(const setup::ConfEntry& conf) {
  std::vector<std::string> addresses;
  for (const setup::CorosyncNode& node : setup::nodes_of(conf)) {
    if (!node.addresses.empty()) addresses.push_back(node.addresses.begin()->second);
  }
  return addresses;
}

Objection endangers_dlm(const std::string& what, const std::string& why, const std::string& fix,
                        const ObjectId& id = {}) {
  return {Check::dlm, Weight::flaw, {.code = Exit::dangerous, .what = what, .why = why, .fix = fix, .subject = id}};
}

Objections check_stays_ordered(const Primitive& user, const ClusterConfig& before, const ClusterConfig& after) {
  Objections found;
  for (const Primitive& daemon : before.primitives) {
    const auto is_ordered = [&](const ClusterConfig& config) {
      return stopping_before(config, daemon.id).contains(user.id);
    };
    if (!needs_lock_daemon(user, daemon) || !is_ordered(before) || is_ordered(after)) continue;
    found.push_back(endangers_dlm(
        formatted("{} needs {}, and would no longer be ordered after it", user.id, daemon.id),
        formatted("{0} cannot start without {1}, and stopping {1} first has the node fenced", user.id, daemon.id),
        formatted("first add another order, or delete or disable {}; or add --force", user.id), user.id));
  }
  return found;
}

}  // namespace

Objections check_dlm_change(Shell& shell, const ClusterConfig& before, const ClusterConfig& after) {
  const Primitive* dlm = dlm_resource(before);
  if (dlm == nullptr) return {};
  const auto view = shell.view();
  const Node* node = view ? node_with_dlm(**view) : nullptr;
  if (node == nullptr) return {};
  Objections found;
  for (const Primitive& user : after.primitives) {
    if (!has_lockspace(user.agent, user.parameters)) continue;
    if (resource_options(after, user).stopped && !may_run(**view, {user.id})) continue;
    found.add(check_stays_ordered(user, before, after));
  }
  // An administrator may delete the DLM resource and the fence devices in one change, because Duet stops a deleted
  // resource before the new configuration takes effect.
  if (dlm_resource(after) == nullptr || can_fence_for_dlm(after) || !can_fence_for_dlm(before)) return found;
  found.push_back(endangers_dlm(formatted("{} still runs on {}, and needs fencing", dlm->id, node->name),
                                "after a node has failed, DLM grants no lock until that node is fenced",
                                formatted("see 'duet why {}' and wait until it has stopped, or add --force", dlm->id)));
  return found;
}

Objections check_dlm_stops(Shell& shell, const ControlNodes& which) {
  const auto known = shell.view();
  if (!known) return {};
  const ClusterView& view = **known;
  const ClusterConfig& config = view.effective;
  Objections found;
  for (const NodeId node : find_nodes(view, which.names, which.all).value_or(std::vector<NodeId>{})) {
    if (!boot_with_dlm(config, view.state, node)) continue;
    const ObjectId& dlm = dlm_resource(config)->id;
    const std::vector<ObjectId> left = left_running({config, view.state, true, {}}, node);
    if (!std::ranges::contains(left, dlm)) continue;
    found.push_back(
        endangers_dlm(formatted("{} would be left running on {}", dlm, config.node_name(node)),
                      "dlm_controld ends with corosync, and then no node gets a lock until that node has rebooted",
                      "end the maintenance and manage all users of DLM first, or add --force"));
  }
  return found;
}

Objections check_dlm_follows(Shell& shell, const Invocation& call, const setup::ConfEntry& before,
                             const setup::ConfEntry& after) {
  const bool renames = setup::cluster_name_of(before) != setup::cluster_name_of(after);
  const bool moves = first_link_addresses(before) != first_link_addresses(after);
  if ((!renames && !moves) || call.has("corosync_conf")) return {};
  const auto view = shell.view();
  const Primitive* dlm = view ? dlm_resource((*view)->effective) : nullptr;
  if (dlm == nullptr) return {};
  Objections found;
  if (renames) {
    found.push_back(
        endangers_dlm(formatted("the storage that uses {} would not start under a new cluster name", dlm->id),
                      "GFS2 and shared volume groups keep the cluster's name on their disks",
                      "change the name there too, as tunegfs2(8) and lvmlockd(8) describe, and add --force"));
  }
  const Node* node = node_with_dlm(**view);
  if (!moves || node == nullptr) return found;
  found.push_back(endangers_dlm(
      formatted("{} on {} uses the addresses of the first link", dlm->id, node->name), dlm_keeps_addresses,
      formatted("'duet resource disable {} --wait' first, and enable it afterwards", dlm->id)));
  return found;
}

}  // namespace duet::cli
