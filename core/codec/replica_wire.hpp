// SPDX-License-Identifier: Apache-2.0
// Messages of the stream and the snapshot: model <-> generated messages.
#pragma once

#include "core/codec/state_wire.hpp"
#include "core/message/stream.hpp"
#include "proto/replica.pb.h"

namespace duet::v1 {

DUET_DECLARE_MESSAGE(Hello);
DUET_DECLARE_MESSAGE(SnapshotChunk);
DUET_DECLARE_MESSAGE(Snapshot);
DUET_DECLARE_MESSAGE(Tick);
DUET_DECLARE_MESSAGE(JoinReport);
DUET_DECLARE_MESSAGE(JoinRecorded);
DUET_DECLARE_MESSAGE(Order);
DUET_DECLARE_MESSAGE(OpResult);
DUET_DECLARE_MESSAGE(ProposalChunk);
DUET_DECLARE_MESSAGE(Propose);
DUET_DECLARE_MESSAGE(Prepared);
DUET_DECLARE_MESSAGE(JoinRefused);
DUET_DECLARE_MESSAGE(FenceReport);
DUET_DECLARE_MESSAGE(FailureExpired);
DUET_DECLARE_MESSAGE(CleanLeave);
DUET_DECLARE_MESSAGE(LeaveRecorded);
DUET_DECLARE_MESSAGE(NodeLost);
DUET_DECLARE_MESSAGE(DeviceReport);
DUET_DECLARE_MESSAGE(TrialWanted);
DUET_DECLARE_MESSAGE(TrialReport);
DUET_DECLARE_MESSAGE(AttributeStored);
DUET_DECLARE_MESSAGE(AttributeSettled);

}  // namespace duet::v1
