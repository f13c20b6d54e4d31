// SPDX-License-Identifier: Apache-2.0
// stonith fence, confirm, history, level: what is done with fence devices.

#include <algorithm>
#include <set>

#include "cli/change/change.hpp"
#include "cli/change/checks/device_trial.hpp"
#include "cli/change/waiting/wait.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/configuration/show.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/formats/config_text.hpp"
#include "cli/render/result_json.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/shell/waiting.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/patterns.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/fencing/device.hpp"
#include "core/message/cut_off.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/model/text.hpp"
#include "status/status_json.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

constexpr Duration fence_margin = 1min;  // beyond the time for which duetd keeps the request

/// All attempts of one fencing share an event, so its id does not tell a new outcome from an earlier failure.
std::string outcome_key(const FenceEvent& event) {
  return formatted("{} {} {} {}", event.id, event.attempts, event.unix_ms, event.outcome == FenceOutcome::succeeded);
}

/// The outcomes about the target that were there before the request.
std::set<std::string> known_events(const ClusterView& view, NodeId target) {
  std::set<std::string> ids;
  for (const auto& event : view.state.fencing) {
    if (event.target == target && event.outcome != FenceOutcome::pending) ids.insert(outcome_key(event));
  }
  return ids;
}

/// Shows each step of the fencing once.
class FenceNotes {
 public:
  FenceNotes(Shell& shell, NodeId target, std::string name) : shell_{shell}, target_{target}, name_{std::move(name)} {}
  void operator()(const ClusterView& view) {
    for (const auto& progress : view.fencing) {
      if (progress.target != target_) continue;
      std::string step = formatted("{}: {}", name_, escape_line(progress.step, 200));
      if (!progress.last_error.empty()) step += formatted("; last: {}", escape_line(progress.last_error, 200));
      if (step == last_) continue;
      shell_.note(step + "\n");
      last_ = std::move(step);
    }
  }

 private:
  Shell& shell_;
  NodeId target_;
  std::string name_;
  std::string last_;
};

/// What came of it, by the event in the history: duetd's answer says only that there is one.
Outcome<Exit> outcome_of(Shell& shell, NodeId target, const std::string& name, const std::set<std::string>& before,
                         Instant start, Duration limit) {
  for (Waiting wait{shell, start + limit - shell.machine().now()}; wait.again();) {
    auto view = DUET_TRY(shell.refresh(1s));
    for (const auto& event : view->state.fencing) {
      if (event.target != target || event.outcome == FenceOutcome::pending) continue;
      if (before.contains(outcome_key(event))) continue;
      const auto took = seconds_text((shell.machine().now() - start) / 1ms);
      if (event.outcome == FenceOutcome::succeeded) {
        const bool verified = event.verified != Verified::nothing;
        shell.note(formatted("{}: {}{} after {}\n", name, verified ? "off, verified" : "fenced, as reported",
                             event.device.empty() ? "" : " through " + escape_line(event.device, 80), took));
        const bool json = shell.format == Format::json;
        shell.out(json ? result_json({.changed = true, .dry_run = false, .reply = {}})
                       : formatted("Node: {} fenced\n", name));
        return Exit::ok;
      }
      const Finding* own = cut_off(*view);
      return failure({.code = Exit::failed,
                      .id = "E17",
                      .what = formatted("fencing {} failed after {}", name, took),
                      .why = escape_line(event.detail, 300),
                      .fix = own != nullptr
                                 ? own->text_with_fix()
                                 : "duet stonith status; if it is certainly off: duet stonith confirm " + name,
                      .subject = name});
    }
  }
  return failure({.code = Exit::timeout,
                  .what = formatted("{} is not fenced yet", name),
                  .fix = formatted("fencing is retried until it succeeds; duet why {}", name)});
}

/// corosync withholds quorum from a node that has started alone, even when its peer is known to be off.
void stop_waiting_for(Shell& shell, const std::string& name) {
  const auto result = order(shell, UnblockQuorum{});
  if (result) return shell.note(formatted("Quorum unblocked: this node no longer waits for {}\n", name));
  shell.warn(formatted("nothing starts yet, because corosync still waits for {}: {}", name, result.error().what),
             (result.error().fix.empty() ? "" : result.error().fix + "; then: ") + "duet quorum unblock");
}

}  // namespace

