// SPDX-License-Identifier: Apache-2.0
// What a machine tells of itself for the examination.
#include "core/codec/examination_wire.hpp"

#include "core/base/limits.hpp"
#include "core/codec/config_wire.hpp"
#include "core/codec/parts.hpp"

namespace duet::v1 {

namespace {

constexpr std::size_t units_max = 256;   // of all resources that systemd runs, and a dozen of other cluster managers
constexpr std::size_t vacant_max = 64;   // one for each address that is a resource
constexpr std::size_t agents_max = 512;  // different ones, of resources and fence devices
constexpr std::size_t agent_text_length = limits::unit_name_length + 16;  // with the standard in front

}  // namespace

void put(UnitFact& wire, const duet::UnitFact& value) {
  wire.set_name(value.name);
  wire.set_installed(value.installed);
  wire.set_active(value.active);
  wire.set_enabled(value.enabled);
  wire.set_complaint(display_text(value.complaint, limits::reason_length));
  wire.set_masked(value.masked);
  wire.set_only_warns(value.only_warns);
  wire.set_boot_cause(display_text(value.boot_cause, limits::reason_length));
  wire.set_wrapper(value.wrapper);
  put_names(*wire.mutable_members(), value.members);
  put_names(*wire.mutable_strays(), value.strays);
  put_names(*wire.mutable_activates(), value.activates);
  put_names(*wire.mutable_activators(), value.activators);
  wire.set_stop_timeout_ms(value.stop_timeout_ms);
}

void take(Check& check, const UnitFact& wire, duet::UnitFact& value) {
  take_unit_name(check, "name", wire.name(), value.name);
  value.installed = wire.installed();
  value.active = wire.active();
  value.enabled = wire.enabled();
  check.text("complaint", wire.complaint(), limits::reason_length, value.complaint);
  value.masked = wire.masked();
  value.only_warns = wire.only_warns();
  check.text("boot_cause", wire.boot_cause(), limits::reason_length, value.boot_cause);
  value.wrapper = wire.wrapper();
  take_names(check, "members", wire.members(), related_units_max, value.members);
  take_names(check, "strays", wire.strays(), related_units_max, value.strays);
  take_names(check, "activates", wire.activates(), related_units_max, value.activates);
  take_names(check, "activators", wire.activators(), related_units_max, value.activators);
  check.milliseconds("stop_timeout_ms", wire.stop_timeout_ms(), value.stop_timeout_ms);
}

void put(AgentFact& wire, const duet::AgentFact& value) {
  wire.set_agent(value.agent);
  wire.set_installed(value.installed);
  wire.set_refusal(display_text(value.refusal, limits::reason_length));
}

void take(Check& check, const AgentFact& wire, duet::AgentFact& value) {
  check.text("agent", wire.agent(), agent_text_length, value.agent);
  value.installed = wire.installed();
  check.text("refusal", wire.refusal(), limits::reason_length, value.refusal);
}

void put(OccupiedAddress& wire, const duet::OccupiedAddress& value) {
  wire.set_address(value.address);
  wire.set_hardware(value.hardware);
}

void take(Check& check, const OccupiedAddress& wire, duet::OccupiedAddress& value) {
  check.name("address", wire.address(), value.address);
  check.name("hardware", wire.hardware(), value.hardware);
}

void put(RingFact& wire, const duet::RingFact& value) {
  wire.set_cluster(display_text(value.cluster, limits::reason_length));
  put_texts(*wire.mutable_addresses(), value.addresses, limits::reason_length);
  put_texts(*wire.mutable_settings(), value.settings, limits::reason_length);
  wire.set_key_sha256(value.key_sha256);
  wire.set_key_unread(value.key_unread);
}

void take(Check& check, const RingFact& wire, duet::RingFact& value) {
  check.text("cluster", wire.cluster(), limits::reason_length, value.cluster);
  take_texts(check, "addresses", wire.addresses(), ring_entries_max, limits::reason_length, value.addresses);
  take_texts(check, "settings", wire.settings(), ring_entries_max, limits::reason_length, value.settings);
  check.digest_or_empty("key_sha256", wire.key_sha256(), value.key_sha256);
  value.key_unread = wire.key_unread();
}

void put(ExamineMachine& wire, const duet::ExamineMachine& value) {
  put_names(*wire.mutable_units(), value.units);
  put_names(*wire.mutable_vacant(), value.vacant);
  put_names(*wire.mutable_agents(), value.agents);
}

void take(Check& check, const ExamineMachine& wire, duet::ExamineMachine& value) {
  if (!check.within("units", static_cast<std::size_t>(wire.units_size()), units_max)) return;
  for (int i = 0; i < wire.units_size(); ++i) {
    const Check::Scope scope{check, "units", static_cast<std::size_t>(i)};
    take_unit_name(check, "", wire.units(i), value.units.emplace_back());
  }
  take_names(check, "vacant", wire.vacant(), vacant_max, value.vacant);
  take_texts(check, "agents", wire.agents(), agents_max, agent_text_length, value.agents);
}

void put(Examination& wire, const duet::Examination& value) {
  put_list(*wire.mutable_units(), value.units);
  put_list(*wire.mutable_occupied(), value.occupied);
  wire.set_fence_key_sha256(value.fence_key_sha256);
  wire.set_watchdog(value.watchdog);
  put_list(*wire.mutable_agents(), value.agents);
  if (value.ring) put(*wire.mutable_ring(), *value.ring);
  put_texts(*wire.mutable_interfaces(), value.interfaces, limits::reason_length);
}

void take(Check& check, const Examination& wire, duet::Examination& value) {
  take_list(check, "units", wire.units(), units_max, value.units);
  take_list(check, "occupied", wire.occupied(), vacant_max, value.occupied);
  check.digest_or_empty("fence_key_sha256", wire.fence_key_sha256(), value.fence_key_sha256);
  value.watchdog = wire.watchdog();
  take_list(check, "agents", wire.agents(), agents_max, value.agents);
  if (wire.has_ring()) take_part(check, "ring", wire.ring(), value.ring.emplace());
  take_texts(check, "interfaces", wire.interfaces(), duet::Examination::interfaces_max, limits::reason_length,
             value.interfaces);
}

}  // namespace duet::v1
