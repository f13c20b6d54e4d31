// SPDX-License-Identifier: Apache-2.0
// XPath 1.0 on documents that Duet has written. A match that is an attribute stands for its element.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"

namespace duet {

/// The text of each matching element. Error invalid_argument: `path` is no XPath that selects nodes.
[[nodiscard]] Result<std::vector<std::string>> xml_matches(std::string_view document, const std::string& path);
/// The document without the matching elements.
[[nodiscard]] Result<std::string> xml_without(std::string_view document, const std::string& path);

}  // namespace duet
