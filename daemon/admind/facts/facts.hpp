// SPDX-License-Identifier: Apache-2.0
// What this machine tells about itself before a set-up and to `doctor`.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/message/node_request.hpp"
#include "platform/net/network.hpp"
#include "platform/nodename/node_name.hpp"

namespace duet::admind {

/// Equal, or one is the other without its domain: "server1" and "server1.example.org".
[[nodiscard]] bool same_host(std::string_view a, std::string_view b);

/// Addresses by which other machines can reach this one: of interfaces that are up, without loopback, link-local,
/// duplicate and not yet usable ones. Pure.
[[nodiscard]] std::vector<AddressFact> usable_addresses(const net::Network& network);

/// `conf` is the corosync.conf of this machine. Blocks for about 2 s at most, when the name service does not answer.
[[nodiscard]] NodeFacts describe_machine(const std::vector<std::string>& names, const FileState& conf,
                                         const std::string& state_directory);

}  // namespace duet::admind
