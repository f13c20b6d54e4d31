// SPDX-License-Identifier: Apache-2.0
// See xml_tree.hpp.
#include "cli/formats/cib/xml_tree.hpp"

#include "cli/formats/other_formats.hpp"
#include "cli/formats/size_limits.hpp"
#include "core/base/limits.hpp"

namespace duet::cli {

bool looks_like_xml(std::string_view text) {
  using namespace std::string_view_literals;
  const std::size_t first = text.find_first_not_of(" \t\r\n\0\xEF\xBB\xBF\xFE\xFF"sv);
  return first != std::string_view::npos && text[first] == '<';
}

Outcome<XmlElement> parse_xml(std::string_view text) {
  // The quotas admit a CIB that is somewhat too large, so that `import` and `verify` can still report on it.
  constexpr std::size_t objects = 4 * limits::resources;
  constexpr std::size_t constraints = 2 * limits::constraints;
  constexpr std::size_t values = 50 * limits::resources;
  const XmlQuotas quotas{{"primitive", objects},     {"group", objects},
                         {"clone", objects},         {"master", objects},
                         {"template", objects},      {"bundle", objects},
                         {"alert", objects},         {"node", objects},
                         {"tag", objects},           {"rsc_location", constraints},
                         {"rsc_order", constraints}, {"rsc_colocation", constraints},
                         {"nvpair", values},         {"op", values}};
  auto root = read_xml(text, XmlKind::data, quotas);
  if (root) return std::move(*root);
  if (auto other = other_format(text)) return failure(std::move(*other));
  if (root.error().code == Errc::limit) {
    return failure(
        {.code = Exit::data, .what = "the CIB is too large", .why = root.error().what, .fix = size_limits_advice()});
  }
  return failure({.code = Exit::data,
                  .what = "this is not a CIB that can be read",
                  .why = root.error().what,
                  .fix = "save it again: pcs cluster cib FILE"});
}

}  // namespace duet::cli
