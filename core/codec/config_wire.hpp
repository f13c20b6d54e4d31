// SPDX-License-Identifier: Apache-2.0
// Configuration: model <-> generated messages.
#pragma once

#include "core/codec/enums.hpp"
#include "core/model/config/config.hpp"
#include "proto/config.pb.h"

namespace duet::v1 {

/// Writes the pairs in the map's order.
void put_value(Repeated<Pair>& wire, const duet::Attributes& values, as::List list = {});
/// Names must be strictly ascending, so that a map has one form only.
void take_value(Check& check, const char* field, const Repeated<Pair>& wire, duet::Attributes& out,
                as::List list = {limits::parameters_per_resource});

DUET_DECLARE_MESSAGE(AgentRef);
DUET_DECLARE_MESSAGE(Operation);
DUET_DECLARE_MESSAGE(Primitive);
DUET_DECLARE_MESSAGE(Clone);
DUET_DECLARE_MESSAGE(LocationRule);
DUET_DECLARE_MESSAGE(LocationConstraint);
DUET_DECLARE_MESSAGE(ColocationConstraint);
DUET_DECLARE_MESSAGE(OrderConstraint);
DUET_DECLARE_MESSAGE(FenceDevice);
DUET_DECLARE_MESSAGE(FenceLevel);
DUET_DECLARE_MESSAGE(Node);
DUET_DECLARE_MESSAGE(ClusterConfig);
DUET_DECLARE_MESSAGE(ConfigPosition);
DUET_DECLARE_MESSAGE(ConfigEntry);

/// File name of an agent: letters, digits, '_', '.', '-', no leading dot or dash (SEC-AGENT 1).
void take_agent_name(Check& check, const char* field, const std::string& wire, std::string& out);
/// As duet::unit_name() takes it: it becomes part of a path and holds no slash.
void take_unit_name(Check& check, const char* field, const std::string& wire, std::string& out);

namespace as {
inline constexpr Word agent_name{take_agent_name};
inline constexpr Word unit_name{take_unit_name};
}  // namespace as

}  // namespace duet::v1
