// SPDX-License-Identifier: Apache-2.0
// What `duet doctor` wants to know of a machine beyond what every set-up asks, and what that machine found.
#pragma once

#include <string>
#include <vector>

namespace duet {

struct ExamineMachine {
  std::vector<std::string> units;        ///< of systemd, with their ending: haproxy.service
  std::vector<std::string> vacant;       ///< numeric addresses that no machine should have now
  std::vector<std::string> agents = {};  ///< as AgentRef::text()
};

/// Of an agent that is a file. There is none for a unit, for a file that duet-admind may not look at, and from a node
/// of the first release.
struct AgentFact {
  std::string agent;
  bool installed = false;
  std::string refusal;  ///< why duet-execd would not run it; empty: it would
};

struct UnitFact {
  std::string name;
  bool installed = false;
  bool active = false;
  bool enabled = false;   ///< at boot
  std::string complaint;  ///< of the test of its configuration; empty: it passed, or there is none for this unit
  bool masked = false;
  std::string boot_cause = {};  ///< the file or unit that starts it at boot, where `systemctl disable` would not help
};
/// Somebody answered for an address that should be vacant.
struct OccupiedAddress {
  std::string address;
  std::string hardware;  ///< 52:54:00:ab:cd:ef
};
struct Examination {
  std::vector<UnitFact> units;
  std::vector<OccupiedAddress> occupied;
  std::string fence_key_sha256;  ///< of /etc/cluster/fence_xvm.key; empty: there is none
  bool watchdog = false;         ///< the machine has one
  std::vector<AgentFact> agents = {};
};

}  // namespace duet
