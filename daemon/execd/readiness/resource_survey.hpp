// SPDX-License-Identifier: Apache-2.0
// Answers SurveyResources. It can block on systemd and on any file system, so it is not for a main loop's thread.
#pragma once

#include <vector>

#include "core/message/resource_survey.hpp"
#include "daemon/execd/readiness/examination.hpp"

namespace duet::execd {

/// At most one fault of each kind for each wanted resource. What is missing is told as it is now: the caller knows
/// whether an earlier resource may provide it.
[[nodiscard]] std::vector<ResourceFault> survey_resources(const SurveyResources& order,
                                                          const ReadinessMachine& machine);

/// Only the ties, for a takeover. A unit that cannot be examined has one.
[[nodiscard]] std::vector<ResourceFault> survey_ties(const SurveyResources& order, const units::UnitLookup& lookup);

}  // namespace duet::execd
