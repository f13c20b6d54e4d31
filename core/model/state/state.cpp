// SPDX-License-Identifier: Apache-2.0
// Look-ups in the shared state, and its digest.
#include "core/model/state/state.hpp"

#include <algorithm>

#include "core/model/text.hpp"

namespace duet {

namespace {

template <class Enum>
void add_enum(QuickDigest& digest, Enum value) {
  digest.add(static_cast<std::uint64_t>(value));
}

void add(QuickDigest& digest, const OpId& id) {
  digest.add(id.epoch);
  digest.add(id.sequence);
  digest.add(id.giver.get());
}

void add(QuickDigest& digest, const Evidence& evidence) {
  add_enum(digest, evidence.kind);
  digest.add(evidence.node.get());
  digest.add(evidence.boot.get());
  digest.add(evidence.id);
  digest.add(evidence.left_running.size());
  for (const ObjectId& resource : evidence.left_running) digest.add(resource);
}

void add(QuickDigest& digest, const FailureRecord& failure) {
  add_enum(digest, failure.action);
  digest.add(static_cast<std::uint64_t>(failure.interval.count()));
  digest.add(static_cast<std::uint64_t>(failure.count));
  add_enum(digest, failure.last.status);
  digest.add(static_cast<std::uint64_t>(failure.last.exit_code));
}

void add(QuickDigest& digest, const ResourceOnNode& place) {
  add_enum(digest, place.activity);
  digest.add(std::uint64_t{place.probed});
  digest.add(std::uint64_t{place.pending.has_value()});
  if (place.pending) {
    add(digest, place.pending->id);
    add_enum(digest, place.pending->action);
  }
  add(digest, place.highest_op);
  digest.add(std::uint64_t{place.may_run.has_value()});
  if (place.may_run) {
    digest.add(place.may_run->boot.get());
    add(digest, place.may_run->since);
  }
  digest.add(std::uint64_t{place.stop_failed});
  digest.add(std::uint64_t{place.hard_ban});
  digest.add(std::uint64_t{place.needs_stop});
  digest.add(place.failures.size());
  for (const FailureRecord& failure : place.failures) add(digest, failure);
}

void add(QuickDigest& digest, const ResourceState& resource) {
  digest.add(resource.on.size());
  for (const auto& [node, place] : resource.on) {
    digest.add(node.get());
    add(digest, place);
  }
  digest.add(std::uint64_t{resource.fatal});
  digest.add(resource.preferred ? resource.preferred->get() : std::uint64_t{0});
  digest.add(resource.last_node ? resource.last_node->get() : std::uint64_t{0});
}

void add(QuickDigest& digest, const NodeList& nodes) {
  digest.add(nodes.size());
  for (const NodeId node : nodes) digest.add(node.get());
}

void add_roles(QuickDigest& digest, const ResourceState& resource) {
  for (const auto& [node, place] : resource.on) {
    add_enum(digest, place.promotion);
    digest.add(std::uint64_t{place.may_be_promoted});
    add_enum(digest, place.departure);
  }
  digest.add(resource.last_promoted.value_or(NodeId{}).get());
  if (resource.successor) digest.add(resource.successor->get());
  if (!resource.change) return;
  const RoleStep& step = resource.change->step;
  add(digest, step.lists.active);
  add(digest, step.lists.promoted);
  for (const NodeList& nodes : step.lists.phases) add(digest, nodes);
  add_enum(digest, step.phase);
  add_enum(digest, step.stage);
  add(digest, resource.change->ordered);
}

/// A stamp identifies its write.
void add(QuickDigest& digest, const AttributeState& attribute) {
  digest.add(attribute.newest.key.name);
  digest.add(attribute.newest.stamp.clock);
  digest.add(attribute.newest.stamp.writer.get());
  digest.add(attribute.in_force.value_or(""));
}

void add_later_fields(QuickDigest& digest, const ResourceState& resource) {
  for (const auto& [node, place] : resource.on) {
    digest.add(std::uint64_t{place.unavailable.has_value()});
    digest.add(std::uint64_t{place.caused_fencing});
    digest.add(place.quick_failures);
    if (place.transit != Transit::none) add_enum(digest, place.transit);
    if (place.reload_refused) add_enum(digest, Action::reload);
    if (place.unanswered_starts != 0) digest.add(place.unanswered_starts);
    if (place.inconclusive_probes != 0) digest.add(place.inconclusive_probes);
    if (place.retries != 0) digest.add(place.retries);
    if (place.failback_due) add_enum(digest, Action::start);
    if (place.took_over) add_enum(digest, Action::migrate_from);
    if (place.outdated_parameters != 0) digest.add(place.outdated_parameters);
  }
  digest.add(std::uint64_t{resource.unproven});
  if (resource.cloned) add_roles(digest, resource);
}

// `in_corosync` and `why` are for people only; they are left out, as every other display field.
void add(QuickDigest& digest, const NodeState& node) {
  add_enum(digest, node.membership);
  digest.add(node.incarnation.boot.get());
  digest.add(node.incarnation.start);
  digest.add(std::uint64_t{node.unclean});
  digest.add(std::uint64_t{node.leaving});
  digest.add(std::uint64_t{node.reported});
  digest.add(node.joined_at);
  digest.add(std::uint64_t{node.in_ledger});
  digest.add(node.join_acks.size());
  for (const NodeId acked : node.join_acks) digest.add(acked.get());
  digest.add(std::uint64_t{node.evidence.has_value()});
  if (node.evidence) add(digest, *node.evidence);
}

void add(QuickDigest& digest, const FenceEvent& event) {
  digest.add(event.id);
  digest.add(event.target.get());
  digest.add(event.by.get());
  digest.add(event.boot.get());
  add_enum(digest, event.cause);
  add_enum(digest, event.action);
  add_enum(digest, event.outcome);
  digest.add(event.attempts);
}

void add(QuickDigest& digest, const PreparedEntry& prepared) {
  digest.add(prepared.entry.position.epoch);
  digest.add(prepared.entry.position.index);
  digest.add(prepared.entry.hash);
  digest.add(prepared.origin.get());
  digest.add(prepared.request);
  digest.add(prepared.acked.size());
  for (const NodeId node : prepared.acked) digest.add(node.get());
}

void add(QuickDigest& digest, const DeviceState& device) {
  digest.add(std::uint64_t{device.verified});
  digest.add(device.seen.size());
  for (const auto& [node, seen] : device.seen) {
    digest.add(node.get());
    digest.add(std::uint64_t{seen.healthy});
    digest.add(seen.fingerprint);
    digest.add(std::uint64_t{seen.listed.has_value()});
    for (const NodeId listed : seen.listed.value_or(std::vector<NodeId>{})) digest.add(listed.get());
  }
}

}  // namespace

std::int32_t ResourceOnNode::fail_count() const {
  std::int64_t sum = 0;
  for (const FailureRecord& failure : failures) sum += failure.count;
  return static_cast<std::int32_t>(std::min<std::int64_t>(sum, Score::infinite));
}

void ResourceState::forget_failures(NodeId node) {
  constexpr std::int32_t not_configured = 6;
  ResourceOnNode& there = on[node];
  const bool banned_all = std::any_of(there.failures.begin(), there.failures.end(), [](const FailureRecord& failure) {
    return failure.last.exit_code == not_configured;
  });
  if (banned_all) fatal = false;
  there.failures.clear();
  there.hard_ban = false;
  there.forget_failed_starts();
}

void ResourceState::forget_boot(NodeId node, bool ends_takeover) {
  forget_failures(node);
  note_departure(node);
  if (last_promoted == node) last_promoted.reset();
  if (successor == node) successor.reset();
  ResourceOnNode after;
  after.departure = on[node].departure;
  after.activity = Activity::stopped;
  after.caused_fencing = on[node].caused_fencing;
  on[node] = std::move(after);
  if (!ends_takeover) return;
  for (auto& [id, place] : on) place.took_over = false;
}

bool ResourceState::is_taken_over() const {
  return std::ranges::any_of(on, [](const auto& place) { return place.second.took_over; });
}

void ResourceState::settle_takeover() {
  const auto is_down = [](const auto& place) { return place.second.probed && !place.second.may_run; };
  if (!is_taken_over() || std::ranges::none_of(on, is_down)) return;
  for (auto& [id, place] : on) {
    place.took_over = false;
    if (place.activity == Activity::running) last_node = id;  // the other copy may have been the last to report
  }
}

void ResourceState::note_departure(NodeId node) {
  ResourceOnNode& there = on[node];
  if (!cloned || (there.activity != Activity::running && there.activity != Activity::failed)) return;
  there.departure = there.promotion == Promotion::none ? Departure::active : Departure::promoted;
}

void ResourceState::note_step(NodeId node, const RoleStep& step) {
  if (!change || change->step != step) change = RoleChange{step, {}};
  NodeList& ordered = change->ordered;
  if (!std::ranges::binary_search(ordered, node)) ordered.insert(std::ranges::lower_bound(ordered, node), node);
}

void ResourceState::end_change(const RoleChangeEnd& end) {
  change.reset();
  for (auto& [node, place] : on) {
    if (std::ranges::contains(end.reported, node)) place.departure = Departure::none;
  }
}

const NodeState& ClusterState::node(NodeId id) const {
  static const NodeState unknown;
  const auto found = nodes.find(id);
  return found == nodes.end() ? unknown : found->second;
}

const ResourceOnNode* ClusterState::find(std::string_view resource, NodeId node) const {
  const auto entry = resources.find(ObjectId{resource});
  if (entry == resources.end()) return nullptr;
  const auto place = entry->second.on.find(node);
  return place == entry->second.on.end() ? nullptr : &place->second;
}

std::vector<NodeId> ClusterState::joined() const {
  std::vector<NodeId> result;
  for (const auto& [id, node] : nodes) {
    if (node.membership == Membership::joined) result.push_back(id);
  }
  return result;
}

std::optional<NodeId> ClusterState::coordinator() const {
  std::optional<NodeId> oldest;
  std::uint64_t oldest_join = 0;
  for (const auto& [id, node] : nodes) {
    if (node.membership != Membership::joined) continue;
    if (oldest && oldest_join <= node.joined_at) continue;
    oldest = id;
    oldest_join = node.joined_at;
  }
  return oldest;
}

std::uint64_t ClusterState::digest() const {
  QuickDigest result;
  result.add(stream_epoch);
  result.add(join_counter);
  result.add(std::uint64_t{solo});
  result.add(nodes.size());
  for (const auto& [id, node] : nodes) {
    result.add(id.get());
    add(result, node);
    result.add(std::uint64_t{node.awaits_unfencing});
    for (const Impairment& one : node.fitness.impairments) {
      if (!one.imminent) result.add(static_cast<std::uint64_t>(one.ability));
    }
    if (node.provisional_standby) result.add(Fitness::abilities + std::uint64_t{*node.provisional_standby});
    if (node.fitness.dlm) result.add(Fitness::abilities + 2 + std::uint64_t{node.fitness.dlm->preferred});
  }
  result.add(resources.size());
  for (const auto& [id, resource] : resources) {
    result.add(id);
    add(result, resource);
    add_later_fields(result, resource);
  }
  result.add(fencing.size());
  for (const FenceEvent& event : fencing) add(result, event);
  result.add(devices.size());
  for (const auto& [id, device] : devices) {
    result.add(id);
    add(result, device);
  }
  result.add(std::uint64_t{prepared.has_value()});
  if (prepared) add(result, *prepared);
  result.add(std::uint64_t{fork.has_value()});
  if (fork) result.add(*fork);
  for (const auto& [key, attribute] : attributes) add(result, attribute);
  return result.value();
}

}  // namespace duet
