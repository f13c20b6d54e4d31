// SPDX-License-Identifier: Apache-2.0
// An XPath that a user or an agent has written, with a bound on its work.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"

namespace duet::cli {

/// xml_matches() within one second of processor time. Further errors: limit, backend. The caller must be the only
/// thread.
[[nodiscard]] Result<std::vector<std::string>> bounded_xml_matches(std::string_view document, const std::string& path);

}  // namespace duet::cli
