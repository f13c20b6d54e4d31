// SPDX-License-Identifier: Apache-2.0
// Where configurations and requests refer to secrets (core/agentapi/kept_secrets.hpp).
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/agentapi/kept_secrets.hpp"
#include "core/message/ipc.hpp"

namespace duet {

/// The parameters of agents in a request.
[[nodiscard]] std::vector<Attributes*> parameters_in(AdminRequest& request);

/// The parameters of agents in a configuration. The keys name their places, such as "devices/rack/password".
[[nodiscard]] std::map<std::string, std::string*> parameters_by_place(ClusterConfig& config);
/// Those of them that are references.
[[nodiscard]] Attributes references_by_place(const ClusterConfig& config);
[[nodiscard]] SecretReferences references_of(const ClusterConfig& config);

/// The secrets of the configuration in force, of emergency changes, of a commit in progress, and of the configuration
/// to which an unconfirmed change would go back. Nothing if this node has lost its configuration, or has none yet.
[[nodiscard]] std::optional<SecretReferences> present_secrets(const ClusterView& view);

}  // namespace duet
