// SPDX-License-Identifier: Apache-2.0
// What duet-alertd stores, and what duet-alert-config hands to it, as JSON. No I/O.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "daemon/alertd/outbox.hpp"

namespace duet::alertd {

/// The configured alerts with their secrets. A secret that this node lacks is still a reference.
struct AlertSetup {
  Origin origin = {};
  std::vector<Alert> alerts = {};
  friend bool operator==(const AlertSetup&, const AlertSetup&) = default;
};
/// `kept_secrets`: the node's file of secrets. Only those that alerts refer to are taken from it.
[[nodiscard]] AlertSetup alert_setup(const ClusterView& view, std::string_view kept_secrets);

/// One file, so that the position in the events always matches the queues.
struct SavedState {
  AlertSetup setup = {};
  Progress progress = {};
  std::vector<Notification> pending = {};
  Queues queues = {};
  std::uint64_t sequence = 0;
  bool is_public = false;  ///< false: 0.5.0 or an earlier release made the notifications, from unfiltered texts
};

/// Filters the notifications of an earlier release. Their ids, their order and the keys of their payloads stay.
void make_public(SavedState& state);

[[nodiscard]] std::string to_text(const AlertSetup& setup);
[[nodiscard]] std::string to_text(const SavedState& state);
/// Both parsers fail with malformed. The error does not quote the text, which holds secrets.
[[nodiscard]] Result<AlertSetup> parse_setup(std::string_view text);
[[nodiscard]] Result<SavedState> parse_state(std::string_view text);

}  // namespace duet::alertd
