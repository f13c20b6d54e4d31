// SPDX-License-Identifier: Apache-2.0
// For Slack, Teams and similar receivers, the path of a webhook's URL is the only credential.
#pragma once

#include <string>

namespace duet {

/// With "<hidden>" instead of the path and query of each HTTP URL.
[[nodiscard]] std::string hide_url_paths(std::string text);

/// The same, if the text has a `duet alert` command.
[[nodiscard]] std::string hide_webhook_paths(std::string command);

}  // namespace duet
