// SPDX-License-Identifier: Apache-2.0
// See temporary_stop.hpp.
#include "cli/change/commit/temporary_stop.hpp"

#include <algorithm>
#include <iterator>

#include "cli/change/waiting/wait.hpp"
#include "cli/shell/waiting.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/admin/admin.hpp"
#include "core/base/format.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/temporary_stop.hpp"
#include "core/model/options/option_names.hpp"

namespace duet::cli {

namespace {

constexpr Duration resume_patience = 30s;  // for a restart of duetd, or the fencing of the other node

/// The resource's own target-role: empty if unset, nullopt if there is no such resource.
std::optional<std::string> own_target_role(const ClusterConfig& config, const ObjectId& id) {
  const Attributes* meta = own_meta(config, id);
  if (meta == nullptr) return std::nullopt;
  return meta->contains(target_role_name) ? meta->at(target_role_name) : "";
}

/// If another command has already stopped the resource, the role to restore is the one in that command's record.
StopOwner stop_owner(const ClusterView& view, const ObjectId& id, std::uint32_t pid) {
  StopOwner owner{view.self, RecordAuthor::of(view.self, view.state.node(view.self).incarnation.boot).boot, pid,
                  own_target_role(view.effective, id).value_or("")};
  for (const auto& [stopped, earlier] : temporary_stops(view.effective)) {
    if (stopped == id && owner.role_before == temporarily_stopped) owner.role_before = earlier.role_before;
  }
  return owner;
}

/// The ban has a lifetime, so that it also ends where the cluster cannot commit its removal.
LocationConstraint temporary_ban(const ClusterConfig& config, const ObjectId& id, NodeId node) {
  return {ban_id(id, config.node_name(node)) + temporary_ban_suffix, id, node, Score::minus_infinity(), 61min};
}

}  // namespace

Change disabling(Shell& shell, const ClusterView& view, const std::vector<ObjectId>& ids,
                 std::optional<NodeId> only_on) {
  Goal goal{.named = join(ids, "', '"), .stopped = !only_on};
  if (only_on) goal.leave = {*only_on};
  std::vector<ConfigEdit> edits;
  for (const ObjectId& id : ids) {
    std::ranges::copy(primitives_of(view.effective, id), std::back_inserter(goal.ids));
    Attributes meta{{temporary_stop_name, stop_owner(view, id, shell.machine().pid).text()}};
    if (only_on) {
      edits.emplace_back(AddLocation{temporary_ban(view.effective, id, *only_on)});
    } else if (own_target_role(view.effective, id) == "Stopped") {
      meta = {{target_role_name, "Stopped"}};
    } else {
      meta.emplace(target_role_name, temporarily_stopped);
    }
    edits.emplace_back(UpdateResource{id, {}, std::move(meta), {}});
  }
  // based_on rules out an emergency change, with which a lone node could stop the service but not start it again.
  return {.body = std::move(edits), .goal = std::move(goal), .based_on = view.committed.position, .reviewed = true};
}

TemporaryStop::TemporaryStop(Shell& shell, const Invocation& call, const ClusterView& view,
                             const std::vector<ObjectId>& ids, std::optional<NodeId> only_on)
    : shell_{shell},
      call_{call},
      before_{view.effective},
      ids_{ids},
      disabling_{disabling(shell, view, ids, only_on)} {}

Outcome<ConfigPosition> TemporaryStop::stop(const std::optional<ConfigPosition>& based_on) {
  const auto limit = DUET_TRY(wait_limit(call_));
  const auto reply = send_change(shell_, call_, disabling_.body, false, {}, based_on);
  if (!reply && reply.error().code == Exit::unknown_result) certainty_ = "may be";
  if (!reply) return std::unexpected(reply.error());
  if (!reply->error) certainty_ = "is";
  const auto stopped = wait_for(shell_, disabling_.goal, limit);
  shell_.end_live();
  DUET_TRY(stopped);
  if (HeldInterrupt::came()) return failure({.code = Exit::interrupted, .what = "interrupted", .fix = "duet status"});
  return reply->error ? *disabling_.based_on : reply->position;
}

Outcome<AdminReply> TemporaryStop::take_back() {
  shell_.forget_view();
  const auto view = DUET_TRY(shell_.view());
  return send_change(shell_, call_, end_of_temporary_stops(view->effective, ids_), false);
}

Outcome<AdminReply> TemporaryStop::resume() {
  Outcome<AdminReply> reply;
  for (Waiting wait{shell_, resume_patience, 1s}; wait.again() && !(reply = take_back());)
    shell_.live(formatted("enabling {} again: {}", join(ids_, ", "), reply.error().what));
  shell_.end_live();
  if (reply) return reply;
  for (const ObjectId& id : ids_) {
    if (own_target_role(before_, id) == "Stopped") continue;
    reply.error().detail.push_back(
        formatted("{0} {1} disabled now, until the cluster can commit its start. Or run: duet resource {2} {0}", id,
                  certainty_, disabling_.goal.stopped ? "enable" : "clear"));
  }
  return reply;
}

std::unexpected<Failure> TemporaryStop::give_up(Failure why) {
  if (certainty_.empty()) return failure(std::move(why));
  auto resumed = resume();
  if (!resumed) {  // report this failure first: it matters more than the original one
    resumed.error().detail.push_back("Before that: " + why.what);
    if (why.code == Exit::unknown_result) resumed.error().code = why.code;
    return std::unexpected(resumed.error());
  }
  if (why.code == Exit::timeout) why.fix = "repeat the command with a longer --wait";
  if (!resumed->error) why.detail.emplace_back("What this command had disabled is enabled again.");
  return failure(std::move(why));
}

}  // namespace duet::cli
