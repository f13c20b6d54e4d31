// SPDX-License-Identifier: Apache-2.0
// Sending a change and reporting what came of it: one place for --dry-run, --safe, --wait, notes and JSON results.
#pragma once

#include <string>
#include <vector>

#include "cli/change/guard/guard.hpp"
#include "cli/forecast/outlook.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"

namespace duet::cli {

/// One change. `stdout_text` is printed when it was accepted (the lines that pcs prints).
struct Change {
  std::variant<std::vector<ConfigEdit>, ClusterAction> body;
  Goal goal = {};
  std::string stdout_text = {};
  CallOptions waiting = {};  ///< for actions that are answered only when they are done
  /// The commit that the edits were worked out from: refused if somebody has made another one since.
  std::optional<ConfigPosition> based_on = {};
  /// Of a command whose `body` only stops resources: the configuration that it commits afterwards.
  std::optional<ClusterConfig> then = {};
  bool reviewed = false;  ///< the caller has run review_change() itself
  Asks asks = Asks::by_name;
  Objections questions = {};  ///< are asked only if nothing refuses the change
  /// Runs between the commit and --wait. Its argument is the view from before the command.
  std::function<Outcome<void>(const ClusterView&)> after_commit = {};
};

/// Sends the change; handles --dry-run, --safe, --yes, --wait. Returns the exit code.
[[nodiscard]] Outcome<Exit> submit(Shell& shell, const Invocation& call, const Change& change);

/// What the guard has let pass.
struct Approval {
  ClusterView before = {};
  Outlook outlook = {};
  Duration wait_limit;
  AdminReply tried = {};  ///< duetd's answer to a dry run
};

/// The first half of submit(): the checks, the forecast and the guard. For commands that are made of several changes.
[[nodiscard]] Outcome<Approval> approve(Shell& shell, const Invocation& call, const Change& change);
/// The same for a command that is no single request to duetd.
[[nodiscard]] Outcome<Approval> approve(Shell& shell, const Invocation& call, const Proposal& proposal);
/// approve() for nodes that stop, are destroyed, or are killed or fenced. Absent if there is nothing to examine.
[[nodiscard]] Outcome<std::optional<Approval>> approve_exit(Shell& shell, const Invocation& call,
                                                            const ControlNodes& which);
/// The last step before one node is stopped or destroyed: waits for a command that is about to stop the other node,
/// and renews `approval` if a node or the configuration has changed since it was given.
[[nodiscard]] Outcome<void> claim_exit(Shell& shell, const Invocation& call, const ControlNodes& which,
                                       std::optional<Approval>& approval);

/// The goal of a standby or leave. For one node it names all resources, because all may move.
[[nodiscard]] Goal goal_of_node(const ClusterView& view, const std::vector<NodeId>& nodes);

/// The end of a dry run.
[[nodiscard]] Outcome<Exit> show_preview(Shell& shell, const Invocation& call, const Approval& approval);

/// The second half of submit(): reports the reply and what its effect waits for, and handles --wait.
[[nodiscard]] Outcome<Exit> conclude(Shell& shell, const Invocation& call, const Change& change,
                                     const Approval& approval, AdminReply reply);

/// Checks the configuration that a change would produce, and prints warnings or returns an error. submit() calls this
/// function.
[[nodiscard]] Outcome<void> review_result(Shell& shell, const Invocation& call, const ClusterView& view,
                                          const ClusterConfig& after);

/// submit() without options and texts: for commands that are made of several changes. The reply's notes are printed.
[[nodiscard]] Outcome<AdminReply> send_change(Shell& shell, const Invocation& call,
                                              std::variant<std::vector<ConfigEdit>, ClusterAction> body, bool dry_run,
                                              const CallOptions& waiting = {},
                                              const std::optional<ConfigPosition>& based_on = {});

/// Exit 64: --output-format=cmd is for what commands show.
[[nodiscard]] std::unexpected<Failure> no_commands_of_change();

/// --dry-run of what is done on this machine: one sentence about it.
[[nodiscard]] Outcome<Exit> would(Shell& shell, const std::string& what);

/// The other node may have acknowledged a change that the view does not show. Then only the daemon can say "unchanged".
[[nodiscard]] bool may_be_behind(const ClusterView& view);

/// "unchanged", exit 0.
[[nodiscard]] Outcome<Exit> unchanged(Shell& shell);
/// The same for a command that found nothing to edit in the view. If the other node may have a newer configuration,
/// duetd has to confirm that it has not.
[[nodiscard]] Outcome<Exit> unchanged_config(Shell& shell, const Invocation& call);

/// Answer for what is known and comes later: exit 64.
[[nodiscard]] Outcome<Exit> not_yet(Shell& shell, const Invocation& call);

}  // namespace duet::cli
