// SPDX-License-Identifier: Apache-2.0
// See kept_secrets.hpp.
#include "core/agentapi/kept_secrets.hpp"

#include <algorithm>
#include <optional>

namespace duet {

namespace {

constexpr std::string_view prefix = "secret:";
constexpr std::size_t reference_size = prefix.size() + 32;
constexpr std::size_t value_max = 512;  // as for the passwords of users

struct Line {
  std::string_view reference;
  std::string_view value;
};

std::optional<Line> read_line(std::string_view text) {
  if (text.size() <= reference_size + 1 || text[reference_size] != ' ') return std::nullopt;
  const Line line{text.substr(0, reference_size), text.substr(reference_size + 1)};
  if (!is_secret_reference(line.reference) || line.value.size() > value_max) return std::nullopt;
  return line;
}

std::vector<std::string_view> lines_of(std::string_view text) {
  std::vector<std::string_view> lines;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    if (end > 0) lines.push_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return lines;
}

/// Empty: it is not there; no value is.
std::string_view value_of(std::string_view kept, std::string_view reference) {
  for (const std::string_view text : lines_of(kept)) {
    const auto line = read_line(text);
    if (line && line->reference == reference) return line->value;
  }
  return {};
}

}  // namespace

bool is_secret_reference(std::string_view value) {
  return value.size() == reference_size && value.starts_with(prefix) &&
         value.find_first_not_of("0123456789abcdef", prefix.size()) == std::string_view::npos;
}

std::string secret_reference(const std::string& digits) {
  return std::string{prefix} + digits;
}

Result<SecretText> secret_line(std::string_view reference, std::string_view value) {
  constexpr std::string_view forbidden{"\n\0", 2};
  if (value.empty() || value.size() > value_max || value.find_first_of(forbidden) != std::string_view::npos) {
    return fail(Errc::invalid_argument, "the secret cannot be stored", "it has to be one line of 1 to 512 bytes");
  }
  std::string line;
  line.reserve(reference.size() + value.size() + 2);  // no copy of it stays behind
  line.append(reference).append(" ").append(value).append("\n");
  return SecretText{std::move(line)};
}

Result<SecretText> add_secrets(std::string_view kept, std::string_view more, std::size_t limit) {
  std::string all;
  all.reserve(std::min(limit, kept.size() + more.size() + 2));
  const auto append = [&](std::string_view line) {
    if (all.size() + line.size() + 1 <= limit) all.append(line).append("\n");
  };
  for (const std::string_view text : lines_of(more)) {
    const auto line = read_line(text);
    if (!line) return fail(Errc::malformed, "secrets of agents", "a line is not REFERENCE VALUE");
    if (value_of(kept, line->reference).empty()) append(text);
  }
  for (const std::string_view text : lines_of(kept)) append(text);
  return SecretText{std::move(all)};
}

std::string reference_to(std::string_view kept, std::string_view value) {
  for (const std::string_view text : lines_of(kept)) {
    const auto line = read_line(text);
    if (line && line->value == value) return std::string{line->reference};
  }
  return {};
}

std::vector<std::string> kept_values(std::string_view kept) {
  std::vector<std::string> values;
  for (const std::string_view text : lines_of(kept)) {
    if (const auto line = read_line(text)) values.emplace_back(line->value);
  }
  return values;
}

bool refers_to_secret(const std::map<std::string, std::string>& parameters) {
  return std::any_of(parameters.begin(), parameters.end(),
                     [](const auto& parameter) { return is_secret_reference(parameter.second); });
}

Result<void> reveal_secrets(std::map<std::string, std::string>& parameters, std::string_view kept) {
  for (auto& [name, value] : parameters) {
    if (!is_secret_reference(value)) continue;
    const std::string_view secret = value_of(kept, value);
    if (secret.empty()) {
      return fail(Errc::not_found, "the secret of " + name, "is not on this node",
                  "run 'duet cluster sync' on the node where it was set");
    }
    value = secret;
  }
  return {};
}

}  // namespace duet
