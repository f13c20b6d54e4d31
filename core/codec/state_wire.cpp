// SPDX-License-Identifier: Apache-2.0
// Shared state, message by message. Keys of maps become a field of their element; elements are strictly ascending.
#include "core/codec/state_wire.hpp"

#include "core/base/limits.hpp"
#include "core/codec/facts_in_text.hpp"
#include "core/model/config/covered_files.hpp"

namespace duet::v1 {

namespace {

template <Pass pass>
void describe_key([[maybe_unused]] auto& check, auto& wire, auto& key) {
  if constexpr (requires { wire.node(); }) {
    DUET_FIELD_AS(node, key);
  } else if constexpr (requires { wire.resource(); }) {
    DUET_FIELD_AS(resource, key, as::id);
  } else {
    DUET_FIELD_AS(device, key, as::id);
  }
}

void refuse_order(Check& check, const auto& /*element*/, NodeId node) {
  check.refuse("node", std::to_string(node.get()), "after the node before it: elements are ascending");
}

void refuse_order(Check& check, const auto& element, const ObjectId& id) {
  constexpr bool is_resource = requires {
    element.resource();
  };
  check.refuse(is_resource ? "resource" : "device", id, "after the id before it: elements are ascending");
}

}  // namespace

template <class Wire, class Key, class Value>
void put_value(Repeated<Wire>& wire, const std::map<Key, Value>& values, as::List /*list*/) {
  for (const auto& [key, value] : values) {
    Wire& element = *wire.Add();
    describe_key<Pass::put>(unchecked, element, key);
    put(element, value);
  }
}

template <class Wire, class Key, class Value>
void take_value(Check& check, const char* field, const Repeated<Wire>& wire, std::map<Key, Value>& out, as::List list) {
  const auto size = static_cast<std::size_t>(wire.size());
  if (!check.within(field, size, list.limit)) return;
  for (std::size_t i = 0; i < size; ++i) {
    const Check::Scope scope{check, field, i};
    const Wire& element = wire.Get(static_cast<int>(i));
    Key key;
    describe_key<Pass::take>(check, element, key);
    if (!out.empty() && key <= out.rbegin()->first) refuse_order(check, element, key);
    take(check, element, out[key]);
  }
}

DUET_MESSAGE(Incarnation) {
  DUET_FIELD(boot);
  DUET_FIELD(start);
}

DUET_MESSAGE(OpId) {
  DUET_FIELD(epoch);
  DUET_FIELD(sequence);
  if (wire.sequence() != 0) {
    DUET_FIELD(giver);
  } else {
    DUET_FIELD(giver, as::NodeOrZero{});
  }
}

void put_value(OpId& wire, const duet::OpId& value, as::ValidOp) {
  put(wire, value);
}

void take_value(Check& check, const char* field, const OpId& wire, duet::OpId& value, as::ValidOp) {
  const Check::Scope scope{check, field};
  if (wire.sequence() == 0) check.refuse("sequence", "0", "the number of an operation: 1 .. 4294967295");
  take(check, wire, value);
}

DUET_MESSAGE(OpOutcome) {
  DUET_FIELD(status);
  DUET_FIELD(exit_code, as::Number{-1, 255});
  DUET_SENTENCE(reason, as::Text{limits::reason_length});
  DUET_FIELD(unix_ms, as::WallTime{});
  DUET_FIELD(took_ms, as::Milliseconds{});
  DUET_FIELD(other_parameters);
  DUET_FIELD(of_hang);
}

DUET_MESSAGE(FailureRecord) {
  DUET_FIELD(action);
  DUET_TIME(interval);
  DUET_FIELD(count, as::Number{0, duet::Score::infinite});
  DUET_FIELD(last);
}

DUET_MESSAGE(Evidence) {
  DUET_FIELD(kind);
  DUET_FIELD(node);
  DUET_FIELD(boot);
  DUET_FIELD(id, as::name);
  DUET_FIELD(detail, as::Text{});
  DUET_FIELD(left_running, as::List{limits::resources}, as::id);
  if constexpr (pass == Pass::take) value.author = author_in_evidence_id(value.id);
}

DUET_MESSAGE(FenceEvent) {
  DUET_FIELD(id, as::name);
  DUET_FIELD(target);
  DUET_FIELD(by, as::NodeOrZero{});
  DUET_FIELD(boot);
  DUET_FIELD(cause);
  DUET_FIELD(action);
  DUET_FIELD(outcome);
  DUET_FIELD(device, as::Text{});
  DUET_SENTENCE(detail, as::Text{});
  DUET_FIELD(attempts);
  DUET_FIELD(unix_ms, as::WallTime{});
  if constexpr (pass == Pass::put) {
    if (value.verified == Verified::power_off) wire.set_detail(power_off_text);
    if (value.verified == Verified::fabric_off) wire.set_detail(fabric_off_text);
    if (value.verified != Verified::nothing) wire.clear_detail_wording();
  } else {
    value.manual = is_evidence_id(value.id);
    if (value.detail == power_off_text) value.verified = Verified::power_off;
    if (value.detail == fabric_off_text) value.verified = Verified::fabric_off;
    if (value.verified != Verified::nothing) value.detail = vouched(value.detail);
  }
}

DUET_MESSAGE(DeviceSeen) {
  DUET_FIELD(healthy);
  DUET_FIELD(fingerprint);
  DUET_SENTENCE(detail, as::Text{limits::reason_length});
  if constexpr (pass == Pass::put) {
    if (value.refuted) wire.set_detail(refuted_device_text);
    wire.set_asked(value.listed.has_value());
  } else {
    value.refuted = value.healthy && value.detail == refuted_device_text;
    if (value.refuted) value.detail.clear();
    if (wire.asked()) value.listed.emplace();
  }
  if (value.listed) DUET_FIELD_AS(listed, *value.listed, as::List{limits::nodes});
}

DUET_MESSAGE(SbdDisk) {
  DUET_FIELD(path, as::Text{duet::SbdReport::text_length});
  DUET_FIELD(fault, as::Text{duet::SbdReport::text_length});
  DUET_FIELD(uuid, as::Text{duet::SbdReport::text_length});
  DUET_FIELD(slot, as::Text{duet::SbdReport::text_length});
  DUET_FIELD(watchdog_s);
  DUET_FIELD(msgwait_s);
}

DUET_MESSAGE(SbdReport) {
  DUET_FIELD(running);
  DUET_FIELD(fault, as::Text{duet::SbdReport::text_length});
  DUET_FIELD(watchdog, as::Text{duet::SbdReport::text_length});
  DUET_FIELD(reset_s);
  DUET_FIELD(disks, as::List{duet::SbdReport::disks_max});
}

DUET_MESSAGE(ServiceNote) {
  DUET_FIELD(resource, as::id);
  DUET_SENTENCE(text, as::Text{duet::ServiceNote::text_length});
  DUET_FIELD(quote, as::Text{duet::ServiceNote::text_length});
  DUET_FIELD(is_doubt);
  DUET_FIELD(bars_takeover);
}

DUET_MESSAGE(FileDigest) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(name, as::ExactText{duet::Readiness::name_length});
  DUET_FIELD(digest, as::digest);
}

