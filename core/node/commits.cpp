// SPDX-License-Identifier: Apache-2.0
// Configuration commits: proposed, prepared on every required node, committed, acknowledged (protocol.md 5).
#include <fmt/core.h>

#include <algorithm>

#include "core/admin/admin.hpp"
#include "core/base/mutant.hpp"
#include "core/node/impl.hpp"
#include "core/policy/failure.hpp"
#include "core/replica/membership.hpp"

namespace duet {

namespace {

/// The error of the Prepared by which a node tells that a withdrawn entry is not on its disk.
constexpr const char* struck_off = "it is struck off";

}  // namespace

/// nullopt: a commit is possible. Decided from the shared state alone, so both nodes agree.
std::optional<Error> NodeCore::Impl::commit_obstacle() const {
  if (state_.fork) return Error{Errc::refused, "the configuration has forked", *state_.fork, "duet why health"};
  if (!damaged_.empty()) {
    return Error{Errc::storage, "the configuration of this node is not usable", damaged_, "start the other node"};
  }
  const bool somebody = !state_.joined().empty();
  for (const auto& [id, node] : state_.nodes) {
    if (node.membership == Membership::joined || (state_.solo && somebody)) continue;
    if (mutant::active("M10")) continue;
    const std::string name = effective_.node_name(id);
    if (node.membership == Membership::present) {
      return Error{Errc::busy, fmt::format("{} is still joining", name), node.why, "try again in a moment"};
    }
    return Error{Errc::no_quorum, fmt::format("{} is unreachable and not confirmed to be off", name),
                 "a change saved on one node only could be lost or conflict with a change on the other",
                 fmt::format("restore fencing, or if {} is really off: duet stonith confirm {}", name, name)};
  }
  return std::nullopt;
}

std::vector<NodeId> NodeCore::Impl::required_nodes() const {
  if (mutant::active("M09")) return {identity_.id};
  std::vector<NodeId> required = state_.joined();
  if (!state_.prepared) return required;
  for (const auto& [id, node] : state_.nodes) {
    if (node.membership != Membership::present) continue;
    // Who tells the administrator that it is done has it on its own disk too, also while it is still joining. And who
    // is in a ledger as a member may be the one that goes on alone: nothing is acknowledged without it (S3b).
    if (id == state_.prepared->origin || node.in_ledger) required.push_back(id);
  }
  return required;
}

void NodeCore::Impl::apply(NodeId sender, const Propose& body, const StreamMessage&) {
  if (const auto* action = std::get_if<ClusterAction>(&body.body.body)) {
    apply_action(sender, body, *action);
  } else {
    prepare(sender, body);
  }
}

void NodeCore::Impl::prepare(NodeId origin, const Propose& body) {
  const bool mine = origin == identity_.id;
  const auto refuse = [&](Error error) {
    if (mine) answer_request(origin, body.request, AdminReply{std::move(error), chain_.committed().position, {}, {}});
  };
  if (state_.prepared) {  // the other node was quicker: proposed again when its commit is through
    const auto client = clients_.find(body.request);
    if (!mine || client == clients_.end()) return;
    client->second.in_flight = false;
    if (client->second.client == 0) {  // overrides: which of them fit is looked at anew then
      clients_.erase(client);
      overrides_in_flight_ = 0;
    }
    return;
  }
  if (auto obstacle = commit_obstacle(); obstacle) return refuse(std::move(*obstacle));
  const ConfigEntry& base = chain_.committed();
  if (body.body.based_on && *body.body.based_on != base.position) {
    return refuse({Errc::refused,
                   "the configuration was changed in the meantime",
                   {},
                   "review it and try again: duet config show"});
  }
  auto edited = changed_by(body.body, base.config, base.unconfirmed);
  if (!edited) return refuse(edited.error());
  if (auto obstacle = running_obstacle(*edited); obstacle) return refuse(std::move(*obstacle));
  PreparedEntry prepared;
  prepared.entry = chain_.next(std::move(*edited), body.body);
  prepared.origin = origin;
  prepared.request = body.request;
  trace(TraceKind::commit_propose, {{"epoch", std::to_string(prepared.entry.position.epoch)},
                                    {"index", std::to_string(prepared.entry.position.index)},
                                    {"hash", prepared.entry.hash},
                                    {"request", std::to_string(body.request)}});
  tail_.proposed(prepared.entry.hash);
  state_.prepared = std::move(prepared);
  if (const auto client = clients_.find(body.request); mine && client != clients_.end()) client->second.accepted = true;
}

void NodeCore::Impl::maintain_commit() {
  if (!state_.prepared || syncing_ || chain_writes_owed_ > 0) return;
  if (tail_.retry() && now_ < tail_.retry()->at) return wake_at(tail_.retry()->at);
  const ConfigEntry& entry = state_.prepared->entry;
  if (tail_.needs_write(entry.hash)) persist_prepared();
  const bool settled = tail_.is_settled(entry.hash) || mutant::active("M08");
  if (settled && prepared_said_ != entry.hash && send(Prepared{entry.position, entry.hash, tail_.error()})) {
    prepared_said_ = entry.hash;
  }
}

void NodeCore::Impl::persist_prepared() {
  const ConfigEntry& entry = state_.prepared->entry;
  persist({StoreEntry{entry}}, [this, write = tail_.begin_write(entry.hash)](bool ok, const std::string& error) {
    if (ok) return tail_.write_done(write);
    const bool told = tail_.retry().has_value();
    tail_.write_failed(write, {now_ + write_retry, error});
    if (told || !tail_.retry()) return;
    log(Level::error, "cannot write a change to disk, retrying: " + error);
    ++generation_;
  });
}

void NodeCore::Impl::apply(NodeId sender, const Prepared& body, const StreamMessage&) {
  if (body.error == struck_off) return note_struck_off(sender, body.hash);
  if (!state_.prepared || state_.prepared->entry.hash != body.hash) return;
  if (!body.error.empty()) {
    withdraw_prepared(fmt::format("{} could not store it: {}", name_of(sender), body.error));
    return;
  }
  auto& acked = state_.prepared->acked;
  if (std::find(acked.begin(), acked.end(), sender) == acked.end()) acked.push_back(sender);
}

/// Runs after every applied message, so that both nodes commit at the same place of the stream.
void NodeCore::Impl::try_commit() {
  if (!state_.prepared || state_.prepared->acked.empty()) return;
  if (commit_obstacle()) return;
  const auto& acked = state_.prepared->acked;
  const auto required = required_nodes();
  const bool all = !required.empty() && std::all_of(required.begin(), required.end(), [&](NodeId node) {
    return std::find(acked.begin(), acked.end(), node) != acked.end();
  });
  if (all) commit_prepared();
}

void NodeCore::Impl::commit_prepared() {
  const std::vector<NodeId> required = required_nodes();
  const PreparedEntry prepared = std::move(*state_.prepared);
  state_.prepared.reset();
  plan_dirty_ = true;
  if (!chain_.follows(prepared.entry)) {
    log(Level::error, "a prepared configuration does not follow the committed one; it is dropped");
    return;
  }
  const ClusterConfig before = chain_.committed().config;
  chain_.commit(prepared.entry);
  // What is on both disks is found there by whoever starts again (prepared_tail): its answer need not wait for the
  // marker. What is here alone must: a joiner that was cut off may hold another entry for the same place (S3c).
  const auto acknowledge = acknowledgement(prepared, required);
  const auto client = clients_.find(prepared.request);
  const bool asked = client != clients_.end() && client->second.client != 0;  // overrides stay on the disk until then
  const bool waits = asked && state_.solo && required.size() == 1 && !mutant::active("PM10");
  // Nothing is prepared before the marker is there: of two entries without one a restart would find only the first.
  std::vector<StoreRecord> records;
  if (!tail_.is_stored(prepared.entry.hash)) records.emplace_back(StoreEntry{prepared.entry});  // not required here
  records.emplace_back(StoreCommitted{prepared.entry.position});
  owe_chain(std::move(records), waits ? acknowledge : nullptr);
  refresh_effective();
  sync_with_config(state_, effective_);
  look_after_maintenance(state_, before, chain_.committed().config);
  note_changed_parameters(before);
  for (const Primitive& was : before.primitives) {  // a misconfigured one may be deleted with its failed stop
    if (!state_.resources.contains(was.id)) note_stop_failed(was.id, false);
  }
  configuration_changed();
  const EventFacts facts{.action = EventAction::commit,
                         .result = EventResult::ok,
                         .detail = prepared.entry.command,
                         .commit = prepared.entry.position.index,
                         .author = prepared.entry.author};
  log(Level::info, event_text(facts));
  tell_turn({.kind = EventKind::configuration, .node = prepared.origin}, facts);
  if (!waits) acknowledge();
}

/// Tells whoever has asked here, and still waits then, that it is done.
std::function<void()> NodeCore::Impl::acknowledgement(const PreparedEntry& prepared,
                                                      const std::vector<NodeId>& required) {
  if (prepared.origin != identity_.id) return [] {};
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
    if (!clients_.contains(request)) return;
    trace(TraceKind::commit_ack, text);
    answer_request(identity_.id, request, reply);
  };
}

