// SPDX-License-Identifier: Apache-2.0
// cluster node remove, add, replace, clear: replace a lost node by another machine. The configuration always has
// exactly two nodes; a cluster of one or three is not supported.

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/change/checks/device_trial.hpp"
#include "cli/change/checks/dlm_check.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/cluster/cluster.hpp"
#include "cli/commands/cluster/corosync_change.hpp"
#include "cli/commands/cluster/newcomer.hpp"
#include "cli/commands/cluster/newcomer_files.hpp"
#include "cli/commands/cluster/pairing.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/sbd/judgement.hpp"
#include "core/setup/replacement.hpp"

namespace duet::cli {

namespace {

/// Returns corosync.conf. 105 unless the named node is one of its two.
Outcome<setup::ConfEntry> need_place(Shell& shell, const Invocation& call) {
  auto conf = DUET_TRY(load_conf(shell, call));
  std::vector<std::string> names;
  for (const auto& node : setup::nodes_of(conf.tree)) names.push_back(node.name);
  const std::string& name = call.args[0];
  if (std::ranges::contains(names, name)) return std::move(conf.tree);
  return failure({.code = Exit::not_found,
                  .what = formatted("{} is not a node of this cluster", cited(name)),
                  .why = formatted("its nodes are {}; a replacement machine must take the name of the node it replaces",
                                   join(names, " and ")),
                  .fix = did_you_mean(name, names)});
}

/// The node's entry in corosync.conf, if no machine holds its place.
Outcome<setup::CorosyncNode> vacant_place(Shell& shell, const setup::ConfEntry& conf, const std::string& name) {
  const auto nodes = setup::nodes_of(conf);
  const setup::CorosyncNode node = *std::ranges::find(nodes, name, &setup::CorosyncNode::name);
  // A fencing can end before corosync has missed the node, which takes its token and consensus timeouts.
  const Instant deadline = shell.machine().now() + 10s;
  shell.forget_view();
  for (auto view = shell.view();; view = shell.refresh(1s)) {
    if (!view) {
      Failure unknown = view.error();
      if (unknown.why.empty()) unknown.why = formatted("only duetd knows whether the old {} is off", name);
      return failure(std::move(unknown));
    }
    if ((*view)->self == NodeId{node.id}) {
      return failure({.what = "a node cannot replace itself", .fix = "run the command on the other node"});
    }
    const auto vacant = setup::check_vacant(**view, NodeId{node.id});
    if (vacant) return node;
    if (vacant.error().code != Errc::busy || shell.machine().now() >= deadline)
      return failure(to_failure(vacant.error()));
  }
}

}  // namespace

Outcome<Exit> node_remove(Shell& shell, const Invocation& call) {
  DUET_TRY(need_place(shell, call));
  const std::string& name = call.args[0];
  if (name == shell.machine().host_name) {
    return failure(
        {.what = "a node cannot remove itself", .fix = "run the command on the other node, or: duet cluster destroy"});
  }
  const ControlNodes removal{ClusterVerb::destroy, {name}, false};
  DUET_TRY(judge(shell, call, check_dlm_stops(shell, removal)));
  auto approval = DUET_TRY(approve_exit(shell, call, removal));
  const std::string what = formatted("this stops the cluster on {} and removes its configuration there", name);
  DUET_TRY(confirm(shell, call, what, name));
  if (call.has("dry-run")) {
    return only_shown(shell, formatted("Stop the cluster on {0}, remove its configuration there, forget {0}\n", name));
  }
  DUET_TRY(claim_exit(shell, call, removal, approval));
  auto gone = order(shell, removal);
  if (!gone) {
    Failure why = gone.error();
    why.detail.push_back(formatted("If that machine is permanently lost: duet cluster node clear {}", name));
    return failure(std::move(why));
  }
  return carry_out(shell, ForgetHosts{{name}});
}

Outcome<Exit> node_clear(Shell& shell, const Invocation& call) {
  DUET_TRY(need_place(shell, call));
  const auto view = shell.view();
  const Node* node = view ? (*view)->effective.node(call.args[0]) : nullptr;
  if (node != nullptr && (*view)->state.node(node->id).membership == Membership::joined) {
    const Failure member{.code = Exit::dangerous,
                         .what = formatted("{} is still a member of the cluster", node->name),
                         .why = "without its key, no command could reach it any longer",
                         .fix = "name a machine that is permanently lost, or add --force"};
    DUET_TRY(judge(shell, call, {{Check::member, Weight::flaw, member}}));
  }
  if (call.has("dry-run")) return only_shown(shell, formatted("Forget the key of {}\n", call.args[0]));
  return carry_out(shell, ForgetHosts{{call.args[0]}});
}

Outcome<Exit> node_add(Shell& shell, const Invocation& call) {
  const std::string& name = call.args[0];
  if (call.args.size() > 1 && !call.args[1].starts_with("addr=")) {
    return usage_failure(formatted("{} is not addr=ADDRESS", cited(call.args[1])),
                         "name one node: the new machine takes its name");
  }
  if (call.has("wait") && !call.has("start")) return usage_failure("'--wait' needs '--start' here");
  const auto conf = DUET_TRY(need_place(shell, call));
  // The vacancy is checked before the pairing, which forgets the old machine's key.
  const auto node = DUET_TRY(vacant_place(shell, conf, name));
  DUET_TRY(pair_hosts(shell, call));
  if (call.has("dry-run")) {
    return only_shown(shell,
                      formatted("Authorize {0}, send it corosync.conf, the keys, the secrets and the services' files\n"
                                "Stop its packaged corosync ring, and stop and disable the resources' units there\n{1}",
                                name, call.has("start") ? "Start the cluster there\n" : ""));
  }
  DUET_TRY(prepare_newcomer(shell, node, setup::cluster_of(conf)));
  // corosync's key is readable for root alone, and leaves its machine never: both get a new one.
  auto result = DUET_TRY(order(shell, ChangeCorosync{.conf = {}, .based_on = {}, .new_key = true}));
  // The old machine could have returned until the key changed.
  DUET_TRY(vacant_place(shell, conf, name));
  supply_newcomer(shell, name);
  if (call.has("enable") || shell.machine().unit_enabled("duetd.service")) {
    DUET_TRY(order(shell, ControlNodes{ClusterVerb::enable, {call.args[0]}, false}));
  }
  if (const auto view = shell.view(); view && sbd::is_relied_on((*view)->effective)) {
    shell.warn(formatted("{} starts no resource until its sbd runs", call.args[0]),
               "duet stonith sbd enable device=DISK...; then start the cluster there anew");
  }
  if (call.has("start")) {
    auto done = start_nodes(shell, call, {ClusterVerb::start, {call.args[0]}, false});
    if (!done && done.error().code == Exit::timeout) done.error().fix = "duet doctor corosync";
    DUET_TRY(done);
    if (call.has("wait")) warn_unless_fencing_works(shell, call);  // a node can test only after it has joined
  }
  return ordered(shell, result);
}

Outcome<Exit> node_replace(Shell& shell, const Invocation& call) {
  Invocation whole = call;
  whole.options.emplace_back("start", "");
  if (!call.has("wait")) whole.options.emplace_back("wait", "2min");
  return node_add(shell, whole);
}

}  // namespace duet::cli
