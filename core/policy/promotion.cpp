// SPDX-License-Identifier: Apache-2.0
// See promotion.hpp. Only the agent knows which copy of the data is good enough, so its score decides.
#include "core/policy/promotion.hpp"

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/mutant.hpp"
#include "core/model/state/move.hpp"
#include "core/model/state/node_attributes.hpp"
#include "core/policy/role_results.hpp"
#include "core/policy/verdict.hpp"

namespace duet::policy {

namespace {

/// The promotion score that the agent has set. For a group, the sum over the members that have a score.
std::optional<Score> agent_score(const Picture& picture, const Unit& unit, const Node& node) {
  std::optional<Score> sum;
  for (const std::size_t i : unit.members) {
    const auto name = promotion_score_name(picture.resources[i].id());
    const auto text = node_attribute(picture.input.config, picture.input.state, node, name);
    if (const auto score = Score::parse(text.value_or(""))) sum = sum.value_or(Score{}) + *score;
  }
  return sum;
}

/// After a move, a higher score on the other node does not take the role back. A negative score here still does.
std::optional<Score> counted_score(const Picture& picture, const Unit& unit, const Node& node) {
  auto score = agent_score(picture, unit, node);
  const auto was_moved = [&](std::size_t i) { return holds_moved_role(*picture.resources[i].actual, node.id); };
  if (!score || *score < Score{0} || std::ranges::none_of(unit.members, was_moved)) return score;
  for (const Node& other : picture.input.config.nodes) score = std::max(score, agent_score(picture, unit, other));
  return score;
}

/// True after a failed promotion on `node`, or after the second crash right after a promotion.
bool cannot_hold_role(const Resource& role, NodeId node) {
  const auto found = role.actual->on.find(node);
  if (found == role.actual->on.end() || found->second.promotion == Promotion::promoted) return false;
  const ResourceOnNode& place = found->second;
  const auto is_promote = [](const FailureRecord& one) { return one.action == Action::promote && one.count > 0; };
  return std::ranges::any_of(place.failures, is_promote) ||
         (place.quick_failures > 1 && has_failed_in_role(*role.primitive, place));
}

}  // namespace

void add_promotion_score(const Assessment& facts, std::size_t role, std::size_t node, bool unscored,
                         NodeVerdict& verdict) {
  const Picture& picture = facts.picture;
  const Resource& resource = picture.resources[role];
  const Node& configured = picture.input.config.nodes[node];
  const std::string lock = promotion_lock_name(resource.id());
  const std::string* only = attribute_in_force(picture.input.state, {AttributeKind::cluster, {}, lock});
  if (only != nullptr && *only != configured.name) {
    forbid(verdict, {Reason::promotion_lock, formatted("the data on {} is outdated: only {} may be promoted",
                                                       configured.name, escape_line(*only, 80))});
  }
  for (const std::size_t instance : resource.instances) {
    const auto& blocked = facts.resources[instance].blocked;
    if (blocked && picture.resources[instance].may_be_on(node)) forbid(verdict, *blocked);
  }
  // The score of a crashed primary dates from before the failover.
  const auto is_promoted = [](const ResourceOnNode* place) { return place->activity == Activity::running; };
  if (resource.on[node]->activity == Activity::failed && std::ranges::any_of(resource.on, is_promoted)) {
    forbid(verdict,
           {Reason::recover, formatted("it has failed on {}, and the other one is promoted", configured.name)});
  }
  if (cannot_hold_role(resource, configured.id) && std::ranges::any_of(resource.on, is_promoted)) {
    forbid(verdict,
           {Reason::recover,
            formatted("it has failed in that role on {}, and gets it again only if the other one loses it",
                      configured.name)},
           "duet resource cleanup " + resource.id());
  }
  const Unit& unit = picture.units[resource.unit];
  if (unit.members.front() != role || !verdict.allowed) return;
  const auto score = unscored ? std::nullopt : counted_score(picture, unit, configured);
  verdict.score = verdict.score + score.value_or(Score{-1});
  if (mutant::active("RM4")) verdict.score = std::max(verdict.score, Score{});
  if (verdict.score >= Score{0}) return;
  forbid(verdict, {Reason::promotion_score,
                   score ? formatted("its promotion score on {} is {}", configured.name, verdict.score.text())
                         : formatted("its agent has set no promotion score on {}", configured.name)});
}

}  // namespace duet::policy
