// SPDX-License-Identifier: Apache-2.0
// Configuration, message by message: put() writes the fields, take() checks each of them.
#include "core/codec/config_wire.hpp"

#include <algorithm>
#include <array>

#include "core/agentapi/agent_name.hpp"
#include "core/base/limits.hpp"
#include "core/codec/alert_wire.hpp"
#include "core/codec/enums.hpp"
#include "core/codec/field_wire.hpp"

namespace duet::v1 {

void take_unit_name(Check& check, const char* field, const std::string& wire, std::string& out) {
  if (!check.within(field, wire.size(), limits::unit_name_length)) return;
  if (!duet::unit_name(wire)) return check.refuse(field, wire, "the name of a unit");
  out = wire;
}

void take_agent_name(Check& check, const char* field, const std::string& wire, std::string& out) {
  if (!check.within(field, wire.size(), limits::agent_name_length)) return;
  if (!is_agent_name(wire)) {
    return check.refuse(field, wire, "the name of an agent: letters, digits, '_', '.', '-', no leading '.' or '-'");
  }
  out = wire;
}

void put_attributes(Repeated<Pair>& wire, const duet::Attributes& values) {
  for (const auto& [name, value] : values) {
    Pair& pair = *wire.Add();
    pair.set_name(name);
    pair.set_value(value);
  }
}

void take_attributes(Check& check, const char* field, const Repeated<Pair>& wire, duet::Attributes& out) {
  const auto size = static_cast<std::size_t>(wire.size());
  if (!check.within(field, size, limits::parameters_per_resource)) return;
  for (std::size_t i = 0; i < size; ++i) {
    const Check::Scope scope{check, field, i};
    const Pair& pair = wire.Get(static_cast<int>(i));
    if (i > 0 && pair.name() <= wire.Get(static_cast<int>(i) - 1).name()) {
      check.refuse("name", pair.name(), "after the name before it: pairs are strictly ascending");
    }
    std::string name;
    std::string value;
    check.name("name", pair.name(), name);
    check.text("value", pair.value(), limits::parameter_value_length, value);
    out.emplace_hint(out.end(), std::move(name), std::move(value));
  }
}

void put(AgentRef& wire, const duet::AgentRef& value) {
  wire.set_standard(value.standard);
  wire.set_provider(value.provider);
  wire.set_type(value.type);
}

void take(Check& check, const AgentRef& wire, duet::AgentRef& value) {
  constexpr std::array<std::string_view, 5> standards{"ocf", "systemd", "service", "lsb", "stonith"};
  if (std::find(standards.begin(), standards.end(), wire.standard()) == standards.end()) {
    return check.refuse("standard", wire.standard(), "one of ocf, systemd, service, lsb, stonith");
  }
  value.standard = wire.standard();
  if (value.standard == "ocf") {
    take_agent_name(check, "provider", wire.provider(), value.provider);
  } else if (!wire.provider().empty()) {
    check.refuse("provider", wire.provider(), "empty, as it must be for all but ocf");
  }
  const bool unit = value.may_be_unit();
  if (unit) {
    take_unit_name(check, "type", wire.type(), value.type);
  } else {
    take_agent_name(check, "type", wire.type(), value.type);
  }
}

void put(Operation& wire, const duet::Operation& value) {
  wire.set_action(value.action);
  wire.set_interval_ns(value.interval.count());
  if (value.timeout) wire.set_timeout_ns(value.timeout->count());
  if (value.on_fail) wire.set_on_fail(to_wire(*value.on_fail));
  wire.set_disabled(!value.enabled);
  wire.set_start_delay_ns(value.start_delay.count());
  put_attributes(*wire.mutable_extra(), value.extra);
}

void take(Check& check, const Operation& wire, duet::Operation& value) {
  check.name("action", wire.action(), value.action);
  check.duration("interval", wire.interval_ns(), value.interval);
  if (wire.has_timeout_ns()) check.duration("timeout", wire.timeout_ns(), value.timeout.emplace());
  if (wire.has_on_fail()) take_enum(check, "on_fail", wire.on_fail(), value.on_fail.emplace());
  value.enabled = !wire.disabled();
  check.duration("start_delay", wire.start_delay_ns(), value.start_delay);
  take_attributes(check, "extra", wire.extra(), value.extra);
}

void put(Primitive& wire, const duet::Primitive& value) {
  put_fields(wire, value);
}

void take(Check& check, const Primitive& wire, duet::Primitive& value) {
  take_fields(check, wire, value);
}

void put(Group& wire, const duet::Group& value) {
  put_fields(wire, value);
}

void take(Check& check, const Group& wire, duet::Group& value) {
  take_fields(check, wire, value);
  if (wire.members().empty()) check.refuse("members", {}, "a list of members: it is empty");
}

void put(Clone& wire, const duet::Clone& value) {
  put_fields(wire, value);
}

void take(Check& check, const Clone& wire, duet::Clone& value) {
  take_fields(check, wire, value);
}

void put(LocationRule& wire, const duet::LocationRule& value) {
  put_fields(wire, value);
}

void take(Check& check, const LocationRule& wire, duet::LocationRule& value) {
  take_fields(check, wire, value);
}

void put(LocationConstraint& wire, const duet::LocationConstraint& value) {
  put_fields(wire, value);
}

void take(Check& check, const LocationConstraint& wire, duet::LocationConstraint& value) {
  take_fields(check, wire, value);
}

void put(ColocationConstraint& wire, const duet::ColocationConstraint& value) {
  put_fields(wire, value);
}

void take(Check& check, const ColocationConstraint& wire, duet::ColocationConstraint& value) {
  take_fields(check, wire, value);
}

void put(OrderConstraint& wire, const duet::OrderConstraint& value) {
  put_fields(wire, value);
}

void take(Check& check, const OrderConstraint& wire, duet::OrderConstraint& value) {
  take_fields(check, wire, value);
}

void put(FenceDevice& wire, const duet::FenceDevice& value) {
  put_fields(wire, value);
}

void take(Check& check, const FenceDevice& wire, duet::FenceDevice& value) {
  take_fields(check, wire, value);
}

void put(FenceLevel& wire, const duet::FenceLevel& value) {
  put_fields(wire, value);
}

void take(Check& check, const FenceLevel& wire, duet::FenceLevel& value) {
  take_fields(check, wire, value);
}

void put(Node& wire, const duet::Node& value) {
  put_fields(wire, value);
}

void take(Check& check, const Node& wire, duet::Node& value) {
  take_fields(check, wire, value);
}

void put(ClusterConfig& wire, const duet::ClusterConfig& value) {
  wire.set_name(value.name);
  put_list(*wire.mutable_nodes(), value.nodes);
  put_attributes(*wire.mutable_properties(), properties_with_alerts(value));
  put_attributes(*wire.mutable_resource_defaults(), value.resource_defaults);
  put_attributes(*wire.mutable_operation_defaults(), value.operation_defaults);
  put_list(*wire.mutable_primitives(), value.primitives);
  put_list(*wire.mutable_groups(), value.groups);
  put_list(*wire.mutable_locations(), value.locations);
  put_list(*wire.mutable_colocations(), value.colocations);
  put_list(*wire.mutable_orders(), value.orders);
  put_list(*wire.mutable_devices(), value.devices);
  put_list(*wire.mutable_levels(), value.levels);
  put_list(*wire.mutable_clones(), value.clones);
  put_list(*wire.mutable_rules(), value.rules);
}

void take(Check& check, const ClusterConfig& wire, duet::ClusterConfig& value) {
  check.name_or_empty("name", wire.name(), value.name);
  take_list(check, "nodes", wire.nodes(), limits::nodes, value.nodes);
  for (std::size_t i = 1; i < value.nodes.size(); ++i) {
    if (value.nodes[i].id <= value.nodes[i - 1].id) {
      check.refuse("nodes", std::to_string(value.nodes[i].id.get()), "after the id before it: nodes are ascending");
    }
  }
  take_attributes(check, "properties", wire.properties(), value.properties);
  value.alerts = extract_alerts(value.properties);
  take_attributes(check, "resource_defaults", wire.resource_defaults(), value.resource_defaults);
  take_attributes(check, "operation_defaults", wire.operation_defaults(), value.operation_defaults);
  take_list(check, "primitives", wire.primitives(), limits::resources, value.primitives);
  take_list(check, "groups", wire.groups(), limits::resources, value.groups);
  take_list(check, "locations", wire.locations(), limits::constraints, value.locations);
  take_list(check, "colocations", wire.colocations(), limits::constraints, value.colocations);
  take_list(check, "orders", wire.orders(), limits::constraints, value.orders);
  take_list(check, "devices", wire.devices(), limits::resources, value.devices);
  take_list(check, "levels", wire.levels(), limits::resources, value.levels);
  take_list(check, "clones", wire.clones(), limits::resources, value.clones);
  take_list(check, "rules", wire.rules(), limits::constraints, value.rules);
}

void put(ConfigPosition& wire, const duet::ConfigPosition& value) {
  wire.set_epoch(value.epoch);
  wire.set_index(value.index);
}

void take(Check& /*check*/, const ConfigPosition& wire, duet::ConfigPosition& value) {
  value.epoch = wire.epoch();
  value.index = wire.index();
}

void put(Unconfirmed& wire, const duet::Unconfirmed& value) {
  put(*wire.mutable_since(), value.since);
  wire.set_within_ns(value.within.count());
  put(*wire.mutable_before(), value.before);
}

void take(Check& check, const Unconfirmed& wire, duet::Unconfirmed& value) {
  take_part(check, "since", wire.since(), value.since);
  check.duration("within", wire.within_ns(), value.within);
  take_part(check, "before", wire.before(), value.before);
}

void put(ConfigEntry& wire, const duet::ConfigEntry& value) {
  put(*wire.mutable_position(), value.position);
  wire.set_previous_hash(value.previous_hash);
  wire.set_hash(value.hash);
  wire.set_author(value.author);
  wire.set_command(value.command);
  wire.set_unix_ms(value.unix_ms);
  put(*wire.mutable_config(), value.config);
  if (value.unconfirmed) put(*wire.mutable_unconfirmed(), *value.unconfirmed);
}

void take(Check& check, const ConfigEntry& wire, duet::ConfigEntry& value) {
  take_part(check, "position", wire.position(), value.position);
  check.digest_or_empty("previous_hash", wire.previous_hash(), value.previous_hash);
  check.digest_or_empty("hash", wire.hash(), value.hash);
  check.name_or_empty("author", wire.author(), value.author);
  check.text("command", wire.command(), limits::command_length, value.command);
  check.wall_time("unix_ms", wire.unix_ms(), value.unix_ms);
  take_part(check, "config", wire.config(), value.config);
  if (wire.has_unconfirmed()) take_part(check, "unconfirmed", wire.unconfirmed(), value.unconfirmed.emplace());
}

}  // namespace duet::v1
