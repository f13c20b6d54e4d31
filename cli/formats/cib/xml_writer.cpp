// SPDX-License-Identifier: Apache-2.0
// See xml_writer.hpp.
#include "cli/formats/cib/xml_writer.hpp"

#include <algorithm>

#include "cli/formats/cib/xml_tree.hpp"
#include "core/agentapi/ocf_agent.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"

namespace duet::cli {

namespace {

bool fits_xml(const std::string& value) {
  return printable_length(value, "\t\n\r") == value.size();
}

/// As it is, unless it has what XML cannot have.
std::string attribute_text(const std::string& value) {
  const auto is_blank = [](char c) { return c == '\t' || c == '\n' || c == '\r'; };
  // A parser would turn these into spaces.
  std::string text;
  for (const char c : escape_xml(fits_xml(value) ? value : escape_reversibly(value))) {
    text += is_blank(c) ? formatted("&#{};", static_cast<int>(c)) : std::string{c};
  }
  return text;
}

}  // namespace

void XmlWriter::open(std::string_view name, const XmlAttributes& attributes) {
  element(name, attributes, ">");
  open_.emplace_back(name);
}

void XmlWriter::close() {
  const std::string name = std::move(open_.back());
  open_.pop_back();
  text_ += formatted("{:{}}</{}>\n", "", 2 * open_.size(), name);
}

void XmlWriter::leaf(std::string_view name, const XmlAttributes& attributes) {
  element(name, attributes, "/>");
}

void XmlWriter::comment(std::string_view text) {
  std::string words = escape_line(text, limits::text_length);
  std::replace(words.begin(), words.end(), '-', '_');  // "--" would end it
  text_ += formatted("{:{}}<!-- {} -->\n", "", 2 * open_.size(), words);
}

std::string XmlWriter::take() {
  return std::move(text_);
}

void XmlWriter::element(std::string_view name, const XmlAttributes& attributes, std::string_view end) {
  for (const auto& [key, value] : attributes) {
    if (!fits_xml(value)) text_ += formatted("{:{}}<?{} {}?>\n", "", 2 * open_.size(), escaped_attribute_mark, key);
  }
  text_ += formatted("{:{}}<{}", "", 2 * open_.size(), name);
  for (const auto& [key, value] : attributes) {
    text_ += formatted(" {}=\"{}\"", key, attribute_text(value));
  }
  text_ += formatted("{}\n", end);
}

}  // namespace duet::cli
