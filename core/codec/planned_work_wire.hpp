// SPDX-License-Identifier: Apache-2.0
// Converts the requests of core/message/planned_work.hpp to and from the generated messages.
#pragma once

#include "core/codec/parts.hpp"
#include "core/message/planned_work.hpp"
#include "proto/planned_work.pb.h"

namespace duet::v1 {

void put(ClientList& wire, const duet::ClientList& value);
void take(Check& check, const ClientList& wire, duet::ClientList& value);
void put(ShareClients& wire, const duet::ShareClients& value);
void take(Check& check, const ShareClients& wire, duet::ShareClients& value);
void put(PlannedJob& wire, const duet::PlannedJob& value);
void take(Check& check, const PlannedJob& wire, duet::PlannedJob& value);
void put(JobList& wire, const duet::JobList& value);
void take(Check& check, const JobList& wire, duet::JobList& value);
void put(ControlJob& wire, const duet::ControlJob& value);
void take(Check& check, const ControlJob& wire, duet::ControlJob& value);
void put(KeptJob& wire, const duet::KeptJob& value);
void take(Check& check, const KeptJob& wire, duet::KeptJob& value);
void put(RebootMachine& wire, const duet::RebootMachine& value);
void take(Check& check, const RebootMachine& wire, duet::RebootMachine& value);
void put(RebootJob& wire, const duet::RebootJob& value);
void take(Check& check, const RebootJob& wire, duet::RebootJob& value);
void put(ControlReboot& wire, const duet::ControlReboot& value);
void take(Check& check, const ControlReboot& wire, duet::ControlReboot& value);
void put(ListedContent& wire, const duet::ListedContent& value);
void take(Check& check, const ListedContent& wire, duet::ListedContent& value);
void put(RolloutDoubt& wire, const duet::RolloutDoubt& value);
void take(Check& check, const RolloutDoubt& wire, duet::RolloutDoubt& value);
void put(ChangeFile& wire, const duet::ChangeFile& value);
void take(Check& check, const ChangeFile& wire, duet::ChangeFile& value);
void put(RollOutFile& wire, const duet::RollOutFile& value);
void take(Check& check, const RollOutFile& wire, duet::RollOutFile& value);
void put(ReadReport& wire, const duet::ReadReport& value);
void take(Check& check, const ReadReport& wire, duet::ReadReport& value);

/// For a ChangeFile or RollOutFile.
template <class Wire>
void wipe_contents(Wire& wire) {
  duet::wipe(*wire.mutable_content());
  for (ListedContent& file : *wire.mutable_more()) duet::wipe(*file.mutable_content());
}

}  // namespace duet::v1
