// SPDX-License-Identifier: Apache-2.0
// What is sent: one notification, in the forms for alert agents and for webhooks. No I/O.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/health/status_model.hpp"
#include "core/message/ipc.hpp"
#include "core/model/config/alerts.hpp"

namespace duet::alertd {

/// The node that sends.
struct Origin {
  std::string cluster = {};
  std::string node = {};
  std::uint32_t node_id = 0;
  friend bool operator==(const Origin&, const Origin&) = default;
};
[[nodiscard]] Origin origin_of(const ClusterView& view);

struct Notification {
  AlertKind kind{};
  std::string id = {};  ///< the same in every delivery attempt
  std::int64_t unix_ms = 0;
  std::uint64_t event = 0;    ///< number of the event that it reports; 0: none
  std::string text = {};      ///< one line
  Attributes variables = {};  ///< Pacemaker's alert variables, without the prefix CRM_alert_
  std::string details = {};   ///< in a summary or a health change: one line for each event or reason
  std::string body = {};      ///< JSON, schema duet.alert/1
};

/// Empty unless Pacemaker has an alert for the event: the end of an operation, a node that becomes a member or is lost,
/// or the result of a fencing. A failed fencing also has `call`, the health's call for a person.
[[nodiscard]] std::optional<Notification> notification_of(const ClusterEvent& event, const ClusterView& view,
                                                          const std::optional<Finding>& call = {});

struct HealthReason {
  Finding finding;
  bool is_new = true;  ///< no earlier notification has had it
};
/// `reasons`: the worst first. If the state is the `previous` one, the text names the new reasons.
[[nodiscard]] Notification health_notification(const Origin& origin, std::int64_t unix_ms, std::string_view previous,
                                               Health health, std::vector<HealthReason> reasons);
/// An empty `value` means that the attribute was removed.
[[nodiscard]] Notification attribute_notification(const ClusterView& view, const Node& node, const std::string& name,
                                                  const std::string& value);
[[nodiscard]] Notification test_notification(const Origin& origin, std::int64_t unix_ms);

/// The key in Notification::variables that has the title of the planned job. It is no variable of Pacemaker.
inline constexpr const char* planned_job_key = "planned_job";
/// Makes the notification say that it falls into the planned job `title`, unless that is empty.
[[nodiscard]] Notification during_job(Notification made, const std::string& title);

/// Everything between a disturbance and the moment when the cluster is at rest again.
struct Burst {
  Origin origin = {};
  std::vector<Notification> items = {};
  std::vector<std::string> incidents = {};  ///< the sentences of `duet events`
  bool is_failover = false;
  std::optional<std::int64_t> served_ms = {};  ///< in a failover: how long the service took to return
  std::vector<MoveRecord> moves = {};
  std::optional<Finding> call = {};  ///< the health's call for a person at the end of the burst
};
/// One notification for the items of these kinds, if any. A single item outside a failover is returned unchanged.
[[nodiscard]] std::optional<Notification> summarize(const Burst& burst, const std::set<AlertKind>& kinds);

}  // namespace duet::alertd
