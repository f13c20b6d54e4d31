// SPDX-License-Identifier: Apache-2.0
// See planned_job.hpp.
#include "cli/commands/cluster/planned_job.hpp"

#include "cli/shell/setup_failure.hpp"

namespace duet::cli {

Outcome<void> refuse_beside_job(Shell& shell) {
  const auto view = shell.view();
  if (view && !(*view)->job) return {};
  // The view may lag behind, and a node that has left for its reboot has none.
  const auto idle = shell.setup(ControlJobOn{view ? (*view)->node_name : "", {ControlJob::Verb::check}});
  if (idle && idle->error && idle->error->code == Errc::busy) return failure(failure_of(*idle->error));
  return {};
}

Outcome<Exit> run_planned_job(Shell& shell, const std::string& node, PlannedJob job, Duration limit,
                              const std::function<Outcome<Exit>(const std::string& id)>& steps) {
  const auto begun = DUET_TRY(shell.setup(ControlJobOn{node, {ControlJob::Verb::begin, job, limit}}));
  if (begun.error) return failure(failure_of(*begun.error));
  job.id = begun.text;
  auto done = steps(job.id);
  if (!done) job.error = Error{Errc::refused, done.error().what, done.error().why, done.error().fix};
  if (done && *done != Exit::ok) job.error = Error{Errc::refused, ""};
  static_cast<void>(shell.setup(ControlJobOn{node, {ControlJob::Verb::end, job}}));
  return done;
}

}  // namespace duet::cli
