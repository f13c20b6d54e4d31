// SPDX-License-Identifier: Apache-2.0
// The versions that can form a pair, and what the newer ones have added. A pair uses only what both of its nodes know.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "core/model/config/config.hpp"

namespace duet {

/// The minor version of the stream in this build. A released minor version is frozen (proto/frozen.txt).
inline constexpr std::uint16_t stream_minor = 7;
/// The floor: a peer with a lower minor is refused. debian/refuse-older.sh names the same release.
inline constexpr std::uint16_t oldest_minor = 6;
inline constexpr std::string_view oldest_release = "0.6.0";
// A rule that is newer than the floor has its first minor here, so that all of them are found when the floor rises.

/// From this minor on, a coordinator fences no node for the recovery of a hung server.
inline constexpr std::uint16_t hang_recovery_minor = 7;
/// From this minor on, a node knows ClaimLeave.
inline constexpr std::uint16_t leave_claim_minor = 7;
/// From this minor on, a node asks a host for the turn to fence.
inline constexpr std::uint16_t host_turn_minor = 7;
/// From this minor on, a stateless service needs no fence device, and a hello has a SplitRecord.
inline constexpr std::uint16_t stateless_pair_minor = 7;
/// From this minor on, a node knows trackers and notify scripts.
inline constexpr std::uint16_t scripts_minor = 7;

/// A setting that is newer than the floor. It is refused until both nodes know it, and then bars an older node's join.
struct FeatureInfo {
  std::string_view name;  ///< fits "cannot handle ..." and "the configuration has ..."
  std::uint16_t first_minor;
  bool (*used_by)(const ClusterConfig&);
};

[[nodiscard]] std::span<const FeatureInfo> feature_table();

/// The first of `features` that `config` uses and a node of that minor does not know; null if there is none.
[[nodiscard]] const FeatureInfo* unknown_feature(std::span<const FeatureInfo> features, const ClusterConfig& config,
                                                 std::uint16_t minor);

/// The first release that speaks that minor; empty if there is none.
[[nodiscard]] std::string_view release_of_minor(std::uint16_t minor);

}  // namespace duet
