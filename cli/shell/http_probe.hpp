// SPDX-License-Identifier: Apache-2.0
// The HTTP probe of `crash-test`, implemented by running duet-service-check.
#pragma once

#include "cli/shell/probe.hpp"

namespace duet::cli {

/// As http_probe(), with the path of duet-service-check. No certificate is verified, because only the time of an
/// answer matters.
[[nodiscard]] Outcome<std::unique_ptr<Probe>> probe_with(const std::string& program, const std::string& url);

}  // namespace duet::cli
