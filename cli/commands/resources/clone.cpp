// SPDX-License-Identifier: Apache-2.0
// resource clone, promotable, master and unclone.
#include "cli/commands/resources/clone.hpp"

#include <algorithm>

#include "cli/agents/catalog.hpp"
#include "cli/change/change.hpp"
#include "cli/change/commit/removal.hpp"
#include "cli/change/waiting/wait.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/tags.hpp"
#include "core/admin/admin.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"
#include "core/model/options/option_tables.hpp"

namespace duet::cli {

namespace {

Goal goal_of_clone(const ClusterConfig& config, const ObjectId& child, const ObjectId& named) {
  return {.ids = primitives_of(config, child), .say_where = true, .named = named};
}

Outcome<Exit> clone_existing(Shell& shell, const Invocation& call, const std::string& child,
                             std::vector<std::string> words) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  DUET_TRY(need(config, child, Wanted::resource));
  std::erase(words, "meta");
  auto parsed = DUET_TRY(parse_resource_words(words));
  if (!parsed.operations.empty() || !parsed.parameters.empty() || parsed.group) {
    return usage_failure("a clone has meta attributes only", formatted("duet resource update {} ...", child));
  }
  auto clone = DUET_TRY(clone_from(*parsed.clone, child, parsed.meta));
  if (const Clone* same = config.clone(clone.id)) keep_notes(same->meta, clone.meta);
  std::vector<ConfigEdit> edits;
  Objections found;
  for (const ObjectId& id : primitives_of(config, child)) {
    const Primitive& primitive = *config.primitive(id);
    const auto metadata = shell.agents().metadata(primitive.agent);
    if (!metadata || primitive.agent.standard != "ocf") continue;
    found.add(check_promotable(primitive, *metadata, clone));
    if (call.has("no-default-ops")) continue;
    edits.emplace_back(UpdateResource{id, {}, {}, clone_operations(primitive, *metadata, clone, false)});
  }
  DUET_TRY(judge(shell, call, found));
  Goal goal = goal_of_clone(config, child, clone.id);
  edits.emplace_back(CreateClone{std::move(clone)});
  return submit(shell, call, {.body = std::move(edits), .goal = std::move(goal)});
}

Outcome<Exit> clone_by_keyword(Shell& shell, const Invocation& call, const char* keyword) {
  std::vector<std::string> words = call.args;
  words.front() = keyword;
  return clone_existing(shell, call, call.args[0], std::move(words));
}

}  // namespace

Outcome<Clone> clone_from(const CloneWords& words, const ObjectId& child, Attributes& meta) {
  Clone clone{words.id.value_or(child + words.suffix), child, words.meta};
  DUET_TRY(check_id(clone.id, "clone"));
  for (const AttributeInfo& option : known_clone_attributes()) {
    if (auto typed = meta.extract(std::string{option.name})) clone.meta.insert(std::move(typed));
  }
  drop_empty(clone.meta);
  if (words.promotable && !parse_bool(clone.meta.try_emplace("promotable", "true").first->second).value_or(false)) {
    return usage_failure("a promotable clone cannot have another value of promotable", "omit promotable=");
  }
  return clone;
}

std::vector<Operation> clone_operations(const Primitive& primitive, const AgentMetadata& metadata, const Clone& clone,
                                        bool monitors_only) {
  const CloneOptions options = clone_options(ClusterConfig{}, clone);
  std::vector<Operation> all = primitive.operations;
  for (const AgentAction& action : metadata.actions) {
    const bool monitor = action.name == "monitor" && parse_role(action.role) == ResourceRole::promoted;
    const bool of_role = monitor || (!monitors_only && (action.name == "promote" || action.name == "demote"));
    if (!(of_role && options.promotable) && !(action.name == "notify" && options.notify && !monitors_only)) continue;
    const auto is_there = [&](const Operation& known) {
      return known.action == action.name && (!monitor || role_of(known) == ResourceRole::promoted);
    };
    if (std::ranges::any_of(all, is_there)) continue;
    Operation operation;
    operation.action = action.name;
    if (const auto timeout = parse_duration(action.timeout)) operation.timeout = *timeout;
    if (monitor) {
      operation.extra["role"] = "Promoted";
      operation.interval = std::max<Duration>(parse_duration(action.interval).value_or(60s), 1s);
      while (std::ranges::contains(all, operation.interval, &Operation::interval)) operation.interval += 1s;
    }
    all.push_back(std::move(operation));
  }
  return {all.begin() + static_cast<std::ptrdiff_t>(primitive.operations.size()), all.end()};
}

