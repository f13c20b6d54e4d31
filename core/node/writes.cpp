// SPDX-License-Identifier: Apache-2.0
// What must reach the disk, whatever it says now: written in order, one after the other, again until it is there.
#include "core/base/limits.hpp"
#include "core/node/impl.hpp"

namespace duet {

namespace {
/// Each resource may fail to stop, and be cleaned up, while the disk refuses.
constexpr std::size_t owed_max = 4 * limits::resources;
}  // namespace

void NodeCore::Impl::owe(std::vector<StoreRecord> records, std::function<void()> then) {
  // Nothing relies on what is owed: the next duetd gets it again from duet-execd and from the other node.
  if (owed_.size() == owed_max) return end_process("too many writes to the disk have failed");
  owed_.push_back({std::move(records), std::move(then)});
  write_owed();
}

void NodeCore::Impl::owe_chain(std::vector<StoreRecord> records, std::function<void()> then) {
  ++chain_writes_owed_;
  owe(std::move(records), [this, then = std::move(then)] {
    --chain_writes_owed_;
    if (then) then();
  });
}

void NodeCore::Impl::write_owed() {
  if (owed_.empty() || owed_in_flight_ || evidence_pending_ || (owed_retry_ && now_ < *owed_retry_)) return;
  owed_in_flight_ = true;
  persist(owed_.front().records, [this](bool ok, const std::string& error) {
    owed_in_flight_ = false;
    if (!ok) {
      if (!owed_retry_) log(Level::error, "cannot write the cluster state to disk, retrying: " + error);
      owed_retry_ = now_ + write_retry;
      return;
    }
    owed_retry_.reset();
    const Owed done = std::move(owed_.front());
    owed_.pop_front();
    if (done.then) done.then();
    // A join takes the evidence against its boot away. This one had to wait: the evidence is newer.
    for (const StoreRecord& record : done.records) {
      const auto* join = std::get_if<StoreJoin>(&record);
      if (join == nullptr) continue;
      const auto& evidence = state_.nodes[join->node].evidence;
      if (evidence && evidence->boot == join->incarnation.boot) owe({StoreEvidence{*evidence}});
    }
    write_owed();
  });
}

void NodeCore::Impl::maintain_writes() {
  write_owed();
  if (owed_retry_) wake_at(*owed_retry_);
}

}  // namespace duet
