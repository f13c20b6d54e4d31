// SPDX-License-Identifier: Apache-2.0
// Orders of duet-admind to duet-execd and the replies: model <-> generated messages.
#pragma once

#include "core/codec/admin_wire.hpp"
#include "core/codec/planned_work_wire.hpp"
#include "core/message/keepalived_facts.hpp"
#include "core/message/machine.hpp"
#include "proto/machine.pb.h"

namespace duet::v1 {

template <>
struct WireOf<duet::FileKind> : WireEnum<FileKind, duet::FileKind::agent_secrets> {};
template <>
struct WireOf<duet::ClusterVerb> : WireEnum<ClusterVerb, duet::ClusterVerb::stop_duetd> {};
template <>
struct WireOf<duet::DrillFault> : WireEnum<DrillFault, duet::DrillFault::resource> {};
template <>
struct WireOf<duet::SbdVerb> : WireEnum<SbdVerb, duet::SbdVerb::report> {};
template <>
struct WireOf<duet::KeepalivedVerb> : WireEnum<KeepalivedVerb, duet::KeepalivedVerb::restore> {};
template <>
struct WireOf<duet::KeepalivedStage> : WireEnum<KeepalivedStage, duet::KeepalivedStage::returned> {};

DUET_DECLARE_SECRET_MESSAGE(NodeFile);
DUET_DECLARE_MESSAGE(ReadFile);
DUET_DECLARE_MESSAGE(ControlCluster);
DUET_DECLARE_SECRET_MESSAGE(AddSecrets);
DUET_DECLARE_MESSAGE(CauseFault);
DUET_DECLARE_MESSAGE(ControlSbd);
DUET_DECLARE_MESSAGE(ControlKeepalived);
DUET_DECLARE_MESSAGE(KeepalivedFacts);
DUET_DECLARE_MESSAGE(TryCheck);
DUET_DECLARE_SECRET_MESSAGE(FileState);
DUET_DECLARE_SECRET_MESSAGE(MachineOrder);
DUET_DECLARE_SECRET_MESSAGE(MachineReply);

/// Refuses a list that is empty or has a kind twice.
void check_files(Check& check, const std::vector<duet::NodeFile>& files);
inline constexpr as::List file_list{3};

/// Only `destroy` names units.
constexpr as::List unit_list(duet::ClusterVerb verb) {
  return {verb == duet::ClusterVerb::destroy ? limits::resources : 0};
}

}  // namespace duet::v1
