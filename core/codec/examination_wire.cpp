// SPDX-License-Identifier: Apache-2.0
// What a machine tells of itself for the examination.
#include "core/codec/examination_wire.hpp"

#include "core/base/limits.hpp"
#include "core/codec/config_wire.hpp"
#include "core/codec/exec_wire.hpp"
#include "core/codec/machine_wire.hpp"

namespace duet::v1 {

namespace {

/// One for each resource, and as many for fence devices or the units of other cluster managers.
constexpr as::List subjects{2 * limits::resources};
constexpr std::size_t agent_text_length = limits::unit_name_length + 16;  // with the standard in front

}  // namespace

DUET_MESSAGE(UnitFact) {
  DUET_FIELD(name, as::unit_name);
  DUET_FIELD(installed);
  DUET_FIELD(active);
  DUET_FIELD(enabled);
  DUET_FIELD(complaint, as::Text{limits::reason_length});
  DUET_FIELD(masked);
  DUET_FIELD(boot_cause, as::Text{limits::reason_length});
  DUET_FIELD(wrapper);
  DUET_FIELD(members, as::List{related_units_max}, as::name);
  DUET_FIELD(strays, as::List{related_units_max}, as::name);
  DUET_FIELD(activates, as::List{related_units_max}, as::name);
  DUET_FIELD(activators, as::List{related_units_max}, as::name);
  DUET_FIELD(stop_timeout_ms, as::Milliseconds{});
}

DUET_MESSAGE(AgentFact) {
  DUET_FIELD(agent, as::ExactText{agent_text_length});
  DUET_FIELD(installed);
  DUET_FIELD(refusal, as::Text{limits::reason_length});
}

DUET_MESSAGE(OccupiedAddress) {
  DUET_FIELD(address, as::name);
  DUET_FIELD(hardware, as::name);
}

DUET_MESSAGE(RingFact) {
  DUET_FIELD(cluster, as::Text{limits::reason_length});
  DUET_FIELD(addresses, as::List{ring_entries_max}, as::Text{limits::reason_length});
  DUET_FIELD(settings, as::List{ring_entries_max}, as::Text{limits::reason_length});
  DUET_FIELD(key_sha256, as::or_empty(as::digest));
  DUET_FIELD(key_unread);
}

DUET_MESSAGE(CheckFact) {
  DUET_FIELD(tried);
  DUET_FIELD(complaint, as::Text{limits::reason_length});
}

DUET_MESSAGE(ExamineMachine) {
  DUET_FIELD(units, subjects, as::unit_name);
  DUET_FIRST_OF(units, subjects, as::unit_name);
  DUET_FIELD(vacant, subjects, as::name);
  DUET_FIRST_OF(vacant, subjects, as::name);
  DUET_FIELD(agents, subjects, as::ExactText{agent_text_length});
  DUET_FIRST_OF(agents, subjects, as::ExactText{agent_text_length});
  DUET_FIELD(checks, as::List{limits::resources});
  DUET_FIELD(files);
  if (pass != Pass::put || !value.resources.wanted.empty()) DUET_FIELD(resources);
}

DUET_MESSAGE(Examination) {
  DUET_FIELD(units, subjects);
  DUET_FIRST_OF(units, subjects);
  DUET_FIELD(occupied, subjects);
  DUET_FIRST_OF(occupied, subjects);
  DUET_FIELD(fence_key_sha256, as::or_empty(as::digest));
  DUET_FIELD(watchdog);
  DUET_FIELD(agents, subjects);
  DUET_FIRST_OF(agents, subjects);
  DUET_FIELD(ring);
  DUET_FIELD(interfaces, as::List{duet::Examination::interfaces_max}, as::Text{limits::reason_length});
  DUET_FIELD(checks, as::List{limits::resources});
  DUET_FIELD(files);
  DUET_FIELD(files_fault, as::Text{});
  DUET_FIELD(faults, as::List{duet::SurveyResources::faults_max});
}

}  // namespace duet::v1
