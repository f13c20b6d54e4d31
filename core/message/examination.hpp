// SPDX-License-Identifier: Apache-2.0
// What `duet doctor` wants to know of a machine beyond what every set-up asks, and what that machine found.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/message/machine.hpp"

namespace duet {

struct ExamineMachine {
  std::vector<std::string> units;        ///< of systemd, with their ending: haproxy.service
  std::vector<std::string> vacant;       ///< numeric addresses that no machine should have now
  std::vector<std::string> agents = {};  ///< as AgentRef::text()
  std::vector<TryCheck> checks = {};
  bool files = false;
  SurveyResources resources = {};
};

/// Of an agent that is a file. There is none for a unit, for a file that duet-admind may not look at, and from a node
/// of the first release.
struct AgentFact {
  std::string agent;
  bool installed = false;
  std::string refusal;  ///< why duet-execd would not run it; empty: it would
};

/// The most units that a list of a UnitFact names.
inline constexpr std::size_t related_units_max = 32;

struct UnitFact {
  std::string name;
  bool installed = false;
  bool active = false;
  bool enabled = false;   ///< at boot
  std::string complaint;  ///< of the test of its configuration; empty: it passed, or there is none for this unit
  bool masked = false;
  std::string boot_cause = {};  ///< the file or unit that starts it at boot, where `systemctl disable` would not help
  bool wrapper = false;  ///< a target, or a service that only starts others: it is active whether they run or not
  std::vector<std::string> members = {};     ///< of a wrapper: units that it starts and stops
  std::vector<std::string> strays = {};      ///< of a wrapper: units that it starts and does not stop
  std::vector<std::string> activates = {};   ///< of a socket: services that it starts and does not stop
  std::vector<std::string> activators = {};  ///< sockets, timers and paths that can start it while it is stopped
  std::int64_t stop_timeout_ms = 0;          ///< systemd's, or the longest of its members'; 0: unknown
};
/// Somebody answered for an address that should be vacant.
struct OccupiedAddress {
  std::string address;
  std::string hardware;  ///< 52:54:00:ab:cd:ef
};
/// What a running corosync has loaded, which need not be what its files say now.
struct RingFact {
  std::string cluster;
  std::vector<std::string> addresses;  ///< of all nodes and links, as written
  std::vector<std::string> settings;   ///< "NAME: VALUE", sorted: what the members of a ring must agree on
  std::string key_sha256 = {};         ///< of /etc/corosync/authkey; empty: there is none
  bool key_unread = false;             ///< that file is newer than corosync, which has never reloaded
};
inline constexpr std::size_t ring_entries_max = 256;  ///< of each list in a RingFact

/// The outcome of a TryCheck.
struct CheckFact {
  bool tried = false;
  std::string complaint = {};  ///< why it fails, or was not tried; empty: it has passed
};

struct Examination {
  std::vector<UnitFact> units;
  std::vector<OccupiedAddress> occupied;
  std::string fence_key_sha256;  ///< of /etc/cluster/fence_xvm.key; empty: there is none
  bool watchdog = false;         ///< the machine has one
  std::vector<AgentFact> agents = {};
  std::optional<RingFact> ring = {};  ///< absent: corosync does not answer
  /// The names of all network interfaces. Empty: not known, as with more than `interfaces_max`.
  std::vector<std::string> interfaces = {};
  std::vector<CheckFact> checks = {};      ///< one for each that was asked
  std::optional<FileSurvey> files = {};    ///< if asked for
  std::string files_fault = {};            ///< why there is none
  std::vector<ResourceFault> faults = {};  ///< of `resources`; 0.6.0 sends none
  static constexpr std::size_t interfaces_max = 1024;
};

}  // namespace duet
