// SPDX-License-Identifier: Apache-2.0
// What the verdicts of trackers mean for a node, and which state its notify scripts are told. The verdicts are
// transient node attributes, so they outlast duetd, end with the boot, and need neither a commit nor the peer.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "core/model/config/scripts.hpp"
#include "core/model/state/state.hpp"

namespace duet {

/// The value of a tracker's attribute, such as "fails: the script exited with code 1".
struct TrackerVerdict {
  enum class Kind : std::uint8_t {
    awaited,  ///< no attempt has ended
    unknown,  ///< it has never been able to run
    passes,
    fails,
  };
  Kind kind = Kind::awaited;
  std::string why = {};       ///< it fails, or else
  std::string obstacle = {};  ///< it cannot run now

  [[nodiscard]] static TrackerVerdict read(std::string_view text);
  /// Empty while it is awaited.
  [[nodiscard]] std::string text() const;
};

/// The reason with which a tracker with init-fail begins.
inline constexpr const char* initial_failure = "it begins as failed";

[[nodiscard]] TrackerVerdict verdict_on(const ClusterState& state, const Tracker& tracker, NodeId node);
/// Whether the verdict is the one that is worse for its node.
[[nodiscard]] bool is_adverse(const Tracker& tracker, const TrackerVerdict& verdict);
/// Whether it is adverse, and the tracker has no weight.
[[nodiscard]] bool is_fault(const Tracker& tracker, const TrackerVerdict& verdict);
/// What the tracker adds to its node's score. An awaited verdict counts as the better one, so that the order in which
/// the nodes report moves nothing; the start waits for it.
[[nodiscard]] int weight_in_force(const Tracker& tracker, const TrackerVerdict& verdict);
/// "the tracker uplink of VIP fails on server1: the script exited with code 1"
[[nodiscard]] std::string verdict_sentence(const Tracker& tracker, const TrackerVerdict& verdict,
                                           std::string_view node);

/// The node attribute that says which notify script of the resource has failed.
[[nodiscard]] inline std::string notify_failure_name(std::string_view resource) {
  return "notify:" + std::string{resource};
}
/// Whether duetd keeps the node attribute for a tracker or a notify script.
[[nodiscard]] bool is_script_attribute(std::string_view name);

/// MASTER, BACKUP, FAULT or STOP. Empty while the node is between two states, or does not know its state yet.
[[nodiscard]] std::string_view notified_state(const ClusterConfig& config, const ClusterState& state,
                                              std::span<const Tracker> trackers, const ObjectId& owner, NodeId node,
                                              bool is_leaving);
/// What keepalived calls the effective priority, from 1 to 254.
[[nodiscard]] int notified_priority(const ClusterConfig& config, const ClusterState& state,
                                    std::span<const Tracker> trackers, const ObjectId& owner, NodeId node);

}  // namespace duet
