// SPDX-License-Identifier: Apache-2.0
// The rule of changes.md. A command is to blame for a service that is down at its end, unless that service
// would also be down if the command did only what it asks for.

#include <algorithm>

#include "cli/forecast/parts.hpp"
#include "core/admin/admin.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/health/clones.hpp"
#include "core/health/serving.hpp"
#include "core/health/status_parts.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/operating_state.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/options/maintenance.hpp"
#include "core/model/options/option_names.hpp"
#include "core/policy/check_state.hpp"

namespace duet::cli {

namespace {

/// What clients lose: a primitive, or only its promoted role.
struct Loss {
  ObjectId id;
  bool is_role = false;
};

bool is_down(const ClusterView& now, const Outlook& outlook, const Loss& loss) {
  const ClusterView& end = outlook.end;
  const auto has_failed = [&](const Step& step) { return step.fails && step.resource == loss.id; };
  if (!outlook.settled && std::ranges::none_of(outlook.steps, has_failed)) {
    const auto& decisions = loss.is_role ? outlook.rest.promotion : outlook.rest.placement;
    return !decisions.contains(loss.id) || !decisions.at(loss.id).node;
  }
  if (loss.is_role) return promoted_nodes(end, loss.id).empty();
  const std::vector<NodeId> nodes = serving_nodes(end, loss.id);
  return nodes.empty() || (!answers(now, loss.id, nodes) && answers(now, loss.id, serving_nodes(now, loss.id)));
}

/// In the middle of a move or restart a sound resource runs nowhere, and still has something to lose. One that has
/// never run only needs a node. Maintenance may hold back either.
bool has_something_to_lose(const ClusterView& now, const ClusterView& end, const Goal& goal, const ObjectId& id) {
  if (!serving_nodes(now, id).empty()) return now.effective.primitive(id)->agent.address_parameter() == nullptr;
  const auto state = now.state.resources.find(id);
  if (state == now.state.resources.end() || (!state->second.last_node && goal.leave.empty())) return false;
  return !is_meant_to_stop(now.effective, id) &&
         (end.effective.primitive(id) == nullptr || command_to_manage(end, id).empty()) &&
         std::ranges::all_of(state->second.on, [](const auto& place) { return place.second.failures.empty(); });
}

/// Whether the change itself says so. A resource that only joins a disabled group was not asked to stop.
bool is_told_to_stop(const ClusterConfig& before, const ClusterConfig& after, const Loss& loss) {
  if (const Primitive* primitive = after.primitive(loss.id); primitive != nullptr && loss.is_role) {
    const auto clone = clone_options(after, loss.id);
    return !clone || !clone->promotable || clone->promoted_max == 0 || resource_options(after, *primitive).unpromoted;
  }
  const Group* group = after.group_of(loss.id);
  const Group* was = group == nullptr ? nullptr : before.group(group->id);
  return is_meant_to_stop(after, loss.id) &&
         (was == nullptr || !is_disabled(*was) || std::ranges::contains(was->members, loss.id));
}

bool is_available(const ClusterView& view, NodeId node) {
  const NodeState& state = view.state.node(node);
  return state.membership == Membership::joined && !state.leaving && !node_options(*view.effective.node(node)).standby;
}

/// If the change takes a node away: those of `losses` that their own constraints keep from the other node. Bans
/// and moves are left out. So is a rule that only follows an agent's attribute, such as that of a failing ping.
std::vector<Loss> bound_to_taken_node(const ClusterView& now, const ClusterView& end, std::vector<Loss> losses) {
  const auto is_taken = [&](const Node& node) { return is_available(now, node.id) && !is_available(end, node.id); };
  const std::vector<Node>& nodes = now.effective.nodes;
  const auto taken = std::ranges::find_if(nodes, is_taken);
  if (taken == nodes.end() || nodes.size() != 2) return {};
  const NodeId other = nodes[taken == nodes.begin() ? 1 : 0].id;
  ClusterView alike = now;
  std::erase_if(alike.effective.locations, [](const LocationConstraint& one) { return is_ban_or_move(one.id); });
  std::erase_if(alike.state.attributes, [&](const auto& attribute) { return attribute.first.node == other; });
  for (const auto& [key, value] : now.state.attributes) {
    if (key.node == taken->id) alike.state.attributes.emplace(AttributeKey{key.kind, other, key.name}, value);
  }
  const Plan plan = plan_of(alike);
  const auto is_kept_away = [&](const std::map<ObjectId, PlacementDecision>& decisions, const ObjectId& id) {
    const auto by_constraint = [](const Why& ban) {
      return ban.reason == Reason::location || ban.reason == Reason::opt_in;
    };
    return decisions.contains(id) && decisions.at(id).verdicts.contains(other) &&
           std::ranges::any_of(decisions.at(id).verdicts.at(other).why, by_constraint);
  };
  std::erase_if(losses, [&](const Loss& loss) {
    return std::ranges::none_of(
        primitives_of(now.effective, outermost(now.effective, loss.id)), [&](const ObjectId& id) {
          return is_kept_away(plan.placement, id) || (loss.is_role && is_kept_away(plan.promotion, id));
        });
  });
  return losses;
}

/// If the change ends a maintenance that has held a standby back: what that standby has asked to stop.
std::vector<Loss> bound_to_held_standby(const ClusterView& now, const ClusterView& end, std::vector<Loss> losses) {
  for (const Node& node : now.effective.nodes) {
    const auto is_held = [&](const Loss& loss) {
      return is_left_alone(now.effective, cluster_options(now.effective), loss.id, node.id) &&
             std::ranges::contains(serving_nodes(now, loss.id), node.id);
    };
    if (!node_options(node).standby || std::ranges::none_of(losses, is_held)) continue;
    if (end.effective.locations != now.effective.locations || end.effective.rules != now.effective.rules) break;
    ClusterView released = end;  // as if the maintenance had ended before the standby
    released.state = state_after_commit(now.effective, end.effective, now.state);
    for (Node& one : released.effective.nodes) {
      if (one.id == node.id) one.attributes.erase(standby_name);
    }
    std::erase_if(losses, [&](const Loss& loss) { return end.effective.primitive(loss.id) == nullptr; });
    return bound_to_taken_node(released, end, std::move(losses));
  }
  return {};
}

/// The cluster if the command only stopped these, and turned fencing off if it does that.
Proposal only_stopping(const ClusterConfig& before, const ClusterConfig& after, const std::vector<Loss>& asked) {
  Proposal proposal;
  for (const Loss& loss : asked)
    proposal.edits.emplace_back(
        UpdateResource{loss.id, {}, {{target_role_name, loss.is_role ? "Unpromoted" : "Stopped"}}, {}});
  if (cluster_options(before).stonith_enabled && !cluster_options(after).stonith_enabled)
    proposal.edits.emplace_back(SetAttributes{AttributeScope::properties, {{"stonith-enabled", "false"}}});
  return proposal;
}

/// The failing start that is the cause, if there is one.
const Step* failure_behind(const Outlook& outlook, const ObjectId& id) {
  const auto fails = [](const Step& step) { return step.fails.has_value(); };
  if (std::ranges::none_of(outlook.steps, fails)) return nullptr;
  const std::set<ObjectId> related = related_primitives(outlook.end.effective, {id});
  const auto step = std::ranges::find_if(outlook.steps,
                                         [&](const Step& one) { return fails(one) && related.contains(one.resource); });
  return step == outlook.steps.end() ? nullptr : &*step;
}

/// The agent of a clone that starts may give a promotion score, or the attribute that a rule reads.
bool may_turn_out_well(const ClusterView& now, const Outlook& outlook, const Loss& loss) {
  const ClusterConfig& after = outlook.end.effective;
  const std::set<ObjectId> related = related_primitives(after, {loss.id});
  const bool has_rule = std::ranges::any_of(after.rules, [&](const LocationRule& rule) {
    return related.contains(primitives_of(after, rule.resource).front());
  });
  const auto may_tell = [&](const Primitive& one) {
    const auto starts = [&](const Step& step) { return step.resource == one.id && step.starts(); };
    const bool is_starting = std::ranges::any_of(outlook.steps, starts) ||
                             serving_nodes(outlook.end, one.id).size() > serving_nodes(now, one.id).size();
    return is_starting && (has_rule || (related.contains(one.id) && is_promotable(after, one.id)));
  };
  const auto is_telling_clone = [&](const Primitive& one) {
    return after.clone_around(one.id) != nullptr && may_tell(one);
  };
  return std::ranges::any_of(after.primitives, is_telling_clone);
}

/// The command that would open a node to the service, which is closed to it already now.
std::string way_to_a_node(const ClusterView& now, const Plan& plan, const ObjectId& service) {
  for (const ObjectId& id : primitives_of(now.effective, service)) {
    for (const auto& [node, verdict] : plan.placement.at(id).verdicts) {
      if (!verdict.allowed && !verdict.fix.empty()) return formatted("first: {}; or ", verdict.fix.front());
    }
  }
  return {};
}

Objection objection_to(const ClusterView& now, const Plan& present, const Outlook& outlook, const Loss& loss,
                       Weight weight) {
  const ClusterConfig& after = outlook.end.effective;
  const ObjectId service = outermost(now.effective, loss.id);
  Failure text{.id = "E20", .what = {}, .subject = service};
  const Step* failed = failure_behind(outlook, loss.id);
  if (failed != nullptr) {
    text.what = formatted("{} would be left down: {}", service, failed->fails->text);
    text.fix = "repair that first";
  } else if (after.primitive(loss.id) == nullptr) {
    text.what = formatted("{} would be stopped and deleted", service);
  } else if (loss.is_role) {
    text.what = formatted("{} would not be promoted: {}", service, outlook.rest.promotion.at(loss.id).why.text);
  } else {
    // An earlier member that is down too has the cause.
    const std::vector<ObjectId> members = primitives_of(after, outermost(after, loss.id));
    const ObjectId& first = *std::ranges::find_if(members, [&](const ObjectId& id) {
      return id == loss.id || (serving_nodes(outlook.end, id).empty() && !is_meant_to_stop(after, id));
    });
    const bool is_mute = !serving_nodes(outlook.end, first).empty();
    text.what =
        formatted("{} would stop: {}", first,
                  is_mute ? "its other instance does not answer" : stopped_reason(outlook.end, outlook.rest, first));
  }
  text.what = escape_line(text.what, 400);
  if (weight == Weight::outage && failed == nullptr) {
    const auto leaves = [](const auto& node) { return node.second.leaving; };
    const std::string way = is_meant_to_stop(after, loss.id) ? "" : way_to_a_node(now, present, service);
    text.fix = std::ranges::any_of(outlook.end.state.nodes, leaves)
                   ? "to stop it with the cluster: duet cluster stop --all"
                   : way + "to stop it: duet resource disable " + service;
  }
  return {failed != nullptr ? failed->fails->check : Check::outage, weight, std::move(text)};
}

void add_last_devices(const ClusterConfig& before, Asks asks, Outlook& outlook) {
  const ClusterConfig& after = outlook.end.effective;
  if (!cluster_options(before).stonith_enabled || !cluster_options(after).stonith_enabled || is_stateless_pair(after))
    return;
  std::vector<std::string> names;
  ObjectId device;
  for (const Node& node : before.nodes) {
    if (!node_covered(before, node) || node_covered(after, *after.node(node.id))) continue;
    names.push_back(node.name);
    device = std::ranges::find_if(before.devices, [&](const FenceDevice& one) { return device_covers(one, node); })->id;
  }
  if (names.empty()) return;
  const Weight weight = asks == Asks::for_device    ? Weight::question
                        : asks == Asks::at_any_cost ? Weight::doubt
                                                    : Weight::outage;
  outlook.objections.push_back(
      {Check::last_device,
       weight,
       {.id = "E20",
        .what = formatted("this takes away the last fence device of {}: nothing could be started any more",
                          join(names, " and ")),
        .fix = "keep a device for each node; quote a host map, or the shell cuts it at the ';'",
        .subject = device},
       device});
}

}  // namespace

void add_outages(const ClusterView& now, const Proposal& proposal, const Obstacles& obstacles, Outlook& outlook) {
  const ClusterConfig& before = now.effective;
  const ClusterConfig& after = outlook.end.effective;
  const std::set<ObjectId> serving = served(now);
  std::vector<Loss> asked;
  std::vector<Loss> others;
  std::set<ObjectId> excused;
  for (const Primitive& primitive : before.primitives) {
    Loss loss{primitive.id};
    if (!is_down(now, outlook, loss)) loss.is_role = true;
    if (loss.is_role ? promoted_nodes(now, loss.id).empty() || !is_down(now, outlook, loss)
                     : !serving.contains(loss.id) && !has_something_to_lose(now, outlook.end, proposal.goal, loss.id))
      continue;
    (proposal.asks != Asks::nothing && is_told_to_stop(before, after, loss) ? asked : others).push_back(loss);
  }
  if (!others.empty()) {
    const Outlook anyway = play(now, {}, obstacles);
    std::erase_if(others,
                  [&](const Loss& loss) { return is_down(now, anyway, loss) && excused.insert(loss.id).second; });
  }
  if (!others.empty()) {
    const bool asks_all = proposal.asks == Asks::everything;
    std::ranges::copy(bound_to_taken_node(now, outlook.end, others), std::back_inserter(asked));
    const std::vector<Loss> held = bound_to_held_standby(now, outlook.end, others);
    const Outlook meant =
        asks_all ? play(now, proposal, {}) : play(now, only_stopping(before, after, asked), obstacles);
    const bool has_node =
        std::ranges::any_of(after.nodes, [&](const Node& node) { return is_available(outlook.end, node.id); });
    const std::set<ObjectId> unknown = unforeseeable(after, outlook.rest);
    const Plan present = plan_of(now);
    std::set<std::pair<ObjectId, bool>> told;
    for (const Loss& loss : others) {
      const bool is_meant = is_down(now, meant, loss) || std::ranges::contains(held, loss.id, &Loss::id);
      if (is_meant) excused.insert(loss.id);
      if ((is_meant && asks_all) || !told.emplace(outermost(before, loss.id), is_meant).second) continue;
      const bool is_open =
          has_node && after.primitive(loss.id) != nullptr && failure_behind(outlook, loss.id) == nullptr;
      if (is_open && !is_meant && unknown.contains(loss.id)) continue;
      const bool is_allowed =
          is_meant || proposal.asks == Asks::at_any_cost || (is_open && may_turn_out_well(now, outlook, loss));
      outlook.objections.push_back(
          objection_to(now, present, outlook, loss, is_allowed ? Weight::doubt : Weight::outage));
    }
  }
  add_last_devices(before, proposal.asks, outlook);
  const std::vector<ObjectId>& named = proposal.goal.ids;
  std::set<ObjectId> started;
  for (const Step& step : outlook.steps) {
    if (step.starts() && (named.empty() || std::ranges::contains(named, step.resource))) started.insert(step.resource);
  }
  for (const Primitive& primitive : after.primitives) {
    const ObjectId& id = primitive.id;
    // Another service whose check has not passed yet is none of this command's business.
    const auto is_awaited = [&](NodeId node) {
      return check_state(before, now.state, *before.primitive(id), node) == CheckState::awaited;
    };
    const bool is_touched = std::ranges::contains(outlook.steps, id, &Step::resource);
    const bool goes_on =
        serving.contains(id) && (is_touched || !std::ranges::all_of(serving_nodes(now, id), is_awaited));
    if ((started.contains(id) || goes_on) && !excused.contains(id)) outlook.to_serve.push_back(id);
  }
}

}  // namespace duet::cli
