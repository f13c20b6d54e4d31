// SPDX-License-Identifier: Apache-2.0
// Typed view of the configured alerts: where notifications go, and which ones.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/config/config.hpp"

namespace duet {

/// In the stored configuration an alert is a property with this prefix and its id (docs/internals/protocol/store.md).
inline constexpr std::string_view alert_property_prefix = "#alert.";

/// `summary` and `test` cannot be selected: they reach a destination whatever its kinds.
enum class AlertKind : std::uint8_t { node, fencing, resource, attribute, health, summary, test };
[[nodiscard]] std::string_view to_string(AlertKind kind);

/// A recipient with what it inherits from its alert, or an alert that needs no recipient.
struct AlertDestination {
  ObjectId id;  ///< of the recipient, else of the alert
  ObjectId alert;
  std::string path;       ///< empty: a webhook
  std::string recipient;  ///< the recipient's value; for a webhook, the URL
  Attributes options;
  Duration timeout = 30s;
  std::string timestamp_format = "%H:%M:%S.%06N";
  std::set<AlertKind> kinds = {AlertKind::node, AlertKind::fencing, AlertKind::resource, AlertKind::health};
  bool summary = false;
  bool enabled = true;
  [[nodiscard]] bool is_webhook() const { return path.empty(); }
  friend bool operator==(const AlertDestination&, const AlertDestination&) = default;
};

/// Returns a destination for each recipient, and one for an agent without recipients or for a webhook's own `url`.
/// Disabled destinations are included.
[[nodiscard]] std::vector<AlertDestination> destinations_of(const Alert& alert);

/// Whether it is an enabled webhook whose credential would cross the network unencrypted.
[[nodiscard]] bool exposes_token(const AlertDestination& to);

/// The alert that has this recipient, or nullptr.
[[nodiscard]] const Alert* alert_of_recipient(const ClusterConfig& config, std::string_view recipient);
/// Hides the path of a URL, which for Slack, Teams and similar receivers is the only credential.
[[nodiscard]] std::string exported_alert_value(const std::string& value);
/// Applies exported_alert_value() to every option and recipient.
[[nodiscard]] std::vector<Alert> exported_alerts(std::vector<Alert> alerts);

}  // namespace duet
