// SPDX-License-Identifier: Apache-2.0
// The gate before every start. Each check stands for an invariant; none is skipped because another one seems to cover
// it.
#include "tests/unit/core/policy/oracle/starting.hpp"

#include <fmt/core.h>

#include "core/base/mutant.hpp"

namespace duet::oracle {

namespace {

/// S6(ii): without quorum only a restart in place of what was nowhere else.
bool in_place(const Resource& resource, const NodeInfo& node, const ResourceOnNode& place) {
  return place.may_run.has_value() || resource.state->last_node == node.id;
}

void whole_cluster(const Picture& picture, const Resource& resource, std::size_t node, std::vector<Why>& out) {
  if (picture.fencing_missing && !mutant::active("M37")) out.push_back(*picture.fencing_missing);
  if (!picture.input.unsafe.empty()) out.push_back({Reason::unsafe, picture.input.unsafe});
  if (picture.input.state.fork) out.push_back({Reason::fork, *picture.input.state.fork});
  if (is_being_deleted(picture.input.state, *resource.primitive)) {
    out.push_back({Reason::deletion, "a pending change deletes it"});
  }
  if (picture.held_by_quorum() && !in_place(resource, picture.nodes[node], *resource.on[node])) {
    out.push_back({Reason::no_quorum, "no quorum: only resources that already ran on this node are started"});
  }
}

void own_node(const Picture& picture, const Resource& resource, std::size_t node, std::vector<Why>& out) {
  const NodeInfo& info = picture.nodes[node];
  const ResourceOnNode& place = *resource.on[node];
  if (!info.joined) out.push_back({Reason::node_joining, fmt::format("{} has not joined yet", info.name)});
  if (info.fenced_soon) out.push_back({Reason::to_be_fenced, fmt::format("{} is going to be fenced", info.name)});
  if (!place.probed || place.activity == Activity::unknown) {
    out.push_back({Reason::probe, fmt::format("it has not been probed on {} yet", info.name)});
  } else if (picture.to_stop(resource, node) || place.stop_failed) {
    out.push_back({Reason::stop, fmt::format("it must be stopped on {} first", info.name)});
  }
}

/// S1 and S10 for one other node.
std::optional<Why> other_node(const Picture& picture, const Resource& resource, std::size_t other) {
  const NodeInfo& info = picture.nodes[other];
  const ResourceOnNode& place = *resource.on[other];
  const bool present = info.state->membership == Membership::present;
  if (mutant::active("M34") && place.pending && place.pending->action == Action::stop) return std::nullopt;
  if (picture.active(resource, other) || (place.pending && place.pending->action != Action::probe)) {
    return Why{Reason::stop, fmt::format("it must be stopped on {} first", info.name)};
  }
  if (place.may_run) {
    if (info.live)
      return Why{Reason::may_run, fmt::format("it may be active on {}: it is not confirmed stopped there", info.name)};
    return may_run_why(info);
  }
  if ((info.joined || present) && picture.unknown(resource, other)) {  // it may have run alone, in a solo of its own
    return Why{Reason::probe, fmt::format("it has not been probed on {} yet", info.name)};
  }
  const bool proven = info.state->evidence && info.state->evidence->boot == info.state->incarnation.boot;
  if (present && !proven && !info.state->reported) {
    return Why{Reason::node_joining, fmt::format("{} is joining and has not reported its resources yet", info.name)};
  }
  return std::nullopt;
}

}  // namespace

bool is_deleted_by(const ClusterConfig& after, const Primitive& primitive) {
  const Primitive* then = after.primitive(primitive.id);
  return then == nullptr || then->agent != primitive.agent;
}

bool is_being_deleted(const ClusterState& state, const Primitive& primitive) {
  return state.prepared && is_deleted_by(state.prepared->entry.config, primitive);
}

Why may_run_why(const NodeInfo& node) {
  const bool present = node.state->membership == Membership::present;
  return {Reason::may_run,
          fmt::format("{} may still run it: {}", node.name,
                      present                ? "it is joining"
                      : node.state->evidence ? "it was left running there, not managed, when the node left"
                      : node.state->unclean  ? "unreachable and not confirmed to be off"
                                             : "its duetd is gone, but the node is still up")};
}

std::vector<Why> start_obstacles(const Picture& picture, const Resource& resource, std::size_t node,
                                 std::optional<std::size_t> leaving) {
  std::vector<Why> out;
  whole_cluster(picture, resource, node, out);
  own_node(picture, resource, node, out);
  for (std::size_t other = 0; other < picture.nodes.size(); ++other) {
    if (other == node || leaving == other) continue;
    if (auto why = other_node(picture, resource, other)) out.push_back(std::move(*why));
  }
  return out;
}

}  // namespace duet::oracle
