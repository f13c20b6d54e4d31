// SPDX-License-Identifier: Apache-2.0
// Sending a change and reporting what came of it: one place for --dry-run, --safe, --wait, notes and JSON results.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "cli/change/guard/guard.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"

namespace duet::cli {

/// What --wait waits for, and what is said at the end.
struct Goal {
  std::vector<ObjectId> ids = {};      ///< primitives; empty: until nothing is to be done any more
  bool say_where = false;              ///< "resource 'VIP' is running on node 'server1'" when done
  std::string named = {};              ///< the id that the administrator typed, for that sentence
  std::optional<NodeId> target = {};   ///< they must run there
  std::optional<NodeId> leave = {};    ///< they must not run there
  bool stopped = false;                ///< they must not run anywhere
  bool promoted = false;               ///< `target` and `leave` are about the promoted role
  std::set<ObjectId> companions = {};  ///< their operations are awaited too
};

/// One change. `stdout_text` is printed when it was accepted (the lines that pcs prints).
struct Change {
  std::variant<std::vector<ConfigEdit>, ClusterAction> body;
  Goal goal = {};
  std::string stdout_text = {};
  CallOptions waiting = {};  ///< for actions that are answered only when they are done
  /// The commit that the edits were worked out from: refused if somebody has made another one since.
  std::optional<ConfigPosition> based_on = {};
  /// For --dry-run of a command whose `body` only stops resources: the configuration that it commits afterwards.
  std::optional<ClusterConfig> then = {};
  bool reviewed = false;  ///< the caller has run review_change() itself
  /// Whether the change is a standby, move or ban for guard_planned_step(). `all_nodes`: the standby of both nodes.
  enum class Planned : std::uint8_t { no, yes, all_nodes } planned = Planned::no;
  /// Runs between the commit and --wait. Its argument is the view from before the command.
  std::function<Outcome<void>(const ClusterView&)> after_commit = {};
};

/// Sends the change; handles --dry-run, --safe, --yes, --wait. Returns the exit code.
[[nodiscard]] Outcome<Exit> submit(Shell& shell, const Invocation& call, Change change);

/// The end of submit(): reports the reply and what its effect waits for, and handles --wait. `before` is a copy of the
/// view from before the command's first commit.
[[nodiscard]] Outcome<Exit> conclude(Shell& shell, const Invocation& call, const Change& change,
                                     const ClusterView& before, AdminReply reply, Duration limit);

/// Checks the configuration that a change would produce, and prints warnings or returns an error. submit() calls this
/// function.
[[nodiscard]] Outcome<void> review_result(Shell& shell, const Invocation& call, const ClusterView& view,
                                          const ClusterConfig& after);

/// With --safe: error 107 if duetd says that the change would stop resources outside its goal. submit() calls it.
[[nodiscard]] Outcome<void> check_safe(Shell& shell, const Invocation& call, const Change& change);

/// submit() without options and texts: for commands that are made of several changes. The reply's notes are printed.
[[nodiscard]] Outcome<AdminReply> send_change(Shell& shell, const Invocation& call,
                                              std::variant<std::vector<ConfigEdit>, ClusterAction> body, bool dry_run,
                                              const CallOptions& waiting = {},
                                              const std::optional<ConfigPosition>& based_on = {});

/// What would follow from a change, one line each, computed here from the view: duetd previews edits only, and an
/// action must not travel to it just to be looked at.
[[nodiscard]] std::string action_preview(const ClusterView& view, const ClusterAction& action);
/// Leaving is a standby that ends with the daemon.
[[nodiscard]] ClusterConfig as_if_left(ClusterConfig config, const std::vector<NodeId>& nodes);
/// What would move or stop if these nodes left the cluster.
[[nodiscard]] std::string leaving_preview(const ClusterView& view, const std::vector<NodeId>& nodes);

/// Exit 64: --output-format=cmd is for what commands show.
[[nodiscard]] tl::unexpected<Failure> no_commands_of_change();

/// --dry-run of what is done on this machine: one sentence about it.
[[nodiscard]] Outcome<Exit> would(Shell& shell, const std::string& what);

/// The other node may have acknowledged a change that the view does not show. Then only the daemon can say "unchanged".
[[nodiscard]] bool may_be_behind(const ClusterView& view);

/// "unchanged", exit 0.
[[nodiscard]] Outcome<Exit> unchanged(Shell& shell);
/// The same for a command that found nothing to edit in the view. If the other node may have a newer configuration,
/// duetd has to confirm that it has not.
[[nodiscard]] Outcome<Exit> unchanged_config(Shell& shell, const Invocation& call);

/// duetd's preview of the change, corrected by what only the client knows.
[[nodiscard]] Outcome<AdminReply> preview_change(Shell& shell, const Invocation& call, const Change& change);

/// Answer for what is known and comes later: exit 64.
[[nodiscard]] Outcome<Exit> not_yet(Shell& shell, const Invocation& call);

}  // namespace duet::cli
