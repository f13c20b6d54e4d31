// SPDX-License-Identifier: Apache-2.0
// Alerts as pcs prints them, as commands and as JSON, and the result of `alert test`. Pure.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "cli/formats/config_text.hpp"
#include "core/message/alert.hpp"

namespace duet::cli {

[[nodiscard]] std::string alerts_text(const std::vector<Alert>& alerts);
/// The commands that recreate the alerts, without the leading "duet ".
[[nodiscard]] std::vector<std::string> commands_of_alerts(const std::vector<Alert>& alerts, Secrets secrets);
/// The list of alerts in the format of duet.config/2.
[[nodiscard]] nlohmann::ordered_json alerts_json(const std::vector<Alert>& alerts, Secrets secrets);
/// Schema duet.alerts/1.
[[nodiscard]] std::string alerts_json_text(const std::vector<Alert>& alerts);

[[nodiscard]] std::string alert_test_text(const std::vector<AlertResult>& results, const std::string& node);
/// Schema duet.alert-test/1.
[[nodiscard]] std::string alert_test_json(const std::vector<AlertResult>& results, const std::string& node);

}  // namespace duet::cli
