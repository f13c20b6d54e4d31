// SPDX-License-Identifier: Apache-2.0
// Shared state, message by message. Keys of maps become a field of their element; elements are strictly ascending.
#include "core/codec/state_wire.hpp"

#include "core/base/limits.hpp"
#include "core/codec/enums.hpp"
#include "core/codec/facts_in_text.hpp"
#include "core/codec/roles_wire.hpp"

namespace duet::v1 {

namespace {

void put(PendingOp& wire, const duet::PendingOp& value) {
  put(*wire.mutable_id(), value.id);
  wire.set_action(to_wire(value.action));
  wire.set_why(display_text(value.why, limits::text_length));
}

void take(Check& check, const PendingOp& wire, duet::PendingOp& value) {
  take_valid_op(check, "id", wire.id(), value.id);
  take_enum(check, "action", wire.action(), value.action);
  check.text("why", wire.why(), limits::text_length, value.why);
}

void put(ResourceOnNode& wire, const duet::ResourceOnNode& value) {
  wire.set_activity(to_wire(value.activity));
  wire.set_probed(value.probed);
  if (value.pending) put(*wire.mutable_pending(), *value.pending);
  put(*wire.mutable_highest_op(), value.highest_op);
  if (value.may_run) {
    MayRun& may_run = *wire.mutable_may_run();
    may_run.set_boot(value.may_run->boot.get());
    put(*may_run.mutable_since(), value.may_run->since);
  }
  wire.set_stop_failed(value.stop_failed);
  wire.set_hard_ban(value.hard_ban);
  wire.set_needs_stop(value.needs_stop);
  put_list(*wire.mutable_failures(), value.failures);
  if (value.unavailable) put(*wire.mutable_unavailable(), *value.unavailable);
  wire.set_caused_fencing(value.caused_fencing);
  wire.set_quick_failures(value.quick_failures);
  wire.set_promotion(static_cast<std::uint32_t>(value.promotion));
  wire.set_may_be_promoted(value.may_be_promoted);
  wire.set_departure(static_cast<std::uint32_t>(value.departure));
  wire.set_transit(static_cast<std::uint32_t>(value.transit));
  wire.set_reload_refused(value.reload_refused);
  wire.set_unanswered_starts(value.unanswered_starts);
  wire.set_inconclusive_probes(value.inconclusive_probes);
  wire.set_retries(value.retries);
  wire.set_failback_due(value.failback_due);
  wire.set_outdated_parameters(value.outdated_parameters);
}

void take(Check& check, const ResourceOnNode& wire, duet::ResourceOnNode& value) {
  take_enum(check, "activity", wire.activity(), value.activity);
  value.probed = wire.probed();
  if (wire.has_pending()) {
    const Check::Scope scope{check, "pending"};
    take(check, wire.pending(), value.pending.emplace());
  }
  take_part(check, "highest_op", wire.highest_op(), value.highest_op);
  if (wire.has_may_run()) {
    const Check::Scope scope{check, "may_run"};
    duet::MayRun& may_run = value.may_run.emplace();
    check.boot("boot", wire.may_run().boot(), may_run.boot);
    take_part(check, "since", wire.may_run().since(), may_run.since);
  }
  value.stop_failed = wire.stop_failed();
  value.hard_ban = wire.hard_ban();
  value.needs_stop = wire.needs_stop();
  take_list(check, "failures", wire.failures(), limits::failure_history, value.failures);
  if (wire.has_unavailable()) take_part(check, "unavailable", wire.unavailable(), value.unavailable.emplace());
  value.caused_fencing = wire.caused_fencing();
  value.quick_failures = wire.quick_failures();
  take_choice(check, "promotion", wire.promotion(), Promotion::failed, value.promotion);
  value.may_be_promoted = wire.may_be_promoted();
  take_choice(check, "departure", wire.departure(), Departure::promoted, value.departure);
  take_choice(check, "transit", wire.transit(), Transit::arrived, value.transit);
  value.reload_refused = wire.reload_refused();
  value.unanswered_starts = wire.unanswered_starts();
  value.inconclusive_probes = wire.inconclusive_probes();
  value.retries = wire.retries();
  value.failback_due = wire.failback_due();
  value.outdated_parameters = wire.outdated_parameters();
}

void put(ResourceState& wire, const duet::ResourceState& value) {
  for (const auto& [node, on] : value.on) {
    ResourceOnNode& element = *wire.add_on();
    element.set_node(node.get());
    put(element, on);
  }
  wire.set_fatal(value.fatal);
  wire.set_unproven(value.unproven);
  if (value.preferred) wire.set_preferred(value.preferred->get());
  if (value.last_node) wire.set_last_node(value.last_node->get());
  wire.set_cloned(value.cloned);
  if (value.last_promoted) wire.set_last_promoted(value.last_promoted->get());
  if (value.successor) wire.set_successor(value.successor->get());
  if (value.change) put(*wire.mutable_change(), *value.change);
}

void take(Check& check, const ResourceState& wire, duet::ResourceState& value) {
  const auto size = static_cast<std::size_t>(wire.on_size());
  if (!check.within("on", size, limits::nodes)) return;
  for (std::size_t i = 0; i < size; ++i) {
    const Check::Scope scope{check, "on", i};
    const ResourceOnNode& element = wire.on(static_cast<int>(i));
    NodeId node;
    check.node("node", element.node(), node);
    if (!value.on.empty() && node <= value.on.rbegin()->first) {
      check.refuse("node", std::to_string(node.get()), "after the node before it: elements are ascending");
    }
    take(check, element, value.on[node]);
  }
  value.fatal = wire.fatal();
  value.unproven = wire.unproven();
  if (wire.has_preferred()) check.node("preferred", wire.preferred(), value.preferred.emplace());
  if (wire.has_last_node()) check.node("last_node", wire.last_node(), value.last_node.emplace());
  value.cloned = wire.cloned();
  if (wire.has_last_promoted()) check.node("last_promoted", wire.last_promoted(), value.last_promoted.emplace());
  if (wire.has_successor()) check.node("successor", wire.successor(), value.successor.emplace());
  if (wire.has_change()) take_part(check, "change", wire.change(), value.change.emplace());
}

void put(NodeState& wire, const duet::NodeState& value) {
  wire.set_membership(to_wire(value.membership));
  put(*wire.mutable_incarnation(), value.incarnation);
  wire.set_unclean(value.unclean);
  wire.set_in_corosync(value.in_corosync);
  wire.set_leaving(value.leaving);
  wire.set_reported(value.reported);
  wire.set_joined_at(value.joined_at);
  if (value.evidence) put(*wire.mutable_evidence(), *value.evidence);
  wire.set_why(display_text(value.why, limits::text_length));
  wire.set_in_ledger(value.in_ledger);
  for (const NodeId node : value.join_acks) wire.add_join_acks(node.get());
  wire.set_awaits_unfencing(value.awaits_unfencing);
  if (value.fitness != duet::Fitness{}) put(*wire.mutable_fitness(), value.fitness);
  if (value.provisional_standby) wire.set_provisional_standby(*value.provisional_standby);
}

void take(Check& check, const NodeState& wire, duet::NodeState& value) {
  take_enum(check, "membership", wire.membership(), value.membership);
  take_part(check, "incarnation", wire.incarnation(), value.incarnation);
  value.unclean = wire.unclean();
  value.in_corosync = wire.in_corosync();
  value.leaving = wire.leaving();
  value.reported = wire.reported();
  value.joined_at = wire.joined_at();
  if (wire.has_evidence()) take_part(check, "evidence", wire.evidence(), value.evidence.emplace());
  check.text("why", wire.why(), limits::text_length, value.why);
  value.in_ledger = wire.in_ledger();
  take_nodes(check, "join_acks", wire.join_acks(), limits::nodes, value.join_acks);
  value.awaits_unfencing = wire.awaits_unfencing();
  take_part(check, "fitness", wire.fitness(), value.fitness);
  if (wire.has_provisional_standby()) value.provisional_standby = wire.provisional_standby();
}

void put(PreparedEntry& wire, const duet::PreparedEntry& value) {
  put(*wire.mutable_entry(), value.entry);
  wire.set_origin(value.origin.get());
  wire.set_request(value.request);
  for (const NodeId node : value.acked) wire.add_acked(node.get());
}

void take(Check& check, const PreparedEntry& wire, duet::PreparedEntry& value) {
  take_part(check, "entry", wire.entry(), value.entry);
  check.node("origin", wire.origin(), value.origin);
  value.request = wire.request();
  take_nodes(check, "acked", wire.acked(), limits::nodes, value.acked);
}

void take_nodes_of_state(Check& check, const ClusterState& wire, duet::ClusterState& value) {
  const auto size = static_cast<std::size_t>(wire.nodes_size());
  if (!check.within("nodes", size, limits::nodes)) return;
  for (std::size_t i = 0; i < size; ++i) {
    const Check::Scope scope{check, "nodes", i};
    const NodeState& element = wire.nodes(static_cast<int>(i));
    NodeId node;
    check.node("node", element.node(), node);
    if (!value.nodes.empty() && node <= value.nodes.rbegin()->first) {
      check.refuse("node", std::to_string(node.get()), "after the node before it: elements are ascending");
    }
    take(check, element, value.nodes[node]);
  }
}

void take_resources_of_state(Check& check, const ClusterState& wire, duet::ClusterState& value) {
  const auto size = static_cast<std::size_t>(wire.resources_size());
  if (!check.within("resources", size, 2 * limits::resources)) return;  // deleted ones may still be stopping
  for (std::size_t i = 0; i < size; ++i) {
    const Check::Scope scope{check, "resources", i};
    const ResourceState& element = wire.resources(static_cast<int>(i));
    ObjectId id;
    check.id("resource", element.resource(), id);
    if (!value.resources.empty() && id <= value.resources.rbegin()->first) {
      check.refuse("resource", id, "after the id before it: elements are ascending");
    }
    take(check, element, value.resources[id]);
  }
}

void put(DeviceState& wire, const duet::DeviceState& value) {
  wire.set_verified(value.verified);
  for (const auto& [node, seen] : value.seen) {
    DeviceSeen& element = *wire.add_seen();
    element.set_node(node.get());
    put(element, seen);
  }
}

void take(Check& check, const DeviceState& wire, duet::DeviceState& value) {
  value.verified = wire.verified();
  const auto size = static_cast<std::size_t>(wire.seen_size());
  if (!check.within("seen", size, limits::nodes)) return;
  for (std::size_t i = 0; i < size; ++i) {
    const Check::Scope scope{check, "seen", i};
    const DeviceSeen& element = wire.seen(static_cast<int>(i));
    NodeId node;
    check.node("node", element.node(), node);
    if (!value.seen.empty() && node <= value.seen.rbegin()->first) {
      check.refuse("node", std::to_string(node.get()), "after the node before it: elements are ascending");
    }
    take(check, element, value.seen[node]);
  }
}

void take_devices_of_state(Check& check, const ClusterState& wire, duet::ClusterState& value) {
  const auto size = static_cast<std::size_t>(wire.devices_size());
  if (!check.within("devices", size, limits::resources)) return;
  for (std::size_t i = 0; i < size; ++i) {
    const Check::Scope scope{check, "devices", i};
    const DeviceState& element = wire.devices(static_cast<int>(i));
    ObjectId id;
    check.id("device", element.device(), id);
    if (!value.devices.empty() && id <= value.devices.rbegin()->first) {
      check.refuse("device", id, "after the id before it: elements are ascending");
    }
    take(check, element, value.devices[id]);
  }
}

}  // namespace

void put(Incarnation& wire, const duet::Incarnation& value) {
  wire.set_boot(value.boot.get());
  wire.set_start(value.start);
}

void take(Check& check, const Incarnation& wire, duet::Incarnation& value) {
  check.boot("boot", wire.boot(), value.boot);
  value.start = wire.start();
}

void put(OpId& wire, const duet::OpId& value) {
  wire.set_epoch(value.epoch);
  wire.set_sequence(value.sequence);
  wire.set_giver(value.giver.get());
}

void take(Check& check, const OpId& wire, duet::OpId& value) {
  if (wire.sequence() != 0 && wire.giver() == 0) check.refuse("giver", "0", "a node id: 1 .. 4294967295");
  value = duet::OpId{.epoch = wire.epoch(), .sequence = wire.sequence(), .giver = NodeId{wire.giver()}};
}

void take_valid_op(Check& check, const char* field, const OpId& wire, duet::OpId& value) {
  const Check::Scope scope{check, field};
  if (wire.sequence() == 0) check.refuse("sequence", "0", "the number of an operation: 1 .. 4294967295");
  take(check, wire, value);
}

void put(OpOutcome& wire, const duet::OpOutcome& value) {
  wire.set_status(to_wire(value.status));
  wire.set_exit_code(value.exit_code);
  wire.set_reason(display_text(value.reason, limits::reason_length));
  wire.set_unix_ms(value.unix_ms);
  wire.set_took_ms(value.took_ms);
  wire.set_other_parameters(value.other_parameters);
}

void take(Check& check, const OpOutcome& wire, duet::OpOutcome& value) {
  take_enum(check, "status", wire.status(), value.status);
  check.number("exit_code", wire.exit_code(), -1, 255, value.exit_code);
  check.text("reason", wire.reason(), limits::reason_length, value.reason);
  check.wall_time("unix_ms", wire.unix_ms(), value.unix_ms);
  check.milliseconds("took_ms", wire.took_ms(), value.took_ms);
  value.other_parameters = wire.other_parameters();
}

void put(FailureRecord& wire, const duet::FailureRecord& value) {
  wire.set_action(to_wire(value.action));
  wire.set_interval_ns(value.interval.count());
  wire.set_count(value.count);
  put(*wire.mutable_last(), value.last);
}

void take(Check& check, const FailureRecord& wire, duet::FailureRecord& value) {
  take_enum(check, "action", wire.action(), value.action);
  check.duration("interval", wire.interval_ns(), value.interval);
  check.number("count", wire.count(), 0, duet::Score::infinite, value.count);
  take_part(check, "last", wire.last(), value.last);
}

void put(Evidence& wire, const duet::Evidence& value) {
  wire.set_kind(to_wire(value.kind));
  wire.set_node(value.node.get());
  wire.set_boot(value.boot.get());
  wire.set_id(value.id);
  wire.set_detail(display_text(value.detail, limits::text_length));
  put_ids(*wire.mutable_left_running(), value.left_running);
}

void take(Check& check, const Evidence& wire, duet::Evidence& value) {
  take_enum(check, "kind", wire.kind(), value.kind);
  check.node("node", wire.node(), value.node);
  check.boot("boot", wire.boot(), value.boot);
  check.name("id", wire.id(), value.id);
  check.text("detail", wire.detail(), limits::text_length, value.detail);
  take_ids(check, "left_running", wire.left_running(), limits::resources, value.left_running);
  value.author = author_in_evidence_id(value.id);
}

void put(FenceEvent& wire, const duet::FenceEvent& value) {
  wire.set_id(value.id);
  wire.set_target(value.target.get());
  wire.set_by(value.by.get());
  wire.set_boot(value.boot.get());
  wire.set_cause(to_wire(value.cause));
  wire.set_action(to_wire(value.action));
  wire.set_outcome(to_wire(value.outcome));
  wire.set_device(display_text(value.device, limits::text_length));
  wire.set_detail(display_text(value.detail, limits::text_length));
  wire.set_attempts(value.attempts);
  wire.set_unix_ms(value.unix_ms);
  if (value.verified == Verified::power_off) wire.set_detail(power_off_text);
  if (value.verified == Verified::fabric_off) wire.set_detail(fabric_off_text);
}

void take(Check& check, const FenceEvent& wire, duet::FenceEvent& value) {
  check.name("id", wire.id(), value.id);
  check.node("target", wire.target(), value.target);
  value.by = NodeId{wire.by()};
  check.boot("boot", wire.boot(), value.boot);
  take_enum(check, "cause", wire.cause(), value.cause);
  take_enum(check, "action", wire.action(), value.action);
  take_enum(check, "outcome", wire.outcome(), value.outcome);
  check.text("device", wire.device(), limits::text_length, value.device);
  check.text("detail", wire.detail(), limits::text_length, value.detail);
  value.attempts = wire.attempts();
  check.wall_time("unix_ms", wire.unix_ms(), value.unix_ms);
  value.manual = is_evidence_id(value.id);
  if (value.detail == power_off_text) value.verified = Verified::power_off;
  if (value.detail == fabric_off_text) value.verified = Verified::fabric_off;
}

void put(DeviceSeen& wire, const duet::DeviceSeen& value) {
  wire.set_healthy(value.healthy);
  wire.set_fingerprint(value.fingerprint);
  wire.set_detail(value.refuted ? refuted_device_text : display_text(value.detail, limits::reason_length));
  if (!value.listed) return;
  wire.set_asked(true);
  for (const NodeId node : *value.listed) wire.add_listed(node.get());
}

void take(Check& check, const DeviceSeen& wire, duet::DeviceSeen& value) {
  value.healthy = wire.healthy();
  value.fingerprint = wire.fingerprint();
  check.text("detail", wire.detail(), limits::reason_length, value.detail);
  value.refuted = value.healthy && value.detail == refuted_device_text;
  if (value.refuted) value.detail.clear();
  if (wire.asked()) take_nodes(check, "listed", wire.listed(), limits::nodes, value.listed.emplace());
}

void put(SbdDisk& wire, const duet::SbdDisk& value) {
  constexpr std::size_t length = duet::SbdReport::text_length;
  wire.set_path(display_text(value.path, length));
  wire.set_fault(display_text(value.fault, length));
  wire.set_uuid(display_text(value.uuid, length));
  wire.set_slot(display_text(value.slot, length));
  wire.set_watchdog_s(value.watchdog_s);
  wire.set_msgwait_s(value.msgwait_s);
}

void take(Check& check, const SbdDisk& wire, duet::SbdDisk& value) {
  constexpr std::size_t length = duet::SbdReport::text_length;
  check.text("path", wire.path(), length, value.path);
  check.text("fault", wire.fault(), length, value.fault);
  check.text("uuid", wire.uuid(), length, value.uuid);
  check.text("slot", wire.slot(), length, value.slot);
  value.watchdog_s = wire.watchdog_s();
  value.msgwait_s = wire.msgwait_s();
}

void put(SbdReport& wire, const duet::SbdReport& value) {
  wire.set_running(value.running);
  wire.set_fault(display_text(value.fault, duet::SbdReport::text_length));
  wire.set_watchdog(display_text(value.watchdog, duet::SbdReport::text_length));
  wire.set_reset_s(value.reset_s);
  put_list(*wire.mutable_disks(), value.disks);
}

void take(Check& check, const SbdReport& wire, duet::SbdReport& value) {
  value.running = wire.running();
  check.text("fault", wire.fault(), duet::SbdReport::text_length, value.fault);
  check.text("watchdog", wire.watchdog(), duet::SbdReport::text_length, value.watchdog);
  value.reset_s = wire.reset_s();
  take_list(check, "disks", wire.disks(), duet::SbdReport::disks_max, value.disks);
}

void put(ServiceNote& wire, const duet::ServiceNote& value) {
  wire.set_resource(value.resource);
  wire.set_text(display_text(value.text, duet::ServiceNote::text_length));
  wire.set_quote(display_text(value.quote, duet::ServiceNote::text_length));
}

void take(Check& check, const ServiceNote& wire, duet::ServiceNote& value) {
  check.id("resource", wire.resource(), value.resource);
  check.text("text", wire.text(), duet::ServiceNote::text_length, value.text);
  check.text("quote", wire.quote(), duet::ServiceNote::text_length, value.quote);
}

void put(FileDigest& wire, const duet::FileDigest& value) {
  wire.set_resource(value.resource);
  wire.set_name(value.name);
  wire.set_digest(value.digest);
}

void take(Check& check, const FileDigest& wire, duet::FileDigest& value) {
  check.id("resource", wire.resource(), value.resource);
  check.text("name", wire.name(), duet::Readiness::name_length, value.name);
  check.digest("digest", wire.digest(), value.digest);
}

void put(Readiness& wire, const duet::Readiness& value) {
  wire.set_round(value.round);
  put_list(*wire.mutable_faults(), value.faults);
  put_list(*wire.mutable_listeners(), value.listeners);
  put_list(*wire.mutable_files(), value.files);
  put_list(*wire.mutable_tests(), value.tests);
}

void take(Check& check, const Readiness& wire, duet::Readiness& value) {
  value.round = wire.round();
  take_list(check, "faults", wire.faults(), duet::Readiness::faults_max, value.faults);
  take_list(check, "listeners", wire.listeners(), duet::Readiness::listeners_max, value.listeners);
  take_list(check, "files", wire.files(), duet::Readiness::files_max, value.files);
  take_list(check, "tests", wire.tests(), duet::Readiness::tests_max, value.tests);
}

void put(Fitness& wire, const duet::Fitness& value) {
  wire.set_lists_checks(value.checks.has_value());
  if (value.checks) put_list(*wire.mutable_checks(), *value.checks);
  put_ids(*wire.mutable_mute(), value.mute);
  put_ids(*wire.mutable_uncheckable(), value.uncheckable);
  if (value.readiness) put(*wire.mutable_readiness(), *value.readiness);
  if (value.sbd) put(*wire.mutable_sbd(), *value.sbd);
  for (const std::uint64_t address : value.addresses.hardware) wire.add_hardware(address);
  put_list(*wire.mutable_address_conflicts(), value.addresses.conflicts);
  if (value.dlm) {
    wire.mutable_dlm()->set_boot(value.dlm->boot.get());
    wire.mutable_dlm()->set_preferred(value.dlm->preferred);
  }
  for (const duet::Impairment& one : value.impairments) {
    Impairment& out = *wire.add_impairments();
    out.set_ability(to_wire(one.ability));
    out.set_why(display_text(one.why, duet::Fitness::why_length));
    out.set_imminent(one.imminent);
  }
}

void take(Check& check, const Fitness& wire, duet::Fitness& value) {
  if (wire.lists_checks()) take_list(check, "checks", wire.checks(), duet::Fitness::checks_max, value.checks.emplace());
  take_ids(check, "mute", wire.mute(), duet::Fitness::checks_max, value.mute);
  take_ids(check, "uncheckable", wire.uncheckable(), duet::Fitness::checks_max, value.uncheckable);
  if (wire.has_readiness()) take_part(check, "readiness", wire.readiness(), value.readiness.emplace());
  if (wire.has_sbd()) take_part(check, "sbd", wire.sbd(), value.sbd.emplace());
  if (check.within("hardware", static_cast<std::size_t>(wire.hardware_size()), AddressReport::hardware_max))
    value.addresses.hardware.assign(wire.hardware().begin(), wire.hardware().end());
  take_list(check, "address_conflicts", wire.address_conflicts(), AddressReport::conflicts_max,
            value.addresses.conflicts);
  if (wire.has_dlm()) {
    value.dlm = {{}, wire.dlm().preferred()};
    check.boot("dlm.boot", wire.dlm().boot(), value.dlm->boot);
  }
  for (const Impairment& in : wire.impairments()) {
    duet::Impairment one;
    take_enum(check, "ability", in.ability(), one.ability);
    check.text("why", in.why(), duet::Fitness::why_length, one.why);
    one.imminent = in.imminent();
    one.shortage = shortage_in(one.why);
    value.add(std::move(one));
  }
}

void put(ClusterState& wire, const duet::ClusterState& value) {
  wire.set_stream_epoch(value.stream_epoch);
  wire.set_join_counter(value.join_counter);
  wire.set_solo(value.solo);
  wire.set_first_release_rules(value.level < 2);
  if (value.level != 1 && value.level != 2) wire.set_level(value.level);
  for (const auto& [node, state] : value.nodes) {
    NodeState& element = *wire.add_nodes();
    element.set_node(node.get());
    put(element, state);
  }
  for (const auto& [id, state] : value.resources) {
    ResourceState& element = *wire.add_resources();
    element.set_resource(id);
    put(element, state);
  }
  put_list(*wire.mutable_fencing(), value.fencing);
  for (const auto& [id, device] : value.devices) {
    DeviceState& element = *wire.add_devices();
    element.set_device(id);
    put(element, device);
  }
  if (value.prepared) put(*wire.mutable_prepared(), *value.prepared);
  if (value.fork) wire.set_fork(display_text(*value.fork, limits::text_length));
  put_attribute_table(*wire.mutable_attributes(), value.attributes);
}

void take(Check& check, const ClusterState& wire, duet::ClusterState& value) {
  value.stream_epoch = wire.stream_epoch();
  value.join_counter = wire.join_counter();
  value.solo = wire.solo();
  value.level = wire.first_release_rules() ? 1 : 2;
  if (wire.has_level()) check.number("level", wire.level(), 0, 65535, value.level);
  take_nodes_of_state(check, wire, value);
  take_resources_of_state(check, wire, value);
  take_list(check, "fencing", wire.fencing(), limits::fencing_history, value.fencing);
  take_devices_of_state(check, wire, value);
  if (wire.has_prepared()) {
    const Check::Scope scope{check, "prepared"};
    take(check, wire.prepared(), value.prepared.emplace());
  }
  if (wire.has_fork()) check.text("fork", wire.fork(), limits::text_length, value.fork.emplace());
  take_attribute_table(check, wire.attributes(), value.attributes);
}

void put(MoveReason& wire, const duet::MoveReason& value) {
  wire.set_cause(static_cast<std::uint32_t>(value.cause));
  wire.set_text(display_text(value.text, duet::MoveReason::text_length));
}

void take(Check& check, const MoveReason& wire, duet::MoveReason& value) {
  take_choice(check, "cause", wire.cause(), MoveCause::command, value.cause);
  check.text("text", wire.text(), duet::MoveReason::text_length, value.text);
}

void put(MoveRecord& wire, const duet::MoveRecord& value) {
  wire.set_sequence(value.sequence);
  wire.set_service(value.service);
  wire.set_node(value.node.get());
  wire.set_from(value.from);
  wire.set_to(value.to);
  put(*wire.mutable_reason(), value.reason);
  wire.set_unix_ms(value.unix_ms);
  if (value.away_ms) wire.set_away_ms(*value.away_ms);
  wire.set_started(value.started);
}

void take(Check& check, const MoveRecord& wire, duet::MoveRecord& value) {
  value.sequence = wire.sequence();
  check.id("service", wire.service(), value.service);
  check.node("node", wire.node(), value.node);
  check.name("from", wire.from(), value.from);
  check.name("to", wire.to(), value.to);
  take_part(check, "reason", wire.reason(), value.reason);
  check.wall_time("unix_ms", wire.unix_ms(), value.unix_ms);
  if (wire.has_away_ms()) check.milliseconds("away_ms", wire.away_ms(), value.away_ms.emplace());
  value.started = wire.started();
}

}  // namespace duet::v1
