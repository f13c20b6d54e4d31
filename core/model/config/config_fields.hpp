// SPDX-License-Identifier: Apache-2.0
// One list of fields for each configuration struct. The wire codec, the JSON writer, the JSON reader and the tests'
// generator all walk these lists, so a new field is added here, to its struct, to config.proto and to the JSON schemas.
#pragma once

#include <cstddef>
#include <cstdint>
#include <tuple>
#include <type_traits>

#include "core/base/limits.hpp"
#include "core/model/config/config.hpp"

namespace duet::field {

// The formats of a field. Each user of the lists has one overload for each.
struct Id {};
struct ConstraintId {};
struct NodeName {};
struct NodeNumber {};
struct NodeReference {};  ///< the id on the wire, the name in JSON
struct FenceAgentName {};
struct Agent {};  ///< an AgentRef; one string in JSON
struct Text {};
struct Points {};  ///< a Score
struct Time {};
struct Word {};  ///< an enumeration
/// An enumeration that the first release lacks. Its first value is the default: no byte on the wire, no key in JSON.
struct LaterWord {};
struct Flag {};
struct Number {
  std::uint32_t lowest = 0;
  std::uint32_t highest = 0;
};
struct Ids {};
struct Pairs {
  bool has_secrets = false;
};
/// A list of operations, or of structs that have a field list in this file.
struct List {
  std::size_t limit = 0;
};

// What Field::wire does with a generated message.
struct Get {};
struct Set {};
struct Mutable {};

template <class Member, class Format, class Wire>
struct Field {
  const char* name;  ///< the key in JSON, and the name in error messages
  Member member;
  Format format;
  /// wire(Get{}, message), wire(Set{}, message, value) or wire(Mutable{}, message). Only core/codec calls it.
  Wire wire;
  /// The JSON reader's value for a missing key. Null: a scalar is required; lists and pairs are empty.
  const char* omitted = nullptr;
};

template <class Member, class Format, class Wire>
constexpr Field<Member, Format, Wire> make(const char* name, Member member, Wire wire, Format format,
                                           const char* omitted = nullptr) {
  return {name, member, format, wire, omitted};
}

/// The member, its field in config.proto, its format and optionally Field::omitted. Protobuf's lite runtime has no
/// reflection, so the accessors are named by a macro.
#define DUET_CONFIG_FIELD(member, proto, ...)                                                      \
  make(                                                                                            \
      #member, &Of::member,                                                                        \
      []<class Use>(Use, auto& message, [[maybe_unused]] const auto&... value) -> decltype(auto) { \
        if constexpr (std::is_same_v<Use, Get>) {                                                  \
          return message.proto();                                                                  \
        } else if constexpr (std::is_same_v<Use, Set>) {                                           \
          return message.set_##proto(value...);                                                    \
        } else {                                                                                   \
          return *message.mutable_##proto();                                                       \
        }                                                                                          \
      },                                                                                           \
      __VA_ARGS__)

/// The fields are in the order of the JSON output.
template <class Struct>
struct Fields;

// clang-format off
template <>
struct Fields<Node> {
  using Of = Node;
  static constexpr std::tuple list{
      DUET_CONFIG_FIELD(id, id, NodeNumber{}),
      DUET_CONFIG_FIELD(name, name, NodeName{}),
      DUET_CONFIG_FIELD(attributes, attributes, Pairs{})};
};

template <>
struct Fields<Primitive> {
  using Of = Primitive;
  static constexpr std::tuple list{
      DUET_CONFIG_FIELD(id, id, Id{}),
      DUET_CONFIG_FIELD(agent, agent, Agent{}),
      DUET_CONFIG_FIELD(parameters, parameters, Pairs{true}),
      DUET_CONFIG_FIELD(meta, meta, Pairs{}),
      DUET_CONFIG_FIELD(operations, operations, List{limits::operations_per_resource})};
};

template <>
struct Fields<Group> {
  using Of = Group;
  static constexpr std::tuple list{
      DUET_CONFIG_FIELD(id, id, Id{}),
      DUET_CONFIG_FIELD(members, members, Ids{}),
      DUET_CONFIG_FIELD(meta, meta, Pairs{})};
};

template <>
struct Fields<Clone> {
  using Of = Clone;
  static constexpr std::tuple list{
      DUET_CONFIG_FIELD(id, id, Id{}),
      DUET_CONFIG_FIELD(child, child, Id{}),
      DUET_CONFIG_FIELD(meta, meta, Pairs{})};
};

template <>
struct Fields<LocationRule> {
  using Of = LocationRule;
  static constexpr std::tuple list{
      DUET_CONFIG_FIELD(id, id, ConstraintId{}),
      DUET_CONFIG_FIELD(resource, resource, Id{}),
      DUET_CONFIG_FIELD(expression, expression, Text{}),
      DUET_CONFIG_FIELD(score, score, Points{}, "INFINITY"),
      DUET_CONFIG_FIELD(score_attribute, score_attribute, Text{}, ""),
      DUET_CONFIG_FIELD(role, role, LaterWord{}, "Started")};
};

template <>
struct Fields<LocationConstraint> {
  using Of = LocationConstraint;
  static constexpr std::tuple list{
      DUET_CONFIG_FIELD(id, id, ConstraintId{}),
      DUET_CONFIG_FIELD(resource, resource, Id{}),
      DUET_CONFIG_FIELD(node, node, NodeReference{}),
      DUET_CONFIG_FIELD(score, score, Points{}),
      DUET_CONFIG_FIELD(lifetime, lifetime_ns, Time{}, "0"),
      DUET_CONFIG_FIELD(role, role, LaterWord{}, "Started")};
};

template <>
struct Fields<ColocationConstraint> {
  using Of = ColocationConstraint;
  static constexpr std::tuple list{
      DUET_CONFIG_FIELD(id, id, ConstraintId{}),
      DUET_CONFIG_FIELD(resource, resource, Id{}),
      DUET_CONFIG_FIELD(with, with, Id{}),
      DUET_CONFIG_FIELD(score, score, Points{}, "INFINITY"),
      DUET_CONFIG_FIELD(role, role, LaterWord{}, "Started"),
      DUET_CONFIG_FIELD(with_role, with_role, LaterWord{}, "Started")};
};

template <>
struct Fields<OrderConstraint> {
  using Of = OrderConstraint;
  static constexpr std::tuple list{
      DUET_CONFIG_FIELD(id, id, ConstraintId{}),
      DUET_CONFIG_FIELD(first, first, Id{}),
      DUET_CONFIG_FIELD(first_action, first_action, Word{}, "start"),
      DUET_CONFIG_FIELD(then, then, Id{}),
      DUET_CONFIG_FIELD(then_action, then_action, Word{}, "start"),
      DUET_CONFIG_FIELD(kind, kind, Word{}, "Mandatory"),
      DUET_CONFIG_FIELD(symmetrical, symmetrical, Flag{}, "true")};
};

template <>
struct Fields<FenceDevice> {
  using Of = FenceDevice;
  static constexpr std::tuple list{
      DUET_CONFIG_FIELD(id, id, Id{}),
      DUET_CONFIG_FIELD(agent, agent, FenceAgentName{}),
      DUET_CONFIG_FIELD(parameters, parameters, Pairs{true}),
      DUET_CONFIG_FIELD(meta, meta, Pairs{}),
      DUET_CONFIG_FIELD(operations, operations, List{limits::operations_per_resource})};
};

template <>
struct Fields<FenceLevel> {
  using Of = FenceLevel;
  static constexpr std::tuple list{
      DUET_CONFIG_FIELD(target, target, NodeReference{}),
      DUET_CONFIG_FIELD(level, level, Number{1, 9}),
      DUET_CONFIG_FIELD(devices, devices, Ids{})};
};

template <>
struct Fields<AlertRecipient> {
  using Of = AlertRecipient;
  static constexpr std::tuple list{
      DUET_CONFIG_FIELD(id, id, Id{}),
      DUET_CONFIG_FIELD(value, value, Text{}),
      DUET_CONFIG_FIELD(description, description, Text{}, ""),
      DUET_CONFIG_FIELD(options, options, Pairs{true}),
      DUET_CONFIG_FIELD(meta, meta, Pairs{})};
};

template <>
struct Fields<Alert> {
  using Of = Alert;
  static constexpr std::tuple list{
      DUET_CONFIG_FIELD(id, id, Id{}),
      DUET_CONFIG_FIELD(path, path, Text{}, ""),
      DUET_CONFIG_FIELD(description, description, Text{}, ""),
      DUET_CONFIG_FIELD(options, options, Pairs{true}),
      DUET_CONFIG_FIELD(meta, meta, Pairs{}),
      // The bound exceeds the real limit, so that validation can explain the refusal.
      DUET_CONFIG_FIELD(recipients, recipients, List{2 * limits::alert_recipients})};
};
// clang-format on

#undef DUET_CONFIG_FIELD

template <class Struct>
concept Listed = requires {
  Fields<Struct>::list;
};

template <Listed Struct, class Visit>
constexpr void for_each(Visit visit) {
  std::apply([&](const auto&... field) { (visit(field), ...); }, Fields<Struct>::list);
}

}  // namespace duet::field