DUET_MESSAGE(RolledOutFile) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(name, as::Word{take_file_name});
  DUET_FIELD(digest, as::or_empty(as::digest));
  DUET_FIELD(lag, as::Choice{Lag::conflict});
}

DUET_MESSAGE(ExpiringCertificate) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(path, as::Text{duet::ServiceNote::text_length});
  DUET_FIELD(expires_ms, as::WallTime{});
}

void take_file_name(Check& check, const char* field, const std::string& wire, std::string& out) {
  if (!is_file_name(wire)) return check.refuse(field, wire, "the name of a covered file");
  out = wire;
}

DUET_MESSAGE(Readiness) {
  DUET_FIELD(round);
  DUET_FIELD(faults, as::List{duet::Readiness::faults_max});
  DUET_FIELD(listeners, as::List{duet::Readiness::listeners_max});
  DUET_FIELD(files, as::List{duet::Readiness::files_max});
  DUET_FIELD(tests, as::List{duet::Readiness::tests_max});
  DUET_FIELD(rolled_out, as::List{duet::Readiness::rolled_out_max});
  DUET_FIELD(expiring, as::List{duet::Readiness::expiring_max});
}

DUET_MESSAGE(DlmRequest) {
  DUET_FIELD(boot);
  DUET_FIELD(preferred);
}

