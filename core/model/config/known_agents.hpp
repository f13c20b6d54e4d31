// SPDX-License-Identifier: Apache-2.0
// The table of agents' traits: all that Duet knows of particular resource agents. No other file compares their names.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/config/config.hpp"

namespace duet {

/// What an agent manages.
enum class AgentKind : std::uint8_t {
  other,
  address,
  route,
  file_system,
  volume_group,
  symlink,
  web_server,  ///< or a proxy; it keeps no data of its own
  server,      ///< any other common server
  dlm,
  lvm_locks,
  ping,
  marker,  ///< a node attribute that says where the resource runs
  remote_node,
};

/// Each string_view is a list of words, separated by blanks.
struct AgentTraits {
  std::string_view types = {};
  AgentKind kind = AgentKind::other;
  std::string_view units = {};      ///< the packaged units of the same service
  const char* parameter = "";       ///< selects the instance: the address, or a server's configuration
  std::string_view packaged = {};   ///< its values for the instance that the units start
  std::string_view programs = {};   ///< programs that can test the configuration, the best first
  std::string_view providers = {};  ///< empty: any provider that has no row of its own
  /// Whether the systemd units and the resource agent use the same pid file. systemd deletes that file when a unit
  /// fails to start beside the cluster's daemon, and the agent then reports that daemon as stopped.
  bool shares_pid_file = false;
  bool overlooks_carrier = false;  ///< its monitor passes on an interface without a carrier
  bool elects_late = false;        ///< it gives no promotion score until the primary is gone
  bool starts_units = false;       ///< it starts the packaged units, instead of running the daemon itself

  [[nodiscard]] bool is_ipaddr2() const { return types == "IPaddr2"; }
  bool handles_disks = false;  ///< it assembles, attaches, reserves or exports block devices
  /// It creates the interface that `parameter` names, and its stop fails while that has no carrier.
  bool stop_needs_carrier = false;
};

/// The agent's row, or an empty one. A unit or init script has the row of the server that it is named after.
[[nodiscard]] const AgentTraits& traits_of(const AgentRef& agent);
/// The same for an AgentRef::text().
[[nodiscard]] const AgentTraits& traits_of_text(std::string_view agent);
[[nodiscard]] inline AgentKind agent_kind(const AgentRef& agent) {
  return traits_of(agent).kind;
}
[[nodiscard]] inline bool is_storage(AgentKind kind) {
  return kind == AgentKind::file_system || kind == AgentKind::volume_group;
}
/// Wider than is_storage(): also block devices, lock managers, and units that mount.
[[nodiscard]] bool handles_storage(const AgentRef& agent);
[[nodiscard]] inline bool is_address_or_route(AgentKind kind) {
  return kind == AgentKind::address || kind == AgentKind::route;
}
[[nodiscard]] inline bool is_server(AgentKind kind) {
  return kind == AgentKind::web_server || kind == AgentKind::server;
}

/// The packaged units that start the same instance as the OCF agent does with these parameters.
[[nodiscard]] std::vector<std::string> packaged_units(const AgentRef& agent, const Attributes& parameters);

}  // namespace duet
