// SPDX-License-Identifier: Apache-2.0
// The command line's part in the record of planned jobs, which duet-admind keeps.
#pragma once

#include <functional>

#include "cli/shell/shell.hpp"

namespace duet::cli {

/// Names a running job before the command's other checks would name only its effects, such as an absent node.
[[nodiscard]] Outcome<void> refuse_beside_job(Shell& shell);

/// Takes `steps` as a job of `node`, or of this node if that is empty. They get the job's id. The job also ends with
/// this process, or after `limit`.
[[nodiscard]] Outcome<Exit> run_planned_job(Shell& shell, const std::string& node, PlannedJob job, Duration limit,
                                            const std::function<Outcome<Exit>(const std::string& id)>& steps);

}  // namespace duet::cli
