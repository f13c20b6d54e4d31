// SPDX-License-Identifier: Apache-2.0
// Explains why a location rule bans a node. Such a rule reacts to a condition, for example a lost uplink, so the advice
// is about that condition: deleting the rule would send the service to a node that cannot serve.
#pragma once

#include <string>

#include "core/model/plan.hpp"

namespace duet::policy {

struct RuleBan {
  std::string values;  ///< of the attributes that the rule reads: "pingd is 0"
  std::string advice;
};

/// The rule must apply to the node.
[[nodiscard]] RuleBan explain_rule_ban(const PolicyInput& input, const LocationRule& rule, const Node& node);

}  // namespace duet::policy
