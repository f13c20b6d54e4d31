// SPDX-License-Identifier: Apache-2.0
// Changes that an administrator made on trial (--confirm-within): if nobody confirms them in time, an ordinary commit
// takes them back on both nodes. The coordinator's clock decides; a restart of duetd lets the time begin anew. No wall
// clock (S13).
#include <fmt/core.h>

#include "core/base/duration_text.hpp"
#include "core/node/impl.hpp"
#include "core/replica/membership.hpp"

namespace duet {

namespace {

constexpr Duration expiry_retry = 1s;  ///< while resources stop, nothing can be committed, or the proposal was lost

}  // namespace

void NodeCore::Impl::maintain_unconfirmed() {
  const auto& waits = chain_.committed().unconfirmed;
  if (!waits) return unconfirmed_due_.reset();
  if (!unconfirmed_due_ || unconfirmed_due_->first != waits->since) {
    unconfirmed_due_ = {waits->since, now_ + waits->within};
  }
  Instant& due = unconfirmed_due_->second;
  if (now_ >= due) {
    if (acting_coordinator(state_) == identity_.id && !state_.prepared && !commit_obstacle()) take_back(*waits);
    due = now_ + expiry_retry;
  }
  wake_at(due);
}

/// What runs and was not there before is stopped first, as before any deletion.
void NodeCore::Impl::take_back(const Unconfirmed& waits) {
  const std::string reason =
      fmt::format("commit {} was not confirmed within {}", waits.since.index, format_duration(waits.within));
  const std::vector<ObjectId> running = running_without(waits.before);
  if (running.empty()) return propose_alone("rolled back: " + reason, {}, Verdict::take_back);
  std::vector<ConfigEdit> stops;
  std::string names;
  for (const ObjectId& id : running) {
    const Attributes& meta = chain_.committed().config.primitive(id)->meta;
    if (const auto role = meta.find("target-role"); role != meta.end() && role->second == "Stopped") continue;
    stops.emplace_back(UpdateResource{id, {}, {{"target-role", "Stopped"}}, {}});
    names += ' ' + id;
  }
  if (!stops.empty()) propose_alone(fmt::format("resource disable{} ({})", names, reason), std::move(stops), {});
}

/// A commit that no client waits for; lost, it is proposed again by whoever finds that it is still due.
void NodeCore::Impl::propose_alone(std::string command, std::vector<ConfigEdit> edits, Verdict verdict) {
  AdminRequest request;
  request.author = fmt::format("duetd@{}", identity_.name);
  request.command = std::move(command);
  request.unix_ms = wall_.unix_ms;
  request.body = std::move(edits);
  request.verdict = verdict;
  static_cast<void>(send(Propose{++request_number_, std::move(request)}));
}

}  // namespace duet
