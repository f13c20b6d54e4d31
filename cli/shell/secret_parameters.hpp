// SPDX-License-Identifier: Apache-2.0
// Secrets do not travel in changes of the configuration (replication.md 11).
#pragma once

#include <functional>

#include "cli/words/failure.hpp"
#include "core/agentapi/kept_secrets.hpp"
#include "core/message/admin.hpp"
#include "core/message/setup.hpp"

namespace duet::cli {

/// Gives each secret parameter of the request to `keep` and puts the reference that it returns in its place. `keep`
/// also gets each reference that is not `in_use` yet, because no agent can be run with one that the nodes lack.
[[nodiscard]] Outcome<void> replace_secrets(AdminRequest& request, const SecretReferences& in_use,
                                            const std::function<Outcome<std::string>(KeepSecret)>& keep);

/// Error 65 if the nodes could not keep this secret. The error names `what`, and nothing of the value.
[[nodiscard]] Outcome<void> check_storable(std::string_view what, std::string_view secret);

}  // namespace duet::cli
