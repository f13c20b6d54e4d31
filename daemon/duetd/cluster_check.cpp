// SPDX-License-Identifier: Apache-2.0
// Compares corosync's node list with the newest committed configuration.
#include "daemon/duetd/cluster_check.hpp"

#include <algorithm>
#include <vector>

#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet {
namespace {

const ClusterConfig* committed(const StoreImage& image) {
  const auto found = std::find_if(image.entries.rbegin(), image.entries.rend(),
                                  [&image](const ConfigEntry& entry) { return entry.position == image.committed; });
  return found == image.entries.rend() ? nullptr : &found->config;
}

bool is_former_name(const corosync::ClusterInfo& info, const std::string& name) {
  return (' ' + info.former_names + ' ').find(' ' + name + ' ') != std::string::npos;
}

template <class Nodes>
std::vector<std::uint32_t> ids_of(const Nodes& nodes) {
  std::vector<std::uint32_t> ids;
  for (const auto& node : nodes) ids.push_back(node.id.get());
  std::sort(ids.begin(), ids.end());
  return ids;
}

}  // namespace

std::string cluster_mismatch(const corosync::ClusterInfo& info, const StoreImage& image) {
  const ClusterConfig* const config = committed(image);
  if (config == nullptr || config->nodes.empty()) return {};
  if (config->name != info.name && !is_former_name(info, config->name)) {
    return formatted("the state on this node belongs to cluster '{}', corosync runs cluster '{}'", config->name,
                     info.name);
  }
  const auto ours = ids_of(config->nodes);
  const auto theirs = ids_of(info.nodes);
  if (ours == theirs) return {};
  return formatted("the committed configuration has the node ids {}, corosync's node list has {}", join(ours, ", "),
                   join(theirs, ", "));
}

std::string names_differ(const corosync::ClusterInfo& info, const std::vector<Node>& configured) {
  for (const Node& node : configured) {
    const auto* const other = info.node(node.id);
    if (other == nullptr || other->name == node.name) continue;
    return formatted(
        "node {0} is called {1} in the configuration and {2} in corosync's node list: duet cluster node rename {1} {2}",
        node.id.get(), node.name, other->name);
  }
  return {};
}

std::vector<Node> stored_nodes(const StoreImage& image) {
  const ClusterConfig* const config = committed(image);
  return config == nullptr ? std::vector<Node>{} : config->nodes;
}

corosync::ClusterInfo with_node_names(corosync::ClusterInfo info, const std::vector<Node>& known,
                                      const std::function<std::string(const std::string&)>& host_name_at) {
  for (auto& node : info.nodes) {
    if (!node.name.empty()) continue;
    const auto stored = std::ranges::find(known, node.id, &Node::id);
    const std::string name = stored != known.end() ? stored->name : host_name_at(node.address);
    const bool taken = std::ranges::contains(info.nodes, name, &corosync::ClusterInfo::Node::name);
    if (!name.empty() && !taken) {
      node.name = name;
    } else {
      node.name = node.address.find(':') == std::string::npos ? node.address : formatted("node{}", node.id.get());
    }
  }
  return info;
}

}  // namespace duet
