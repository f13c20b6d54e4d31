// SPDX-License-Identifier: Apache-2.0
// The one XML reader: a document as plain values. Nothing is fetched, and no entity can be declared.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"

namespace duet {

/// XML has no form for most control characters. This processing instruction, which other readers skip, names an
/// attribute of the next element that is written as by escape_reversibly().
inline constexpr std::string_view escaped_attribute_mark = "duet-escaped";

struct XmlElement {
  std::string name;
  std::map<std::string, std::string> attributes = {};
  std::vector<XmlElement> children = {};
  std::string comment = {};  ///< the XML comment directly before the element
  std::string text = {};     ///< includes the text of descendants; filled only for XmlKind::prose

  /// Empty if the attribute is missing.
  [[nodiscard]] const std::string& operator[](const std::string& attribute) const;
  /// The first child of that name; an element without name or content if there is none.
  [[nodiscard]] const XmlElement& child(std::string_view wanted) const;
  [[nodiscard]] std::vector<const XmlElement*> all(std::string_view wanted) const;
};

enum class XmlKind {
  data,  ///< written by programs, such as a CIB: text is dropped, and a DOCTYPE or any error refuses it
  /// Written by people, such as an agent's meta-data. It may name a DTD, which is never loaded, so unknown entities
  /// and prefixes pass.
  prose,
};

inline constexpr std::size_t xml_depth_limit = 32;
inline constexpr std::size_t xml_element_limit = 200'000;
inline constexpr std::size_t xml_attribute_limit = 400'000;  ///< of all elements; each takes about 150 bytes of memory

/// The most elements of each name that a document may have.
using XmlQuotas = std::map<std::string_view, std::size_t>;

/// The root element. Errors: malformed, limit; both are found before any memory is spent on the tree.
[[nodiscard]] Result<XmlElement> read_xml(std::string_view text, XmlKind kind, const XmlQuotas& quotas = {});

}  // namespace duet
