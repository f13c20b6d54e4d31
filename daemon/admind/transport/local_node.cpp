// SPDX-License-Identifier: Apache-2.0
// The table of requests between nodes (SEC-TLS 5). There is nothing else that a node can ask for.
#include "daemon/admind/transport/local_node.hpp"

#include <algorithm>

#include "core/base/overload.hpp"
#include "daemon/admind/common/time_limits.hpp"
#include "daemon/admind/facts/duetd_questions.hpp"
#include "daemon/admind/facts/examination.hpp"
#include "daemon/admind/facts/facts.hpp"
#include "daemon/admind/setup/peer_supply.hpp"
#include "platform/clock/clock.hpp"
#include "platform/process/run_record.hpp"

namespace duet::admind {
namespace {

NodeAnswer done(const Result<void>& result) {
  if (!result) return std::unexpected{result.error()};
  return NodeReplyBody{};
}

template <class Part>
NodeAnswer answer_with(Result<Part> result) {
  if (!result) return std::unexpected{std::move(result.error())};
  return NodeReplyBody{std::move(*result)};
}

}  // namespace

LocalNode::LocalNode(Parts parts)
    : parts_{std::move(parts)}, jobs_{parts_.memory, {boot_now, [this](const JobList& jobs) {
                                                        return tell_duetd(parts_.duetd_socket, jobs, 2s);
                                                      }}} {}

NodeAnswer LocalNode::answer(Nodes& nodes, const NodeRequestBody& request) {
  const RequestTraits traits = node_traits(request);
  if (traits.step_of) {
    if (const auto idle = jobs_.check_step(*traits.step_of); !idle) return done(idle);
  }
  Changes& changes = parts_.changes;
  auto answer = std::visit(
      Overload{[&](const StageChange& change) { return done(changes.stage(nodes, change)); },
               [&](const SwitchChange& change) { return done(changes.switch_over(nodes, change.change)); },
               [&](const DropChange& change) { return done(changes.drop(nodes, change.change)); },
               [&](const AskChange& change) {
                 if (change.change == return_notice) {
                   parts_.supply_due(false);
                   clients_.peer_returned();
                 }
                 return NodeAnswer{changes.fate(nodes, change.change)};
               },
               [&](const ControlReboot& control) { return answer_with(reboots_.control(nodes, control)); },
               [&](const ControlJob& control) { return answer_with(jobs_.control(nodes, control)); },
               [&](const JobList& theirs) { return NodeAnswer{jobs_.exchange(theirs)}; },
               [](const PairByCode&) { return NodeAnswer{fail(Errc::refused, "this node is paired already")}; },
               [](const PairByPassword&) { return NodeAnswer{fail(Errc::refused, "this node is paired already")}; },
               [](const FetchFenceKey&) {
                 return NodeAnswer{fail(Errc::refused, "this node is not offering a fence key now")};
               },
               [&](const auto& other) { return serve(other); }},
      request);
  if (answer && traits.logged == Logged::everywhere) parts_.cluster_changed();
  return answer;
}

void LocalNode::spare() {
  spared_until_ = boot_now() + spared_for;
}

NodeAnswer LocalNode::serve(const DescribeNode& request) {
  const auto conf = DUET_TRY(parts_.machine.order(ReadFile{FileKind::corosync_conf}, file_limit));
  NodeFacts facts = describe_machine(request.names, conf, parts_.state_directory);
  if (request.examine) facts.examined = examine(*request.examine, parts_.machine);
  return facts;
}

NodeAnswer LocalNode::serve(const ForgetNode& request) {
  return done(parts_.memory.forget(request.fingerprint));
}

NodeAnswer LocalNode::serve(const ReadFile& request) {
  return answer_with(parts_.machine.order(request, file_limit));
}

NodeAnswer LocalNode::serve(const AddSecrets& request) {
  return done(secrets_.receive(request));
}

NodeAnswer LocalNode::serve(const ControlCluster& request) {
  DUET_TRY(parts_.machine.order(request, limit_of(request.verb)));
  return NodeReplyBody{};
}

NodeAnswer LocalNode::serve(const CauseFault& request) {
  if (boot_now() < spared_until_.load()) {
    return fail(Errc::busy, "a crash test has just started on the other node", "this node must stay up to take over",
                "when it has finished: duet crash-test");
  }
  DUET_TRY(parts_.machine.order(request, question_limit));
  return NodeReplyBody{};
}

NodeAnswer LocalNode::serve(const AskDuetd& request) {
  if (asks_for_farewell(request)) return answer_with(read_farewell(handover_path));
  return answer_with(ask_duetd(parts_.duetd_socket, request));
}

NodeAnswer LocalNode::serve(const ControlSbd& request) {
  return answer_with(parts_.machine.order(request, file_limit));
}

NodeAnswer LocalNode::serve(const ControlKeepalived& request) {
  return answer_with(parts_.machine.order(request, order_traits(request).limit));
}

NodeAnswer LocalNode::serve(const ShareClients& request) {
  clients_.receive(request);
  return NodeReplyBody{};
}

NodeAnswer LocalNode::serve(const RebootMachine& request) {
  if (const auto idle = reboots_.check_idle(); !idle && request.step != RebootStep::check) return done(idle);
  return answer_with(parts_.machine.order(request, order_traits(request).limit));
}

NodeAnswer LocalNode::serve(const ChangeFile& request) {
  return answer_with(parts_.machine.order(request, file_step_limit));
}

NodeAnswer LocalNode::serve(const ReadReport& request) {
  return answer_with(parts_.machine.order(request, report_limit));
}

Result<void> check_own_place(const StageChange& change, const std::string& name, const std::string& fingerprint) {
  if (change.nodes.empty()) return {};  // all keys stay
  const auto own = std::find_if(change.nodes.begin(), change.nodes.end(),
                                [&](const KnownNode& node) { return node.fingerprint == fingerprint; });
  if (own == change.nodes.end()) {
    return fail(Errc::refused, name + " does not take part in the change", "its key is not among the keys of the nodes",
                "pair the nodes again: duet cluster auth");
  }
  for (const KnownNode& node : change.nodes) {
    if (node.fingerprint == fingerprint || (node.name != own->name && !same_host(node.name, name))) continue;
    return fail(Errc::refused, name + " does not take part in the change", "another machine would get its name",
                "pair the nodes again: duet cluster auth");
  }
  return {};
}

}  // namespace duet::admind