/// A resource runs with what its start was given; duet-execd stops it with that, too. So it is restarted. Nodes that
/// are away tell by the probes of their join what they still run with.
void NodeCore::Impl::note_changed_parameters(const ClusterConfig& before) {
  const bool defaults_changed = before.operation_defaults != chain_.committed().config.operation_defaults;
  for (const Primitive& now : chain_.committed().config.primitives) {
    const Primitive* was = before.primitive(now.id);
    const auto resource = state_.resources.find(now.id);
    if (resource == state_.resources.end()) continue;
    const bool changed = was == nullptr || was->agent != now.agent || was->parameters != now.parameters;
    if (changed && !state_.first_release_rules) resource->second.unproven = true;
    if (was == nullptr) continue;
    if (changed) forget_changed(resource->second);
    // Another service under the old name: nobody has looked whether that one runs (S10).
    if (was->agent != now.agent) {
      for (auto& [node, place] : resource->second.on) place.probed = false;
    }
    // A failure that was ignored up to now is told once only, and may ask for something from now on.
    if (was->operations != now.operations || defaults_changed) executor_.tell_again(now.id);
  }
}

void NodeCore::Impl::withdraw_prepared(const std::string& error) {
  const PreparedEntry prepared = std::move(*state_.prepared);
  state_.prepared.reset();
  tail_.withdrawn(prepared.entry.hash);
  prepared_said_.clear();
  // Tried once: a late one would take away what was prepared after it. The next entry of this place replaces it anyway.
  const Prepared gone{prepared.entry.position, prepared.entry.hash, struck_off};
  persist({StoreAbandon{chain_.link().position}}, [this, gone](bool ok, const std::string&) {
    if (ok || !tail_.was_written(gone.hash)) send(gone);
  });
  const auto client = clients_.find(prepared.request);
  if (prepared.origin != identity_.id || client == clients_.end()) return;
  Withdrawn withdrawn{gone.hash,
                      {Errc::storage, "the change was not stored, nothing was changed", error,
                       "free disk space on that node, then repeat the command"},
                      {}};
  if (client->second.client == 0) return answer_request(identity_.id, prepared.request, {withdrawn.error, {}, {}, {}});
  // What a solo epoch has overtaken does not come back. A joiner that was lost amid that epoch may have it.
  for (const auto& [id, node] : state_.nodes) {
    if (node.membership != Membership::absent || !state_.solo || !node.evidence) withdrawn.holders.insert(id);
  }
  client->second.withdrawn = std::move(withdrawn);
}

