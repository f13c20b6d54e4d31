// SPDX-License-Identifier: Apache-2.0
// Settings that can work on no machine, such as an IPv4 prefix of 42. Only the command line refuses them, so that a
// stored configuration stays valid.
#pragma once

#include "cli/change/guard/guard.hpp"
#include "core/base/ip_address.hpp"

namespace duet::cli {

/// IFNAMSIZ without the final zero. It also limits a label, which begins with the interface's name and a colon.
inline constexpr std::size_t interface_name_max = 15;

/// The parameters that the agents for floating addresses have in common. An empty string is not set.
struct AddressSettings {
  std::optional<net::IpAddress> ip;
  std::string netmask;
  std::string nic;
  std::string label;
  bool in_namespace = false;
};
/// Absent for a resource that is no address.
[[nodiscard]] std::optional<AddressSettings> address_settings(const Primitive& primitive);

/// "the stop timeout of 20ms", for an operation whose timeout the change sets to less than `least`.
[[nodiscard]] std::optional<std::string> shortened_timeout(const ClusterConfig& before, const ClusterConfig& after,
                                                           const Primitive& primitive, Duration least);

/// Objects to each such setting that `after` adds.
[[nodiscard]] Objections check_workable(Shell& shell, const ClusterConfig& before, const ClusterConfig& after);

}  // namespace duet::cli
