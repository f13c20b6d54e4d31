// SPDX-License-Identifier: Apache-2.0
// Administrator's requests and replies: model <-> generated messages.
#pragma once

#include "core/codec/config_wire.hpp"
#include "core/message/admin.hpp"
#include "proto/admin.pb.h"

namespace duet::v1 {

DUET_DECLARE_MESSAGE(Error);
DUET_DECLARE_MESSAGE(ConfigEdit);
DUET_DECLARE_MESSAGE(ClusterAction);
DUET_DECLARE_MESSAGE(AdminRequest);
DUET_DECLARE_MESSAGE(TrialFinding);
DUET_DECLARE_MESSAGE(AdminReply);

}  // namespace duet::v1
