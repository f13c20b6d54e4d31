// SPDX-License-Identifier: Apache-2.0
// See metadata.hpp.
#include "core/agentapi/metadata.hpp"

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/base/text.hpp"
#include "core/xml/document.hpp"

namespace duet {

namespace {

constexpr std::size_t parameter_limit = 1000;  // the largest fence agents of the field have about 120

bool is_set(const XmlElement& node, const char* name) {
  const std::string value = node[name];
  return value == "1" || value == "true" || value == "yes";
}

/// Text of an element, white space at both ends removed.
std::string content(const XmlElement& node) {
  return std::string{trimmed(node.text)};
}

template <class Visit>
void each_child(const XmlElement& node, Visit&& visit) {
  for (const XmlElement& child : node.children) visit(child, child.name);
}

void read_content(const XmlElement& node, AgentParameter& parameter) {
  const std::string type = node["type"];
  for (const std::string_view known : {"boolean", "integer", "second", "select"}) {
    if (type == known) parameter.type = type;
  }
  parameter.default_value = node["default"];
  each_child(node, [&](const XmlElement& child, std::string_view name) {
    if (name == "option") parameter.options.push_back(child["value"]);
  });
}

AgentParameter read_parameter(const XmlElement& node) {
  AgentParameter parameter;
  parameter.name = node["name"];
  parameter.required = is_set(node, "required");
  parameter.deprecated = is_set(node, "deprecated");
  parameter.unique_group = node["unique-group"];
  parameter.unique = is_set(node, "unique") || !parameter.unique_group.empty();
  parameter.reloadable = is_set(node, "reloadable");
  parameter.obsoletes = node["obsoletes"];
  each_child(node, [&](const XmlElement& child, std::string_view name) {
    if (name == "shortdesc") parameter.short_description = content(child);
    if (name == "longdesc") parameter.long_description = content(child);
    if (name == "content") read_content(child, parameter);
    if (name != "deprecated") return;
    parameter.deprecated = true;
    each_child(child, [&](const XmlElement& item, std::string_view item_name) {
      if (item_name == "replaced-with") parameter.replaced_by = item["name"];
    });
  });
  return parameter;
}

AgentAction read_action(const XmlElement& node) {
  AgentAction action;
  action.name = node["name"];
  action.timeout = node["timeout"];
  action.interval = node["interval"];
  action.depth = node["depth"];
  action.role = node["role"];
  action.automatic = is_set(node, "automatic") || is_set(node, "on_target");
  return action;
}

Result<AgentMetadata> read_agent(const XmlElement& root) {
  AgentMetadata metadata;
  metadata.name = root["name"];
  bool nameless = metadata.name.empty();
  each_child(root, [&](const XmlElement& part, std::string_view part_name) {
    if (part_name == "shortdesc") metadata.short_description = content(part);
    if (part_name == "longdesc") metadata.long_description = content(part);
    each_child(part, [&](const XmlElement& item, std::string_view item_name) {
      if (part_name == "parameters" && item_name == "parameter") metadata.parameters.push_back(read_parameter(item));
      if (part_name == "actions" && item_name == "action") metadata.actions.push_back(read_action(item));
    });
  });
  // Fence agents give their short description as an attribute.
  if (metadata.short_description.empty()) metadata.short_description = root["shortdesc"];
  for (const AgentParameter& parameter : metadata.parameters) nameless = nameless || parameter.name.empty();
  for (const AgentAction& action : metadata.actions) nameless = nameless || action.name.empty();
  if (nameless) return fail(Errc::malformed, "agent, parameter or action without a name in the meta-data");
  if (metadata.parameters.size() > parameter_limit)
    return fail(Errc::limit, "more than 1000 parameters in the meta-data");
  return metadata;
}

}  // namespace

const AgentParameter* AgentMetadata::parameter(std::string_view wanted) const {
  const auto found = std::find_if(parameters.begin(), parameters.end(),
                                  [&](const AgentParameter& parameter) { return parameter.name == wanted; });
  return found == parameters.end() ? nullptr : &*found;
}

const AgentAction* AgentMetadata::action(std::string_view wanted) const {
  const auto found =
      std::find_if(actions.begin(), actions.end(), [&](const AgentAction& action) { return action.name == wanted; });
  return found == actions.end() ? nullptr : &*found;
}

Result<AgentMetadata> parse_agent_metadata(std::string_view xml) {
  if (xml.size() > limits::agent_output_large) return fail(Errc::limit, "meta-data has more than 1 MiB");
  const auto root = read_xml(xml, XmlKind::prose);
  if (!root) return fail(root.error().code, "meta-data cannot be read as XML: " + root.error().what);
  if (root->name != "resource-agent") return fail(Errc::malformed, "meta-data has no resource-agent root element");
  return read_agent(*root);
}

}  // namespace duet
