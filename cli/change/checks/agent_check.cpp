// SPDX-License-Identifier: Apache-2.0
// Checks against the agent's metadata.
#include "cli/change/checks/agent_check.hpp"

#include <algorithm>
#include <array>

#include "cli/agents/catalog.hpp"
#include "cli/agents/values.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/words.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/ip_address.hpp"
#include "core/base/text.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/options/meta_options.hpp"
#include "core/model/options/option_tables.hpp"
#include "core/model/options/options.hpp"

namespace duet::cli {

namespace {

/// Parameters of a fence device that are for the manager, not for the agent (agents.md 4.2).
const std::vector<std::string>& manager_parameters() {
  static const std::vector<std::string> names = [] {
    std::vector<std::string> all{"stonith-timeout", "provides"};
    constexpr std::string_view any = "ACTION";
    for (const auto& info : known_device_parameters()) {
      const auto at = info.name.find(any);
      if (at == std::string_view::npos) {
        all.emplace_back(info.name);
        continue;
      }
      for (const auto action : fence_agent_actions()) {
        all.push_back(std::string{info.name}.replace(at, any.size(), action));
      }
    }
    return all;
  }();
  return names;
}

/// Given by the manager for each target, so never required of the administrator.
bool given_by_manager(std::string_view agent, std::string_view name) {
  if (agent == sbd_agent && name == "devices") return true;  // those of the daemon
  return name == "port" || name == "plug" || name == "action" || name == "nodename";
}

/// The shell library of resource-agents reads these parameters, so agents do not declare them.
constexpr std::array<std::string_view, 3> trace_parameters{"trace_ra", "trace_file", "trace_dir"};

bool may_be_traced(std::string_view agent) {
  return agent.starts_with("ocf:") && !agent.starts_with("ocf:duet:");
}

Outcome<void> check_trace_parameter(const ParameterCheck& check, const std::string& name, const std::string& value,
                                    Objections& found) {
  if (value.empty()) return {};
  if (!may_be_traced(check.agent)) {
    return failure({.id = "E03",
                    .what = formatted("{} is not a parameter of {}", cited(name), check.agent),
                    .why = "only OCF agents that are shell scripts can be traced",
                    .fix = formatted("duet resource debug-monitor {} --full", check.id),
                    .subject = check.id});
  }
  if (name != "trace_ra") {
    // The library splits a path at blanks, and ignores a file in the root directory.
    const bool has_directory = name == "trace_dir" || value.rfind('/') != 0;
    if (value.starts_with('/') && has_directory && value.find_first_of(" \t") == std::string::npos) return {};
    return usage_failure(formatted("{} {} cannot be used for a trace", name, cited(value)),
                         "an absolute path without blanks, such as /root/trace");
  }
  // The library takes other spellings of true, such as y, for false.
  const bool traced = value == "1" || value == "true" || value == "yes" || value == "on";
  if (!traced && parse_bool(value) != false) {
    return usage_failure(formatted("{} is not a value of trace_ra", cited(value)), "1 or 0");
  }
  if (traced) {
    found.warn(Check::parameters,
               formatted("{} is traced if its agent uses ocf-shellfuncs. Traces contain secret parameters, "
                         "so only root can read them. They are never deleted; "
                         "their default directory is /var/lib/heartbeat/trace_ra",
                         check.id));
  }
  return {};
}

/// A hint for a name that belongs after another keyword, or that other programs use for a parameter.
std::string parameter_hint(const ParameterCheck& check, const std::string& name, const std::string& value) {
  const std::string word = escape_line(name + "=" + value, 200);
  if (meta_option(name) != nullptr) return formatted("did you mean 'meta {}'?", word);
  if (std::ranges::contains(known_operation_options(), name, &AttributeInfo::name))
    return formatted("did you mean 'op monitor {}'?", word);
  for (const auto& [others, own] : {std::pair{"address addr ipaddr ipaddress vip", "ip"},
                                    {"interface iface if dev device", "nic"},
                                    {"prefix subnet", "cidr_netmask"},
                                    {"label", "iflabel"}}) {
    if (std::ranges::contains(split(others, ' '), name) && check.metadata.parameter(own) != nullptr)
      return formatted("did you mean '{}'?", own);
  }
  return did_you_mean(name, parameter_names(check));
}

/// E03
std::unexpected<Failure> unknown_parameter(const ParameterCheck& check, const std::string& name,
                                           const std::string& value) {
  const std::string describe =
      check.fence ? formatted("duet stonith describe {}", check.agent.substr(check.agent.rfind(':') + 1))
                  : formatted("duet resource describe {}", check.agent);
  const std::string guess = parameter_hint(check, name, value);
  std::string fix = formatted("all {}: {}", check.metadata.parameters.size(), describe);
  if (check.metadata.parameters.empty()) fix = formatted("{} has no parameters", check.agent);
  if (!guess.empty()) fix = guess + "  " + fix;
  return failure({.id = "E03",
                  .what = formatted("{} is not a parameter of {}", cited(name), check.agent),
                  .fix = fix,
                  .subject = check.id});
}

/// The agent's metadata calls it a string, and its start fails only on the node.
bool is_address(const std::string& text) {
  return net::parse_address(text).has_value();
}

/// Returns the valid values of an agent's parameter if the agent's metadata omits them; empty if Duet knows none.
std::vector<std::string> undeclared_choices(std::string_view agent, std::string_view name) {
  if (traits_of_text(agent).kind != AgentKind::volume_group) return {};
  if (name == "vg_access_mode") return {"system_id", "lvmlockd", "tagging", "clvmd"};
  if (name == "activation_mode") return {"exclusive", "shared"};
  return {};
}

Outcome<void> check_one(const ParameterCheck& check, const std::string& name, const std::string& value,
                        Objections& found) {
  if (check.fence && name == "action") {
    const AgentParameter* action = check.metadata.parameter(name);
    if (value.empty()) return {};
    if (action != nullptr && ascii_lower(value) == ascii_lower(action->default_value)) {
      found.warn(Check::parameters, "stonith option 'action' has no effect: the property stonith-action decides");
      return {};
    }
    return failure({.what = "stonith option 'action' is deprecated and should not be used",
                    .fix = "use 'pcmk_off_action', 'pcmk_reboot_action' instead",
                    .subject = check.id});
  }
  if (check.fence && std::ranges::contains(manager_parameters(), name)) {
    const bool time = name.ends_with("_timeout") || name == "stonith-timeout" || name == "pcmk_delay_max";
    if (time && !value.empty() && !parse_duration(value)) {
      return usage_failure(formatted("{} {} is not a time", name, cited(value)), "30s, 2min, 500ms");
    }
    // Accepted, so that a set-up of the field works unchanged; said, so that nobody relies on it.
    if (name.ends_with("_retries")) {
      found.warn(Check::parameters, formatted("{} has no effect: fencing is retried until it succeeds", name));
    } else if (name == "pcmk_action_limit") {
      found.warn(Check::parameters, formatted("{} has no effect: a device runs one action at a time", name));
    }
    return {};
  }
  const AgentParameter* parameter = check.metadata.parameter(name);
  if (parameter == nullptr && !check.fence && std::ranges::contains(trace_parameters, name)) {
    return check_trace_parameter(check, name, value, found);
  }
  if (parameter == nullptr) return unknown_parameter(check, name, value);
  if (parameter->deprecated) {
    const std::string newer = replacement(check.metadata, *parameter);
    found.warn(Check::parameters,
               formatted("{} option '{}' is deprecated and should not be used{}", check.fence ? "stonith" : "resource",
                         name, newer.empty() ? "" : formatted(", use '{}' instead", newer)));
  }
  if (const auto choices = undeclared_choices(check.agent, name);
      !choices.empty() && !value.empty() && !std::ranges::contains(choices, value)) {
    return usage_failure(formatted("{} is not a value of {}", cited(value), name), "one of: " + join(choices, ", "));
  }
  const std::string allowed = is_secret(name) ? "" : wrong_value(*parameter, value);
  if (allowed.empty()) return {};
  return failure({.code = Exit::usage,
                  .what = formatted("{} is not a valid value for parameter {} of {}", cited(value), name, check.id),
                  .why = formatted("the agent declares {} as {}", name, escape_line(parameter->type, 40)),
                  .fix = allowed + "; to use the value anyway, add --force",
                  .subject = check.id});
}

/// Whether a required parameter is there, under its own or its older or newer name.
bool is_given(const AgentMetadata& metadata, const AgentParameter& wanted, const Attributes& parameters) {
  const auto given = [&](const std::string& name) {
    const auto found = parameters.find(name);
    return found != parameters.end() && !found->second.empty();
  };
  if (given(wanted.name)) return true;
  return std::any_of(metadata.parameters.begin(), metadata.parameters.end(), [&](const AgentParameter& other) {
    const bool same = other.replaced_by == wanted.name || other.obsoletes == wanted.name ||
                      wanted.obsoletes == other.name || wanted.replaced_by == other.name;
    return same && given(other.name);
  });
}

std::string way_to_add(const ParameterCheck& check, const std::string& missing, const Attributes& parameters) {
  if (check.origin == Origin::file) return "add it; to skip this check: --skip-check=parameters";
  std::string words = formatted("{}={}", missing, missing == "ip" ? "ADDRESS" : "VALUE");
  const std::string_view group = check.fence ? "stonith" : "resource";
  if (check.origin == Origin::update) return formatted("duet {} update {} {}", group, check.id, words);
  for (const auto& [name, value] : parameters) words += " " + shell_word(name + "=" + (is_secret(name) ? "-" : value));
  if (missing == "ip" && check.metadata.parameter("cidr_netmask") != nullptr && !parameters.contains("cidr_netmask"))
    words += " cidr_netmask=24";
  return formatted("duet {} create {} {} {}", group, check.id, check.agent, escape_line(words, 200));
}

/// Agents refuse to look without a target: the first one of the host map, else the first node.
void add_target(const ClusterConfig& config, const AgentMetadata& metadata, Attributes& values) {
  const char* const name = metadata.parameter("plug") != nullptr ? "plug" : "port";
  if (metadata.parameter(name) == nullptr || values.contains(name) || config.nodes.empty()) return;
  values[name] = config.nodes.front().name;
  const auto map = values.find("pcmk_host_map");
  const auto entries = parse_host_map(map == values.end() ? "" : map->second);
  if (entries && !entries->empty() && !entries->front().plugs.empty()) values[name] = entries->front().plugs.front();
}

}  // namespace

std::vector<std::string> parameter_names(const ParameterCheck& check) {
  std::vector<std::string> names;
  for (const auto& parameter : check.metadata.parameters) names.push_back(parameter.name);
  if (check.fence) names.append_range(manager_parameters());
  if (may_be_traced(check.agent)) names.insert(names.end(), trace_parameters.begin(), trace_parameters.end());
  return names;
}

Objections check_parameters(const ParameterCheck& check, const Attributes& parameters) {
  Objections found;
  for (const auto& [name, value] : parameters)
    found.add(as_flaw(Check::parameters, check_one(check, name, value, found)));
  const auto ip = parameters.find("ip");
  if (ip != parameters.end() && traits_of_text(check.agent).is_ipaddr2() && !ip->second.empty() &&
      !is_address(ip->second)) {
    const auto parts = split(ip->second, '/');
    const std::string fix =
        parts.size() == 2 && is_address(std::string{parts[0]})
            ? formatted("did you mean 'ip={} cidr_netmask={}'?", parts[0], escape_line(parts[1], 40))
            : "ip=192.168.122.100, ip=2001:db8::10";
    found.flaw(Check::parameters, usage_failure(formatted("ip {} is not an address", cited(ip->second)), fix).error());
  }
  for (const auto& wanted : check.metadata.parameters) {
    const bool needed =
        wanted.required && !wanted.deprecated && !(check.fence && given_by_manager(check.agent, wanted.name));
    if (!needed || is_given(check.metadata, wanted, parameters)) continue;
    if (wanted.default_value.empty()) {
      found.flaw(Check::parameters, {.id = "E05",
                                     .what = formatted("{} needs parameter '{}'", check.id, wanted.name),
                                     .fix = way_to_add(check, wanted.name, parameters),
                                     .subject = check.id});
    } else {
      found.warn(Check::parameters, formatted("required parameter '{}' is not set: the agent's default {} applies",
                                              escape_line(wanted.name, 80), cited(wanted.default_value)));
    }
  }
  return found;
}

Objections check_with_agent(Shell& shell, const Invocation& call, const AgentRef& agent, const std::string& id,
                            Attributes parameters, Origin origin) {
  const bool validates = call.has("agent-validation") && (agent.standard == "ocf" || agent.standard == "stonith");
  if (is_skipped(call, Check::parameters) && !validates) return {};
  const auto metadata = shell.agents().metadata(agent);
  if (!metadata) return as_flaw(Check::parameters, metadata);
  const bool fence = agent.standard == "stonith";
  Objections found = check_parameters({*metadata, fence ? agent.type : agent.text(), id, fence, origin}, parameters);
  if (!validates) return found;
  if (metadata->action("validate-all") == nullptr) {
    found.warn(Check::agent, formatted("{} has no validate-all action: the values were not validated", agent.text()));
    return found;
  }
  drop_empty(parameters);
  if (const auto view = shell.view(); view && fence) add_target((*view)->effective, *metadata, parameters);
  found.add(as_flaw(Check::agent, shell.agents().validate(agent, id, parameters)));
  return found;
}

Outcome<Objections> check_host_map(const ClusterConfig& config, const Attributes& parameters) {
  std::vector<std::string> names;
  if (const auto map = parameters.find("pcmk_host_map"); map != parameters.end() && !map->second.empty()) {
    auto entries = parse_host_map(map->second);
    if (!entries) {
      return failure({.code = Exit::usage, .id = "E15", .what = entries.error().what, .fix = entries.error().fix});
    }
    for (const auto& entry : *entries) names.push_back(entry.node);
  }
  if (const auto list = parameters.find("pcmk_host_list"); list != parameters.end()) {
    for (auto& name : parse_host_list(list->second)) names.push_back(std::move(name));
  }
  std::vector<std::string> known;
  for (const auto& node : config.nodes) known.push_back(node.name);
  Objections found;
  for (const auto& name : names) {
    if (std::ranges::contains(known, name)) continue;
    const std::string guess = did_you_mean(name, known);
    found.warn(Check::device,
               formatted("{} is not a node of this cluster{}", cited(name), guess.empty() ? "" : "; " + guess));
  }
  return found;
}

}  // namespace duet::cli
