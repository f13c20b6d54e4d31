// SPDX-License-Identifier: Apache-2.0
// Role changes and the attributes that agents write: model <-> generated messages.
#pragma once

#include "core/codec/describe.hpp"
#include "core/model/state/attribute.hpp"
#include "core/model/state/role_change.hpp"
#include "proto/state.pb.h"

namespace duet::v1 {

DUET_DECLARE_MESSAGE(RoleStep);
DUET_DECLARE_MESSAGE(RoleChange);
DUET_DECLARE_MESSAGE(RoleChangeEnd);
DUET_DECLARE_MESSAGE(AttributeKey);
DUET_DECLARE_MESSAGE(AttributeStamp);
DUET_DECLARE_MESSAGE(AttributeWrite);
void put_value(Repeated<AttributeState>& wire, const AttributeTable& values);
void take_value(Check& check, const char* field, const Repeated<AttributeState>& wire, AttributeTable& out);

}  // namespace duet::v1
