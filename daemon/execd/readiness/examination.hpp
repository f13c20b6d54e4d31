// SPDX-License-Identifier: Apache-2.0
// The examiner of services, for the health, doctor, `resource create` and roll-outs. It can block on any file, so it is
// not for a main loop's thread.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "core/model/state/readiness.hpp"
#include "daemon/execd/readiness/compared_files.hpp"
#include "daemon/execd/readiness/verdict.hpp"
#include "platform/net/connections.hpp"
#include "platform/net/listeners.hpp"
#include "platform/net/network.hpp"
#include "platform/units/boot_start.hpp"

namespace duet::execd {

/// What the examination asks of the machine; tests give their own.
struct ReadinessMachine {
  units::UnitLookup unit;
  TestRunner test = run_service_test;
  std::function<Result<ProgramEnd>(const ServiceTest&)> run = run_test_program;
  std::function<decltype(net::read_connections)> connections = net::read_connections;
  Result<net::Network> network = net::Network{};
  std::vector<net::Listener> listeners = {};
  std::map<ObjectId, std::string> agent_cgroups = {};  ///< cgroups of the services that agents have started here
  std::string etc_directory = "/etc";
  std::string program_directory = "/usr/sbin";
  std::string root_directory = {};  ///< prefix for the paths that units and DLM need
  std::string cgroup_mount = "/sys/fs/cgroup";
  std::function<void(const ObjectId&)> turns_to = [](const ObjectId&) {};  ///< progress callback, to locate a hang
  std::string unfinished_rollout = {};                                     ///< the name of its file
  RolloutEntries rolled_out = {};
  std::function<void(const RecordNews&)> learns = [](const RecordNews&) {};
  std::optional<Readiness> peer = {};  ///< see ExamineReadiness
  WallTime now = {};                   ///< for the certificates
};

/// Finds the faults, listeners and file digests. The caller sets `round`.
[[nodiscard]] Readiness examine_readiness(const std::vector<ReadinessSubject>& subjects,
                                          const ReadinessMachine& machine);

/// Whether a server could bind the address on this node once the floating addresses are here.
[[nodiscard]] bool can_bind_address(const net::IpAddress& address, const net::Network& network,
                                    const std::vector<ReadinessSubject>& subjects);

/// Tests the configuration of a unit, which need not be a resource yet.
[[nodiscard]] TestVerdict test_unit(const std::vector<ReadinessSubject>& subjects, const std::string& unit,
                                    const ReadinessMachine& machine);

/// Runs the built-in and the listed tests of the resources that name this file. Returns a verdict for each test.
[[nodiscard]] std::vector<TestVerdict> test_users_of_file(const std::vector<ReadinessSubject>& subjects,
                                                          const std::string& name, const ReadinessMachine& machine);

/// The part of the examination that concerns the interfaces of floating addresses. It reads no file.
[[nodiscard]] std::vector<ServiceNote> address_faults(const std::vector<ReadinessSubject>& subjects,
                                                      const net::Network& network);

}  // namespace duet::execd
