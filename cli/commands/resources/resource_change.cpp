// SPDX-License-Identifier: Apache-2.0
// Changes of resources that exist: delete, enable, disable, move, ban, clear, manage, cleanup.

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/change/commit/deleting.hpp"
#include "cli/change/waiting/wait.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/render/result_json.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/tags.hpp"
#include "cli/words/words.hpp"
#include "core/admin/admin.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/health/clones.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/operating_state.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/options/options.hpp"
#include "core/model/state/agent_calls.hpp"
#include "core/model/state/node_attributes.hpp"

namespace duet::cli {

namespace {

Outcome<void> need_all(const ClusterConfig& config, const std::vector<std::string>& ids, Wanted wanted) {
  for (const auto& id : ids) {
    DUET_TRY(need(config, id, wanted));
  }
  return {};
}

/// A failure to get the view is left to the command.
Invocation with_tagged(Shell& shell, Invocation call) {
  if (const auto view = shell.view()) call.args = with_tags_expanded((*view)->effective, call.args);
  return call;
}

Goal goal_of_all(const ClusterConfig& config, const std::vector<std::string>& ids) {
  Goal goal;
  for (const auto& id : ids) {
    for (auto& primitive : primitives_of(config, id)) goal.ids.push_back(std::move(primitive));
  }
  goal.named = join(ids, "', '");
  goal.say_where = true;
  return goal;
}

/// enable, disable, manage and unmanage change only the named object; a member's own value, the group's or a default
/// may still decide. `reached`: whether a resource with these options is as the command wants it.
template <class Reached>
void warn_if_overridden(Shell& shell, const Invocation& call, const ClusterConfig& config,
                        const std::vector<ConfigEdit>& edits, const std::string& name, Reached reached) {
  const auto edited = apply_edits(config, edits, true);
  const ClusterConfig& after = edited ? *edited : config;
  for (const ObjectId& id : goal_of_all(after, call.args).ids) {
    const Primitive& primitive = *after.primitive(id);
    const Group* group = after.group_of(id);
    if (reached(resource_options(after, primitive))) continue;
    if (name == target_role_name && group != nullptr && is_disabled(*group)) continue;  // resource_enable() says so
    std::string source = "the resource defaults";
    std::string command = "duet resource defaults update";
    const Clone* clone = after.clone_around(id);
    const bool by_group = group != nullptr && group->meta.contains(name);
    if (primitive.meta.contains(name) || by_group || (clone != nullptr && clone->meta.contains(name))) {
      source = primitive.meta.contains(name) ? id : by_group ? group->id : clone->id;
      command = "duet resource meta " + source;
    }
    shell.warn(formatted("this has no effect on {}: {} is set in {}", id, name, source),
               formatted("{} {}=", command, name));
  }
}

/// One meta attribute of several resources, in one commit. An empty value removes it.
Outcome<Exit> set_meta(Shell& shell, const Invocation& call, const std::string& name, const std::string& value) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  DUET_TRY(need_all(config, call.args, Wanted::resource));
  std::vector<ConfigEdit> edits;
  for (const auto& id : call.args) {
    edits.emplace_back(UpdateResource{id, {}, {{name, value}}, {}});
    // As in pcs, a clone and its child are enabled together.
    const Clone* clone = value.empty() ? config.clone_around(id) : nullptr;
    if (clone == nullptr || (id != clone->id && id != clone->child)) continue;
    edits.emplace_back(UpdateResource{id == clone->id ? clone->child : clone->id, {}, {{name, value}}, {}});
  }
  Goal goal = goal_of_all(config, call.args);
  goal.stopped = name == target_role_name && value == "Stopped";
  warn_if_overridden(shell, call, config, edits, name,
                     [&](const ResourceOptions& options) { return options.stopped == goal.stopped; });
  return submit(shell, call, {.body = std::move(edits), .goal = std::move(goal)});
}

std::vector<NodeId> places_of(const ClusterView& view, const std::string& id, bool promoted) {
  const std::vector<ObjectId> members = primitives_of(view.effective, id);
  return promoted ? promoted_nodes(view, members.front()) : active_nodes(view, members);
}

/// The role that --promoted asks for.
Outcome<ResourceRole> role_asked(const ClusterConfig& config, const Invocation& call, const std::string& id) {
  if (!call.has("promoted")) return ResourceRole::started;
  if (is_promotable(config, id)) return ResourceRole::promoted;
  return usage_failure(formatted("{} is not a promotable clone", id), "omit --promoted");
}

/// What a move moves: the promoted role, or the only instance.
Outcome<bool> moves_role(const ClusterConfig& config, const Invocation& call, const std::string& id) {
  DUET_TRY(role_asked(config, call, id));
  const CloneOptions clone = clone_options(config, id).value_or(CloneOptions{.max = 1});
  if (clone.max < 2 || (clone.promotable && clone.promoted_max < 2)) return clone.promotable;
  return failure({.code = Exit::failed,
                  .what = formatted("{} cannot be moved: it is a clone for both nodes", id),
                  .fix = formatted("to stop it on one: duet resource ban {} NODE", id),
                  .subject = id});
}

/// The node that a command means without naming it: where the resource runs.
Outcome<NodeId> where_it_runs(const ClusterView& view, const std::string& id, bool promoted) {
  const auto nodes = places_of(view, id, promoted);
  if (nodes.size() == 1) return nodes.front();
  const char* nowhere = promoted ? "is not promoted" : "is not running";
  return failure({.code = Exit::failed,
                  .what = formatted("{} {}", id, nodes.empty() ? nowhere : "runs on more than one node"),
                  .fix = "name the node",
                  .subject = id});
}

/// `lifetime=T` or `--lifetime=T`; 0 = for ever.
Outcome<Duration> lifetime_of(const Invocation& call, const Filters& filters) {
  const auto word = filters.values.find("lifetime");
  if (!call.has("lifetime") && word == filters.values.end()) return Duration{0};
  const std::string text = word != filters.values.end() ? word->second : call.value("lifetime").value_or("");
  auto parsed = parse_duration(text);
  if (!parsed) return usage_failure(parsed.error().what, parsed.error().fix);
  if (*parsed == Duration{0}) {
    return usage_failure("the lifetime must be greater than 0", "omit lifetime= for a permanent constraint");
  }
  return *parsed;
}

const LocationConstraint* find_location(const ClusterConfig& config, const ObjectId& id) {
  const auto found = std::find_if(config.locations.begin(), config.locations.end(),
                                  [&](const LocationConstraint& item) { return item.id == id; });
  return found == config.locations.end() ? nullptr : &*found;
}

/// Instead of one of this id that is there with another lifetime or node: one commit.
std::vector<ConfigEdit> put_in_place(const ClusterConfig& config, LocationConstraint constraint) {
  std::vector<ConfigEdit> edits;
  if (find_location(config, constraint.id) != nullptr) edits.emplace_back(DeleteConstraints{{constraint.id}});
  edits.emplace_back(AddLocation{std::move(constraint)});
  return edits;
}

bool is_there_for_good(const ClusterConfig& config, const Invocation& call, const LocationConstraint& constraint) {
  const LocationConstraint* same = find_location(config, constraint.id);
  return same != nullptr && *same == constraint && constraint.lifetime == Duration{0} && !call.has("wait");
}

/// duetd counts a lifetime from the commit that changed it. So a repeated command first commits a longer one.
Outcome<Exit> submit_location(Shell& shell, const Invocation& call, const ClusterConfig& config,
                              LocationConstraint constraint, Goal goal) {
  Change change{.body = put_in_place(config, constraint), .goal = std::move(goal)};
  if (constraint.score.is_minus_infinity()) {
    change.after_commit = [&shell, constraint](const ClusterView& before) {
      const std::string node = before.effective.node_name(constraint.node);
      const Duration lifetime = constraint.lifetime;
      shell.warn(formatted("{} will not {} on {} any more, not even if it is the last node; {}", constraint.resource,
                           constraint.role == ResourceRole::promoted ? "be promoted" : "run", node,
                           lifetime == Duration{0} ? "this is permanent" : "for " + format_duration(lifetime)),
                 formatted("duet resource clear {} {}", constraint.resource, node));
      return Outcome<void>{};
    };
  }
  const LocationConstraint* same = find_location(config, constraint.id);
  if (same != nullptr && *same == constraint && constraint.lifetime > Duration{0} && !shell.is_file()) {
    DUET_TRY(wait_limit(call));
    if (call.has("dry-run")) return would(shell, formatted("The lifetime of {} would begin again", constraint.id));
    constraint.lifetime += 1s;
    DUET_TRY(send_change(shell, call, put_in_place(config, std::move(constraint)), false));
  }
  return submit(shell, call, change);
}

Outcome<NodeId> other_node(const ClusterView& view, NodeId node) {
  for (const auto& other : view.effective.nodes) {
    if (other.id != node) return other.id;
  }
  return failure({.code = Exit::failed, .what = "there is no other node"});
}

}  // namespace

