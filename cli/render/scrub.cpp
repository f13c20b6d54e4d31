// SPDX-License-Identifier: Apache-2.0
// See scrub.hpp.
#include "cli/render/scrub.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <string_view>
#include <utility>

#include "core/agentapi/secrets.hpp"
#include "core/base/text.hpp"
#include "core/base/url_text.hpp"
#include "status/json_text.hpp"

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

/// Wider than is_secret(), which decides what a command refuses.
bool sounds_secret(std::string_view name) {
  const std::string lower = ascii_lower(name);
  const std::size_t joint = lower.find_last_of("_-");
  const std::string last = lower.substr(joint + 1);
  const bool is_compound = joint != std::string::npos;
  return is_secret(lower) || last == "pass" || last == "cookie" || last == "token" ||
         (is_compound && (last == "pwd" || last == "key"));
}

/// Hides the X of "--password X".
std::string hide_option_arguments(std::string text) {
  for (std::size_t at = text.find("--"); at != std::string::npos; at = text.find("--", at + 2)) {
    std::size_t blank = at;
    while (blank < text.size() && in_name(text[blank])) ++blank;
    if (blank + 1 >= text.size() || text[blank] != ' ' || text[blank + 1] == '-') continue;
    if (!sounds_secret(std::string_view{text}.substr(at + 2, blank - at - 2))) continue;
    const std::size_t end = end_of_argument(std::string_view{text}.substr(0, text.find('\n', blank)), blank + 1);
    text.replace(blank + 1, end - blank - 1, hidden_text);
  }
  return text;
}

void scrub_strings(nlohmann::ordered_json& json, const std::string& key, const ValueMask& mask) {
  if (json.is_string()) {
    const auto& value = json.get_ref<const std::string&>();
    if (key != "schema") json = mask.has(key, value) || is_secret(key) ? std::string{hidden_text} : scrub(value, mask);
  } else if (json.is_structured()) {
    for (const auto& item : json.items()) scrub_strings(item.value(), json.is_object() ? item.key() : key, mask);
  }
}

}  // namespace

std::string scrub_json(std::string_view text, const ValueMask& mask) {
  constexpr int deepest = 64;  // the other node's file may be anything
  const auto is_shallow = [](int depth, auto /*event*/, auto& /*part*/) { return depth < deepest; };
  auto json = nlohmann::ordered_json::parse(text, is_shallow, false);
  if (!json.is_structured()) return scrub(text, mask);
  scrub_strings(json, "", mask);
  return json_text(json);
}

std::string scrub(std::string_view text, const ValueMask& mask) {
  const std::string masked = hide_url_paths(hide_credentials(hide_option_arguments(mask.hide(text))));
  text = masked;
  std::string clean;
  std::size_t done = 0;
  for (std::size_t at = text.find_first_of("=:"); at != std::string::npos; at = text.find_first_of("=:", at + 1)) {
    const std::string_view name = name_before(text, at);
    if (at < done || !sounds_secret(name)) continue;
    std::size_t value = text.find_first_not_of(" \t", at + 1);
    if (value == std::string::npos || text[value] == '\n') continue;
    const std::string ends = is_quote(text[value]) ? std::string{text[value++]} + "\n" : " \t\n\"',;)";
    const std::size_t end = std::min(text.find_first_of(ends, value), text.size());
    if (name.ends_with("token") && text.find_first_not_of("0123456789", value) >= end)
      continue;  // a time, in corosync.conf
    clean.append(text, done, value - done).append("<hidden>");
    done = end;
  }
  return clean.append(text, done);
}

}  // namespace duet::cli
