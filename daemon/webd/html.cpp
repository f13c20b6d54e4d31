// SPDX-License-Identifier: Apache-2.0
// See html.hpp.
#include "daemon/webd/html.hpp"

#include "core/base/format.hpp"

namespace duet::web {

std::string escape_html(std::string_view text) {
  std::string escaped;
  escaped.reserve(text.size());
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (c == '&' || c == '<' || c == '>' || c == '"' || c == '\'') {
      escaped += formatted("&#{};", int{byte});
    } else if ((byte < ' ' && c != '\n' && c != '\t') || byte == 0x7F) {
      escaped += "&#xFFFD;";
    } else {
      escaped += c;
    }
  }
  return escaped;
}

}  // namespace duet::web
