// SPDX-License-Identifier: Apache-2.0
// See evidence.hpp.
#include "core/node/fencing/evidence.hpp"

#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/base/text.hpp"
#include "core/message/sentences.hpp"
#include "core/model/reports/outcome_text.hpp"

namespace duet::node {

namespace {

std::string kind_text(EvidenceKind kind) {
  return kind == EvidenceKind::fencing_disabled ? "off" : formatted("E{}", static_cast<int>(kind));
}

}  // namespace

void EvidenceLog::load(const StoreImage& stored) {
  writer_.load_members(stored, self());
  loaded_solo_ = stored.solo;
}

/// A solo epoch continues only in the boot that opened it. During a reboot the peer may have come up and had that boot
/// declared down.
void EvidenceLog::on_boot_known() {
  const BootId& boot = step_.incarnation().boot;
  doubted_ = writer_.doubt_old_evidence(self(), boot);
  const auto other = config_.peer();
  if (!config_.is_usable() || !other) return;
  if (!config_.chain().is_genesis()) writer_.doubt_unknown_boot(*other);
  const auto& evidence = state_.node(*other).evidence;
  if (!evidence) return;
  trace(*evidence);
  may_be_on_disk_ = true;
  turns_.claim_first_slot();
  if (loaded_solo_.boot != boot || evidence->id != loaded_solo_.evidence) return;
  writer_.set_solo(true);
  peer_.note_common_join();
  step_.log(Level::info, formatted("this node now accepts changes on its own: {} is down ", name_of(*other)),
            worded("({})", detail_of(*evidence)));
}

Evidence EvidenceLog::create(EvidenceKind kind, NodeId node, const BootId& boot, std::string detail) {
  const Incarnation& own = step_.incarnation();
  RecordAuthor author = RecordAuthor::of(self(), own.boot);
  // The codec reads the author back from this form (core/codec/facts_in_text.hpp).
  std::string id = formatted("{}-{}-{}-{}-{}", kind_text(kind), self().get(), author.boot, own.start, ++serial_);
  return {kind, node, boot, std::move(id), std::move(detail), {}, std::move(author)};
}

/// Commits alone continue the newest chain only if the peer cannot have continued alone itself. It can while this
/// node's join is incomplete, because nothing must be proven about such a node (E7). Only an administrator overrides
/// that (S3d).
bool EvidenceLog::opens_solo(EvidenceKind kind) const {
  if (kind == EvidenceKind::fencing_disabled) return false;
  // A corrupt store commits nothing, and its epoch would outrank the only good one (S3f).
  if (!config_.is_usable() && !config_.gave_up_branch()) return false;
  // A renewed leave shows that the peer has committed nothing since it left this node with the newest chain.
  const bool has_newest = peer_.had_common_join() || kind == EvidenceKind::clean_leave;
  // A node that is leaving may have been recorded as gone without hearing it; the peer has its own epoch then.
  return (has_newest && !step_.is_shutting_down()) || kind == EvidenceKind::administrator;
}

bool EvidenceLog::lacks_solo_record() const {
  const auto other = config_.peer();
  if (!other || state_.solo) return false;
  const auto& evidence = state_.node(*other).evidence;
  return evidence && evidence->kind == EvidenceKind::fenced && opens_solo(evidence->kind);
}

void EvidenceLog::record(Evidence evidence, std::optional<ClientId> client) {
  store({std::move(evidence), now(), client});
}

void EvidenceLog::store(Pending pending) {
  DUET_INVARIANT(!pending_);
  const Evidence& evidence = pending.evidence;
  std::vector<StoreRecord> records{StoreEvidence{evidence}};
  StoreSolo solo;
  if (opens_solo(evidence.kind)) {
    solo = config_.chain().solo_record(step_.incarnation().boot, evidence.id);
    records.emplace_back(solo);
  }
  // A confirmation chooses this branch: once it is answered, no restart may bring the fork back.
  if (evidence.kind == EvidenceKind::administrator && fork_.is_set()) records.emplace_back(StoreFork{});
  pending_ = std::move(pending);
  writes_.hold(true);
  may_be_on_disk_ = true;
  if (mutant::active("M32")) return stored(solo, true, {});
  writes_.write_once(std::move(records), [this, solo](bool ok, const std::string& error) { stored(solo, ok, error); });
}

/// Starts may rely on a fencing that is not durable, because a restart makes this node inquorate anyway (replication.md
/// 10). Commits alone need the disk.
void EvidenceLog::stored(const StoreSolo& solo, bool ok, const std::string& error) {
  const Pending pending = *std::exchange(pending_, std::nullopt);
  writes_.hold(false);
  const Evidence& evidence = pending.evidence;
  if (!ok && !retry_at_) step_.log(Level::error, "cannot record on disk that the other node is down: " + error);
  // A node that was back only for a moment is down as before, and the solo epoch is then asked for once more.
  retry_at_ = ok && !pending.stale ? std::nullopt : std::optional{now() + write_retry};
  // With fencing disabled nothing was done to the node: if it is back by now, it is simply there.
  const bool back = evidence.kind == EvidenceKind::fencing_disabled && view_.sees(evidence.node);
  const bool counts = !pending.stale && !back && (ok || evidence.kind == EvidenceKind::fenced);
  const bool applied = pending.applied || (counts && apply(evidence));
  const bool opens = applied && !pending.stale && state_.node(evidence.node).evidence == evidence;
  // The record of a clean leave that the disk took just before may have asked for the same epoch.
  if (ok && opens && (raise_epoch(solo) || solo.epoch == config_.chain().epoch())) commit_alone();
  if (ok && !opens && solo.epoch != 0) withdraw_solo_record();
  if (applied) {
    if (pending.client) answer(*pending.client, new_reply());
    return;
  }
  unpublished_.reset();
  if (ok) undo_on_disk(evidence);
  if (!pending.client) return;
  answer_error(*pending.client, ok ? Error{Errc::refused, "that node is back in the cluster", {}, {}}
                                   : Error{Errc::storage, "the confirmation could not be stored, nothing was changed",
                                           error, "check the disk of this node, then repeat the command"});
}

/// The evidence is durable but came too late, so the next duetd must not rely on what it changed.
void EvidenceLog::undo_on_disk(const Evidence& evidence) {
  if (fork_.is_set()) fork_.store();
  const NodeState& node = state_.node(evidence.node);
  if (evidence.kind != EvidenceKind::administrator || node.incarnation.boot != evidence.boot || !node.in_ledger) return;
  // A join record removes the evidence against its boot.
  std::vector<StoreRecord> records{StoreJoin{evidence.node, node.incarnation}};
  if (node.evidence) records.emplace_back(StoreEvidence{*node.evidence});  // an older one, which still holds
  writes_.enqueue(std::move(records));
}

void EvidenceLog::withdraw_solo_record() {
  writes_.enqueue({config_.chain().solo_base_record()});
}

/// What is durable counts: commits continue in its epoch, whatever becomes of the messages about it.
bool EvidenceLog::raise_epoch(const StoreSolo& solo) {
  if (solo.epoch <= config_.chain().epoch()) return false;  // none was asked for
  config_.chain().open_solo(solo);
  if (!writes_.is_empty()) writes_.enqueue({solo});  // an older record may be waiting in the queue
  return true;
}

void EvidenceLog::commit_alone() {
  writer_.set_solo(true);
  step_.status_changed();
  commits_.try_commit(writer_);
}

void EvidenceLog::record_ended_boot(NodeId node, const BootId& boot) {
  Evidence ended = create(EvidenceKind::new_boot, node, boot, "it is back with a new boot id");
  trace(ended);
  may_be_on_disk_ = true;
  events_.record_trigger({.kind = EventKind::node, .node = node}, {EventAction::boot, EventResult::ok});
  writes_.enqueue({StoreEvidence{std::move(ended)}});
}

void EvidenceLog::apply_clean_leave(const Evidence& evidence) {
  trace(evidence);
  events_.left(evidence.node);
  writer_.apply_evidence(evidence);
  // Not earlier: up to here a change is prepared on both nodes, in the same epoch.
  raise_epoch(config_.chain().solo_record(step_.incarnation().boot, evidence.id));
  channel_.next_epoch(writer_);
  commit_alone();
}

bool EvidenceLog::apply(const Evidence& evidence) {
  if (state_.node(evidence.node).incarnation.boot != evidence.boot) return false;
  trace(evidence);
  turns_.claim_first_slot();
  step_.log(Level::notice, formatted("{} is down: {} ", name_of(evidence.node), evidence_words(evidence.kind)),
            worded("({})", detail_of(evidence)));
  events_.evidence(evidence);
  // While corosync still has the dead node, or forms its ring anew, this node does not wait for it. A node
  // that has left is not dead, and its next duetd joins through the stream.
  const bool was_solo = channel_.is_solo();
  if (evidence.kind != EvidenceKind::clean_leave) {
    if (view_.sees(evidence.node) || !channel_.can_send()) channel_.begin_solo();
    causes_.mark(writer_, evidence.node);
  }
  writer_.apply_evidence(evidence);
  writer_.set_solo(false);  // a joiner has this from its donor; from here on it takes a record on the own disk
  if (evidence.kind == EvidenceKind::administrator) {  // the choice of this branch (S3d)
    writer_.set_fork(std::nullopt);
    config_.keep_branch();
  }
  writer_.assign_join_number(self());
  channel_.next_epoch(writer_);
  if (!was_solo && channel_.is_solo()) executor_.void_unbegun(false, "rescheduled because the other node is down");
  observers_.notify(&Observer::on_peer_down, evidence);
  step_.status_changed();
  if (unpublished_) history_.publish(*std::exchange(unpublished_, std::nullopt));
  return true;
}

void EvidenceLog::group_grew() {
  if (pending_ && view_.in_group(pending_->evidence.node)) pending_->stale = true;
}

void EvidenceLog::poll_slow_disk() {
  if (!pending_ || pending_->applied || pending_->stale || pending_->evidence.kind != EvidenceKind::fenced) return;
  const Instant patience = pending_->asked + limits::disk_patience;
  if (now() < patience) return step_.wake_at(patience);
  step_.log(Level::warning,
            "not yet recorded on disk that the other node is down: resources are started, but changes are refused "
            "until it is");
  pending_->applied = apply(pending_->evidence);
}

void EvidenceLog::poll_refused() {
  const auto other = config_.peer();
  if (pending_ || !retry_at_ || !other || state_.solo || channel_.awaits_hellos() || fencer_.begun()) return;
  const auto& evidence = state_.node(*other).evidence;
  if (!evidence || evidence->kind != EvidenceKind::fenced) return;
  if (now() < *retry_at_) return step_.wake_at(*retry_at_);
  store({*evidence, now(), std::nullopt, true});
}

/// The ledger knows only the last boot that has joined. The history is written after it, and a duetd may have ended
/// between the two.
std::optional<Evidence> EvidenceLog::last_fencing_of(NodeId node) {
  const auto& current = state_.node(node).evidence;
  const std::optional<Evidence>& ledger = current ? current : doubted_;
  std::optional<Evidence> newest;
  bool history_lags = ledger && ledger->kind == EvidenceKind::fenced;
  for (const FenceEvent& event : state_.fencing) {
    if (event.manual || event.target != node || event.outcome != FenceOutcome::succeeded) continue;
    newest = Evidence{EvidenceKind::fenced, node, event.boot, event.id, event.detail, {}};
    history_lags = history_lags && event.boot != ledger->boot;
  }
  return history_lags ? ledger : newest;
}

void EvidenceLog::trace(const Evidence& evidence) {
  step_.trace(TraceKind::evidence, {{"id", evidence.id},
                                    {"evidence_kind", kind_text(evidence.kind)},
                                    {"target", std::to_string(evidence.node.get())},
                                    {"target_boot", evidence.boot.get()},
                                    {"left", formatted("{}", join(evidence.left_running, ","))}});
}

void EvidenceLog::check() const {
  if (!pending_) return;
  DUET_INVARIANT(may_be_on_disk_ && pending_->evidence.node != self());
  DUET_INVARIANT(!pending_->applied || pending_->evidence.kind == EvidenceKind::fenced);
}

}  // namespace duet::node
