// SPDX-License-Identifier: Apache-2.0
// Changes of the configuration as a whole: rollback, apply, restore, cib-push. All of them name the configuration that
// is wanted; core/admin finds the edits that lead there.

#include <algorithm>

#include "cli/change/checks/change_review.hpp"
#include "cli/change/checks/object_checks.hpp"
#include "cli/change/commit/removal.hpp"
#include "cli/change/commit/undone_failures.hpp"
#include "cli/change/declared/declared.hpp"
#include "cli/change/declared/former_secrets.hpp"
#include "cli/change/declared/left_constraints.hpp"
#include "cli/change/declared/others_work.hpp"
#include "cli/commands/configuration/declared_file.hpp"
#include "cli/commands/configuration/pushed.hpp"
#include "cli/commands/configuration/show.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/formats/cib/cib_xml.hpp"
#include "cli/formats/command_lines.hpp"
#include "cli/formats/config_text.hpp"
#include "cli/render/result_json.hpp"
#include "cli/shell/secret_input.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/admin/admin.hpp"
#include "core/admin/node_names.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/members.hpp"

namespace duet::cli {

namespace {

/// Resources that are not wanted any more, or are to become something else.
std::vector<std::string> to_stop(const ClusterView& view, const ClusterConfig& asked) {
  std::vector<std::string> ids;
  for (const Primitive& item : view.effective.primitives) {
    const Primitive* same = asked.primitive(item.id);
    if (same == nullptr || same->agent != item.agent) ids.push_back(item.id);
  }
  return ids;
}

/// duetd refuses to end a clone that runs on both nodes, and advises clone-max=1. That advice must be safe to follow.
Outcome<void> check_ended_clones(const ClusterView& view, const ClusterConfig& asked) {
  for (const Clone& clone : view.effective.clones) {
    std::vector<ObjectId> ids = primitives_of(view.effective, clone.child);
    std::erase_if(
        ids, [&](const ObjectId& id) { return asked.primitive(id) == nullptr || asked.clone_around(id) != nullptr; });
    if (active_nodes(view, ids).size() < 2) continue;
    const Change fewer{.body = one_instance_of(clone), .goal = {.ids = ids}};
    DUET_TRY(check_that_they_stop(view, fewer, Staying::one_instance));
  }
  return {};
}

Objections plan_question(const CommandDifference& plan, const ClusterConfig& now, const ClusterConfig& asked,
                         Asking asking) {
  const bool overwrites = asking == Asking::overwrites;
  const std::size_t lost = plan.removed.size();
  if (lost == 0 || asking == Asking::nothing || (!overwrites && !lacks_something(asked, now))) return {};
  const std::string what =
      formatted("{} ({} {})",
                overwrites ? "the file is a copy of no recent commit of this cluster, and may overwrite later changes"
                           : "this deletes configuration that is not in the file",
                lost, lost == 1 ? "line" : "lines");
  return {{Check::confirmation, Weight::question, {.what = what}, now.name}};
}

/// Shows the plan, stops what is to go, and makes the rest in one commit.
/// `undone`: of a rollback, the restored commit and all later ones.
Outcome<Exit> change_to(Shell& shell, const Invocation& call, ClusterConfig asked, Asking asking,
                        Asks asks = Asks::by_name, std::span<const HistoryItem> undone = {}) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig now = view->effective;
  // What was shown is what is done: another administrator's commit, while somebody reads or something stops, is not
  // mixed with it.
  const ConfigPosition based_on = view->committed.position;
  asked.name = now.name;  // corosync.conf has it: going back does not rename a cluster
  auto edits = edits_between(now, asked);
  if (!edits) return failure(to_failure(edits.error()));
  if (edits->empty()) return unchanged_config(shell, call);

  const CommandDifference plan = command_difference(now, asked);
  const bool dry_run = call.has("dry-run");
  const std::string text = shown_difference(shell, now, asked);
  if (dry_run && shell.format != Format::json) {
    shell.out(text);
  } else {
    shell.note(text);
  }
  // What will be refused is refused before anything was stopped.
  if (auto valid = apply_edits(now, *edits, true); !valid) return failure(to_failure(valid.error()));
  DUET_TRY(check_ended_clones(*view, asked));
  DUET_TRY(review_change(shell, call, now, asked));
  DUET_TRY(check_changed_objects(shell, call, *view, asked));
  Change change{.body = std::move(*edits), .based_on = based_on, .reviewed = true, .asks = asks};
  if (!undone.empty()) {
    change.after_commit = [&](const ClusterView& before) { return clear_undone_failures(shell, call, before, undone); };
  }
  change.questions = plan_question(plan, now, asked, asking);
  return submit_removal(shell, call, change, to_stop(*view, asked));
}

Outcome<Exit> change_to_file(Shell& shell, const Invocation& call, const std::string& path, Declared wanted,
                             Asking asking, Asks asks = Asks::by_name) {
  auto view = DUET_TRY(shell.view());
  DUET_TRY(recover_secrets(shell, call, view->effective, path, wanted.config));
  for (const KeptState& state : wanted.kept) {
    const std::string text =
        formatted("{} is kept: the file does not mention it (to end it: {})", state.what, state.end);
    shell.remark(escape_line(text));
  }
  return change_to(shell, call, std::move(wanted.config), asking, asks);
}

}  // namespace

