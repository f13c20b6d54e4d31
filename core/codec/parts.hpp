// SPDX-License-Identifier: Apache-2.0
// The formats of fields. put_value(wire, value, format) writes a value of the model into a field of a generated
// message, and take_value(check, name, wire, value, format) is the way back. A type with one obvious format needs none.
#pragma once

#include <google/protobuf/message_lite.h>
#include <google/protobuf/repeated_field.h>

#include <algorithm>
#include <concepts>
#include <string>
#include <type_traits>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/limits.hpp"
#include "core/base/secret_text.hpp"
#include "core/base/sentence.hpp"
#include "core/codec/check.hpp"

namespace duet::v1 {

template <class T>
using Repeated = google::protobuf::RepeatedPtrField<T>;
template <class Wire>
concept Message = std::is_base_of_v<google::protobuf::MessageLite, Wire>;

namespace as {

/// A string that `rule` checks.
struct Word {
  void (*rule)(Check& check, const char* field, const std::string& wire, std::string& out);
  bool may_be_empty = false;
  bool is_cut = false;  ///< the sender shortens it to the length of a name
};
template <auto rule>
void by_check(Check& check, const char* field, const std::string& wire, std::string& out) {
  (check.*rule)(field, wire, out);
}
inline constexpr Word id{by_check<&Check::id>};
inline constexpr Word constraint_id{by_check<&Check::constraint_id>};
inline constexpr Word node_name{by_check<&Check::node_name>};
inline constexpr Word name{by_check<&Check::name>};
inline constexpr Word digest{by_check<&Check::digest>};
inline constexpr Word cut_name{name.rule, true, true};
constexpr Word or_empty(Word word) {
  return {word.rule, true};
}

/// For people. The sender cuts and escapes it, because a bad text must not cost the message that carries it.
struct Text {
  std::size_t limit = limits::text_length;
};
/// A text that is sent as it is.
struct ExactText {
  std::size_t limit;
};
struct Bytes {
  std::size_t limit;
};
/// At most 512 bytes (PAM_MAX_RESP_SIZE) without NUL. No refusal repeats them.
struct Password {};
struct Number {
  std::int64_t lowest;
  std::int64_t highest;
};
struct Milliseconds {};
struct WallTime {};
struct NodeOrZero {};
/// An enumeration whose first value is the default and must take no space on the wire.
template <class Enum>
struct Choice {
  Enum last;
};
template <class Enum>
Choice(Enum) -> Choice<Enum>;
/// The format of the elements follows this one.
struct List {
  std::size_t limit;
};

}  // namespace as

// ---- numbers

template <std::integral Wire, std::integral Value, class... Format>
void put_value(Wire& wire, Value value, Format... /*format*/) {
  wire = value;
}
template <std::integral Wire, std::integral Value>
void take_value(Check& /*check*/, const char* /*field*/, Wire wire, Value& out) {
  out = wire;
}
template <std::integral Value>
void take_value(Check& check, const char* field, std::int64_t wire, Value& out, as::Number format) {
  check.number(field, wire, format.lowest, format.highest, out);
}
inline void take_value(Check& check, const char* field, std::int64_t wire, std::int64_t& out, as::Milliseconds) {
  check.milliseconds(field, wire, out);
}
inline void take_value(Check& check, const char* field, std::int64_t wire, std::int64_t& out, as::WallTime) {
  check.wall_time(field, wire, out);
}

template <class Enum>
void put_value(std::uint32_t& wire, Enum value, as::Choice<Enum>) {
  wire = static_cast<std::uint32_t>(value);
}
template <class Enum>
void take_value(Check& check, const char* field, std::uint32_t wire, Enum& out, as::Choice<Enum> format) {
  check.number(field, wire, 0, static_cast<std::int64_t>(format.last), out);
}

inline void put_value(std::uint32_t& wire, NodeId value, as::NodeOrZero = {}) {
  wire = value.get();
}
inline void take_value(Check& check, const char* field, std::uint32_t wire, NodeId& out) {
  check.node(field, wire, out);
}
inline void take_value(Check& /*check*/, const char* /*field*/, std::uint32_t wire, NodeId& out, as::NodeOrZero) {
  out = NodeId{wire};
}

inline void put_value(std::int64_t& wire, Duration value) {
  wire = value.count();
}
inline void take_value(Check& check, const char* field, std::int64_t wire, Duration& out) {
  check.duration(field, wire, out);
}

inline void put_value(std::int64_t& wire, Instant value) {
  wire = value.since_origin().count();
}
inline void take_value(Check& /*check*/, const char* /*field*/, std::int64_t wire, Instant& out) {
  out = Instant{Duration{wire}};
}

// ---- strings

inline void put_value(std::string& wire, const std::string& value, as::Word format) {
  wire = format.is_cut ? display_text(value, limits::name_length) : value;
}
inline void take_value(Check& check, const char* field, const std::string& wire, std::string& out, as::Word format) {
  if (!wire.empty() || !format.may_be_empty) format.rule(check, field, wire, out);
}

inline void put_value(std::string& wire, const std::string& value, as::Text format) {
  wire = display_text(value, format.limit);
}
inline void take_value(Check& check, const char* field, const std::string& wire, std::string& out, as::Text format) {
  check.text(field, wire, format.limit, out);
}

/// `value` must be attributed.
void put_wording(Message auto& wire, const Sentence& value, as::Text format) {
  const std::string whole = display_text(value, format.limit);
  const std::string shown = display_text(std::string{value.public_form()}, format.limit);
  const auto rest = std::ranges::mismatch(whole, shown).in2;
  wire.set_same(static_cast<std::uint32_t>(rest - shown.begin()));
  wire.set_rest(std::string{rest, shown.end()});
}
/// `out` has the whole text.
void take_wording(Check& check, const char* field, const Message auto& wire, Sentence& out, as::Text format) {
  std::string shown;
  check.text(field, out.substr(0, wire.same()) + wire.rest(), format.limit, shown);
  out = Sentence{out, std::move(shown)};
}

inline void put_value(std::string& wire, const std::string& value, as::ExactText) {
  wire = value;
}
inline void take_value(Check& check, const char* field, const std::string& wire, std::string& out,
                       as::ExactText format) {
  check.text(field, wire, format.limit, out);
}

template <class Value>
void put_value(std::string& wire, const Value& value, as::Bytes) {
  wire.assign(value.begin(), value.end());
}
template <class Value>
void take_value(Check& check, const char* field, const std::string& wire, Value& out, as::Bytes format) {
  if (check.within(field, wire.size(), format.limit)) out.assign(wire.begin(), wire.end());
}

inline void put_value(std::string& wire, const SecretText& value, as::Bytes) {
  wire.assign(value.view());
}
inline void take_value(Check& check, const char* field, const std::string& wire, SecretText& out, as::Bytes format) {
  if (check.within(field, wire.size(), format.limit)) out = wire;
}

inline void put_value(std::string& wire, const SecretText& value, as::Password) {
  wire.assign(value.view());
}
inline void take_value(Check& check, const char* field, const std::string& wire, SecretText& out, as::Password) {
  take_value(check, field, wire, out, as::Bytes{512});
  if (wire.find('\0') != std::string::npos) check.refuse(field, "<hidden>", "without NUL");
}

inline void put_value(std::string& wire, const BootId& value, as::Word = {}) {
  wire = value.get();
}
inline void take_value(Check& check, const char* field, const std::string& wire, BootId& out,
                       as::Word format = as::or_empty(as::digest)) {
  std::string boot;
  take_value(check, field, wire, boot, format);
  out = BootId{boot};
}

// ---- messages and lists; put() and take() of a message are found through their arguments

template <Message Wire, class Value>
requires std::is_empty_v<Value>
void put(Wire& /*wire*/, const Value& /*value*/) {}
template <Message Wire, class Value>
requires std::is_empty_v<Value>
void take(Check& /*check*/, const Wire& /*wire*/, Value& /*value*/) {}

template <Message Wire, class Value>
void put_value(Wire& wire, const Value& value) {
  put(wire, value);
}
template <Message Wire, class Value>
void take_value(Check& check, const char* field, const Wire& wire, Value& out) {
  const Check::Scope scope{check, field};
  take(check, wire, out);
}

template <class Wire, class Value, class... Format>
void put_value(Wire& wire, const std::vector<Value>& values, as::List, Format... format) {
  wire.Reserve(static_cast<int>(values.size()));
  for (const Value& value : values) put_value(*wire.Add(), value, format...);
}
template <class Wire, class Value, class... Format>
void take_value(Check& check, const char* field, const Wire& wire, std::vector<Value>& out, as::List list,
                Format... format) {
  const auto size = static_cast<std::size_t>(wire.size());
  if (!check.within(field, size, list.limit)) return;
  out.resize(size);
  for (std::size_t i = 0; i < size; ++i) {
    const Check::Scope scope{check, field, i};
    if constexpr (Message<typename Wire::value_type> && sizeof...(Format) == 0) {
      take(check, wire.Get(static_cast<int>(i)), out[i]);
    } else {
      take_value(check, "", wire.Get(static_cast<int>(i)), out[i], format...);
    }
  }
}

/// Parses `bytes` as one generated message and takes it; the result is looked at through `check`.
template <class Wire, class Value>
void parse_and_take(Check& check, ByteView bytes, Value& out) {
  Wire wire;
  if (!wire.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) {
    return check.refuse("body", {}, "a message of this kind");
  }
  take(check, wire, out);
}

}  // namespace duet::v1
