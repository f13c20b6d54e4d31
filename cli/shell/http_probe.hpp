// SPDX-License-Identifier: Apache-2.0
// The Probe of `crash-test`, on duet-service-check.
#pragma once

#include "cli/shell/probe.hpp"

namespace duet::cli {

/// As http_probe(), with the path of duet-service-check. No certificate is verified, because only the time of an
/// answer matters.
[[nodiscard]] Outcome<std::unique_ptr<Probe>> probe_with(const std::string& program, const std::string& url);

}  // namespace duet::cli
