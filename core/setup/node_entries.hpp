// SPDX-License-Identifier: Apache-2.0
// Which machine an entry in the node list of corosync.conf stands for. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/message/node_request.hpp"
#include "core/setup/corosync_conf.hpp"

namespace duet::setup {

/// Whether the machine has this address. A name counts with the addresses that `machine.names` gives it.
[[nodiscard]] bool has_address(const NodeFacts& machine, const std::string& address);

/// The position of the entry that corosync on this machine takes for its own: by the host name, with or without a
/// domain, else by the address of the entry's name or of link 0. corosync does not start without one.
[[nodiscard]] std::optional<std::size_t> entry_for_corosync(const std::vector<CorosyncNode>& nodes,
                                                            const NodeFacts& machine);

/// Like entry_for_corosync(), but the address of any other link counts as a last resort.
[[nodiscard]] std::optional<std::size_t> entry_of(const std::vector<CorosyncNode>& nodes, const NodeFacts& machine);

/// `first` followed by `others`, without duplicates, truncated to what a message can carry.
[[nodiscard]] std::vector<std::string> merged_addresses(const std::vector<std::string>& first,
                                                        const std::vector<std::string>& others);

/// Updates the paired machines with the names and addresses of their entries. An entry is matched by name. Failing
/// that, it is matched by its fingerprint if it has one, or else to the only machine known at one of its addresses.
[[nodiscard]] std::vector<KnownNode> follow_entries(std::vector<KnownNode> paired,
                                                    const std::vector<KnownNode>& entries);

}  // namespace duet::setup
