// SPDX-License-Identifier: Apache-2.0
// For `duet-virtd --check`: finds the libvirt domains whose kernel panic the host could not report to the nodes.
#pragma once

#include <string>
#include <vector>

#include "core/fencehost/host_config.hpp"
#include "platform/virt/libvirt.hpp"
#include "platform/virt/panic_device.hpp"

namespace duet::virtd {

struct PanicWarning {
  std::string text;
  std::vector<std::string> steps = {};
};

/// Builds the warning for a domain whose current setup, `now`, needs a change. `next` applies from its next start.
[[nodiscard]] PanicWarning panic_warning(const virt::Domain& domain, const std::string& uri,
                                         const virt::PanicSetup& now, const virt::PanicSetup& next);

/// Examines those of `domains` that a node may fence. Blocks as long as libvirt does.
[[nodiscard]] std::vector<PanicWarning> check_panic_devices(virt::Libvirt& hypervisor,
                                                            const fencehost::HostConfig& config,
                                                            const std::vector<virt::Domain>& domains);

}  // namespace duet::virtd
