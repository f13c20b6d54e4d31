// SPDX-License-Identifier: Apache-2.0
// Reads the defaults of a CIB. Defaults with a rule are copied into the resources or operations that the rule matches.
#include <algorithm>

#include "cli/formats/cib/reading.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/words.hpp"

namespace duet::cli {

namespace {

/// Whether the rule's result is independent of the node and the time.
bool is_static_rule(const XmlElement& rule) {
  return !rule.children.empty() && std::ranges::all_of(rule.children, [](const XmlElement& part) {
    return part.name == "rule" ? is_static_rule(part) : part.name == "rsc_expression" || part.name == "op_expression";
  });
}

/// `operation` is null for the resource itself.
bool selects(const XmlElement& part, const AgentRef& agent, const Operation* operation) {
  const auto holds = [&](const XmlElement& each) { return selects(each, agent, operation); };
  if (part.name == "rule") {
    return part["boolean-op"] == "or" ? std::ranges::any_of(part.children, holds)
                                      : std::ranges::all_of(part.children, holds);
  }
  const auto is = [&](const char* name, const std::string& value) { return part[name].empty() || part[name] == value; };
  if (part.name == "rsc_expression") {
    return is("class", agent.standard) && is("provider", agent.provider) && is("type", agent.type);
  }
  return operation != nullptr && is("name", operation->action) &&
         (part["interval"].empty() || to_duration("interval", part["interval"]).value_or(-1s) == operation->interval);
}

void give_meta(ClusterConfig& config, Primitive& primitive, const XmlElement& rule, const Attributes& values) {
  if (!selects(rule, primitive.agent, nullptr)) return;
  const Group* group = config.group_of(primitive.id);
  const Clone* clone = config.clone_around(primitive.id);
  for (const auto& [name, value] : values) {
    const bool inherits =
        (group != nullptr && group->meta.contains(name)) || (clone != nullptr && clone->meta.contains(name));
    if (!inherits) primitive.meta.emplace(name, value);
  }
}

/// Copies timeout and on-fail from `wanted` to the operations that `rule` selects, unless they have their own.
void fill_operations(std::vector<Operation>& operations, const AgentRef& agent, const XmlElement& rule,
                     const Operation& wanted) {
  for (Operation& operation : operations) {
    if (!selects(rule, agent, &operation)) continue;
    if (!operation.timeout) operation.timeout = wanted.timeout;
    if (!operation.on_fail) operation.on_fail = wanted.on_fail;
  }
}

void give_options(const ClusterConfig& config, Primitive& primitive, const XmlElement& rule, const Operation& wanted) {
  std::vector<Operation>& operations = primitive.operations;
  std::vector<std::string> implied{"start", "stop"};
  if (config.clone_around(primitive.id) != nullptr) implied.insert(implied.end(), {"promote", "demote", "notify"});
  for (const std::string& action : implied) {
    Operation operation;
    operation.action = action;
    if (!std::ranges::contains(operations, action, &Operation::action) && selects(rule, primitive.agent, &operation)) {
      operations.push_back(std::move(operation));
    }
  }
  fill_operations(operations, primitive.agent, rule, wanted);
}

void give_selected(CibReading& reading, const XmlElement& set, Attributes values, bool of_operations) {
  ClusterConfig& config = reading.cib.config;
  const XmlElement& rule = set.child("rule");
  std::erase_if(values, [&](const auto& option) {
    const auto& name = option.first;
    if (!of_operations || ((name == "timeout" || name == "on-fail") && to_operation({"start", {option}}))) return false;
    reading.note(Fate::unsupported, set,
                 cited(name + "=" + option.second) + " cannot be given to some operations only");
    return true;
  });
  if (values.empty() || !reading.may_add(config.primitives.size() * values.size())) return;
  if (!reading.may_copy(values, config.primitives.size())) return;
  for (Primitive& primitive : config.primitives) {
    of_operations ? give_options(config, primitive, rule, *to_operation({"start", values}))
                  : give_meta(config, primitive, rule, values);
  }
  for (FenceDevice& device : config.devices) {
    const AgentRef agent{"stonith", "", device.agent};
    if (of_operations) {
      fill_operations(device.operations, agent, rule, *to_operation({"start", values}));
    } else if (selects(rule, agent, nullptr)) {
      device.meta.insert(values.begin(), values.end());
    }
  }
  reading.note(Fate::carried_over, set,
               "its values go to the resources that its rule selects now, and to no later one");
}

}  // namespace

void read_cib_defaults(CibReading& reading, const XmlElement& section, Attributes& defaults) {
  reading.only(section, {}, {"meta_attributes"});
  defaults.clear();
  for (const XmlElement* set : reading.ranked_sets(section, "meta_attributes")) {
    if (!is_static_rule(set->child("rule"))) {
      if (reading.is_unconditional(*set)) reading.add_values(*set, defaults);
      continue;
    }
    Attributes values;
    reading.add_values(*set, values);
    std::erase_if(values, [&](const auto& value) { return defaults.contains(value.first); });
    give_selected(reading, *set, std::move(values), section.name == "op_defaults");
  }
}

}  // namespace duet::cli
