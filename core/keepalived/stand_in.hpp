// SPDX-License-Identifier: Apache-2.0
// The configuration with which keepalived starts beside addresses that are in use. With its own, it would first remove
// them, and call its scripts for BACKUP and then MASTER. So it holds its election with a stand-in for the addresses of
// each instance, and without routes, mail and notify scripts. A reload of its own configuration keeps the states.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "core/keepalived/conf.hpp"

namespace duet::keepalived {

struct StandIn {
  net::IpAddress address;
  bool is_won = false;  ///< this node should be master, and so get it
};

struct Election {
  std::string text;  ///< has the passwords
  std::vector<StandIn> stand_ins = {};
  Duration length = {};  ///< by then a backup that has heard nobody is master
};

/// An instance gets the highest priority if this node `has` one of its addresses, and else the lowest.
/// Errors: as read_conf().
[[nodiscard]] Result<Election> plan_election(const Conf& conf, const std::function<bool(const net::IpAddress&)>& has);

}  // namespace duet::keepalived
