// SPDX-License-Identifier: Apache-2.0
// The description of every struct that has a list in core/model/config/config_fields.hpp.
#pragma once

#include <tuple>
#include <type_traits>

#include "core/codec/config_wire.hpp"
#include "core/model/config/config_fields.hpp"
#include "core/model/text.hpp"

namespace duet::v1 {

template <class Format, class... Formats>
inline constexpr bool is_format = (std::is_same_v<Format, Formats> || ...);

/// The formats of parts.hpp that a format of config_fields.hpp stands for. The other types have an obvious one.
template <class Value, class Format>
constexpr auto wire_formats([[maybe_unused]] Format format) {
  if constexpr (is_format<Format, field::Id>) {
    return std::tuple{as::id};
  } else if constexpr (is_format<Format, field::ConstraintId>) {
    return std::tuple{as::constraint_id};
  } else if constexpr (is_format<Format, field::NodeName>) {
    return std::tuple{as::node_name};
  } else if constexpr (is_format<Format, field::FenceAgentName>) {
    return std::tuple{as::agent_name};
  } else if constexpr (is_format<Format, field::Text>) {
    return std::tuple{as::ExactText{limits::parameter_value_length}};
  } else if constexpr (is_format<Format, field::LaterWord>) {
    return std::tuple{as::Choice{enum_values<Value>.back()}};
  } else if constexpr (is_format<Format, field::Number>) {
    return std::tuple{as::Number{format.lowest, format.highest}};
  } else if constexpr (is_format<Format, field::Ids>) {
    return std::tuple{as::List{limits::resources}, as::id};
  } else if constexpr (is_format<Format, field::List>) {
    return std::tuple{as::List{format.limit}};
  } else {
    static_assert(is_format<Format, field::NodeNumber, field::NodeReference, field::Agent, field::Points, field::Time,
                            field::Word, field::Pairs, field::Flag>,
                  "a new format needs its check");
    return std::tuple{};
  }
}

inline void put_value(std::int32_t& wire, duet::Score value) {
  wire = value.value();
}
inline void take_value(Check& check, const char* field, std::int32_t wire, duet::Score& out) {
  std::int32_t points = 0;
  check.number(field, wire, -duet::Score::infinite, duet::Score::infinite, points);
  out = duet::Score{points};
}

template <Pass pass, class Field, class Wire, class Value, class... Format>
void listed_field([[maybe_unused]] auto& check, const Field& of, Wire& wire, Value& value, Format... format) {
  using Part = decltype(of.wire(field::Get{}, wire));
  if constexpr (pass != Pass::put) {
    take_value(check, of.name, of.wire(field::Get{}, wire), value, format...);
  } else if constexpr (std::is_reference_v<Part>) {
    put_value(of.wire(field::Mutable{}, wire), value, format...);
  } else {
    Part scalar{};
    put_value(scalar, value, format...);
    of.wire(field::Set{}, wire, scalar);
  }
}

template <Pass pass, class Struct>
void listed_fields(auto& check, auto& wire, Struct& value) {
  field::for_each<std::remove_const_t<Struct>>([&](const auto& of) {
    auto& member = value.*of.member;
    std::apply([&](auto... format) { listed_field<pass>(check, of, wire, member, format...); },
               wire_formats<std::remove_cvref_t<decltype(member)>>(of.format));
  });
}

}  // namespace duet::v1
