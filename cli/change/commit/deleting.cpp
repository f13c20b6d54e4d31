// SPDX-License-Identifier: Apache-2.0
// Deleting: stop, wait, remove. A resource that would vanish from the configuration while it runs could not be stopped
// any more, so a resource that does not stop is not deleted.
#include "cli/change/commit/deleting.hpp"

#include <algorithm>
#include <iterator>

#include "cli/change/commit/removal.hpp"
#include "cli/change/commit/set_gaps.hpp"
#include "cli/words/words.hpp"
#include "core/admin/admin.hpp"
#include "core/base/format.hpp"
#include "core/model/config/members.hpp"
#include "core/policy/failure.hpp"

namespace duet::cli {

namespace {

/// The named ids that are there; without --if-exists one that is not there is an error.
Outcome<std::vector<std::string>> present(const ClusterConfig& config, const Invocation& call, Wanted wanted) {
  std::vector<std::string> ids;
  for (const auto& id : call.args) {
    auto found = need(config, id, wanted);
    if (!found && call.has("if-exists")) continue;
    DUET_TRY(found);
    if (!std::ranges::contains(ids, id)) ids.push_back(id);
  }
  return ids;
}

void warn_of_unconfirmed_stops(Shell& shell, const ClusterView& view, const std::vector<std::string>& ids) {
  for (const auto& [id, resource] : view.state.resources) {
    const bool goes = std::ranges::any_of(ids, [&, &name = id](const std::string& one) {
      return std::ranges::contains(primitives_of(view.effective, one), name);
    });
    for (const auto& [node, on] : resource.on) {
      if (!goes || !is_misconfigured(resource, on)) continue;
      shell.warn(formatted("{} never started, but its agent cannot confirm that it is stopped on {}: check that node",
                           id, view.effective.node_name(node)));
    }
  }
}

}  // namespace

Outcome<Exit> delete_objects(Shell& shell, const Invocation& call, Wanted wanted) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig config = view->effective;
  auto ids = DUET_TRY(present(config, call, wanted));
  if (ids.empty()) return unchanged_config(shell, call);
  std::vector<ConfigEdit> edits{DeleteObjects{ids, call.has("if-exists")}};
  if (wanted == Wanted::device) return submit(shell, call, {.body = std::move(edits), .asks = Asks::for_device});
  std::ranges::move(edits_closing_sets(config, apply_edits(config, edits, true).value_or(config)),
                    std::back_inserter(edits));
  if (edits.size() > 1) shell.note("Note: the other members of its resource sets stay tied; see duet constraint\n");
  if (!call.has("dry-run")) warn_of_unconfirmed_stops(shell, *view, ids);
  if (call.has("no-stop")) ids.clear();
  Change change{.body = std::move(edits)};
  if (std::ranges::none_of(ids, [&](const ObjectId& id) { return may_run(*view, primitives_of(config, id)); })) {
    for (const ObjectId& id : ids) change.stdout_text += formatted("Deleting Resource - {}\n", id);
  }
  return submit_removal(shell, call, change, ids);
}

}  // namespace duet::cli
