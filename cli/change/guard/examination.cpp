// SPDX-License-Identifier: Apache-2.0
// See examination.hpp.
#include "cli/change/guard/examination.hpp"

#include <algorithm>
#include <iterator>
#include <ranges>

#include "cli/change/checks/check_trial.hpp"
#include "cli/change/checks/start_obstacles.hpp"
#include "cli/change/checks/unworkable.hpp"
#include "cli/change/guard/guard.hpp"
#include "cli/shell/waiting.hpp"
#include "cli/words/words.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/ties.hpp"

namespace duet::cli {

namespace {

constexpr Duration found_within = 2s;  // by corosync, after `cluster start` has returned
constexpr Duration joined_within = 15s;

std::map<NodeId, std::uint32_t> readiness_rounds(const ClusterView& view) {
  std::map<NodeId, std::uint32_t> rounds;
  for (const NodeId node : view.state.joined()) {
    if (const auto& readiness = view.state.node(node).fitness.readiness) rounds.emplace(node, readiness->round);
  }
  return rounds;
}

/// A peer that was started a moment ago can take a service once it has joined.
void await_peer(Shell& shell) {
  for (Waiting wait{shell, joined_within}; wait.again();) {
    const auto view = shell.refresh(std::min(wait.left(), found_within));
    if (!view || (*view)->state.joined().size() == 2) return;
    const auto is_found = [](const auto& node) { return node.second.in_corosync; };
    if (joined_within - wait.left() >= found_within && std::ranges::count_if((*view)->state.nodes, is_found) < 2)
      return;
  }
}

/// Whether what the nodes have reported decides about a service.
bool depends_on_readiness(const ClusterView& now, const Outlook& outlook) {
  const auto takes_over = [&](const Step& step) {
    return step.action == Action::promote || (step.starts() && !serving_nodes(now, step.resource).empty());
  };
  return std::ranges::any_of(outlook.steps, takes_over) ||
         std::ranges::contains(outlook.objections, Check::readiness, &Objection::check);
}

/// The resources about which the readiness says too little: they are new or changed, or restart where they run.
std::set<ObjectId> to_examine(const ClusterView& now, const Outlook& outlook, bool is_shown) {
  const ClusterConfig& after = outlook.end.effective;
  std::vector<ObjectId> running;
  for (const Primitive& primitive : after.primitives) {
    const Primitive* was = now.effective.primitive(primitive.id);
    if (was != nullptr && !serving_nodes(now, was->id).empty()) running.push_back(was->id);
  }
  const std::set<ObjectId> at_stake = related_primitives(after, running);
  std::set<ObjectId> ids;
  for (const Step& step : outlook.steps) {
    const std::vector<NodeId> nodes = serving_nodes(now, step.resource);
    const bool moves_as_it_is = !nodes.empty() && !std::ranges::contains(nodes, step.node) &&
                                is_same_resource(now.effective, after, step.resource);
    if (step.starts() && !moves_as_it_is && (is_shown || at_stake.contains(step.resource))) ids.insert(step.resource);
  }
  // An address that does not start now, as in maintenance, is examined too. review_on_machines() leaves nic= out.
  for (const Primitive& primitive : after.primitives) {
    const auto address = address_settings(primitive);
    if (address && !is_same_resource(now.effective, after, primitive.id) &&
        (now.effective.primitive(primitive.id) != nullptr || !address->nic.empty()))
      ids.insert(primitive.id);
  }
  return ids;
}

/// An agent that also rejects the present settings, with which the resource runs, cannot judge on this node.
std::string rejection(Shell& shell, const ClusterView& now, const ClusterConfig& after, const Primitive& wanted) {
  if (now.effective.primitive(wanted.id) == nullptr) {
    const std::string complaint = agent_complaint(shell, after, wanted);
    return complaint.empty() ? ""
                             : formatted("the agent of {} rejects it on {}: {}", wanted.id, now.node_name, complaint);
  }
  const Primitive& was = *now.effective.primitive(wanted.id);
  const auto instances = [&](const ClusterConfig& config) {
    return clone_options(config, was.id).value_or(CloneOptions{.max = 0}).max;
  };
  std::vector<std::string> changes;
  for (const auto& [name, value] : wanted.parameters) {
    const auto old = was.parameters.find(name);
    if (old == was.parameters.end() || old->second != value)
      changes.push_back(is_secret(name) ? name : formatted("{}={}", name, value));
  }
  if (instances(after) > instances(now.effective)) changes.emplace_back("the clone");
  if (changes.empty() && was.parameters == wanted.parameters) return {};
  const std::string complaint = agent_complaint(shell, after, wanted);
  if (complaint.empty() || !agent_complaint(shell, now.effective, was).empty()) return {};
  return formatted("the agent of {} rejects {} on {}: {}", was.id,
                   changes.empty() ? "the change" : escape_line(join(changes, " "), 200), now.node_name, complaint);
}

/// Whether a running resource is stopped so that the new one can start before it, with nothing else to prepare its way.
bool goes_first(const ClusterView& now, const Outlook& outlook, const ObjectId& id) {
  const ClusterConfig& after = outlook.end.effective;
  const auto starts_it = [&](const Step& step) { return step.resource == id && step.starts(); };
  if (std::ranges::none_of(outlook.steps, &Step::interrupts) || std::ranges::none_of(outlook.steps, starts_it))
    return false;
  const auto runs = [&](const ObjectId& other) { return other != id && !serving_nodes(now, other).empty(); };
  return std::ranges::any_of(starting_after(after, {id}), runs) &&
         !awaiting_providers(now, after, now.self).contains(id);
}

void examine_settings(Shell& shell, const Invocation& call, const ClusterView& now, const Outlook& outlook,
                      Obstacles& obstacles, Objections& found) {
  const ClusterConfig& after = outlook.end.effective;
  for (const Primitive& wanted : after.primitives) {
    if (const auto timeout = shortened_timeout(now.effective, after, wanted, 1s)) {
      found.push_back(
          {Check::values,
           Weight::doubt,
           {.what = formatted("{} may exceed {} and fail; a failed stop has its node fenced", wanted.id, *timeout)}});
    }
    const Primitive* was = now.effective.primitive(wanted.id);
    const auto is_explained = [&](const Node& node) { return obstacles.contains({wanted.id, node.id}); };
    if (std::ranges::any_of(after.nodes, is_explained) || is_skipped(call, Check::parameters) ||
        (was == nullptr ? !shell.machine().root || !goes_first(now, outlook, wanted.id)
                        : serving_nodes(now, was->id).empty()))
      continue;
    const auto nic_of = [](const Primitive& one) { return address_settings(one).value_or(AddressSettings{}).nic; };
    if (was != nullptr && nic_of(wanted) == "lo" && nic_of(*was) != "lo") {
      found.push_back(
          {Check::parameters,
           Weight::doubt,
           {.what = formatted("with nic=lo, {} would not be announced to its clients after a move", was->id)}});
    }
    if (const std::string text = rejection(shell, now, after, wanted); !text.empty()) {
      for (const Node& node : after.nodes)
        obstacles.try_emplace({wanted.id, node.id}, Obstacle{Check::parameters, text});
    }
  }
}

bool has_only_standby_nodes(const ClusterConfig& config) {
  return std::ranges::all_of(config.nodes, [](const Node& node) { return node_options(node).standby; });
}

/// Whether one command has put all nodes in standby, and none has left it since. Two standbys of one node each give
/// the same configuration but do not ask to stop anything, so only the history tells.
bool has_asked_for_standby_of_all(Shell& shell) {
  constexpr std::uint32_t commits_of_a_maintenance = 100;
  const HistoryReply history = shell.history(commits_of_a_maintenance).value_or(HistoryReply{});
  for (const HistoryItem& commit : history.items | std::views::reverse) {
    if (!has_only_standby_nodes(commit.config)) return false;
    const std::vector<std::string> words = split_at_blanks(commit.command);
    const auto says = [&](const std::string& word) { return std::ranges::contains(words, word); };
    if (says("standby") && (says("--all") || std::ranges::all_of(commit.config.nodes, says, &Node::name))) return true;
  }
  return false;
}

}  // namespace

bool renew_readiness(Shell& shell, const Invocation& call, Duration limit) {
  auto view = shell.view();
  if (!view || !(*view)->corosync_connected) return true;
  const auto before = readiness_rounds(**view);
  if (before.size() < 2) return true;  // a node alone sends no report
  const Instant deadline = shell.machine().now() + limit;
  AdminRequest request;
  request.command = call.typed;
  request.body = ClusterAction{RenewReadiness{}};
  const auto reply = shell.change(std::move(request), {.timeout = 5s, .progress = {}});
  shell.forget_view();
  if (reply ? reply->error && reply->error->code == Errc::not_permitted : reply.error().code == Exit::not_permitted)
    return true;  // a read-only user has to rely on the latest reports
  while (reply && !reply->error && (view = shell.refresh(deadline - shell.machine().now()))) {
    const auto is_unchanged = [&](const auto& node) {
      return before.contains(node.first) && before.at(node.first) == node.second;
    };
    if (std::ranges::none_of(readiness_rounds(**view), is_unchanged)) return true;
    if (shell.machine().now() >= deadline) break;
  }
  return false;
}

Outcome<Outlook> examine(Shell& shell, const Invocation& call, const Proposal& proposal) {
  auto view = shell.view();
  DUET_TRY(view);
  Outlook outlook = foresee(**view, proposal);
  if (shell.is_file()) {  // nothing runs there, and the push of the file is examined
    std::erase_if(outlook.objections, [](const Objection& one) { return one.weight != Weight::question; });
    outlook.delays.clear();
    return outlook;
  }
  Objections found;
  const auto look_again = [&] {
    view = shell.view();
    if (view) outlook = foresee(**view, proposal);
  };
  const bool is_refused = std::ranges::contains(outlook.objections, Weight::outage, &Objection::weight);
  // A maintenance has held that standby back, and the command that ends it only carries it out.
  if (is_refused && proposal.asks != Asks::everything && has_only_standby_nodes((*view)->effective) &&
      has_only_standby_nodes(outlook.end.effective) && has_asked_for_standby_of_all(shell)) {
    Proposal asked = proposal;
    asked.asks = Asks::everything;
    return examine(shell, call, asked);
  }
  if (is_refused && (*view)->state.joined().size() < 2) {
    await_peer(shell);
    look_again();
  }
  if (view && depends_on_readiness(**view, outlook) && !is_skipped(call, Check::readiness)) {
    const bool is_renewed = would_refuse(shell, call, Check::readiness, Weight::doubt)
                                ? renew_readiness(shell, call, thorough_renewal)
                                : renew_readiness(shell, call);
    if (!is_renewed) {
      found.push_back({Check::readiness,
                       Weight::doubt,
                       {.what = "a node has not finished examining its readiness; one of its tests may be slow"}});
    }
    look_again();
  }
  DUET_TRY(view);
  const ClusterView& now = **view;
  const ClusterConfig after = outlook.end.effective;
  auto [obstacles, unexamined] =
      start_obstacles(shell, call, now, after, to_examine(now, outlook, call.has("dry-run")));
  if (!unexamined.empty() && std::ranges::any_of(outlook.steps, &Step::interrupts)) {
    found.push_back({Check::readiness,
                     Weight::doubt,
                     {.what = formatted("the change was not examined on {}, because duet-admind did not answer",
                                        join(unexamined, " and "))}});
  }
  examine_settings(shell, call, now, outlook, obstacles, found);
  std::ranges::move(try_changed_checks(shell, call, now, after), std::back_inserter(found));
  if (obstacles.empty() && found.empty()) return outlook;
  return foresee(now, proposal, std::move(obstacles), std::move(found));
}

}  // namespace duet::cli
