// SPDX-License-Identifier: Apache-2.0
// cluster start, stop, kill, enable, disable, destroy: orders to the nodes through duet-admind.
#include "cli/commands/cluster/cluster.hpp"

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/change/checks/dlm_check.hpp"
#include "cli/change/waiting/services.hpp"
#include "cli/change/waiting/wait.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/cluster/corosync_change.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/commands/pacemaker/hand_back.hpp"
#include "cli/render/preview.hpp"
#include "cli/shell/forming.hpp"
#include "cli/shell/waiting.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/setup/corosync_conf.hpp"

namespace duet::cli {

namespace {

Outcome<ControlNodes> which_nodes(Shell& shell, const Invocation& call, ClusterVerb verb) {
  if (call.has("all") && !call.args.empty()) return usage_failure("--all cannot be combined with node names");
  if (call.args == std::vector<std::string>{"all"}) {
    const auto conf = load_conf(shell, call);
    if (!conf || !std::ranges::contains(setup::nodes_of(conf->tree), "all", &setup::CorosyncNode::name))
      return failure({.code = Exit::not_found, .what = "no node 'all'", .fix = "did you mean '--all'?"});
  }
  ControlNodes which{verb, {}, call.has("all")};
  for (const std::string& name : call.args) {  // a second order to one machine would meet the first
    if (!std::ranges::contains(which.names, name)) which.names.push_back(name);
  }
  return which;
}

std::string names_text(Shell& shell, const ControlNodes& which) {
  if (which.all) return "all nodes";
  return which.names.empty() ? shell.machine().host_name : join(which.names, ", ");
}

/// A verb that needs no more than being said: with its dry run.
Outcome<Exit> control(Shell& shell, const Invocation& call, ClusterVerb verb, std::string_view would) {
  auto which = DUET_TRY(which_nodes(shell, call, verb));
  if (call.has("dry-run")) return only_shown(shell, formatted("{} on {}\n", would, names_text(shell, which)));
  return carry_out(shell, std::move(which));
}

bool is_joined(const ClusterView& view, NodeId id) {
  const auto state = view.state.nodes.find(id);
  return state != view.state.nodes.end() && state->second.membership == Membership::joined;
}

/// Until a rename is complete, only `entries`, the nodes of corosync.conf, have the new name.
bool is_joined(const ClusterView& view, const std::vector<setup::CorosyncNode>& entries, const std::string& name) {
  if (const Node* node = view.effective.node(name)) return is_joined(view, node->id);
  const auto entry = std::ranges::find(entries, name, &setup::CorosyncNode::name);
  return entry != entries.end() && view.effective.node(NodeId{entry->id}) != nullptr &&
         is_joined(view, NodeId{entry->id});
}

bool all_joined(const ClusterView& view) {
  return std::ranges::all_of(view.effective.nodes, [&](const Node& node) { return is_joined(view, node.id); });
}

constexpr Duration peer_found_within = 3s;

/// Until each of them is in the cluster as this node sees it.
Outcome<void> wait_until_joined(Shell& shell, const Invocation& call, std::vector<std::string> names, Duration limit) {
  const auto conf = load_conf(shell, call);
  const auto entries = conf ? setup::nodes_of(conf->tree) : std::vector<setup::CorosyncNode>{};
  shell.forget_view();
  for (Waiting wait{shell, limit}; wait.again();) {
    auto view = shell.refresh(std::min<Duration>(1s, wait.left()));
    // Another node was started, not this one: its daemons said that they are ready, no more can be known here.
    const bool here = std::ranges::contains(names, shell.machine().host_name);
    const bool blind = !view && view.error().code == Exit::not_running && !here;
    if (!view && !blind) return std::unexpected(view.error());
    std::erase_if(names, [&](const std::string& name) {
      if (!blind && !is_joined(**view, entries, name)) return false;
      if (shell.format == Format::text && !shell.quiet) shell.say(formatted("{}: Started\n", name));
      return true;
    });
    if (!names.empty()) continue;
    // A node joins alone before corosync has found its running peer.
    for (Waiting peer{shell, std::min(peer_found_within, wait.left())}; view && !all_joined(**view) && peer.again();)
      view = shell.refresh(std::min<Duration>(1s, peer.left()));
    return {};
  }
  return failure({.code = Exit::timeout,
                  .what = formatted("{} not in the cluster after {}", join(names, ", "), format_duration(limit)),
                  .fix = "duet status; on that node: journalctl -u duetd -u corosync"});
}

// ---- stop -----------------------------------------------------------------------------------------------------------

/// Steps of the resources, one line each, while the daemons are stopped.
class StepNotes {
 public:
  explicit StepNotes(Shell& shell) : shell_{shell} {}
  void look() {
    if (gone_) return;
    const auto view = shell_.refresh(Duration{0});
    gone_ = !view;  // this node's own duetd has stopped
    if (gone_) return;
    printer_.print(shell_, **view, {});
  }

