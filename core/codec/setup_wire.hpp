// SPDX-License-Identifier: Apache-2.0
// What the command line asks of duet-admind, and its replies: model <-> generated messages.
#pragma once

#include "core/codec/describe.hpp"
#include "core/message/setup.hpp"
#include "proto/setup.pb.h"

namespace duet::v1 {

DUET_DECLARE_SECRET_MESSAGE(SetupRequest);
DUET_DECLARE_MESSAGE(SetupReply);

}  // namespace duet::v1
