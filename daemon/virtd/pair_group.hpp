// SPDX-License-Identifier: Apache-2.0
// The group in fence_virt.conf that limits a pair of nodes to its own domains. Rights are only ever added, because
// other clusters may use the same host. Pure.
#pragma once

#include <string>
#include <vector>

#include "core/fencehost/conf_tree.hpp"
#include "core/fencehost/permissions.hpp"

namespace duet::virtd {

/// A node of the cluster and the domain that it is.
struct NodeDomain {
  std::string node;  ///< name or address
  std::string domain;
  std::vector<std::string> addresses;  ///< numeric; from them it may ask
};

/// Whether a group lists one of the nodes' domains. `known`: the hypervisor's domains, by which a name and a UUID are
/// recognised as one.
[[nodiscard]] bool has_group_of(const fencehost::ConfNode& root, const std::vector<NodeDomain>& nodes,
                                const std::vector<fencehost::DomainId>& known);

/// Lets each of the nodes control all of their domains. The addresses go into a group that lists exactly these domains,
/// or else into a new one, so that nobody gains another domain. Returns whether anything was added.
bool allow_pair(fencehost::ConfNode& root, const std::vector<NodeDomain>& nodes,
                const std::vector<fencehost::DomainId>& known);

}  // namespace duet::virtd
