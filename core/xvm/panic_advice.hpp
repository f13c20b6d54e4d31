// SPDX-License-Identifier: Apache-2.0
// How to give a domain a panic device. duet-virtd and doctor print the same advice.
#pragma once

#include <string>
#include <string_view>

#include "core/base/concat.hpp"

namespace duet::xvm {

inline constexpr const char* unreported_crash_text = "a kernel crash is taken over only after corosync's timeout";
/// A reboot of the guest keeps its QEMU process, and so does not add the device.
inline constexpr const char* power_cycle_text = "shut the domain down and start it again";

/// `domain`: shell-quoted arguments that select the domain. `architecture`: as libvirt or uname(2) names it.
/// Only x86 has an ISA bus; "pvpanic" is the PCI device, which the libvirt of Debian 12 does not know.
[[nodiscard]] inline std::string add_panic_device_command(std::string_view domain, std::string_view architecture) {
  const bool has_isa = architecture == "x86_64" || architecture == "i686";
  return concat("virt-xml ", domain, " --add-device --panic model=", has_isa ? "isa" : "pvpanic");
}

}  // namespace duet::xvm
