// SPDX-License-Identifier: Apache-2.0
// Whether a fence device's answer "off" alone proves that a machine has no power. Many agents also answer "off" for an
// unknown state. Their `off` action then succeeds without sending a command, so its success is no second proof.
#pragma once

#include <cstdint>
#include <string>

#include "core/model/config/config.hpp"

namespace duet {

enum class OffTrust : std::uint8_t {
  none,
  after_notice,     ///< fence_virt: it asks one host, which may have only a definition that a migration left there
  from_duet_virtd,  ///< fence_xvm, for which fence_virtd may answer too
  full,
};

/// How far "off" can be trusted, given the device's agent and parameters.
[[nodiscard]] OffTrust known_off_trust(const FenceDevice& device);

/// power-state-check=true is set: the administrator vouches for all devices.
[[nodiscard]] bool trusts_every_off(const ClusterConfig& config);

/// The agent or the parameter that is known to report "off" for a machine that runs or will resume; empty if none is.
[[nodiscard]] std::string source_of_false_off(const FenceDevice& device);

}  // namespace duet
