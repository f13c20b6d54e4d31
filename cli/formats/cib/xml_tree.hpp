// SPDX-License-Identifier: Apache-2.0
// The text of a CIB as XML elements.
#pragma once

#include <string_view>

#include "cli/words/failure.hpp"
#include "core/model/config/config.hpp"
#include "core/xml/document.hpp"

namespace duet::cli {

/// Whether the text begins as XML does, in UTF-8 or UTF-16.
[[nodiscard]] bool looks_like_xml(std::string_view text);

/// Error 65: not well-formed, beyond the limits, or with a document type, which could declare entities.
[[nodiscard]] Outcome<XmlElement> parse_xml(std::string_view text);

}  // namespace duet::cli
