// SPDX-License-Identifier: Apache-2.0
// Hides the paths of webhook URLs: for Slack, Teams and similar receivers, the path is the only credential.
#pragma once

#include <string>

namespace duet {

/// Replaces the path and query of each HTTP URL by "<hidden>".
[[nodiscard]] std::string hide_url_paths(std::string text);

/// Applies hide_url_paths() if the text contains a `duet alert` command.
[[nodiscard]] std::string hide_webhook_paths(std::string command);

}  // namespace duet
