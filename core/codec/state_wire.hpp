// SPDX-License-Identifier: Apache-2.0
// Shared state: model <-> generated messages.
#pragma once

#include "core/codec/config_wire.hpp"
#include "core/codec/roles_wire.hpp"
#include "core/model/reports/outage_record.hpp"
#include "core/model/state/state.hpp"
#include "proto/state.pb.h"

namespace duet::v1 {

DUET_DECLARE_MESSAGE(Incarnation);
DUET_DECLARE_MESSAGE(OpId);
DUET_DECLARE_MESSAGE(OpOutcome);
DUET_DECLARE_MESSAGE(FailureRecord);
DUET_DECLARE_MESSAGE(Evidence);
DUET_DECLARE_MESSAGE(FenceEvent);
DUET_DECLARE_MESSAGE(DeviceSeen);
DUET_DECLARE_MESSAGE(SbdReport);
DUET_DECLARE_MESSAGE(Readiness);
DUET_DECLARE_MESSAGE(Fitness);
DUET_DECLARE_MESSAGE(ClusterState);
DUET_DECLARE_MESSAGE(CauseFact);
DUET_DECLARE_MESSAGE(MoveReason);
DUET_DECLARE_MESSAGE(MoveRecord);
DUET_DECLARE_MESSAGE(NodeLoss);
DUET_DECLARE_MESSAGE(OutageRecord);

/// The rule for as::Word of is_file_name().
void take_file_name(Check& check, const char* field, const std::string& wire, std::string& out);

namespace as {
/// An operation id that must be one (sequence not 0, giver not 0).
struct ValidOp {};
}  // namespace as
void put_value(OpId& wire, const duet::OpId& value, as::ValidOp);
void take_value(Check& check, const char* field, const OpId& wire, duet::OpId& value, as::ValidOp);

}  // namespace duet::v1