Outcome<Exit> rollback(Shell& shell, const Invocation& call) {
  auto reply = DUET_TRY(shell.history(all_commits));
  auto commit = DUET_TRY(find_commit(reply, call.args[0]));
  const auto view = DUET_TRY(shell.view());
  // corosync.conf has the node names too, so going back does not undo a rename.
  Result<ClusterConfig> wanted = commit->config;
  for (const Node& node : view->effective.nodes) {
    if (wanted) wanted = with_node_name(*wanted, node.id, node.name);
  }
  if (!wanted) return failure(to_failure(wanted.error()));
  DUET_TRY(recover_secrets(shell, call, view->effective, {}, *wanted));
  return change_to(shell, call, *wanted, Asking::nothing, Asks::nothing,
                   {commit, reply.items.data() + reply.items.size()});
}

Outcome<Exit> confirm_changes(Shell& shell, const Invocation& call) {
  AdminRequest request;
  request.command = call.typed;
  request.body = std::vector<ConfigEdit>{};
  request.verdict = Verdict::keep;
  auto reply = DUET_TRY(shell.change(std::move(request)));
  if (reply.error) return failure(to_failure(*reply.error));
  if (shell.format == Format::json) shell.out(result_json({.changed = true, .dry_run = false, .reply = reply}));
  shell.note(formatted("commit {}: the change is confirmed and will not be rolled back\n", reply.position.index));
  return Exit::ok;
}

Outcome<Exit> apply_file(Shell& shell, const Invocation& call) {
  const auto path = call.value("file");
  if (!path) return usage_failure("no file to apply", "duet apply -f FILE, or -f - for standard input");
  const auto view = DUET_TRY(shell.view());
  const bool prune = call.has("prune");
  // Only a person, or whoever runs an export with sh, expects that standard input is read for a secret.
  SecretSource ask;
  if (*path == frame_path || (*path != "-" && shell.machine().input_is_terminal)) {
    ask = [&](const std::string& what) {
      const auto secret = read_secret(shell, what, "-", {});
      if (!secret && !secret.error().why.empty()) shell.warn(secret.error().what + ": " + secret.error().why);
      return secret.value_or("");
    };
  }
  auto wanted = DUET_TRY(declared_file(shell, view->effective, *path, prune, ask));
  const auto lines = std::move(wanted.lines);
  auto done = review_left_constraints(shell, call, view->effective, wanted).and_then([&] {
    tell_of_others_work(shell, view->effective, wanted.config);
    return change_to_file(shell, call, *path, std::move(wanted), prune ? Asking::deletions : Asking::nothing);
  });
  if (const auto line = done ? lines.end() : lines.find(done.error().subject); line != lines.end())
    done.error().detail.push_back(formatted("See line {} of '{}'.", line->second, escape_line(*path, 200)));
  return done;
}

Outcome<Exit> cib_push(Shell& shell, const Invocation& call) {
  auto words = DUET_TRY(take_filters(call.args, {"scope", "diff-against"}));
  if (words.rest.size() != 1) return usage_failure("'cluster cib-push' needs one file", "duet cluster cib-push FILE");
  const std::string& scope = words.values["scope"];
  const std::string& original = words.values["diff-against"];
  if (!scope.empty() && (!std::ranges::contains(cib_scopes, scope) || !original.empty())) {
    return usage_failure(formatted("scope {} cannot be pushed", cited(scope)),
                         formatted("without diff-against, one of: {}", join(cib_scopes, ", ")));
  }
  auto view = DUET_TRY(shell.view());
  auto pushed = DUET_TRY(pushed_config(shell, *view, words.rest.front(), scope, original));
  Invocation recorded = call;
  recorded.typed += pushed.source;
  auto done = change_to_file(shell, recorded, words.rest.front(), std::move(pushed.wanted), pushed.asking);
  if (done && *done == Exit::ok && !call.has("dry-run") && shell.format == Format::text) shell.out("CIB updated\n");
  return done;
}

Outcome<Exit> config_restore(Shell& shell, const Invocation& call) {
  const auto view = DUET_TRY(shell.view());
  auto saved = DUET_TRY(restored_config(shell, view->effective, call.args[0]));
  return change_to_file(shell, call, call.args[0], {std::move(saved)}, Asking::deletions, Asks::everything);
}

}  // namespace duet::cli
