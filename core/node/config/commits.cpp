// SPDX-License-Identifier: Apache-2.0
// See commits.hpp.
#include "core/node/config/commits.hpp"

#include <algorithm>

#include "core/admin/admin.hpp"
#include "core/base/format.hpp"
#include "core/base/mutant.hpp"
#include "core/base/url_text.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/reports/public_text.hpp"
#include "core/policy/failure.hpp"
#include "core/policy/starting.hpp"

namespace duet::node {

std::vector<ObjectId> running_without(const ClusterConfig& now, const ClusterState& state, const ClusterConfig& after) {
  std::vector<ObjectId> running;
  for (const Primitive& primitive : now.primitives) {
    const auto resource = state.resources.find(primitive.id);
    if (!policy::is_deleted_by(after, primitive) || resource == state.resources.end()) continue;
    const auto may_run = [&](const auto& item) { return prevents_deletion(resource->second, item.second); };
    if (std::ranges::any_of(resource->second.on, may_run)) running.push_back(primitive.id);
  }
  return running;
}

void ConfigReplicator::load(StateWriter& writer, const StoreImage& stored) {
  if (!config_.is_usable() && !config_.gave_up_branch()) return;
  auto entry = prepared_tail(stored, config_.chain());
  if (!entry) return;
  tail_.found(entry->hash);
  writer.prepare({std::move(*entry), self(), 0, {}});
}

std::optional<Error> ConfigReplicator::running_obstacle(const ClusterConfig& after) const {
  const std::vector<ObjectId> running = running_without(config_.committed(), state_, after);
  if (running.empty()) return clone_obstacle(config_.committed(), state_, after);
  const ObjectId& id = running.front();
  for (const auto& [node, on] : state_.resources.at(id).on) {
    if (!prevents_deletion(state_.resources.at(id), on)) continue;
    const std::string what = formatted("'{}' may be running on {}", id, name_of(node));
    if (on.stop_failed) {
      return Error{Errc::refused, what, "its stop failed there", formatted("duet resource cleanup {}", id)};
    }
    return Error{Errc::refused, what, "it must be stopped first", formatted("duet resource disable {} --wait", id)};
  }
  return std::nullopt;
}

std::vector<NodeId> ConfigReplicator::required_nodes() const {
  if (mutant::active("M09")) return {self()};
  std::vector<NodeId> required = state_.joined();
  if (!state_.prepared) return required;
  for (const auto& [id, node] : state_.nodes) {
    if (node.membership != Membership::present) continue;
    // The node that answers the administrator must have the change, even while it is joining. A node that is in a
    // ledger as a member may be the one that continues alone, so nothing is acknowledged without it (S3b).
    if (id == state_.prepared->origin || node.in_ledger) required.push_back(id);
  }
  return required;
}

Result<ClusterConfig> ConfigReplicator::edited_by(const AdminRequest& request) const {
  if (auto obstacle = config_.commit_obstacle()) return std::unexpected{std::move(*obstacle)};
  const ConfigEntry& base = config_.entry();
  if (request.based_on && *request.based_on != base.position) {
    return fail(Errc::refused, "the configuration was changed in the meantime", {},
                "review it and try again: duet config show");
  }
  auto edited = changed_by(request, base.config, base.unconfirmed);
  if (!edited && edited.error().code == Errc::unchanged) {  // it may ask for good for what is only on trial
    if (const auto fallback = fallback_after(request); fallback && *fallback != base.unconfirmed->before)
      return base.config;
  }
  if (auto obstacle = edited ? running_obstacle(*edited) : std::nullopt) return std::unexpected{std::move(*obstacle)};
  return edited;
}

/// A rollback takes back only what is on trial: another change may be another administrator's work.
std::optional<ClusterConfig> ConfigReplicator::fallback_after(const AdminRequest& request) const {
  const auto& trial = config_.entry().unconfirmed;
  if (!trial || request.confirm_within || request.verdict != Verdict::none) return std::nullopt;
  return duet::fallback_after(trial->before, config_.committed(), std::get<std::vector<ConfigEdit>>(request.body));
}

void ConfigReplicator::apply(StateWriter& writer, NodeId origin, const Propose& proposal) {
  const bool own = origin == self();
  if (state_.prepared) {
    if (own) requests_.defer(proposal.request);
    if (own) overrides_.defer(proposal.request);
    return;
  }
  auto edited = edited_by(proposal.body);
  if (!edited) {
    if (own) finish(proposal.request, {edited.error(), config_.entry().position, {}, {}});
    return;
  }
  PreparedEntry prepared{config_.chain().next(std::move(*edited), proposal.body, fallback_after(proposal.body)),
                         origin,
                         proposal.request,
                         {}};
  step_.trace(TraceKind::commit_propose, {{"epoch", std::to_string(prepared.entry.position.epoch)},
                                          {"index", std::to_string(prepared.entry.position.index)},
                                          {"hash", prepared.entry.hash},
                                          {"request", std::to_string(proposal.request)}});
  tail_.proposed(prepared.entry.hash);
  writer.prepare(std::move(prepared));
  if (own) requests_.accept(proposal.request);
  if (own) overrides_.accept(proposal.request);
}

void ConfigReplicator::finish(std::uint64_t request, const AdminReply& reply) {
  requests_.finish(request, reply);
  overrides_.finish(request, reply.error);
}

void ConfigReplicator::poll() {
  if (!state_.prepared || channel_.receives_snapshot() || writes_.lacks_committed_entry()) return;
  if (tail_.retry() && now() < tail_.retry()->at) return step_.wake_at(tail_.retry()->at);
  const ConfigEntry& entry = state_.prepared->entry;
  if (tail_.needs_write(entry.hash)) write_prepared();
  const bool settled = tail_.is_settled(entry.hash) || mutant::active("M08");
  if (settled && reported_ != entry.hash && channel_.send(Prepared{entry.position, entry.hash, tail_.error()})) {
    reported_ = entry.hash;
  }
}

void ConfigReplicator::write_prepared() {
  const ConfigEntry& entry = state_.prepared->entry;
  const auto done = [this, write = tail_.begin_write(entry.hash)](bool ok, const std::string& error) {
    if (ok) return tail_.write_done(write);
    const bool logged = tail_.retry().has_value();
    tail_.write_failed(write, {now() + write_retry, error});
    if (logged || !tail_.retry()) return;
    step_.log(Level::error, "cannot write a change to disk, retrying: " + error);
    step_.status_changed();
  };
  writes_.write_once({StoreEntry{entry}}, done);
}

void ConfigReplicator::apply(StateWriter& writer, NodeId sender, const Prepared& prepared) {
  if (prepared.removed) return requests_.entry_removed(sender, prepared.hash);
  if (!state_.prepared || state_.prepared->entry.hash != prepared.hash) return;
  if (!prepared.error.empty()) {
    return withdraw_prepared(writer, formatted("{} could not store it: {}", name_of(sender), prepared.error));
  }
  writer.acknowledge_prepared(sender);
}

void ConfigReplicator::try_commit(StateWriter& writer) {
  if (!state_.prepared || state_.prepared->acked.empty() || config_.commit_obstacle()) return;
  const auto required = required_nodes();
  const auto has_it = [this](NodeId node) { return std::ranges::contains(state_.prepared->acked, node); };
  if (!required.empty() && std::ranges::all_of(required, has_it)) commit_prepared(writer);
}

void ConfigReplicator::commit_prepared(StateWriter& writer) {
  const std::vector<NodeId> required = required_nodes();
  const PreparedEntry prepared = writer.take_prepared();
  if (!config_.chain().follows(prepared.entry)) {
    return step_.log(Level::error, "a prepared configuration does not follow the committed one; it is dropped");
  }
  const ClusterConfig before = config_.committed();
  config_.chain().commit(prepared.entry);
  // A restart finds an entry that is on both disks, so its answer need not wait for the commit marker. An entry that is
  // only here must: a joiner that was cut off may hold another one for the same position (S3c). Overrides need not,
  // because they stay on the disk until the marker is there.
  const auto acknowledge = acknowledgement(prepared, required);
  const bool waits =
      requests_.contains(prepared.request) && state_.solo && required.size() == 1 && !mutant::active("PM10");
  // Nothing is prepared before the marker is durable: of two entries without one, a restart would find only the first.
  std::vector<StoreRecord> records;
  if (!tail_.is_stored(prepared.entry.hash)) records.emplace_back(StoreEntry{prepared.entry});  // not required here
  records.emplace_back(StoreCommitted{prepared.entry.position});
  writes_.enqueue_committed(std::move(records), waits ? acknowledge : nullptr);
  follow_chain(writer);
  writer.look_after_maintenance(before, config_.committed());
  writer.note_changed_resources(before, config_.committed());
  report_failures_again(before);
  for (const Primitive& was : before.primitives) {  // a misconfigured one may be deleted with its failed stop
    if (!state_.resources.contains(was.id)) failed_stops_.set(was.id, false);
  }
  observers_.notify(&Observer::on_config_changed);
  const EventFacts facts{.action = EventAction::commit,
                         .result = EventResult::ok,
                         .detail = hide_webhook_paths(prepared.entry.command),
                         .commit = prepared.entry.position.index,
                         .author = prepared.entry.author};
  step_.log(Level::info, formatted("commit {}: ", facts.commit),
            PublicText{config_.committed()}.command_sentence(facts.detail));
  events_.record_trigger({.kind = EventKind::configuration, .node = prepared.origin}, facts,
                         affected_primitives(before, config_.committed()));
  if (!waits) acknowledge();
}

/// The function answers whoever asked on this node, if it still waits then.
std::function<void()> ConfigReplicator::acknowledgement(const PreparedEntry& prepared,
                                                        const std::vector<NodeId>& required) {
  if (prepared.origin != self()) return [] {};
  std::string nodes;
  for (const NodeId node : required) nodes += (nodes.empty() ? "" : ",") + std::to_string(node.get());
  const TraceText text{{"epoch", std::to_string(prepared.entry.position.epoch)},
                       {"index", std::to_string(prepared.entry.position.index)},
                       {"hash", prepared.entry.hash},
                       {"request", std::to_string(prepared.request)},
                       {"required", nodes},
                       {"mode", state_.solo ? "solo" : "joined"}};
  AdminReply reply;
  reply.position = prepared.entry.position;
  if (state_.solo)
    reply.notes.emplace_back("saved on this node only; the other node will receive the change when it rejoins");
  return [this, request = prepared.request, text, reply] {
    if (!requests_.contains(request) && !overrides_.is_proposal(request)) return;
    step_.trace(TraceKind::commit_ack, text);
    finish(request, reply);
  };
}

void ConfigReplicator::follow_chain(StateWriter& writer) {
  config_.refresh();
  writer.sync_with_config(config_.effective());
  writer.forget_deleted_devices(config_.committed());
}

/// A failure is reported only once, and one that was ignored may require a recovery from now on.
void ConfigReplicator::report_failures_again(const ClusterConfig& before) {
  const bool defaults_changed = before.operation_defaults != config_.committed().operation_defaults;
  for (const Primitive& primitive : config_.committed().primitives) {
    const Primitive* was = before.primitive(primitive.id);
    if (was == nullptr) continue;
    if (was->operations != primitive.operations || defaults_changed) executor_.tell_again(primitive.id);
  }
}

void ConfigReplicator::withdraw_prepared(StateWriter& writer, const std::string& why) {
  const PreparedEntry prepared = writer.take_prepared();
  tail_.withdrawn(prepared.entry.hash);
  reported_.clear();
  // Tried once: a late attempt would remove what was prepared after it. The next entry of this position replaces it.
  const Prepared removed{prepared.entry.position, prepared.entry.hash, {}, true};
  writes_.write_once({StoreAbandon{config_.entry().position}}, [this, removed](bool ok, const std::string& /*error*/) {
    if (ok || !tail_.was_written(removed.hash)) channel_.send(removed);
  });
  if (prepared.origin != self()) return;
  RequestTable::Withdrawn withdrawn{removed.hash,
                                    {Errc::storage, "the change was not stored, nothing was changed", why,
                                     "free disk space on that node, then repeat the command"},
                                    {}};
  overrides_.finish(prepared.request, withdrawn.error);
  // What a solo epoch has overtaken cannot come back. A joiner that was lost during that epoch may have the entry.
  for (const auto& [id, node] : state_.nodes) {
    if (node.membership != Membership::absent || !state_.solo || !node.evidence) withdrawn.holders.insert(id);
  }
  requests_.await_removal(prepared.request, std::move(withdrawn));
}

std::vector<StoreRecord> ConfigReplicator::adopt(const Snapshot& snapshot) {
  // The prepared entry may have been acknowledged, so it must not be on only one disk even for a moment (S3a).
  const auto& prepared = snapshot.state.prepared;
  const bool keeps = prepared && tail_.is_stored(prepared->entry.hash) && config_.is_usable() &&
                     config_.chain().follows(prepared->entry);
  if (!keeps) tail_.abandoned();
  std::vector<StoreRecord> records =
      config_.chain().adopt(snapshot.entries, snapshot.solo_base, keeps ? Tail::keep : Tail::abandon);
  // What was salvaged from a corrupt store may name another epoch.
  if (!config_.is_usable()) records.emplace_back(config_.chain().solo_base_record());
  return records;
}

void ConfigReplicator::state_replaced(StateWriter& writer) {
  tail_.begin_anew();
  follow_chain(writer);
  observers_.notify(&Observer::on_config_changed);
  executor_.void_unbegun(false, "requested before this node joined");
}

std::optional<std::string> ConfigReplicator::warning() const {
  if (!state_.prepared || !tail_.retry()) return std::nullopt;
  return formatted(
      "{} cannot store commit {} ({}): no change is possible until it can; free disk space there, the write is retried "
      "every second",
      step_.identity().name, state_.prepared->entry.position.index, tail_.retry()->error);
}

}  // namespace duet::node
