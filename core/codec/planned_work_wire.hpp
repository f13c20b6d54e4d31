// SPDX-License-Identifier: Apache-2.0
// Converts the requests of core/message/planned_work.hpp to and from the generated messages.
#pragma once

#include "core/codec/describe.hpp"
#include "core/message/planned_work.hpp"
#include "core/model/config/covered_files.hpp"
#include "proto/planned_work.pb.h"

namespace duet::v1 {

/// Id of a change: 32 lower-case hexadecimal digits.
void take_change(Check& check, const char* field, const std::string& wire, std::string& out);
namespace as {
inline constexpr Word change{take_change};
}  // namespace as

DUET_DECLARE_MESSAGE(ClientList);
DUET_DECLARE_MESSAGE(ShareClients);
DUET_DECLARE_MESSAGE(PlannedJob);
DUET_DECLARE_MESSAGE(JobList);
DUET_DECLARE_MESSAGE(ControlJob);
DUET_DECLARE_MESSAGE(KeptJob);
DUET_DECLARE_MESSAGE(RebootMachine);
DUET_DECLARE_MESSAGE(RebootJob);
DUET_DECLARE_MESSAGE(ControlReboot);
DUET_DECLARE_MESSAGE(RolloutDoubt);
DUET_DECLARE_SECRET_MESSAGE(ChangeFile);
DUET_DECLARE_SECRET_MESSAGE(RollOutFile);
DUET_DECLARE_SECRET_MESSAGE(SupplyFile);
DUET_DECLARE_MESSAGE(AcceptConsent);
DUET_DECLARE_MESSAGE(FileSurvey);
DUET_DECLARE_MESSAGE(ReadReport);

}  // namespace duet::v1
