// SPDX-License-Identifier: Apache-2.0
// See sbd_check.hpp.
#include "cli/change/sbd_check.hpp"

#include "core/base/escape.hpp"
#include "core/sbd/judgement.hpp"
#include "core/sbd/margin.hpp"

namespace duet::cli {

namespace {

std::string sbd_flaw_under(const ClusterConfig& config, const Node& node, const SbdReport& report) {
  return sbd::is_relied_on(config) ? sbd::flaw(config, node, report) : "";
}

}  // namespace

Outcome<void> check_sbd_change(Shell& shell, const Invocation& call, const ClusterView& view,
                               const ClusterConfig& after) {
  if (call.has("no-proof") || shell.is_file()) return {};
  for (const Node& node : after.nodes) {
    const NodeState& state = view.state.node(node.id);
    const bool has_told = state.membership == Membership::joined && !state.awaits_unfencing &&
                          (node.id == view.self || view.state.allows(Feature::fitness));
    if (!state.fitness.sbd && !has_told) continue;
    const SbdReport report = state.fitness.sbd.value_or(SbdReport{});
    const std::string why = sbd_flaw_under(after, node, report);
    if (why.empty() && sbd::is_relied_on(after) && !sbd::is_relied_on(view.effective)) {
      if (const auto warning = sbd::margin_warning(report); !warning.empty()) shell.warn(warning, sbd::margin_fix);
    }
    if (why.empty() || why == sbd_flaw_under(view.effective, node, report)) continue;
    const std::string text = escape_line(impairment_text(node.name, {Ability::use_sbd, why}), 400);
    if (!shell.force) {
      return failure({.what = text,
                      .why = "fence_sbd could not fence that node, which would therefore start no resource",
                      .fix = "see 'duet stonith sbd status' and /usr/share/doc/duet/sbd.md; to go on anyway: --force",
                      .subject = node.name});
    }
    shell.warn(text);
  }
  return {};
}

}  // namespace duet::cli
