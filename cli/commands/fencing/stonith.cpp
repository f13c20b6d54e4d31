// SPDX-License-Identifier: Apache-2.0
// stonith: fence devices as objects. Fencing itself is in stonith_fence.cpp.

#include <algorithm>

#include "cli/agents/catalog.hpp"
#include "cli/agents/operations.hpp"
#include "cli/change/change.hpp"
#include "cli/change/checks/object_checks.hpp"
#include "cli/change/checks/sbd_check.hpp"
#include "cli/change/commit/deleting.hpp"
#include "cli/commands/configuration/show.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/commands/resources/agent_show.hpp"
#include "cli/commands/resources/resource_create.hpp"
#include "cli/formats/config_text.hpp"
#include "cli/render/difference.hpp"
#include "cli/shell/secret_input.hpp"
#include "cli/shell/waiting.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/tags.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/fencing/device_parameters.hpp"
#include "core/health/status_parts.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/options/option_names.hpp"
#include "status/status_json.hpp"

namespace duet::cli {

namespace {

constexpr Duration proof_limit = 15s;  // of waiting for the first monitor of a new device; fence_xvm's takes below 1 s

/// The default operation of a device is a monitor each 60 s (agents.md 4.5).
Outcome<std::vector<Operation>> device_operations(const std::vector<OperationWords>& typed) {
  auto operations = typed_operations(typed);
  if (!operations) return operations;
  const bool monitored = std::any_of(operations->begin(), operations->end(),
                                     [](const Operation& operation) { return operation.action == "monitor"; });
  if (!monitored) operations->push_back(default_monitor());
  return operations;
}

Outcome<FenceDevice> build_device(Shell& shell, const Invocation& call, const ClusterView& view) {
  auto words = DUET_TRY(parse_resource_words(call.args_from(2)));
  if (words.group || call.has("group")) {
    return usage_failure("a fence device cannot be in a group", "leave out the group");
  }
  if (words.clone) {
    return usage_failure("a fence device cannot be cloned", "leave that out: both nodes can use every device");
  }
  for (const std::string& text : drop_idle_operations(words.operations)) shell.warn(text);
  auto operations = DUET_TRY(device_operations(words.operations));
  auto agent = resolve_fence_agent(shell.agents(), call.args[1], view.node_name);
  if (!agent && shell.draft != nullptr)
    agent = AgentRef{"stonith", "", call.args[1]};  // `apply` refuses it if it is new
  if (!agent) return std::unexpected(agent.error());
  DUET_TRY(read_secrets(shell, words.parameters));
  drop_empty(words.parameters);
  if (shell.draft == nullptr) normalize_device_parameters(words.parameters);  // `apply` keeps a stored spelling
  drop_empty(words.meta);
  FenceDevice device;
  device.id = call.args[0];
  device.agent = agent->type;
  device.parameters = std::move(words.parameters);
  device.operations = std::move(operations);
  device.meta = std::move(words.meta);
  if (call.has("disabled")) device.meta[target_role_name] = "Stopped";
  return device;
}

Outcome<Exit> exists_already(Shell& shell, const Invocation& call, const ClusterConfig& config, FenceDevice wanted) {
  const FenceDevice* now = config.device(wanted.id);
  if (now == nullptr) {
    return failure({.code = Exit::exists,
                    .id = "E07",
                    .what = formatted("{} is already the id of a resource", wanted.id),
                    .fix = "choose another id",
                    .subject = wanted.id});
  }
  keep_notes(now->meta, wanted.meta);
  auto lines = difference(*now, wanted);
  if (lines.empty()) return unchanged_config(shell, call);
  std::string fix = "duet stonith update " + wanted.id;
  for (const auto& word : changed_parameters(now->parameters, wanted.parameters)) fix += " " + shell_word(word);
  return failure({.code = Exit::exists,
                  .id = "E07",
                  .what = formatted("{} exists with other settings", wanted.id),
                  .detail = std::move(lines),
                  .fix = escape_line(fix, 300),
                  .subject = wanted.id});
}

/// Waits for the first monitor of the device on each node of the cluster and tells what came of it. The change itself
/// is done.
void await_proof(Shell& shell, const std::string& id) {
  std::vector<std::string> waiting;
  for (Waiting wait{shell, proof_limit}; wait.again();) {
    auto view = shell.refresh(1s);
    if (!view) return;
    const DeviceProof proof = device_proof(**view, id);
    waiting = proof.waiting;
    if (waiting.empty() && !(proof.proven.empty() && proof.failing.empty())) {
      shell.end_live();
      if (proof.failing.empty()) return;
      shell.warn(formatted("{}: the device check failed on {}: {}", id, join(proof.failing, ", "),
                           escape_line(proof.detail, 300)),
                 "duet stonith status; the check is repeated at each monitor interval");
      return;
    }
    shell.live(formatted("{}: waiting for the first answer", id));
  }
  shell.end_live();
  const std::string where = waiting.empty() ? "" : " from " + join(waiting, ", ");
  shell.warn(formatted("{}: no answer yet{}", id, where), "duet stonith status");
}

Outcome<Exit> submit_device(Shell& shell, const Invocation& call, ConfigEdit edit, bool is_to_prove) {
  auto done = submit(shell, call, {.body = std::vector<ConfigEdit>{std::move(edit)}});
  const bool is_in_force = done && *done == Exit::ok && !call.has("dry-run") && !shell.is_file();
  if (is_in_force && is_to_prove && !is_skipped(call, Check::proof)) await_proof(shell, call.args[0]);
  return done;
}

}  // namespace

Outcome<Exit> stonith_create(Shell& shell, const Invocation& call) {
  DUET_TRY(check_id(call.args[0], "fence device"));
  auto view = DUET_TRY(shell.view());
  auto device = DUET_TRY(build_device(shell, call, *view));
  const ClusterConfig& config = view->effective;
  const std::string id = device.id;
  if (config.device(id) != nullptr || config.primitive(id) != nullptr || config.group(id) != nullptr) {
    return exists_already(shell, call, config, device);
  }
  ClusterConfig after = config;
  after.devices.push_back(device);
  // Before the trial, in which fence_sbd would only complain that it has no disks. submit() checks this again.
  if (would_refuse(shell, call, Check::sbd, Weight::flaw)) {
    DUET_TRY(judge(shell, call, check_sbd_change(shell, call, *view, after)));
  }
  DUET_TRY(review_device(shell, call, *view, device, Origin::create));
  for (const Node& node : config.nodes) {
    if (!device_covers(device, node) || !levels_leave_out(config, device, node)) continue;
    shell.warn(formatted("{} is not used for {} until it is in one of that node's fencing levels", id, node.name),
               formatted("duet stonith level add N {} {}", node.name, id));
  }
  return submit_device(shell, call, CreateDevice{device}, device_enabled(device));
}

Outcome<Exit> stonith_update(Shell& shell, const Invocation& call) {
  const std::string& id = call.args[0];
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  DUET_TRY(need(config, id, Wanted::device));
  auto update = DUET_TRY(parse_update_words(shell, call.args_from(1), "stonith update"));
  normalize_device_parameters(update.words.parameters);
  const ResourceWords& words = update.words;
  FenceDevice changed = *config.device(id);
  for (const auto& [name, value] : words.parameters) changed.parameters[name] = value;
  DUET_TRY(review_device(shell, call, *view, changed, Origin::update));
  drop_empty(changed.parameters);
  return submit_device(shell, call, UpdateResource{id, words.parameters, words.meta, std::move(update.operations)},
                       needs_trial(config, changed));
}

Outcome<Exit> stonith_meta(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const std::string& id = call.args[0];
  DUET_TRY(need(view->effective, id, Wanted::device));
  auto meta = DUET_TRY(parse_attributes(call.args_from(1)));
  std::vector<ConfigEdit> edits{UpdateResource{id, {}, std::move(meta), {}}};
  return submit(shell, call, {.body = std::move(edits)});
}

Outcome<Exit> stonith_delete(Shell& shell, const Invocation& call) {
  return delete_objects(shell, call, Wanted::device);
}

namespace {

Outcome<Exit> set_role(Shell& shell, const Invocation& call, const std::string& role) {
  auto view = DUET_TRY(shell.view());
  std::vector<ConfigEdit> edits;
  for (const auto& id : call.args) {
    DUET_TRY(need(view->effective, id, Wanted::device));
    edits.emplace_back(UpdateResource{id, {}, {{target_role_name, role}}, {}});
  }
  return submit(shell, call, {.body = std::move(edits), .asks = Asks::for_device});
}

}  // namespace

Outcome<Exit> stonith_enable(Shell& shell, const Invocation& call) {
  return set_role(shell, call, "");
}
Outcome<Exit> stonith_disable(Shell& shell, const Invocation& call) {
  return set_role(shell, call, "Stopped");
}
Outcome<Exit> stonith_cleanup(Shell& shell, const Invocation& call) {
  return resource_cleanup(shell, call);
}
Outcome<Exit> stonith_refresh(Shell& shell, const Invocation& call) {
  return resource_refresh(shell, call);
}

Outcome<Exit> stonith_status(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const bool old_show = call.words == "stonith show" && (!call.args.empty() || call.has("full"));
  if (old_show) return show_config(shell, call, call.args, true);
  StatusModel model = status_model(*view, plan_of(*view));
  for (const auto& id : call.args) {
    DUET_TRY(need(view->effective, id, Wanted::device));
  }
  keep_only(model, call.args, "");
  if (shell.format == Format::json) {
    shell.out(status_json(model, {}));
    return Exit::ok;
  }
  StatusOptions options;
  options.color = shell.color();
  options.hide_inactive = call.has("hide-inactive");
  const std::string text = item_list_text(model, options, true);
  shell.out(text.empty() ? "NO stonith devices configured\n" : text);
  for (const auto& group : model.resources) {
    for (const auto& item : group.items) {
      if (!item.reason.empty() && item.agent.starts_with("stonith:")) {
        shell.out(formatted("    {}: {}\n", item.id, escape_line(item.reason, 400)));
      }
    }
  }
  shell.out(hosts_text(model));
  const std::string levels = levels_text(view->effective);
  if (!levels.empty()) shell.out("\nFencing Levels:\n" + levels);
  return Exit::ok;
}

Outcome<Exit> stonith_config(Shell& shell, const Invocation& call) {
  return show_config(shell, call, call.args, true);
}

Outcome<Exit> stonith_list(Shell& shell, const Invocation& call) {
  return list_agents(shell, call, true, call.args.empty() ? "" : call.args[0]);
}

Outcome<Exit> stonith_describe(Shell& shell, const Invocation& call) {
  auto agent = DUET_TRY(resolve_fence_agent(shell.agents(), call.args[0], "this node"));
  return describe_agent(shell, call, agent);
}

}  // namespace duet::cli
