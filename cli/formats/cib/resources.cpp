// SPDX-License-Identifier: Apache-2.0
// The primitives, fence devices, templates, groups, clones and tags of a CIB.

#include <algorithm>

#include "cli/formats/cib/reading.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/tags.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/group_order.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/config/members.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/options/option_tables.hpp"
#include "core/model/options/options.hpp"
#include "core/model/text.hpp"

namespace duet::cli {

namespace {

/// The weight of one resource in CibReading::may_add(), chosen so that a few thousand resources reach the limit.
constexpr std::size_t resource_cost = 10;

bool is_same_operation(const Operation& a, const Operation& b) {
  return a.action == b.action && a.interval == b.interval;
}

std::optional<Operation> read_cib_operation(CibReading& reading, const XmlElement& element) {
  OperationWords words{element["name"], element.attributes};
  if (!to_operation({words.action, {}})) {
    reading.note(Fate::no_effect, element, formatted("nobody runs the action {}; left out", cited(words.action)));
    return std::nullopt;
  }
  reading.only({element.name, {{"id", element["id"]}}, element.children}, {},
               {"meta_attributes", "instance_attributes"});
  words.options.merge(reading.values(element, "meta_attributes"));
  words.options.merge(reading.values(element, "instance_attributes"));
  if (words.action != "monitor" && words.action != "status") {
    const auto interval = to_duration("interval", words.options["interval"]);
    if (interval && *interval > Duration{0}) {
      reading.note(Fate::no_effect, element, "only a monitor recurs, so its interval is left out");
    }
    words.options.erase("interval");
  }
  if (const auto timeout = words.options.find("timeout");
      timeout != words.options.end() && timeout->second.ends_with("INFINITY")) {
    timeout->second = "24h";
    reading.note(Fate::carried_over, element, "timeout=INFINITY becomes 24h");
  }
  for (const char* name : {"depth", "trace_ra", "trace_file"}) {
    if (words.options.erase(name) == 0) continue;
    reading.note(
        Fate::no_effect, element,
        formatted("{} is left out; a depth needs OCF_CHECK_LEVEL, and tracing is a parameter of the resource", name));
  }
  std::erase_if(words.options, [&](const auto& option) {
    const auto alone = to_operation({words.action, {option}});
    if (!alone) reading.note(Fate::unsupported, element, alone.error().what);
    return !alone;
  });
  const auto operation = to_operation(words);
  return operation ? std::optional{*operation} : std::nullopt;
}

void add_cib_operations(CibReading& reading, const XmlElement& owner, std::vector<Operation>& operations) {
  if (owner.all("operations").size() > 1) reading.note(Fate::unsupported, owner, "it has <operations> twice");
  const XmlElement& list = reading.resolved(owner.child("operations"));
  reading.only(list, {}, {"op"});
  const auto own = static_cast<std::ptrdiff_t>(operations.size());
  for (const XmlElement* written : list.all("op")) {
    const XmlElement& element = reading.resolved(*written);
    if (!reading.may_add() || !reading.may_copy(element.attributes)) return;
    auto operation = read_cib_operation(reading, element);
    if (!operation) continue;
    // A primitive's own operations replace those of its template with the same name and role.
    const auto replaces = [&](const Operation& known) {
      return known.action == operation->action && role_of(known) == role_of(*operation);
    };
    if (std::any_of(operations.begin(), operations.begin() + own, replaces)) continue;
    if (std::ranges::none_of(operations,
                             [&](const Operation& known) { return is_same_operation(known, *operation); })) {
      operations.push_back(std::move(*operation));
    } else {
      reading.note(Fate::no_effect, element, "an earlier operation has the same name and interval; left out");
    }
  }
}

Attributes cib_meta(CibReading& reading, const XmlElement& element) {
  Attributes meta = reading.values(element, "meta_attributes");
  for (const auto& [name, value] : reading.values(element, "utilization")) meta["utilization." + name] = value;
  if (!element["description"].empty()) meta.emplace("description", element["description"]);
  if (!reading.is_foreign()) return meta;
  // Heartbeat wrote priorities such as "1.0", of which Pacemaker reads the integer part.
  if (meta.contains("priority") && meta["priority"].ends_with(".0"))
    meta["priority"].resize(meta["priority"].size() - 2);
  const auto refuse = [&](const std::string& name, std::string_view why) {
    reading.note(Fate::unsupported, element, formatted("{}={}: {}", name, cited(meta[name]), why));
  };
  if (meta.contains("remote-node")) refuse("remote-node", "duet has no guest nodes");
  if (meta.contains("container")) refuse("container", "the failure of one resource cannot restart another");
  if (element.name != "group") return meta;
  if (parse_bool(meta["collocated"]) == false) refuse("collocated", "a group is always on one node; use constraints");
  meta.erase("collocated");
  if (parse_bool(meta["ordered"]) != false) meta.erase("ordered");
  meta.erase(members_ordered_name);  // left by a hand-back; Pacemaker has followed `ordered` since
  return with_member_order(std::move(meta));
}

/// Moves meta attributes out of the parameters, where Pacemaker 1.1 also accepts them.
void move_old_options(const CibReading& reading, Attributes& parameters, Attributes& meta) {
  if (!reading.is_before_pacemaker_2) return;
  for (const AttributeInfo& option : known_meta_attributes()) {
    if (option.name == "priority") continue;  // agents have a parameter of that name
    if (auto found = parameters.extract(std::string{option.name})) meta.insert(std::move(found));
  }
}

/// Merges `element` into `primitive`. Values that the primitive already has take precedence.
void fill_primitive(CibReading& reading, const XmlElement& element, Primitive& primitive) {
  reading.only(element, {"class", "provider", "type", "template"},
               {"instance_attributes", "meta_attributes", "utilization", "operations"});
  if (primitive.agent.type.empty()) {
    primitive.agent = {element["class"], element["class"] == "ocf" ? element["provider"] : "", element["type"]};
  }
  primitive.parameters.merge(reading.values(element, "instance_attributes"));
  primitive.meta.merge(cib_meta(reading, element));
  move_old_options(reading, primitive.parameters, primitive.meta);
  add_cib_operations(reading, element, primitive.operations);
}

/// Returns false if the primitive is a fence device. `inherited`: the parameters of its group and clone.
bool read_cib_primitive(CibReading& reading, const XmlElement& element, Attributes inherited) {
  Primitive primitive{element["id"], {}, {}, {}, {}};
  fill_primitive(reading, element, primitive);
  if (const std::string& name = element["template"]; !name.empty()) {
    const XmlElement* pattern = reading.with_id(name);
    if (pattern != nullptr && pattern->name == "template") {
      fill_primitive(reading, *pattern, primitive);
      reading.stands_for[name].push_back(primitive.id);
    } else {
      reading.note(Fate::unsupported, element, formatted("there is no template {}", cited(name)));
    }
  }
  if (!reading.may_add(resource_cost + inherited.size()) || !reading.may_copy(inherited)) return true;
  primitive.parameters.merge(inherited);
  if (agent_kind(primitive.agent) == AgentKind::remote_node) {
    reading.note(Fate::unsupported, element, "duet has no remote nodes");
  }
  ClusterConfig& config = reading.cib.config;
  if (primitive.agent.standard != "stonith") {
    config.primitives.push_back(std::move(primitive));
    return true;
  }
  config.devices.push_back({primitive.id, primitive.agent.type, std::move(primitive.parameters),
                            std::move(primitive.operations), std::move(primitive.meta)});
  replace_sbd_plugin(reading, element, config.devices.back());
  return false;
}

Attributes& meta_of_child(ClusterConfig& config, const ObjectId& id) {
  const auto group = std::ranges::find(config.groups, id, &Group::id);
  return group != config.groups.end() ? group->meta : std::ranges::find(config.primitives, id, &Primitive::id)->meta;
}

/// In Pacemaker a member's own target-role wins over that of its group or clone; in Duet the lower one does. Where that
/// matters, each child gets the role that it had in effect.
void hand_down_target_role(CibReading& reading, const XmlElement& element, Attributes& meta,
                           const std::vector<ObjectId>& children) {
  ClusterConfig& config = reading.cib.config;
  const auto rank = [](const Attributes& values) {
    const std::string role = values.contains(target_role_name) ? ascii_lower(values.at(target_role_name)) : "stopped";
    return role == "stopped" ? 0 : parse_role(role) == ResourceRole::unpromoted ? 1 : 2;
  };
  const auto is_higher = [&](const ObjectId& id) { return rank(meta_of_child(config, id)) > rank(meta); };
  const auto overrides = [&](const ObjectId& id) {
    return is_higher(id) || std::ranges::any_of(primitives_of(config, id), is_higher);
  };
  if (!meta.contains(target_role_name) || std::ranges::none_of(children, overrides)) return;
  const std::string role = meta.extract(target_role_name).mapped();
  for (const ObjectId& id : children) {
    if (meta_of_child(config, id).contains(target_role_name)) continue;
    for (const ObjectId& member : primitives_of(config, id))
      meta_of_child(config, member).emplace(target_role_name, role);
  }
  reading.note(Fate::carried_over, element, "its target-role goes to the members that have none of their own");
}

/// The ids of the children that are resources; fence devices are taken out.
std::vector<ObjectId> read_cib_children(CibReading& reading, const XmlElement& element, const Attributes& inherited);

/// Reads a group or clone. Returns false if it is empty or holds only fence devices.
bool read_cib_container(CibReading& reading, const XmlElement& element, Attributes inherited) {
  const bool is_group = element.name == "group";
  reading.only(element, {},
               {"primitive", is_group ? "" : "group", "meta_attributes", "instance_attributes", "utilization"});
  Attributes parameters = reading.values(element, "instance_attributes");
  Attributes meta = cib_meta(reading, element);
  move_old_options(reading, parameters, meta);
  parameters.merge(inherited);
  ClusterConfig& config = reading.cib.config;
  const std::size_t devices = config.devices.size();
  std::vector<ObjectId> children = read_cib_children(reading, element, parameters);
  for (std::size_t i = devices; i < config.devices.size(); ++i) {
    reading.note(Fate::no_effect, element, formatted("the fence device {} is taken out of it", config.devices[i].id));
    if (meta.contains(target_role_name)) config.devices[i].meta.emplace(target_role_name, meta[target_role_name]);
    if (children.empty()) reading.stands_for[element["id"]].push_back(config.devices[i].id);
  }
  if (children.empty()) {
    reading.stands_for.try_emplace(element["id"]);
    reading.note(Fate::no_effect, element, "it holds no resource, and is left out");
    return false;
  }
  if (reading.is_foreign() && !reading.is_too_large()) hand_down_target_role(reading, element, meta, children);
  if (is_group) {
    config.groups.push_back({element["id"], std::move(children), std::move(meta)});
    return true;
  }
  if (children.size() > 1) reading.note(Fate::unsupported, element, "a clone has one resource or group");
  if (element.name == "master") meta["promotable"] = "true";
  if (meta.contains("promoted-node-max") && meta["promoted-node-max"] == "0") {
    meta.erase("promoted-node-max");
    meta["promoted-max"] = "0";
  }
  config.clones.push_back({element["id"], children.front(), std::move(meta)});
  return true;
}

std::vector<ObjectId> read_cib_children(CibReading& reading, const XmlElement& element, const Attributes& inherited) {
  std::vector<ObjectId> ids;
  for (const XmlElement& child : element.children) {
    if (reading.is_too_large()) break;
    const bool is_clone = child.name == "clone" || child.name == "master";
    const bool holds_others =
        (child.name == "group" && element.name != "group") || (is_clone && element.name == "resources");
    if (child.name == "primitive" ? read_cib_primitive(reading, child, inherited)
                                  : holds_others && read_cib_container(reading, child, inherited)) {
      ids.push_back(child["id"]);
    }
  }
  return ids;
}

}  // namespace

void read_cib_resources(CibReading& reading, const XmlElement& section) {
  reading.only(section, {}, {"primitive", "group", "clone", "master", "template"});
  ClusterConfig& config = reading.cib.config;
  config.primitives.clear();
  config.groups.clear();
  config.clones.clear();
  config.devices.clear();
  read_cib_children(reading, section, {});
  for (const XmlElement* pattern : section.all("template")) {
    if (reading.stands_for[(*pattern)["id"]].empty()) {
      reading.note(Fate::no_effect, *pattern, "no resource uses it, so it is left out");
    } else {
      reading.note(Fate::carried_over, *pattern, "it is copied into each resource that uses it");
    }
  }
}

void read_cib_tags(CibReading& reading, const XmlElement& section) {
  reading.only(section, {}, {"tag"});
  // In a CIB that duet has written, tags are meta attributes.
  for (auto& [tag, members] : tags_of(reading.cib.config)) {
    if (reading.with_id(tag) == nullptr) reading.stands_for.emplace(tag, std::move(members));
  }
  for (const XmlElement* tag : section.all("tag")) {
    reading.only(*tag, {}, {"obj_ref"});
    std::vector<ObjectId> members;
    for (const XmlElement* reference : tag->all("obj_ref")) {
      std::ranges::copy(constrained_by(reading, *tag, (*reference)["id"]), std::back_inserter(members));
    }
    if (reading.may_add(reading.cib.config.primitives.size() / 10)) set_tag(reading.cib.config, (*tag)["id"], members);
    reading.stands_for[(*tag)["id"]] = std::move(members);
    reading.note(Fate::carried_over, *tag, "its constraints go to each of its members");
  }
}

}  // namespace duet::cli
