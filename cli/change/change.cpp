// SPDX-License-Identifier: Apache-2.0
// Sending a change. Each command is one request: once it is with the daemon, a closed output or an interrupt stops
// nothing.
#include "cli/change/change.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "cli/change/checks/change_review.hpp"
#include "cli/change/checks/sbd_check.hpp"
#include "cli/change/edit_guard.hpp"
#include "cli/change/planned_step.hpp"
#include "cli/change/prospect.hpp"
#include "cli/change/waiting/safe_wait.hpp"
#include "cli/change/waiting/wait.hpp"
#include "cli/render/outage.hpp"
#include "cli/render/result_json.hpp"
#include "cli/words/words.hpp"
#include "core/admin/admin.hpp"
#include "core/base/duration_text.hpp"
#include "core/model/move.hpp"
#include "core/model/options.hpp"
#include "core/model/text.hpp"

namespace duet::cli {

namespace {

AdminRequest make_request(Shell& shell, const Invocation& call,
                          std::variant<std::vector<ConfigEdit>, ClusterAction> body, bool dry_run) {
  AdminRequest request;
  request.command = call.typed;
  request.dry_run = dry_run;
  request.confirmed = shell.yes || shell.force;
  request.body = std::move(body);
  return request;
}

Failure reply_failure(const Error& error) {
  Failure what = to_failure(error);
  if (error.code == Errc::dangerous && what.fix.empty()) {
    what.id = "E20";
    what.fix = "add --yes to proceed";
  }
  return what;
}

/// Whether `word` stands in `line` as a whole word.
bool mentions(std::string_view line, std::string_view word) {
  const auto inside = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-' ||
           c == '.';
  };
  for (auto at = line.find(word); at != std::string_view::npos; at = line.find(word, at + 1)) {
    const bool begins = at == 0 || !inside(line[at - 1]);
    const bool ends = at + word.size() == line.size() || !inside(line[at + word.size()]);
    if (begins && ends) return true;
  }
  return false;
}

/// The steps of a preview. Their lines have the same fixed form in every version of the daemon.
struct PreviewSteps {
  std::vector<OutageStep> planned;  ///< "Stop VIP server1"
  std::vector<OutageStep> waiting;  ///< "Waits: Start VIP server4: REASON"
};

PreviewSteps steps_in(std::string_view preview) {
  PreviewSteps steps;
  for (const auto line : split(preview, '\n')) {
    const auto words = split(line, ' ');
    const bool waits = words.size() > 3 && words[0] == "Waits:";
    if (!waits && words.size() != 3) continue;
    const std::size_t verb = waits ? 1 : 0;
    if (words[verb] != "Stop" && words[verb] != "Start") continue;
    (waits ? steps.waiting : steps.planned).push_back({words[verb] == "Start", ObjectId{words[verb + 1]}});
  }
  return steps;
}

/// duetd previews one commit and does not ask for --yes.
Outcome<void> complete_preview(Shell& shell, const Invocation& call, const Change& change, AdminReply& reply) {
  const auto* edits = std::get_if<std::vector<ConfigEdit>>(&change.body);
  if (edits == nullptr) return {};
  auto found = shell.view();
  if (!found) return tl::unexpected(found.error());
  const ClusterView& view = **found;
  const auto first = apply_edits(view.effective, *edits, shell.yes || shell.force);
  if (!first && first.error().code == Errc::dangerous) shell.warn("this needs --yes: " + first.error().what);
  if (auto examined = examined_preview(shell, call, view, change)) {
    reply.preview = std::move(*examined);
  } else if (change.then) {
    reply.preview =
        preview_in_steps(view.effective, first.value_or(view.effective), *change.then, view.state, view.quorate);
  }
  return {};
}

/// Why duetd would refuse the action, as far as the view tells.
std::optional<Error> action_obstacle(const ClusterView& view, const ClusterAction& action) {
  const auto name = [&](NodeId node) { return view.effective.node_name(node); };
  if (const auto* confirm = std::get_if<ConfirmFenced>(&action)) {
    if (view.state.solo || std::ranges::count(view.state.joined(), confirm->target) == 0) return std::nullopt;
    return Error{Errc::refused,
                 fmt::format("{} is in the cluster and responding, so it is not off", name(confirm->target))};
  }
  if (const auto* stop = std::get_if<StopFencing>(&action)) {
    if (std::ranges::count(view.fencing, stop->target, &FencingProgress::target) > 0) return std::nullopt;
    return Error{Errc::refused, fmt::format("{} is not being fenced", name(stop->target)), {}, "duet status"};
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

void note_delays(Shell& shell, const ClusterView& before, const Change& change, AdminReply& reply) {
  if (shell.is_file()) return;
  for (std::string& delay : delays_of(before, change)) {
    shell.note(fmt::format("Note: {}\n", delay));
    reply.notes.push_back(std::move(delay));
  }
}

Outcome<Exit> show_preview(Shell& shell, const Invocation& call, const Change& change) {
  auto reply = preview_change(shell, call, change);
  if (!reply) return tl::unexpected(reply.error());
  if (const auto now = shell.view(); now && !change.then) note_delays(shell, **now, change, *reply);
  // Without a timeline, as of a file, there is just no estimate.
  if (const auto events = shell.events(0)) reply->preview += expected_outage(steps_in(reply->preview).planned, *events);
  if (shell.format == Format::json) {
    shell.out(result_json({.changed = false, .dry_run = true, .reply = *reply}));
    return Exit::ok;
  }
  if (call.has("brief")) {
    auto view = shell.view();
    if (!view) return tl::unexpected(view.error());
    for (const auto& primitive : (*view)->effective.primitives) {
      if (mentions(reply->preview, primitive.id)) shell.out(primitive.id + "\n");
    }
    return Exit::ok;
  }
  if (reply->preview.empty()) {
    shell.out("No operation would follow.\n");
  } else {
    shell.out(reply->preview);
    if (!reply->preview.ends_with('\n')) shell.out("\n");
  }
  shell.out("Nothing was changed.\n");
  return Exit::ok;
}

void warn_of_trial(Shell& shell, const Unconfirmed& trial, std::string_view what) {
  if (shell.confirm_within) return;
  shell.warn(fmt::format("commit {} is on trial, and {} goes back with it", trial.since.index, what),
             "to keep the changes on trial: duet confirm");
}

void report(Shell& shell, const Invocation& call, const Change& change, const AdminReply& reply) {
  if (shell.format == Format::json) {
    shell.out(result_json({.changed = true, .dry_run = false, .reply = reply}));
    return;
  }
  if (!change.stdout_text.empty()) shell.out(change.stdout_text);
  // An emergency change is no commit: its answer names the commit that was there before.
  auto view = shell.view();
  const bool commit = std::holds_alternative<std::vector<ConfigEdit>>(change.body) && view &&
                      (*view)->committed.position < reply.position;
  if (commit && shell.err_terminal()) {
    const std::string undo = shell.confirm_within ? fmt::format("rolled back after {} unless you run: duet confirm",
                                                                format_duration(*shell.confirm_within))
                                                  : fmt::format("undo: duet rollback {}", reply.position.index - 1);
    shell.note(fmt::format("commit {}: {}   ({})\n", reply.position.index, call.typed, undo));
  }
}

}  // namespace

Outcome<void> check_safe(Shell& shell, const Invocation& call, const Change& change) {
  if (!call.has("safe")) return {};
  auto reply = send_change(shell, call, change.body, true);
  if (!reply) return tl::unexpected(reply.error());
  auto view = shell.view();
  if (!view) return tl::unexpected(view.error());
  std::vector<std::string> others;
  const bool moving_is_fine = call.has("no-strict");
  const PreviewSteps steps = steps_in(reply->preview);
  for (const auto& primitive : (*view)->effective.primitives) {
    const auto& own = change.goal.ids;
    if (std::find(own.begin(), own.end(), primitive.id) != own.end()) continue;
    const auto has = [&](const std::vector<OutageStep>& list, bool start) {
      return std::any_of(list.begin(), list.end(),
                         [&](const OutageStep& step) { return step.start == start && step.resource == primitive.id; });
    };
    const bool stops = has(steps.planned, false) || has(steps.waiting, false);
    const bool starts = has(steps.planned, true);
    if (stops && !(starts && moving_is_fine)) others.push_back(primitive.id);
  }
  if (others.empty()) return {};
  return failure({.code = Exit::dangerous,
                  .what = fmt::format("this would also stop {}", join(others, ", ")),
                  .fix = "omit --safe to proceed; --dry-run shows what would happen"});
}

std::string action_preview(const ClusterView& view, const ClusterAction& action) {
  const auto name = [&](NodeId node) { return view.effective.node_name(node); };
  if (const auto* move = std::get_if<MoveResource>(&action)) {
    return preview(view.effective, view.state, *move, view.quorate);
  }
  if (const auto* fence = std::get_if<FenceNode>(&action)) {
    return fmt::format("Fence {} ({})\n", name(fence->target), to_string(fence->action));
  }
  if (const auto* confirm = std::get_if<ConfirmFenced>(&action)) {
    return fmt::format("{} would be considered off: its resources would be started elsewhere\n", name(confirm->target));
  }
  if (const auto* clean = std::get_if<CleanupResource>(&action)) {
    return fmt::format("Probe {}\n", clean->id.value_or("all resources"));
  }
  if (std::holds_alternative<ClearFenceHistory>(action)) return "The fencing history would be cleared\n";
  if (const auto* stop = std::get_if<StopFencing>(&action)) {
    return fmt::format("Fencing of {} would be cancelled: its resources would stay blocked\n", name(stop->target));
  }
  if (std::holds_alternative<GiveUpBranch>(action)) {
    return fmt::format("{} would adopt the configuration of the other node\n", view.node_name);
  }
  return leaving_preview(view, {view.self});
}

ClusterConfig as_if_left(ClusterConfig config, const std::vector<NodeId>& nodes) {
  for (auto& node : config.nodes) {
    if (std::find(nodes.begin(), nodes.end(), node.id) != nodes.end()) node.attributes["standby"] = "on";
  }
  return config;
}

std::string leaving_preview(const ClusterView& view, const std::vector<NodeId>& nodes) {
  return preview(view.effective, as_if_left(view.effective, nodes), view.state, view.quorate);
}

Outcome<AdminReply> send_change(Shell& shell, const Invocation& call,
                                std::variant<std::vector<ConfigEdit>, ClusterAction> body, bool dry_run,
                                const CallOptions& waiting, const std::optional<ConfigPosition>& based_on) {
  if (const auto* action = std::get_if<ClusterAction>(&body); action != nullptr && dry_run) {
    auto view = shell.view();
    if (!view) return tl::unexpected(view.error());
    if (const auto obstacle = action_obstacle(**view, *action)) return failure(to_failure(*obstacle));
    AdminReply reply;
    reply.position = (*view)->committed.position;
    reply.preview = action_preview(**view, *action);
    return reply;
  }
  AdminRequest request = make_request(shell, call, std::move(body), dry_run);
  request.based_on = based_on;
  auto reply = shell.change(std::move(request), waiting);
  if (!reply) return tl::unexpected(reply.error());
  for (const auto& note : reply->notes) shell.warn(note);
  if (reply->error && reply->error->code != Errc::unchanged) return failure(reply_failure(*reply->error));
  return std::move(*reply);
}

tl::unexpected<Failure> no_commands_of_change() {
  return usage_failure("a change cannot be printed as commands", "text or json");
}

Outcome<Exit> would(Shell& shell, const std::string& what) {
  AdminReply reply;
  reply.preview = what;
  if (shell.format == Format::json) {
    shell.out(result_json({.changed = false, .dry_run = true, .reply = reply}));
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
  if (shell.format == Format::json) {
    shell.out(result_json({.changed = false, .dry_run = false, .reply = {}}));
  } else {
    shell.note("unchanged\n");
  }
  return Exit::ok;
}

Outcome<Exit> unchanged_config(Shell& shell, const Invocation& call) {
  const auto view = shell.view();
  if (!view) return tl::unexpected(view.error());
  if (const auto& trial = (*view)->committed.unconfirmed) warn_of_trial(shell, *trial, "whatever it has brought");
  if (!shell.is_file() && may_be_behind(**view) && !call.has("dry-run")) {
    const auto reply = send_change(shell, call, std::vector<ConfigEdit>{}, false, {}, (*view)->committed.position);
    if (!reply) return tl::unexpected(reply.error());
  }
  return unchanged(shell);
}

Outcome<AdminReply> preview_change(Shell& shell, const Invocation& call, const Change& change) {
  auto reply = send_change(shell, call, change.body, true, {}, change.based_on);
  if (!reply) return reply;
  if (auto complete = complete_preview(shell, call, change, *reply); !complete) return tl::unexpected(complete.error());
  return reply;
}

Outcome<void> review_result(Shell& shell, const Invocation& call, const ClusterView& view, const ClusterConfig& after) {
  if (auto good = check_sbd_change(shell, call, view, after); !good) return good;
  return review_change(shell, call, view.effective, after);
}

namespace {

/// Applies the command's configuration edits to a copy, and checks that copy with review_result(). If the edits are
/// invalid, this function reports no error: duetd will reject them with a more precise message.
Outcome<void> review_edits(Shell& shell, const Invocation& call, const Change& change) {
  const auto* edits = std::get_if<std::vector<ConfigEdit>>(&change.body);
  if (edits == nullptr || change.reviewed) return {};
  auto view = shell.view();
  if (!view) return tl::unexpected(view.error());
  const auto after = apply_edits((*view)->effective, *edits, true);
  if (const auto& trial = (*view)->committed.unconfirmed; trial && after) {
    const auto alone = apply_edits(trial->before, *edits, true);
    if (!alone && alone.error().code != Errc::unchanged)
      warn_of_trial(shell, *trial, "the part of this change that needs it");
  }
  return after ? review_result(shell, call, **view, *after) : Outcome<void>{};
}

Outcome<void> guard_change(Shell& shell, const Invocation& call, const Change& change) {
  if (change.planned == Change::Planned::no) return guard_edits(shell, call, change);
  const auto step = [&change](ClusterConfig& config, ClusterState& state) {
    if (const auto* edits = std::get_if<std::vector<ConfigEdit>>(&change.body)) {
      config = apply_edits(config, *edits, true).value_or(config);
    } else if (const auto* move = std::get_if<MoveResource>(&std::get<ClusterAction>(change.body))) {
      begin_move(config, state, move->id, move->target);
    }
  };
  return guard_planned_step(shell, call, step, change.planned == Change::Planned::all_nodes);
}

void warn_of_idle_options(Shell& shell, const Invocation& call) {
  if (call.has("brief") && !call.has("dry-run")) shell.warn("--brief has no effect without --dry-run");
  if (call.has("no-strict") && !call.has("safe")) shell.warn("--no-strict has no effect without --safe");
}

}  // namespace

Outcome<Exit> submit(Shell& shell, const Invocation& call, Change change) {
  if (shell.format == Format::cmd) return no_commands_of_change();  // of a command that can show, too
  auto limit = wait_limit(call);
  if (!limit) return tl::unexpected(limit.error());
  warn_of_idle_options(shell, call);
  if (auto good = review_edits(shell, call, change); !good) return tl::unexpected(good.error());
  if (auto safe = check_safe(shell, call, change); !safe) {
    if (!call.has("dry-run") || safe.error().code != Exit::dangerous) return tl::unexpected(safe.error());
    shell.warn("--safe would refuse this: " + safe.error().what);
  }
  if (auto good = guard_change(shell, call, change); !good) return tl::unexpected(good.error());
  if (call.has("dry-run")) return show_preview(shell, call, change);
  // Some actions are meant for a duetd that has no configuration, and so no view.
  const auto view = shell.view();
  const ClusterView before = view ? **view : ClusterView{};
  auto reply = send_change(shell, call, change.body, false, change.waiting, change.based_on);
  if (!reply) return tl::unexpected(reply.error());
  return conclude(shell, call, change, before, std::move(*reply), *limit);
}

Outcome<Exit> conclude(Shell& shell, const Invocation& call, const Change& change, const ClusterView& before,
                       AdminReply reply, Duration limit) {
  const Instant began = shell.machine().now();
  note_delays(shell, before, change, reply);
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
      why.detail.push_back(fmt::format("The change stays in force as commit {}.", reply.position.index));
    }
    return failure(std::move(why));
  };
  if (auto done = change.after_commit ? change.after_commit(before) : Outcome<void>{}; !done)
    return too_late(done.error());
  if (!waits) return Exit::ok;
  if (auto reached = wait_for(shell, change.goal, limit); !reached) return too_late(reached.error());
  if (auto served = await_services(shell, call, before, limit - (shell.machine().now() - began)); !served)
    return too_late(served.error());
  if (change.planned == Change::Planned::yes) warn_of_failed_services(shell);
  if (tell_at_end) tell();
  return Exit::ok;
}

Outcome<Exit> not_yet(Shell& /*shell*/, const Invocation& call) {
  const std::string_view instead = call.command == nullptr ? std::string_view{} : call.command->see;
  return failure({.code = Exit::usage,
                  .id = "E25",
                  .what = fmt::format("'{}' is not available in this version yet", call.words),
                  .fix = instead.empty() ? "duet --help lists the available commands" : std::string{instead}});
}

}  // namespace duet::cli
