// SPDX-License-Identifier: Apache-2.0
// Nodes of other releases (F54): the present core with another stream minor.
#pragma once

#include <cstdint>
#include <span>

#include "core/model/features.hpp"
#include "core/node/node_core.hpp"

namespace duet::sim {

class SimNode;

/// A made-up next release keeps the gates for new settings under test, even while the table of features is empty.
inline constexpr std::uint16_t made_up_minor = stream_minor + 1;
/// Stands for the setting that this release adds. Nothing else in the simulator sets this property.
inline constexpr const char* made_up_setting = "batch-limit";

/// The table of features, and the made-up setting.
[[nodiscard]] std::span<const FeatureInfo> simulated_features();

/// Replaces duetd as the package does: the resources keep running.
void install(SimNode& node, std::uint16_t minor);
/// Installs the present release, or the peer's if that is newer.
void upgrade(SimNode& node);
/// Whether the peer may refuse the node's join for its version.
[[nodiscard]] bool may_be_refused(SimNode& node);

/// Aborts if the release of that minor could not have handled the state of `core` (S17). It does not ask the table of
/// features, which is under test.
void check_known_to(std::uint16_t minor, const NodeCore& core);

}  // namespace duet::sim
