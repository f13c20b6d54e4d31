// SPDX-License-Identifier: Apache-2.0
// See agent_environment.hpp.
#include "daemon/alertd/agent_environment.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <ctime>

#include "core/base/format.hpp"

namespace duet::alertd {

std::string format_timestamp(const std::string& format, std::int64_t unix_ms) {
  const std::string nanoseconds = formatted("{:03}000000", unix_ms % 1000);
  std::string plain;
  for (std::size_t at = 0; at < format.size();) {
    const std::size_t end = format[at] == '%' ? format.find_first_not_of("0123456789", at + 1) : at;
    if (end >= format.size()) {
      plain += format.substr(at);
      break;
    }
    std::size_t digits = nanoseconds.size();
    if (end > at) std::from_chars(&format[at + 1], &format[end], digits);
    plain += end > at && format[end] == 'N' ? nanoseconds.substr(0, digits) : format.substr(at, end + 1 - at);
    at = end + 1;
  }
  const std::time_t seconds = unix_ms / 1000;
  std::tm local{};
  localtime_r(&seconds, &local);
  std::array<char, 512> text{};
  return {text.data(), std::strftime(text.data(), text.size(), plain.c_str(), &local)};
}

Attributes agent_environment(const AlertDestination& to, const Notification& notification, const Origin& origin,
                             std::uint64_t sequence) {
  Attributes variables = notification.variables;
  variables["version"] = "2.1.5";  // agents refuse to run without it, and compare it with Pacemaker's versions
  variables["recipient"] = to.recipient;
  variables["node_sequence"] = std::to_string(sequence);
  variables["timestamp"] = format_timestamp(to.timestamp_format, notification.unix_ms);
  variables["timestamp_epoch"] = std::to_string(notification.unix_ms / 1000);
  variables["timestamp_usec"] = formatted("{:03}000", notification.unix_ms % 1000);
  Attributes environment{{"DUET_alert_cluster", origin.cluster},
                         {"DUET_alert_kind", std::string{to_string(notification.kind)}},
                         {"DUET_alert_id", notification.id},
                         {"DUET_alert_text", notification.text},
                         {"DUET_alert_details", notification.details}};
  if (const auto job = variables.extract(planned_job_key)) environment["DUET_alert_planned_job"] = job.mapped();
  for (const auto& [name, value] : variables) {
    environment["CRM_alert_" + name] = value;
    environment["CRM_notify_" + name] = value;
  }
  for (const auto& [name, value] : to.options) environment[name] = value;
  return environment;
}

}  // namespace duet::alertd
