// SPDX-License-Identifier: Apache-2.0
// See hand_back.hpp.
#include "cli/commands/pacemaker/hand_back.hpp"

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/handlers.hpp"
#include "core/model/agent_calls.hpp"
#include "core/model/node_health.hpp"
#include "core/model/options.hpp"

namespace duet::cli {

Outcome<void> set_maintenance(Shell& shell, const Invocation& call, bool wanted) {
  const SetAttributes edit{AttributeScope::properties, {{"maintenance-mode", wanted ? "true" : ""}}};
  if (auto sent = send_change(shell, call, std::vector<ConfigEdit>{edit}, false); !sent) {
    return tl::unexpected(sent.error());
  }
  const auto view = shell.refresh(Duration{0});
  if (!view) return tl::unexpected(view.error());
  if (cluster_options((*view)->committed.config).maintenance_mode == wanted) return {};
  return failure({.what = "maintenance-mode could not be changed on both nodes", .fix = "duet status"});
}

Outcome<void> retire_duetd(Shell& shell, const Invocation& call) {
  const auto view = shell.refresh(Duration{0});
  if (view && !(*view)->effective.primitives.empty()) {
    if (auto held = set_maintenance(shell, call, true); !held) return held;
  }
  return order(shell, ControlNodes{ClusterVerb::stop_duetd, {}, true}).map([](const SetupResult&) {});
}

Outcome<void> restore_pacemaker(Shell& shell, const std::vector<Managers>& managers,
                                const std::vector<AgentValue>& values) {
  if (auto started = order(shell, ControlNodes{ClusterVerb::start_pacemaker, {}, true}); !started) {
    return tl::unexpected(started.error());
  }
  for (const Managers& one : managers) {
    if (!one.pacemaker.enabled && !one.duetd.enabled) continue;
    if (auto enabled = order(shell, ControlNodes{ClusterVerb::enable_pacemaker, {one.node}, false}); !enabled) {
      return tl::unexpected(enabled.error());
    }
  }
  Pacemaker pacemaker{shell};
  shell.note("Waiting for Pacemaker to probe the resources...\n");
  if (auto idle = pacemaker.wait_until_idle(); !idle) return idle;
  for (const AgentValue& value : values) {
    if (auto written = pacemaker.write(value); !written) return written;
  }
  if (auto idle = pacemaker.wait_until_idle(); !idle) return idle;
  return pacemaker.resume();
}

std::vector<AgentValue> agent_values(const ClusterView& view) {
  const auto is_pacemakers = [](const std::string& name) {
    return name.starts_with("fail-count-") || name.starts_with("last-failure-") ||
           (name.starts_with('#') && !name.starts_with(health_prefix)) || name.starts_with(utilization_prefix) ||
           name == "shutdown" || name == "terminate" || name == "probe_complete";
  };
  std::vector<AgentValue> values;
  for (const auto& [key, attribute] : view.state.attributes) {
    if (!attribute.in_force || key.kind == AttributeKind::hidden || is_pacemakers(key.name)) continue;
    const std::string node = key.kind == AttributeKind::cluster ? "" : view.effective.node_name(key.node);
    values.push_back({key.kind, node, key.name, *attribute.in_force});
  }
  return values;
}

Outcome<Exit> cluster_hand_back(Shell& shell, const Invocation& call) {
  const auto managers = find_managers(shell);
  if (!managers) return tl::unexpected(managers.error());
  const auto stored = Pacemaker{shell}.stored_cib();
  if (!stored || !cib_property(*stored, takeover_property)) {
    return failure({.what = "there is no Pacemaker to hand back to",
                    .why = stored ? "its CIB records no takeover by duet" : stored.error().what,
                    .fix = "this works only for root, after 'duet cluster take-over', while Pacemaker is installed"});
  }
  const bool has_duetd = std::ranges::any_of(*managers, [](const Managers& one) { return one.duetd.active; });
  std::vector<AgentValue> values;
  if (has_duetd) {
    // Only a commit keeps the duetd of the other node from stopping its resources.
    const auto view = shell.view();
    if (!view) return tl::unexpected(view.error());
    values = agent_values(**view);
  }
  if (call.has("dry-run")) return only_shown(shell, "Stop duetd and start Pacemaker on all nodes\n");
  auto done =
      confirm(shell, "this gives the resources back to Pacemaker, with the configuration that it had at the takeover",
              "pacemaker");
  if (done && has_duetd) done = retire_duetd(shell, call);
  if (done) done = restore_pacemaker(shell, *managers, values);
  if (!done) return tl::unexpected(done.error());
  shell.note("Pacemaker is in charge again\n");
  return ordered(shell, {});
}

}  // namespace duet::cli