Outcome<Exit> stonith_fence(Shell& shell, const Invocation& call) {
  DUET_TRY(approve_exit(shell, call, {ClusterVerb::kill, {call.args[0]}, false}));
  auto view = DUET_TRY(shell.view());
  auto target = DUET_TRY(find_node(view->effective, call.args[0]));
  const std::string name = call.args[0];
  const Node* node = view->effective.node(target);
  const auto& devices = view->effective.devices;
  const auto is_used = [&](const FenceDevice& device) {
    return device_covers(device, *node) && !levels_leave_out(view->effective, device, *node);
  };
  if (std::ranges::none_of(devices, is_used)) {
    return failure({.code = Exit::failed,
                    .what = formatted("no fence device can fence {}", name),
                    .fix = devices.empty() ? "duet stonith create --help" : cover_fix(view->effective, target),
                    .subject = name});
  }
  for (const auto& device : devices) {
    if (is_used(device)) shell.note(formatted("{}: device {} ({})\n", name, device.id, device.agent));
  }
  const auto before = known_events(*view, target);
  const FenceAction action = call.has("off") ? FenceAction::off : FenceAction::reboot;
  const ClusterAction request = FenceNode{target, action};
  if (call.has("dry-run")) return submit(shell, call, {.body = request});
  const Instant start = shell.machine().now();
  const bool waits_for_all = view->waiting_for_all;
  FenceNotes notes{shell, target, name};
  CallOptions waiting;
  const Duration limit = fence_request_limit(view->effective, *node) + fence_margin;
  waiting.timeout = limit;
  waiting.progress = [&](const ClusterView& now) { notes(now); };
  DUET_TRY(send_change(shell, call, request, false, waiting));
  auto fenced = outcome_of(shell, target, name, before, start, limit);
  if (fenced && waits_for_all) stop_waiting_for(shell, name);
  return fenced;
}

Outcome<Exit> stonith_confirm(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  auto target = DUET_TRY(find_node(view->effective, call.args[0]));
  const std::string& name = call.args[0];
  if (target == view->self) {
    return failure({.code = Exit::failed,
                    .what = formatted("{} is this node: it is not off", name),
                    .fix = "name the node that is off",
                    .subject = name});
  }
  if (const Finding* own = cut_off(*view)) shell.warn(formatted("{} may be running, because {}", name, own->text));
  const ClusterAction request = ConfirmFenced{target};
  DUET_TRY(judge(shell, call, check_power_state(shell, call, target, name)));
  DUET_TRY(confirm(shell, call,
                   formatted("If node '{}' is not powered off or it does have access to shared resources, data "
                             "corruption and/or cluster failure may occur",
                             name),
                   name));
  if (call.has("dry-run")) return submit(shell, call, {.body = request});
  shell.yes = true;
  const Change change{.body = request, .stdout_text = formatted("Node: {} confirmed fenced\n", name)};
  if (!view->waiting_for_all) return submit(shell, call, change);
  const auto limit = DUET_TRY(wait_limit(call));
  Invocation at_once = call;  // without quorum there is nothing to wait for
  std::erase_if(at_once.options, [](const auto& option) { return option.first == "wait"; });
  DUET_TRY(submit(shell, at_once, change));
  stop_waiting_for(shell, name);
  return call.has("wait") ? wait_for(shell, Goal{}, limit) : Exit::ok;
}

Outcome<Exit> stonith_cancel(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const std::string& name = call.args[0];
  auto target = DUET_TRY(find_node(view->effective, name));
  const ClusterAction request = StopFencing{target, {}};
  return submit(shell, call, {.body = request, .stdout_text = formatted("Node: {} fencing cancelled\n", name)});
}

Outcome<Exit> stonith_history(Shell& shell, const Invocation& call) {
  std::vector<std::string> words = call.args;
  if (!words.empty() && words[0] == "show") words.erase(words.begin());
  if (!words.empty() && words[0] == "update") words.erase(words.begin());  // both nodes always hold the same history
  auto view = DUET_TRY(shell.view());
  if (words.size() > 1) return usage_failure("at most one node can be given");
  if (!words.empty()) {
    DUET_TRY(find_node(view->effective, words[0]));
  }
  StatusModel model = status_model(*view, plan_of(*view));
  std::erase_if(model.fencing_history, [&](const auto& line) { return !words.empty() && line.target != words[0]; });
  shell.out(shell.format == Format::json ? status_json(model, {}) : fencing_history_text(model));
  return Exit::ok;
}

Outcome<Exit> stonith_history_cleanup(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  ClearFenceHistory action;
  if (!call.args.empty()) {
    action.target = DUET_TRY(find_node(view->effective, call.args[0]));
  }
  const std::string text =
      formatted("cleaning up fencing-history for node {}\n", call.args.empty() ? "*" : call.args[0]);
  const ClusterAction request = action;
  return submit(shell, call, {.body = request, .stdout_text = text});
}

