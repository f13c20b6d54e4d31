// SPDX-License-Identifier: Apache-2.0
// put() and take() for every struct that has a list in core/model/config_fields.hpp.
#pragma once

#include <type_traits>

#include "core/codec/config_wire.hpp"
#include "core/codec/enums.hpp"
#include "core/codec/roles_wire.hpp"
#include "core/model/config_fields.hpp"
#include "core/model/text.hpp"

namespace duet::v1 {

template <class Format, class... Formats>
inline constexpr bool is_format = (std::is_same_v<Format, Formats> || ...);

template <class Field, class Wire, class Value>
void put_field(const Field& of, Wire& wire, const Value& value) {
  using Format = decltype(Field::format);
  if constexpr (is_format<Format, field::NodeNumber, field::NodeReference>) {
    of.wire(field::Set{}, wire, value.get());
  } else if constexpr (is_format<Format, field::Points>) {
    of.wire(field::Set{}, wire, value.value());
  } else if constexpr (is_format<Format, field::Time>) {
    of.wire(field::Set{}, wire, value.count());
  } else if constexpr (is_format<Format, field::Word>) {
    of.wire(field::Set{}, wire, to_wire(value));
  } else if constexpr (is_format<Format, field::LaterWord>) {
    of.wire(field::Set{}, wire, static_cast<std::uint32_t>(value));
  } else if constexpr (is_format<Format, field::Agent>) {
    put(of.wire(field::Mutable{}, wire), value);
  } else if constexpr (is_format<Format, field::Ids>) {
    put_ids(of.wire(field::Mutable{}, wire), value);
  } else if constexpr (is_format<Format, field::Pairs>) {
    put_attributes(of.wire(field::Mutable{}, wire), value);
  } else if constexpr (is_format<Format, field::List>) {
    put_list(of.wire(field::Mutable{}, wire), value);
  } else {
    of.wire(field::Set{}, wire, value);
  }
}

template <class Format, class Wire, class Value>
void take_field(Check& check, const char* name, [[maybe_unused]] Format format, const Wire& wire, Value& out) {
  if constexpr (is_format<Format, field::Id>) {
    check.id(name, wire, out);
  } else if constexpr (is_format<Format, field::ConstraintId>) {
    check.constraint_id(name, wire, out);
  } else if constexpr (is_format<Format, field::NodeName>) {
    check.node_name(name, wire, out);
  } else if constexpr (is_format<Format, field::NodeNumber, field::NodeReference>) {
    check.node(name, wire, out);
  } else if constexpr (is_format<Format, field::FenceAgentName>) {
    take_agent_name(check, name, wire, out);
  } else if constexpr (is_format<Format, field::Agent>) {
    take_part(check, name, wire, out);
  } else if constexpr (is_format<Format, field::Text>) {
    check.text(name, wire, limits::parameter_value_length, out);
  } else if constexpr (is_format<Format, field::Points>) {
    std::int32_t points = 0;
    check.number(name, wire, -duet::Score::infinite, duet::Score::infinite, points);
    out = duet::Score{points};
  } else if constexpr (is_format<Format, field::Time>) {
    check.duration(name, wire, out);
  } else if constexpr (is_format<Format, field::Word>) {
    take_enum(check, name, wire, out);
  } else if constexpr (is_format<Format, field::LaterWord>) {
    take_choice(check, name, wire, enum_values<Value>.back(), out);
  } else if constexpr (is_format<Format, field::Number>) {
    check.number(name, wire, format.lowest, format.highest, out);
  } else if constexpr (is_format<Format, field::Ids>) {
    take_ids(check, name, wire, limits::resources, out);
  } else if constexpr (is_format<Format, field::Pairs>) {
    take_attributes(check, name, wire, out);
  } else if constexpr (is_format<Format, field::List>) {
    take_list(check, name, wire, format.limit, out);
  } else {
    static_assert(is_format<Format, field::Flag>, "a new format needs its check");
    out = wire;
  }
}

template <class Wire, field::Listed Struct>
void put_fields(Wire& wire, const Struct& value) {
  field::for_each<Struct>([&](const auto& of) { put_field(of, wire, value.*of.member); });
}

template <class Wire, field::Listed Struct>
void take_fields(Check& check, const Wire& wire, Struct& value) {
  field::for_each<Struct>(
      [&](const auto& of) { take_field(check, of.name, of.format, of.wire(field::Get{}, wire), value.*of.member); });
}

}  // namespace duet::v1
