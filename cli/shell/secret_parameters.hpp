// SPDX-License-Identifier: Apache-2.0
// Secrets do not travel in changes of the configuration (protocol.md 11).
#pragma once

#include <functional>

#include "cli/words/failure.hpp"
#include "core/message/admin.hpp"

namespace duet::cli {

/// Gives each secret parameter of the request to `keep` and puts the reference that it returns in its place.
[[nodiscard]] Outcome<void> replace_secrets(AdminRequest& request,
                                            const std::function<Outcome<std::string>(const std::string&)>& keep);

}  // namespace duet::cli
