// SPDX-License-Identifier: Apache-2.0
// Addresses stand with the nodes ("ring1_addr"), options in a section totem.interface with that link's number.
#include "core/setup/corosync_links.hpp"

#include <algorithm>
#include <set>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/ip_address.hpp"
#include "core/model/similar.hpp"

namespace duet::setup {

namespace {

std::string ring_key(unsigned number) {
  return formatted("ring{}_addr", number);
}

std::string listed(const std::set<unsigned>& numbers) {
  std::string text;
  for (const unsigned number : numbers) text += (text.empty() ? "" : ", ") + std::to_string(number);
  return text;
}

Result<void> check_link_exists(const ConfEntry& conf, unsigned number) {
  const auto links = links_of(conf);
  if (links.count(number) != 0) return {};
  return fail(Errc::not_found, formatted("there is no link {}", number), "there are: " + listed(links));
}

/// Whether this entry of the section totem holds the options of the link. corosync takes one without number for link 0.
bool is_interface(const ConfEntry& entry, unsigned number) {
  if (entry.kind != ConfEntry::Kind::section || entry.name != "interface") return false;
  const std::string* written = find_option(entry, "linknumber");
  return (written != nullptr ? *written : "0") == std::to_string(number);
}

/// nullptr: the link has no options.
ConfEntry* interface_of(ConfEntry& conf, unsigned number) {
  ConfEntry* last = nullptr;
  for (ConfEntry* section : find_sections(conf, "totem.interface")) {
    if (is_interface(*section, number)) last = section;
  }
  return last;
}

ConfEntry& make_interface(ConfEntry& conf, unsigned number) {
  if (ConfEntry* found = interface_of(conf, number)) return *found;
  set_option(conf, "totem.version", "2");  // the section totem exists from here on
  ConfEntry& totem = *find_sections(conf, "totem").front();
  totem.entries.push_back(ConfEntry{.name = "interface"});
  set_option(totem.entries.back(), "linknumber", std::to_string(number));
  return totem.entries.back();
}

Result<void> set_addresses(ConfEntry& conf, unsigned number, const LinkAddresses& addresses) {
  const auto nodes = nodes_of(conf);
  const auto sections = find_sections(conf, "nodelist.node");
  for (const auto& [name, address] : addresses) {
    const auto node = std::find_if(nodes.begin(), nodes.end(),
                                   [&, wanted = name](const CorosyncNode& entry) { return entry.name == wanted; });
    if (node == nodes.end()) {
      std::vector<std::string_view> names;
      for (const CorosyncNode& entry : nodes) names.emplace_back(entry.name);
      return fail(Errc::not_found, formatted("there is no node '{}'", escape_line(name, 64)), "",
                  did_you_mean(name, names));
    }
    set_option(*sections[static_cast<std::size_t>(node - nodes.begin())], ring_key(number), address);
  }
  return {};
}

/// What corosync would refuse or what could never carry a link: an address twice, one that reaches nobody else, two
/// families on one link, a node without an address.
Result<void> check_links(const ConfEntry& conf) {
  std::set<std::string> seen;
  std::map<unsigned, net::Family> families;
  const auto nodes = nodes_of(conf);
  if (links_of(conf).size() > 1 && !std::ranges::all_of(nodes, &CorosyncNode::named)) {
    return fail(Errc::invalid_argument, "a node has no name in corosync.conf",
                "corosync refuses more than one link unless every node has one",
                "add name: to each node in /etc/corosync/corosync.conf, then: duet cluster sync");
  }
  for (const unsigned link : links_of(conf)) {
    for (const CorosyncNode& node : nodes) {
      const auto found = node.addresses.find(link);
      if (found == node.addresses.end()) {
        return fail(Errc::invalid_argument, formatted("link {} has no address for {}", link, node.name),
                    "a link needs one address for each node", formatted("{}=ADDRESS", node.name));
      }
      const std::string& text = found->second;
      if (!seen.insert(text).second) {
        return fail(Errc::invalid_argument, formatted("{} is used twice", escape_line(text, 64)),
                    "each link needs an address of its own on each node");
      }
      const auto address = net::parse_address(text);
      if (!address) continue;  // a name: corosync looks it up
      if (address->is_loopback() || address->is_multicast() || address->is_unspecified()) {
        return fail(Errc::invalid_argument, formatted("{} cannot be the address of {}", text, node.name),
                    "the other node would not reach it");
      }
      if (families.emplace(link, address->family()).first->second != address->family()) {
        return fail(Errc::invalid_argument, formatted("link {} has an IPv4 and an IPv6 address", link),
                    "corosync requires one address family per link");
      }
    }
  }
  return {};
}

/// Applied to a copy: a link is changed as a whole or not at all.
Result<void> change_link(ConfEntry& conf, unsigned number, const LinkAddresses& addresses, const OptionPairs& options) {
  ConfEntry changed = conf;
  DUET_TRY(set_addresses(changed, number, addresses));
  DUET_TRY(set_link_options(changed, number, options));
  DUET_TRY(check_links(changed));
  if (changed == conf) return fail(Errc::unchanged, formatted("link {} already has these settings", number));
  conf = std::move(changed);
  return {};
}

}  // namespace

std::set<unsigned> links_of(const ConfEntry& conf) {
  std::set<unsigned> numbers;
  for (const CorosyncNode& node : nodes_of(conf)) {
    for (const auto& [number, address] : node.addresses) numbers.insert(number);
  }
  return numbers;
}

const std::string* find_link_option(const ConfEntry& conf, unsigned number, std::string_view key) {
  const std::string* value = nullptr;
  for (const ConfEntry* section : find_sections(conf, "totem.interface")) {
    if (is_interface(*section, number)) value = find_option(*section, key);
  }
  return value;
}

Result<void> set_link_options(ConfEntry& conf, unsigned number, const OptionPairs& options) {
  for (const auto& [name, value] : options) {
    const auto option = DUET_TRY(check_option(OptionGroup::link, name, value));
    if (option->name == "linknumber") continue;
    if (!value.empty()) {
      set_option(make_interface(conf, number), option->key, value);
    } else if (ConfEntry* section = interface_of(conf, number)) {
      remove_option(*section, option->key);
    }
  }
  return {};
}

Result<unsigned> add_link(ConfEntry& conf, const LinkAddresses& addresses, const OptionPairs& options) {
  const std::string* transport = find_option(conf, "totem.transport");
  if (transport != nullptr && *transport != "knet") {
    return fail(Errc::refused, formatted("transport {} supports only one link", *transport),
                "only knet supports several links");
  }
  const auto links = links_of(conf);
  unsigned number = 0;
  while (links.count(number) != 0) ++number;
  for (const auto& [name, value] : options) {
    if (name != "linknumber") continue;
    DUET_TRY(check_option(OptionGroup::link, name, value));
    if (!value.empty()) number = static_cast<unsigned>(value.front() - '0');
  }
  if (links.count(number) != 0) {
    return fail(Errc::exists, formatted("link {} exists", number), "",
                formatted("duet cluster link update {}", number));
  }
  if (number >= links_max) return fail(Errc::limit, "there are already 8 links", "knet supports at most 8");
  if (addresses.empty()) return fail(Errc::invalid_argument, "a link needs an address for each node");
  DUET_TRY(change_link(conf, number, addresses, options));
  return number;
}

Result<void> remove_links(ConfEntry& conf, const std::vector<unsigned>& numbers) {
  auto left = links_of(conf);
  for (const unsigned number : numbers) {
    DUET_TRY(check_link_exists(conf, number));
    left.erase(number);
  }
  if (left.empty()) {
    return fail(Errc::refused, "the last link cannot be removed", "the nodes could no longer communicate");
  }
  for (const unsigned number : numbers) {
    for (ConfEntry* node : find_sections(conf, "nodelist.node")) remove_option(*node, ring_key(number));
    for (ConfEntry* totem : find_sections(conf, "totem")) {
      std::erase_if(totem->entries, [&](const ConfEntry& entry) { return is_interface(entry, number); });
    }
  }
  return {};
}

Result<void> update_link(ConfEntry& conf, unsigned number, const LinkAddresses& addresses, const OptionPairs& options) {
  DUET_TRY(check_link_exists(conf, number));
  return change_link(conf, number, addresses, options);
}

}  // namespace duet::setup
