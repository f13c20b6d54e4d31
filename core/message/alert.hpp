// SPDX-License-Identifier: Apache-2.0
// Local requests to duet-alertd and duet-alert-runner (local-ipc.md). A connection carries one request.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "core/base/sentence.hpp"
#include "core/model/config/config.hpp"

namespace duet {

/// To duet-alertd: answered immediately, and again whenever the destinations that fail change.
struct WatchAlerts {};
/// To duet-alertd: sends a test notification; answered with a result for each destination.
struct TestAlert {
  ObjectId id;  ///< of an alert or a recipient; empty: all
};
/// To duet-alert-runner: whether it could run this agent. Nothing is run.
struct CheckAlertAgent {
  std::string path;
};
/// To duet-alert-runner. The agent is killed when the connection ends.
struct RunAlertAgent {
  std::string path;
  Attributes environment;
  Duration timeout{0};
};
using AlertRequest = std::variant<WatchAlerts, TestAlert, CheckAlertAgent, RunAlertAgent>;

struct AlertResult {
  std::string destination;  ///< the destination's id; empty from the runner, and for an error of duet-alertd itself
  Sentence error;           ///< empty: success
  friend bool operator==(const AlertResult&, const AlertResult&) = default;
};
struct AlertReply {
  std::vector<AlertResult> results;
};

inline constexpr const char* alertd_socket_path = "/run/duet/alertd.sock";
inline constexpr const char* alert_runner_socket_path = "/run/duet/alert-runner.sock";
/// In ExamineMachine::agents, this prefix followed by a path names an alert agent.
inline constexpr std::string_view alert_agent_prefix = "alert:";

}  // namespace duet
