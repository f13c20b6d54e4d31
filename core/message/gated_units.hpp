// SPDX-License-Identifier: Apache-2.0
// The units by which systemd could start a resource. duet-execd keeps them behind its gate (ADR 0058).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/model/config/config.hpp"

namespace duet {

/// systemd has a unit for each init script, and leaves an ending ".sh" out of its name.
[[nodiscard]] std::string script_unit_name(std::string_view script);
/// The unit, init script or mount unit that is the resource, or through which its agent starts it.
[[nodiscard]] std::vector<std::string> own_units(const AgentRef& agent, const Attributes& parameters);
/// Those, and the packaged units that would start a rival of the daemon that the agent runs itself.
[[nodiscard]] std::vector<std::string> gated_units(const AgentRef& agent, const Attributes& parameters);

}  // namespace duet
