// SPDX-License-Identifier: Apache-2.0
// Is what corosync says about the cluster what this node's store was made for (A10)? Pure.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "core/message/ledger.hpp"
#include "platform/corosync/cluster_info.hpp"

namespace duet {

/// Empty: it fits, or the store is new. Else a sentence why this node must not join: another cluster's name (and none
/// that this one had before), or other node ids than the committed ones. Other names of the same ids are no obstacle:
/// they are shown by names_differ().
[[nodiscard]] std::string cluster_mismatch(const corosync::ClusterInfo& info, const StoreImage& image);
/// Empty, or a sentence for people.
[[nodiscard]] std::string names_differ(const corosync::ClusterInfo& info, const std::vector<Node>& configured);

/// The nodes of the newest committed configuration; none for a new store.
[[nodiscard]] std::vector<Node> stored_nodes(const StoreImage& image);

/// Names the nodes that corosync.conf leaves without one. A name must stay, because host maps use it: the one in
/// `known`, else the host name at the node's address, else that address (IPv6: "node" and the id).
[[nodiscard]] corosync::ClusterInfo with_node_names(corosync::ClusterInfo info, const std::vector<Node>& known,
                                                    const std::function<std::string(const std::string&)>& host_name_at);

}  // namespace duet
