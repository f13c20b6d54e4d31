// SPDX-License-Identifier: Apache-2.0
// crm_node and crm_resource.

#include "agents/tools/tool.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/config/members.hpp"
#include "core/model/state/agent_calls.hpp"
#include "core/model/state/node_attributes.hpp"

namespace duet::tools {

namespace {

Reply locate(const ClusterView& view, const std::string& id, bool quiet) {
  Reply reply;
  const ObjectId primitive = primitives_of(view.effective, id).front();
  for (const Node& node : view.effective.nodes) {
    const ResourceOnNode* on = view.state.find(primitive, node.id);
    if (on == nullptr || (on->activity != Activity::running && on->activity != Activity::failed)) continue;
    const char* role = on->promotion == Promotion::none ? "" : " Promoted";
    reply.out += quiet ? node.name + '\n' : formatted("resource {} is running on: {}{}\n", id, node.name, role);
  }
  if (reply.out.empty() && !quiet) reply.error = formatted("resource {} is NOT running", id);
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

/// Utilization that an agent measured is stored as an attribute: a commit could make the monitor wait for fencing.
Reply utilization_of(Cluster& cluster, const ClusterView& view, const std::string& id, const GivenOptions& given) {
  const char action = given.contains('g') ? 'g' : given.contains('p') ? 'p' : 'd';
  const AttributeKey key{AttributeKind::cluster, {}, formatted("{}{}:{}", utilization_prefix, id, given.at(action))};
  if (action == 'g') {
    if (const std::string* value = attribute_in_force(view.state, key)) return {0, *value + '\n'};
    return parameter_of(view.effective, id, std::string{utilization_prefix} + given.at(action), true);
  }
  if (action == 'p' && !given.contains('v')) return {exit_usage, {}, "give the value with -v"};
  const auto written = cluster.write({key, action == 'p' ? std::optional{given.at('v')} : std::nullopt});
  return written ? Reply{} : failed(written.error());
}

Reply ban(Cluster& cluster, const ClusterView& view, const std::string& id, const GivenOptions& given) {
  const Clone* clone = view.effective.clone_around(id);
  std::vector<std::string> words{
      "duet", "resource", "ban", "--yes", "--quiet", "--", clone != nullptr ? clone->id : id};
  if (given.contains('N')) words.push_back(given.at('N'));
  Reply reply = ask_duet(cluster, words);
  reply.refused = reply.exit_code != 0;
  return reply;
}

}  // namespace

Reply crm_node(const Call& call, Cluster& cluster) {
  const std::vector<ToolOption> known{
      {'n', "name"}, {'i', "cluster-id"}, {'q', "quorum"}, {'p', "partition"}, {'l', "list"}};
  auto given = read_options(call, known);
  if (given && given->size() > 1)
    given = read_options({call.program, {call.arguments.back()}}, known);  // the last option wins
  if (!given) return failed(given.error());
  if (given->size() != 1 || given->contains('\0')) return {exit_usage, {}, "give one of -n, -i, -q, -p and -l"};
  const auto view = cluster.view();
  if (!view) return failed(view.error());
  if (given->contains('n')) return {0, view->node_name + '\n'};
  if (given->contains('i')) return {0, formatted("{}\n", view->self.get())};
  if (given->contains('q')) return {0, view->quorate ? "1\n" : "0\n"};
  std::string members;
  std::string list;
  for (const Node& node : view->effective.nodes) {
    const bool is_member = is_in_partition(view->state, view->self, node.id);
    if (is_member) members += node.name + ' ';
    list += formatted("{} {} {}\n", node.id.get(), node.name, is_member ? "member" : "lost");
  }
  return {0, given->contains('p') ? members + '\n' : list};
}

Reply crm_resource(const Call& call, Cluster& cluster) {
  const auto given = read_options(call, {{'r', "resource", true},
                                         {'g', "get-parameter", true},
                                         {'m', "meta"},
                                         {'W', "locate"},
                                         {'Q', "quiet"},
                                         {'z', "utilization"},
                                         {'p', "set-parameter", true},
                                         {'v', "parameter-value", true},
                                         {'d', "delete-parameter", true},
                                         {'B', "ban"},
                                         {'N', "node", true}});
  if (!given) return failed(given.error());
  const std::size_t writes = given->count('p') + given->count('d');
  if (!given->contains('r') || given->count('g') + given->count('W') + given->count('B') + writes != 1 ||
      (writes > 0 && !given->contains('z'))) {
    return {exit_usage, {}, "duet supports --resource ID with --locate, --get-parameter, --ban or --utilization"};
  }
  const auto view = cluster.view();
  if (!view) return failed(view.error());
  const std::string id = given->at('r').substr(0, given->at('r').find(':'));
  if (primitives_of(view->effective, id).empty()) {
    return {exit_not_found, {}, formatted("no such resource: '{}'", escape_line(id, 80))};
  }
  if (given->contains('W')) return locate(*view, id, given->contains('Q'));
  if (given->contains('B')) return ban(cluster, *view, id, *given);
  if (given->contains('z')) return utilization_of(cluster, *view, id, *given);
  return parameter_of(view->effective, id, given->at('g'), given->contains('m'));
}

}  // namespace duet::tools
