// SPDX-License-Identifier: Apache-2.0
// One description of a message gives put(), take() and, if it holds secrets, wipe():
//
//   DUET_MESSAGE(KnownNode) {
//     DUET_FIELD(name, as::node_name);
//     DUET_FIELD(addresses, as::List{64}, as::name);
//   }
//
// The description sees `wire`, `value` and `pass`, and while it takes also `check`. parts.hpp has the formats.
// Protobuf's lite runtime has no reflection, so macros name the accessors.
#pragma once

#include <algorithm>
#include <optional>
#include <variant>

#include "core/base/wipe.hpp"
#include "core/codec/parts.hpp"

namespace duet::v1 {

enum class Pass { put, take, wipe };

template <Message Wire>
auto wipe(Repeated<Wire>& list) -> decltype(wipe(*list.begin())) {
  for (Wire& element : list) wipe(element);
}

template <class Wire>
concept HasSecrets = requires(std::remove_cvref_t<Wire>& wire) {
  wipe(wire);
};

template <class Value>
const Value* if_present(const Value& value) {
  return &value;
}
template <class Value>
const Value* if_present(const std::optional<Value>& value) {
  return value ? &*value : nullptr;
}

/// The elements that `values` has from the index `from` to before `to`.
template <class Value>
std::vector<Value> slice(const std::vector<Value>& values, std::size_t from, std::size_t to) {
  const auto at = [&](std::size_t i) {
    return values.begin() + static_cast<std::ptrdiff_t>(std::min(i, values.size()));
  };
  return std::vector<Value>(at(from), at(to));
}

/// An alternative of a variant, and the accessors of its field in a oneof.
template <class Value, class Wire, class Part>
struct Case {
  using Alternative = Value;
  const char* name;
  bool (Wire::*is_set)() const;
  const Part& (Wire::*get)() const;
  Part* (Wire::*change)();

  /// Whether it is the chosen one.
  template <Pass pass>
  bool convert([[maybe_unused]] auto& check, auto& wire, [[maybe_unused]] auto& body) const {
    static_assert(HasSecrets<Wire> || !HasSecrets<Part>, "the message needs DUET_SECRET_MESSAGE");
    if constexpr (pass == Pass::put) {
      if (!std::holds_alternative<Value>(body)) return false;
      put(*(wire.*change)(), *std::get_if<Value>(&body));
    } else {
      if (!(wire.*is_set)()) return false;
      if constexpr (pass == Pass::take) take_value(check, name, (wire.*get)(), body.template emplace<Value>());
      if constexpr (pass == Pass::wipe && HasSecrets<Part>) wipe(*(wire.*change)());
    }
    return true;
  }
};

template <class Value, class Wire, class Part>
Case<Value, Wire, Part> make_case(const char* name, bool (Wire::*is_set)() const, const Part& (Wire::*get)() const,
                                  Part* (Wire::*change)()) {
  return {name, is_set, get, change};
}

/// An alternative that is no message. The description converts it by itself.
template <class Value>
struct ByHand {
  using Alternative = Value;
  template <Pass pass>
  bool convert(auto& /*check*/, auto& /*wire*/, auto& /*body*/) const {
    return false;
  }
};

/// `expected` is for the refusal of a message without any of the cases; null if such a message is allowed.
template <Pass pass, class Body, class... Cases>
void one_of(auto& check, auto& wire, Body& body, [[maybe_unused]] const char* field,
            [[maybe_unused]] const char* expected, const Cases&... cases) {
  static_assert(std::is_same_v<std::remove_const_t<Body>, std::variant<typename Cases::Alternative...>>,
                "each alternative needs a case, in the order of the variant");
  if ((cases.template convert<pass>(check, wire, body) || ...)) return;
  if constexpr (pass == Pass::take) {
    if (expected != nullptr) check.refuse(field, {}, expected);
  }
}

/// Stands for the Check in the passes that have none.
inline constexpr std::monostate unchecked;

}  // namespace duet::v1

// The arguments are names of types and accessors, which cannot stand in parentheses.
// NOLINTBEGIN(bugprone-macro-parentheses)

/// For a header, if other files use the message.
#define DUET_DECLARE_MESSAGE(Name)               \
  void put(Name& wire, const duet::Name& value); \
  void take(Check& check, const Name& wire, duet::Name& value)
#define DUET_DECLARE_SECRET_MESSAGE(Name) \
  void wipe(Name& wire);                  \
  DUET_DECLARE_MESSAGE(Name)

#define DUET_DESCRIPTION(Wire) \
  template <Pass pass>         \
  static void describe_##Wire([[maybe_unused]] auto& check, auto& wire, auto& value)

