// SPDX-License-Identifier: Apache-2.0
// What doctor asks about a machine and is told: model <-> generated messages.
#pragma once

#include "core/codec/describe.hpp"
#include "core/message/examination.hpp"
#include "proto/node.pb.h"

namespace duet::v1 {

DUET_DECLARE_MESSAGE(ExamineMachine);
DUET_DECLARE_MESSAGE(Examination);

}  // namespace duet::v1
