// SPDX-License-Identifier: Apache-2.0
// The follower: tells the parser at once that a domain has ended. Apart from the helper, whose connections must not
// have libvirt's event loop (0023-libvirt-client.md); only a transient domain's fencing depends on it.
#pragma once

#include "daemon/virtd/helper.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet::virtd {

/// Serves until the other end of `socket` (SOCK_SEQPACKET) is closed, with a process for each hypervisor. Whichever of
/// its processes dies is replaced within seconds. Call it in a process of its own, before threads; it does not return.
/// `helper` gets the DomainReports.
[[noreturn]] void run_follower(UniqueFd socket, UniqueFd helper, const HelperSettings& settings);

}  // namespace duet::virtd
