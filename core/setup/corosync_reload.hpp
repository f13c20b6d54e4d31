// SPDX-License-Identifier: Apache-2.0
// What corosync refuses in its file, and how a running corosync gets from one file to another. Pure.
#pragma once

#include <set>
#include <vector>

#include "core/setup/corosync_conf.hpp"

namespace duet::setup {

/// Error: invalid_argument for options that are valid one by one, but with which corosync would not start.
[[nodiscard]] Result<void> check_startable(const ConfEntry& conf);

/// The links of both files whose addresses, port or protocol differ. A running corosync cannot change those.
[[nodiscard]] std::set<unsigned> moved_links(const ConfEntry& before, const ConfEntry& after);

/// The files that a running corosync must load one after the other; the last one is `after`. Each keeps a link of the
/// one before it. A spare link with the new addresses carries the traffic while a moved link is deleted and added
/// again. The link keeps its number, because its port and corosync's search for the own node depend on that. Error:
/// refused if no spare link is possible.
[[nodiscard]] Result<std::vector<ConfEntry>> reload_steps(const ConfEntry& before, const ConfEntry& after);

/// Takes the spare link of an interrupted move out of the file. It becomes the moved link if that is missing.
void drop_spare_link(ConfEntry& conf);

}  // namespace duet::setup
