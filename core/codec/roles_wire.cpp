// SPDX-License-Identifier: Apache-2.0
// See roles_wire.hpp.
#include "core/codec/roles_wire.hpp"

#include "core/base/limits.hpp"

namespace duet::v1 {

DUET_MESSAGE(RoleStep) {
  DUET_FIELD_AS(active, value.lists.active, as::List{limits::nodes});
  DUET_FIELD_AS(promoted, value.lists.promoted, as::List{limits::nodes});
  DUET_FIELD_AS(demote, value.lists.of(Phase::demote), as::List{limits::nodes});
  DUET_FIELD_AS(stop, value.lists.of(Phase::stop), as::List{limits::nodes});
  DUET_FIELD_AS(start, value.lists.of(Phase::start), as::List{limits::nodes});
  DUET_FIELD_AS(promote, value.lists.of(Phase::promote), as::List{limits::nodes});
  DUET_FIELD(phase, as::Choice{Phase::promote});
  DUET_FIELD(stage, as::Choice{Stage::post});
}

DUET_MESSAGE(RoleChange) {
  DUET_FIELD(step);
  DUET_FIELD(ordered, as::List{limits::nodes});
}

DUET_MESSAGE(RoleChangeEnd) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(reported, as::List{limits::nodes});
}

DUET_MESSAGE(AttributeKey) {
  DUET_FIELD(kind, as::Choice{AttributeKind::cluster});
  if (pass == Pass::put || value.kind != AttributeKind::cluster) {
    DUET_FIELD(node);
  } else if constexpr (pass == Pass::take) {
    if (wire.node() != 0)
      check.refuse("node", std::to_string(wire.node()), "0, as it must be for an attribute of the cluster");
  }
  DUET_FIELD(name, as::name);
}

DUET_MESSAGE(AttributeStamp) {
  DUET_FIELD(epoch);
  DUET_FIELD(clock);
  DUET_FIELD(writer);
}

DUET_MESSAGE(AttributeWrite) {
  DUET_FIELD(key);
  DUET_FIELD(value, as::ExactText{limits::attribute_value_length});
  DUET_FIELD(stamp);
  DUET_FIELD(boot);
  DUET_TIME(delay);
}

DUET_MESSAGE(AttributeState) {
  DUET_FIELD(newest);
  DUET_FIELD(in_force, as::ExactText{limits::attribute_value_length});
}

void put_value(Repeated<AttributeState>& wire, const AttributeTable& values) {
  for (const auto& [key, attribute] : values) put(*wire.Add(), attribute);
}

void take_value(Check& check, const char* field, const Repeated<AttributeState>& wire, AttributeTable& out) {
  std::vector<duet::AttributeState> attributes;
  // Allow twice the limit, because each node may have reached it during a partition.
  take_value(check, field, wire, attributes, as::List{2 * limits::attributes});
  for (std::size_t i = 0; i < attributes.size(); ++i) {
    const Check::Scope scope{check, field, i};
    const duet::AttributeKey key = attributes[i].newest.key;
    if (!out.empty() && key <= out.rbegin()->first) {
      check.refuse("key", key.name, "after the key before it: elements are ascending");
    }
    out.emplace_hint(out.end(), key, std::move(attributes[i]));
  }
}

}  // namespace duet::v1
