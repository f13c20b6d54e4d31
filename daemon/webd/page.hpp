// SPDX-License-Identifier: Apache-2.0
// The status page as one HTML document. It works without a script; assets/page.js keeps it current. Pure but for the
// time zone.
#pragma once

#include <string>

#include "daemon/webd/snapshot.hpp"

namespace duet::web {

/// `snapshot`: the last one, or null if there never was one. `outage`: why it is not current; empty if it is.
[[nodiscard]] std::string page_html(const Snapshot* snapshot, const std::string& outage);

}  // namespace duet::web
