// SPDX-License-Identifier: Apache-2.0
// crm_node, and the queries of crm_resource.
#include <fmt/core.h>

#include "agents/tools/tool.hpp"
#include "core/base/escape.hpp"
#include "core/model/members.hpp"

namespace duet::tools {

namespace {

/// A node whose duetd restarts is still a member.
bool is_in_partition(const ClusterView& view, NodeId id) {
  const auto found = view.state.nodes.find(id);
  if (id == view.self || found == view.state.nodes.end()) return id == view.self;
  const NodeState& node = found->second;
  return node.membership != Membership::absent || (node.in_corosync && !node.unclean && !node.evidence);
}

Reply locate(const ClusterView& view, const std::string& id, bool quiet) {
  Reply reply;
  const ObjectId primitive = primitives_of(view.effective, id).front();
  for (const Node& node : view.effective.nodes) {
    const ResourceOnNode* on = view.state.find(primitive, node.id);
    if (on == nullptr || (on->activity != Activity::running && on->activity != Activity::failed)) continue;
    const char* role = on->promotion == Promotion::none ? "" : " Promoted";
    reply.out += quiet ? node.name + '\n' : fmt::format("resource {} is running on: {}{}\n", id, node.name, role);
  }
  if (reply.out.empty() && !quiet) reply.error = fmt::format("resource {} is NOT running", id);
  return reply;
}

/// A meta attribute is inherited from the group, the clone and the defaults.
Reply parameter_of(const ClusterConfig& config, const std::string& id, const std::string& name, bool meta) {
  const Primitive* primitive = config.primitive(id);
  const Group* group = primitive != nullptr ? config.group_of(id) : config.group(id);
  const Clone* clone = config.clone_around(id);
  std::vector<const Attributes*> scopes;
  if (primitive != nullptr) scopes.push_back(meta ? &primitive->meta : &primitive->parameters);
  if (meta && group != nullptr) scopes.push_back(&group->meta);
  if (meta && clone != nullptr) scopes.push_back(&clone->meta);
  if (meta) scopes.push_back(&config.resource_defaults);
  for (const Attributes* scope : scopes) {
    if (const auto found = scope->find(name); found != scope->end()) return {0, found->second + '\n'};
  }
  return {};
}

}  // namespace

Reply crm_node(const Call& call, Cluster& cluster) {
  const auto given =
      read_options(call, {{'n', "name"}, {'i', "cluster-id"}, {'q', "quorum"}, {'p', "partition"}, {'l', "list"}});
  if (!given) return failed(given.error());
  if (given->size() != 1 || given->contains('\0')) return {exit_usage, {}, "give one of -n, -i, -q, -p and -l"};
  const auto view = cluster.view();
  if (!view) return failed(view.error());
  if (given->contains('n')) return {0, view->node_name + '\n'};
  if (given->contains('i')) return {0, fmt::format("{}\n", view->self.get())};
  if (given->contains('q')) return {0, view->quorate ? "1\n" : "0\n"};
  std::string members;
  std::string list;
  for (const Node& node : view->effective.nodes) {
    const bool is_member = is_in_partition(*view, node.id);
    if (is_member) members += node.name + ' ';
    list += fmt::format("{} {} {}\n", node.id.get(), node.name, is_member ? "member" : "lost");
  }
  return {0, given->contains('p') ? members + '\n' : list};
}

Reply crm_resource(const Call& call, Cluster& cluster) {
  const auto given = read_options(
      call, {{'r', "resource", true}, {'g', "get-parameter", true}, {'m', "meta"}, {'W', "locate"}, {'Q', "quiet"}});
  if (!given) return failed(given.error());
  if (!given->contains('r') || given->contains('g') == given->contains('W')) {
    return {exit_usage, {}, "duet's crm_resource supports only --resource ID with --locate or --get-parameter"};
  }
  const auto view = cluster.view();
  if (!view) return failed(view.error());
  const std::string id = given->at('r').substr(0, given->at('r').find(':'));
  if (primitives_of(view->effective, id).empty()) {
    return {exit_not_found, {}, fmt::format("no such resource: '{}'", escape_line(id, 80))};
  }
  if (given->contains('W')) return locate(*view, id, given->contains('Q'));
  return parameter_of(view->effective, id, given->at('g'), given->contains('m'));
}

}  // namespace duet::tools
