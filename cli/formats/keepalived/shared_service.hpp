// SPDX-License-Identifier: Apache-2.0
// One service as the two nodes' files have it together. Pure.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "core/keepalived/conf.hpp"

namespace duet::cli {

using NodeNames = std::array<std::string, 2>;
using ServiceVersions = std::array<const keepalived::Service*, 2>;

/// The first node's service, with the scripts of both nodes, and without what cannot hold for both.
[[nodiscard]] keepalived::Service shared_service(const ServiceVersions& versions, const NodeNames& nodes,
                                                 keepalived::Findings& findings);

/// What makes Duet choose the node that VRRP would elect.
struct Election {
  std::array<int, 2> scores{};
  bool never_returns = false;
  int stickiness = 0;  ///< of the whole service
  Duration failback_delay{};
};

/// `shared` is from shared_service().
[[nodiscard]] Election election_of(const keepalived::Service& shared, const ServiceVersions& versions,
                                   const NodeNames& nodes, keepalived::Findings& findings);

/// "vrrp_instance NAME" or "vrrp_sync_group NAME".
[[nodiscard]] std::string title_of(const keepalived::Service& service);

}  // namespace duet::cli
