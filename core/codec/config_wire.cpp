// SPDX-License-Identifier: Apache-2.0
// Configuration, message by message: put() writes the fields, take() checks each of them.
#include "core/codec/config_wire.hpp"

#include <algorithm>
#include <array>

#include "core/agentapi/agent_name.hpp"
#include "core/base/limits.hpp"
#include "core/codec/alert_wire.hpp"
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

void put_value(Repeated<Pair>& wire, const duet::Attributes& values, as::List /*list*/) {
  for (const auto& [name, value] : values) {
    Pair& pair = *wire.Add();
    pair.set_name(name);
    pair.set_value(value);
  }
}

void take_value(Check& check, const char* field, const Repeated<Pair>& wire, duet::Attributes& out, as::List list) {
  const auto size = static_cast<std::size_t>(wire.size());
  if (!check.within(field, size, list.limit)) return;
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
  if (!std::ranges::contains(standards, wire.standard())) {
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

DUET_MESSAGE(Operation) {
  DUET_FIELD(action, as::name);
  DUET_TIME(interval);
  DUET_TIME(timeout);
  DUET_FIELD(on_fail);
  if constexpr (pass == Pass::put) wire.set_disabled(!value.enabled);
  if constexpr (pass == Pass::take) value.enabled = !wire.disabled();
  DUET_TIME(start_delay);
  DUET_FIELD(extra);
}

DUET_MESSAGE(Group) {
  listed_fields<pass>(check, wire, value);
  if constexpr (pass == Pass::take) {
    if (wire.members().empty()) check.refuse("members", {}, "a list of members: it is empty");
  }
}

DUET_MESSAGE(Primitive) {
  listed_fields<pass>(check, wire, value);
}

DUET_MESSAGE(Clone) {
  listed_fields<pass>(check, wire, value);
}

DUET_MESSAGE(LocationRule) {
  listed_fields<pass>(check, wire, value);
}

DUET_MESSAGE(LocationConstraint) {
  listed_fields<pass>(check, wire, value);
}

DUET_MESSAGE(ColocationConstraint) {
  listed_fields<pass>(check, wire, value);
}

DUET_MESSAGE(OrderConstraint) {
  listed_fields<pass>(check, wire, value);
}

DUET_MESSAGE(FenceDevice) {
  listed_fields<pass>(check, wire, value);
}

DUET_MESSAGE(FenceLevel) {
  listed_fields<pass>(check, wire, value);
}

DUET_MESSAGE(Node) {
  listed_fields<pass>(check, wire, value);
}

DUET_MESSAGE(ClusterConfig) {
  DUET_FIELD(name, as::or_empty(as::name));
  DUET_FIELD(nodes, as::List{limits::nodes});
  if constexpr (pass == Pass::put) {
    put_value(*wire.mutable_properties(), properties_with_alerts(value));
  } else {
    for (std::size_t i = 1; i < value.nodes.size(); ++i) {
      if (value.nodes[i].id <= value.nodes[i - 1].id) {
        check.refuse("nodes", std::to_string(value.nodes[i].id.get()), "after the id before it: nodes are ascending");
      }
    }
    DUET_FIELD(properties);
    value.alerts = extract_alerts(value.properties);
  }
  DUET_FIELD(resource_defaults);
  DUET_FIELD(operation_defaults);
  DUET_FIELD(primitives, as::List{limits::resources});
  DUET_FIELD(groups, as::List{limits::resources});
  DUET_FIELD(locations, as::List{limits::constraints});
  DUET_FIELD(colocations, as::List{limits::constraints});
  DUET_FIELD(orders, as::List{limits::constraints});
  DUET_FIELD(devices, as::List{limits::resources});
  DUET_FIELD(levels, as::List{limits::resources});
  DUET_FIELD(clones, as::List{limits::resources});
  DUET_FIELD(rules, as::List{limits::constraints});
}

DUET_MESSAGE(ConfigPosition) {
  DUET_FIELD(epoch);
  DUET_FIELD(index);
}

DUET_MESSAGE(Unconfirmed) {
  DUET_FIELD(since);
  DUET_TIME(within);
  DUET_FIELD(before);
}

DUET_MESSAGE(ConfigEntry) {
  DUET_FIELD(position);
  DUET_FIELD(previous_hash, as::or_empty(as::digest));
  DUET_FIELD(hash, as::or_empty(as::digest));
  DUET_FIELD(author, as::or_empty(as::name));
  DUET_FIELD(command, as::ExactText{limits::command_length});
  DUET_FIELD(unix_ms, as::WallTime{});
  DUET_FIELD(config);
  DUET_FIELD(unconfirmed);
}

}  // namespace duet::v1