Outcome<Exit> resource_enable(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  for (const auto& id : call.args) {
    const Group* group = view->effective.group_of(id);
    if (group == nullptr) continue;
    if (std::ranges::contains(call.args, group->id)) continue;
    if (is_disabled(*group)) {
      shell.warn(formatted("its group {} is disabled, so {} stays stopped", group->id, id),
                 formatted("duet resource enable {}", group->id));
    }
  }
  return set_meta(shell, with_tagged(shell, call), target_role_name, "");
}

Outcome<Exit> resource_disable(Shell& shell, const Invocation& call) {
  return set_meta(shell, with_tagged(shell, call), target_role_name, "Stopped");
}

Outcome<Exit> resource_safe_disable(Shell& shell, const Invocation& call) {
  Invocation safe = with_tagged(shell, call);
  safe.options.emplace_back("safe", "");
  return set_meta(shell, safe, target_role_name, "Stopped");
}

Outcome<Exit> resource_delete(Shell& shell, const Invocation& call) {
  return delete_objects(shell, call, Wanted::resource);
}

Outcome<Exit> resource_move(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  auto filters = DUET_TRY(take_filters(call.args, {"lifetime"}));
  if (filters.rest.empty() || filters.rest.size() > 2) return usage_failure("'resource move' needs ID [NODE]");
  const std::string& typed = filters.rest[0];
  DUET_TRY(need(config, typed, Wanted::resource));
  if (call.has("lifetime") || filters.values.contains("lifetime")) {
    shell.note("Note: lifetime has no effect: a move leaves no constraint\n");
  }
  const std::string id = outermost(config, typed);
  if (config.group(id) != nullptr && id != typed)
    shell.note(formatted("Note: {} moves with its group {}\n", typed, id));
  const auto promoted = DUET_TRY(moves_role(config, call, id));
  const auto running = places_of(*view, id, promoted);
  Outcome<NodeId> target = NodeId{};
  if (filters.rest.size() == 2) {
    target = find_node(config, filters.rest[1]);
  } else {
    auto from = DUET_TRY(where_it_runs(*view, id, promoted));
    target = other_node(*view, from);
  }
  DUET_TRY(target);
  Goal goal = goal_of_all(config, {id});
  goal.named = typed;
  goal.target = *target;
  goal.promoted = promoted;
  const MoveResource move{id, *target};
  const ClusterState& state = view->state;
  const auto obstacle = move_obstacle(config, state, move, view->quorate);
  // A move back calls off one that is waiting or under way.
  const auto is_leaving = [&](const ObjectId& member) {
    const auto resource = view->state.resources.find(member);
    return resource != view->state.resources.end() && resource->second.preferred.value_or(*target) != *target;
  };
  const bool stays =
      view->state.node(*target).membership == Membership::joined && std::ranges::none_of(goal.ids, is_leaving);
  // A group is there as soon as its first member is, but a member that cannot start there has not arrived.
  const auto is_there = [&](const ObjectId& member) { return active_nodes(*view, {member}) == running; };
  const bool has_arrived = promoted || std::ranges::all_of(goal.ids, is_there) || !obstacle;
  if (running == std::vector{*target} && stays && has_arrived) {
    const std::string text = formatted("{} is on {} already", typed, config.node_name(*target));
    if (call.has("dry-run")) return would(shell, text);
    shell.note(text + "\n");
    return Exit::ok;
  }
  Invocation strict = call;  // pcs: fail if other resources would be affected
  if (call.has("strict")) strict.options.emplace_back("safe", "");
  // An obstacle on the target is the better reason, and duetd gives it.
  if (!obstacle) {
    if (const auto refusal = move_in_vain(config, state, move, view->quorate)) return failure(to_failure(*refusal));
  }
  goal.companions = moving_together(config, id);
  return submit(shell, strict, {.body = ClusterAction{move}, .goal = std::move(goal)});
}

