// SPDX-License-Identifier: Apache-2.0
// resource create, update, meta, op, defaults: everything that describes a resource.
#include "cli/commands/resources/resource_create.hpp"

#include <algorithm>

#include "cli/agents/catalog.hpp"
#include "cli/agents/operations.hpp"
#include "cli/change/change.hpp"
#include "cli/change/checks/agent_check.hpp"
#include "cli/change/checks/machine_check.hpp"
#include "cli/change/checks/object_checks.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/commands/resources/clone.hpp"
#include "cli/render/difference.hpp"
#include "cli/shell/secret_input.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/tags.hpp"
#include "cli/words/words.hpp"
#include "core/admin/admin.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/group_order.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/scripts.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/options/options.hpp"

namespace duet::cli {

namespace {

/// The group and the place in it, from `--group` or the keyword.
Outcome<std::optional<GroupPlace>> group_place(const Invocation& call, const ResourceWords& words) {
  const auto group = call.has("group") ? call.value("group") : words.group;
  const auto before = call.has("before") ? call.value("before") : words.before;
  const auto after = call.has("after") ? call.value("after") : words.after;
  if (!group) {
    if (before || after) return usage_failure("--before and --after need --group");
    return std::optional<GroupPlace>{};
  }
  if (before && after) return usage_failure("--before and --after cannot be used together");
  DUET_TRY(check_id(*group, "group"));
  return std::optional{GroupPlace{*group, before, after}};
}

bool bound(const ClusterConfig& config, const std::string& a, const std::string& b) {
  const auto same = [&](const auto& x, const auto& y) { return (x == a && y == b) || (x == b && y == a); };
  return std::any_of(config.colocations.begin(), config.colocations.end(),
                     [&](const ColocationConstraint& c) { return same(c.resource, c.with); }) ||
         std::any_of(config.orders.begin(), config.orders.end(),
                     [&](const OrderConstraint& o) { return same(o.first, o.then); });
}

/// W03: an address and a service without a bond are usually a slip.
void warn_if_alone(Shell& shell, const ClusterConfig& config, const Primitive& created) {
  const ObjectId& id = created.id;
  for (const auto& other : config.primitives) {
    if (other.id == id || outermost(config, other.id) != other.id || bound(config, other.id, id)) continue;
    // Members start in their order, and a service may bind to the address.
    const bool goes_first = created.agent.address_parameter() != nullptr && other.agent.address_parameter() == nullptr;
    shell.warn(formatted("{} and {} have no common group or constraint: they may run on different nodes", other.id, id),
               formatted("duet resource group add GROUP {} {}", goes_first ? id : other.id, goes_first ? other.id : id),
               "W03");
    return;
  }
}

std::string way_to_change(const Primitive& now, const Primitive& wanted) {
  if (now.agent != wanted.agent) return "first stop and remove it: duet resource delete " + now.id;
  std::string words;
  for (const auto& word : changed_parameters(now.parameters, wanted.parameters)) words += " " + shell_word(word);
  if (words.empty()) return "see how to change it: duet resource --help";
  return formatted("change it, which restarts it: duet resource update {}{}", now.id, words);
}

/// Same id again: the same resource is no change, another one is E07.
Outcome<Exit> exists_already(Shell& shell, const Invocation& call, const ClusterConfig& config, const Primitive& wanted,
                             const std::optional<GroupPlace>& place) {
  const Primitive* now = config.primitive(wanted.id);
  if (now == nullptr) {
    const bool group = config.group(wanted.id) != nullptr;
    return failure({.code = Exit::exists,
                    .id = "E07",
                    .what = formatted("{} is already the id of a {}", wanted.id, group ? "group" : "fence device"),
                    .fix = "choose another id",
                    .subject = wanted.id});
  }
  // Trackers and notify scripts are added by later commands, and a script with all of them can be run again.
  Primitive own = *now;
  std::erase_if(own.meta,
                [&](const auto& item) { return is_script_meta(item.first) && !wanted.meta.contains(item.first); });
  auto lines = difference(own, wanted);
  const Group* group = config.group_of(wanted.id);
  if (place && (group == nullptr || group->id != place->group)) {
    lines.push_back(formatted("group: {} (now)  {} (asked)", group == nullptr ? "-" : group->id, place->group));
  }
  if (lines.empty()) return unchanged_config(shell, call);
  return failure({.code = Exit::exists,
                  .id = "E07",
                  .what = formatted("{} exists with other settings", wanted.id),
                  .detail = std::move(lines),
                  .fix = escape_line("choose another id; or " + way_to_change(*now, wanted)),
                  .subject = wanted.id});
}

/// `apply` looks for the agents of new resources itself, so a line of a file needs its agent only for the defaults.
Outcome<ResolvedAgent> agent_to_create(Shell& shell, const Invocation& call, const ClusterView& view) {
  const std::string& typed = call.args[1];
  const bool may_lack_it = shell.draft != nullptr && shell.draft->is_without_cluster;
  if (const auto named = AgentRef::parse(typed); named && shell.draft != nullptr) {
    if (named->standard == "ocf" ? may_lack_it || call.has("no-default-ops") : named->standard != "stonith")
      return ResolvedAgent{*named};
  }
  auto resolved = resolve_resource_agent(shell, typed, view);
  if (!resolved && may_lack_it && resolved.error().id == "E02") return ResolvedAgent{{"ocf", "heartbeat", typed}};
  return resolved;
}

/// Resource, its operations checked and completed, from what was typed.
Outcome<Primitive> build_primitive(Shell& shell, const Invocation& call, const ClusterView& view, ResourceWords& words,
                                   const std::optional<Clone>& clone) {
  auto resolved = DUET_TRY(agent_to_create(shell, call, view));
  Primitive primitive;
  primitive.id = call.args[0];
  primitive.agent = resolved.agent;
  if (resolved.assumed) {
    shell.note(formatted("Assumed agent name '{}' (deduced from '{}')\n", primitive.agent.text(), call.args[1]));
  }
  DUET_TRY(read_secrets(shell, words.parameters));
  // The default operations need the metadata, even if the parameters are not to be checked.
  auto described = shell.agents().metadata(primitive.agent);
  Objections found =
      described ? check_with_agent(shell, call, primitive.agent, primitive.id, words.parameters, Origin::create)
                : as_flaw(Check::agent, described);
  AgentMetadata metadata = std::move(described).value_or(AgentMetadata{});
  if (clone) found.add(check_promotable(primitive, metadata, *clone));
  DUET_TRY(judge(shell, call, found));
  drop_empty(words.parameters);
  for (AgentAction& action : metadata.actions) {
    if (clone && parse_role(action.role) == ResourceRole::unpromoted) action.role.clear();
  }
  primitive.operations = DUET_TRY(with_default_operations(words.operations, metadata, call.has("no-default-ops")));
  if (clone && primitive.agent.standard == "ocf") {
    for (Operation& operation : clone_operations(primitive, metadata, *clone, call.has("no-default-ops"))) {
      primitive.operations.push_back(std::move(operation));
    }
  }
  primitive.parameters = words.parameters;
  primitive.meta = with_stateless_mark(view.effective, words.meta);
  drop_empty(primitive.meta);
  if (call.has("disabled") && !clone) primitive.meta[target_role_name] = "Stopped";
  return primitive;
}

/// As pcs: an operation whose action and role are there with another interval changes the first such one, whose
/// other options it keeps. Completes `operations`; returns the removals that go before.
std::vector<ConfigEdit> replace_first(const Primitive& primitive, const std::vector<OperationWords>& typed,
                                      std::vector<Operation>& operations) {
  std::vector<ConfigEdit> removals;
  for (std::size_t i = 0; i < operations.size(); ++i) {
    Operation& wanted = operations[i];
    const auto& all = primitive.operations;
    const auto same = std::find_if(all.begin(), all.end(), [&](const Operation& known) {
      return known.action == wanted.action && known.interval == wanted.interval;
    });
    const auto first = std::find_if(all.begin(), all.end(), [&](const Operation& known) {
      return known.action == wanted.action && watches_stopped(known) == watches_stopped(wanted) &&
             (role_of(known) == ResourceRole::promoted) == (role_of(wanted) == ResourceRole::promoted);
    });
    if (same != all.end() || first == all.end()) continue;
    if (!typed[i].options.contains("timeout")) wanted.timeout = first->timeout;
    if (!typed[i].options.contains("on-fail")) wanted.on_fail = first->on_fail;
    for (const auto& [name, value] : first->extra) wanted.extra.try_emplace(name, value);
    removals.emplace_back(RemoveOperation{primitive.id, first->action, first->interval});
  }
  return removals;
}

/// The clone that `resource create` is to put around the resource, if any.
Outcome<std::optional<Clone>> wanted_clone(const Invocation& call, ResourceWords& words) {
  if (!words.clone && call.has("promoted")) words.clone = CloneWords{true, "-master"};
  if (!words.clone && call.has("clone")) words.clone.emplace();
  if (!words.clone) return std::optional<Clone>{};
  auto clone = DUET_TRY(clone_from(*words.clone, call.args[0], words.meta));
  if (call.has("disabled")) clone.meta[target_role_name] = "Stopped";
  return std::optional{std::move(clone)};
}

struct Creation {
  const ClusterView& view;
  Primitive primitive;
  std::optional<GroupPlace> place;
  std::optional<Clone> clone;
};

Outcome<Creation> read_creation(Shell& shell, const Invocation& call) {
  DUET_TRY(check_id(call.args[0], "resource"));
  auto words = DUET_TRY(parse_resource_words(call.args_from(2)));
  for (const std::string& text : drop_idle_operations(words.operations)) shell.warn(text);
  DUET_TRY(typed_operations(words.operations));
  auto place = DUET_TRY(group_place(call, words));
  auto view = DUET_TRY(shell.view());
  auto clone = DUET_TRY(wanted_clone(call, words));
  auto primitive = DUET_TRY(build_primitive(shell, call, *view, words, clone));
  return Creation{*view, std::move(primitive), std::move(place), std::move(clone)};
}

Outcome<std::vector<ConfigEdit>> checked_creation(Shell& shell, const Invocation& call, const Creation& asked,
                                                  const std::vector<ConfigEdit>& earlier = {}) {
  const ClusterConfig& now = asked.view.effective;
  const auto edited = earlier.empty() ? std::nullopt : std::optional{apply_edits(now, earlier, true).value_or(now)};
  const ClusterConfig& config = edited ? *edited : now;  // no copy: a file has up to 1,000 such commands
  const Novelty novelty = novelty_of(asked.primitive, nullptr, call.has("disabled"));
  DUET_TRY(review_on_machines(shell, call, asked.view, config, asked.primitive, novelty));
  if (!asked.place && !asked.clone && shell.draft == nullptr)
    warn_if_alone(shell, asked.view.effective, asked.primitive);
  std::vector<ConfigEdit> edits{CreateResource{asked.primitive, asked.place}};
  if (asked.clone) edits.emplace_back(CreateClone{*asked.clone});
  return edits;
}

}  // namespace

Outcome<std::vector<ConfigEdit>> creation_edits(Shell& shell, const Invocation& call,
                                                const std::vector<ConfigEdit>& earlier) {
  const auto asked = DUET_TRY(read_creation(shell, call));
  return checked_creation(shell, call, asked, earlier);
}

Outcome<Exit> resource_create(Shell& shell, const Invocation& call) {
  auto asked = DUET_TRY(read_creation(shell, call));
  auto& [view, primitive, place, clone] = asked;
  const ClusterConfig& config = view.effective;
  const Primitive* now = config.primitive(primitive.id);
  const bool known = now != nullptr || config.group(primitive.id) != nullptr || config.device(primitive.id) != nullptr;
  if (now != nullptr) keep_notes(now->meta, primitive.meta);
  if (const Clone* same = clone ? config.clone(clone->id) : nullptr) keep_notes(same->meta, clone->meta);
  if (clone && now != nullptr && difference(*now, primitive).empty()) {
    return submit(shell, call, {.body = std::vector<ConfigEdit>{CreateClone{*clone}}});
  }
  if (known) return exists_already(shell, call, config, primitive, place);
  auto edits = DUET_TRY(checked_creation(shell, call, asked));
  Goal goal = goal_of(config, primitive.id);
  goal.stopped = call.has("disabled");
  return submit(shell, call, {.body = std::move(edits), .goal = std::move(goal)});
}

Goal goal_of(const ClusterConfig& config, const std::string& id) {
  Goal goal;
  goal.ids = primitives_of(config, id);
  if (goal.ids.empty()) goal.ids = {id};
  goal.named = id;
  goal.say_where = true;
  return goal;
}

Outcome<UpdateWords> parse_update_words(Shell& shell, const std::vector<std::string>& typed, std::string_view command) {
  auto words = DUET_TRY(parse_resource_words(typed));
  if (words.clone) return usage_failure(formatted("'{}' does not clone", command), "duet resource clone ID");
  auto operations = DUET_TRY(typed_operations(words.operations));
  DUET_TRY(read_secrets(shell, words.parameters));
  if (words.parameters.empty() && words.meta.empty() && operations.empty()) {
    return usage_failure("no changes were specified", formatted("duet {} --help", command));
  }
  return UpdateWords{std::move(words), std::move(operations)};
}

Outcome<Exit> resource_update(Shell& shell, const Invocation& call) {
  const std::string& id = call.args[0];
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  DUET_TRY(need(config, id, Wanted::resource));
  auto update = DUET_TRY(parse_update_words(shell, call.args_from(1), "resource update"));
  ResourceWords& words = update.words;
  if (config.clone(id) != nullptr) words.meta.merge(words.parameters);  // as pcs: a clone has nothing else
  if (words.group)
    return usage_failure("'resource update' does not change the group", "duet resource group add G " + id);
  const Primitive* primitive = config.primitive(id);
  if (primitive == nullptr && (!words.parameters.empty() || !update.operations.empty())) {
    return usage_failure(
        formatted("{} {} has no parameters or operations", config.group(id) != nullptr ? "group" : "clone", id),
        formatted("for a meta attribute: duet resource meta {} NAME=VALUE; else name one of its members", id));
  }
  if (primitive != nullptr && !words.parameters.empty()) {
    Primitive changed = *primitive;
    for (const auto& [name, value] : words.parameters) changed.parameters[name] = value;
    auto good =
        judge(shell, call, check_with_agent(shell, call, changed.agent, id, changed.parameters, Origin::update));
    if (good) good = review_on_machines(shell, call, *view, config, changed, novelty_of(changed, primitive));
    DUET_TRY(good);
  }
  std::vector<ConfigEdit> edits;
  if (primitive != nullptr) edits = replace_first(*primitive, words.operations, update.operations);
  Attributes meta = config.group(id) != nullptr ? with_member_order(words.meta) : words.meta;
  meta = with_stateless_mark(config, std::move(meta));
  edits.emplace_back(UpdateResource{id, words.parameters, std::move(meta), std::move(update.operations)});
  return submit(shell, call, {.body = std::move(edits), .goal = goal_of(config, id)});
}

Outcome<Exit> resource_meta(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const std::string& id = call.args[0];
  DUET_TRY(need(view->effective, id, Wanted::resource));
  auto meta = parse_attributes(call.args_from(1));
  if (!meta) return std::unexpected(meta.error());
  if (view->effective.group(id) != nullptr) meta = with_member_order(*meta);
  std::vector<ConfigEdit> edits{UpdateResource{id, {}, with_stateless_mark(view->effective, std::move(*meta)), {}}};
  return submit(shell, call, {.body = std::move(edits), .goal = goal_of(view->effective, id)});
}

Outcome<Exit> resource_description(Shell& shell, const Invocation& call) {
  const auto view = DUET_TRY(shell.view());
  const std::string& id = call.args[0];
  DUET_TRY(need(view->effective, id, Wanted::resource_or_device));
  auto meta = DUET_TRY(parse_attributes({formatted("{}={}", description_name, call.args[1])}));
  return submit(shell, call, {.body = std::vector<ConfigEdit>{UpdateResource{id, {}, std::move(meta), {}}}});
}

namespace {

/// The resource or device whose operations are changed, and the options that follow its id and the action.
struct OperationChange {
  const std::vector<Operation>& existing;
  Attributes options;
};

Outcome<OperationChange> operation_change(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const std::string& id = call.args[0];
  const ClusterConfig& config = view->effective;
  const FenceDevice* device = config.device(id);
  if (device == nullptr) {
    DUET_TRY(need(config, id, Wanted::primitive));
  }
  auto options = DUET_TRY(parse_attributes(call.args_from(2), true));
  return OperationChange{device != nullptr ? device->operations : config.primitive(id)->operations, std::move(options)};
}

/// `known` has the action of `wanted` and its value for each option that was typed.
bool matches_options(const Operation& known, const Operation& wanted, const Attributes& typed) {
  const auto value_of = [](const Operation& operation, const std::string& name) {
    for (const auto& [option, value] : operation_options(operation)) {
      if (option == name) return value;
    }
    return std::string{name == "role" ? "Started" : ""};
  };
  return known.action == wanted.action && std::ranges::all_of(typed, [&](const auto& option) {
           return value_of(known, option.first) == value_of(wanted, option.first);
         });
}

}  // namespace

Outcome<Exit> resource_op_add(Shell& shell, const Invocation& call) {
  auto change = DUET_TRY(operation_change(shell, call));
  const std::string& id = call.args[0];
  auto operation = DUET_TRY(to_operation({call.args[1], std::move(change.options)}));
  const auto& existing = change.existing;
  const auto same = std::find_if(existing.begin(), existing.end(), [&](const Operation& known) {
    return known.action == operation.action && known.interval == operation.interval;
  });
  if (same != existing.end()) {
    if (*same == operation) return unchanged_config(shell, call);
    return failure({.code = Exit::exists,
                    .what = formatted("{} already has a {} with interval {}", id, operation.action,
                                      format_duration(operation.interval)),
                    .fix = formatted("duet resource update {} op {} ...", id, operation.action),
                    .subject = id});
  }
  std::vector<ConfigEdit> edits{UpdateResource{id, {}, {}, {std::move(operation)}}};
  return submit(shell, call, {.body = std::move(edits)});
}

Outcome<Exit> resource_op_delete(Shell& shell, const Invocation& call) {
  auto change = DUET_TRY(operation_change(shell, call));
  if (change.options.contains("id")) {
    return usage_failure("operations have no ids", "select the operation by its interval");
  }
  const std::string& id = call.args[0];
  const std::string& action = call.args[1];
  if (change.options.empty()) {
    return submit(shell, call, {.body = std::vector<ConfigEdit>{RemoveOperation{id, action, std::nullopt}}});
  }
  const auto wanted = DUET_TRY(to_operation({action, change.options}));
  std::vector<ConfigEdit> edits;
  for (const Operation& known : change.existing) {
    if (!matches_options(known, wanted, change.options)) continue;
    edits.emplace_back(RemoveOperation{id, action, known.interval});
  }
  if (edits.empty()) {
    return failure({.code = Exit::not_found,
                    .what = formatted("{} has no operation {} with {}", id, action,
                                      escape_line(join(call.args_from(2), " "), 200)),
                    .fix = formatted("duet resource config {}", id),
                    .subject = id});
  }
  return submit(shell, call, {.body = std::move(edits)});
}

}  // namespace duet::cli