 private:
  Shell& shell_;
  bool gone_ = false;
  StepPrinter printer_;
};

/// If this node has left, only the other one knows what runs.
Outcome<void> await_takeover(Shell& shell, const Invocation& call, const Approval& approval,
                             const ControlNodes& which) {
  const ClusterView& before = approval.before;
  const auto left = DUET_TRY(find_nodes(before, which.names, which.all));
  for (const NodeId node : before.state.joined()) {
    if (std::ranges::contains(left, node)) continue;
    if (node != before.self) shell.look_from(before.effective.node_name(node));
    return await_services(shell, call, before, approval.outlook, approval.wait_limit);
  }
  return {};
}

/// Whether `destroy` finds at most the sample ring of corosync's package. A member may have lost only its file.
bool has_nothing_to_lose(Shell& shell) {
  const auto lack = why_no_cluster(shell.machine());
  if (!lack || lack->code != Errc::not_found || shell.machine().unit_active("pacemaker.service")) return false;
  const auto view = shell.fetch_view();
  return view ? view->effective.nodes.empty() : !has_duet_state(shell);
}

}  // namespace

Outcome<SetupResult> start_nodes(Shell& shell, const Invocation& call, ControlNodes which) {
  auto limit = DUET_TRY(wait_limit(call));
  auto result = order(shell, std::move(which));
  if (!result || !call.has("wait")) return result;
  std::vector<std::string> names;
  for (const auto& node : result->nodes) names.push_back(node.node);
  DUET_TRY(wait_until_joined(shell, call, std::move(names), limit));
  return result;
}

Outcome<Exit> cluster_start(Shell& shell, const Invocation& call) {
  auto which = DUET_TRY(which_nodes(shell, call, ClusterVerb::start));
  if (call.has("dry-run")) {
    return only_shown(shell, formatted("Start corosync and duetd on {}\n", names_text(shell, which)));
  }
  auto result = DUET_TRY(start_nodes(shell, call, std::move(which)));
  return ordered(shell, result);
}

Outcome<Exit> cluster_stop(Shell& shell, const Invocation& call) {
  auto which = DUET_TRY(which_nodes(shell, call, ClusterVerb::stop));
  DUET_TRY(judge(shell, call, check_dlm_stops(shell, which)));
  auto approval = DUET_TRY(approve_exit(shell, call, which));
  const auto preview = [&](std::string_view would) {
    return approval ? preview_text(approval->before, approval->outlook, would) : "";
  };
  if (call.has("dry-run"))
    return only_shown(shell,
                      formatted("{}Stop duetd and corosync on {}\n", preview("would"), names_text(shell, which)));
  DUET_TRY(claim_exit(shell, call, which, approval));
  shell.note(preview("will"));
  StepNotes steps{shell};
  auto result = DUET_TRY(order(shell, which, [&] { steps.look(); }));
  DUET_TRY(approval && call.has("wait") ? await_takeover(shell, call, *approval, which) : Outcome<void>{});
  return ordered(shell, result);
}

Outcome<Exit> cluster_kill(Shell& shell, const Invocation& call) {
  DUET_TRY(approve_exit(shell, call, {ClusterVerb::kill, {}, false}));
  return control(shell, call, ClusterVerb::kill, "Kill duetd and corosync");
}
Outcome<Exit> cluster_enable(Shell& shell, const Invocation& call) {
  if (const auto lack = why_no_cluster(shell.machine()); lack && call.args.empty() && !call.has("all")) {
    // Scripts for pcs enable the cluster before they set it up.
    if (!shell.machine().as_pcs || lack->code != Errc::not_found) return failure(to_failure(*lack));
    shell.warn(lack->what + " yet; a boot starts one only after 'pcs cluster setup'");
  }
  return control(shell, call, ClusterVerb::enable, "Start the cluster at boot");
}
Outcome<Exit> cluster_disable(Shell& shell, const Invocation& call) {
  return control(shell, call, ClusterVerb::disable, "Do not start the cluster at boot");
}

Outcome<Exit> cluster_destroy(Shell& shell, const Invocation& call) {
  auto which = DUET_TRY(which_nodes(shell, call, ClusterVerb::destroy));
  DUET_TRY(judge(shell, call, check_dlm_stops(shell, which)));
  auto approval = DUET_TRY(approve_exit(shell, call, which));
  const std::string names = names_text(shell, which);
  const std::string what = formatted("this stops the cluster on {} and removes its configuration there", names);
  if (which.all || !has_nothing_to_lose(shell)) {
    DUET_TRY(confirm(shell, call, what, "destroy"));
  }
  if (call.has("dry-run")) {
    return only_shown(shell, formatted("Stop the cluster and remove its configuration on {}\n", names));
  }
  DUET_TRY(claim_exit(shell, call, which, approval));
  return carry_out(shell, std::move(which));
}

}  // namespace duet::cli
