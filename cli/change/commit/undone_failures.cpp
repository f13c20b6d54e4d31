// SPDX-License-Identifier: Apache-2.0
// See undone_failures.hpp.
#include "cli/change/commit/undone_failures.hpp"

#include <algorithm>

#include "cli/change/change.hpp"
#include "core/base/format.hpp"
#include "core/health/status_parts.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/options/service_check.hpp"
#include "core/policy/failure.hpp"

namespace duet::cli {

namespace {

constexpr Duration old_start_patience = 25s;  // the default timeout of a start, and a little more

/// Whether the commit changed how the resource runs or is watched, or changed something that it depends on.
bool redefines(const ClusterConfig& before, const ClusterConfig& after, const ObjectId& id) {
  const Primitive* was = before.primitive(id);
  const Primitive* is = after.primitive(id);
  if (was == nullptr || is == nullptr) return was != is;
  const std::set<ObjectId> related = related_primitives(before, {id});
  const auto differs = [&](const ObjectId& other) {
    return before.primitive(other)->parameters != after.primitive(other)->parameters;
  };
  return was->operations != is->operations || before.operation_defaults != after.operation_defaults ||
         check_settings(was->meta) != check_settings(is->meta) ||
         (before.clone_around(id) == nullptr) != (after.clone_around(id) == nullptr) ||
         related != related_primitives(after, {id}) || std::ranges::any_of(related, differs);
}

/// A commit that only places a resource can make its start fail, but not its monitor.
bool is_caused_by(std::span<const HistoryItem> commits, const ObjectId& id, const FailureRecord& failed) {
  for (std::size_t i = 1; i < commits.size() && commits[i].unix_ms <= failed.last.unix_ms; ++i) {
    if (redefines(commits[i - 1].config, commits[i].config, id)) return true;
    if (!acquires(failed.action)) continue;
    const auto affected = affected_primitives(commits[i - 1].config, commits[i].config);
    if (!affected || affected->contains(id)) return true;
  }
  return false;
}

bool needs_a_person(const ClusterView& view, const Primitive& primitive, NodeId node) {
  return std::ranges::any_of(view.state.resources.at(primitive.id).on, [&](const auto& place) {
    const ResourceOnNode& on = place.second;
    const auto rule = worst_on_fail(view.effective, primitive, on);
    return on.stop_failed || std::ranges::contains(on.failures, Action::stop, &FailureRecord::action) ||
           rule == OnFail::block || rule == OnFail::fence || (place.first == node && on.caused_fencing);
  });
}

/// A start that was ordered with the undone configuration may fail after the rollback.
bool has_old_start(const ClusterView& before, const ClusterView& now) {
  for (const auto& [id, resource] : before.state.resources) {
    for (const auto& [node, was] : resource.on) {
      const ResourceOnNode* on = now.state.find(id, node);
      if (was.pending && acquires(was.pending->action) && on != nullptr && on->pending == was.pending) return true;
    }
  }
  return false;
}

}  // namespace

Outcome<void> clear_undone_failures(Shell& shell, const Invocation& call, const ClusterView& before,
                                    std::span<const HistoryItem> commits) {
  const Instant deadline = shell.machine().now() + old_start_patience;
  auto view = shell.refresh(Duration{0});
  while (view && has_old_start(before, **view) && shell.machine().now() < deadline) view = shell.refresh(1s);
  DUET_TRY(view);
  shell.confirm_within.reset();  // that is for the commit, which is made
  const ClusterConfig& config = (*view)->effective;
  auto blocked = plan_of(before).blocked;
  blocked.merge(plan_of(**view).blocked);
  for (const Primitive& primitive : config.primitives) {
    const ObjectId& id = primitive.id;
    for (const Node& node : config.nodes) {
      const ResourceOnNode* on = (*view)->state.find(id, node.id);
      const auto is_caused = [&](const FailureRecord& failed) { return is_caused_by(commits, id, failed); };
      if (on == nullptr || std::ranges::none_of(on->failures, is_caused)) continue;
      if (blocked.contains(id) || needs_a_person(**view, primitive, node.id)) {
        shell.warn(formatted("the failure of {} on {} stays until you clean it up", id, node.name), "duet why " + id);
        continue;
      }
      DUET_TRY(send_change(shell, call, ClusterAction{CleanupResource{id, node.id, false, true}}, false));
      shell.note(formatted("Cleaned up {} on {}\n", id, node.name));
    }
  }
  return {};
}

}  // namespace duet::cli
