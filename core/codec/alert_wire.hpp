// SPDX-License-Identifier: Apache-2.0
// Alerts: model <-> generated messages, and their place in a stored configuration.
#pragma once

#include <vector>

#include "core/codec/config_wire.hpp"

namespace duet::v1 {

DUET_DECLARE_MESSAGE(Alert);

/// The cluster properties plus one property for each alert. The first release keeps unknown properties, whereas it
/// would drop an unknown field, compute a different hash and treat the commit as corrupt.
[[nodiscard]] duet::Attributes properties_with_alerts(const duet::ClusterConfig& config);
/// Reverses properties_with_alerts(). A property that is not exactly an encoded alert stays, so the hash never changes.
[[nodiscard]] std::vector<duet::Alert> extract_alerts(duet::Attributes& properties);

}  // namespace duet::v1
