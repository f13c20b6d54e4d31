// SPDX-License-Identifier: Apache-2.0
// Which command is which function, and the small ones.
#include "daemon/admind/commands.hpp"

#include "core/base/overload.hpp"
#include "daemon/admind/common/new_id.hpp"
#include "daemon/admind/common/patience.hpp"
#include "daemon/admind/common/time_limits.hpp"
#include "daemon/admind/jobs/job_board.hpp"
#include "daemon/admind/jobs/roll_out.hpp"
#include "daemon/admind/setup/corosync_transition.hpp"
#include "platform/corosync/control.hpp"

namespace duet::admind {
namespace {

/// One question to the corosync of this machine.
template <class Call>
SetupResult ask_corosync(Call call) {
  const std::optional<Result<void>> done = call_within(question_limit, call);
  if (!done) {
    return failed({Errc::timeout, "corosync does not answer", "",
                   "journalctl -u corosync; as a last resort, which has this node fenced: duet cluster kill"});
  }
  return *done ? SetupResult{} : failed(done->error());
}

SetupResult reload_own_file(const Tools& tools) {
  const auto good = check_reloadable(tools.nodes);
  return good ? ask_corosync(corosync::reload_configuration) : failed(good.error());
}

/// `keep` puts the node's reply, which must be a `Reply`, into the result.
template <class Reply, class Request, class Keep>
SetupResult pass_on(Nodes& nodes, const OnNode<Request>& wanted, Keep keep) {
  const std::string node = wanted.node.empty() ? nodes.self() : wanted.node;
  auto reply = part_of<Reply>(ask_node(nodes, node, wanted.request), node);
  if (!reply) return failed(reply.error());
  SetupResult result;
  keep(result, *reply);
  return result;
}

SetupResult roll_out_as_job(const Tools& tools, const RollOutFile& wanted) {
  const auto work = [&] { return roll_out(tools.nodes, tools.progress, wanted); };
  if (wanted.dry_run) return run_within_job(tools.nodes, "", work);
  return run_as_job(tools.nodes, {PlannedJob::Kind::rollout, "roll-out of " + base_names(listed_contents(wanted))},
                    work);
}

SetupResult supply_file(const Tools& tools, const SupplyFile& file) {
  const OnNode<ChangeFile> order{file.node, {FileStep::supply, new_id(), file.name, file.content}};
  return pass_on<FileState>(tools.nodes, order, [&](auto& /*out*/, auto& state) {
    tools.progress.say({file.node, std::string{state.content.view()}});
  });
}

SetupResult control_keepalived(Nodes& nodes, const ControlKeepalivedOn& wanted) {
  SetupResult result;
  ask_all(nodes, wanted.names, wanted.request, node_traits(wanted.request).limit,
          [&](const std::string& name, const NodeAnswer& answer) {
            const auto reply = part_of<FileState>(answer, name);
            if (reply) result.answer = reply->content.view();
            result.nodes.push_back({name, reply ? std::nullopt : std::optional{on_node(name, reply.error())}, {}, {}});
          });
  result.error = sum_up(result.nodes, "could not " + node_traits(wanted.request).text);
  return result;
}

SetupResult answered_at_once() {
  return failed({Errc::invalid_argument, "this request is not a long-running command"});
}

}  // namespace

SetupResult carry_out(const Tools& tools, const SetupRequestBody& request) {
  return std::visit(
      Overload{
          [&](const PairHosts& wanted) { return pair_hosts(tools, wanted); },
          [&](const ForgetHosts& wanted) { return forget_hosts(tools, wanted); },
          [&](const SetUpCluster& wanted) { return set_up_cluster(tools, wanted); },
          [&](const ControlNodes& wanted) { return control_nodes(tools, wanted); },
          [&](const ChangeCorosync& wanted) { return change_corosync(tools, wanted); },
          [&](const DistributeFenceKey& wanted) { return distribute_fence_key(tools, wanted); },
          [&](const KeepSecret& wanted) { return keep_secret(tools, wanted); },
          [&](const CauseFaultOn& wanted) { return pass_on<std::monostate>(tools.nodes, wanted, [](auto&, auto&) {}); },
          [&](const AskDuetdOn& wanted) {
            return pass_on<DuetdAnswer>(tools.nodes, wanted, [](auto& out, auto& duetd) { out.answer = duetd.answer; });
          },
          [&](const ControlSbdOn& wanted) {
            return pass_on<FileState>(tools.nodes, wanted, [&](auto& out, auto& file) {
              (wanted.request.verb == SbdVerb::report ? out.answer : out.text) = file.content.view();
            });
          },
          [&](const ControlKeepalivedOn& wanted) { return control_keepalived(tools.nodes, wanted); },
          [&](const ControlRebootOn& wanted) {
            return pass_on<RebootJob>(tools.nodes, wanted, [](auto& out, auto& job) { out.reboot = job; });
          },
          [&](const ControlJobOn& wanted) {
            return pass_on<JobList>(tools.nodes, wanted, [](auto& out, auto& begun) {
              if (!begun.jobs.empty()) out.text = begun.jobs.front().id;
            });
          },
          [&](const RollOutFile& wanted) { return roll_out_as_job(tools, wanted); },
          [&](const SupplyFile& wanted) { return supply_file(tools, wanted); },
          [&](const ReadReportOn& wanted) {
            return pass_on<FileState>(tools.nodes, wanted,
                                      [](auto& out, auto& part) { out.answer = part.content.view(); });
          },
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
  ask_all(tools.nodes, *names, question, node_traits(question).limit, [&](const std::string& name, const auto& answer) {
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
