// SPDX-License-Identifier: Apache-2.0
// The status on one screen: a row for each node and each service. `status --compact`, `watch` and the page show it.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "core/health/status_model.hpp"
#include "status/style.hpp"

namespace duet::cli {

struct OverviewCell {
  std::string text;               ///< may have several lines
  std::optional<Tone> tone = {};  ///< of a state or a verdict
};
/// The first row has the headings.
using OverviewTable = std::vector<std::vector<OverviewCell>>;

/// Green only for a node that could take over, and for a resource that serves.
[[nodiscard]] Tone tone_of(const StatusModel& model, const NodeStatus& node);
[[nodiscard]] Tone tone_of(const StatusModel& model, const GroupStatus& service, const ItemStatus& item);

/// The table of the nodes, and that of the services.
[[nodiscard]] std::array<OverviewTable, 2> overview_tables(const ClusterView& view, const StatusModel& model,
                                                           const std::vector<ClusterEvent>& events,
                                                           bool hide_inactive = false);

struct OverviewOptions {
  bool color = false;
  bool hide_inactive = false;
  std::size_t columns = 80;  ///< longer sentences are shortened, so that they leave room for the rest
};
/// The health, both tables, the newest failures and the last move.
[[nodiscard]] std::string overview_text(const ClusterView& view, const StatusModel& model,
                                        const std::vector<ClusterEvent>& events, const OverviewOptions& options);

}  // namespace duet::cli
