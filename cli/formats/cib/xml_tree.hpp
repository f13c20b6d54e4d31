// SPDX-License-Identifier: Apache-2.0
// An XML document as plain values: elements and attributes, without text.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "cli/words/failure.hpp"
#include "core/model/config.hpp"

namespace duet::cli {

/// XML has no form for most control characters. This processing instruction, which other readers skip, names an
/// attribute of the next element that is written as by escape_line().
inline constexpr std::string_view escaped_attribute_mark = "duet-escaped";

struct XmlElement {
  std::string name;
  Attributes attributes = {};
  std::vector<XmlElement> children = {};
  std::string comment = {};  ///< the one just before it

  /// Empty if it is missing.
  [[nodiscard]] const std::string& operator[](const std::string& attribute) const;
  /// The first one of that name; an element without name or content if there is none.
  [[nodiscard]] const XmlElement& child(std::string_view wanted) const;
  [[nodiscard]] std::vector<const XmlElement*> all(std::string_view wanted) const;
};

inline constexpr std::size_t xml_depth_limit = 32;
inline constexpr std::size_t xml_element_limit = 200'000;

/// Whether the text begins as XML does, in UTF-8 or UTF-16.
[[nodiscard]] bool looks_like_xml(std::string_view text);

/// Error 65: not well-formed, beyond the limits, or with a document type, which could declare entities.
[[nodiscard]] Outcome<XmlElement> parse_xml(std::string_view text);

}  // namespace duet::cli
