// SPDX-License-Identifier: Apache-2.0
// corosync.conf for people and programs. What an option belongs to, and its name there, is known to core/setup.
#include "cli/render/corosync_text.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "status/json_text.hpp"

namespace duet::cli {

namespace {

using setup::OptionGroup;
using setup::OptionPairs;
using Json = nlohmann::ordered_json;

constexpr std::array shown_groups{OptionGroup::transport, OptionGroup::compression, OptionGroup::crypto,
                                  OptionGroup::totem, OptionGroup::quorum};

std::string value_of(const setup::ConfEntry& conf, std::string_view path) {
  const std::string* value = setup::find_option(conf, path);
  return value == nullptr ? "" : *value;
}

/// Adds an option of the file to the group that it belongs to; the others have places of their own, or are not ours.
void sort_in(CorosyncModel& model, const setup::ConfEntry& entry, bool quorum) {
  for (const auto group : shown_groups) {
    if ((group == OptionGroup::quorum) != quorum) continue;
    const auto option = setup::check_option(group, entry.name, "");
    if (option) model.options[group].emplace_back((*option)->name, entry.value);
  }
}

void take_link(CorosyncModel& model, const setup::ConfEntry& section) {
  unsigned number = 0;
  OptionPairs pairs;
  for (const auto& entry : section.entries) {
    if (entry.name == "linknumber") {
      number = leading_number<unsigned>(entry.value).value_or(number);
      continue;
    }
    const auto option = setup::check_option(OptionGroup::link, entry.name, "");
    if (option) pairs.emplace_back((*option)->name, entry.value);
  }
  if (!pairs.empty()) model.links[number] = std::move(pairs);
}

std::string pairs_text(const OptionPairs& pairs, std::string_view indent) {
  std::string text;
  for (const auto& [name, value] : pairs) text += formatted("{}{}: {}\n", indent, name, escape_line(value));
  return text;
}

std::string pairs_words(const OptionPairs& pairs) {
  std::string text;
  for (const auto& [name, value] : pairs) text += " " + shell_word(name + "=" + value);
  return text;
}

Json pairs_json(const OptionPairs& pairs) {
  Json json = Json::object();
  for (const auto& [name, value] : pairs) json[name] = value;
  return json;
}

}  // namespace

CorosyncModel corosync_model(const setup::ConfEntry& conf) {
  CorosyncModel model;
  model.cluster = setup::cluster_of(conf);
  model.uuid = value_of(conf, "totem.cluster_uuid");
  model.transport = value_of(conf, "totem.transport");
  if (model.transport.empty()) model.transport = "knet";  // corosync's own default
  model.nodes = setup::nodes_of(conf);
  for (const auto* section : setup::find_sections(conf, "totem")) {
    for (const auto& entry : section->entries) {
      if (entry.kind == setup::ConfEntry::Kind::option) sort_in(model, entry, false);
      if (entry.kind == setup::ConfEntry::Kind::section && entry.name == "interface") take_link(model, entry);
    }
  }
  if (value_of(conf, "totem.secauth") == "on") {
    OptionPairs& crypto = model.options[OptionGroup::crypto];
    if (value_of(conf, "totem.crypto_cipher").empty()) crypto.emplace_back("cipher", "aes256");
    if (value_of(conf, "totem.crypto_hash").empty()) crypto.emplace_back("hash", "sha256");
  }
  for (const auto* section : setup::find_sections(conf, "quorum")) {
    for (const auto& entry : section->entries) {
      if (entry.kind == setup::ConfEntry::Kind::option) sort_in(model, entry, true);
    }
  }
  return model;
}

std::string corosync_text(const CorosyncModel& model) {
  std::string text = formatted("Cluster Name: {}\n", escape_line(model.cluster));
  if (!model.uuid.empty()) text += formatted("Cluster UUID: {}\n", escape_line(model.uuid));
  text += formatted("Transport: {}\nNodes:\n", escape_line(model.transport));
  for (const auto& node : model.nodes) {
    text += formatted("  {}:\n", escape_line(node.name));
    for (const auto& [link, address] : node.addresses)
      text += formatted("    Link {} address: {}\n", link, escape_line(address));
    text += formatted("    nodeid: {}\n", node.id);
  }
  if (!model.links.empty()) text += "Links:\n";
  for (const auto& [number, pairs] : model.links)
    text += formatted("  Link {}:\n{}", number, pairs_text(pairs, "    "));
  for (const auto& [group, pairs] : model.options) {
    std::string title{to_string(group)};
    title.front() = static_cast<char>(title.front() - 'a' + 'A');
    text += formatted("{} Options:\n{}", title, pairs_text(pairs, "  "));
  }
  return text;
}

std::string corosync_json(const CorosyncModel& model) {
  Json json{{"schema", "duet.corosync/1"},  {"cluster_name", model.cluster}, {"cluster_uuid", model.uuid},
            {"transport", model.transport}, {"nodes", Json::array()},        {"links_options", Json::object()}};
  for (const auto& node : model.nodes) {
    Json addresses = Json::array();
    for (const auto& [link, address] : node.addresses) addresses.push_back({{"link", link}, {"addr", address}});
    json["nodes"].push_back({{"name", node.name}, {"nodeid", node.id}, {"addrs", std::move(addresses)}});
  }
  for (const auto& [number, pairs] : model.links) json["links_options"][std::to_string(number)] = pairs_json(pairs);
  for (const auto group : shown_groups) {
    const auto found = model.options.find(group);
    json[std::string{to_string(group)} + "_options"] =
        found == model.options.end() ? Json::object() : pairs_json(found->second);
  }
  return json_text(json);
}

std::string corosync_command(const CorosyncModel& model) {
  std::string text = "cluster setup " + shell_word(model.cluster);
  for (const auto& node : model.nodes) {
    text += " " + shell_word(node.name);
    for (const auto& [link, address] : node.addresses) text += " " + shell_word("addr=" + address);
  }
  text += " transport " + shell_word(model.transport);
  const auto add = [&](OptionGroup group, bool named) {
    const auto found = model.options.find(group);
    if (found == model.options.end()) return;
    if (named) text += formatted(" {}", to_string(group));
    text += pairs_words(found->second);
  };
  add(OptionGroup::transport, false);
  for (const auto& [number, pairs] : model.links) {
    // `cluster setup` numbers the links from 0 in the order of the addresses, whatever gaps this file has.
    std::ptrdiff_t position = number;
    if (!model.nodes.empty()) {
      const auto& addresses = model.nodes.front().addresses;
      position = std::distance(addresses.begin(), addresses.lower_bound(number));
    }
    text += formatted(" link linknumber={}{}", position, pairs_words(pairs));
  }
  for (const auto group : shown_groups) {
    if (group != OptionGroup::transport) add(group, true);
  }
  return text;
}

std::string changed_lines(const std::string& before, const std::string& after) {
  const auto old_lines = split(before, '\n');
  const auto new_lines = split(after, '\n');
  // Longest common subsequence from the end; files of some dozens of lines.
  std::vector<std::vector<std::size_t>> common(old_lines.size() + 1, std::vector<std::size_t>(new_lines.size() + 1));
  for (std::size_t i = old_lines.size(); i-- > 0;) {
    for (std::size_t j = new_lines.size(); j-- > 0;) {
      common[i][j] =
          old_lines[i] == new_lines[j] ? common[i + 1][j + 1] + 1 : std::max(common[i + 1][j], common[i][j + 1]);
    }
  }
  std::string text;
  std::size_t i = 0;
  std::size_t j = 0;
  while (i < old_lines.size() || j < new_lines.size()) {
    const bool both = i < old_lines.size() && j < new_lines.size();
    if (both && old_lines[i] == new_lines[j]) {
      ++i;
      ++j;
    } else if (j == new_lines.size() || (both && common[i + 1][j] >= common[i][j + 1])) {
      text += formatted("- {}\n", old_lines[i++]);
    } else {
      text += formatted("+ {}\n", new_lines[j++]);
    }
  }
  return text;
}

}  // namespace duet::cli