Objections check_promotable(const Primitive& primitive, const AgentMetadata& metadata, const Clone& clone) {
  const bool can = metadata.actions.empty() || std::ranges::contains(metadata.actions, "promote", &AgentAction::name);
  if (can || primitive.agent.standard != "ocf" || !clone_options(ClusterConfig{}, clone).promotable) return {};
  return {{Check::agent,
           Weight::flaw,
           {.what = formatted("{} cannot be promoted", primitive.id),
            .why = formatted("{} has no action promote", primitive.agent.text()),
            .fix = "make it a plain clone, or use --force",
            .subject = primitive.id}}};
}

Outcome<Exit> resource_create_by_syntax(Shell& shell, const Invocation& call) {
  if (!call.has("future")) return resource_create(shell, call);
  // The keyword `group` needs no translation. A clone's meta attributes become the options that follow its keyword.
  Invocation translated = call;
  translated.args.resize(2);
  bool in_clone = false;
  bool is_name = false;
  for (const std::string& word : call.args_from(2)) {
    if (in_clone && (word == "op" || word == "group" || word == "params")) {
      return usage_failure(formatted("with --future, '{}' cannot follow 'clone' or 'promotable'", word),
                           "put the clone and its meta attributes last");
    }
    if (!in_clone || word != "meta") translated.args.push_back(word);
    in_clone = in_clone || (!is_name && (word == "clone" || word == "promotable" || word == "master"));
    is_name = !is_name && (word == "group" || word == "before" || word == "after");
  }
  return resource_create(shell, translated);
}

Outcome<Exit> resource_clone(Shell& shell, const Invocation& call) {
  return clone_by_keyword(shell, call, "clone");
}

Outcome<Exit> resource_promotable(Shell& shell, const Invocation& call) {
  return clone_by_keyword(shell, call, "promotable");
}

Outcome<Exit> resource_master(Shell& shell, const Invocation& call) {
  // pcs 0.9 has the id of the clone first.
  const bool has_id = call.args.size() > 1 && call.args[1] != "meta" && call.args[1].find('=') == std::string::npos;
  if (!has_id) return clone_by_keyword(shell, call, "master");
  std::vector<std::string> words = call.args;
  words[1] = std::exchange(words[0], "master");
  return clone_existing(shell, call, call.args[1], std::move(words));
}

Outcome<Exit> resource_unclone(Shell& shell, const Invocation& call) {
  auto view = shell.view();
  DUET_TRY(view);
  const ClusterConfig config = (*view)->effective;
  const std::string& id = call.args[0];
  DUET_TRY(need(config, id, Wanted::resource));
  const Clone* clone = config.clone_around(id);
  if (clone == nullptr) return failure({.what = formatted("{} is not cloned", id), .subject = id});
  const std::vector<ConfigEdit> removal{RemoveClone{clone->id}};
  Goal goal = goal_of_clone(config, clone->child, clone->child);
  if (clone_options(config, *clone).promotable || active_nodes(**view, goal.ids).size() < 2) {
    return submit(shell, call, {.body = removal, .goal = std::move(goal)});
  }
  // One instance stops first. The other keeps running, and becomes the resource.
  std::vector<ConfigEdit> fewer = one_instance_of(*clone);
  auto rest = apply_edits(config, removal, true);
  if (!rest) return failure(to_failure(rest.error()));
  Change first{.body = fewer, .goal = goal, .based_on = (*view)->committed.position, .then = std::move(*rest)};
  DUET_TRY(check_that_they_stop(**view, first, Staying::one_instance));
  const auto approval = DUET_TRY(approve(shell, call, first));
  if (call.has("dry-run")) return show_preview(shell, call, approval);
  DUET_TRY(send_change(shell, call, std::move(fewer), false));
  if (auto done = wait_for(shell, {.ids = goal.ids, .named = clone->id}, approval.wait_limit); !done) {
    // wait_for() also fails if the clone's remaining instance has failed, but the clone can still be removed then.
    if (view = shell.view(); !view || active_nodes(**view, goal.ids).size() > 1) {
      shell.warn(formatted("{} is still a clone, now with clone-max=1", clone->id),
                 "repeat this command once one instance has stopped");
      return done;
    }
  }
  return submit(shell, call, {.body = removal, .goal = std::move(goal)});
}

}  // namespace duet::cli