/// "Nothing was changed" is true when no disk has it: after a power cut it would be found there, and committed (S21).
/// If that is not known in time the answer is "unknown".
void NodeCore::Impl::note_struck_off(NodeId node, const std::string& hash) {
  for (auto& [request, client] : clients_) {
    if (!client.withdrawn || client.withdrawn->hash != hash) continue;
    client.withdrawn->holders.erase(node);
    if (client.withdrawn->holders.empty())
      return answer_request(identity_.id, request, {client.withdrawn->error, {}, {}, {}});
  }
}

void NodeCore::Impl::refresh_effective() {
  effective_ = chain_.committed().config;
  if (!identity_.cluster_name.empty()) effective_.name = identity_.cluster_name;  // corosync.conf may have been renamed
  for (const AdminRequest& request : overrides_) {
    const auto* edits = std::get_if<std::vector<ConfigEdit>>(&request.body);
    if (edits == nullptr) continue;
    if (auto edited = apply_edits(effective_, *edits, true); edited) effective_ = std::move(*edited);
  }
  options_ = cluster_options(effective_);
  plan_dirty_ = true;
  ++generation_;
}

void NodeCore::Impl::configuration_changed() {
  // Decided by the one before (S9). It may be maintenance that has begun.
  executor_.void_unbegun(false, "the configuration was changed before it could begin");
  for (auto item = known_agents_.begin(); item != known_agents_.end();) {
    if (effective_.primitive(item->first) == nullptr) {
      execute(ForgetResource{item->first, item->second});
      std::erase_if(story_.orders, [&](const auto& order) { return order.first.first == item->first; });
      item = known_agents_.erase(item);
    } else {
      ++item;
    }
  }
  for (const Primitive& primitive : effective_.primitives)
    known_agents_.insert_or_assign(primitive.id, primitive.agent);
  std::erase_if(orphans_, [this](const ObjectId& id) { return known_agents_.contains(id); });  // a probe finds it
  drop_devices();
  follow_devices();
  fencer_.retry_now(now_);
}

}  // namespace duet
