// SPDX-License-Identifier: Apache-2.0
// What one duet-admind asks of another, and its replies: model <-> generated messages.
#pragma once

#include "core/codec/describe.hpp"
#include "core/message/admind_state.hpp"
#include "proto/node.pb.h"

namespace duet::v1 {

DUET_DECLARE_MESSAGE(KnownNode);
DUET_DECLARE_MESSAGE(AskDuetd);
DUET_DECLARE_MESSAGE(NodeFacts);
DUET_DECLARE_SECRET_MESSAGE(NodeRequest);
DUET_DECLARE_SECRET_MESSAGE(NodeReply);
DUET_DECLARE_MESSAGE(AdmindState);

}  // namespace duet::v1
