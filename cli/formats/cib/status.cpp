// SPDX-License-Identifier: Apache-2.0
// The nodes of the status section, and their attributes. history.cpp has their resources.
#include "cli/formats/cib/status.hpp"

#include <algorithm>

#include "cli/formats/cib/history.hpp"
#include "cli/words/lookup.hpp"
#include "core/base/format.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/state/node_attributes.hpp"
#include "core/policy/forecast.hpp"

namespace duet::cli {

namespace {

enum class CibPresence : std::uint8_t { online, joining, offline, lost };

/// Pacemaker writes a word or, from 2.1.7 on, the timestamp at which the state began.
bool is_up(const std::string& value) {
  return value == "online" || parse_bool(value).value_or(whole_number(value).value_or(0) > 0);
}

Attributes transient_attributes(const XmlElement& node_state) {
  Attributes found;
  for (const XmlElement& set : node_state.child("transient_attributes").children) {
    for (const XmlElement& pair : set.children) found.emplace(pair["name"], pair["value"]);
  }
  return with_plain_score_names(std::move(found));
}

bool is_set(const Attributes& attributes, const std::string& name) {
  return attributes.contains(name) && is_up(attributes.at(name));
}

CibPresence presence_in_cib(const XmlElement& node_state, const Attributes& attributes) {
  if (node_state.name.empty()) return CibPresence::lost;
  const bool is_member = is_up(node_state["in_ccm"]);
  const bool has_controller = is_up(node_state["crmd"]);
  if (is_set(attributes, "terminate") && is_member) return CibPresence::lost;
  if (is_member && has_controller) return node_state["join"] == "member" ? CibPresence::online : CibPresence::joining;
  const bool is_expected = node_state["expected"] == "member" && !is_set(attributes, "shutdown");
  return is_expected ? CibPresence::lost : CibPresence::offline;
}

const XmlElement& state_of_node(const XmlElement& root, const Node& node) {
  std::string id;
  for (const XmlElement& configured : root.child("configuration").child("nodes").children) {
    if (configured["uname"] == node.name) id = configured["id"];
  }
  const XmlElement& status = root.child("status");
  for (const XmlElement& state : status.children) {
    if (state["uname"] == node.name || (state["uname"].empty() && state["id"] == id)) return state;
  }
  return status.child("");
}

void enter_attributes(ClusterView& view, Node& node, const Attributes& attributes) {
  NodeState& state = view.state.nodes[node.id];
  state.leaving = is_set(attributes, "shutdown");
  for (const auto& [name, value] : attributes) {
    if (name == standby_name || name == "maintenance") {
      node.attributes[name] = is_up(value) ? "on" : "off";
    } else {
      merge_attribute(view.state,
                      {{AttributeKind::transient, node.id, name}, value, {1, 1, node.id}, state.incarnation.boot});
    }
  }
}

void take_away(ClusterView& view, const Node& node, CibPresence presence, Simulation& simulation) {
  if (presence == CibPresence::offline) {
    NodeState& state = view.state.nodes[node.id];
    state.membership = Membership::absent;
    state.in_corosync = state.reported = false;
    state.evidence = Evidence{EvidenceKind::clean_leave, node.id, state.incarnation.boot, "cib", "", {}};
  } else if (!view.quorate || cluster_options(view.effective).maintenance_mode) {
    ClusterConfig without_devices = view.effective;
    without_devices.devices.clear();
    if (lose_node(without_devices, view.state, node.id)) return;
    simulation.waits.push_back(formatted("{} is lost, and is not fenced without quorum or in maintenance", node.name));
  } else if (!lose_node(view.effective, view.state, node.id)) {
    simulation.waits.push_back(formatted("{} is lost and cannot be fenced: its resources do not fail over", node.name));
  } else if (cluster_options(view.effective).stonith_enabled) {
    simulation.steps.push_back({"fence", "", node.name, "it has not left the cluster cleanly"});
  }
}

}  // namespace

std::size_t online_in_cib(const XmlElement& root) {
  return static_cast<std::size_t>(std::ranges::count_if(root.child("status").children, [](const XmlElement& node) {
    return presence_in_cib(node, transient_attributes(node)) == CibPresence::online;
  }));
}

ClusterView cib_view(const XmlElement& root, const Cib& cib, std::int64_t unix_ms, Simulation& simulation) {
  ClusterView view;
  view.effective = cib.config;
  view.now_unix_ms = cib_unix_ms(root, unix_ms);
  const bool is_cold_start = root.child("status").name.empty() || (cib.commit && root.child("status").children.empty());
  // Two-node clusters ignored quorum before corosync had two_node. Under duet, two_node keeps the survivor quorate.
  view.quorate = is_cold_start || cluster_options(cib.config).no_quorum_policy == NoQuorumPolicy::ignore ||
                 parse_bool(root["have-quorum"]).value_or(true);
  if (is_cold_start) simulation.notes.emplace_back("the file has no status: both nodes start with nothing running");
  for (const FenceDevice& device : cib.config.devices) view.state.devices[device.id].verified = true;
  for (const Primitive& primitive : cib.config.primitives) {
    view.state.resources[primitive.id].cloned = cib.config.clone_around(primitive.id) != nullptr;
  }
  std::vector<std::pair<const Node*, CibPresence>> away;
  for (Node& node : view.effective.nodes) {
    const XmlElement& element = state_of_node(root, node);
    const Attributes attributes = transient_attributes(element);
    const CibPresence presence = is_cold_start ? CibPresence::online : presence_in_cib(element, attributes);
    NodeState& state = view.state.nodes[node.id];
    state.membership = presence == CibPresence::joining ? Membership::present : Membership::joined;
    state.incarnation.boot = BootId{node.name};
    state.in_corosync = state.in_ledger = true;
    state.reported = presence != CibPresence::joining;
    state.joined_at = ++view.state.join_counter;
    enter_attributes(view, node, attributes);
    if (presence == CibPresence::offline || presence == CibPresence::lost) away.emplace_back(&node, presence);
    if (presence == CibPresence::offline) continue;
    const std::vector<ObjectId> orphans = replay_history(view, node, element, attributes);
    for (const ObjectId& id : presence == CibPresence::online ? orphans : std::vector<ObjectId>{}) {
      simulation.steps.push_back({"stop", id, node.name, "it is no longer configured"});
    }
  }
  mark_migration_targets(view, root.child("status"));
  forget_past_places(view.state);
  const bool is_anyone_there = away.size() < view.effective.nodes.size();
  if (!is_anyone_there) simulation.notes.emplace_back("the status shows no node online");
  // If no node is online, none can fence, so lost nodes count as offline.
  for (const auto& [node, presence] : away) {
    take_away(view, *node, is_anyone_there ? presence : CibPresence::offline, simulation);
  }
  view.committed.config = view.effective;
  return view;
}

}  // namespace duet::cli
