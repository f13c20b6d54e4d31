// SPDX-License-Identifier: Apache-2.0
// The cluster properties, fencing levels and alerts of a CIB.

#include <algorithm>
#include <array>

#include "cli/formats/cib/reading.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/old_properties.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/options/options.hpp"
#include "core/model/options/without_effect.hpp"

namespace duet::cli {

namespace {

void read_cib_property(CibReading& reading, const XmlElement& section, const std::string& name,
                       const std::string& value) {
  constexpr std::array<std::string_view, 3> records{"dc-version", "cluster-infrastructure", "last-lrm-refresh"};
  ClusterConfig& config = reading.cib.config;
  const auto& known = known_properties();
  const auto info = std::ranges::find_if(
      known, [&](const PropertyInfo& each) { return !name.empty() && (each.name == name || each.alias == name); });
  if (info != known.end()) {
    config.properties[std::string{info->name}] = info->name == "stonith-action" && value == "poweroff" ? "off" : value;
  } else if (tuning_property(name) != nullptr) {
    config.properties[name] = value;
  } else if (const auto successor = default_instead_of(name)) {
    const bool of_operations = successor->scope == AttributeScope::operation_defaults;
    (of_operations ? config.operation_defaults : config.resource_defaults).emplace(successor->name, value);
    reading.note(Fate::carried_over, section, formatted("{} becomes the default {}", name, successor->name));
  } else if (name == "cluster-name") {
    if (config.name.empty()) config.name = value;
    reading.note(Fate::no_effect, section, "cluster-name is left out: corosync.conf has the name");
  } else if (std::ranges::contains(records, name)) {
    reading.note(Fate::no_effect, section, formatted("{} is Pacemaker's own record, and is left out", name));
  } else if (is_agents_property(name)) {
    reading.note(Fate::unsupported, section,
                 formatted("{} was written by an agent, and such values are not part of duet's configuration; set it "
                           "with /usr/libexec/duet/tools/crm_attribute --type crm_config",
                           cited(name)));
  } else {
    reading.note(Fate::no_effect, section,
                 formatted("{} is left out: duet knows no cluster property of that name", cited(name)));
  }
}

std::optional<bool> is_level_target(const XmlElement& level, const Node& node) {
  if (level.attributes.contains("target-pattern")) return matches_pattern(level["target-pattern"], node.name);
  if (!level.attributes.contains("target-attribute")) return is_node_name(node, level["target"]);
  const auto found = node.attributes.find(level["target-attribute"]);
  return found != node.attributes.end() && found->second == level["target-value"];
}

void read_cib_level(CibReading& reading, const XmlElement& element) {
  reading.only(element, {"target", "target-pattern", "target-attribute", "target-value", "index", "devices"}, {});
  // An invalid index becomes 0, which validation refuses.
  const auto index =
      static_cast<std::uint32_t>(std::min<std::uint64_t>(whole_number(element["index"]).value_or(0), 99));
  ClusterConfig& config = reading.cib.config;
  const std::size_t before = config.levels.size();
  for (const Node& node : config.nodes) {
    const auto applies = is_level_target(element, node);
    if (!applies) return reading.note(Fate::unsupported, element, "its pattern is invalid or too complex");
    if (!*applies || !reading.may_add()) continue;
    FenceLevel& level = config.levels.emplace_back(FenceLevel{node.id, index, {}});
    for (const std::string_view device : split(element["devices"], ',')) level.devices.emplace_back(device);
  }
  if (config.levels.size() == before) {
    reading.note(Fate::no_effect, element, "it applies to no node, and is left out");
  } else if (!element.attributes.contains("target")) {
    reading.note(Fate::carried_over, element, "it becomes a level for each node to which it applies now");
  }
}

std::string alert_kinds(CibReading& reading, const XmlElement& select) {
  constexpr std::array<std::pair<std::string_view, const char*>, 4> kinds{{{"select_nodes", "node"},
                                                                           {"select_fencing", "fencing"},
                                                                           {"select_resources", "resource"},
                                                                           {"select_attributes", "attribute"}}};
  reading.only(select, {}, {"select_nodes", "select_fencing", "select_resources", "select_attributes"});
  std::vector<std::string> chosen;
  for (const auto& [element, kind] : kinds) {
    reading.only(select.child(element), {}, {});
    if (!select.child(element).name.empty()) chosen.emplace_back(kind);
  }
  return join(chosen, ",");
}

}  // namespace

void read_cib_properties(CibReading& reading, const XmlElement& section) {
  reading.only(section, {}, {"cluster_property_set"});
  reading.cib.config.properties.clear();
  for (const auto& [name, value] : reading.values(section, "cluster_property_set")) {
    read_cib_property(reading, section, name, value);
  }
}

void read_cib_levels(CibReading& reading, const XmlElement& section) {
  reading.only(section, {}, {"fencing-level"});
  reading.cib.config.levels.clear();
  for (const XmlElement* element : section.all("fencing-level")) read_cib_level(reading, *element);
}

void read_cib_alerts(CibReading& reading, const XmlElement& section) {
  reading.only(section, {}, {"alert"});
  std::vector<Alert>& alerts = reading.cib.config.alerts;
  alerts.clear();
  for (const XmlElement* written : section.all("alert")) {
    const XmlElement& element = *written;
    reading.only(element, {"path"}, {"instance_attributes", "meta_attributes", "recipient", "select"});
    Alert alert{element["id"], element["path"] == "webhook" ? "" : element["path"], element["description"],
                reading.values(element, "instance_attributes"), reading.values(element, "meta_attributes")};
    if (const std::string kinds = alert_kinds(reading, element.child("select")); !kinds.empty()) {
      alert.meta["kinds"] = kinds;
    }
    for (const XmlElement* recipient : element.all("recipient")) {
      reading.only(*recipient, {"value"}, {"instance_attributes", "meta_attributes"});
      alert.recipients.push_back({(*recipient)["id"], (*recipient)["value"], (*recipient)["description"],
                                  reading.values(*recipient, "instance_attributes"),
                                  reading.values(*recipient, "meta_attributes")});
    }
    alerts.push_back(std::move(alert));
  }
  std::ranges::sort(alerts, [](const Alert& a, const Alert& b) { return a.id < b.id; });
}

}  // namespace duet::cli
