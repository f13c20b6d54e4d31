// SPDX-License-Identifier: Apache-2.0
// See metadata_scan.hpp.
#include "core/agentapi/metadata_scan.hpp"

#include <algorithm>

#include "core/base/text.hpp"

namespace duet {

namespace {

constexpr std::string_view xml_blanks = " \t\r\n";

/// Removes `text` up to and including `end`, and returns what preceded `end`.
std::string_view take_until(std::string_view& text, std::string_view end) {
  const std::size_t at = std::min(text.find(end), text.size());
  const std::string_view taken = text.substr(0, at);
  text.remove_prefix(std::min(at + end.size(), text.size()));
  return taken;
}

/// Removes leading blanks and the name that follows them, and returns the name.
std::string_view take_xml_name(std::string_view& text) {
  text = trimmed_front(text, xml_blanks);
  const std::string_view name = text.substr(0, text.find_first_of(" \t\r\n=/<>"));
  text.remove_prefix(name.size());
  text = trimmed_front(text, xml_blanks);
  return name;
}

std::map<std::string, std::string> take_xml_attributes(std::string_view& text) {
  std::map<std::string, std::string> attributes;
  for (;;) {
    const std::string_view name = take_xml_name(text);
    if (name.empty() || !text.starts_with('=')) return attributes;
    text.remove_prefix(std::min(text.find_first_not_of(xml_blanks, 1), text.size()));
    if (!text.starts_with('"') && !text.starts_with('\'')) return attributes;
    const std::string_view quote = text.substr(0, 1);
    text.remove_prefix(1);
    attributes[std::string{name}] = take_until(text, quote);
  }
}

}  // namespace

std::vector<ScannedElement> scan_metadata(std::string_view metadata) {
  std::vector<ScannedElement> elements;
  for (take_until(metadata, "<"); !metadata.empty(); take_until(metadata, "<")) {
    if (metadata.starts_with("!--") || metadata.starts_with("![CDATA[")) {
      take_until(metadata, metadata.starts_with("!--") ? "-->" : "]]>");
    } else if (const std::string_view name = take_xml_name(metadata); !name.empty()) {
      elements.push_back({std::string{name}, take_xml_attributes(metadata)});
    }
  }
  return elements;
}

}  // namespace duet
