// SPDX-License-Identifier: Apache-2.0
// See object_checks.hpp.
#include "cli/change/checks/object_checks.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <set>

#include "cli/change/checks/agent_check.hpp"
#include "cli/change/checks/alert_check.hpp"
#include "cli/change/checks/change_review.hpp"
#include "cli/change/checks/device_trial.hpp"
#include "cli/change/checks/machine_check.hpp"
#include "cli/change/checks/sbd_check.hpp"
#include "cli/words/words.hpp"
#include "core/agentapi/kept_secrets.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/model/fence_cover.hpp"
#include "core/model/options.hpp"

namespace duet::cli {

namespace {

constexpr Duration check_progress_interval = 2s;

template <class Object>
Outcome<void> check_object_parameters(Shell& shell, const Invocation& call, const AgentRef& agent,
                                      const Object& object) {
  if (skips_check(shell, call, "parameters")) return {};
  const auto metadata = shell.agents().metadata(agent);
  if (!metadata) return tl::unexpected(metadata.error());
  const bool fence = agent.standard == "stonith";
  const ParameterCheck check{*metadata, fence ? agent.type : agent.text(), object.id, fence};
  std::vector<std::string> warnings;
  auto good = check_parameters(check, object.parameters, warnings);
  if (!good && good.error().id == "E05") good.error().fix = "add it; to skip this check: --skip-check=parameters";
  for (const std::string& warning : warnings) shell.warn(fmt::format("{}: {}", object.id, warning));
  return good;
}

Outcome<void> check_changed_resource(Shell& shell, Invocation call, const ClusterView& view, const ClusterConfig& asked,
                                     const Primitive& wanted, std::set<AgentRef>& examined) {
  const Primitive* before = view.effective.primitive(wanted.id);
  if (before != nullptr && before->agent != wanted.agent) before = nullptr;
  if (before != nullptr && before->parameters == wanted.parameters) return {};
  if (before == nullptr) {
    // A backup must be restorable before its software is installed.
    const auto found = resolve_resource_agent(shell, wanted.agent.text(), view);
    if (!found && !shell.force) return tl::unexpected(found.error());
    if (!found) shell.warn(fmt::format("{}: {}", wanted.id, found.error().what));
    if (resource_options(asked, wanted).stopped) call.options.emplace_back("disabled", "");
    if (!examined.insert(wanted.agent).second) call.options.emplace_back("skip-check", "agent");
  }
  if (auto good = check_object_parameters(shell, call, wanted.agent, wanted); !good) return good;
  return check_on_machines(shell, call, view, wanted, before, &asked);
}

Outcome<void> check_changed_device(Shell& shell, const Invocation& call, const ClusterView& view,
                                   const FenceDevice& wanted) {
  const FenceDevice* before = view.effective.device(wanted.id);
  const bool same = before != nullptr && before->agent == wanted.agent && before->parameters == wanted.parameters;
  if (same && (device_enabled(*before) || !device_enabled(wanted))) return {};
  const auto agent = resolve_fence_agent(shell.agents(), wanted.agent, view.node_name);
  if (!agent && !shell.force) return tl::unexpected(agent.error());
  if (!agent) shell.warn(fmt::format("{}: {}", wanted.id, agent.error().what));
  if (auto good = check_object_parameters(shell, call, {"stonith", "", wanted.agent}, wanted); !good) return good;
  std::vector<std::string> warnings;
  if (auto good = check_host_map(view.effective, wanted.parameters, warnings); !good) return good;
  for (const std::string& warning : warnings) shell.warn(fmt::format("{}: {}", wanted.id, warning));
  if (!wants_device_trial(shell, call, wanted)) return check_device_use(shell, view.effective, wanted);
  return try_device(shell, call, view.effective, wanted);
}

/// Adds the object's id to an error, because one change can contain many objects.
Outcome<void> naming_object(const ObjectId& id, Outcome<void> result) {
  if (result) return result;
  Failure& failed = result.error();
  const bool named = failed.what.starts_with(id + " ") || failed.what.starts_with(id + ":");
  if (!named) failed.what = fmt::format("{}: {}", id, failed.what);
  failed.subject = id;
  return result;
}

}  // namespace

Outcome<ResolvedAgent> resolve_resource_agent(Shell& shell, std::string_view typed, const ClusterView& view) {
  auto resolved = resolve_agent(shell.agents(), typed, view.node_name);
  if (!resolved) return resolved;
  if (const auto at = unit_file_name(resolved->agent.type).find("@.");
      resolved->agent.standard == "systemd" && at != std::string::npos) {
    return usage_failure(
        fmt::format("{} is a template unit", cited(resolved->agent.type)),
        fmt::format("name an instance, such as systemd:{}", std::string{resolved->agent.type}.insert(at + 1, "main")));
  }
  return resolved;
}

bool wants_device_trial(Shell& shell, const Invocation& call, const FenceDevice& device) {
  if (!device_enabled(device) || call.has("no-proof") || shell.force || shell.is_file()) return false;
  const bool new_secret = std::ranges::any_of(device.parameters, [](const auto& parameter) {
    return is_secret(parameter.first) && !is_secret_reference(parameter.second);
  });
  if (!new_secret || !call.has("dry-run")) return true;
  shell.warn(fmt::format("{} was not tested: a dry run does not store its secret on the nodes", device.id));
  return false;
}

Outcome<void> check_changed_objects(Shell& shell, const Invocation& call, const ClusterView& view,
                                    const ClusterConfig& asked) {
  // Drop -f: the checks take it to mean "no cluster", but here it only names the input file.
  Invocation live = call;
  std::erase_if(live.options, [](const auto& option) { return option.first == "file"; });
  std::set<AgentRef> examined;  // the nodes are asked about each agent once
  Instant told = shell.machine().now();
  for (const Primitive& wanted : asked.primitives) {
    if (const Instant now = shell.machine().now(); now - told >= check_progress_interval) {
      shell.note(
          fmt::format("Checked {} of {} resources...\n", &wanted - asked.primitives.data(), asked.primitives.size()));
      told = now;
    }
    if (auto good = naming_object(wanted.id, check_changed_resource(shell, live, view, asked, wanted, examined));
        !good) {
      return good;
    }
  }
  if (auto good = check_sbd_change(shell, live, view, asked); !good) return good;
  for (const FenceDevice& wanted : asked.devices) {
    if (auto good = naming_object(wanted.id, check_changed_device(shell, live, view, wanted)); !good) return good;
  }
  for (const Alert& wanted : asked.alerts) {
    if (auto good = check_alert(shell, live, view, wanted); !good) return good;
  }
  return {};
}

}  // namespace duet::cli
