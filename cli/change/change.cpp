// SPDX-License-Identifier: Apache-2.0
// Sending a change. Each command is one request: once it is with the daemon, a closed output or an interrupt stops
// nothing.
#include "cli/change/change.hpp"

#include <algorithm>

#include "cli/change/checks/change_review.hpp"
#include "cli/change/checks/sbd_check.hpp"
#include "cli/change/checks/unheld_starts.hpp"
#include "cli/change/guard/examination.hpp"
#include "cli/change/waiting/services.hpp"
#include "cli/change/waiting/wait.hpp"
#include "cli/render/preview.hpp"
#include "cli/render/result_json.hpp"
#include "cli/shell/waiting.hpp"
#include "cli/words/lookup.hpp"
#include "core/admin/admin.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/model/text.hpp"

namespace duet::cli {

namespace {

/// How often a standby or ban is examined, while other commits keep overtaking it.
constexpr int attempts_max = 10;

/// Why duetd would refuse the action, as far as the view tells.
std::optional<Error> action_obstacle(const ClusterView& view, const ClusterAction& action) {
  const auto name = [&](NodeId node) { return view.effective.node_name(node); };
  if (const auto* confirm = std::get_if<ConfirmFenced>(&action)) {
    if (view.state.solo || !std::ranges::contains(view.state.joined(), confirm->target)) return std::nullopt;
    return Error{Errc::refused,
                 formatted("{} is in the cluster and responding, so it is not off", name(confirm->target))};
  }
  if (const auto* stop = std::get_if<StopFencing>(&action)) {
    if (std::ranges::contains(view.fencing, stop->target, &FencingProgress::target)) return std::nullopt;
    return Error{Errc::refused, formatted("{} is not being fenced", name(stop->target)), {}, "duet status"};
  }
  if (std::holds_alternative<GiveUpBranch>(action)) {
    if (view.state.fork) return std::nullopt;
    return Error{Errc::refused, "the configurations have not forked", {}, "duet status"};
  }
  if (!view.corosync_connected) {
    return Error{Errc::no_quorum, "there is no connection to corosync", {}, "systemctl start corosync"};
  }
  const auto* move = std::get_if<MoveResource>(&action);
  return move == nullptr ? std::nullopt : move_obstacle(view.effective, view.state, *move, view.quorate);
}

/// The preview of an action that has no forecast.
std::string action_preview(const ClusterView& view, const ClusterAction& action) {
  const auto name = [&](NodeId node) { return view.effective.node_name(node); };
  if (const auto* fence = std::get_if<FenceNode>(&action)) {
    return formatted("Fence {} ({})\n", name(fence->target), to_string(fence->action));
  }
  if (const auto* confirm = std::get_if<ConfirmFenced>(&action)) {
    return formatted("{} would be considered off: its resources would be started elsewhere\n", name(confirm->target));
  }
  if (const auto* clean = std::get_if<CleanupResource>(&action)) {
    return formatted("Probe {}\n", clean->id.value_or("all resources"));
  }
  if (std::holds_alternative<ClearFenceHistory>(action)) return "The fencing history would be cleared\n";
  if (const auto* stop = std::get_if<StopFencing>(&action)) {
    return formatted("Fencing of {} would be cancelled: its resources would stay blocked\n", name(stop->target));
  }
  if (std::holds_alternative<GiveUpBranch>(action)) {
    return formatted("{} would adopt the configuration of the other node\n", view.node_name);
  }
  return {};
}

void print_result(Shell& shell, ChangeResult result) {
  result.reply.notes.append_range(shell.remarks);
  shell.out(result_json(result));
}

void note_delays(Shell& shell, const Outlook& outlook, AdminReply& reply) {
  for (const std::string& delay : outlook.delays) {
    shell.note(formatted("Note: {}\n", delay));
    reply.notes.push_back(delay);
  }
}

void warn_of_trial(Shell& shell, const Unconfirmed& trial, std::string_view what) {
  if (shell.confirm_within) return;
  shell.warn(formatted("commit {} is not confirmed yet, and {} goes back with it", trial.since.index, what),
             "to keep both: duet confirm");
}

void report(Shell& shell, const Invocation& call, const Change& change, const AdminReply& reply) {
  if (shell.format == Format::json) {
    print_result(shell, {.changed = true, .dry_run = false, .reply = reply});
    return;
  }
  if (!change.stdout_text.empty()) shell.out(change.stdout_text);
  // An emergency change is no commit: its answer names the commit that was there before.
  auto view = shell.view();
  const bool commit = std::holds_alternative<std::vector<ConfigEdit>>(change.body) && view &&
                      (*view)->committed.position < reply.position;
  if (commit && shell.err_terminal()) {
    const std::string undo = shell.confirm_within ? formatted("rolled back after {} unless you run: duet confirm",
                                                              format_duration(*shell.confirm_within))
                                                  : formatted("undo: duet rollback {}", reply.position.index - 1);
    shell.note(formatted("commit {}: {}   ({})\n", reply.position.index, call.typed, undo));
  }
}

/// Applies the command's configuration edits to a copy, and checks that copy with review_result(). If the edits are
/// invalid, this function reports no error: duetd will reject them with a more precise message.
Outcome<void> review_edits(Shell& shell, const Invocation& call, const Change& change) {
  const auto* edits = std::get_if<std::vector<ConfigEdit>>(&change.body);
  if (edits == nullptr || change.reviewed) return {};
  auto view = DUET_TRY(shell.view());
  const auto after = apply_edits(view->effective, *edits, true);
  if (const auto& trial = view->committed.unconfirmed; trial && after) {
    const auto alone = apply_edits(trial->before, *edits, true);
    if (!alone && alone.error().code != Errc::unchanged)
      warn_of_trial(shell, *trial, "the part of this change that needs it");
  }
  return after ? review_result(shell, call, *view, *after) : Outcome<void>{};
}

/// Absent for the actions that only clean up, fence, or repair the cluster itself.
std::optional<Proposal> proposal_of(const Change& change) {
  Proposal proposal{.then = change.then, .asks = change.asks, .goal = change.goal};
  if (const auto* edits = std::get_if<std::vector<ConfigEdit>>(&change.body)) {
    proposal.edits = *edits;
  } else if (const auto* move = std::get_if<MoveResource>(&std::get<ClusterAction>(change.body))) {
    proposal.moves = {*move};
  } else {
    return std::nullopt;
  }
  return proposal;
}

/// The approval that a command has before anything is examined.
Outcome<Approval> begin_approval(Shell& shell, const Invocation& call) {
  if (shell.format == Format::cmd) return no_commands_of_change();  // of a command that can show, too
  const auto limit = DUET_TRY(wait_limit(call));
  if (call.has("brief") && !call.has("dry-run")) shell.warn("--brief has no effect without --dry-run");
  if (call.has("no-strict") && !call.has("safe")) shell.warn("--no-strict has no effect without --safe");
  return Approval{.wait_limit = limit};
}

Outcome<void> add_outlook(Shell& shell, const Invocation& call, const Proposal& proposal, Approval& approval) {
  approval.outlook = DUET_TRY(examine(shell, call, proposal));
  return shell.view().transform([&](const ClusterView* view) { approval.before = *view; });
}

/// Two commands that each take one node away must not both pass. duetd takes no such condition with an emergency
/// change, or beside a failing disk.
std::optional<ConfigPosition> basis_of(const Change& change, const ClusterView& view) {
  const auto can_commit = [](const auto& node) {
    return node.second.membership == Membership::joined && !node.second.fitness.lacks(Ability::store);
  };
  if (change.based_on || change.goal.leave.empty() || view.state.joined().size() < 2 ||
      !std::ranges::all_of(view.state.nodes, can_commit) || view.effective != view.committed.config)
    return change.based_on;
  return view.committed.position;
}

std::vector<NodeId> staying_nodes(const ClusterView& view) {
  std::vector<NodeId> nodes = view.state.joined();
  std::erase_if(nodes, [&](NodeId node) { return view.state.node(node).leaving; });
  return nodes;
}

/// Only a rival's claim holds the command up. A node must be able to stop although its duetd takes no request.
Outcome<void> await_claim(Shell& shell, const Invocation& call, NodeId node) {
  AdminRequest request;
  request.command = call.typed;
  request.body = ClusterAction{ClaimLeave{node}};
  Error rival;
  for (Waiting wait{shell, 2 * ClaimLeave::lease, 250ms}; wait.again();) {
    const auto reply = shell.change(request, {.timeout = 5s, .progress = {}});
    if (!reply || !reply->error || reply->error->code != Errc::busy) return {};
    rival = *reply->error;
  }
  return judge(shell, call, {{Check::outage, Weight::outage, {.id = "E20", .what = rival.what}}});
}

}  // namespace

Outcome<AdminReply> send_change(Shell& shell, const Invocation& call,
                                std::variant<std::vector<ConfigEdit>, ClusterAction> body, bool dry_run,
                                const CallOptions& waiting, const std::optional<ConfigPosition>& based_on) {
  if (const auto* action = std::get_if<ClusterAction>(&body); action != nullptr && dry_run) {
    auto view = DUET_TRY(shell.view());
    if (const auto obstacle = action_obstacle(*view, *action)) return failure(to_failure(*obstacle));
    AdminReply reply;
    reply.position = view->committed.position;
    reply.preview = action_preview(*view, *action);
    return reply;
  }
  AdminRequest request;
  request.command = call.typed;
  request.dry_run = dry_run;
  request.confirmed = true;  // the guard has asked
  request.body = std::move(body);
  request.based_on = based_on;
  auto reply = DUET_TRY(shell.change(std::move(request), waiting));
  for (const auto& note : reply.notes) shell.warn(note);
  if (reply.error && reply.error->code != Errc::unchanged) return failure(to_failure(*reply.error));
  return reply;
}

std::unexpected<Failure> no_commands_of_change() {
  return usage_failure("a change cannot be printed as commands", "text or json");
}

Outcome<Exit> would(Shell& shell, const std::string& what) {
  AdminReply reply;
  reply.preview = what;
  if (shell.format == Format::json) {
    print_result(shell, {.changed = false, .dry_run = true, .reply = reply});
  } else {
    shell.out(what + "\nNothing was changed.\n");
  }
  return Exit::ok;
}

bool may_be_behind(const ClusterView& view) {
  const auto in_doubt = [&](const auto& node) {
    return node.second.membership != Membership::joined && (node.first == view.self || !view.state.solo);
  };
  // Beside a change on trial, the daemon must also compare the configuration that it would go back to.
  return view.state.prepared || view.committed.unconfirmed || std::ranges::any_of(view.state.nodes, in_doubt);
}

Outcome<Exit> unchanged(Shell& shell) {
  if (shell.draft != nullptr) shell.draft->edits.emplace();
  if (shell.format == Format::json) {
    print_result(shell, {.changed = false, .dry_run = false, .reply = {}});
  } else {
    shell.note("unchanged\n");
  }
  return Exit::ok;
}

Outcome<Exit> unchanged_config(Shell& shell, const Invocation& call) {
  const auto view = DUET_TRY(shell.view());
  if (const auto& trial = view->committed.unconfirmed) warn_of_trial(shell, *trial, "whatever it has brought");
  if (!shell.is_file() && may_be_behind(*view) && !call.has("dry-run")) {
    DUET_TRY(send_change(shell, call, std::vector<ConfigEdit>{}, false, {}, view->committed.position));
  }
  return unchanged(shell);
}

Outcome<void> review_result(Shell& shell, const Invocation& call, const ClusterView& view, const ClusterConfig& after) {
  DUET_TRY(judge(shell, call, check_sbd_change(shell, call, view, after)));
  DUET_TRY(judge(shell, call, check_unheld_starts(shell, call, view, after)));
  return review_change(shell, call, view.effective, after);
}

Outcome<Approval> approve(Shell& shell, const Invocation& call, const Change& change) {
  auto approval = begin_approval(shell, call);
  if (!approval) return approval;
  DUET_TRY(review_edits(shell, call, change));
  Objections& objections = approval->outlook.objections;
  if (const auto proposal = proposal_of(change)) {
    DUET_TRY(add_outlook(shell, call, *proposal, *approval));
  } else if (const auto view = shell.view()) {  // some actions are meant for a duetd that has no configuration
    approval->before = **view;
    if (call.has("wait")) approval->outlook.to_serve = foresee(**view, {.goal = change.goal}).to_serve;
  }
  const auto refuses = [&](const Objection& one) { return would_refuse(shell, call, one.check, one.weight); };
  // duetd's own refusal comes first, because no option overrides it.
  if (call.has("dry-run") || std::ranges::any_of(objections, refuses)) {
    approval->tried = DUET_TRY(send_change(shell, call, change.body, true, {}, change.based_on));
  }
  for (Objection& objection : objections) {
    if (approval->tried.emergency && objection.weight == Weight::outage) objection.weight = Weight::doubt;
  }
  objections.append_range(change.questions);
  DUET_TRY(judge(shell, call, objections));
  return approval;
}

Outcome<Approval> approve(Shell& shell, const Invocation& call, const Proposal& proposal) {
  auto approval = begin_approval(shell, call);
  if (!approval) return approval;
  auto good = add_outlook(shell, call, proposal, *approval);
  if (good) good = judge(shell, call, approval->outlook.objections);
  DUET_TRY(good);
  return approval;
}

Outcome<std::optional<Approval>> approve_exit(Shell& shell, const Invocation& call, const ControlNodes& which) {
  const bool is_forced = which.verb == ClusterVerb::kill;
  // A kill or a fencing is for emergencies, so it waits for no examination that could not refuse it.
  if (is_forced && !would_refuse(shell, call, Check::outage, Weight::doubt)) return std::nullopt;
  auto view = shell.view();
  if (!view && view.error().code != Exit::not_running && which.verb != ClusterVerb::destroy)
    return std::unexpected(view.error());
  if (!view && which.names.size() == 1 && which.names.front() != shell.machine().host_name) {
    shell.look_from(which.names.front());
    view = shell.view();
  }
  if (!view) return std::nullopt;
  auto nodes = DUET_TRY(find_nodes(**view, which.names, which.all));
  Proposal proposal{.asks = is_forced ? Asks::at_any_cost : nodes.size() > 1 ? Asks::everything : Asks::by_name};
  if (nodes.size() == 1) proposal.goal = goal_of_node(**view, nodes);
  std::erase_if(nodes, [&](NodeId node) { return (*view)->state.node(node).membership == Membership::absent; });
  if (nodes.empty()) return std::nullopt;
  (is_forced ? proposal.lost : proposal.leaving) = std::move(nodes);
  return approve(shell, call, proposal).transform([](Approval approval) { return std::optional{std::move(approval)}; });
}

Outcome<void> claim_exit(Shell& shell, const Invocation& call, const ControlNodes& which,
                         std::optional<Approval>& approval) {
  for (int attempt = 1; approval && attempt <= attempts_max; ++attempt) {
    const ClusterView& before = approval->before;
    const auto nodes = find_nodes(before, which.names, which.all);
    if (!nodes || nodes->size() != 1 || staying_nodes(before).size() < 2 || before.state.level < leave_claim_minor)
      break;
    DUET_TRY(await_claim(shell, call, nodes->front()));
    shell.forget_view();
    const auto view = shell.view();
    if (!view || (staying_nodes(**view).size() == 2 && (*view)->effective == before.effective)) break;
    approval = DUET_TRY(approve_exit(shell, call, which));
  }
  return {};
}

Goal goal_of_node(const ClusterView& view, const std::vector<NodeId>& nodes) {
  Goal goal{.leave = nodes};
  for (const Primitive& primitive : nodes.size() == 1 ? view.effective.primitives : std::vector<Primitive>{})
    goal.ids.push_back(primitive.id);
  return goal;
}

Outcome<Exit> show_preview(Shell& shell, const Invocation& call, const Approval& approval) {
  const Outlook& outlook = approval.outlook;
  AdminReply reply = approval.tried;
  note_delays(shell, outlook, reply);
  if (reply.preview.empty())
    reply.preview = preview_text(approval.before, outlook) +
                    expected_outage(outlook, shell.events(0).value_or(std::vector<ClusterEvent>{}));
  if (shell.format == Format::json) {
    print_result(shell, {.changed = false, .dry_run = true, .reply = reply});
  } else if (call.has("brief")) {
    for (const Primitive& primitive : approval.before.effective.primitives) {
      if (std::ranges::contains(outlook.steps, primitive.id, &Step::resource) ||
          std::ranges::contains(outlook.rest.operations, primitive.id, &PlannedOp::resource))
        shell.out(primitive.id + "\n");
    }
  } else {
    shell.out(reply.preview + "Nothing was changed.\n");
  }
  return Exit::ok;
}

Outcome<Exit> submit(Shell& shell, const Invocation& call, const Change& change) {
  if (shell.draft != nullptr) {
    shell.draft->edits = std::get<std::vector<ConfigEdit>>(change.body);
    return Exit::ok;
  }
  for (int attempt = 1;; ++attempt) {
    const auto approval = DUET_TRY(approve(shell, call, change));
    if (call.has("dry-run")) {
      // Without a delay, an agent may still bring what the goal lacks.
      const bool is_held_up = call.has("wait") && !approval.outlook.delays.empty();
      DUET_TRY(is_held_up ? check_reachable(approval.outlook, change.goal) : Outcome<void>{});
      return show_preview(shell, call, approval);
    }
    const auto basis = basis_of(change, approval.before);
    auto reply = send_change(shell, call, change.body, false, change.waiting, basis);
    if (reply) return conclude(shell, call, change, approval, std::move(*reply));
    if (basis == change.based_on || reply.error().code != Exit::failed || attempt == attempts_max)
      return std::unexpected(reply.error());
    const auto view = shell.refresh(1s);
    if (!view || (*view)->committed.position == basis) return std::unexpected(reply.error());
  }
}

Outcome<Exit> conclude(Shell& shell, const Invocation& call, const Change& change, const Approval& approval,
                       AdminReply reply) {
  const Instant began = shell.machine().now();
  const ClusterView& before = approval.before;
  note_delays(shell, approval.outlook, reply);
  const auto tell = [&] {
    if (!reply.error) return report(shell, call, change, reply);
    [[maybe_unused]] const auto said = unchanged(shell);
  };
  const bool waits = call.has("wait");
  const bool tell_at_end = waits && shell.format == Format::json;  // one object: the result, or why it did not come
  if (!tell_at_end) tell();
  // Without this line, an error after the commit would look like a refusal.
  const auto too_late = [&](Failure why) {
    const ConfigPosition& old = before.committed.position;
    if (std::holds_alternative<std::vector<ConfigEdit>>(change.body) && !reply.error && old < reply.position) {
      why.detail.push_back(formatted("The change stays in force as commit {}.", reply.position.index));
    }
    return failure(std::move(why));
  };
  if (auto done = change.after_commit ? change.after_commit(before) : Outcome<void>{}; !done)
    return too_late(done.error());
  if (!waits) return Exit::ok;
  if (auto reached = wait_for(shell, change.goal, approval.wait_limit); !reached) return too_late(reached.error());
  const Duration left = approval.wait_limit - (shell.machine().now() - began);
  if (auto served = await_services(shell, call, before, approval.outlook, left); !served)
    return too_late(served.error());
  if (tell_at_end) tell();
  return Exit::ok;
}

Outcome<Exit> not_yet(Shell& /*shell*/, const Invocation& call) {
  const std::string_view instead = call.command == nullptr ? std::string_view{} : call.command->see;
  return failure({.code = Exit::usage,
                  .id = "E25",
                  .what = formatted("'{}' is not available in this version yet", call.words),
                  .fix = instead.empty() ? "duet --help lists the available commands" : std::string{instead}});
}

}  // namespace duet::cli
