// SPDX-License-Identifier: Apache-2.0
// rollout: has duet-admind replace a service's files on both nodes, or on this one while the other is away.

#include <algorithm>
#include <array>
#include <optional>
#include <ranges>
#include <set>
#include <utility>

#include "cli/change/guard/examination.hpp"
#include "cli/change/guard/guard.hpp"
#include "cli/change/waiting/wait.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/cluster/planned_job.hpp"
#include "cli/commands/cluster/rollout_targets.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/shell/waiting.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/doctor/doctor.hpp"
#include "core/health/file_reports.hpp"
#include "core/health/serving.hpp"
#include "core/health/status_model.hpp"
#include "core/model/options/service_check.hpp"
#include "platform/process/read_file.hpp"
#include "platform/process/replaced_files.hpp"

namespace duet::cli {

namespace {

constexpr Duration move_patience = 60s;
constexpr Duration restart_patience = 5s;  ///< for a duet-admind that has ended in the middle of the job
constexpr Duration loss_patience = 15s;    ///< for the cluster to notice that the other node has gone
constexpr Duration report_patience = 5s;
/// Nobody repeats the hook of a renewal, so the command does. Together the pauses outlast the end of a broken roll-out.
constexpr int attempts_max = 8;
constexpr Duration attempt_pause = 2s;

/// The node on which the service tries the file: the one that runs it, or the less busy one if both do.
NodeId trial_node(const ClusterView& view, const RolloutTarget& target) {
  std::set<NodeId> running;
  for (const ObjectId& reader : target.readers) {
    for (const Node& node : view.effective.nodes) {
      const ResourceOnNode* on = view.state.find(reader, node.id);
      if (on != nullptr && on->may_run) running.insert(node.id);
    }
  }
  return running.size() == 1 ? *running.begin() : less_busy_node(view);
}

/// In the middle of a move the service runs nowhere, and the file would get no trial.
Outcome<const ClusterView*> view_after_move(Shell& shell, const RolloutTarget& target) {
  const auto is_moving = [&](const ClusterView& view) {
    for (const ObjectId& reader : target.readers) {
      const auto runs_it = [&](const Node& node) {
        const ResourceOnNode* on = view.state.find(reader, node.id);
        return on != nullptr && on->activity == Activity::running;
      };
      if (std::ranges::none_of(view.effective.nodes, runs_it))
        return standing(view, plan_of(view), {}).progress == Progress::working;
    }
    return false;
  };
  auto view = shell.view();
  if (view && is_moving(**view)) shell.note("Waiting for the service to start, so that it can try the file.\n");
  const Instant deadline = shell.machine().now() + move_patience;
  while (view && is_moving(**view) && shell.machine().now() < deadline) view = shell.refresh(1s);
  return view;
}

/// The names and the kept copies of the roll-out that has brought this node its present file, as NAME FILE....
Outcome<std::vector<std::string>> arguments_to_go_back(Shell& shell, const Outcome<NodeSurvey>& own,
                                                       const std::string& name) {
  const auto kept = list_replaced_files(shell.machine().state_directory + "-execd");
  if (!kept) return failure(to_failure(kept.error()));
  if (!own) return std::unexpected(own.error());
  const auto precedes_present = [&](const ReplacedFile& old) {
    const CoveredFile* present = own->find(path_of_name(own->places, old.name));
    return present != nullptr && present->digest.starts_with(old.successor);
  };
  const auto last = std::ranges::find(*kept, name, &ReplacedFile::name);
  if (last == kept->end()) {
    return failure({.code = Exit::not_found,
                    .what = formatted("no roll-out has replaced {} on this node", cited(name)),
                    .fix = "if it was edited here in place and then rolled out, run this command on the other node"});
  }
  std::vector<std::string> arguments;
  bool is_current = true;
  for (const ReplacedFile& old : *kept) {
    if (old.number != last->number) continue;
    arguments.insert(old.name == name ? arguments.begin() : arguments.end(), {old.name, old.path});
    is_current = is_current && precedes_present(old);
  }
  if (is_current) return arguments;
  return failure({.what = formatted("this node no longer has what the last roll-out of {} installed here", cited(name)),
                  .why = "going back would also undo a later change",
                  .fix = formatted("try the other node, or to go back anyway: duet rollout {}",
                                   join(arguments | std::views::transform(shell_word), " "))});
}

Outcome<std::vector<RolloutTarget>> find_targets(Shell& shell, const ClusterView& view, const Outcome<NodeSurvey>& own,
                                                 const std::vector<std::string>& arguments) {
  std::vector<RolloutTarget> targets;
  for (std::size_t at = 0; at < arguments.size(); at += 2) {
    targets.push_back(DUET_TRY(find_target(own, view.effective, arguments[at])));
  }
  if (std::ranges::none_of(targets, [](const auto& one) { return !one.path.empty(); })) return targets;
  for (const Node& node : view.effective.nodes) {
    if (node.id == view.self || !std::ranges::contains(view.state.joined(), node.id)) continue;
    const auto theirs = DUET_TRY(survey_of(shell, node.name));
    for (std::size_t index = 0; index < targets.size(); ++index) {
      DUET_TRY(check_same_file(*own, theirs, node.name, targets[index], arguments[2 * index]));
    }
  }
  return targets;
}

Outcome<std::vector<ListedContent>> read_drafts(const std::vector<RolloutTarget>& targets,
                                                const std::vector<std::string>& arguments) {
  std::vector<ListedContent> files;
  std::size_t room = transfer_size_max;
  for (std::size_t at = 0; at < arguments.size(); at += 2) {
    auto content = read_file(arguments[at + 1], room);
    if (!content) {
      return failure({.what = formatted("{} cannot be rolled out", cited(arguments[at + 1])),
                      .why = content.error().what,
                      .fix = "name readable files of at most 512 KiB in all"});
    }
    room -= content->size();
    files.push_back({targets[at / 2].name, std::move(*content)});
  }
  return files;
}

Objections empty_drafts(const std::vector<ListedContent>& files, const std::vector<std::string>& arguments) {
  Objections objections;
  for (std::size_t index = 0; index < files.size(); ++index) {
    if (!files[index].content.view().empty()) continue;
    objections.push_back({Check::values,
                          Weight::flaw,
                          {.what = formatted("{} cannot be rolled out", cited(arguments[2 * index + 1])),
                           .why = "it is empty",
                           .fix = "add --force if that is intended"}});
  }
  return objections;
}

/// The nodes on which the resource runs. The cluster may not know that of a unit that it does not manage.
std::vector<NodeId> nodes_running(Shell& shell, const ClusterView& view, const Primitive& primitive) {
  std::vector<NodeId> nodes = serving_nodes(view, primitive.id);
  const std::string unit = doctor::unit_of(primitive);
  if (!primitive.agent.may_be_unit() || command_to_manage(view, primitive.id).empty()) return nodes;
  const auto result = shell.setup(DescribeNodes{{}, ExamineMachine{{unit}, {}}}, {.progress = [](const auto&) {}});
  if (!result) return nodes;
  for (const NodeOutcome& answer : result->nodes) {
    const Node* node = view.effective.node(answer.node);
    if (node == nullptr || !answer.facts || !answer.facts->examined) continue;
    for (const UnitFact& fact : answer.facts->examined->units) {
      if (fact.installed) std::erase(nodes, node->id);
      if (fact.active) nodes.push_back(node->id);
    }
  }
  return nodes;
}

/// The resources that read one of the files, and that run on a node where their check does not keep failing.
std::vector<ObjectId> serving_users(Shell& shell, const ClusterView& view, const std::vector<RolloutTarget>& targets) {
  std::vector<ObjectId> serving;
  for (const Primitive& primitive : view.effective.primitives) {
    const auto is_read = [&](const RolloutTarget& one) { return std::ranges::contains(one.readers, primitive.id); };
    const auto answers = [&](NodeId node) { return !view.state.node(node).fitness.is_mute(primitive.id); };
    if (std::ranges::any_of(targets, is_read) && std::ranges::any_of(nodes_running(shell, view, primitive), answers))
      serving.push_back(primitive.id);
  }
  return serving;
}

/// duet-admind must stop at a doubt on its way, so it is told in advance what the guard will say.
Outcome<SetupResult> order_under_guard(Shell& shell, const Invocation& call, RollOutFile wanted) {
  wanted.needs_evidence = would_refuse(shell, call, Check::readiness, Weight::outage);
  wanted.is_strict = would_refuse(shell, call, Check::readiness, Weight::doubt);
  auto result = order_anyway(shell, std::move(wanted));
  if (!result) return result;
  const auto stop = failure_of(*result);
  if (stop && stop->code != Exit::dangerous) return failure(*stop);
  if (!stop && result->doubt.empty()) return result;
  const Objection doubt{Check::readiness, result->doubt.empty() ? Weight::doubt : Weight::outage,
                        stop.value_or(Failure{.what = "the new content may not work", .why = result->doubt})};
  DUET_TRY(judge(shell, call, {doubt}));
  if (stop && !call.has("dry-run")) return failure(*stop);
  return result;
}

/// The status that follows a failure must know that the job has ended, and which files the nodes were left with.
void await_health(Shell& shell, const Invocation& call, const Failure& ended) {
  for (Waiting wait{shell, restart_patience, 100ms}; ended.code == Exit::unknown_result && wait.again();) {
    if (const auto view = shell.refresh(0s); !view || !(*view)->job) break;
  }
  static_cast<void>(renew_readiness(shell, call));
}

/// The boots of the nodes that are in the cluster and stay there.
std::vector<BootId> staying_boots(const ClusterView& view) {
  std::vector<BootId> boots;
  for (const NodeId node : view.state.joined()) {
    if (!view.state.node(node).leaving) boots.push_back(view.state.node(node).incarnation.boot);
  }
  return boots;
}

/// Waits for a running job, which ends or expires, and then for a node that joins, leaves or catches up.
void await_turn(Shell& shell) {
  std::string told;
  for (Outcome<void> idle; !(idle = refuse_beside_job(shell)); shell.forget_view()) {
    if (std::exchange(told, idle.error().what) != idle.error().what) {
      // A reboot waits for a good health, which this roll-out may be meant to restore.
      const auto view = shell.view();
      const bool is_reboot = view && (*view)->job && (*view)->job->kind == PlannedJob::Kind::reboot;
      shell.note(formatted("Waiting: {}.{}\n", told, is_reboot ? " To end it: duet node reboot --cancel" : ""));
    }
    shell.machine().sleep(500ms);
  }
  const auto is_in_transit = [](const auto& entry) {
    const NodeState& node = entry.second;
    if (node.membership != Membership::joined) return node.membership == Membership::present;
    return node.leaving || (node.fitness.readiness && node.fitness.readiness->round == 0);
  };
  auto view = shell.view();
  for (Waiting wait{shell, move_patience}; view && wait.again(); view = shell.refresh(1s)) {
    if (!is_catching_up(**view) && std::ranges::none_of((*view)->state.nodes, is_in_transit)) return;
  }
}

/// Whether the failure says nothing about the files. `before`: the staying_boots() at the beginning of the attempt.
bool is_worth_repeating(Shell& shell, const Failure& ended, const std::vector<BootId>& before) {
  if (std::ranges::contains(std::array{Exit::busy, Exit::not_running, Exit::disconnected, Exit::timeout}, ended.code))
    return true;
  if (ended.code != Exit::unknown_result && ended.code != Exit::dangerous) return false;
  for (Waiting wait{shell, ended.code == Exit::dangerous ? 0s : loss_patience, 200ms}; wait.again();) {
    const auto view = shell.refresh(0s);
    if (!view || staying_boots(**view) != before) return view.has_value();
  }
  return false;
}

void warn_of_unchecked(Shell& shell, const ClusterConfig& config, const std::vector<ObjectId>& serving) {
  for (const Primitive& one : config.primitives) {
    if (!std::ranges::contains(serving, one.id) || !one.agent.may_be_unit() || has_check(one.meta)) continue;
    shell.warn(one.id + " has no check, so a roll-out notices if it stops, but not if its answers are wrong",
               formatted("duet resource meta {} check-url=URL", one.id));
  }
}

class RolloutCommand {
 public:
  RolloutCommand(Shell& shell, const Invocation& call) : shell_{shell}, call_{call} {}

