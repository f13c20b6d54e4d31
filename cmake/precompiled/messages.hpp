// SPDX-License-Identifier: Apache-2.0
// Like common.hpp, for the targets that use core/message. Its large variants and JSON cost seconds in each batch.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

#include "cmake/precompiled/common.hpp"
#include "core/message/alert.hpp"
#include "core/message/exec.hpp"
#include "core/message/ipc.hpp"
#include "core/message/ledger.hpp"
#include "core/message/setup.hpp"
#include "core/message/stream.hpp"
#include "core/model/plan.hpp"

namespace duet::precompiled {

inline std::string use_messages(const std::string& text) {
  use_values<ClusterConfig, ClusterState, Plan, IpcRequest, IpcReply, StreamMessage, ExecRequest, ExecReply,
             SetupRequest, SetupReply, NodeRequest, NodeReply, MachineOrder, MachineReply, StoreImage>();
  use_vectors<ConfigEdit, StoreRecord>();
  auto json = nlohmann::ordered_json::parse(text);
  json["key"] = {{"text", text}, {"flag", true}, {"number", text.size()}};
  json[text].push_back(nlohmann::ordered_json::array());
  return json.dump() + json.at(text).get<std::string>();
}

}  // namespace duet::precompiled
