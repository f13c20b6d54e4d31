// SPDX-License-Identifier: Apache-2.0
// See inherited_sbd.hpp.
#include "cli/commands/pacemaker/inherited_sbd.hpp"

#include "cli/commands/cluster/administer.hpp"
#include "cli/shell/waiting.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/codec/exec_codec.hpp"
#include "core/sbd/judgement.hpp"

namespace duet::cli {

namespace {

/// The request may have just started duet-execd, whose disk reads time out after 5 s.
constexpr Duration inherited_sbd_timeout = 15s;

Outcome<SbdReport> running_sbd(Shell& shell, const std::string& node) {
  for (Waiting wait{shell, inherited_sbd_timeout, 500ms}; wait.again();) {
    const auto result = DUET_TRY(order(shell, ControlSbdOn{node, {SbdVerb::report}}));
    const auto reply = decode_exec_reply(as_bytes(result.answer));
    if (!reply) return failure(to_failure(reply.error()));
    if (const auto* fitness = std::get_if<Fitness>(&*reply); fitness != nullptr && fitness->sbd) return *fitness->sbd;
  }
  return failure({.code = Exit::timeout,
                  .what = formatted("{} does not report on its sbd", node),
                  .fix = formatted("on {}: journalctl -u duet-execd", node)});
}

}  // namespace

Outcome<void> judge_inherited_sbd(const ClusterConfig& config, const std::map<NodeId, SbdReport>& reports) {
  for (const Node& node : config.nodes) {
    const SbdReport& report = reports.at(node.id);
    if (const auto lost = sbd::lost_disks(report); lost && !lost->imminent) {
      return failure({.what = formatted("{} would reset when Pacemaker stops", node.name),
                      .why = "without Pacemaker, sbd needs most of its disks: " + escape_line(lost->why, 600),
                      .fix = "repair the disks first",
                      .subject = node.name});
    }
    if (!sbd::is_relied_on(config)) continue;
    std::string why = sbd::flaw(config, node, report);
    if (why.empty() && sbd::watch_different_disks(reports.at(config.nodes.front().id), report)) {
      why = "the nodes watch different disks";
    }
    if (why.empty()) continue;
    return failure({.what = escape_line(impairment_text(node.name, {Ability::use_sbd, why}), 400),
                    .why = "duet would neither start a resource on that node nor fence it through sbd",
                    .fix = "change that under Pacemaker first; see /usr/share/doc/duet/reference/sbd.md",
                    .subject = node.name});
  }
  return {};
}

Outcome<void> check_inherited_sbd(Shell& shell, const ClusterConfig& config) {
  // sbd without a device has been refused already, by have-watchdog.
  if (!sbd::is_configured(config)) return {};
  std::map<NodeId, SbdReport> reports;
  for (const Node& node : config.nodes) {
    auto report = DUET_TRY(running_sbd(shell, node.name));
    if (const auto lost = sbd::lost_disks(report); lost && lost->imminent) {
      shell.warn(escape_line(impairment_text(node.name, *lost), 400));
    }
    reports[node.id] = std::move(report);
  }
  return judge_inherited_sbd(config, reports);
}

}  // namespace duet::cli
