// SPDX-License-Identifier: Apache-2.0
// Searches the XML of a domain as text. That suffices because libvirt formats it in one fixed way.
#pragma once

#include <string_view>

namespace duet::virt {

/// Removes everything up to `close` from `text`, and returns the part after `open`; empty if there is none.
inline std::string_view take_between(std::string_view& text, std::string_view open, std::string_view close) {
  const std::size_t begin = text.find(open);
  if (begin == std::string_view::npos) return {};
  text.remove_prefix(begin + open.size());
  const std::string_view found = text.substr(0, text.find(close));
  text.remove_prefix(found.size());
  return found;
}

}  // namespace duet::virt
