// SPDX-License-Identifier: Apache-2.0
// Orders to duet-execd and its replies, one by one. What duet-execd accepts runs as root: every field is checked here,
// and the directories of the agents are checked again where they are opened.
#include "core/codec/exec_wire.hpp"

#include "core/base/limits.hpp"

namespace duet::v1 {

namespace {

struct RunNumber {};

/// An agent gets more pairs than one object can have: those of its clone, and some 40 that Duet adds.
constexpr as::List pairs_of_a_call{3 * limits::parameters_per_resource};

void take_value(Check& check, const char* field, std::uint64_t wire, std::uint64_t& out, RunNumber) {
  if (wire == 0) check.refuse(field, "0", "the number of a run: it is at least 1");
  out = wire;
}

}  // namespace

DUET_MESSAGE(ExecHello) {
  DUET_FIELD(major, as::Number{1, 65535});
  DUET_FIELD(pid);
}

DUET_MESSAGE(RunAgent) {
  DUET_FIELD(run, RunNumber{});
  DUET_FIELD(op);
  DUET_FIELD(resource, as::id);
  DUET_FIELD(agent);
  DUET_FIELD(action);
  DUET_TIME(interval);
  DUET_FIELD(check_level);
  DUET_FIELD(parameters);
  DUET_FIELD(meta, pairs_of_a_call);
  DUET_FIELD(node_name, as::node_name);
  DUET_TIME(timeout);
  DUET_TIME(not_after);
  DUET_FIELD(follows_unit);
  if constexpr (pass == Pass::take) {
    if (wire.not_after_ns() < 0) {
      check.refuse("not_after", std::to_string(wire.not_after_ns()), "a point on the boot-time clock: it is below 0");
    }
  }
}

DUET_MESSAGE(CancelRun) {
  DUET_FIELD(run, RunNumber{});
}

DUET_MESSAGE(AckResult) {
  DUET_FIELD(run, RunNumber{});
}

DUET_MESSAGE(RunFenceAgent) {
  DUET_FIELD(run, RunNumber{});
  DUET_FIELD(agent, as::agent_name);
  DUET_FIELD(action, as::name);
  DUET_FIELD(parameters, pairs_of_a_call);
  DUET_TIME(timeout);
}

DUET_MESSAGE(WatchResource) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(agent);
  DUET_FIELD(parameters);
  DUET_FIELD(check);
  DUET_FIELD(stopped);
  DUET_FIELD(unanswered_starts);
}

DUET_MESSAGE(UnwatchResource) {
  DUET_FIELD(resource, as::id);
}

DUET_MESSAGE(ForgetResource) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(agent);
}

DUET_MESSAGE(RebootNow) {
  DUET_FIELD(reason, as::Text{});
}

DUET_MESSAGE(QueryMetadata) {
  DUET_FIELD(run, RunNumber{});
  DUET_FIELD(agent);
}

DUET_MESSAGE(DeriveNoticeKey) {
  DUET_FIELD(run, RunNumber{});
  DUET_FIELD(key_file, as::ExactText{limits::text_length});
  if constexpr (pass == Pass::take) {
    if (!value.key_file.starts_with('/')) check.refuse("key_file", value.key_file, "an absolute path");
  }
}

DUET_MESSAGE(RelyOnSbd) {
  DUET_FIELD(relied_on);
}

DUET_MESSAGE(ReadinessSubject) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(agent);
  DUET_FIELD(parameters);
  DUET_FIELD(settings);
  DUET_FIELD(active);
  DUET_FIELD(on_both);
  DUET_FIELD(follows);
  DUET_FIELD(runs_on_peer);
  DUET_FIELD(listeners, as::List{duet::Readiness::listeners_max}, as::Text{duet::ServiceNote::text_length});
}

DUET_MESSAGE(ExamineReadiness) {
  DUET_FIELD(round);
  DUET_FIELD(subjects, as::List{limits::resources});
  DUET_FIELD(peer);
}

DUET_MESSAGE(ManagedUnit) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(agent);
  DUET_FIELD(parameters);
}

DUET_MESSAGE(GateUnits) {
  DUET_FIELD(units, as::List{limits::resources});
  DUET_FIELD(left_alone, as::List{limits::resources});
}

DUET_MESSAGE(SurveyResources) {
  DUET_FIELD(subjects, as::List{limits::resources});
  DUET_FIELD(wanted, as::List{limits::resources}, as::id);
}

DUET_MESSAGE(ResourceFault) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(kind, as::Choice{duet::ResourceFault::Kind::tie});
  DUET_FIELD(text, as::Text{duet::ServiceNote::text_length});
  DUET_FIELD(other, as::or_empty(as::id));
}

DUET_MESSAGE(FloatingAddress) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(address, as::Text{});
  DUET_FIELD(nic, as::Text{});
}

