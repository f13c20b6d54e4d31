// SPDX-License-Identifier: Apache-2.0
// The credentials of webhook URLs. For Slack, Teams and similar receivers, the path is the only one.
#pragma once

#include <string>
#include <string_view>

namespace duet {

/// Replaces the path and query of each HTTP URL by "<hidden>".
[[nodiscard]] std::string hide_url_paths(std::string text);

/// Applies hide_url_paths() if the text contains a `duet alert` command.
[[nodiscard]] std::string hide_webhook_paths(std::string command);

/// Whether the host is `localhost` or a loopback address.
[[nodiscard]] bool is_loopback_url(std::string_view url);

/// Whether a request would carry a credential unencrypted to another machine: a bearer token, a password before the
/// host, or a parameter such as `token` or `sig`. A path cannot be told from a credential, and does not count.
[[nodiscard]] bool exposes_credential(std::string_view url, bool has_token);

}  // namespace duet
