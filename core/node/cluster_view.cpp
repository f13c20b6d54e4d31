// SPDX-License-Identifier: Apache-2.0
// What the command line is shown: one consistent picture of configuration, shared state and what only this node knows.
#include <fmt/core.h>

#include "core/message/ipc_compat.hpp"
#include "core/node/impl.hpp"
#include "core/replica/membership.hpp"

namespace duet {

ClusterView NodeCore::Impl::view(Instant now, WallTime wall) const {
  ClusterView view;
  view.generation = generation_;
  view.self = identity_.id;
  view.node_name = identity_.name;
  view.version = identity_.version;
  view.corosync_connected = stream_open_;
  view.executor_connected = executor_.is_connected();
  view.quorate = quorate_;
  view.waiting_for_all = waiting_for_all_;
  view.now_unix_ms = wall.unix_ms;
  view.committed = chain_.committed();
  view.state = state_;
  view.effective = effective_;
  view.overrides = overrides_;
  if (auto progress = fencer_.progress(now); progress) view.fencing.push_back(std::move(*progress));
  view.devices = device_health(now);
  view.unsafe = unsafe_;
  if (!transport_.encrypted && unsafe_.empty()) {
    view.warnings.emplace_back(
        "corosync's messages are neither encrypted nor authenticated (require-encryption=false): anyone on its network "
        "can control this cluster");
  }
  for (const auto& [node, block] : blocked_) view.warnings.push_back(block.text);
  if (!damaged_.empty()) view.warnings.push_back("the configuration of this node is not usable: " + damaged_);
  if (state_.prepared && tail_.retry()) {
    view.warnings.push_back(
        fmt::format("{} cannot store commit {} ({}): no change is possible until it can; free disk space there, the "
                    "write is retried every second",
                    identity_.name, state_.prepared->entry.position.index, tail_.retry()->error));
  }
  for (const ObjectId& id : orphans_) {
    view.warnings.push_back(fmt::format("{} {}, then: duet resource refresh", id, orphan_text()));
  }
  if (state_.fork) view.warnings.push_back(*state_.fork);
  if (const auto other = peer(); other && fencing_is_stopped(*other)) {
    view.warnings.push_back(
        fmt::format("fencing of {0} was cancelled by an administrator; its resources stay blocked. To resume: duet "
                    "stonith fence {0}",
                    name_of(*other)));
  }
  if (!overrides_.empty() && !gave_up_branch()) view.warnings.push_back(overrides_warning(view));
  if (me_.boot.get().empty())
    view.warnings.emplace_back("duet-execd has not connected yet: no resource can be managed");
  for (std::string& problem : alert_problems_.current(state_)) view.warnings.push_back(std::move(problem));
  return view;
}

void NodeCore::Impl::handle(const AlertsReported& event) {
  if (alert_problems_.set_own(event.problems)) ++generation_;
}

std::vector<HistoryItem> NodeCore::Impl::history(std::uint32_t count) const {
  const auto& entries = chain_.entries();
  const std::size_t skip = entries.size() > count ? entries.size() - count : 0;
  std::vector<HistoryItem> items;
  for (std::size_t i = skip; i < entries.size(); ++i) {
    const ConfigEntry& entry = entries[i];
    items.push_back({entry.position, entry.hash, entry.author, entry.command, entry.unix_ms, entry.config});
  }
  return items;
}

}  // namespace duet