Outcome<Exit> resource_move_with_constraint(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  auto filters = DUET_TRY(take_filters(call.args, {"lifetime"}));
  if (filters.rest.empty() || filters.rest.size() > 2) return usage_failure("give ID [NODE]");
  auto lifetime = DUET_TRY(lifetime_of(call, filters));
  if (filters.rest.size() == 1) return resource_ban(shell, call);  // as pcs: away from where it runs
  const std::string& id = filters.rest[0];
  DUET_TRY(need(config, id, Wanted::resource));
  auto node = DUET_TRY(find_node(config, filters.rest[1]));
  Goal goal = goal_of_all(config, {id});
  const auto promoted = DUET_TRY(moves_role(config, call, id));
  goal.target = node;
  goal.promoted = promoted;
  LocationConstraint constraint{formatted("cli-prefer-{}", id),
                                id,
                                node,
                                Score::infinity(),
                                lifetime,
                                promoted ? ResourceRole::promoted : ResourceRole::started};
  if (is_there_for_good(config, call, constraint)) return unchanged_config(shell, call);
  return submit_location(shell, call, config, std::move(constraint), std::move(goal));
}

Outcome<Exit> resource_ban(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  auto filters = DUET_TRY(take_filters(call.args, {"lifetime"}));
  if (filters.rest.empty() || filters.rest.size() > 2) return usage_failure("'resource ban' needs ID [NODE]");
  auto lifetime = DUET_TRY(lifetime_of(call, filters));
  const std::string& id = filters.rest[0];
  DUET_TRY(need(config, id, Wanted::resource));
  const auto role = DUET_TRY(role_asked(config, call, id));
  const bool promoted = role == ResourceRole::promoted;
  auto node =
      DUET_TRY(filters.rest.size() == 2 ? find_node(config, filters.rest[1]) : where_it_runs(*view, id, promoted));
  const std::string name = config.node_name(node);
  LocationConstraint ban{ban_id(id, name), id, node, Score::minus_infinity(), lifetime, role};
  if (is_there_for_good(config, call, ban)) return unchanged_config(shell, call);
  Goal goal = goal_of_all(config, {id});
  goal.leave = {node};
  goal.promoted = promoted;
  return submit_location(shell, call, config, std::move(ban), std::move(goal));
}

