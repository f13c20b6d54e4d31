// SPDX-License-Identifier: Apache-2.0
// See xml_tree.hpp.
#include "cli/formats/cib/xml_tree.hpp"

namespace duet::cli {

bool looks_like_xml(std::string_view text) {
  using namespace std::string_view_literals;
  const std::size_t first = text.find_first_not_of(" \t\r\n\0\xEF\xBB\xBF\xFE\xFF"sv);
  return first != std::string_view::npos && text[first] == '<';
}

Outcome<XmlElement> parse_xml(std::string_view text) {
  auto root = read_xml(text, XmlKind::data);
  if (root) return std::move(*root);
  return failure({.code = Exit::data,
                  .what = "this is not a CIB that can be read",
                  .why = root.error().what,
                  .fix = "save it again: pcs cluster cib FILE"});
}

}  // namespace duet::cli