  Outcome<Exit> run() {
    std::optional<Failure> first;  // it tells which files the nodes were left with
    for (int attempts = 1;; ++attempts) {
      await_turn(shell_);
      const std::vector<BootId> before = staying_boots(*DUET_TRY(shell_.view()));
      const auto result = attempt();
      if (result) return call_.has("dry-run") ? only_shown(shell_, "") : ordered(shell_, *result);
      const bool repeats = is_worth_repeating(shell_, result.error(), before);
      shell_.forget_view();
      if (repeats && !refuse_beside_job(shell_)) --attempts;  // another command was quicker
      if (!first || !repeats) first = result.error();
      if (!repeats || attempts >= attempts_max) break;
      shell_.note(formatted("Trying again, because {}.\n", result.error().what));
      shell_.machine().sleep(attempt_pause);
      shell_.forget_view();
    }
    if (!files_.empty() && !call_.has("dry-run")) await_health(shell_, call_, *first);
    return failure(*first);
  }

 private:
  Outcome<SetupResult> attempt() {
    const ClusterView* view = DUET_TRY(shell_.view());
    const auto own = survey_of(shell_, view->effective.node_name(view->self));
    const auto named = DUET_TRY(find_target(own, view->effective, call_.args[0]));
    DUET_TRY(view_after_move(shell_, named));
    static_cast<void>(renew_readiness(shell_, call_));  // so that both nodes know a ready-files that was just set
    const ClusterView now = *DUET_TRY(shell_.view());
    std::vector<NodeId> others = now.state.joined();
    if (!std::ranges::contains(others, now.self))
      return failure({.what = "this node is not in the cluster", .fix = "duet status"});
    const NodeId first = others.size() == 1 ? now.self : trial_node(now, named);
    std::erase(others, first);
    const bool is_new = files_.empty();
    if (is_new) arguments_ = DUET_TRY(call_.has("back") ? arguments_to_go_back(shell_, own, named.name) : call_.args);
    const auto targets = DUET_TRY(find_targets(shell_, now, own, arguments_));
    const std::vector<ObjectId> serving = serving_users(shell_, now, targets);
    if (is_new) {
      auto files = DUET_TRY(read_drafts(targets, arguments_));
      DUET_TRY(judge(shell_, call_, call_.has("back") ? Objections{} : empty_drafts(files, arguments_)));
      files_ = std::move(files);
    }
    auto result = order_under_guard(shell_, call_,
                                    {.name = files_.front().name,
                                     .content = files_.front().content,
                                     .first = now.effective.node_name(first),
                                     .last = others.empty() ? "" : now.effective.node_name(others.front()),
                                     .dry_run = call_.has("dry-run"),
                                     .more = {files_.begin() + 1, files_.end()},
                                     .serving = serving});
    if (result) warn_of_unchecked(shell_, now.effective, serving);
    if (result && others.empty() && !call_.has("dry-run")) await_lag();
    return result;
  }

  /// The status that follows must know that the other node is behind.
  void await_lag() {
    shell_.note("The other node is away. It catches up by itself when it is back.\n");
    for (Waiting wait{shell_, report_patience, 50ms}; wait.again();) {
      const auto view = shell_.refresh(0s);
      if (!view || !lagging_files(**view).empty()) return;
    }
  }

  Shell& shell_;
  const Invocation& call_;
  std::vector<std::string> arguments_;
  std::vector<ListedContent> files_;  ///< read only once: a draft may be a pipe, and --back must not undo itself
};

}  // namespace

Outcome<Exit> rollout(Shell& shell, const Invocation& call) {
  const bool goes_back = call.has("back");
  if (goes_back ? call.args.size() != 1 : call.args.size() % 2 != 0)
    return usage_failure(goes_back ? "--back takes one NAME and no FILE" : "each NAME needs a FILE",
                         "duet rollout NAME FILE [NAME FILE]..., or: duet rollout NAME --back");
  return RolloutCommand{shell, call}.run();
}

}  // namespace duet::cli