Outcome<Exit> resource_clear(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  const std::string& id = call.args[0];
  DUET_TRY(need(config, id, Wanted::resource));
  ClearResource edit{id, std::nullopt};
  if (call.args.size() == 2) {
    edit.node = DUET_TRY(find_node(config, call.args[1]));
  }
  const auto role = DUET_TRY(role_asked(config, call, id));
  DeleteConstraints of_role;
  std::string text;
  for (const auto& location : config.locations) {
    if (!is_ban_or_move(location.id) || location.resource != id || (edit.node && *edit.node != location.node)) continue;
    if (role == ResourceRole::promoted && location.role != role) continue;
    of_role.ids.push_back(location.id);
    text += formatted("Removing constraint: {}\n", location.id);
  }
  // --expired: what has expired is gone already, the coordinator has committed that.
  if (text.empty() || call.has("expired")) return unchanged_config(shell, call);
  std::vector<ConfigEdit> edits{role == ResourceRole::promoted ? ConfigEdit{std::move(of_role)} : std::move(edit)};
  return submit(shell, call, {.body = std::move(edits), .stdout_text = std::move(text)});
}

namespace {

Outcome<Exit> set_managed(Shell& shell, const Invocation& call, bool managed) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  DUET_TRY(need_all(config, call.args, Wanted::resource));
  std::vector<ConfigEdit> edits;
  for (const auto& id : call.args) {
    edits.emplace_back(UpdateResource{id, {}, {{"is-managed", managed ? "" : "false"}}, {}});
    if (!call.has("monitor")) continue;
    for (const auto& member : primitives_of(config, id)) {
      std::vector<Operation> monitors;
      for (auto operation : config.primitive(member)->operations) {
        if (operation.action != "monitor" || operation.enabled == managed) continue;
        operation.enabled = managed;
        monitors.push_back(std::move(operation));
      }
      if (!monitors.empty()) edits.emplace_back(UpdateResource{member, {}, {}, std::move(monitors)});
    }
  }
  warn_if_overridden(shell, call, config, edits, "is-managed",
                     [&](const ResourceOptions& options) { return options.managed == managed; });
  return submit(shell, call, {.body = std::move(edits)});
}