DUET_MESSAGE(AskForAddresses) {
  DUET_FIELD(question);
  DUET_FIELD(addresses, as::List{limits::resources});
  if (pass != Pass::put || !value.units.wanted.empty()) DUET_FIELD(units);
  DUET_FIELD(of_neighbours);
  DUET_FIELD(peer_hardware, as::List{AddressReport::remembered_max});
}

DUET_MESSAGE(AnnounceAddresses) {
  DUET_FIELD(addresses, as::List{limits::resources});
}

DUET_MESSAGE(WantedTracker) {
  DUET_FIELD(attribute, as::name);
  DUET_FIELD(settings);
  DUET_FIELD(verdict, as::Text{});
}

DUET_MESSAGE(RunTrackers) {
  DUET_FIELD(trackers, as::List{limits::attributes});
}

DUET_MESSAGE(NotifyState) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(state, as::or_empty(as::name));
  DUET_FIELD(script, as::or_empty(as::name));
  DUET_FIELD(any, as::or_empty(as::name));
  DUET_FIELD(arguments, as::List{4}, as::name);
  DUET_FIELD(forgets_failure);
}

DUET_MESSAGE(NotifyStates) {
  DUET_FIELD(states, as::List{limits::attributes});
}

DUET_MESSAGE(ExecRequest) {
  one_of<pass>(check, wire, value, "", "an order that is known here", DUET_CASE(hello, ExecHello),
               DUET_CASE(run_agent, RunAgent), DUET_CASE(cancel_run, CancelRun), DUET_CASE(ack_result, AckResult),
               DUET_CASE(run_fence_agent, RunFenceAgent), DUET_CASE(watch_resource, WatchResource),
               DUET_CASE(unwatch_resource, UnwatchResource), DUET_CASE(forget_resource, ForgetResource),
               DUET_CASE(reboot_now, RebootNow), DUET_CASE(query_metadata, QueryMetadata),
               DUET_CASE(derive_notice_key, DeriveNoticeKey), DUET_CASE(rely_on_sbd, RelyOnSbd),
               DUET_CASE(examine_readiness, ExamineReadiness), DUET_CASE(gate_units, GateUnits),
               DUET_CASE(ask_for_addresses, AskForAddresses), DUET_CASE(announce_addresses, AnnounceAddresses),
               DUET_CASE(run_trackers, RunTrackers), DUET_CASE(notify_states, NotifyStates));
}

DUET_MESSAGE(KeptRun) {
  DUET_FIELD(run, RunNumber{});
  DUET_FIELD(op);
  DUET_FIELD(resource, as::id);
  DUET_FIELD(action);
  DUET_TIME(interval);
  DUET_FIELD(outcome);
}

DUET_MESSAGE(ExecWelcome) {
  DUET_FIELD(major, as::Number{1, 65535});
  DUET_FIELD(boot, as::digest);
  DUET_FIELD(duetd_start);
  DUET_FIELD(runs, as::List{limits::kept_runs});
  DUET_FIELD(machine_uuid, as::or_empty(as::name));
  DUET_FIELD(examines_readiness);
}

DUET_MESSAGE(RunBegun) {
  DUET_FIELD(run, RunNumber{});
}

DUET_MESSAGE(RunEnded) {
  DUET_FIELD(run, RunNumber{});
  DUET_FIELD(outcome);
  DUET_FIELD(output, as::Bytes{limits::agent_output_large});
}

DUET_MESSAGE(ResourceHint) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(network_back);
  DUET_SENTENCE(what, as::Text{});
}

DUET_MESSAGE(BootLinkRemoved) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(link, as::Text{});
}

DUET_MESSAGE(AddressHeard) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(hearing, as::Choice{Hearing::answered});
  DUET_FIELD(detail, as::Text{});
  DUET_FIELD(link, as::Choice{InterfaceFault::no_carrier});
  DUET_FIELD(machines, as::List{duet::AddressHeard::machines_max});
}

DUET_MESSAGE(AddressesHeard) {
  DUET_FIELD(question);
  DUET_FIELD(addresses, as::List{limits::resources});
  DUET_FIELD(ties, as::List{limits::resources});
}

DUET_MESSAGE(ScriptReport) {
  DUET_FIELD(attributes, as::List{limits::attributes});
}

DUET_MESSAGE(ExecReply) {
  one_of<pass>(check, wire, value, "", "a reply that is known here", DUET_CASE(welcome, ExecWelcome),
               DUET_CASE(run_begun, RunBegun), DUET_CASE(run_ended, RunEnded), DUET_CASE(resource_hint, ResourceHint),
               DUET_CASE(fitness, Fitness), DUET_CASE(boot_link_removed, BootLinkRemoved),
               DUET_CASE(addresses_heard, AddressesHeard), DUET_CASE(script_report, ScriptReport));
}

}  // namespace duet::v1
