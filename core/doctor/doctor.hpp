// SPDX-License-Identifier: Apache-2.0
// The checks of `duet doctor`: facts of both machines and duetd's view of the cluster to findings. Pure. What needs a
// question of its own (fence devices, agents) is added by the command line.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ip_address.hpp"
#include "core/base/result.hpp"
#include "core/doctor/report.hpp"
#include "core/message/ipc.hpp"
#include "core/message/node_request.hpp"

namespace duet::doctor {

struct Machine {
  std::string name;
  Result<NodeFacts> facts;  ///< Error: it could not be asked
};

struct Facts {
  std::vector<Machine> machines;
  std::optional<ClusterView> view;  ///< absent: duetd does not run here
  std::string corosync_conf;        ///< of this machine; empty: none
  bool has_corosync_conf = false;   ///< tells an empty file from a missing one
};

/// A program that takes care of the same things as Duet.
struct ForeignManager {
  std::string_view unit;
  std::string_view harm;
  bool fatal = false;  ///< while it runs; else a warning
};
inline constexpr std::array foreign_managers{
    ForeignManager{"pacemaker.service", "it starts and stops the same resources", true},
    ForeignManager{"heartbeat.service", "it starts and stops the same resources", true},
    ForeignManager{"pcsd.service", "it uses port 2224, which duet-admind needs"},
    ForeignManager{"keepalived.service", "it may bring up the same addresses"},
};

/// What to tell an administrator whose agent is refused.
inline constexpr std::string_view agent_rule =
    "an agent must be executable, and it and its directories must belong to root and be writable by no other user";

/// Name of the unit that systemd starts for this resource; empty if it has another kind of agent.
[[nodiscard]] std::string unit_of(const Primitive& primitive);
[[nodiscard]] bool is_resource(const ClusterConfig& config, const std::string& unit);

/// The address that it brings up; nullopt: it is no such resource, or its `ip` is no address.
[[nodiscard]] std::optional<net::IpAddress> floating_address(const Primitive& primitive);

/// Where an address would go on a machine by itself, without `nic`.
struct Fit {
  std::string interface;  ///< empty: nowhere
  std::string misfit;     ///< then: "192.168.123.100/24 fits no interface of server1 (has ...)"
};
[[nodiscard]] Fit fit_address(const Machine& machine, const Primitive& primitive, const net::IpAddress& ip);

/// What every machine must be asked for these checks; a view that is not there gives no resources.
[[nodiscard]] ExamineMachine examination_for(const std::optional<ClusterView>& view);

/// What check_services() finds of one resource's unit on a machine that was examined.
void check_unit(const ClusterConfig& config, const Primitive& primitive, const Machine& machine, const UnitFact& unit,
                Report& report);

// one for each file
void check_machines(const Facts& facts, Report& report);
void check_network(const Facts& facts, Report& report);
void check_cluster(const Facts& facts, Report& report);
void check_services(const Facts& facts, Report& report);
void check_sbd(const Facts& facts, Report& report);
void check_agent_files(const Facts& facts, Report& report);  ///< in services.cpp

}  // namespace duet::doctor