namespace {

Outcome<std::uint32_t> level_number(const std::string& text) {
  if (text.size() == 1 && text[0] >= '1' && text[0] <= '9') return static_cast<std::uint32_t>(text[0] - '0');
  return usage_failure(formatted("{} is not a level", cited(text)), "1 to 9");
}

/// Device ids, also with commas between (pcs 0.9).
Outcome<std::vector<ObjectId>> device_ids(const ClusterConfig& config, const std::vector<std::string>& words,
                                          std::size_t from) {
  std::vector<ObjectId> ids;
  for (std::size_t i = from; i < words.size(); ++i) {
    for (const auto part : split(words[i], ',')) {
      DUET_TRY(need(config, part, Wanted::device));
      ids.emplace_back(part);
    }
  }
  return ids;
}

/// [[target] NODE] [[stonith] ID...]
Outcome<DeleteLevels> chosen_levels(const ClusterConfig& config, const std::vector<std::string>& words) {
  const auto is_keyword = [&](std::size_t at, std::string_view word) {
    return at + 1 < words.size() && words[at] == word;
  };
  DeleteLevels edit;
  std::size_t from = is_keyword(0, "target") ? 1 : 0;
  if (from == 1 || (!words.empty() && (config.node(words[0]) != nullptr || words[0].find('%') != std::string::npos))) {
    const auto nodes = DUET_TRY(nodes_named(config, words[from++]));
    if (nodes.size() == 1) edit.target = nodes.front();
  }
  edit.devices = DUET_TRY(device_ids(config, words, is_keyword(from, "stonith") ? from + 1 : from));
  return edit;
}

}  // namespace

Outcome<Exit> level_show(Shell& shell, const Invocation& /*call*/) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  if (shell.format == Format::cmd) {
    ClusterConfig shown = without_content(config);
    shown.levels = config.levels;
    print_commands(shell, shown);
  } else {
    shell.out(shell.format == Format::json ? config_part_json("duet.levels/1", config, {"levels"})
                                           : levels_text(config));
  }
  return Exit::ok;
}

Outcome<Exit> level_add(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  auto level = DUET_TRY(level_number(call.args[0]));
  const auto targets = DUET_TRY(nodes_named(config, call.args[1]));
  std::vector<std::string> words = call.args;
  if (words.size() > 3 && words.back().starts_with("id=")) {
    shell.note("Note: a level is known by its node and number, so the id is not stored\n");
    words.pop_back();
  }
  const auto devices = DUET_TRY(device_ids(config, words, 2));
  std::vector<ConfigEdit> edits;
  Objections found;
  for (const NodeId target : targets) {
    const Node& node = *config.node(target);
    for (const ObjectId& id : devices) {
      FenceDevice device = *config.device(id);
      device.meta.erase(target_role_name);
      if (device_covers(device, node)) continue;
      found.flaw(Check::device,
                 {.what = formatted("{} cannot fence {}, so this level would never be used", id, node.name),
                  .fix = formatted("add {} to the pcmk_host_map or pcmk_host_list of {}", node.name, id),
                  .subject = id});
    }
    const FenceLevel wanted{target, level, devices};
    if (!std::ranges::contains(config.levels, wanted)) edits.emplace_back(AddLevel{wanted});
  }
  DUET_TRY(judge(shell, call, found));
  if (edits.empty()) return unchanged_config(shell, call);
  return submit(shell, call, {.body = std::move(edits)});
}

Outcome<Exit> level_delete(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  auto level = DUET_TRY(level_number(call.args[0]));
  auto edit = DUET_TRY(chosen_levels(view->effective, call.args_from(1)));
  edit.level = level;
  return submit(shell, call, {.body = std::vector<ConfigEdit>{std::move(edit)}});
}

Outcome<Exit> level_clear(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  auto edit = DUET_TRY(chosen_levels(view->effective, call.args));
  if (view->effective.levels.empty()) return unchanged_config(shell, call);
  return submit(shell, call, {.body = std::vector<ConfigEdit>{std::move(edit)}});
}

Outcome<Exit> level_verify(Shell& shell, const Invocation& /*call*/) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  std::vector<Finding> findings;
  for (const auto& level : config.levels) {
    const Node* node = config.node(level.target);
    for (const auto& id : level.devices) {
      const FenceDevice* device = config.device(id);
      if (node != nullptr && device != nullptr && device_covers(*device, *node)) continue;
      const std::string target = config.node_name(level.target);
      findings.push_back({Code::config_invalid, Severity::error, id, "",
                          formatted("level {} of {}: {}", level.level, target, id),
                          formatted("duet stonith level delete {} {} {}", level.level, target, id)});
    }
  }
  if (shell.format == Format::json) {
    shell.out(findings_json(findings, findings.empty()));
    return findings.empty() ? Exit::ok : Exit::failed;
  }
  if (findings.empty()) return Exit::ok;
  std::string wrong;
  for (const auto& finding : findings) wrong += (wrong.empty() ? "" : "; ") + finding.text;
  return failure(
      {.code = Exit::failed, .what = "fencing levels name devices that cannot fence their node", .why = wrong});
}

}  // namespace duet::cli