DUET_MESSAGE(LongStop) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(timeout_ms, as::Milliseconds{});
}

DUET_MESSAGE(Impairment) {
  DUET_FIELD(ability);
  DUET_SENTENCE(why, as::Text{duet::Fitness::why_length});
  DUET_FIELD(imminent);
  if constexpr (pass == Pass::take) value.shortage = shortage_in(value.why);
}

DUET_MESSAGE(Fitness) {
  constexpr as::List checks{duet::Fitness::checks_max};
  if constexpr (pass == Pass::put) {
    wire.set_lists_checks(true);  // only 0.6.0 reads it
    for (const duet::Impairment& one : value.impairments) put(*wire.add_impairments(), one);
  } else {
    for (const Impairment& in : wire.impairments()) {
      duet::Impairment one;
      take(check, in, one);
      value.add(std::move(one));
    }
  }
  DUET_FIELD(checks, checks);
  DUET_FIELD(mute, checks, as::id);
  DUET_FIELD(uncheckable, checks, as::id);
  DUET_FIELD(brief_checks, as::List{2 * limits::resources});  // deleted ones may still be stopping
  DUET_FIELD(long_stops, as::List{duet::Fitness::long_stops_max});
  DUET_FIELD(hung, as::List{duet::Fitness::hung_max}, as::id);
  DUET_FIELD(readiness);
  DUET_FIELD(sbd);
  DUET_FIELD_AS(hardware, value.addresses.hardware, as::List{AddressReport::hardware_max});
  DUET_FIELD_AS(address_conflicts, value.addresses.conflicts, as::List{AddressReport::conflicts_max});
  DUET_FIELD(dlm);
}

DUET_MESSAGE(PendingOp) {
  DUET_FIELD(id, as::ValidOp{});
  DUET_FIELD(action);
  DUET_SENTENCE(why, as::Text{});
}

DUET_MESSAGE(MayRun) {
  DUET_FIELD(boot);
  DUET_FIELD(since);
}

DUET_MESSAGE(ResourceOnNode) {
  DUET_FIELD(activity);
  DUET_FIELD(probed);
  DUET_FIELD(pending);
  DUET_FIELD(highest_op);
  DUET_FIELD(may_run);
  DUET_FIELD(stop_failed);
  DUET_FIELD(hard_ban);
  DUET_FIELD(needs_stop);
  DUET_FIELD(failures, as::List{limits::failure_history});
  DUET_FIELD(unavailable);
  DUET_FIELD(caused_fencing);
  DUET_FIELD(quick_failures);
  DUET_FIELD(promotion, as::Choice{Promotion::failed});
  DUET_FIELD(may_be_promoted);
  DUET_FIELD(departure, as::Choice{Departure::promoted});
  DUET_FIELD(transit, as::Choice{Transit::arrived});
  DUET_FIELD(reload_refused);
  DUET_FIELD(unanswered_starts);
  DUET_FIELD(inconclusive_probes);
  DUET_FIELD(retries);
  DUET_FIELD(failback_due);
  DUET_FIELD(outdated_parameters);
  DUET_FIELD(sibling_ran);
  DUET_FIELD(hearing, as::Choice{Hearing::given_up});
  DUET_FIELD(waived);
  DUET_FIELD(took_over);
  DUET_FIELD(recovers_from_hang);
}

DUET_MESSAGE(ResourceState) {
  DUET_FIELD(on, as::List{limits::nodes});
  DUET_FIELD(fatal);
  DUET_FIELD(unproven);
  DUET_FIELD(preferred);
  DUET_FIELD(last_node);
  DUET_FIELD(cloned);
  DUET_FIELD(last_promoted);
  DUET_FIELD(successor);
  DUET_FIELD(change);
}

DUET_MESSAGE(NodeState) {
  DUET_FIELD(membership);
  DUET_FIELD(incarnation);
  DUET_FIELD(unclean);
  DUET_FIELD(in_corosync);
  DUET_FIELD(leaving);
  DUET_FIELD(reported);
  DUET_FIELD(joined_at);
  DUET_FIELD(evidence);
  DUET_FIELD(why, as::Text{});
  DUET_FIELD(in_ledger);
  DUET_FIELD(join_acks, as::List{limits::nodes});
  DUET_FIELD(awaits_unfencing);
  if (pass == Pass::take || value.fitness != duet::Fitness{}) DUET_FIELD(fitness);
  DUET_FIELD(provisional_standby);
  DUET_FIELD_AS(started_alone, value.split.started_alone);
  DUET_FIELD_AS(heard_others, value.split.heard_others);
}

