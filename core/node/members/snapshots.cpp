// SPDX-License-Identifier: Apache-2.0
// See snapshots.hpp.
#include "core/node/members/snapshots.hpp"

#include <algorithm>

#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/base/text.hpp"
#include "core/codec/snapshot_codec.hpp"
#include "core/node/members/join_report.hpp"

namespace duet::node {

namespace {

constexpr std::size_t held_back_max = 4096;  ///< half an hour of ticks

}  // namespace

void SnapshotTransfer::send(StateWriter& writer, NodeId joiner, const Hello& hello) {
  // The joiner has committed what is only prepared here, and may have acknowledged it, so it belongs to this chain.
  if (state_.prepared && state_.prepared->entry.hash == hello.committed.hash) commits_.commit_prepared(writer);
  const ConfigChain& chain = config_.chain();
  if (hello.committed.position.index > 0 && chain.relation_to(hello.committed) == ChainRelation::fork) {
    const std::string text = formatted("the configurations of {} (commit {}.{}) and {} (commit {}.{}) have forked",
                                       step_.identity().name, chain.link().position.epoch, chain.link().position.index,
                                       name_of(joiner), hello.committed.position.epoch, hello.committed.position.index);
    note_fork(writer, text);
    channel_.send(JoinRefused{joiner, text});
    return;
  }
  const Bytes bytes = encode(Snapshot{chain.missing_after(hello.committed), chain.solo_base(), state_});
  const std::string digest = to_hex(sha256(bytes));
  ++sent_;
  for (std::size_t offset = 0; offset < bytes.size(); offset += limits::snapshot_chunk) {
    const std::size_t size = std::min(limits::snapshot_chunk, bytes.size() - offset);
    const auto begin = bytes.begin() + static_cast<std::ptrdiff_t>(offset);
    channel_.send(SnapshotChunk{self(), sent_, static_cast<std::uint32_t>(offset),
                                static_cast<std::uint32_t>(bytes.size()), digest,
                                Bytes{begin, begin + static_cast<std::ptrdiff_t>(size)}});
  }
}

void SnapshotTransfer::expect(NodeId donor, bool is_trusted) {
  donor_ = donor;
  is_trusted_ = is_trusted;
  channel_.enter(StreamPhase::receiving_snapshot);
}

bool SnapshotTransfer::is_from_donor(const StreamMessage& message) const {
  return message.sender == donor_ && message.ring == view_.ring();
}

void SnapshotTransfer::hold_back(const StreamMessage& message) {
  if (held_back_.size() == held_back_max) {
    return step_.end_process("the snapshot did not arrive in time: joining again");
  }
  held_back_.push_back(message);
}

std::vector<StreamMessage> SnapshotTransfer::apply(StateWriter& writer, const SnapshotChunk& chunk) {
  if (!channel_.receives_snapshot()) return {};
  if (chunk.offset == 0) received_.clear();
  if (chunk.offset != received_.size() || chunk.total > limits::snapshot_total) return {};
  received_.append_range(chunk.data);
  if (received_.size() < chunk.total) return {};
  const Bytes bytes = std::exchange(received_, {});
  if (to_hex(sha256(bytes)) != chunk.sha256) {
    step_.log(Level::error, "the snapshot is corrupt: joining again");
    step_.end_process("corrupt snapshot");
    return {};
  }
  return install(writer, bytes) ? std::exchange(held_back_, {}) : std::vector<StreamMessage>{};
}

bool SnapshotTransfer::install(StateWriter& writer, const Bytes& bytes) {
  auto snapshot = decode_snapshot(bytes);
  if (!snapshot || snapshot->entries.empty()) {
    step_.log(Level::error,
              "the snapshot cannot be read: " + (snapshot ? "it holds no configuration" : snapshot.error().what));
    step_.end_process("unreadable snapshot");
    return false;
  }
  std::vector<StoreRecord> records = commits_.adopt(*snapshot);
  resources_.find_orphans(snapshot->state);
  // The join report treats a mark that the ledger lacks as cleared, but this store may have lost it (S2).
  for (const ObjectId& resource : failed_stops_on(snapshot->state, self())) {
    if (!config_.is_usable() || !state_.resources.contains(resource)) failed_stops_.set(resource, true);
  }
  writer.install_snapshot(std::move(snapshot->state));
  // What the donor has salvaged may lack the last commits, so it repairs no other store (S3f).
  if (is_trusted_) {
    config_.adopted(records);
    writes_.enqueue_committed(std::move(records));
  }
  channel_.enter(StreamPhase::agreed);
  trace_join(step_, self(), step_.incarnation().boot, "snapshot");
  channel_.epoch_changed();
  peer_.set_machine_lost(false);
  commits_.state_replaced(writer);
  return true;
}

void SnapshotTransfer::refused(StateWriter& writer, const std::string& reason) {
  note_fork(writer, reason);
  if (channel_.receives_snapshot()) channel_.enter(StreamPhase::agreed);
}

void SnapshotTransfer::note_fork(StateWriter& writer, const std::string& text) {
  writer.set_fork(text);
  step_.log(Level::error, text);
  trace_join(step_, self(), step_.incarnation().boot, "forked");
}

void SnapshotTransfer::abort() {
  received_.clear();
  held_back_.clear();
}

}  // namespace duet::node
