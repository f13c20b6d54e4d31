// SPDX-License-Identifier: Apache-2.0
// Requests of the command line and replies to it: model <-> generated messages.
#pragma once

#include "core/codec/enums.hpp"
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

void put(FencingProgress& wire, const duet::FencingProgress& value);
void take(Check& check, const FencingProgress& wire, duet::FencingProgress& value);
void put(DeviceHealth& wire, const duet::DeviceHealth& value);
void take(Check& check, const DeviceHealth& wire, duet::DeviceHealth& value);
void put(ClusterEvent& wire, const duet::ClusterEvent& value);
void take(Check& check, const ClusterEvent& wire, duet::ClusterEvent& value);
void put(RetryTime& wire, const duet::RetryTime& value);
void take(Check& check, const RetryTime& wire, duet::RetryTime& value);
void put(StopProgress& wire, const duet::StopProgress& value);
void take(Check& check, const StopProgress& wire, duet::StopProgress& value);
void put(LinkFault& wire, const duet::LinkFault& value);
void take(Check& check, const LinkFault& wire, duet::LinkFault& value);
void put(Finding& wire, const duet::Finding& value);
void take(Check& check, const Finding& wire, duet::Finding& value);
void put(HistoryItem& wire, const duet::HistoryItem& value);
void take(Check& check, const HistoryItem& wire, duet::HistoryItem& value);
void put(IpcRequest& wire, const duet::IpcRequest& value);
void take(Check& check, const IpcRequest& wire, duet::IpcRequest& value);
void put(IpcReply& wire, const duet::IpcReply& value);
void take(Check& check, const IpcReply& wire, duet::IpcReply& value);

}  // namespace duet::v1
