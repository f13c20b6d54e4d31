// SPDX-License-Identifier: Apache-2.0
// Removes the links by which a boot would start the cluster's units. The gate holds such a start back, but not that of
// the units which it pulls in. `systemctl disable` would do too much: it also removes aliases, the units of Also=, a
// linked unit file, and the links of `systemctl add-requires`.
#pragma once

#include <string>
#include <vector>

#include "core/message/exec.hpp"
#include "daemon/execd/watches/gate_list.hpp"

namespace duet::execd {

struct RemovedLinks {
  std::vector<BootLinkRemoved> removed;
  std::string failure;  ///< about a link that stays
};

/// Looks only below /etc: the links in /run end with the boot, and those in /usr belong to packages. Each removal is
/// synced, because the next boot may follow a fencing.
[[nodiscard]] RemovedLinks remove_boot_links(const std::string& etc_directory, const UnitOwners& managed,
                                             const units::UnitLookup& lookup);

}  // namespace duet::execd
