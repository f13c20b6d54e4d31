// SPDX-License-Identifier: Apache-2.0
// See writes.hpp.
#include "core/node/services/writes.hpp"

#include "core/base/invariant.hpp"
#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"

namespace duet::node {

namespace {

/// Each resource may fail to stop, and be cleaned up, while the disk refuses writes.
constexpr std::size_t queued_writes_max = 4 * limits::resources;
constexpr Duration write_overdue = 10s;
/// A later success proves little, because the ledger has reserved space and a configuration has none.
constexpr Duration refusal_remembered = 3s;

}  // namespace

void WriteQueue::load(const StoreImage& stored) {
  if (!stored.damaged.empty()) return;
  for (const StoreJoin& join : stored.joins) joins_[join.node] = join.incarnation.boot;
  for (const Evidence& evidence : stored.evidence) note_evidence(evidence);
}

void WriteQueue::note_evidence(const Evidence& evidence) {
  if (mutant::active("PM31")) return;
  std::erase_if(joins_, [&](const auto& join) { return join.first == evidence.node && join.second == evidence.boot; });
}

bool WriteQueue::has_join_of(NodeId node, const BootId& boot) const {
  for (const Queued& queued : queue_) {
    for (const StoreRecord& record : queued.records) {
      const auto* against = std::get_if<StoreEvidence>(&record);
      if (against != nullptr && against->evidence.boot == boot) return false;
    }
  }
  return !held_ && joins_.contains(node) && joins_.at(node) == boot;
}

std::string WriteQueue::fault() const {
  if (!completions_.empty() && step_.now() - awaited_since_ >= write_overdue) return "its disk does not answer";
  return retry_at_ || step_.now() < refusing_until_ ? last_error_ : "";
}

void WriteQueue::write_once(std::vector<StoreRecord> records, Completion done) {
  if (completions_.empty()) awaited_since_ = step_.now();
  for (const StoreRecord& record : records) {
    const auto* against = std::get_if<StoreEvidence>(&record);
    if (against == nullptr) continue;
    // At the answer, because a join that is being written now becomes durable before it.
    done = [this, evidence = against->evidence, then = std::move(done)](bool ok, const std::string& error) {
      note_evidence(evidence);
      then(ok, error);
    };
  }
  completions_[++last_token_] = std::move(done);
  step_.emit(Persist{last_token_, std::move(records)});
}

void WriteQueue::enqueue(std::vector<StoreRecord> records, std::function<void()> durable) {
  // Nothing relies on a queued write: the next duetd gets it again from duet-execd and from the peer.
  if (queue_.size() == queued_writes_max) return step_.end_process("too many writes to the disk have failed");
  queue_.push_back({std::move(records), std::move(durable)});
  write_first();
}

void WriteQueue::enqueue_committed(std::vector<StoreRecord> records, std::function<void()> durable) {
  ++committed_entries_;
  enqueue(std::move(records), [this, durable = std::move(durable)] {
    --committed_entries_;
    if (durable) durable();
  });
}

void WriteQueue::completed(const Persisted& event) {
  awaited_since_ = step_.now();
  if (!event.ok) {
    last_error_ = event.error;
    refusing_until_ = step_.now() + refusal_remembered;
  }
  if (const auto completion = completions_.extract(event.token)) completion.mapped()(event.ok, event.error);
}

void WriteQueue::poll() {
  write_first();
  if (retry_at_) step_.wake_at(*retry_at_);
}

void WriteQueue::write_first() {
  if (queue_.empty() || writing_first_ || held_ || (retry_at_ && step_.now() < *retry_at_)) return;
  writing_first_ = true;
  write_once(queue_.front().records, [this](bool ok, const std::string& error) {
    writing_first_ = false;
    if (ok) return first_is_durable();
    if (!retry_at_) step_.log(Level::error, "cannot write the cluster state to disk, retrying: " + error);
    retry_at_ = step_.now() + write_retry;
  });
}

void WriteQueue::first_is_durable() {
  retry_at_.reset();
  const Queued done = std::move(queue_.front());
  queue_.pop_front();
  if (done.durable) done.durable();
  // A join record removes the evidence against its boot from the disk. Evidence that came while it waited is newer.
  for (const StoreRecord& record : done.records) {
    const auto* join = std::get_if<StoreJoin>(&record);
    if (join == nullptr) continue;
    joins_[join->node] = join->incarnation.boot;
    const auto& evidence = state_.node(join->node).evidence;
    if (evidence && evidence->boot == join->incarnation.boot) enqueue({StoreEvidence{*evidence}});
  }
  write_first();
}

void WriteQueue::add_use(ResourceUse& use) const {
  use.writes += queue_.size() + completions_.size();
}

void WriteQueue::check() const {
  DUET_INVARIANT(!queue_.empty() || (!writing_first_ && !retry_at_));
  DUET_INVARIANT(!writing_first_ || !completions_.empty());
  DUET_INVARIANT(committed_entries_ <= queue_.size() || step_.is_stopped());
}

}  // namespace duet::node
