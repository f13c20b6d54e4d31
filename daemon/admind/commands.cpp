// SPDX-License-Identifier: Apache-2.0
// Which command is which function, and the small ones.
#include "daemon/admind/commands.hpp"

#include "daemon/admind/corosync_transition.hpp"
#include "daemon/admind/overloaded.hpp"
#include "daemon/admind/patience.hpp"
#include "daemon/admind/roll_out.hpp"
#include "daemon/admind/time_limits.hpp"
#include "platform/corosync/control.hpp"

namespace duet::admind {
namespace {

/// One question to the corosync of this machine.
template <class Call>
SetupResult ask_corosync(Call call) {
  const std::optional<Result<void>> done = call_within(question_limit, call);
  if (!done) {
    return failed({Errc::timeout, "corosync does not answer", "", "journalctl -u corosync; duet cluster kill"});
  }
  return *done ? SetupResult{} : failed(done->error());
}

SetupResult reload_own_file(const Tools& tools) {
  const auto good = check_reloadable(tools.nodes);
  return good ? ask_corosync(corosync::reload_configuration) : failed(good.error());
}

SetupResult ask_duetd_on(const Tools& tools, const AskDuetdOn& wanted) {
  auto answer = part_of<DuetdAnswer>(tools.nodes.ask(wanted.node, wanted.ask, duetd_limit), wanted.node);
  if (!answer) return failed(answer.error());
  SetupResult result;
  result.answer = std::move(answer->answer);
  return result;
}

SetupResult control_sbd_on(const Tools& tools, const ControlSbdOn& wanted) {
  const auto file =
      part_of<FileState>(tools.nodes.ask(wanted.node, wanted.control, file_limit + question_limit), wanted.node);
  if (!file) return failed(file.error());
  SetupResult result;
  (wanted.control.verb == SbdVerb::report ? result.answer : result.text) = file->content.view();
  return result;
}

SetupResult control_reboot_on(const Tools& tools, const ControlRebootOn& wanted) {
  const Duration limit = wanted.control.verb == RebootVerb::check ? 5 * question_limit : question_limit;
  auto job = part_of<RebootJob>(tools.nodes.ask(wanted.node, wanted.control, limit), wanted.node);
  if (!job) return failed(job.error());
  SetupResult result;
  result.reboot = std::move(*job);
  return result;
}

SetupResult read_report_on(const Tools& tools, const ReadReportOn& wanted) {
  const auto part = part_of<FileState>(tools.nodes.ask(wanted.node, wanted.read, report_limit), wanted.node);
  if (!part) return failed(part.error());
  SetupResult result;
  result.answer = part->content.view();
  return result;
}

SetupResult answered_at_once() {
  return failed({Errc::invalid_argument, "this request is not a long-running command"});
}

}  // namespace

SetupResult carry_out(const Tools& tools, const SetupRequestBody& request) {
  return std::visit(Overloaded{[&](const PairHosts& wanted) { return pair_hosts(tools, wanted); },
                               [&](const ForgetHosts& wanted) { return forget_hosts(tools, wanted); },
                               [&](const SetUpCluster& wanted) { return set_up_cluster(tools, wanted); },
                               [&](const ControlNodes& wanted) { return control_nodes(tools, wanted); },
                               [&](const ChangeCorosync& wanted) { return change_corosync(tools, wanted); },
                               [&](const DistributeFenceKey& wanted) { return distribute_fence_key(tools, wanted); },
                               [&](const KeepSecret& wanted) { return keep_secret(tools, wanted); },
                               [&](const CauseFaultOn& wanted) {
                                 const auto done = tools.nodes.ask(wanted.node, wanted.fault, question_limit);
                                 return done ? SetupResult{} : failed(done.error());
                               },
                               [&](const AskDuetdOn& wanted) { return ask_duetd_on(tools, wanted); },
                               [&](const ControlSbdOn& wanted) { return control_sbd_on(tools, wanted); },
                               [&](const ControlRebootOn& wanted) { return control_reboot_on(tools, wanted); },
                               [&](const RollOutFile& wanted) { return roll_out(tools.nodes, tools.progress, wanted); },
                               [&](const ReadReportOn& wanted) { return read_report_on(tools, wanted); },
                               [&](const DescribeNodes& wanted) { return describe_nodes(tools, wanted); },
                               [&](const ReloadCorosync&) { return reload_own_file(tools); },
                               [](const UnblockQuorum&) { return ask_corosync(corosync::cancel_wait_for_all); },
                               [](const MakePairingCode&) { return answered_at_once(); },
                               [](const ListHosts&) { return answered_at_once(); }},
                    request);
}

SetupResult describe_nodes(const Tools& tools, const DescribeNodes& wanted) {
  auto names = names_or_cluster(tools.nodes, wanted.names, true);
  if (!names && names.error().code == Errc::not_found) names = std::vector{tools.nodes.self()};
  if (!names) return failed(names.error());
  SetupResult result;
  const NodeRequestBody question = DescribeNode{*names, wanted.examine};
  ask_all(tools.nodes, *names, question, limit_of(question), [&](const std::string& name, const auto& answer) {
    NodeOutcome& outcome = result.nodes.emplace_back(NodeOutcome{name, {}, {}, {}});
    if (auto facts = part_of<NodeFacts>(answer, name)) {
      outcome.facts = std::move(*facts);
    } else {
      outcome.error = facts.error();
    }
  });
  return result;
}

}  // namespace duet::admind
