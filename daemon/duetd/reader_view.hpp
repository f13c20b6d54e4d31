// SPDX-License-Identifier: Apache-2.0
// The border to read-only clients, and so to the page, the metrics and the alerts. They get enough for the status, and
// nothing from which a secret could be recovered (SEC-IPC 9).
#pragma once

#include <vector>

#include "core/message/ipc.hpp"
#include "core/model/reports/public_text.hpp"

namespace duet {

/// Removes the parameters of resources, the secrets of fence devices and nodes, the digests made of them, and every
/// configuration besides the effective one. Nobody gets more on the readers' socket.
[[nodiscard]] ClusterView without_parameters(ClusterView view);

/// Any value that a user has typed can hold a password, and any program can repeat one. So of without_parameters(),
/// this keeps only the settings that PublicText allows, and each Sentence without its quotations.
[[nodiscard]] ClusterView reader_view(ClusterView view);

/// The same for events, whichever release has recorded them.
[[nodiscard]] std::vector<ClusterEvent> reader_events(std::vector<ClusterEvent> events, PublicText filter);

}  // namespace duet
