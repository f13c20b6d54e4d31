// SPDX-License-Identifier: Apache-2.0
// Orders to duet-execd and its replies: model <-> generated messages.
#pragma once

#include "core/codec/state_wire.hpp"
#include "core/message/exec.hpp"
#include "proto/exec.pb.h"

namespace duet::v1 {

DUET_DECLARE_MESSAGE(SurveyResources);
DUET_DECLARE_MESSAGE(ResourceFault);
DUET_DECLARE_MESSAGE(ExecRequest);
DUET_DECLARE_MESSAGE(ExecReply);

}  // namespace duet::v1
