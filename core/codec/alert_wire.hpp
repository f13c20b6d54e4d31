// SPDX-License-Identifier: Apache-2.0
// Alerts: model <-> generated messages, and their place in a stored configuration.
#pragma once

#include <vector>

#include "core/codec/config_wire.hpp"

namespace duet::v1 {

void put(AlertRecipient& wire, const duet::AlertRecipient& value);
void take(Check& check, const AlertRecipient& wire, duet::AlertRecipient& value);
void put(Alert& wire, const duet::Alert& value);
void take(Check& check, const Alert& wire, duet::Alert& value);

/// The properties with one more for each alert. The first release drops a field that it does not know, computes
/// another hash and takes the commit for corrupt; an unknown property it keeps.
[[nodiscard]] duet::Attributes properties_with_alerts(const duet::ClusterConfig& config);
/// The way back. What is not exactly the stored form of an alert stays a property, so the hash never changes.
[[nodiscard]] std::vector<duet::Alert> extract_alerts(duet::Attributes& properties);

}  // namespace duet::v1
