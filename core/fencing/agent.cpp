// SPDX-License-Identifier: Apache-2.0
// Scans an agent's metadata for its actions and parameters. The text is foreign input, and nothing in it is an error.
#include "core/fencing/agent.hpp"

#include <algorithm>

#include "core/model/options.hpp"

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
  text.remove_prefix(std::min(text.find_first_not_of(xml_blanks), text.size()));
  const std::string_view name = text.substr(0, text.find_first_of(" \t\r\n=/<>"));
  text.remove_prefix(name.size());
  text.remove_prefix(std::min(text.find_first_not_of(xml_blanks), text.size()));
  return name;
}

Attributes take_xml_attributes(std::string_view& text) {
  Attributes attributes;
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

const FenceAgent* find_agent(const FenceAgents& agents, const std::string& name) {
  const auto found = agents.find(name);
  return found == agents.end() ? nullptr : &found->second;
}

std::optional<FenceAgent> parse_fence_agent(std::string_view metadata) {
  FenceAgent agent;
  std::string parameter;
  for (take_until(metadata, "<"); !metadata.empty(); take_until(metadata, "<")) {
    if (metadata.starts_with("!--") || metadata.starts_with("![CDATA[")) {
      take_until(metadata, metadata.starts_with("!--") ? "-->" : "]]>");
      continue;
    }
    const std::string_view element = take_xml_name(metadata);
    Attributes attributes = take_xml_attributes(metadata);
    const auto is_set = [&](const char* name) { return parse_bool(attributes[name]).value_or(false); };
    if (element == "parameter") {
      parameter = attributes["name"];
      agent.parameters.try_emplace(parameter);
    } else if (element == "content" && !parameter.empty()) {
      agent.parameters[parameter] = attributes["default"];
    } else if (element == "action") {
      agent.actions.insert(attributes["name"]);
      if (attributes["name"] == "on") agent.unfences = is_set("automatic") || is_set("on_target");
    }
  }
  if (!agent.can_fence()) return std::nullopt;
  return agent;
}

}  // namespace duet
