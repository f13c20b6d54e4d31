// SPDX-License-Identifier: Apache-2.0
// Values: properties, meta attributes, defaults, parameters, operations, fence devices. A bad value of an option that
// decides about safety is an error, of another one a warning: then the default applies.

#include <algorithm>
#include <array>
#include <set>

#include "core/base/attribute_name.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/options/node_health.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/options/option_tables.hpp"
#include "core/model/options/without_effect.hpp"
#include "core/model/similar.hpp"
#include "core/model/text.hpp"
#include "core/model/validation/validate_parts.hpp"

namespace duet::validation {

namespace {

/// What is allowed instead; empty if the value is good.
std::string wrong(ValueKind kind, std::string_view value) {
  return std::string{is_valid_value(kind, value) ? "" : allowed_form(kind)};
}

std::vector<std::string_view> names(std::span<const AttributeInfo> options) {
  std::vector<std::string_view> result;
  for (const AttributeInfo& option : options) result.push_back(option.name);
  return result;
}

const AttributeInfo* find_option(std::span<const AttributeInfo> options, std::string_view name) {
  const auto it = std::find_if(options.begin(), options.end(), [&](const auto& o) { return o.name == name; });
  return it == options.end() ? nullptr : &*it;
}

std::string shown(std::string_view value) {
  return formatted("'{}'", escape_line(value, 80));
}

void check_texts(std::string_view subject, std::string_view what, const Attributes& attributes, Findings& out) {
  if (attributes.size() > limits::parameters_per_resource) {
    error(out, subject,
          formatted("{}: {} {}s exceed the limit of {}", subject, attributes.size(), what,
                    limits::parameters_per_resource));
  }
  for (const auto& [name, value] : attributes) {
    if (!is_attribute_name(name)) {
      error(out, subject, formatted("{}: {} is not a valid {} name", subject, shown(name), what));
    }
    if (value.size() > limits::parameter_value_length) {
      error(out, subject,
            formatted("{}: {} {} has {} bytes, the limit is {}", subject, what, shown(name), value.size(),
                      limits::parameter_value_length));
    } else if (!is_utf8(value) || value.find('\0') != std::string::npos) {
      error(out, subject, formatted("{}: {} {} is not UTF-8 text", subject, what, shown(name)));
    }
  }
}

void check_property(std::string_view name, const std::string& value, Findings& out) {
  const auto& known = known_properties();
  const auto info = std::find_if(known.begin(), known.end(), [&](const PropertyInfo& property) {
    return property.name == name || (!property.alias.empty() && property.alias == name);
  });
  if (const TuningProperty* tuning = tuning_property(name)) {
    if (tuning->accepts(value)) return;
    return error(out, name, formatted("{}={}: duet does not support {}", name, shown(value), tuning->lacks));
  }
  if (info == known.end()) {
    std::vector<std::string_view> words;
    for (const PropertyInfo& property : known) words.push_back(property.name);
    error(out, name, formatted("no property {}", shown(name)), did_you_mean(name, words));
    return;
  }
  std::string allowed;
  if (info->type == "boolean") {
    allowed = wrong(ValueKind::boolean, value);
  } else if (info->type == "duration") {
    allowed = wrong(ValueKind::duration, value);
  } else if (info->type == "score") {
    allowed = wrong(ValueKind::number, value);
  } else if (info->name == "node-health-strategy") {
    allowed = is_health_strategy(value) ? "" : "none, migrate-on-red, only-green, progressive or custom";
  } else if (info->name == "stonith-action") {
    allowed = enum_from_text<FenceAction>(value) ? "" : "reboot or off";
  } else {
    allowed = enum_from_text<NoQuorumPolicy>(value) ? "" : "stop, freeze or ignore";
  }
  if (allowed.empty()) return;
  const bool safety = info->name == "stonith-enabled" || info->name == "stonith-action" ||
                      info->name == "no-quorum-policy" || info->name == "maintenance-mode" ||
                      info->name == "symmetric-cluster" || info->name == "stop-all-resources" ||
                      info->name == "require-encryption" || info->name == "node-health-strategy";
  out.push_back({Code::value_invalid, safety ? Severity::error : Severity::warning, std::string{info->name}, "",
                 formatted("{} is not a value of {}{}", shown(value), info->name,
                           safety ? "" : formatted("; the default {} applies", info->default_value)),
                 allowed, std::string{info->name}});
}

void check_meta(std::string_view subject, const Attributes& meta, Findings& out) {
  check_texts(subject, "meta attribute", meta, out);
  for (const auto& [name, value] : meta) {
    const AttributeInfo* option = find_option(known_meta_attributes(), name);
    if (option == nullptr) {
      if (find_option(known_clone_attributes(), name) != nullptr) continue;  // check_clones()
      const std::string fix = did_you_mean(name, names(known_meta_attributes()));
      // An administrator's own attribute is his business; only what looks like a slip is told.
      if (!fix.empty()) warning(out, subject, formatted("{}: no meta attribute {}", subject, shown(name)), fix);
      continue;
    }
    const std::string allowed = wrong(option->kind, value);
    if (allowed.empty()) continue;
    out.push_back({Code::value_invalid, Severity::warning, std::string{subject}, "",
                   formatted("{}: {} is not a value of {}; the default applies", subject, shown(value), name), allowed,
                   name});
  }
}

/// Only a stateless service starts while it may run elsewhere, and check_stateless() judges those. For anything else,
/// a weaker value is refused, and one that cannot be had gets a warning.
void check_requires(const ClusterConfig& config, Findings& out) {
  ClusterConfig bare;
  bare.properties = config.properties;
  const Requires usual = resource_options(bare, Primitive{}).needs;
  const auto check = [&](std::string_view subject, const Attributes& meta) {
    const auto found = meta.find("requires");
    const bool is_default = &meta == &config.resource_defaults;
    if (found == meta.end() || (is_marked_stateless(meta) && !is_default)) return;
    const auto wanted = enum_from_text<Requires>(found->second);
    std::string fix = formatted("omit requires to use the default, {}", to_string(usual));
    if (ascii_lower(found->second) == "unfencing") {
      error(out, subject,
            formatted("{}: requires=unfencing is not supported: unfencing always comes before any start", subject),
            fix);
    } else if (wanted && *wanted < usual) {
      if (usual == Requires::fencing) {
        fix += formatted("; only a typed value counts, for a stateless service: duet resource meta {} requires={}",
                         is_default ? "ID" : subject, to_string(*wanted));
      }
      error(out, subject,
            formatted("{}: requires={} would start it {}", subject, to_string(*wanted),
                      usual == Requires::fencing ? "while a lost node may still run it" : "without quorum"),
            fix);
    } else if (wanted && *wanted > usual) {
      warning(out, subject,
              formatted("{}: requires={} has no effect with {}", subject, to_string(*wanted),
                        *wanted == Requires::fencing ? "stonith-enabled=false" : "no-quorum-policy=ignore"));
    }
  };
  check("resource defaults", config.resource_defaults);
  for (const Primitive& primitive : config.primitives) check(primitive.id, primitive.meta);
  for (const Group& group : config.groups) check(group.id, group.meta);
  for (const Clone& clone : config.clones) check(clone.id, clone.meta);
}

void check_operation_defaults(const Attributes& defaults, Findings& out) {
  check_texts("op defaults", "operation default", defaults, out);
  for (const auto& [name, value] : defaults) {
    const AttributeInfo* option = find_option(known_operation_options(), name);
    if (option == nullptr || !may_be_operation_default(name)) {
      std::vector<std::string_view> possible = names(known_operation_options());
      std::erase_if(possible, [](std::string_view each) { return !may_be_operation_default(each); });
      warning(out, "op defaults", formatted("no operation option {}", shown(name)), did_you_mean(name, possible));
      continue;
    }
    const std::string allowed = wrong(option->kind, value);
    if (allowed.empty()) continue;
    out.push_back({Code::value_invalid, option->kind == ValueKind::on_fail ? Severity::error : Severity::warning,
                   "op defaults", "", formatted("{} is not a value of {}", shown(value), name), allowed, name});
  }
}

void check_operations(std::string_view subject, const std::vector<Operation>& operations, Findings& out) {
  constexpr std::array<std::string_view, 12> known{"start",        "stop",         "monitor", "status",
                                                   "reload",       "reload-agent", "promote", "demote",
                                                   "migrate_from", "migrate_to",   "notify",  "validate-all"};
  if (operations.size() > limits::operations_per_resource) {
    error(out, subject,
          formatted("{}: {} operations exceed the limit of {}", subject, operations.size(),
                    limits::operations_per_resource));
  }
  std::set<std::pair<std::string_view, Duration>> seen;
  for (const Operation& operation : operations) {
    const std::string interval = format_duration(operation.interval);
    if (!std::ranges::contains(known, operation.action) && operation.action != "meta-data") {
      error(out, subject, formatted("{}: {} is not an operation", subject, shown(operation.action)),
            did_you_mean(operation.action, {known.begin(), known.end()}));
    }
    if (!seen.emplace(operation.action, operation.interval).second) {
      error(out, subject,
            formatted("{}: multiple specification of the same operation with the same interval: {} with intervals "
                      "{}, {}",
                      subject, escape_line(operation.action, 80), interval, interval));
    }
    const bool negative = operation.interval < Duration{0} || operation.start_delay < Duration{0} ||
                          (operation.timeout && *operation.timeout < Duration{0});
    if (negative) error(out, subject, formatted("{}: {} has a negative duration", subject, operation.action));
    if (operation.timeout && *operation.timeout == Duration{0}) {
      warning(out, subject, formatted("{}: {} has timeout 0; the default applies", subject, operation.action));
    }
    if (operation.action != "monitor" && operation.interval > Duration{0}) {
      warning(out, subject, formatted("{}: only monitor can recur, not {}", subject, operation.action));
    }
    if (operation.start_delay > Duration{0} && (operation.action != "monitor" || operation.interval == Duration{0})) {
      warning(out, subject,
              formatted("{}: start-delay of {} has no effect: only a recurring monitor has one", subject,
                        escape_line(operation.action, 80)));
    }
    const bool no_sense = operation.action == "stop" && operation.on_fail && *operation.on_fail != OnFail::fence &&
                          *operation.on_fail != OnFail::block && *operation.on_fail != OnFail::ignore;
    if (no_sense) {
      warning(out, subject,
              formatted("{}: on-fail={} is not valid for stop; the default applies", subject,
                        to_string(*operation.on_fail)),
              "fence, block or ignore");
    }
    check_texts(subject, "operation option", operation.extra, out);
  }
}

void check_device(const ClusterConfig& config, const FenceDevice& device, Findings& out) {
  const bool plain = device.agent.size() > 6 && device.agent.size() <= 255 && device.agent.rfind("fence_", 0) == 0 &&
                     std::all_of(device.agent.begin(), device.agent.end(), [](char c) {
                       return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ||
                              c == '-' || c == '.';
                     });
  if (!plain)
    error(out, device.id, formatted("{}: {} is not a fence agent", device.id, shown(device.agent)), "fence_*");
  check_texts(device.id, "parameter", device.parameters, out);
  for (const auto& [name, value] : device.parameters) {
    // Parameters go to the agent as lines: a newline in one would become another parameter.
    if (value.find_first_of("\n\r") == std::string::npos) continue;
    error(out, device.id, formatted("{}: parameter {} has a line break", device.id, shown(name)));
  }
  const auto map = device.parameters.find("pcmk_host_map");
  if (map != device.parameters.end()) {
    const auto entries = parse_host_map(map->second);
    if (!entries) {
      error(out, device.id, entries.error().what, entries.error().fix);
    } else {
      for (const HostMapEntry& entry : *entries) {
        if (config.node(entry.node) != nullptr) continue;
        warning(out, device.id, formatted("{}: pcmk_host_map names {}: no such node", device.id, shown(entry.node)));
      }
    }
  }
  check_meta(device.id, device.meta, out);
  check_operations(device.id, device.operations, out);
  const bool delayed = std::any_of(device.operations.begin(), device.operations.end(),
                                   [](const Operation& operation) { return operation.start_delay > Duration{0}; });
  if (delayed) {
    warning(out, device.id,
            formatted("{}: start-delay has no effect: a fence device is checked immediately", device.id));
  }
}

void check_agent(const Primitive& primitive, Findings& out) {
  const auto parsed = AgentRef::parse(primitive.agent.text());
  if (!parsed || *parsed != primitive.agent) {
    error(out, primitive.id,
          formatted("{}: {} is not the name of an agent", primitive.id, shown(primitive.agent.text())),
          "ocf:PROVIDER:TYPE, systemd:UNIT, service:NAME or lsb:NAME");
  } else if (primitive.agent.standard == "stonith") {
    error(out, primitive.id, formatted("{}: a fence device is not a resource", primitive.id),
          formatted("duet stonith create {} {}", primitive.id, primitive.agent.type));
  }
}

}  // namespace

void check_values(const ClusterConfig& config, Findings& out) {
  check_texts("properties", "property", config.properties, out);
  for (const auto& [name, value] : config.properties) check_property(name, value, out);
  check_meta("resource defaults", config.resource_defaults, out);
  check_requires(config, out);
  check_operation_defaults(config.operation_defaults, out);
  for (const Node& node : config.nodes) {
    check_texts(node.name, "node attribute", node.attributes, out);
    for (const auto* name : {standby_name, "maintenance"}) {
      const auto it = node.attributes.find(name);
      if (it == node.attributes.end() || parse_bool(it->second)) continue;
      error(out, node.name, formatted("{} is not a value of {}", shown(it->second), name), "on or off");
    }
  }
  for (const Primitive& primitive : config.primitives) {
    check_agent(primitive, out);
    check_texts(primitive.id, "parameter", primitive.parameters, out);
    check_meta(primitive.id, primitive.meta, out);
    check_operations(primitive.id, primitive.operations, out);
  }
  for (const Group& group : config.groups) check_meta(group.id, group.meta, out);
  for (const Clone& clone : config.clones) check_meta(clone.id, clone.meta, out);
  for (const FenceDevice& device : config.devices) check_device(config, device, out);
}

}  // namespace duet::validation
