// SPDX-License-Identifier: Apache-2.0
// See url_text.hpp.
#include "core/base/url_text.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

namespace duet {

std::string hide_url_paths(std::string text) {
  for (std::size_t at = text.find("://"); at != std::string::npos; at = text.find("://", at + 1)) {
    const std::string_view before = std::string_view{text}.substr(0, at);
    if (!before.ends_with("http") && !before.ends_with("https")) continue;
    const std::size_t blank = std::min(text.find_first_of(" \t\n", at), text.size());
    const std::size_t end = text.find_last_not_of("'\"),:;]}", blank - 1) + 1;
    const std::size_t path = text.find_first_of("/?#", at + 3);
    if (path < end - 1) text.replace(path + 1, end - path - 1, "<hidden>");
  }
  return text;
}

std::string hide_webhook_paths(std::string command) {
  if (!command.contains("alert ")) return command;
  return hide_url_paths(std::move(command));
}

}  // namespace duet
