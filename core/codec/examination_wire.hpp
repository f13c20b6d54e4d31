// SPDX-License-Identifier: Apache-2.0
// What doctor asks about a machine and is told: model <-> generated messages.
#pragma once

#include "core/codec/check.hpp"
#include "core/message/examination.hpp"
#include "proto/node.pb.h"

namespace duet::v1 {

void put(ExamineMachine& wire, const duet::ExamineMachine& value);
void take(Check& check, const ExamineMachine& wire, duet::ExamineMachine& value);
void put(UnitFact& wire, const duet::UnitFact& value);
void take(Check& check, const UnitFact& wire, duet::UnitFact& value);
void put(AgentFact& wire, const duet::AgentFact& value);
void take(Check& check, const AgentFact& wire, duet::AgentFact& value);
void put(OccupiedAddress& wire, const duet::OccupiedAddress& value);
void take(Check& check, const OccupiedAddress& wire, duet::OccupiedAddress& value);
void put(Examination& wire, const duet::Examination& value);
void take(Check& check, const Examination& wire, duet::Examination& value);

}  // namespace duet::v1
