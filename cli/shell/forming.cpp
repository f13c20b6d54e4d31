// SPDX-License-Identifier: Apache-2.0
// See forming.hpp.
#include "cli/shell/forming.hpp"

#include <algorithm>
#include <utility>

#include "cli/shell/waiting.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/setup/corosync_format.hpp"

namespace duet::cli {

namespace {

/// Two started nodes find each other within about 2 s. The rest is for slow machines, and for a playbook that starts
/// its hosts in parallel. An emergency change on a node that has started alone is delayed by as much.
constexpr Duration forming_limit = 15s;
constexpr Duration forming_silence = 2s;  ///< a shorter wait is not worth a note

bool is_expected_to_join(const ClusterView& view, NodeId id) {
  const NodeState& node = view.state.node(id);
  if (node.membership == Membership::joined || node.fitness.lacks(Ability::join)) return false;
  if (id == view.self) return true;
  if (view.state.solo) return false;
  const auto fencing = std::ranges::find(view.fencing, id, &FencingProgress::target);
  if (fencing != view.fencing.end()) return fencing->cause == CauseKind::startup && fencing->attempts == 0;
  // A peer that has not been heard since the start counts as unclean too, even once corosync has found it.
  return !node.unclean || node.in_corosync || view.heartbeats_heard_ms == 0;
}

}  // namespace

std::optional<Error> why_no_cluster(const Machine& machine) {
  const auto conf = machine.corosync_conf();
  if (!conf && conf.error().code != Exit::not_found) return std::nullopt;
  const auto member =
      setup::check_in_cluster("this node", conf ? std::optional<std::string_view>{*conf} : std::nullopt);
  return member ? std::nullopt : std::optional{member.error()};
}

bool is_forming(const ClusterView& view) {
  if (view.state.fork) return false;
  return std::ranges::contains(view.warnings, Code::duetd_waiting, &Finding::code) ||
         std::ranges::any_of(view.effective.nodes,
                             [&](const Node& node) { return is_expected_to_join(view, node.id); });
}

void await_forming(Shell& shell, ClusterView view) {
  bool is_noted = false;
  for (Waiting wait{shell, forming_limit}; is_forming(view) && wait.again();) {
    if (forming_limit - wait.left() >= forming_silence && !std::exchange(is_noted, true)) {
      shell.note(formatted("Waiting up to {} for both nodes to join...\n", format_duration(forming_limit)));
    }
    const auto wait_ms = static_cast<std::uint32_t>(std::min<Duration>(1s, wait.left()) / 1ms);
    auto next = shell.fetch_view({view.generation, wait_ms});
    if (!next) return;
    view = std::move(*next);
  }
}

}  // namespace duet::cli