/// For a generated message whose type in the model has another name.
#define DUET_MESSAGE_AS(Wire, Value)                        \
  DUET_DESCRIPTION(Wire);                                   \
  void put(Wire& wire, const Value& value) {                \
    describe_##Wire<Pass::put>(unchecked, wire, value);     \
  }                                                         \
  void take(Check& check, const Wire& wire, Value& value) { \
    describe_##Wire<Pass::take>(check, wire, value);        \
  }                                                         \
  DUET_DESCRIPTION(Wire)
#define DUET_MESSAGE(Name) DUET_MESSAGE_AS(Name, duet::Name)

/// For a message with a SecretText in it, at any depth. wipe() overwrites the generated message's copy.
#define DUET_SECRET_MESSAGE(Name)                        \
  DUET_DESCRIPTION(Name);                                \
  void wipe(Name& wire) {                                \
    const duet::Name value;                              \
    describe_##Name<Pass::wipe>(unchecked, wire, value); \
  }                                                      \
  DUET_MESSAGE(Name)

/// A std::optional is a field with presence. `name` is for refusals.
#define DUET_NAMED_FIELD(proto, name, member, ...)                                                                \
  do {                                                                                                            \
    constexpr bool is_secret = std::is_same_v<std::remove_cvref_t<decltype(member)>, SecretText>;                 \
    if constexpr (pass == Pass::wipe) {                                                                           \
      if constexpr (is_secret) duet::wipe(*wire.mutable_##proto());                                               \
      if constexpr (HasSecrets<decltype(wire.proto())>) wipe(*wire.mutable_##proto());                            \
    } else if constexpr (pass == Pass::put) {                                                                     \
      static_assert(HasSecrets<decltype(wire)> || !(is_secret || HasSecrets<decltype(wire.proto())>),             \
                    "the message needs DUET_SECRET_MESSAGE");                                                     \
      const auto* present = if_present(member);                                                                   \
      if (present == nullptr) break;                                                                              \
      if constexpr (std::is_reference_v<decltype(wire.proto())>) {                                                \
        put_value(*wire.mutable_##proto(), *present __VA_OPT__(, ) __VA_ARGS__);                                  \
      } else {                                                                                                    \
        decltype(wire.proto()) scalar{};                                                                          \
        put_value(scalar, *present __VA_OPT__(, ) __VA_ARGS__);                                                   \
        wire.set_##proto(scalar);                                                                                 \
      }                                                                                                           \
    } else if constexpr (requires { member.has_value(); }) {                                                      \
      if (wire.has_##proto()) take_value(check, name, wire.proto(), member.emplace() __VA_OPT__(, ) __VA_ARGS__); \
    } else {                                                                                                      \
      take_value(check, name, wire.proto(), member __VA_OPT__(, ) __VA_ARGS__);                                   \
    }                                                                                                             \
  } while (false)
#define DUET_FIELD_AS(proto, member, ...) DUET_NAMED_FIELD(proto, #proto, member, __VA_ARGS__)
#define DUET_FIELD(member, ...) DUET_NAMED_FIELD(member, #member, value.member, __VA_ARGS__)
/// A Sentence, whose public form is in MEMBER_wording. The format is an as::Text.
#define DUET_SENTENCE(member, ...)                                                                   \
  do {                                                                                               \
    DUET_FIELD(member, __VA_ARGS__);                                                                 \
    if constexpr (pass == Pass::put) {                                                               \
      if (!value.member.empty() && value.member.is_attributed())                                     \
        put_wording(*wire.mutable_##member##_wording(), value.member, __VA_ARGS__);                  \
    } else if constexpr (pass == Pass::take) {                                                       \
      if (wire.has_##member##_wording())                                                             \
        take_wording(check, #member "_wording", wire.member##_wording(), value.member, __VA_ARGS__); \
    }                                                                                                \
  } while (false)
/// After the field of a list whose beginning 0.6.0 sends in first_MEMBER. That field is only read.
#define DUET_FIRST_OF(member, ...)                                           \
  do {                                                                       \
    if constexpr (pass == Pass::take) {                                      \
      decltype(value.member) first;                                          \
      take_value(check, #member, wire.first_##member(), first, __VA_ARGS__); \
      value.member.insert(value.member.begin(), first.begin(), first.end()); \
    }                                                                        \
  } while (false)
/// A Duration or an Instant, whose field is in nanoseconds and says so in its name.
#define DUET_TIME(member) DUET_NAMED_FIELD(member##_ns, #member, value.member, )

#define DUET_CASE_AS(proto, Value)                                            \
  make_case<Value>(#proto, &std::remove_cvref_t<decltype(wire)>::has_##proto, \
                   &std::remove_cvref_t<decltype(wire)>::proto, &std::remove_cvref_t<decltype(wire)>::mutable_##proto)
#define DUET_CASE(proto, Name) DUET_CASE_AS(proto, duet::Name)

// NOLINTEND(bugprone-macro-parentheses)
