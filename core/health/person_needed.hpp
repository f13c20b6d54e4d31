// SPDX-License-Identifier: Apache-2.0
// The call for a person: a fencing has failed at every level, and a service waits for it. Duet goes on trying, but
// nothing else can end the wait, so the health is DOWN although the lost node may still serve.
#pragma once

#include <optional>

#include "core/health/status_model.hpp"

namespace duet {

/// `model` must have the reasons of the services. Nothing while the fencing is delayed, held or at its first attempt.
[[nodiscard]] std::optional<Finding> call_for_person(const ClusterView& view, const Plan& plan,
                                                     const StatusModel& model);

/// The reason for an output that has one line. A call for a person includes what to do.
[[nodiscard]] std::string headline_of(const Finding& reason);

[[nodiscard]] std::optional<Finding> call_among(const std::vector<Finding>& reasons);

}  // namespace duet