/// "Cleaned up VIP on server1" for each pair.
std::string cleaned_text(const ClusterView& view, const CleanupResource& action) {
  if (!action.id) return "Cleaned up all resources on all nodes\n";
  const ClusterConfig& config = view.effective;
  std::string text;
  for (const auto& id : action.strict ? primitives_of(config, *action.id) : with_its_group(config, *action.id)) {
    for (const auto& node : config.nodes) {
      if (action.node && *action.node != node.id) continue;
      text += formatted("Cleaned up {} on {}\n", id, node.name);
    }
  }
  return text;
}

std::vector<AttributeKey> refused_calls(const ClusterView& view, const CleanupResource& action) {
  const ClusterConfig& config = view.effective;
  const ObjectId id = action.id.value_or("");
  const auto chosen = action.strict ? primitives_of(config, id) : with_its_group(config, id);
  std::vector<AttributeKey> keys;
  for (const Primitive& primitive : config.primitives) {
    if (action.id && !std::ranges::contains(chosen, primitive.id)) continue;
    for (const Node& node : config.nodes) {
      const AttributeKey key = refused_call_key(primitive.id, node.id);
      if (action.node.value_or(node.id) == node.id && attribute_in_force(view.state, key) != nullptr)
        keys.push_back(key);
    }
  }
  return keys;
}

Outcome<Exit> clean(Shell& shell, const Invocation& call, bool refresh) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  auto filters = DUET_TRY(take_filters(call.args, {"node", "operation", "interval"}));
  if (filters.rest.size() > 1) return usage_failure("at most one id can be given");
  if (filters.values.contains("operation") || filters.values.contains("interval")) {
    shell.note("Note: all failures of the resource are cleaned up together\n");
  }
  CleanupResource action;
  action.refresh = refresh;
  action.strict = call.has("strict");
  std::string node = call.value("node").value_or("");
  if (filters.values.contains("node")) node = filters.values["node"];
  if (!node.empty()) {
    action.node = DUET_TRY(find_node(config, node));
  }
  if (!filters.rest.empty()) {
    action.id = filters.rest[0];
    DUET_TRY(need(config, *action.id, Wanted::resource_or_device));
    if (config.device(*action.id) != nullptr) {  // the daemon keeps no failures of devices, and knows them not here
      shell.note(formatted("Note: {} has no failure history to clean up: only its latest monitor result counts\n",
                           *action.id));
      return unchanged(shell);
    }
  }
  const std::string text = cleaned_text(*view, action);
  Goal goal;
  if (action.id) goal = goal_of_all(config, {*action.id});
  for (const AttributeKey& key : call.has("dry-run") ? std::vector<AttributeKey>{} : refused_calls(*view, action)) {
    DUET_TRY(send_change(shell, call, ClusterAction{WriteAttribute{key, std::nullopt}}, false));
  }
  const ClusterAction request = std::move(action);
  return submit(shell, call, {.body = request, .goal = std::move(goal), .stdout_text = text});
}

}  // namespace

Outcome<Exit> resource_manage(Shell& shell, const Invocation& call) {
  return set_managed(shell, with_tagged(shell, call), true);
}
Outcome<Exit> resource_unmanage(Shell& shell, const Invocation& call) {
  return set_managed(shell, with_tagged(shell, call), false);
}
Outcome<Exit> resource_cleanup(Shell& shell, const Invocation& call) {
  return clean(shell, call, false);
}
Outcome<Exit> resource_refresh(Shell& shell, const Invocation& call) {
  return clean(shell, call, true);
}

}  // namespace duet::cli
