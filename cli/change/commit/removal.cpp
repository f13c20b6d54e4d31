// SPDX-License-Identifier: Apache-2.0
// See removal.hpp.
#include "cli/change/commit/removal.hpp"

#include <algorithm>
#include <iterator>

#include "cli/change/commit/temporary_stop.hpp"
#include "cli/shell/interrupt.hpp"
#include "cli/shell/waiting.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/admin/admin.hpp"
#include "core/base/format.hpp"
#include "core/health/serving.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/ties.hpp"
#include "core/policy/failure.hpp"

namespace duet::cli {

namespace {

constexpr Duration probe_patience = 2min;  // more than the 100 s that a unit's probe may take by default
constexpr int removal_attempts = 10;

/// The command that frees `id`, or a resource that has to stop before it; empty if they are all managed.
std::string command_to_let_stop(const ClusterView& view, const ObjectId& id) {
  std::string command = command_to_manage(view, outermost(view.effective, id));
  for (const ObjectId& earlier : stopping_before(view.effective, id)) {
    if (command.empty() && may_run(view, {earlier})) command = command_to_manage(view, earlier);
  }
  return command;
}

/// Returns the configuration after the change.
Outcome<ClusterConfig> check_removal(Shell& shell, const Invocation& call, const ClusterView& view,
                                     const Change& change, const Change& stopping) {
  const auto& edits = std::get<std::vector<ConfigEdit>>(change.body);
  auto after = apply_edits(view.effective, edits, true);
  if (!after) return failure(to_failure(after.error()));
  if (!change.reviewed) {
    DUET_TRY(review_result(shell, call, view, *after));
  }
  AdminRequest request;
  request.command = call.typed;
  request.dry_run = request.stops_first = true;
  request.based_on = stopping.based_on;
  request.body = edits;
  const auto reply = DUET_TRY(shell.change(std::move(request)));
  if (reply.error) return failure(to_failure(*reply.error));
  DUET_TRY(check_that_they_stop(view, stopping, Staying::none));
  return std::move(*after);
}

/// Whether duetd may have refused a deletion only because it has gone on with these resources since the shell's view,
/// as with the probes and the start of a new one. Renews that view.
bool was_overtaken(Shell& shell, const Failure& refusal, const std::vector<ObjectId>& primitives) {
  const auto old = shell.view();
  if (!old || refusal.code != Exit::failed || shell.is_file()) return false;
  const ClusterView before = **old;
  const auto now = shell.refresh(Duration{0});
  if (!now || (*now)->committed.position != before.committed.position) return false;
  return std::ranges::any_of(primitives, [&](const ObjectId& id) {
    const auto state = (*now)->state.resources.find(id);
    const auto earlier = before.state.resources.find(id);
    return state != (*now)->state.resources.end() &&
           (earlier == before.state.resources.end() || earlier->second.on != state->second.on);
  });
}

/// A disabled resource counts as stopped while it is still being probed, but duetd does not delete it then.
void await_probes(Shell& shell, const std::vector<ObjectId>& primitives) {
  const auto is_probing = [&](const ClusterView& view) {
    return std::ranges::any_of(primitives, [&](const ObjectId& id) {
      return std::ranges::any_of(view.effective.nodes, [&](const Node& node) {
        const ResourceOnNode* on = view.state.find(id, node.id);
        return on != nullptr && on->pending && on->pending->action == Action::probe;
      });
    });
  };
  auto view = shell.view();
  for (Waiting wait{shell, probe_patience}; view && is_probing(**view) && !HeldInterrupt::came() && wait.again();)
    view = shell.refresh(1s);
}

Outcome<AdminReply> stop_and_commit(Shell& shell, const Invocation& call, const ClusterView& view, const Change& change,
                                    const std::vector<ObjectId>& going, const std::vector<ObjectId>& running) {
  TemporaryStop pause{shell, call, view, going};
  const auto stopped = pause.stop(change.based_on);
  // Print the whole line after the wait, so that progress output cannot land in the middle of it.
  if (shell.format != Format::json)
    shell.out(formatted("Attempting to stop: {}... {}\n", join(running, " "), stopped ? "Stopped" : "Failed"));
  if (!stopped) return pause.give_up(stopped.error());
  std::vector<ObjectId> primitives;
  for (const ObjectId& id : going) std::ranges::copy(primitives_of(view.effective, id), std::back_inserter(primitives));
  for (int attempt = 1;; ++attempt) {
    await_probes(shell, primitives);
    auto reply =
        send_change(shell, call, change.body, false, {}, change.based_on ? std::optional{*stopped} : std::nullopt);
    if (reply) return reply;
    if (attempt == removal_attempts || !was_overtaken(shell, reply.error(), primitives))
      return pause.give_up(reply.error());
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

Outcome<void> check_that_they_stop(const ClusterView& now, const Change& stopping, Staying staying) {
  const auto is_in_flux = [](const auto& node) {
    return node.second.unclean || node.second.membership == Membership::present;
  };
  if (std::ranges::any_of(now.state.nodes, is_in_flux)) return {};
  const Outlook outlook = foresee(now, {.edits = std::get<std::vector<ConfigEdit>>(stopping.body)});
  if (!outlook.settled) return {};
  const ClusterView& view = outlook.end;
  const bool one_stays = staying == Staying::one_instance;
  for (const ObjectId& id : stopping.goal.ids) {
    // Beside an instance that it may not stop, the cluster would stop the other one, even if that one serves.
    const bool stops =
        one_stays ? active_nodes(view, {id}).size() < 2 && command_to_manage(view, id).empty() : !may_run(view, {id});
    if (stops) continue;
    const std::string manage = command_to_let_stop(view, id);
    return failure({.what = formatted("{}resource '{}' would not stop, so nothing was changed",
                                      one_stays ? "the second instance of " : "", id),
                    .why = "it is unmanaged, in maintenance or blocked, or waits for a resource that is",
                    .fix = manage.empty() ? "duet why " + id : manage + "; then repeat this command",
                    .subject = id});
  }
  return {};
}

std::vector<ConfigEdit> one_instance_of(const Clone& clone) {
  return {UpdateResource{clone.id, {}, {{"clone-max", "1"}}, {}}};
}

Outcome<Exit> submit_removal(Shell& shell, const Invocation& call, const Change& change,
                             const std::vector<ObjectId>& going) {
  auto view = shell.view();
  DUET_TRY(view);
  const std::vector<ObjectId> primitives = disabling(shell, **view, going).goal.ids;
  for (int attempt = 1; !may_run(**view, primitives); ++attempt) {
    auto done = submit(shell, call, change);
    if (done || primitives.empty() || attempt == removal_attempts || !was_overtaken(shell, done.error(), primitives))
      return done;
    if (view = shell.view(); !view) return done;
  }
  Change stopping = disabling(shell, **view, going);
  std::vector<ObjectId> running = primitives;
  std::erase_if(running, [&](const ObjectId& id) { return !may_run(**view, {id}); });
  stopping.then = DUET_TRY(check_removal(shell, call, **view, change, stopping));
  stopping.asks = change.asks;
  stopping.questions = change.questions;
  if (change.based_on) stopping.goal = {};  // a whole configuration names no resource
  const auto approval = DUET_TRY(approve(shell, call, stopping));
  if (call.has("dry-run")) return show_preview(shell, call, approval);
  const auto reply = DUET_TRY(stop_and_commit(shell, call, approval.before, change, going, running));
  return conclude(shell, call, change, approval, reply);
}

}  // namespace duet::cli
