// SPDX-License-Identifier: Apache-2.0
// See alert_wire.hpp.
#include "core/codec/alert_wire.hpp"

#include <charconv>
#include <optional>

#include "core/base/digest.hpp"
#include "core/base/text.hpp"
#include "core/codec/field_wire.hpp"
#include "core/model/config/alerts.hpp"

namespace duet::v1 {

namespace {

std::pair<std::string, std::string> alert_property(const duet::Alert& alert) {
  Alert wire;
  put(wire, alert);
  return {std::string{alert_property_prefix} + alert.id, to_hex(as_bytes(wire.SerializeAsString()))};
}

std::optional<duet::Alert> alert_in_property(const std::string& name, const std::string& hex) {
  Bytes bytes(hex.size() / 2);
  // The round-trip comparison below detects invalid hex digits.
  for (std::size_t i = 0; i < bytes.size(); ++i) std::from_chars(&hex[2 * i], &hex[2 * i] + 2, bytes[i], 16);
  Check check;
  duet::Alert alert;
  parse_and_take<Alert>(check, bytes, alert);
  if (!check.ok() || alert_property(alert) != std::pair{name, hex}) return std::nullopt;
  return alert;
}

}  // namespace

DUET_MESSAGE(AlertRecipient) {
  listed_fields<pass>(check, wire, value);
}

DUET_MESSAGE(Alert) {
  listed_fields<pass>(check, wire, value);
}

duet::Attributes properties_with_alerts(const duet::ClusterConfig& config) {
  duet::Attributes properties;
  for (const duet::Alert& alert : config.alerts) properties.insert(alert_property(alert));
  properties.insert(config.properties.begin(), config.properties.end());
  return properties;
}

std::vector<duet::Alert> extract_alerts(duet::Attributes& properties) {
  std::vector<duet::Alert> alerts;
  for (auto item = properties.begin(); item != properties.end();) {
    auto alert =
        item->first.starts_with(alert_property_prefix) ? alert_in_property(item->first, item->second) : std::nullopt;
    if (alert) alerts.push_back(std::move(*alert));
    item = alert ? properties.erase(item) : std::next(item);
  }
  return alerts;
}

}  // namespace duet::v1
