// SPDX-License-Identifier: Apache-2.0
// The gate before every start. Each check stands for an invariant; none is skipped because another one seems to cover
// it.
#include "core/policy/starting.hpp"

#include "core/base/format.hpp"
#include "core/base/mutant.hpp"
#include "core/model/state/script_state.hpp"
#include "core/policy/instance_restart.hpp"
#include "core/policy/takeover.hpp"

namespace duet::policy {

namespace {

/// S1 and S10. Only a stateless service has a claim waived (S26).
Claim claim_of(const NodeInfo& node, const Copy& copy) {
  const auto& pending = copy.state->pending;
  if (mutant::active("M34") && pending && pending->action == Action::stop) return Claim::none;
  if (copy.is_active() || copy.is_changing()) return Claim::active;
  if (copy.state->may_run && !copy.state->waived) return node.live ? Claim::unconfirmed : Claim::unreachable;
  if (copy.needs_probe) return Claim::unprobed;
  const NodeState& state = *node.state;
  const bool proven = state.evidence && state.evidence->boot == state.incarnation.boot;
  return state.membership == Membership::present && !proven && !state.reported ? Claim::unreported : Claim::none;
}

/// The other instance of a clone excludes nothing. But its state must be known, or its node be known to be down,
/// except for a restart in place (S1c).
Claim claim_of_sibling(const Assessment& facts, const Resource& resource, std::size_t n) {
  const NodeInfo& node = facts.picture.nodes[n];
  if (facts.nodes[n].to_be_fenced) return Claim::to_be_fenced;
  const auto place = resource.actual->on.find(node.id);
  const bool is_known = place != resource.actual->on.end();
  if (node.live) {
    return is_known && place->second.probed && place->second.activity != Activity::unknown ? Claim::none
                                                                                           : Claim::unprobed;
  }
  if (is_known && place->second.may_run && !place->second.waived && !node.state->evidence)
    return restarts_beside_lost_node(facts.picture, resource, n) ? Claim::none : Claim::unreachable;
  return node.state->membership == Membership::present && !node.state->evidence ? Claim::unreported : Claim::none;
}

Why must_stop_why(const Resource& resource, const NodeInfo& node) {
  return {Reason::stop, formatted("it must be {} on {} first", resource.is_role ? "demoted" : "stopped", node.name)};
}

Why unprobed_why(const NodeInfo& node) {
  return {Reason::probe, formatted("it has not been probed on {} yet", node.name)};
}

Why why_of(StartBlocker blocker, const Picture& picture, const Resource& resource, const NodeInfo& node) {
  switch (blocker) {
    case StartBlocker::no_fencing:
      return *picture.fencing_missing;
    case StartBlocker::unsafe:
      return {Reason::unsafe, picture.input.unsafe};
    case StartBlocker::fork:
      return {Reason::fork, *picture.input.state.fork};
    case StartBlocker::deletion:
      return {Reason::deletion, "a pending change deletes it"};
    case StartBlocker::clone_removal:
      return {Reason::deletion, "a pending change removes its clone"};
    case StartBlocker::no_quorum:
      return {Reason::no_quorum, "no quorum: only resources that already ran on this node are started"};
    case StartBlocker::node_joining:
      return {Reason::node_joining, formatted("{} has not joined yet", node.name)};
    case StartBlocker::to_be_fenced:
      return {Reason::to_be_fenced, formatted("{} is going to be fenced", node.name)};
    case StartBlocker::unprobed:
      return unprobed_why(node);
    case StartBlocker::must_stop:
      break;
  }
  return must_stop_why(resource, node);
}

std::optional<Why> why_of(Claim claim, const Resource& resource, const NodeInfo& node) {
  switch (claim) {
    case Claim::active:
      return must_stop_why(resource, node);
    case Claim::unconfirmed:
      if (resource.is_role) return Why{Reason::may_run, formatted("it may still be promoted on {}", node.name)};
      return Why{Reason::may_run, formatted("it may be active on {}: it is not confirmed stopped there", node.name)};
    case Claim::unreachable:
      return may_run_why(node);
    case Claim::unprobed:
      return unprobed_why(node);
    case Claim::unreported:
      return Why{Reason::node_joining, formatted("{} is joining and has not reported its resources yet", node.name)};
    case Claim::to_be_fenced:
      return Why{Reason::to_be_fenced, formatted("{} must be fenced first", node.name)};
    case Claim::none:
      break;
  }
  return std::nullopt;
}

}  // namespace

void find_start_blockers(Assessment& facts, std::size_t resource) {
  const Picture& picture = facts.picture;
  const Resource& info = picture.resources[resource];
  const bool deleted = is_being_deleted(picture.input.state, *info.primitive);
  const bool uncloned = !deleted && is_being_uncloned(picture.input.state, picture.input.config, info.id());
  for (std::size_t n = 0; n < picture.nodes.size(); ++n) {
    const NodeInfo& node = picture.nodes[n];
    Copy& copy = facts.at(resource, n);
    const ResourceOnNode& state = *copy.state;
    const auto set = [&](StartBlocker blocker, bool holds) {
      copy.start_blockers[static_cast<std::size_t>(blocker)] = holds;
    };
    set(StartBlocker::no_fencing,
        picture.fencing_missing && !picture.stateless.contains(info.id()) && !mutant::active("M37"));
    set(StartBlocker::unsafe, !picture.input.unsafe.empty());
    set(StartBlocker::fork, picture.input.state.fork.has_value());
    set(StartBlocker::deletion, deleted);
    set(StartBlocker::clone_removal, uncloned);
    // S6(ii): without quorum only a restart in place of what was nowhere else, and what is stateless (S26).
    set(StartBlocker::no_quorum,
        picture.held_by_quorum() && !state.may_run && info.state->last_node != node.id && !is_waived(*info.actual));
    set(StartBlocker::node_joining, !node.joined);
    set(StartBlocker::to_be_fenced, facts.nodes[n].to_be_fenced);
    const bool unprobed = !state.probed || state.activity == Activity::unknown;
    set(StartBlocker::unprobed, unprobed);
    set(StartBlocker::must_stop, !unprobed && (copy.occupies() || state.stop_failed));
    copy.claim = info.may_be_on(n) ? claim_of(node, copy) : claim_of_sibling(facts, info, n);
  }
}

std::vector<Why> start_obstacles(const Assessment& facts, std::size_t resource, std::size_t node,
                                 std::optional<std::size_t> leaving) {
  const Picture& picture = facts.picture;
  const Resource& info = picture.resources[resource];
  std::vector<Why> out;
  for (std::size_t bit = 0; bit < start_blocker_count; ++bit) {
    if (!facts.at(resource, node).start_blockers[bit]) continue;
    out.push_back(why_of(static_cast<StartBlocker>(bit), picture, info, picture.nodes[node]));
  }
  for (const Tracker& tracker : picture.units[info.unit].trackers) {
    const TrackerVerdict verdict = verdict_on(picture.input.state, tracker, picture.nodes[node].id);
    if (verdict.kind == TrackerVerdict::Kind::awaited)
      out.push_back({Reason::tracker, verdict_sentence(tracker, verdict, picture.nodes[node].name)});
  }
  if (auto why = address_obstacle(*info.state)) out.push_back(std::move(*why));
  for (std::size_t other = 0; other < picture.nodes.size(); ++other) {
    if (other == node || leaving == other) continue;
    if (auto why = why_of(facts.at(resource, other).claim, info, picture.nodes[other])) out.push_back(std::move(*why));
  }
  return out;
}

bool is_deleted_by(const ClusterConfig& after, const Primitive& primitive) {
  const Primitive* then = after.primitive(primitive.id);
  return then == nullptr || then->agent != primitive.agent;
}

bool is_being_uncloned(const ClusterState& state, const ClusterConfig& config, const ObjectId& id) {
  const auto clone = state.prepared ? clone_options(config, id) : std::nullopt;
  return clone && (clone->max != 1 || clone->promotable) && state.prepared->entry.config.clone_around(id) == nullptr;
}

bool is_being_deleted(const ClusterState& state, const Primitive& primitive) {
  return state.prepared && is_deleted_by(state.prepared->entry.config, primitive);
}

Why may_run_why(const NodeInfo& node) {
  const bool present = node.state->membership == Membership::present;
  return {Reason::may_run,
          formatted("{} may still run it: {}", node.name,
                    present                ? "it is joining"
                    : node.state->evidence ? "it was left running there, not managed, when the node left"
                    : node.state->unclean  ? "unreachable and not confirmed to be off"
                                           : "its duetd is not in the cluster, but the node is still up")};
}

}  // namespace duet::policy
