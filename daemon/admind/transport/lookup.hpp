// SPDX-License-Identifier: Apache-2.0
// Names of machines as this one sees them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.hpp"
#include "core/message/node_request.hpp"
#include "core/setup/corosync_conf.hpp"

namespace duet::admind {

/// Addresses of these names, in this order, and where they are written. Blocks for at most `limit`, whatever the name
/// service does (F51): a name without an answer by then counts as not known. Not for the main loop.
[[nodiscard]] std::vector<NameFact> look_up(const std::vector<std::string>& names, Duration limit);
[[nodiscard]] NameFact look_up(const std::string& name, Duration limit);

/// The numeric addresses of a node's links. Blocks for at most a second if corosync.conf has names in their place.
[[nodiscard]] std::vector<std::string> link_addresses(const setup::CorosyncNode& node);

/// Pure: "/etc/hosts line 2" if a line of this text gives `name` an address; empty if none does.
[[nodiscard]] std::string place_in_hosts(std::string_view hosts, std::string_view name);

}  // namespace duet::admind
