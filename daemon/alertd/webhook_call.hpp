// SPDX-License-Identifier: Apache-2.0
// The interface between duet-alertd and duet-webhook, which reads the body on standard input and prints any error.
#pragma once

#include <sysexits.h>

#include <string_view>

namespace duet::alertd {

// Parameters are passed in the environment, which other users cannot read. Only the URL is required.
inline constexpr const char* webhook_url = "DUET_WEBHOOK_URL";
inline constexpr const char* webhook_secret = "DUET_WEBHOOK_SECRET";
inline constexpr const char* webhook_token = "DUET_WEBHOOK_TOKEN";
inline constexpr const char* webhook_ca_file = "DUET_WEBHOOK_CA_FILE";
inline constexpr const char* webhook_id = "DUET_WEBHOOK_ID";

/// The output begins with this and a number of seconds if the receiver has sent Retry-After.
inline constexpr std::string_view webhook_pause = "the receiver asks for a pause of ";

/// In an error, what follows this character quotes the receiver or libcurl.
inline constexpr char webhook_quote = '\t';

/// Exit status when the receiver rejects this notification itself, so that a retry would only block the next ones.
inline constexpr int webhook_rejected = EX_DATAERR;

}  // namespace duet::alertd
