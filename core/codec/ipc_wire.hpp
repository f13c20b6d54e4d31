// SPDX-License-Identifier: Apache-2.0
// Requests of the command line and replies to it: model <-> generated messages.
#pragma once

#include "core/codec/state_wire.hpp"
#include "core/message/ipc.hpp"
#include "proto/ipc.pb.h"

namespace duet::v1 {

template <>
struct WireOf<duet::EventKind> : WireEnum<EventKind, duet::EventKind::configuration> {};
static_assert(to_wire(duet::EventKind::node) == EVENT_KIND_NODE &&
              to_wire(duet::EventKind::quorum) == EVENT_KIND_QUORUM &&
              to_wire(duet::EventKind::fencing) == EVENT_KIND_FENCING &&
              to_wire(duet::EventKind::resource) == EVENT_KIND_RESOURCE &&
              to_wire(duet::EventKind::configuration) == EVENT_KIND_CONFIGURATION);
template <>
struct WireOf<duet::EventStep> : WireEnum<EventStep, duet::EventStep::fenced> {};
static_assert(to_wire(duet::EventStep::other) == EVENT_STEP_OTHER &&
              to_wire(duet::EventStep::started) == EVENT_STEP_STARTED &&
              to_wire(duet::EventStep::stopped) == EVENT_STEP_STOPPED &&
              to_wire(duet::EventStep::joined) == EVENT_STEP_JOINED &&
              to_wire(duet::EventStep::to_be_fenced) == EVENT_STEP_TO_BE_FENCED &&
              to_wire(duet::EventStep::fenced) == EVENT_STEP_FENCED);

DUET_DECLARE_MESSAGE(ClusterEvent);
DUET_DECLARE_MESSAGE(IpcRequest);
DUET_DECLARE_MESSAGE(IpcReply);

}  // namespace duet::v1
