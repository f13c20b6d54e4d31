// SPDX-License-Identifier: Apache-2.0
// See unconfirmed.hpp.
#include "core/node/config/unconfirmed.hpp"

#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/model/options/option_names.hpp"
#include "core/node/config/commits.hpp"

namespace duet::node {

namespace {

constexpr Duration rollback_retry = 1s;  ///< while resources stop, nothing can be committed, or the proposal was lost

}  // namespace

void TrialRollback::poll() {
  const auto& change = config_.entry().unconfirmed;
  if (!change) return since_.reset();
  if (std::exchange(since_, change->since) != change->since) due_ = now() + change->within;
  if (now() >= due_) {
    if (requests_.may_propose_unattended()) take_back(*change);
    due_ = now() + rollback_retry;
  }
  step_.wake_at(due_);
}

/// As before any deletion, resources that run and did not exist before are stopped first.
void TrialRollback::take_back(const Unconfirmed& change) {
  const std::string reason =
      formatted("commit {} was not confirmed within {}", change.since.index, format_duration(change.within));
  const std::vector<ObjectId> running = running_without(config_.committed(), state_, change.before);
  if (running.empty()) return requests_.propose_unattended("rolled back: " + reason, {}, Verdict::take_back);
  std::vector<ConfigEdit> stops;
  std::string names;
  for (const ObjectId& id : running) {
    const Attributes& meta = config_.committed().primitive(id)->meta;
    if (const auto role = meta.find(target_role_name); role != meta.end() && role->second == "Stopped") continue;
    stops.emplace_back(UpdateResource{id, {}, {{target_role_name, "Stopped"}}, {}});
    names += ' ' + id;
  }
  if (stops.empty()) return;
  requests_.propose_unattended(formatted("resource disable{} ({})", names, reason), std::move(stops), {});
}

}  // namespace duet::node
