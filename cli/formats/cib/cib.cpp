// SPDX-License-Identifier: Apache-2.0
// Reads the top level of a CIB and its nodes section.
#include "cli/formats/cib/cib.hpp"

#include <algorithm>
#include <limits>

#include "cli/formats/cib/cib_xml.hpp"
#include "cli/formats/cib/digests.hpp"
#include "cli/formats/cib/reading.hpp"
#include "cli/formats/size_limits.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/validation/option_review.hpp"

namespace duet::cli {

namespace {

/// The node's id in the cluster; else its corosync id, which the CIB has since Pacemaker 1.1.10; else a free id.
NodeId cib_node_id(const XmlElement& element, const ClusterConfig& base, const ClusterConfig& read) {
  if (const Node* known = base.node(element["uname"])) return known->id;
  const std::uint64_t number = whole_number(element["id"]).value_or(1);
  auto id = static_cast<std::uint32_t>(std::clamp<std::uint64_t>(number, 1, std::numeric_limits<std::uint32_t>::max()));
  while (id == 0 || read.node(NodeId{id}) != nullptr) ++id;
  return NodeId{id};
}

void read_cib_nodes(CibReading& reading, const XmlElement& section, const ClusterConfig& base) {
  reading.only(section, {}, {"node"});
  // A file that was begun without a cluster says nothing about its nodes.
  if (section.children.empty()) return;
  ClusterConfig& config = reading.cib.config;
  config.nodes.clear();
  for (const XmlElement* element : section.all("node")) {
    const std::string& type = (*element)["type"];
    if (type == "remote" || type == "ping") {
      reading.note(Fate::unsupported, *element, formatted("duet has no {} nodes", type));
      continue;
    }
    if (!reading.may_add(100)) return;
    reading.only(*element, {"uname", "type"}, {"instance_attributes", "utilization"});
    Node node{cib_node_id(*element, base, config), (*element)["uname"],
              reading.values(*element, "instance_attributes")};
    if (reading.is_foreign()) node.attributes = with_plain_score_names(std::move(node.attributes));
    for (const auto& [name, value] : reading.values(*element, "utilization")) {
      node.attributes["utilization." + name] = value;
    }
    config.nodes.push_back(std::move(node));
  }
  std::ranges::sort(config.nodes, [](const Node& a, const Node& b) { return a.id < b.id; });
}

/// Whether each node could run all resources at once.
bool has_room_everywhere(const ClusterConfig& config) {
  const auto amount = [](const std::string& text) { return Score::parse(text).value_or(Score::infinity()); };
  std::map<std::string, Score> needed;
  const auto add = [&](const auto& object) {
    for (const auto& [name, value] : object.meta) {
      if (name.starts_with("utilization.")) needed[name] = needed[name] + amount(value);
    }
  };
  std::ranges::for_each(config.primitives, add);
  std::ranges::for_each(config.groups, add);
  std::ranges::for_each(config.clones, add);
  return std::ranges::all_of(config.nodes, [&](const Node& node) {
    return std::ranges::all_of(needed, [&](const auto& need) {
      const auto capacity = node.attributes.find(need.first);
      return !need.second.is_infinity() &&
             need.second <= (capacity == node.attributes.end() ? Score{} : amount(capacity->second));
    });
  });
}

/// Drops a placement-strategy that cannot keep any resource from running: it would only break ties between nodes.
void drop_idle_strategy(CibReading& reading, const XmlElement& section) {
  Attributes& properties = reading.cib.config.properties;
  const auto strategy = properties.find("placement-strategy");
  if (strategy == properties.end() || (strategy->second != "utilization" && strategy->second != "balanced") ||
      !has_room_everywhere(reading.cib.config))
    return;
  properties.erase(strategy);
  reading.note(Fate::no_effect, section,
               "placement-strategy is left out: each node has room for all resources, and of two equal nodes duet "
               "takes the one with fewer resources");
}

void read_cib_sections(CibReading& reading, const XmlElement& configuration, const std::string& scope,
                       const ClusterConfig& base) {
  const auto section = [&](std::string_view name) {
    return scope.empty() || scope == name ? &configuration.child(name) : nullptr;
  };
  ClusterConfig& config = reading.cib.config;
  if (const auto* found = section("nodes")) read_cib_nodes(reading, *found, base);
  if (const auto* found = section("resources")) read_cib_resources(reading, *found);
  if (const auto* found = section("rsc_defaults")) read_cib_defaults(reading, *found, config.resource_defaults);
  if (const auto* found = section("op_defaults")) read_cib_defaults(reading, *found, config.operation_defaults);
  if (const auto* found = section("crm_config")) read_cib_properties(reading, *found);
  if (scope.empty()) drop_idle_strategy(reading, configuration.child("crm_config"));
  drop_have_watchdog(reading, configuration.child("crm_config"));
  if (const auto* found = section("constraints")) {
    read_cib_tags(reading, configuration.child("tags"));
    read_cib_constraints(reading, *found);
  }
  if (const auto* found = section("fencing-topology")) read_cib_levels(reading, *found);
  if (const auto* found = section("alerts")) read_cib_alerts(reading, *found);
  if (const auto* found = section("acls"); found != nullptr && !found->children.empty()) {
    reading.note(Fate::no_effect, *found, "left out: root and the group haclient administer the cluster");
  }
}

std::optional<ConfigPosition> commit_of_cib(const XmlElement& root) {
  const auto words = split(root.child("crm_config").comment, ' ');
  const bool in_comment = words.size() == 4 && words[0] == "duet" && words[1] == "commit";
  const auto epoch = whole_number(in_comment ? words[2] : root["admin_epoch"]);
  const auto index = whole_number(in_comment ? words[3] : root["epoch"]);
  if ((!in_comment && root["update-client"] != "duet") || !epoch || !index) return std::nullopt;
  return ConfigPosition{static_cast<std::uint32_t>(*epoch), *index};
}

std::string fingerprint_before(const XmlElement& element) {
  const auto words = split(element.comment, ' ');
  return words.size() == 2 && words[0] == "duet_copy" ? std::string{words[1]} : "";
}

void list_cib_objects(Cib& cib) {
  const ClusterConfig& config = cib.config;
  const auto add = [&](const std::string& text) { cib.notes.push_back({Fate::carried_over, escape_line(text, 500)}); };
  const auto add_names = [&](std::string_view what, const Attributes& values) {
    for (const auto& [name, value] : values) add(formatted("{} {}", what, name));
  };
  const auto add_ids = [&](std::string_view what, const auto& objects) {
    for (const auto& object : objects) add(formatted("{} {}", what, object.id));
  };
  for (const Node& node : config.nodes) add("node " + node.name);
  add_names("property", config.properties);
  add_names("resource default", config.resource_defaults);
  add_names("operation default", config.operation_defaults);
  for (const Primitive& item : config.primitives) add(formatted("resource {} ({})", item.id, item.agent.text()));
  for (const Group& item : config.groups) add(formatted("group {} ({})", item.id, join(item.members, " ")));
  for (const Clone& item : config.clones) add(formatted("clone {} ({})", item.id, item.child));
  for (const FenceDevice& item : config.devices) add(formatted("fence device {} ({})", item.id, item.agent));
  for (const FenceLevel& item : config.levels) {
    add(formatted("fencing level {} of {}", item.level, config.node_name(item.target)));
  }
  add_ids("location", config.locations);
  add_ids("location rule", config.rules);
  add_ids("colocation", config.colocations);
  add_ids("order", config.orders);
  add_ids("alert", config.alerts);
}

}  // namespace

std::vector<std::string> Cib::texts(Fate fate) const {
  std::vector<std::string> found;
  for (const CibNote& note : notes) {
    if (note.fate == fate) found.push_back(note.text);
  }
  return found;
}

Attributes with_plain_score_names(Attributes attributes) {
  Attributes renamed;
  std::erase_if(attributes, [&](const auto& attribute) {
    const auto& [name, value] = attribute;
    if (!name.starts_with("master-") || !name.contains(':')) return false;
    renamed.emplace(name.substr(0, name.find(':')), value);
    return true;
  });
  attributes.merge(renamed);
  return attributes;
}

std::int64_t cib_unix_ms(const XmlElement& root, std::int64_t unix_ms) {
  const auto seconds = whole_number(root["execution-date"]);
  return seconds && *seconds < (1ULL << 40) ? static_cast<std::int64_t>(*seconds) * 1000 : unix_ms;
}

Outcome<Cib> read_cib(const XmlElement& root, const CibContext& context) {
  const bool is_section = root.name != "configuration" && std::ranges::contains(cib_scopes, root.name);
  const XmlElement wrapped{"configuration", {}, is_section ? std::vector{root} : std::vector<XmlElement>{}};
  const XmlElement& configuration = is_section ? wrapped : root.name == "cib" ? root.child("configuration") : root;
  std::string scope = context.scope == "configuration" ? "" : context.scope;
  if (configuration.name != "configuration" || (is_section && !scope.empty() && scope != root.name)) {
    return failure({.code = Exit::data,
                    .what = formatted("the file has no <{}>", scope.empty() ? "configuration" : scope),
                    .why = formatted("its root element is {}", cited(root.name)),
                    .fix = "save the CIB: pcs cluster cib FILE"});
  }
  if (is_section) scope = root.name;
  CibReading reading{root, context};
  reading.cib.commit = commit_of_cib(root);
  reading.cib.origin = {fingerprint_before(is_section ? root : configuration), is_section ? root.name : ""};
  reading.only(configuration, {},
               {"crm_config", "nodes", "resources", "constraints", "rsc_defaults", "op_defaults", "fencing-topology",
                "alerts", "tags", "acls"});
  for (const XmlElement& section : configuration.children) {
    if (&configuration.child(section.name) != &section) reading.note(Fate::unsupported, section, "it is there twice");
  }
  read_cib_sections(reading, configuration, scope, context.base);
  if (reading.is_too_large()) {
    return failure({.code = Exit::data,
                    .what = "the CIB is too large",
                    .why = "it stands for more resources, values or constraints than a configuration can hold",
                    .fix = size_limits_advice()});
  }
  if (scope.empty() && reading.is_foreign()) add_recorded_reloads(root.child("status"), reading.cib.config);
  reading.cib.is_partial = !scope.empty();
  return std::move(reading.cib);
}

void review_cib(Cib& cib) {
  list_cib_objects(cib);
  for (const auto& findings : {validate(cib.config), review_options(cib.config)}) {
    for (const Finding& finding : findings) {
      const std::string fix = finding.fix.empty() ? "" : " (" + finding.fix + ")";
      cib.notes.push_back(
          {finding.is_error() ? Fate::unsupported : Fate::no_effect, escape_line(finding.text + fix, 500)});
    }
  }
}

}  // namespace duet::cli
