// SPDX-License-Identifier: Apache-2.0
// Reads per-node values in every spelling, and normalizes the parameters of a fence device.
#include "core/fencing/device_parameters.hpp"

#include <algorithm>
#include <array>
#include <string>

#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet {

namespace {

/// Whether the word at the start of `text` is "NODE:..." or "NODE=...".
bool begins_map_entry(std::string_view text) {
  const std::size_t end = text.find_first_of(":=; \t\\");
  return end != 0 && end != std::string_view::npos && (text[end] == ':' || text[end] == '=');
}

/// The same map with ';' between its entries and ':' after each node.
std::string with_stored_separators(std::string_view text) {
  std::string out;
  bool in_value = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    char letter = text[i];
    const bool blank = letter == ' ' || letter == '\t';
    if (letter == '\\' && i + 1 < text.size() && (text[i + 1] == ' ' || text[i + 1] == '=')) {
      letter = text[++i];
    } else if (letter == ';' || (blank && in_value && begins_map_entry(text.substr(i + 1)))) {
      letter = ';';
      in_value = false;
    } else if (!in_value && (letter == ':' || letter == '=')) {
      letter = ':';
      in_value = true;
    }
    out += letter;
  }
  return out;
}

}  // namespace

std::optional<std::vector<HostMapEntry>> parse_node_map(std::string_view text) {
  auto entries = parse_host_map(with_stored_separators(text));
  if (!entries) return std::nullopt;
  return std::move(*entries);
}

void normalize_device_parameters(Attributes& parameters) {
  constexpr std::array<std::string_view, 10> keywords{"reboot", "off",         "on",           "status", "monitor",
                                                      "list",   "static-list", "dynamic-list", "none",   "unfencing"};
  for (auto& [name, value] : parameters) {
    if (name == "pcmk_host_map" || name == "pcmk_delay_base") {
      const auto entries = parse_node_map(value);
      const auto as_stored = parse_host_map(value);
      if (!entries || (as_stored && *as_stored == *entries)) continue;
      value.clear();
      for (const HostMapEntry& entry : *entries) {
        value += formatted("{}{}:{}", value.empty() ? "" : ";", entry.node, join(entry.plugs, ","));
      }
    } else if (name == "pcmk_host_check" || name == "pcmk_host_argument" || name == "provides" ||
               (name.starts_with("pcmk_") && name.ends_with("_action"))) {
      const std::string word = ascii_lower(value);
      if (std::ranges::contains(keywords, word)) value = word;
    }
  }
}

}  // namespace duet
