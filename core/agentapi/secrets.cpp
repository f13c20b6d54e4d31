// SPDX-License-Identifier: Apache-2.0
// See secrets.hpp.
#include "core/agentapi/secrets.hpp"

#include <algorithm>
#include <array>

namespace duet {

bool is_secret(std::string_view parameter) {
  // Meta-data does not mark them. These are the names in fence-agents 4.12 and resource-agents 4.12; an SNMP community
  // is all that a power switch asks for.
  constexpr std::array<std::string_view, 9> names{"key",       "secret_key",     "apikey",    "api_key",  "token",
                                                  "api_token", "hexadecimal_kg", "community", "test_pass"};
  constexpr std::array<std::string_view, 4> ends{"password", "passwd", "passphrase", "secret"};
  return std::ranges::contains(names, parameter) ||
         std::any_of(ends.begin(), ends.end(), [parameter](auto end) { return parameter.ends_with(end); });
}

std::vector<std::string> secrets_in(const std::map<std::string, std::string>& parameters) {
  std::vector<std::string> secrets;
  for (const auto& [name, value] : parameters) {
    if (value.size() >= 4 && is_secret(name)) secrets.push_back(value);
  }
  // The longer first: one may be the beginning of another.
  std::sort(secrets.begin(), secrets.end(), [](const auto& a, const auto& b) { return a.size() > b.size(); });
  return secrets;
}

std::string hide_secrets(std::string text, const std::vector<std::string>& secrets) {
  constexpr std::string_view hidden = "<hidden>";
  for (const auto& secret : secrets) {
    for (auto at = text.find(secret); at != std::string::npos; at = text.find(secret, at + hidden.size())) {
      text.replace(at, secret.size(), hidden);
    }
  }
  return text;
}

}  // namespace duet
