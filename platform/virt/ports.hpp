// SPDX-License-Identifier: Apache-2.0
// Whether a domain is cut off from every network, as far as its host can see.
#pragma once

#include <functional>
#include <string>
#include <string_view>

namespace duet::virt {

/// `xml` is libvirt's description of a running domain. True if it has interfaces, and each has its link set down or a
/// host device for which `is_down` is true. False with a passed-through device, which may be a network card.
[[nodiscard]] bool all_ports_down(std::string_view xml, const std::function<bool(const std::string&)>& is_down);

/// Whether a network device of this machine exists, and is down or without a carrier.
[[nodiscard]] bool is_link_down(const std::string& device);

}  // namespace duet::virt
