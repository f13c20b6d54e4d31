// SPDX-License-Identifier: Apache-2.0
// See sbd_check.hpp.
#include "cli/change/checks/sbd_check.hpp"

#include "cli/shell/waiting.hpp"
#include "core/base/escape.hpp"
#include "core/sbd/judgement.hpp"

namespace duet::cli {

namespace {

constexpr Duration sbd_report_patience = 10s;

/// Returns the node's report on its sbd daemon, or an empty report at `deadline`. duet-execd reads sbd's disks first,
/// so the report can arrive seconds after the node has joined the cluster.
SbdReport await_sbd_report(Shell& shell, const Node& node, Instant deadline) {
  for (Waiting wait{shell, deadline - shell.machine().now(), 250ms}; wait.again();) {
    const auto view = shell.fetch_view();
    if (!view) break;
    if (const auto& report = view->state.node(node.id).fitness.sbd) return *report;
  }
  return {};
}

}  // namespace

Objections check_sbd_change(Shell& shell, const Invocation& call, const ClusterView& view, const ClusterConfig& after) {
  if (is_skipped(call, Check::sbd) || is_skipped(call, Check::proof) || shell.is_file() || !sbd::is_relied_on(after))
    return {};
  const bool begins_to_rely = !sbd::is_relied_on(view.effective);
  const Instant deadline = begins_to_rely ? shell.machine().now() + sbd_report_patience : Instant{};
  Objections found;
  for (const Node& node : after.nodes) {
    const NodeState& state = view.state.node(node.id);
    const bool has_told = state.membership == Membership::joined && !state.awaits_unfencing;
    if (!state.fitness.sbd && !has_told) continue;
    const SbdReport report = state.fitness.sbd ? *state.fitness.sbd : await_sbd_report(shell, node, deadline);
    const std::string why = sbd::flaw(after, node, report);
    if (why.empty() || (!begins_to_rely && why == sbd::flaw(view.effective, node, report))) continue;
    found.flaw(
        Check::sbd,
        {.what = escape_line(impairment_text(node.name, {Ability::use_sbd, why}), 400),
         .why = "fence_sbd could not fence that node, which would therefore start no resource",
         .fix = "see 'duet stonith sbd status' and /usr/share/doc/duet/reference/sbd.md; to go on anyway: --force",
         .subject = node.name});
  }
  return found;
}

}  // namespace duet::cli
