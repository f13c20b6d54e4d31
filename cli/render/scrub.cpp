// SPDX-License-Identifier: Apache-2.0
// See scrub.hpp.
#include "cli/render/scrub.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "core/agentapi/secrets.hpp"
#include "core/base/ascii.hpp"
#include "core/base/url_text.hpp"

namespace duet::cli {

namespace {

bool in_name(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-';
}

bool is_quote(char c) {
  return c == '"' || c == '\'';
}

/// The name before the separator at `at`, which may be quoted as in JSON.
std::string_view name_before(std::string_view text, std::size_t at) {
  const std::size_t end = at > 0 && is_quote(text[at - 1]) ? at - 1 : at;
  std::size_t begin = end;
  while (begin > 0 && in_name(text[begin - 1])) --begin;
  return text.substr(begin, end - begin);
}

/// Services log the URLs of their databases, and HTTP headers.
std::string hide_credentials(std::string text) {
  const std::string lower = ascii_lower(text);
  const auto blank_out = [&](std::size_t from, std::size_t end) {
    for (; from < std::min(end, text.size()); ++from) text[from] = '*';
  };
  for (std::size_t at = lower.find("://"); at != std::string::npos; at = lower.find("://", at + 1)) {
    const std::string_view authority =
        std::string_view{lower}.substr(at + 3, lower.find_first_of("/ \t\n", at + 3) - at - 3);
    if (const std::size_t user = authority.rfind('@'); user != std::string::npos) blank_out(at + 3, at + 3 + user);
  }
  constexpr std::string_view header = "authorization:";
  for (std::size_t at = lower.find(header); at != std::string::npos; at = lower.find(header, at + 1))
    blank_out(at + header.size(), lower.find_first_of("\n\"\\", at));
  return text;
}

}  // namespace

std::set<std::string> secrets_of(const ClusterConfig& config) {
  std::set<std::string> secrets;
  const auto add = [&](const Attributes& parameters) {
    for (std::string& secret : secrets_in(parameters)) secrets.insert(std::move(secret));
  };
  for (const Primitive& primitive : config.primitives) add(primitive.parameters);
  for (const FenceDevice& device : config.devices) add(device.parameters);
  return secrets;
}

std::string scrub(std::string text, const std::set<std::string>& secrets) {
  text = hide_secrets(std::move(text), {secrets.rbegin(), secrets.rend()});  // the longer of two that begin alike first
  text = hide_url_paths(hide_credentials(std::move(text)));
  std::string clean;
  std::size_t done = 0;
  for (std::size_t at = text.find_first_of("=:"); at != std::string::npos; at = text.find_first_of("=:", at + 1)) {
    const std::string_view name = name_before(text, at);
    if (at < done || !is_secret(ascii_lower(name))) continue;
    std::size_t value = text.find_first_not_of(" \t", at + 1);
    if (value == std::string::npos || text[value] == '\n') continue;
    const std::string ends = is_quote(text[value]) ? std::string{text[value++]} + "\n" : " \t\n\"',;)";
    const std::size_t end = std::min(text.find_first_of(ends, value), text.size());
    if (name == "token" && text.find_first_not_of("0123456789", value) >= end) continue;  // a time, in corosync.conf
    clean.append(text, done, value - done).append("<hidden>");
    done = end;
  }
  return clean.append(text, done);
}

}  // namespace duet::cli
