// SPDX-License-Identifier: Apache-2.0
// The description of every struct that has a list in core/model/config_fields.hpp.
#pragma once

#include <type_traits>

#include "core/codec/config_wire.hpp"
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
  } else if constexpr (is_format<Format, field::Agent, field::Pairs>) {
    put_value(of.wire(field::Mutable{}, wire), value);
  } else if constexpr (is_format<Format, field::Ids>) {
    put_value(of.wire(field::Mutable{}, wire), value, as::List{}, as::id);
  } else if constexpr (is_format<Format, field::List>) {
    put_value(of.wire(field::Mutable{}, wire), value, as::List{});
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
  } else if constexpr (is_format<Format, field::FenceAgentName>) {
    take_agent_name(check, name, wire, out);
  } else if constexpr (is_format<Format, field::Text>) {
    check.text(name, wire, limits::parameter_value_length, out);
  } else if constexpr (is_format<Format, field::Points>) {
    std::int32_t points = 0;
    check.number(name, wire, -duet::Score::infinite, duet::Score::infinite, points);
    out = duet::Score{points};
  } else if constexpr (is_format<Format, field::LaterWord>) {
    take_value(check, name, wire, out, as::Choice{enum_values<Value>.back()});
  } else if constexpr (is_format<Format, field::Number>) {
    check.number(name, wire, format.lowest, format.highest, out);
  } else if constexpr (is_format<Format, field::Ids>) {
    take_value(check, name, wire, out, as::List{limits::resources}, as::id);
  } else if constexpr (is_format<Format, field::List>) {
    take_value(check, name, wire, out, as::List{format.limit});
  } else {
    static_assert(is_format<Format, field::NodeNumber, field::NodeReference, field::Agent, field::Time, field::Word,
                            field::Pairs, field::Flag>,
                  "a new format needs its check");
    take_value(check, name, wire, out);
  }
}

template <Pass pass, class Struct>
void listed_fields([[maybe_unused]] auto& check, auto& wire, Struct& value) {
  field::for_each<std::remove_const_t<Struct>>([&](const auto& of) {
    if constexpr (pass == Pass::put) {
      put_field(of, wire, value.*of.member);
    } else {
      take_field(check, of.name, of.format, of.wire(field::Get{}, wire), value.*of.member);
    }
  });
}

}  // namespace duet::v1
