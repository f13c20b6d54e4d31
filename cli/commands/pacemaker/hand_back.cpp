// SPDX-License-Identifier: Apache-2.0
// See hand_back.hpp.
#include "cli/commands/pacemaker/hand_back.hpp"

#include <algorithm>
#include <filesystem>

#include "cli/change/change.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/commands/keepalived/replacement.hpp"
#include "cli/shell/waiting.hpp"
#include "core/base/escape.hpp"
#include "core/model/config/dlm.hpp"
#include "core/model/options/options.hpp"

namespace duet::cli {

namespace {

constexpr Duration earlier_order_patience = 3min;

std::vector<std::string> enabled_at_boot(const std::vector<Managers>& managers,
                                         const std::optional<Handover>& recorded) {
  std::vector<std::string> nodes;
  for (const Managers& one : managers) {
    const bool was_enabled = recorded && std::ranges::contains(recorded->nodes_at_boot, one.node);
    if (was_enabled || one.pacemaker.enabled || one.duetd.enabled) nodes.push_back(one.node);
  }
  return nodes;
}

/// If duetd has a configuration, puts it into maintenance, and `handover` gets what its agents have written.
Outcome<void> suspend_duetd(Shell& shell, const Invocation& call, const std::vector<Managers>& managers,
                            std::optional<Handover>& handover) {
  auto view = shell.refresh(Duration{0});
  if (!view && has_duet_state(shell)) return std::unexpected(view.error());
  if (!view || (*view)->effective.primitives.empty()) return {};
  // The attributes of a node end when it leaves, so this view must not replace what an earlier attempt has recorded.
  const auto leaves = [](const auto& node) { return node.second.leaving; };
  if (std::ranges::any_of((*view)->state.nodes, leaves) && duetd_ends(shell)) return {};
  // Only a commit keeps the duetd of the other node from stopping its resources.
  DUET_TRY(set_maintenance(shell, call, true));
  view = shell.view();
  DUET_TRY(view);
  Pacemaker pacemaker{shell};
  const auto cib = DUET_TRY(pacemaker.last_cib());
  handover = Handover{enabled_at_boot(managers, recorded_handover(cib)), agent_values(**view)};
  return store_handover(pacemaker, cib, *handover, (*view)->committed.position.index);
}

/// Stops duetd on both nodes. The order of an interrupted attempt may still be stopping it, and end it at any step.
Outcome<void> retire_duetd(Shell& shell, const Invocation& call, const std::vector<Managers>& managers,
                           std::optional<Handover>& handover) {
  if (std::ranges::any_of(managers, &Managers::has_duetd)) {
    if (auto suspended = suspend_duetd(shell, call, managers, handover); !suspended && !duetd_ends(shell)) {
      return suspended;
    }
  }
  return control_managers(shell, ClusterVerb::stop_duetd);
}

/// Pacemaker accepts transient attributes only while it runs, so its first probes have not seen them.
Outcome<void> give_values(Pacemaker& pacemaker, const XmlElement& cib, const std::vector<AgentValue>& values) {
  for (const XmlElement& node : cib.child("configuration").child("nodes").children) {
    for (const XmlElement& pair : node.child("instance_attributes").children) {
      if (!is_agents_node_attribute(pair["name"])) continue;
      DUET_TRY(pacemaker.erase({AttributeKind::permanent, node["uname"], pair["name"], ""}));
    }
  }
  if (values.empty()) return {};
  const auto write_all = [&]() -> Outcome<void> {
    for (const AgentValue& value : values) {
      DUET_TRY(pacemaker.write(value));
    }
    return pacemaker.wait_until_idle();
  };
  auto done = write_all();
  if (done) done = pacemaker.probe_again();
  return done ? write_all() : done;  // a probe may have reset what only a recurring monitor sets
}

}  // namespace

Outcome<void> set_maintenance(Shell& shell, const Invocation& call, bool wanted) {
  const SetAttributes edit{AttributeScope::properties, {{"maintenance-mode", wanted ? "true" : ""}}};
  DUET_TRY(send_change(shell, call, std::vector<ConfigEdit>{edit}, false));
  const auto view = DUET_TRY(shell.refresh(Duration{0}));
  if (cluster_options(view->committed.config).maintenance_mode == wanted) return {};
  return failure({.what = "maintenance-mode could not be changed on both nodes", .fix = "duet status"});
}

Outcome<void> control_managers(Shell& shell, ClusterVerb verb, const std::vector<std::string>& nodes) {
  const auto is_busy = [](const auto& outcome) { return outcome.error && outcome.error->code == Errc::busy; };
  Outcome<SetupResult> result;
  for (Waiting wait{shell, earlier_order_patience, 2s}; wait.again();) {
    result = order_anyway(shell, ControlNodes{verb, nodes, nodes.empty()});
    if (!result) return std::unexpected(result.error());
    if (!is_busy(*result) && std::ranges::none_of(result->nodes, is_busy)) break;
  }
  if (auto wrong = failure_of(*result)) return failure(std::move(*wrong));
  return {};
}

bool has_duet_state(Shell& shell) {
  std::error_code unreadable;
  return std::filesystem::exists(shell.machine().state_directory + "/store.db", unreadable) || unreadable;
}

Failure undo_takeover(Shell& shell, Failure failed, std::string_view manager, std::string_view danger,
                      const std::function<Outcome<void>()>& go_back) {
  shell.note(formatted("The takeover has failed: {}\nGoing back to {}...\n", failed.what, manager));
  if (const auto back = go_back(); back) {
    failed.detail.push_back(formatted("{} is in charge again.", manager));
  } else {
    failed.detail.push_back("The way back has failed too: " + back.error().what);
    failed.detail.append_range(back.error().detail);
    failed.fix = formatted("{}; remove the cause, then: duet cluster hand-back", danger);
  }
  return failed;
}

Outcome<void> return_to_pacemaker(Shell& shell, const Invocation& call) {
  const auto managers = DUET_TRY(find_managers(shell));
  std::optional<Handover> handover;
  auto done = retire_duetd(shell, call, managers, handover);
  if (done) done = control_managers(shell, ClusterVerb::start_pacemaker);
  if (!done) return done;
  Pacemaker pacemaker{shell};
  shell.note("Waiting for Pacemaker to probe the resources...\n");
  DUET_TRY(pacemaker.wait_until_idle());
  const auto cib = DUET_TRY(pacemaker.cib());
  if (!handover) handover = recorded_handover(cib);
  if (const auto nodes = enabled_at_boot(managers, handover); !nodes.empty()) {
    done = control_managers(shell, ClusterVerb::enable_pacemaker, nodes);
  }
  // If an administrator has already ended maintenance mode, the agents have written newer values, which must stay.
  const bool is_suspended = parse_bool(cib_property(cib, "maintenance-mode").value_or("")).value_or(false);
  if (done && handover && is_suspended) {
    shell.note("Giving Pacemaker the agents' attributes...\n");
    done = give_values(pacemaker, cib, handover->values);
  }
  if (done) done = pacemaker.erase({AttributeKind::cluster, "", handover_property, ""});
  return done ? pacemaker.resume() : done;
}

Outcome<Exit> cluster_hand_back(Shell& shell, const Invocation& call) {
  if (replaces_keepalived(shell)) return hand_back_to_keepalived(shell, call);
  const auto managers = DUET_TRY(find_managers(shell));
  const auto cib = Pacemaker{shell}.last_cib();
  if (!cib || !cib_property(*cib, takeover_property)) {
    if (cib && std::ranges::all_of(managers, &Managers::has_only_pacemaker)) {
      shell.note("Pacemaker is in charge already\n");
      return unchanged(shell);
    }
    return failure({.what = "there is no Pacemaker to hand back to",
                    .why = cib ? "its CIB records no takeover by duet" : cib.error().what,
                    .fix = "this works only for root, after 'duet cluster take-over', while Pacemaker is installed"});
  }
  for (const Managers& one : managers) {
    if (one.pacemaker.installed) continue;
    return failure({.what = "Pacemaker is not installed on " + escape_line(one.node, 80),
                    .why = "the resources would be left without a manager there",
                    .fix = "install the package pacemaker on that node, in place of duet-pcs if it has that"});
  }
  if (const auto view = shell.view(); view && dlm_resource((*view)->effective) != nullptr) {
    shell.warn(
        "a dlm_controld that duet has started asks duetd to fence a lost node; afterwards, put each node in standby "
        "and back");
  }
  auto done = confirm(shell, call,
                      "this gives the resources back to Pacemaker, with the configuration that it had at the takeover",
                      "pacemaker");
  if (done && call.has("dry-run")) return only_shown(shell, "Stop duetd and start Pacemaker on all nodes\n");
  if (done) done = return_to_pacemaker(shell, call);
  DUET_TRY(done);
  shell.note("Pacemaker is in charge again\n");
  return ordered(shell, {});
}

}  // namespace duet::cli
