// SPDX-License-Identifier: Apache-2.0
// See stored_view.hpp. Only committed entries count: whether a prepared one holds is decided at the next join.
#include "daemon/duetd/stored_view.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "core/admin/admin.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/replica/chain.hpp"
#include "core/replica/history.hpp"
#include "core/replica/membership.hpp"

namespace duet {
namespace {

bool discards_branch(const AdminRequest& request) {
  const auto* const action = std::get_if<ClusterAction>(&request.body);
  return action != nullptr && std::holds_alternative<GiveUpBranch>(*action);
}

std::vector<const ConfigEntry*> usable_entries(const StoreImage& image) {
  std::vector<const ConfigEntry*> entries;
  if (!image.damaged.empty() || std::ranges::any_of(image.overrides, discards_branch)) return entries;
  for (const ConfigEntry& entry : image.entries) {
    if (entry.position <= image.committed) entries.push_back(&entry);
  }
  return entries;
}

/// Only corosync knows the local node id. Until it answers, the node is guessed from the host name, for display only.
const Node* node_of_host(const ClusterConfig& config, std::string_view host_name) {
  if (const Node* const exact = config.node(host_name)) return exact;
  const auto first_label = [](std::string_view name) { return name.substr(0, name.find('.')); };
  const auto similar = [&](const Node& node) { return first_label(node.name) == first_label(host_name); };
  if (std::ranges::count_if(config.nodes, similar) != 1) return nullptr;
  return &*std::ranges::find_if(config.nodes, similar);
}

}  // namespace

HistoryReply stored_history(const StoreImage& image, const GetHistory& wanted) {
  return usable_entries(image).empty() ? HistoryReply{} : history_page(ConfigChain{image, {}}.entries(), wanted);
}

ClusterView stored_view(const StoreImage& image, std::string_view host_name) {
  ClusterView view;
  view.node_name = host_name;
  if (!image.damaged.empty())
    view.warnings.push_back({.code = Code::store_corrupt,
                             .node = view.node_name,
                             .text = vouched("the store of this node is corrupt: " + image.damaged)});
  const auto entries = usable_entries(image);
  if (entries.empty()) return view;
  view.committed = *entries.back();
  view.effective = view.committed.config;
  view.overrides = image.overrides;
  for (const AdminRequest& request : image.overrides) {
    const auto* const edits = std::get_if<std::vector<ConfigEdit>>(&request.body);
    if (edits == nullptr) continue;
    if (auto edited = apply_edits(view.effective, *edits, true)) view.effective = std::move(*edited);
  }
  if (const Node* const self = node_of_host(view.effective, host_name)) {
    view.self = self->id;
    view.node_name = self->name;
  }
  sync_with_config(view.state, view.effective);
  view.state.fencing = image.fencing;
  std::erase_if(view.state.fencing,
                [&](const auto& event) { return image.listing_of(event) == FenceListing::cleared; });
  view.state.fork = image.fork;
  for (const ObjectId& device : image.verified_devices) {
    if (view.effective.device(device) != nullptr) view.state.devices[device].verified = true;
  }
  return view;
}

}  // namespace duet
