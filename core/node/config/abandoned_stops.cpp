// SPDX-License-Identifier: Apache-2.0
// See abandoned_stops.hpp. Only the node on which a command ran can see its process die, so it proposes that commit.
#include "core/node/config/abandoned_stops.hpp"

#include <algorithm>

#include "core/admin/admin.hpp"
#include "core/base/format.hpp"

namespace duet::node {

namespace {

constexpr Duration owner_look_interval = 500ms;

}  // namespace

void AbandonedStops::process_ended(std::uint32_t pid) {
  if (ended_.insert(pid).second) due_ = now();
}

bool AbandonedStops::is_own(const StopOwner& owner) const {
  return owner.node == self() && step_.incarnation().boot.get().starts_with(owner.boot);
}

/// A node that is lost without evidence may still be running the command.
bool AbandonedStops::boot_has_ended(const StopOwner& owner) const {
  if (owner.node == self()) return !is_own(owner);
  const NodeState& node = state_.node(owner.node);
  const std::string& boot = node.incarnation.boot.get();
  return config_.committed().node(owner.node) == nullptr || node.evidence ||
         (!boot.empty() && !boot.starts_with(owner.boot));
}

void AbandonedStops::poll() {
  if (plan_status_.is_new()) stops_ = temporary_stops(config_.committed());
  std::erase_if(ended_, [this](std::uint32_t pid) {
    return std::ranges::none_of(stops_, [pid](const auto& stop) { return stop.second.pid == pid; });
  });
  if (stops_.empty()) return;
  if (now() < due_) return step_.wake_at(due_);
  due_ = now() + owner_look_interval;
  step_.wake_at(due_);
  std::vector<ObjectId> abandoned;
  std::set<std::uint32_t> running;
  for (const auto& [id, owner] : stops_) {
    const bool has_ended = is_own(owner) ? ended_.contains(owner.pid) && requests_.may_commit()
                                         : boot_has_ended(owner) && requests_.may_propose_unattended();
    if (has_ended) abandoned.push_back(id);
    if (is_own(owner) && !ended_.contains(owner.pid)) running.insert(owner.pid);
  }
  for (const std::uint32_t pid : running) step_.emit(LookForProcess{pid});
  std::vector<ConfigEdit> edits = end_of_temporary_stops(config_.committed(), abandoned);
  if (edits.empty()) return;
  requests_.propose_unattended(formatted("resource enable {}{} (the command that had stopped it has ended)",
                                         abandoned.front(), abandoned.size() > 1 ? " and others" : ""),
                               std::move(edits), Verdict::none);
}

}  // namespace duet::node
