// SPDX-License-Identifier: Apache-2.0
// See live_status.hpp.
#include "cli/formats/cib/live_status.hpp"

#include "core/base/format.hpp"
#include "core/model/state/agent_calls.hpp"

namespace duet::cli {

namespace {

Attributes status_attributes(const ClusterView& view, NodeId node) {
  Attributes values;
  for (const auto& [key, attribute] : view.state.attributes) {
    if (key.node == node && key.kind == AttributeKind::transient && attribute.in_force)
      values[key.name] = *attribute.in_force;
  }
  for (const auto& [id, resource] : view.state.resources) {
    const ResourceOnNode* place = view.state.find(id, node);
    if (place == nullptr) continue;
    for (const FailureRecord& failed : place->failures) {
      const std::string_view action = failed.action == Action::probe ? "monitor" : to_string(failed.action);
      const std::string operation = formatted("{}#{}_{}", id, action, failed.interval / 1ms);
      values["fail-count-" + operation] = Score{failed.count}.text();
      values["last-failure-" + operation] = std::to_string(failed.last.unix_ms / 1000);
    }
  }
  return values;
}

void write_transient_attributes(const std::string& id, const Attributes& values, XmlWriter& out) {
  if (values.empty()) return;
  out.open("transient_attributes", {{"id", id}});
  out.open("instance_attributes", {{"id", "status-" + id}});
  for (const auto& [name, value] : values)
    out.leaf("nvpair", {{"id", formatted("status-{}-{}", id, name)}, {"name", name}, {"value", value}});
  out.close();
  out.close();
}

void write_last_operation(const Primitive& primitive, const ResourceOnNode& place, const Node& node, XmlWriter& out) {
  XmlAttributes resource{{"id", primitive.id}, {"type", primitive.agent.type}, {"class", primitive.agent.standard}};
  if (!primitive.agent.provider.empty()) resource.emplace_back("provider", primitive.agent.provider);
  out.open("lrm_resource", resource);
  const bool promoted = place.promotion != Promotion::none;
  const bool healthy = place.activity == Activity::running && place.promotion != Promotion::failed;
  const char* operation = !healthy ? "monitor" : promoted ? "promote" : "start";
  const char* code = healthy ? "0" : promoted ? "9" : place.activity == Activity::stopped ? "7" : "1";
  const std::string key = formatted("1:1:{}:00000000-0000-0000-0000-000000000000", healthy ? 0 : 7);
  out.leaf("lrm_rsc_op", {{"id", primitive.id + "_last_0"},
                          {"operation_key", formatted("{}_{}_0", primitive.id, operation)},
                          {"operation", operation},
                          {"transition-key", key},
                          {"transition-magic", formatted("0:{};{}", code, key)},
                          {"on_node", node.name},
                          {"call-id", "1"},
                          {"rc-code", code},
                          {"op-status", "0"},
                          {"interval", "0"}});
  out.close();
}

}  // namespace

void write_live_status(const ClusterView& view, XmlWriter& out) {
  out.open("status");
  for (const Node& node : view.effective.nodes) {
    const std::string id = std::to_string(node.id.get());
    const bool member = is_in_partition(view.state, view.self, node.id);
    const bool down = !member && view.state.node(node.id).evidence;
    out.open("node_state", {{"id", id},
                            {"uname", node.name},
                            {"in_ccm", member ? "true" : "false"},
                            {"crmd", member ? "online" : "offline"},
                            {"join", member ? "member" : "down"},
                            {"expected", down ? "down" : "member"}});
    if (member) write_transient_attributes(id, status_attributes(view, node.id), out);
    out.open("lrm", {{"id", id}});
    out.open("lrm_resources");
    for (const Primitive& primitive : view.effective.primitives) {
      const ResourceOnNode* place = down ? nullptr : view.state.find(primitive.id, node.id);
      if (place != nullptr && place->activity != Activity::unknown) write_last_operation(primitive, *place, node, out);
    }
    out.close();
    out.close();
    out.close();
  }
  out.close();
}

ClusterConfig with_agents_values(const ClusterView& view) {
  ClusterConfig config = view.effective;
  config.properties["cluster-name"] = config.name;
  for (const auto& [key, attribute] : view.state.attributes) {
    if (!attribute.in_force || ends_with_boot(key.kind) || key.name.starts_with(utilization_prefix)) continue;
    if (key.kind == AttributeKind::cluster) config.properties[key.name] = *attribute.in_force;
    for (Node& node : config.nodes) {
      if (node.id == key.node) node.attributes[key.name] = *attribute.in_force;
    }
  }
  return config;
}

}  // namespace duet::cli
