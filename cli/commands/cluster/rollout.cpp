// SPDX-License-Identifier: Apache-2.0
// rollout: has duet-admind replace a service's files on both nodes.

#include <algorithm>
#include <ranges>
#include <set>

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
#include "core/health/serving.hpp"
#include "core/health/status_model.hpp"
#include "platform/process/read_file.hpp"
#include "platform/process/replaced_files.hpp"

namespace duet::cli {

namespace {

constexpr Duration move_patience = 60s;
constexpr Duration restart_patience = 5s;  ///< for a duet-admind that has ended in the middle of the job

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
    if (node.id == view.self) continue;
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
                        stop.value_or(Failure{.what = "a doubt about the new content", .why = result->doubt})};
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

}  // namespace

Outcome<Exit> rollout(Shell& shell, const Invocation& call) {
  DUET_TRY(refuse_beside_job(shell));
  const bool goes_back = call.has("back");
  if (goes_back ? call.args.size() != 1 : call.args.size() % 2 != 0)
    return usage_failure(goes_back ? "--back takes one NAME and no FILE" : "each NAME needs a FILE",
                         "duet rollout NAME FILE [NAME FILE]..., or: duet rollout NAME --back");
  auto view = shell.view();
  DUET_TRY(view);
  const auto own = survey_of(shell, (*view)->effective.node_name((*view)->self));
  const auto named = DUET_TRY(find_target(own, (*view)->effective, call.args[0]));
  view = view_after_move(shell, named);
  DUET_TRY(view);
  const std::vector<NodeId> nodes = (*view)->state.joined();
  if (nodes.size() != 2) {
    return failure({.what = "a roll-out needs both nodes in the cluster",
                    .why = "their files would differ afterwards",
                    .fix = "duet status"});
  }
  const NodeId first = trial_node(**view, named);
  static_cast<void>(renew_readiness(shell, call));  // so that both nodes know a ready-files that was just set
  if (view = shell.view(); !view) return std::unexpected(view.error());
  const auto arguments = DUET_TRY(goes_back ? arguments_to_go_back(shell, own, named.name) : call.args);
  const auto targets = DUET_TRY(find_targets(shell, **view, own, arguments));
  const auto files = DUET_TRY(read_drafts(targets, arguments));
  DUET_TRY(judge(shell, call, goes_back ? Objections{} : empty_drafts(files, arguments)));
  const auto result = order_under_guard(shell, call,
                                        {.name = files.front().name,
                                         .content = files.front().content,
                                         .first = (*view)->effective.node_name(first),
                                         .last = (*view)->effective.node_name(nodes[nodes[0] == first ? 1 : 0]),
                                         .dry_run = call.has("dry-run"),
                                         .more = {files.begin() + 1, files.end()},
                                         .serving = serving_users(shell, **view, targets)});
  if (!result && !call.has("dry-run")) await_health(shell, call, result.error());
  if (!result) return std::unexpected(result.error());
  if (call.has("dry-run")) return only_shown(shell, "");
  if (own) compare_added_files(shell, *own, targets);
  return ordered(shell, *result);
}

}  // namespace duet::cli
