// SPDX-License-Identifier: Apache-2.0
// Role changes and the attributes that agents write: model <-> generated messages.
#pragma once

#include "core/codec/parts.hpp"
#include "core/model/attribute.hpp"
#include "core/model/role_change.hpp"
#include "proto/state.pb.h"

namespace duet::v1 {

void put(RoleStep& wire, const duet::RoleStep& value);
void take(Check& check, const RoleStep& wire, duet::RoleStep& value);
void put(RoleChange& wire, const duet::RoleChange& value);
void take(Check& check, const RoleChange& wire, duet::RoleChange& value);
void put(RoleChangeEnd& wire, const duet::RoleChangeEnd& value);
void take(Check& check, const RoleChangeEnd& wire, duet::RoleChangeEnd& value);

void put(AttributeKey& wire, const duet::AttributeKey& value);
void take(Check& check, const AttributeKey& wire, duet::AttributeKey& value);
void put(AttributeStamp& wire, const duet::AttributeStamp& value);
void take(Check& check, const AttributeStamp& wire, duet::AttributeStamp& value);
void put(AttributeWrite& wire, const duet::AttributeWrite& value);
void take(Check& check, const AttributeWrite& wire, duet::AttributeWrite& value);
void put_attribute_table(Repeated<AttributeState>& wire, const AttributeTable& values);
void take_attribute_table(Check& check, const Repeated<AttributeState>& wire, AttributeTable& out);

/// Decodes an enumeration whose first value is the default and must take no space on the wire.
template <class Enum>
void take_choice(Check& check, const char* field, std::uint32_t wire, Enum last, Enum& out) {
  check.number(field, wire, 0, static_cast<std::int64_t>(last), out);
}

}  // namespace duet::v1
