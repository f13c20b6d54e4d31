// SPDX-License-Identifier: Apache-2.0
// Sections of fence_virt.conf to values. Unknown keys and sections are ignored, as the original does: the file may be
// shared with it.
#include "core/fencehost/host_config.hpp"

#include <algorithm>
#include <map>
#include <ranges>

#include "core/base/concat.hpp"
#include "core/base/escape.hpp"
#include "core/base/look_alikes.hpp"
#include "core/base/text.hpp"

namespace duet::fencehost {

namespace {

const ConfNode& section(const ConfNode& parent, std::string_view name) {
  static const ConfNode empty;
  const ConfNode* found = parent.find_node(name);
  return found != nullptr ? *found : empty;
}

std::string shown_setting(std::string_view text) {
  return name_look_alikes(escape_line(text, 64));
}

Error bad_value(std::string_view where, const std::string& value, std::string_view allowed) {
  return Error{Errc::invalid_config, std::string{where} + " = \"" + shown_setting(value) + "\" is not valid",
               "allowed: " + std::string{allowed}};
}

/// As the original: the number at the beginning of the text, 0 if there is none ("yes" counts as 0).
int number_or_zero(const std::string* text) {
  return text == nullptr ? 0 : leading_number<int>(*text).value_or(0);
}

std::string listener_key(const HostConfig& config, const char* key) {
  return std::string{"listeners/"} + to_string(config.listener) + "/" + key;
}

Result<void> read_hash(const ConfNode& from, const char* key, xvm::HashType& into, HostConfig& config) {
  std::vector<std::string>& warnings = config.warnings;
  if (const std::string* text = from.find_value(key)) {
    const auto type = xvm::parse_hash_type(*text);
    const std::string where = listener_key(config, key);
    if (!type) return std::unexpected{bad_value(where, *text, "none, sha1, sha256, sha512")};
    into = *type;
    if (into == xvm::HashType::none) {
      warnings.push_back(where + " = \"none\": any machine that reaches this port " +
                         (std::string_view{key} == "hash" ? "may send requests without a key"
                                                          : "may take over a request that a node has signed"));
    } else if (into == xvm::HashType::sha1) {
      warnings.push_back(where + " = \"sha1\" is weak; use sha256");
    }
  }
  return {};
}

Result<void> read_port(const ConfNode& from, HostConfig& config) {
  const std::string* text = from.find_value("port");
  if (text == nullptr) return {};
  const auto port = parse_port(*text);
  if (!port) return std::unexpected{bad_value(listener_key(config, "port"), *text, "1 .. 65535")};
  config.port = *port;
  return {};
}

/// What both listeners have.
Result<void> read_listener(const ConfNode& from, HostConfig& config) {
  if (const std::string* key_file = from.find_value("key_file")) config.key_file = *key_file;
  DUET_TRY(read_hash(from, "hash", config.least_hash, config));
  DUET_TRY(read_hash(from, "auth", config.auth, config));
  if (const std::string* family = from.find_value("family")) {
    if (!same_word(*family, "ipv4") && !same_word(*family, "ipv6")) {
      return std::unexpected{bad_value(listener_key(config, "family"), *family, "ipv4, ipv6")};
    }
    config.family = same_word(*family, "ipv6") ? net::Family::ipv6 : net::Family::ipv4;
  }
  return read_port(from, config);
}

Result<void> read_multicast(const ConfNode& from, HostConfig& config) {
  const std::string* address = from.find_value("address");
  const std::string text{address != nullptr ? *address : xvm::default_group(config.family)};
  const auto group = net::parse_address(text);
  if (!group || group->family() != config.family || !group->is_multicast()) {
    const bool v6 = config.family == net::Family::ipv6;
    return std::unexpected{bad_value("listeners/multicast/address", text,
                                     std::string{v6 ? "an IPv6" : "an IPv4"} + " multicast address, for example " +
                                         std::string{xvm::default_group(config.family)} +
                                         (v6 ? "" : " (for IPv6 also set family = \"ipv6\")"))};
  }
  config.group = *group;
  // "none" is what `fence_virtd -c` offers for no particular interface, and people copy it into the file.
  const std::string* interface = from.find_value("interface");
  if (interface != nullptr && !same_word(*interface, "none")) config.interface = *interface;
  return {};
}

Result<void> read_tcp(const ConfNode& from, HostConfig& config) {
  const bool v6 = config.family == net::Family::ipv6;
  const std::string* given = from.find_value("address");
  const std::string text = given != nullptr ? *given : v6 ? "::1" : "127.0.0.1";
  const auto address = net::parse_address(text);
  if (!address || address->family() != config.family || address->is_multicast() || address->needs_zone() ||
      address->is_mapped()) {
    return std::unexpected{
        bad_value("listeners/tcp/address", text,
                  v6 ? "an IPv6 address of this host that is not link-local, or ::"
                     : "an IPv4 address of this host, or 0.0.0.0 (for IPv6 also set family = \"ipv6\")")};
  }
  config.address = *address;
  if (address->is_loopback()) {
    config.warnings.push_back("listeners/tcp/address is " + text + ": no other machine can connect to it");
  }
  if (from.find_value("interface") != nullptr) {
    config.warnings.emplace_back("listeners/tcp/interface has no effect: use address, and groups to limit the nodes");
  }
  if (config.auth != xvm::HashType::sha256) {
    config.warnings.push_back("listeners/tcp/auth: the agents need auth=" + std::string{xvm::to_string(config.auth)} +
                              "; fence_virtd uses sha256 whatever this says");
  }
  return {};
}

Result<void> read_pause_hold(const ConfNode& from, Duration& into) {
  const std::string* text = from.find_value("pause_hold");
  if (text == nullptr) return {};
  const auto seconds = parse_number<std::uint16_t>(*text);
  into = seconds.value_or(0) * 1s;
  if (seconds && into <= pause_hold_max) return {};
  return std::unexpected{
      bad_value("backends/libvirt/pause_hold", *text, "0 .. " + std::to_string(pause_hold_max / 1s) + " (seconds)")};
}

Result<void> read_libvirt(const ConfNode& from, HostConfig& config) {
  DUET_TRY(read_pause_hold(from, config.pause_hold));
  for (std::size_t number = 0; number <= uris_max; ++number) {
    const std::string key = number == 0 ? "uri" : "uri" + std::to_string(number);
    const std::string* uri = from.find_value(key);
    if (uri == nullptr && number > 0) break;  // uri itself may be missing: uri1, uri2, ...
    if (uri != nullptr) config.uris.push_back(*uri);
  }
  if (config.uris.empty()) {
    return fail(Errc::invalid_config, "backends/libvirt/uri is not set", "duet-virtd needs a hypervisor to connect to",
                "for example uri = \"qemu:///system\";");
  }
  if (config.uris.size() > uris_max) {
    return fail(Errc::invalid_config, "backends/libvirt has too many URIs", "at most " + std::to_string(uris_max));
  }
  return {};
}

Group read_group(const ConfNode& from, std::size_t number, std::vector<std::string>& warnings) {
  Group group;
  const std::string* name = from.find_value("name");
  group.name = name != nullptr ? *name : !from.value.empty() ? from.value : "group " + std::to_string(number);
  const std::string label = "groups/" + shown_setting(group.name);
  for (const std::string& text : from.all_values("ip")) {
    const auto address = net::parse_address(text);
    if (address) group.addresses.push_back(*address);
    if (!address) {
      warnings.push_back(label + ": ip = \"" + shown_setting(text) + "\" is not an IP address and matches no node");
    }
  }
  group.domains = from.all_values("uuid");
  if (group.addresses.empty()) warnings.push_back(label + ": no ip, so it matches no node");
  if (group.domains.empty()) warnings.push_back(label + ": no uuid, so it matches no domain");
  return group;
}

/// Several `groups` sections: the last one counts, as everywhere in this language.
void read_groups(const ConfNode& root, HostConfig& config) {
  const ConfNode* groups = root.find_node("groups");
  if (groups == nullptr) {
    config.warnings.emplace_back("no groups: every holder of the key may power every domain of this host on and off");
    return;
  }
  config.groups.emplace();
  for (const ConfNode* node : groups->all_nodes("group")) {
    config.groups->push_back(read_group(*node, config.groups->size() + 1, config.warnings));
  }
  if (config.groups->empty()) config.warnings.emplace_back("groups is empty: no node may control any domain");
  const auto shared = Permissions{config.groups}.shared_lanes();
  config.warnings.append_range(shared);
}

/// The last of several entries with one name hides the others, as with the original, which may share the file.
void warn_of_repeats(const ConfNode& from, const std::string& path, std::vector<std::string>& warnings) {
  const auto find_hidden = [&](const auto& entries, auto name_of, std::string_view kind, auto are_repeated) {
    std::map<std::string, std::size_t> last_lines;
    for (const auto& entry : entries | std::views::reverse) {
      const std::string& name = entry.*name_of;
      const auto [last, is_last] = last_lines.emplace(ascii_lower(name), entry.line);
      if (is_last || are_repeated(name)) continue;
      warnings.push_back(concat(path, shown_setting(name), ": the ", kind, " in line ", entry.line,
                                " has no effect, because the one in line ", last->second, " hides it; merge the two"));
    }
  };
  find_hidden(from.nodes, &ConfNode::name, "section", [](const std::string& name) { return same_word(name, "group"); });
  find_hidden(from.values, &ConfValue::key, "setting",
              [](const std::string& name) { return same_word(name, "ip") || same_word(name, "uuid"); });
  for (const ConfNode& node : from.nodes) warn_of_repeats(node, path + shown_setting(node.name) + '/', warnings);
}

/// `supported`: the usual one first.
Result<void> choose(const ConfNode& daemon, const char* key, std::initializer_list<const char*> supported,
                    std::string_view others) {
  std::string all;
  for (const char* name : supported) all += (all.empty() ? "" : ", ") + std::string{name};
  const std::string usual = *supported.begin();
  const std::string* chosen = daemon.find_value(key);
  if (chosen == nullptr) {
    return fail(Errc::invalid_config, std::string{"fence_virtd/"} + key + " is not set",
                "this version supports: " + all, std::string{key} + " = \"" + usual + "\"; in the section fence_virtd");
  }
  if (std::ranges::any_of(supported, [&](const char* name) { return same_word(*chosen, name); })) return {};
  const bool known = others.find(std::string{"|"} + *chosen + "|") != std::string_view::npos;
  return fail(known ? Errc::refused : Errc::invalid_config,
              std::string{"fence_virtd/"} + key + " = \"" + shown_setting(*chosen) + "\" is " +
                  (known ? "not supported by duet-virtd" : "unknown"),
              "this version supports: " + all, known ? "use fence_virtd for it, or change it to " + usual : "");
}

}  // namespace

const char* to_string(Listener listener) {
  return listener == Listener::tcp ? "tcp" : "multicast";
}

std::optional<Listener> parse_listener(std::string_view name) {
  for (const Listener listener : {Listener::multicast, Listener::tcp}) {
    if (same_word(name, to_string(listener))) return listener;
  }
  return std::nullopt;
}

Result<HostConfig> read_host_config(const ConfNode& root) {
  const ConfNode* daemon = root.find_node("fence_virtd");
  if (daemon == nullptr) {
    return fail(Errc::invalid_config, "there is no section fence_virtd",
                root.nodes.empty() ? "" : "the first section is " + shown_setting(root.nodes.front().name));
  }
  DUET_TRY(choose(*daemon, "listener", {"multicast", "tcp"}, "|serial|vsock|"));
  DUET_TRY(choose(*daemon, "backend", {"libvirt"}, "|cpg|"));
  HostConfig config;
  warn_of_repeats(root, "", config.warnings);
  config.foreground = number_or_zero(daemon->find_value("foreground")) != 0;
  const std::string* wait = daemon->find_value("wait_for_init");
  config.wait_for_init = number_or_zero(wait != nullptr ? wait : daemon->find_value("wait_for_backend")) != 0;
  config.debug = number_or_zero(daemon->find_value("debug"));
  config.listener = *parse_listener(*daemon->find_value("listener"));
  const ConfNode& listener = section(section(root, "listeners"), to_string(config.listener));
  DUET_TRY(read_listener(listener, config));
  DUET_TRY((config.listener == Listener::tcp ? read_tcp : read_multicast)(listener, config));
  DUET_TRY(read_libvirt(section(section(root, "backends"), "libvirt"), config));
  read_groups(root, config);
  return config;
}

}  // namespace duet::fencehost
