// SPDX-License-Identifier: Apache-2.0
// Secrets do not travel in changes of the configuration (protocol.md 11).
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

}  // namespace duet::cli
