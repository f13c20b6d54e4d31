// SPDX-License-Identifier: Apache-2.0
// Orders of duet-admind to duet-execd and the replies: model <-> generated messages.
#pragma once

#include "core/codec/admin_wire.hpp"
#include "core/codec/enums.hpp"
#include "core/codec/planned_work_wire.hpp"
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

/// Id of a change: 32 lower-case hexadecimal digits.
void take_change(Check& check, const std::string& wire, std::string& out);
/// 1 .. 3 files, each kind at most once.
void take_files(Check& check, const Repeated<NodeFile>& wire, std::vector<duet::NodeFile>& out);

/// Without another copy in between.
void put_secret(std::string& wire, const SecretText& value);

void put(NodeFile& wire, const duet::NodeFile& value);
void take(Check& check, const NodeFile& wire, duet::NodeFile& value);
void put(ReadFile& wire, const duet::ReadFile& value);
void take(Check& check, const ReadFile& wire, duet::ReadFile& value);
void take_units(Check& check, const Repeated<std::string>& wire, duet::ClusterVerb verb, std::vector<std::string>& out);
void put(ControlCluster& wire, const duet::ControlCluster& value);
void take(Check& check, const ControlCluster& wire, duet::ControlCluster& value);
void put(AddSecrets& wire, const duet::AddSecrets& value);
void take(Check& check, const AddSecrets& wire, duet::AddSecrets& value);
void put(CauseFault& wire, const duet::CauseFault& value);
void take(Check& check, const CauseFault& wire, duet::CauseFault& value);
void put(ControlSbd& wire, const duet::ControlSbd& value);
void take(Check& check, const ControlSbd& wire, duet::ControlSbd& value);
void put(FileState& wire, const duet::FileState& value);
void take(Check& check, const FileState& wire, duet::FileState& value);
void put(MachineOrder& wire, const duet::MachineOrder& value);
void take(Check& check, const MachineOrder& wire, duet::MachineOrder& value);
/// Overwrites passwords and keys.
void wipe(MachineOrder& wire);
void wipe(MachineReply& wire);
void put(MachineReply& wire, const duet::MachineReply& value);
void take(Check& check, const MachineReply& wire, duet::MachineReply& value);

}  // namespace duet::v1
