// SPDX-License-Identifier: Apache-2.0
// See check_trial.hpp.
#include "cli/change/checks/check_trial.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "cli/change/checks/change_review.hpp"
#include "core/base/escape.hpp"
#include "core/model/service_check.hpp"

namespace duet::cli {

namespace {

constexpr Duration first_attempt_limit = 3s;  // the default timeout, and the tick that reports the result

struct ChangedCheck {
  ObjectId resource;
  NodeId node;  ///< where it can be tried; this node if possible
  Attributes settings;
};

std::vector<ChangedCheck> changed_checks(const ClusterView& view, const ClusterConfig& after) {
  std::vector<ChangedCheck> checks;
  if (!has_service_checks(after)) return checks;
  for (const Primitive& primitive : after.primitives) {
    const Primitive* was = view.effective.primitive(primitive.id);
    // The check may be meant for an address or a port that the same change brings.
    if (was == nullptr || was->parameters != primitive.parameters) return {};
    std::optional<ChangedCheck> check;
    for (const NodeId node : serving_nodes(view, primitive.id)) {
      const bool promoted = view.state.find(primitive.id, node)->promotion != Promotion::none;
      Attributes settings = check_settings_in_role(after, primitive, promoted);
      if (settings.empty() || settings == check_settings_in_role(view.effective, *was, promoted)) continue;
      if (!check || node == view.self) check = ChangedCheck{primitive.id, node, std::move(settings)};
    }
    if (check) checks.push_back(std::move(*check));
  }
  return checks;
}

std::optional<CheckReport> attempt_once(Shell& shell, const Attributes& settings) {
  auto output = shell.machine().run({.command = {check_program, "--once"}, .environment = check_environment(settings)});
  return output ? take_check_report(output->text) : std::nullopt;
}

}  // namespace

Objections try_changed_checks(Shell& shell, const Invocation& call, const ClusterView& view,
                              const ClusterConfig& after) {
  Objections objections;
  const auto doubt = [&](std::string text) {
    objections.push_back({Check::service, Weight::doubt, {.what = std::move(text)}});
  };
  if (is_skipped(call, Check::service)) return objections;
  for (const ChangedCheck& check : changed_checks(view, after)) {
    if (!check.settings.contains(check_url_name)) continue;  // only duet-execd runs a script
    const std::string name = "the check of " + escape_line(check.settings.at(check_url_name), 120);
    const std::string node = view.effective.node_name(check.node);
    if (check.node != view.self) {
      if (call.has("safe") || call.has("dry-run"))
        doubt(fmt::format("{} can be tried only on {}, where {} runs", name, node, check.resource));
      continue;
    }
    const auto report = attempt_once(shell, check.settings);
    if (!report || report->verdict == CheckVerdict::impossible) {
      doubt(fmt::format("{} cannot run on {}: {}", name, node, report ? report->why : "no result"));
    } else if (report->verdict != CheckVerdict::passed) {
      doubt(fmt::format("{} fails on {}, so {} would be restarted: {}", name, node, check.resource, report->why));
    }
  }
  return objections;
}

void watch_changed_checks(Shell& shell, const ClusterView& before, const ClusterConfig& after) {
  const Instant deadline = shell.machine().now() + first_attempt_limit;
  for (const ChangedCheck& check : changed_checks(before, after)) {
    const Fitness& earlier = before.state.node(check.node).fitness;
    if ((check.node == before.self && check.settings.contains(check_url_name)) || !earlier.checks) continue;
    const ServiceNote* old = earlier.check_of(check.resource);
    do {
      const auto view = shell.refresh(250ms);
      if (!view) return;
      const ServiceNote* verdict = (*view)->state.node(check.node).fitness.check_of(check.resource);
      if (verdict == nullptr || (old != nullptr && old->text == verdict->text)) continue;
      if (!verdict->text.empty()) {
        shell.warn(
            fmt::format("{} will be restarted on {} unless it answers: {}", check.resource, after.node_name(check.node),
                        escape_line(verdict->text, 300)),
            fmt::format("correct the check, or undo the change: duet rollback {}", before.committed.position.index));
      }
      break;
    } while (shell.machine().now() < deadline);
  }
}

}  // namespace duet::cli
