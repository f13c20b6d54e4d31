// SPDX-License-Identifier: Apache-2.0
// Whether a domain stops when its Linux kernel panics. Only then does its host report it as off.
#pragma once

#include <string>
#include <string_view>

namespace duet::virt {

struct PanicSetup {
  bool lacks_device = false;
  bool restarts = false;  ///< on_crash restarts the domain before a node can find it off
  std::string architecture = {};

  [[nodiscard]] bool needs_change() const { return lacks_device || restarts; }
};

/// `xml`: as libvirt formats it. Only QEMU has panic devices, so no other domain needs a change.
[[nodiscard]] PanicSetup panic_setup_of(std::string_view xml);

}  // namespace duet::virt
