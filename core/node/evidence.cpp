// SPDX-License-Identifier: Apache-2.0
// Evidence becomes durable before anything relies on it (S20); then it opens a solo epoch.
#include <fmt/format.h>

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/node/impl.hpp"
#include "core/replica/membership.hpp"

namespace duet {

namespace {

std::string kind_text(EvidenceKind kind) {
  return kind == EvidenceKind::fencing_disabled ? "off" : fmt::format("E{}", static_cast<int>(kind));
}

/// What is in the ledger proved to an earlier boot of this node that the others were down. Since that boot ended, one
/// of them may have come back and gone on alone, and its duetd may be away just now: corosync sees its machine, so
/// there is quorum, and nobody speaks (S3e). Returns what was doubted.
std::optional<Evidence> doubt_old_evidence(ClusterState& state, NodeId self, const BootId& boot) {
  const std::string mine = fmt::format("-{}-{}-", self.get(), boot.get().substr(0, 8));  // see new_evidence_id()
  std::optional<Evidence> doubted;
  for (auto& [id, node] : state.nodes) {
    if (id == self || !node.evidence || node.evidence->id.find(mine) != std::string::npos) continue;
    doubted = std::exchange(node.evidence, std::nullopt);
    mark_lost(state, id, true, "not seen since this node started");
  }
  return doubted;
}

/// This node was set up alone, and no boot of the other one has ever joined here. One may have got the configuration
/// all the same, and gone on without us: E7 is about a boot that we have heard.
void doubt_unknown_boot(ClusterState& state, NodeId id) {
  NodeState& node = state.nodes[id];
  if (node.in_ledger || node.evidence) return;
  node.in_ledger = true;
  mark_lost(state, id, true, "not seen since this node started");
}

}  // namespace

/// Never used twice, in no other life of this node either: records cite it.
std::string NodeCore::Impl::new_evidence_id(EvidenceKind kind) {
  return fmt::format("{}-{}-{}-{}-{}", kind_text(kind), identity_.id.get(), me_.boot.get().substr(0, 8), me_.start,
                     ++evidence_serial_);
}

/// What this node knew when it went down. A boot that joined and has no evidence against it may run everything.
void NodeCore::Impl::load_ledger(const StoreImage& stored) {
  if (mutant::active("M33")) return;
  for (const StoreJoin& join : stored.joins) {
    const auto node = state_.nodes.find(join.node);
    if (node == state_.nodes.end()) continue;
    node->second.incarnation = join.incarnation;
    node->second.in_ledger = true;
  }
  for (const Evidence& evidence : stored.evidence) apply_evidence(state_, evidence);
  stored_solo_ = stored.solo;
  for (auto& [id, node] : state_.nodes) {
    if (!node.in_ledger || node.evidence) continue;
    mark_lost(state_, id, id != identity_.id, "not seen since this node started");
  }
  load_causes_of_fencing(stored);
  for (const StoreStopFailed& mark : stored.stop_failed) {
    if (mark.failed) {
      stop_failed_.insert_or_assign(mark.resource, mark.boot);
    } else {
      stop_failed_.erase(mark.resource);
    }
  }
}

/// Commits alone continue the newest chain only if the peer cannot have gone on alone itself. It can while our join is
/// not complete: then nobody has to prove anything about us (E7). Only the administrator's word overrides that (S3d).
bool NodeCore::Impl::opens_solo(EvidenceKind kind) const {
  if (kind == EvidenceKind::fencing_disabled) return false;
  // A damaged store commits nothing, and its epoch would outrank the only good one (S3f).
  if (!damaged_.empty() && !gave_up_branch()) return false;
  // Who leaves may have been recorded as gone, unheard: the other one is in an epoch of its own then.
  return (joined_with_peer_ && !stop_wanted_) || kind == EvidenceKind::administrator;
}

void NodeCore::Impl::record_evidence(Evidence evidence, std::uint64_t client) {
  if (evidence_pending_) return;
  evidence.id = new_evidence_id(evidence.kind);
  store_evidence({std::move(evidence), now_, false, false, client});
}

void NodeCore::Impl::store_evidence(PendingEvidence pending) {
  const Evidence& evidence = pending.evidence;
  std::vector<StoreRecord> records{StoreEvidence{evidence}};
  StoreSolo solo;
  if (opens_solo(evidence.kind)) {
    solo = chain_.solo_record(me_.boot, evidence.id);
    records.emplace_back(solo);
  }
  // His word chooses this branch: once it is answered, no restart brings the fork back.
  if (evidence.kind == EvidenceKind::administrator && fork_mark_) records.emplace_back(StoreFork{});
  evidence_pending_ = std::move(pending);
  has_stored_evidence_ = true;
  if (mutant::active("M32")) return evidence_stored(solo, true, {});
  persist(std::move(records), [this, solo](bool ok, const std::string& error) { evidence_stored(solo, ok, error); });
}

/// Without durability a fenced boot may still be relied on for starts: a restart of this node makes it inquorate anyway
/// (protocol.md 10). Commits alone need the disk.
void NodeCore::Impl::evidence_stored(const StoreSolo& solo, bool ok, const std::string& error) {
  const PendingEvidence pending = *std::exchange(evidence_pending_, std::nullopt);
  const Evidence& evidence = pending.evidence;
  if (!ok && !evidence_retry_) log(Level::error, "cannot record on disk that the other node is down: " + error);
  // Back for a moment only, it is down as before: then it is asked once more whether changes are possible alone.
  evidence_retry_ = ok && !pending.stale ? std::nullopt : std::optional{now_ + write_retry};
  // With fencing switched off nothing was done to it: if it is back by now, it is simply there.
  const bool back = evidence.kind == EvidenceKind::fencing_disabled && is_seen(evidence.node);
  const bool counts = !pending.stale && !back && (ok || evidence.kind == EvidenceKind::fenced);
  const bool adopted = pending.adopted || (counts && adopt_evidence(evidence));
  const bool opens = adopted && !pending.stale && state_.nodes[evidence.node].evidence == evidence;
  if (ok && opens) open_solo_epoch(solo);
  if (ok && !opens && solo.epoch != 0) withdraw_solo_record();
  if (adopted) return answer(pending.client, AdminReply{std::nullopt, chain_.committed().position, {}, {}});
  fenced_event_.reset();
  if (ok && fork_mark_) owe({StoreFork{fork_mark_}});  // a word that came too late has taken it off the disk
  // Nor may the next duetd rely on that word: a join takes the evidence against its boot away.
  const NodeState& node = state_.nodes[evidence.node];
  const bool lives = evidence.kind == EvidenceKind::administrator && node.incarnation.boot == evidence.boot;
  if (ok && lives && node.in_ledger) {
    std::vector<StoreRecord> records{StoreJoin{evidence.node, node.incarnation}};
    if (node.evidence) records.emplace_back(StoreEvidence{*node.evidence});  // an older one, which holds
    owe(std::move(records));
  }
  answer_error(pending.client, ok ? Error{Errc::refused, "that node is back in the cluster", {}, {}}
                                  : Error{Errc::storage, "the confirmation could not be stored, nothing was changed",
                                          error, "check the disk of this node, then repeat the command"});
}

/// The other node is back, and knows nothing of the epoch that is on our disk by now: after a restart we would be ahead
/// of it.
void NodeCore::Impl::withdraw_solo_record() {
  owe({chain_.solo_base_record()});
}

/// What is durable counts: commits continue in its epoch, whatever becomes of the messages about it.
bool NodeCore::Impl::raise_epoch(const StoreSolo& solo) {
  if (solo.epoch <= chain_.epoch()) return false;  // none was asked for
  chain_.open_solo(solo);
  if (!owed_.empty()) owe({solo});  // an older one may be waiting there
  return true;
}

void NodeCore::Impl::open_solo_epoch(const StoreSolo& solo) {
  // The record of a clean leave that the disk took just before may have asked for the same one.
  if (raise_epoch(solo) || solo.epoch == chain_.epoch()) commit_alone();
}

/// Commits alone are possible from here on.
void NodeCore::Impl::commit_alone() {
  state_.solo = true;
  plan_dirty_ = true;
  ++generation_;
  try_commit();
}

/// A disk that does not answer must not keep the survivor from serving.
void NodeCore::Impl::maintain_evidence() {
  if (!evidence_pending_ || evidence_pending_->adopted || evidence_pending_->stale) return;
  if (evidence_pending_->evidence.kind != EvidenceKind::fenced) return;
  const Instant patience = evidence_pending_->asked + limits::disk_patience;
  if (now_ < patience) return wake_at(patience);
  log(Level::warning,
      "not yet recorded on disk that the other node is down: resources are started, but changes are refused until it "
      "is");
  evidence_pending_->adopted = adopt_evidence(evidence_pending_->evidence);
}

/// What is relied on and was refused by the disk is written again: without it no change is possible alone (L10).
void NodeCore::Impl::insist_on_evidence() {
  const auto other = peer();
  if (evidence_pending_ || !evidence_retry_ || !other || state_.solo || awaiting_hellos_ || fencer_.begun()) return;
  const auto& evidence = state_.nodes[*other].evidence;
  if (!evidence || evidence->kind != EvidenceKind::fenced) return;
  if (now_ < *evidence_retry_) return wake_at(*evidence_retry_);
  store_evidence({*evidence, now_, true, false, 0});
}

/// duetd was restarted in the boot that opened the solo epoch, and what opened it still holds. In another boot it does
/// not: the peer may have come up meanwhile and had that boot of ours declared down.
void NodeCore::Impl::resume_solo() {
  doubted_ = doubt_old_evidence(state_, identity_.id, me_.boot);
  const auto other = peer();
  if (!damaged_.empty() || !other) return;
  if (!chain_.is_genesis()) doubt_unknown_boot(state_, *other);
  const auto& evidence = state_.nodes[*other].evidence;
  if (!evidence) return;
  trace_evidence(*evidence);
  has_stored_evidence_ = true;
  favoured_ = true;  // as when it was adopted
  if (stored_solo_.boot != me_.boot || evidence->id != stored_solo_.evidence) return;
  state_.solo = true;
  joined_with_peer_ = true;  // or an administrator's word, which is as good
  log(Level::info,
      fmt::format("this node now accepts changes on its own: {} is down ({})", name_of(*other), evidence->detail));
}

/// What was durable here may have been acknowledged: it is committed when that is possible again, or given up when the
/// other node went on without it (protocol.md 5).
void NodeCore::Impl::load_prepared(const StoreImage& stored) {
  if (!damaged_.empty() && !gave_up_branch()) return;
  auto entry = prepared_tail(stored, chain_);
  if (!entry) return;
  tail_.found(entry->hash);
  state_.prepared = PreparedEntry{std::move(*entry), identity_.id, 0, {}};
}

void NodeCore::Impl::trace_evidence(const Evidence& evidence) {
  trace(TraceKind::evidence, {{"id", evidence.id},
                              {"evidence_kind", kind_text(evidence.kind)},
                              {"target", std::to_string(evidence.node.get())},
                              {"target_boot", evidence.boot.get()},
                              {"left", fmt::format("{}", fmt::join(evidence.left_running, ","))}});
}

bool NodeCore::Impl::adopt_evidence(const Evidence& evidence) {
  NodeState& node = state_.nodes[evidence.node];
  if (node.incarnation.boot != evidence.boot) return false;
  trace_evidence(evidence);
  favoured_ = true;  // until both have joined again: the other one's next life knows of no common state
  log(Level::notice,
      fmt::format("{} is down: {} ({})", name_of(evidence.node), to_string(evidence.kind), evidence.detail));
  tell_evidence(evidence);
  // The dead node is still in corosync's view, or the ring is being formed anew: do not wait for it.
  const bool was_solo = solo_stream_;
  // Its process may have left the group while its machine is still in the ring that has to be formed anew.
  if (in_view(evidence.node) || quorum_members_.contains(evidence.node) || !can_send()) {
    solo_stream_ = true;
    talks_since_.reset();
    awaiting_hellos_ = false;
    syncing_ = false;
    if (!was_solo) out_.emplace_back(DiscardUnsent{});
  }
  if (evidence.kind != EvidenceKind::clean_leave) note_causes_of_fencing(evidence.node);
  apply_evidence(state_, evidence);
  state_.solo = false;  // a joiner has it from its donor; from here on it takes a record of the own disk
  if (evidence.kind == EvidenceKind::administrator) {  // the choice of this branch (S3d)
    state_.fork.reset();
    joined_with_peer_ = true;  // his word is as good: a fencing that follows it keeps changes possible
    keep_branch();
  }
  NodeState& self = state_.nodes[identity_.id];
  if (self.joined_at == 0) self.joined_at = ++state_.join_counter;
  next_epoch();
  if (!was_solo && solo_stream_) executor_.void_unbegun(false, "rescheduled because the other node is down");
  lost_seen_ = false;
  leave_evidence_.reset();  // it went down amid its leave: this is the newer word
  daemon_gone_.reset();
  admin_fence_.reset();
  plan_dirty_ = true;
  ++generation_;
  if (fenced_event_) note_fence_event(*std::exchange(fenced_event_, std::nullopt));
  return true;
}

/// Ids of the evidence that excludes every other boot, for the trace (S1b).
std::string NodeCore::Impl::evidence_text() const {
  std::string text;
  for (const auto& [id, node] : state_.nodes) {
    if (id == identity_.id || !node.evidence) continue;
    text += (text.empty() ? "" : ",") + node.evidence->id;
  }
  return text;
}

}  // namespace duet