DUET_MESSAGE(PreparedEntry) {
  DUET_FIELD(entry);
  DUET_FIELD(origin);
  DUET_FIELD(request);
  DUET_FIELD(acked, as::List{limits::nodes});
}

DUET_MESSAGE(DeviceState) {
  DUET_FIELD(verified);
  DUET_FIELD(seen, as::List{limits::nodes});
}

DUET_MESSAGE(ClusterState) {
  DUET_FIELD(stream_epoch);
  DUET_FIELD(join_counter);
  DUET_FIELD(solo);
  DUET_FIELD(level, as::Number{0, 65535});
  DUET_FIELD(nodes, as::List{limits::nodes});
  DUET_FIELD(resources, as::List{2 * limits::resources});  // deleted ones may still be stopping
  DUET_FIELD(fencing, as::List{limits::fencing_history});
  DUET_FIELD(devices, as::List{limits::resources});
  DUET_FIELD(prepared);
  DUET_FIELD(fork, as::Text{});
  DUET_FIELD(attributes);
}

DUET_MESSAGE(CauseFact) {
  DUET_FIELD(kind, as::Choice{duet::CauseFact::Kind::just_before});
  DUET_FIELD(resource, as::or_empty(as::id));
  DUET_FIELD(node, as::or_empty(as::name));
  DUET_FIELD(words, as::Text{duet::MoveReason::text_length});
  DUET_FIELD(quotation, as::Text{duet::MoveReason::text_length});
  DUET_FIELD(quotation_at);
}

DUET_MESSAGE(MoveReason) {
  DUET_FIELD(cause, as::Choice{MoveCause::command});
  DUET_FIELD(text, as::Text{duet::MoveReason::text_length});
  DUET_FIELD(facts, as::List{duet::MoveReason::facts_max});
}

DUET_MESSAGE(MoveRecord) {
  DUET_FIELD(sequence);
  DUET_FIELD(service, as::id);
  DUET_FIELD(node);
  DUET_FIELD(from, as::name);
  DUET_FIELD(to, as::name);
  DUET_FIELD(reason);
  DUET_FIELD(unix_ms, as::WallTime{});
  DUET_FIELD(away_ms, as::Milliseconds{});
  DUET_FIELD(started);
  DUET_FIELD(is_upper_bound);
}

DUET_MESSAGE(NodeLoss) {
  DUET_FIELD(node, as::name);
  DUET_FIELD(cause, as::Choice{duet::CauseKind::dlm});
  DUET_FIELD(reason, as::Text{duet::MoveReason::text_length});
  DUET_FIELD(end, as::Choice{duet::NodeLoss::End::returned});
  DUET_FIELD(noticed_ms, as::Milliseconds{});
  DUET_FIELD(ended_ms, as::Milliseconds{});
  DUET_FIELD(taken_over);
  DUET_FIELD(failed_fencings);
}

DUET_MESSAGE(OutageRecord) {
  DUET_FIELD(began_ms, as::WallTime{});
  DUET_FIELD(cause);
  DUET_FIELD(loss);
  DUET_FIELD(author);
  DUET_FIELD(service, as::or_empty(as::id));
  DUET_FIELD(from, as::name);
  DUET_FIELD(to, as::or_empty(as::name));
  DUET_FIELD(failed_on, as::or_empty(as::name));
  DUET_FIELD(move);
  DUET_FIELD(down_ms, as::WallTime{});
  DUET_FIELD(lasted_ms, as::Milliseconds{});
  DUET_FIELD(began_unseen);
  DUET_FIELD(state, as::Choice{duet::OutageRecord::State::unknown});
  DUET_FIELD(sequence);
  DUET_FIELD(failed_starts);
  DUET_FIELD(waited_ms, as::Milliseconds{});
  DUET_FIELD(unseen_ms, as::Milliseconds{});
  DUET_FIELD(earlier_ms, as::Milliseconds{});
  DUET_FIELD(services);
  DUET_FIELD(is_withdrawn);
}

}  // namespace duet::v1
