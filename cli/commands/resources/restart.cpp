// SPDX-License-Identifier: Apache-2.0
// resource restart.

#include <algorithm>

#include "cli/change/commit/removal.hpp"
#include "cli/change/commit/temporary_stop.hpp"
#include "cli/change/waiting/services.hpp"
#include "cli/change/waiting/wait.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/render/result_json.hpp"
#include "cli/words/lookup.hpp"
#include "core/base/format.hpp"
#include "core/model/config/members.hpp"
#include "core/model/options/options.hpp"

namespace duet::cli {

namespace {

/// For `restart ID NODE`, the resource must run on NODE. Returns NODE if another clone instance is to keep running.
Outcome<std::optional<NodeId>> instance_to_restart(const ClusterView& view, const std::vector<std::string>& args) {
  if (args.size() < 2) return std::optional<NodeId>{};
  auto node = DUET_TRY(find_node(view.effective, args[1]));
  const auto nodes = active_nodes(view, primitives_of(view.effective, args[0]));
  if (std::ranges::contains(nodes, node)) {
    const bool has_other_instance = nodes.size() > 1 && view.effective.clone_around(args[0]) != nullptr;
    return has_other_instance ? std::optional{node} : std::nullopt;
  }
  return failure({.code = Exit::failed,
                  .what = formatted("{} is not running on {}", args[0], args[1]),
                  .fix = formatted("duet resource restart {}", args[0]),
                  .subject = args[0]});
}

Outcome<void> check_enabled(const ClusterConfig& config, const ObjectId& id, std::string_view complaint) {
  for (const auto& member : primitives_of(config, id)) {
    if (!resource_options(config, *config.primitive(member)).stopped) continue;
    return failure({.code = Exit::failed,
                    .what = formatted("{} {}", member, complaint),
                    .fix = formatted("duet resource enable {}", member),
                    .subject = member});
  }
  return {};
}

/// A restart also succeeds if the start fails and the other node takes over, which may leave no failover.
void warn_of_new_failures(Shell& shell, const ClusterState& before, const std::vector<ObjectId>& ids) {
  const auto view = shell.view();
  if (!view) return;
  for (const ObjectId& id : ids) {
    for (const Node& node : (*view)->effective.nodes) {
      const ResourceOnNode* then = before.find(id, node.id);
      const ResourceOnNode* now = (*view)->state.find(id, node.id);
      if (then != nullptr && now != nullptr && now->fail_count() > then->fail_count())
        shell.warn(formatted("{} has failed on {} during the restart", id, node.name), "duet why " + id);
    }
  }
}

}  // namespace

Outcome<Exit> resource_restart(Shell& shell, const Invocation& call) {
  auto view = shell.view();
  DUET_TRY(view);
  const ClusterConfig& config = (*view)->effective;
  const std::string& id = call.args[0];
  DUET_TRY(need(config, id, Wanted::resource));
  const auto only_on = DUET_TRY(instance_to_restart(**view, call.args));
  DUET_TRY(check_enabled(config, id, "is disabled"));
  Change stopping = disabling(shell, **view, {id}, only_on);
  stopping.then = config;
  DUET_TRY(only_on ? Outcome<void>{} : check_that_they_stop(**view, stopping, Staying::none));
  const auto approval = DUET_TRY(approve(shell, call, stopping));
  if (call.has("dry-run")) return show_preview(shell, call, approval);
  const ClusterView& before = approval.before;
  const Duration limit = approval.wait_limit;
  std::optional<TemporaryStop> pause{std::in_place, shell, call, before, std::vector{id}, only_on};
  if (const auto stopped = pause->stop(stopping.based_on); !stopped) return pause->give_up(stopped.error());
  const auto started = pause->resume();
  pause.reset();
  DUET_TRY(started);
  shell.forget_view();
  view = shell.view();
  DUET_TRY(view);
  DUET_TRY(check_enabled((*view)->effective, id, "was disabled during the restart and stays stopped"));
  auto up = wait_for(shell, {.ids = stopping.goal.ids, .named = id, .target = only_on}, limit);
  if (up && *up == Exit::ok) {
    DUET_TRY(call.has("wait") ? await_services(shell, call, before, approval.outlook, limit) : Outcome<void>{});
    warn_of_new_failures(shell, before.state, stopping.goal.ids);
    shell.out(shell.format == Format::json ? result_json({.changed = true, .dry_run = false, .reply = *started})
                                           : formatted("{} successfully restarted\n", id));
  }
  return up;
}

}  // namespace duet::cli
