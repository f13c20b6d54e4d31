// SPDX-License-Identifier: Apache-2.0
// EvidenceLog: makes the evidence that the peer is down durable before anything relies on it (S20), applies it, and
// opens the solo epoch in which this node commits alone.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/node/commits.hpp"
#include "core/node/fence_history.hpp"
#include "core/node/fencing_causes.hpp"
#include "core/node/fork_record.hpp"
#include "core/node/turns.hpp"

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

  /// Never used twice, not by another incarnation either, because records cite it.
  [[nodiscard]] Evidence create(EvidenceKind kind, NodeId node, const BootId& boot, std::string detail);
  /// Stores it and then applies it. `client` is answered with the outcome. Only while nothing is pending.
  void record(Evidence evidence, std::optional<ClientId> client = std::nullopt);
  /// The event enters the fencing history when the evidence that is recorded next is applied.
  void publish_with_evidence(FenceEvent event) { unpublished_ = std::move(event); }
  /// E4: a hello of a newer boot proves that this one has ended.
  void record_ended_boot(NodeId node, const BootId& boot);
  /// For evidence that is durable, and that the stream has announced.
  void apply_clean_leave(const Evidence& evidence);
  /// False: the node has another boot by now, about which the evidence says nothing.
  bool apply(const Evidence& evidence);
  /// The peer is back and knows nothing of the epoch on this disk, with which a restart would be ahead of it.
  void withdraw_solo_record();
  /// The group has gained a member.
  void group_grew();

  /// A disk that does not answer must not keep the survivor from serving.
  void poll_slow_disk();
  /// Writes again what is relied on but was refused by the disk: without it no change is possible alone (L10).
  void poll_refused();

  [[nodiscard]] bool is_pending() const { return pending_.has_value(); }
  [[nodiscard]] std::optional<Instant> retry_at() const { return retry_at_; }
  [[nodiscard]] bool may_be_on_disk() const { return may_be_on_disk_; }
  /// The newest fencing of that node. A boot that is alive in spite of it must be told (S6).
  [[nodiscard]] std::optional<Evidence> last_fencing_of(NodeId node);

  /// Decides which of the loaded evidence still counts.
  void on_boot_known() override;
  void check() const override;

 private:
  struct Pending {
    Evidence evidence;
    Instant asked;
    std::optional<ClientId> client;
    bool applied = false;  ///< before the disk answered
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
  std::uint64_t serial_ = 0;               ///< of the last id
  bool may_be_on_disk_ = false;            ///< evidence of this boot: the next duetd may find it, whatever is known now
  std::optional<Pending> pending_;         ///< being written; the write queue is held meanwhile
  std::optional<Instant> retry_at_;        ///< the last write failed or was stale: no other begins before this
  std::optional<FenceEvent> unpublished_;  ///< see publish_with_evidence()
  StoreSolo loaded_solo_;                  ///< as found at the start
  std::optional<Evidence> doubted_;        ///< recorded by an earlier boot of this node, so it proves nothing (S3e)
};

}  // namespace duet::node
