// SPDX-License-Identifier: Apache-2.0
// Deleting: stop, wait, remove. A resource that would vanish from the configuration while it runs could not be stopped
// any more, so a resource that does not stop is not deleted.
#include "cli/commands/deleting.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <iterator>

#include "cli/commands/wait.hpp"
#include "cli/grammar/words.hpp"
#include "cli/render/result_json.hpp"
#include "core/admin/admin.hpp"
#include "core/model/fence_cover.hpp"
#include "core/model/members.hpp"
#include "core/model/options.hpp"
#include "core/policy/failure.hpp"

namespace duet::cli {

namespace {

/// The named ids that are there; without --if-exists one that is not there is an error.
Outcome<std::vector<std::string>> present(const ClusterConfig& config, const Invocation& call, Wanted wanted) {
  std::vector<std::string> ids;
  for (const auto& id : call.args) {
    auto found = need(config, id, wanted);
    if (!found && call.has("if-exists")) continue;
    if (!found) return tl::unexpected(found.error());
    if (std::find(ids.begin(), ids.end(), id) == ids.end()) ids.push_back(id);
  }
  return ids;
}

/// If one of them runs, disables all: one that is stopped may only be waiting for the stop of another.
std::vector<ConfigEdit> stop_edits(const ClusterView& view, const std::vector<std::string>& ids) {
  std::vector<ConfigEdit> edits;
  const auto runs = [&](const std::string& id) { return may_run(view, primitives_of(view.effective, id)); };
  if (std::ranges::none_of(ids, runs)) return edits;
  edits.reserve(ids.size());
  for (const auto& id : ids) edits.emplace_back(UpdateResource{id, {}, {{"target-role", "Stopped"}}, {}});
  return edits;
}

void warn_of_unconfirmed_stops(Shell& shell, const ClusterView& view, const std::vector<std::string>& ids) {
  for (const auto& [id, resource] : view.state.resources) {
    const bool goes = std::ranges::any_of(ids, [&, &name = id](const std::string& one) {
      return std::ranges::count(primitives_of(view.effective, one), name) > 0;
    });
    for (const auto& [node, on] : resource.on) {
      if (!goes || !is_misconfigured(resource, on)) continue;
      shell.warn(fmt::format("{} never started, but its agent cannot confirm that it is stopped on {}: check that node",
                             id, view.effective.node_name(node)));
    }
  }
}

}  // namespace

bool may_run(const ClusterView& view, const std::vector<ObjectId>& primitives) {
  return std::any_of(primitives.begin(), primitives.end(), [&](const ObjectId& id) {
    const auto resource = view.state.resources.find(id);
    if (resource == view.state.resources.end()) return false;
    return std::any_of(resource->second.on.begin(), resource->second.on.end(), [&](const auto& entry) {
      const ResourceOnNode& on = entry.second;
      if (is_misconfigured(resource->second, on)) return prevents_deletion(resource->second, on);
      return on.may_run || on.pending || on.activity == Activity::running || on.activity == Activity::failed;
    });
  });
}

Outcome<Exit> stop_first(Shell& shell, const Invocation& call, const std::vector<std::string>& ids,
                         std::optional<ConfigPosition>& based_on) {
  auto view = shell.view();
  if (!view) return tl::unexpected(view.error());
  const ClusterConfig& config = (*view)->effective;
  const auto say = [&](const std::string& text) {
    if (shell.format != Format::json) shell.out(text);
  };
  Goal goal;
  goal.stopped = true;
  goal.named = join(ids, "', '");
  std::vector<ConfigEdit> edits = stop_edits(**view, ids);
  for (const auto& id : ids) {
    for (const auto& member : primitives_of(config, id)) {
      if (may_run(**view, {member})) goal.ids.push_back(member);
    }
  }
  if (edits.empty()) {
    for (const auto& id : ids) say(fmt::format("Deleting Resource - {}\n", id));
    return Exit::ok;
  }
  auto limit = wait_limit(call);
  if (!limit) return tl::unexpected(limit.error());
  // Printed whole at the end: the progress of the wait would otherwise land in the middle of the line.
  const std::string attempt = fmt::format("Attempting to stop: {}...", join(goal.ids, " "));
  auto reply = send_change(shell, call, std::move(edits), false, {}, based_on);
  if (!reply) {
    say(attempt + "\n");
    return tl::unexpected(reply.error());
  }
  if (based_on && !reply->error) based_on = reply->position;
  auto stopped = wait_for(shell, goal, *limit);
  shell.end_live();
  say(attempt + (stopped ? " Stopped\n" : " Failed\n"));
  return stopped;
}

Outcome<void> check_last_device(Shell& shell, const ClusterConfig& config, const std::vector<std::string>& going,
                                std::string_view verb) {
  if (!cluster_options(config).stonith_enabled) return {};
  bool some_go = false;
  for (const auto& device : config.devices) {
    if (!device_enabled(device)) continue;
    if (std::find(going.begin(), going.end(), device.id) == going.end()) return {};
    some_go = true;
  }
  if (!some_go) return {};
  return confirm(shell,
                 fmt::format("this would {} the last fence device while stonith-enabled=true: "
                             "nothing could be started any more",
                             verb),
                 going.front());
}

Outcome<Exit> delete_objects(Shell& shell, const Invocation& call, Wanted wanted) {
  auto view = shell.view();
  if (!view) return tl::unexpected(view.error());
  const ClusterConfig config = (*view)->effective;
  auto ids = present(config, call, wanted);
  if (!ids) return tl::unexpected(ids.error());
  if (ids->empty()) return unchanged(shell);
  std::vector<ConfigEdit> edits{DeleteObjects{*ids, call.has("if-exists")}};
  const std::vector<ConfigEdit> stops = stop_edits(**view, *ids);
  if (wanted != Wanted::device && !call.has("no-stop") && !stops.empty()) {
    auto rest = apply_edits(config, edits, true);
    if (!rest) return failure(to_failure(rest.error()));
    Change stopping{.body = stops, .based_on = (*view)->committed.position, .then = std::move(*rest)};
    for (const auto& id : *ids) std::ranges::copy(primitives_of(config, id), std::back_inserter(stopping.goal.ids));
    if (call.has("dry-run")) return submit(shell, call, std::move(stopping));
    if (auto safe = check_safe(shell, call, stopping); !safe) return tl::unexpected(safe.error());
  }
  if (call.has("dry-run")) return submit(shell, call, {.body = std::move(edits)});
  if (wanted == Wanted::device) {
    if (auto good = check_last_device(shell, config, *ids, "delete"); !good) return tl::unexpected(good.error());
    return submit(shell, call, {.body = std::move(edits)});
  }
  warn_of_unconfirmed_stops(shell, **view, *ids);
  if (!call.has("no-stop")) {
    std::optional<ConfigPosition> any;
    auto stopped = stop_first(shell, call, *ids, any);
    if (!stopped) return stopped;
    if (*stopped != Exit::ok) return stopped;
  }
  auto reply = send_change(shell, call, std::move(edits), false);
  if (!reply) return tl::unexpected(reply.error());
  if (shell.format == Format::json) {
    shell.out(result_json({.changed = !reply->error, .dry_run = false, .reply = *reply}));
  }
  return Exit::ok;
}

}  // namespace duet::cli
