// SPDX-License-Identifier: Apache-2.0
// See inheritance.hpp.
#include "cli/commands/pacemaker/inheritance.hpp"

#include <pwd.h>
#include <sys/stat.h>

#include "cli/change/guard/guard.hpp"
#include "cli/commands/diagnosis/outlook.hpp"
#include "cli/commands/pacemaker/inherited_sbd.hpp"
#include "cli/formats/cib/status.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/corosync_crypto.hpp"
#include "core/model/options/options.hpp"
#include "core/model/state/node_attributes.hpp"

namespace duet::cli {

namespace {

/// Removes the properties that hold state: the takeover record and the values that agents wrote. Returns the latter.
std::vector<AgentValue> take_state_from_properties(XmlElement& root) {
  const auto before = cib_property(root, takeover_property);
  std::vector<AgentValue> values;
  const auto is_state = [&](const XmlElement& pair) {
    if (is_agents_property(pair["name"])) values.push_back({AttributeKind::cluster, "", pair["name"], pair["value"]});
    return is_agents_property(pair["name"]) || pair["name"].starts_with(takeover_property) ||
           (pair["name"] == "maintenance-mode" && before && !parse_bool(*before).value_or(false));
  };
  for (XmlElement& configuration : root.children) {
    for (XmlElement& section : configuration.children) {
      if (section.name != "crm_config") continue;
      for (XmlElement& set : section.children) std::erase_if(set.children, is_state);
    }
  }
  return values;
}

/// Moves the agents' node attributes into the state, because an agent cannot delete them from the configuration.
void take_state_from_nodes(ClusterView& view) {
  for (Node& node : view.effective.nodes) {
    std::erase_if(node.attributes, [&](const auto& attribute) {
      if (!is_agents_node_attribute(attribute.first)) return false;
      merge_attribute(view.state,
                      {{AttributeKind::permanent, node.id, attribute.first}, attribute.second, {1, 1, node.id}});
      return true;
    });
  }
}

Outcome<void> check_encrypted(Shell& shell, const ClusterConfig& config) {
  if (!cluster_options(config).require_encryption) return {};
  const auto totem = shell.machine().run({.command = {"/usr/sbin/corosync-cmapctl", "totem."}});
  if (!totem || totem->exit_code != 0) return {};
  const auto value_of = [&](const char* key) -> std::optional<std::string> {
    const std::string lead = formatted("{} (str) = ", key);
    for (const std::string_view line : split(totem->text, '\n')) {
      if (line.starts_with(lead)) return std::string{line.substr(lead.size())};
    }
    return std::nullopt;
  };
  const auto is_enforced = [&] {
    return has_enforced_encryption(shell.machine().ask(corosync_program, {"-v"}).value_or(""));
  };
  if (corosync_crypto(value_of, is_enforced).encrypted()) return {};
  return failure({.what = "corosync's messages are not encrypted, and duet would start no resource",
                  .fix = "set crypto_cipher and crypto_hash in corosync.conf, or accept the risk: "
                         "crm_attribute --name require-encryption --update false"});
}

/// Checks that duet-alert can write the alerts' log files. Pacemaker's manuals make hacluster their owner.
Objections check_alert_files(const ClusterConfig& config) {
  Objections found;
  const passwd* user = getpwnam("duet-alert");
  for (const Alert& alert : config.alerts) {
    for (const AlertRecipient& recipient : alert.recipients) {
      struct stat file {};
      if (user == nullptr || !recipient.value.starts_with('/') || stat(recipient.value.c_str(), &file) != 0) continue;
      const mode_t needed = file.st_uid == user->pw_uid ? S_IWUSR : file.st_gid == user->pw_gid ? S_IWGRP : S_IWOTH;
      if (!S_ISREG(file.st_mode) || (file.st_mode & needed) != 0) continue;
      found.flaw(Check::agent,
                 {.what = formatted("alert {} could not write to {}", alert.id, escape_line(recipient.value, 200)),
                  .why = "duet runs alert agents as duet-alert, not as hacluster",
                  .fix = "on both nodes: chgrp duet-alert FILE && chmod g+w FILE; to skip this check: --force",
                  .subject = alert.id});
    }
  }
  return found;
}

}  // namespace

std::string missing_probe(const ClusterView& view) {
  const auto is_open = [](const auto& place) { return !place.second.probed || place.second.pending; };
  for (const auto& [id, resource] : view.state.resources) {
    if (std::ranges::any_of(resource.on, is_open)) return id + " has not been probed on both nodes";
  }
  return {};
}

Outcome<void> check_at_rest(const ClusterView& view, const ClusterConfig& config, Simulation simulation) {
  add_outlook(view, foresee(view, {.then = config, .supposed = view.state}), simulation);
  std::vector<std::string> steps;
  steps.reserve(simulation.steps.size() + simulation.waits.size());
  for (const Simulation::Step& step : simulation.steps) {
    steps.push_back(escape_line(formatted("{} {} on {}: {}", step.action, step.resource, step.node, step.why), 400));
  }
  for (const std::string& wait : simulation.waits) steps.push_back(escape_line(wait, 400));
  if (steps.empty()) return {};
  return failure({.what = "duet would not leave the resources as they are",
                  .detail = std::move(steps),
                  .fix = "clean up failures, or hold the resources in place with resource-stickiness or a constraint"});
}

Outcome<Inheritance> read_inheritance(Shell& shell, const Invocation& call) {
  auto root = DUET_TRY(Pacemaker{shell}.cib());
  if (online_in_cib(root) != 2) {
    return failure({.what = "Pacemaker does not have both nodes online", .fix = "crm_mon -1"});
  }
  Inheritance found{.view = {}, .values = take_state_from_properties(root), .without_effect = {}};
  const std::int64_t now = shell.machine().unix_ms();
  auto cib = DUET_TRY(read_cib(root, {.unix_ms = now}));
  found.without_effect = cib.texts(Fate::no_effect);  // the review of the change tells what review_cib() adds
  review_cib(cib);
  if (auto lost = cib.texts(Fate::unsupported); !lost.empty()) {
    return failure({.code = Exit::data,
                    .what = "a part of Pacemaker's configuration cannot be carried over",
                    .detail = std::move(lost),
                    .fix = "change or remove it in Pacemaker first"});
  }
  auto usable = check_encrypted(shell, cib.config);
  if (usable) usable = check_inherited_sbd(shell, cib.config);
  if (usable) usable = judge(shell, call, check_alert_files(cib.config));
  DUET_TRY(usable);
  Simulation due;
  found.view = cib_view(root, cib, now, due);
  found.view.node_name = shell.machine().host_name;
  take_state_from_nodes(found.view);
  for (AgentValue& value : agent_values(found.view)) found.values.push_back(std::move(value));
  DUET_TRY(check_at_rest(found.view, found.view.effective, std::move(due)));
  return found;
}

}  // namespace duet::cli
