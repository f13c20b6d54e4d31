// SPDX-License-Identifier: Apache-2.0
// DRBD's fence-peer and after-resync-target handlers. While the copies differ, they keep the node with the old data
// from being promoted.

#include <algorithm>

#include "agents/tools/tool.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/state/node_attributes.hpp"

namespace duet::tools {

namespace {

// The exit codes that DRBD understands from its fence-peer handler. Any other code keeps its I/O suspended.
constexpr int peer_is_outdated = 4;
constexpr int peer_is_unreachable = 5;
constexpr int peer_was_fenced = 7;
constexpr Duration fencing_patience = 90s;

Result<AttributeKey> lock_of(const ClusterView& view, const Call& call) {
  for (const Primitive& primitive : view.effective.primitives) {
    const auto name = primitive.parameters.find("drbd_resource");
    if (name == primitive.parameters.end() || name->second != call.drbd_resource) continue;
    return AttributeKey{AttributeKind::cluster, {}, promotion_lock_name(primitive.id)};
  }
  return fail(Errc::refused, formatted("no resource has drbd_resource='{}'", escape_line(call.drbd_resource, 80)));
}

Reply refused(const Error& error) {
  return {exit_error, {}, failed(error).error};
}

/// Without fencing, an unreachable node is only assumed to be down.
bool peer_is_down(const ClusterView& view) {
  return std::ranges::any_of(view.state.nodes, [&](const auto& item) {
    const auto& evidence = item.second.evidence;
    return item.first != view.self && evidence && evidence->kind != EvidenceKind::fencing_disabled &&
           evidence->left_running.empty();
  });
}

/// `drbdadm dstate` has a line OWN/PEER for each volume.
bool are_all_up_to_date(std::string_view lines) {
  do {
    if (!lines.starts_with("UpToDate")) return false;
    lines.remove_prefix(std::min(lines.find('\n'), lines.size() - 1) + 1);
  } while (!lines.empty());
  return true;
}

}  // namespace

Reply fence_peer(const Call& call, Cluster& cluster) {
  const Instant deadline = cluster.now() + fencing_patience;
  for (auto view = cluster.view();; view = cluster.view(view->generation)) {
    const auto lock = view ? lock_of(*view, call) : std::unexpected{view.error()};
    if (!lock) return refused(lock.error());
    const std::string* holder = attribute_in_force(view->state, *lock);
    if (holder != nullptr && *holder != view->node_name) {
      return {
          exit_error, {}, formatted("the data here is outdated: only {} may be promoted", escape_line(*holder, 80))};
    }
    const auto peer_has_it = cluster.write({*lock, view->node_name});
    if (!peer_has_it) return refused(peer_has_it.error());
    if (peer_is_down(*view)) return {peer_was_fenced};
    if (*peer_has_it) return {peer_is_outdated};
    if (cluster.now() >= deadline) return {peer_is_unreachable, {}, "the other node is unreachable and not fenced"};
  }
}

Reply unfence_peer(const Call& call, Cluster& cluster) {
  // DRBD calls this after the resynchronisation of each volume.
  const Reply disks = cluster.execute("/sbin/drbdadm", {"drbdadm", "dstate", call.drbd_resource});
  if (disks.exit_code != 0) return {exit_error, {}, "the lock stays, because `drbdadm dstate` has failed"};
  if (!are_all_up_to_date(disks.out)) return {0, {}, "the lock stays until all volumes are up to date"};
  const auto view = cluster.view();
  const auto lock = view ? lock_of(*view, call) : std::unexpected{view.error()};
  const auto written = lock ? cluster.write({*lock, std::nullopt}) : std::unexpected{lock.error()};
  return written ? Reply{} : refused(written.error());
}

}  // namespace duet::tools
