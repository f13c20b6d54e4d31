// SPDX-License-Identifier: Apache-2.0
// Queries and controls Pacemaker, through its tools on this node and its systemd units on both nodes.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cli/formats/cib/xml_tree.hpp"
#include "cli/shell/shell.hpp"

namespace duet::cli {

/// The cluster property by which Pacemaker's CIB records a takeover. Its value is what maintenance-mode was before.
inline constexpr const char* takeover_property = "duet-takeover";

struct Managers {
  std::string node;
  UnitFact pacemaker;
  UnitFact duetd;

  [[nodiscard]] bool has_duetd() const { return duetd.active; }
  [[nodiscard]] bool has_only_pacemaker() const { return pacemaker.active && !duetd.active; }
};
/// The cluster managers of both nodes. Waits briefly while duetd runs on only one. Fails if a node does not answer.
[[nodiscard]] Outcome<std::vector<Managers>> find_managers(Shell& shell);
/// Waits briefly until duetd runs on neither node, and returns whether that has happened.
[[nodiscard]] bool duetd_ends(Shell& shell);

/// A value that an agent has written. `node` is empty for a cluster property.
struct AgentValue {
  AttributeKind kind{};
  std::string node;
  std::string name;
  std::string value;
};

[[nodiscard]] std::optional<std::string> cib_property(const XmlElement& root, std::string_view name);

class Pacemaker {
 public:
  explicit Pacemaker(Shell& shell) : shell_{shell} {}

  [[nodiscard]] Outcome<XmlElement> cib();
  /// The live CIB, or the CIB on disk if Pacemaker is not running.
  [[nodiscard]] Outcome<XmlElement> last_cib();
  /// Waits until both nodes are online and no transition is in progress.
  [[nodiscard]] Outcome<void> wait_until_idle();
  [[nodiscard]] Outcome<void> write(const AgentValue& value);
  [[nodiscard]] Outcome<void> erase(const AgentValue& value);
  /// Sets a property on this node's disk while Pacemaker does not run; an empty value deletes it.
  [[nodiscard]] Outcome<void> store(const AgentValue& property);
  /// Sets admin_epoch on disk. At the next start both nodes take the CIB with the higher value, whatever their epochs.
  [[nodiscard]] Outcome<void> store_admin_epoch(std::uint64_t admin_epoch);
  /// Forgets all results, and waits for new probes.
  [[nodiscard]] Outcome<void> probe_again();

  /// Sets maintenance-mode, so that Pacemaker leaves the resources running when it stops.
  [[nodiscard]] Outcome<void> suspend();
  /// Reverts suspend(). Fails, leaving maintenance mode on, if Pacemaker would otherwise interrupt a resource.
  [[nodiscard]] Outcome<void> resume();

 private:
  [[nodiscard]] Outcome<std::string> run(ProgramCall call);
  [[nodiscard]] Outcome<void> run_for_effect(ProgramCall call);
  /// The version of the CIB if both nodes are online and the controller is idle; else empty.
  [[nodiscard]] std::string version_at_rest();
  [[nodiscard]] Outcome<std::vector<std::string>> interruptions(const std::string& cib_text);

  Shell& shell_;
};

}  // namespace duet::cli
