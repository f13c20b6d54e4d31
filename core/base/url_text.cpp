// SPDX-License-Identifier: Apache-2.0
// See url_text.hpp.
#include "core/base/url_text.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "core/base/ip_address.hpp"
#include "core/base/text.hpp"

namespace duet {

namespace {

std::string_view url_authority(std::string_view url) {
  const std::size_t scheme = url.find("://");
  const std::string_view rest = scheme == std::string_view::npos ? url : url.substr(scheme + 3);
  return rest.substr(0, rest.find_first_of("/?#"));
}

bool query_names_credential(std::string_view url) {
  for (std::size_t at = url.find('?'); at != std::string_view::npos; at = url.find('&', at + 1)) {
    const std::string name = ascii_lower(url.substr(at + 1, url.find_first_of("=&", at + 1) - at - 1));
    const auto ends_name = [&](const char* word) { return name.ends_with(word); };
    constexpr auto words = std::to_array(
        {"auth", "credential", "key", "pass", "passwd", "password", "pwd", "secret", "sig", "signature", "token"});
    if (name == "code" || std::ranges::any_of(words, ends_name)) return true;
  }
  return false;
}

}  // namespace

bool is_loopback_url(std::string_view url) {
  std::string_view host = url_authority(url);
  const std::size_t port = host.find_last_not_of("0123456789");
  if (port != std::string_view::npos && host[port] == ':') host = host.substr(0, port);
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  const auto address = net::parse_address(host);
  return address ? address->is_loopback() : ascii_lower(host) == "localhost";
}

bool exposes_credential(std::string_view url, bool has_token) {
  if (ascii_lower(url).starts_with("https://") || is_loopback_url(url)) return false;
  return has_token || url_authority(url).contains('@') || query_names_credential(url);
}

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
