// SPDX-License-Identifier: Apache-2.0
// EvidenceLog: makes the evidence that the peer is down durable before anything relies on it (S20), applies it, and
// opens the solo epoch in which this node commits alone.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/node/base/fork_record.hpp"
#include "core/node/base/turns.hpp"
#include "core/node/config/commits.hpp"
#include "core/node/fencing/fence_history.hpp"
#include "core/node/fencing/fencing_causes.hpp"

namespace duet::node {

class EvidenceLog : public Component {
 public:
  EvidenceLog(Services& services, StateWriter& writer, ForkRecord& fork, FenceTurns& turns, ConfigReplicator& commits,
              FencingCauses& causes, FenceHistory& history)
      : Component{services},
        writer_{writer},
        executor_{services.executor},
        fencer_{services.fencer},
        fork_{fork},
        turns_{turns},
        commits_{commits},
        causes_{causes},
        history_{history} {}

  void load(const StoreImage& stored);

  /// The id of the evidence is unique, even across incarnations, because records cite it.
  [[nodiscard]] Evidence create(EvidenceKind kind, NodeId node, const BootId& boot, std::string detail);
  /// Stores the evidence, applies it, and answers `client` with the outcome. Requires that no evidence is pending.
  void record(Evidence evidence, std::optional<ClientId> client = std::nullopt);
  /// The event enters the fencing history when the evidence that is recorded next is applied.
  void publish_with_evidence(FenceEvent event) { unpublished_ = std::move(event); }
  /// E4: a hello from a newer boot proves that `boot` has ended.
  void record_ended_boot(NodeId node, const BootId& boot);
  /// The evidence must be durable, and must have been announced on the stream.
  void apply_clean_leave(const Evidence& evidence);
  /// Returns false if the node has another boot by now, to which the evidence does not apply.
  bool apply(const Evidence& evidence);
  /// The peer is back and does not know the solo epoch on this disk, which would put this node ahead after a restart.
  void withdraw_solo_record();
  /// The group has gained a member.
  void group_grew();

  /// A disk that does not answer must not keep the survivor from serving.
  void poll_slow_disk();
  /// Retries writing applied evidence that the disk refused. Until it is stored, this node cannot commit alone (L10).
  void poll_refused();

  [[nodiscard]] bool is_pending() const { return pending_.has_value(); }
  /// Whether an administrator's word that the peer is off is being stored.
  [[nodiscard]] bool is_confirming() const {
    return pending_ && pending_->evidence.kind == EvidenceKind::administrator;
  }
  /// Whether the fencing of the peer would have opened a solo epoch, had the disk taken the record.
  [[nodiscard]] bool lacks_solo_record() const;
  [[nodiscard]] std::optional<Instant> retry_at() const { return retry_at_; }
  [[nodiscard]] bool may_be_on_disk() const { return may_be_on_disk_; }
  [[nodiscard]] const std::optional<Evidence>& doubted() const { return doubted_; }
  /// The newest fencing of `node`. A boot that has survived its fencing must be notified (S6).
  [[nodiscard]] std::optional<Evidence> last_fencing_of(NodeId node);

  /// Decides which of the loaded evidence still counts.
  void on_boot_known() override;
  void check() const override;

 private:
  struct Pending {
    Evidence evidence;
    Instant asked;
    std::optional<ClientId> client;
    bool applied = false;  ///< the evidence was applied before the disk answered
    bool stale = false;    ///< the node is back in the group, and its hello decides
  };
  [[nodiscard]] bool opens_solo(EvidenceKind kind) const;
  void store(Pending pending);
  void stored(const StoreSolo& solo, bool ok, const std::string& error);
  void undo_on_disk(const Evidence& evidence);
  bool raise_epoch(const StoreSolo& solo);
  void commit_alone();
  void trace(const Evidence& evidence);

  StateWriter& writer_;
  Executor& executor_;
  const Fencer& fencer_;
  ForkRecord& fork_;
  FenceTurns& turns_;
  ConfigReplicator& commits_;
  FencingCauses& causes_;
  FenceHistory& history_;
  std::uint64_t serial_ = 0;               ///< the serial number of the last evidence id
  bool may_be_on_disk_ = false;            ///< the next duetd may find evidence of this boot, even if outdated
  std::optional<Pending> pending_;         ///< being written; the write queue is held meanwhile
  std::optional<Instant> retry_at_;        ///< the earliest next write, after a failed or stale one
  std::optional<FenceEvent> unpublished_;  ///< see publish_with_evidence()
  StoreSolo loaded_solo_;                  ///< as found at the start
  std::optional<Evidence> doubted_;        ///< recorded by an earlier boot of this node, so it proves nothing (S3e)
};

}  // namespace duet::node
