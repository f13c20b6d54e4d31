// SPDX-License-Identifier: Apache-2.0
// Everything is found out, checked and fetched first; then the file is written, then the key.
#include "daemon/virtd/set_up.hpp"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <iostream>

#include "core/base/escape.hpp"
#include "core/base/limits.hpp"
#include "core/fencehost/host_config.hpp"
#include "daemon/virtd/check.hpp"
#include "daemon/virtd/domain_bridge.hpp"
#include "daemon/virtd/files.hpp"
#include "daemon/virtd/key_fetch.hpp"
#include "daemon/virtd/key_pair.hpp"
#include "daemon/virtd/name_lookup.hpp"
#include "platform/clock/random.hpp"
#include "platform/net/network.hpp"
#include "platform/process/run.hpp"

namespace duet::virtd {

using fencehost::ConfNode;
using fencehost::Listener;
using Print = std::function<void(const std::string&)>;

namespace {

constexpr const char* links_folder = "/sys/class/net";
constexpr std::size_t new_key_bytes = 4096;  // as fence_virt's own instructions have it

void set_missing(ConfNode& node, const char* key, std::string_view text) {
  if (node.find_value(key) == nullptr) node.set(key, text);
}

void set_wanted(ConfNode& node, const char* key, const std::string& wanted) {
  if (!wanted.empty()) node.set(key, wanted);
}

Result<std::vector<NodeDomain>> nodes_of(const std::string& domains) {
  auto nodes = read_node_domains(domains);
  if (!nodes) return nodes;
  for (NodeDomain& node : *nodes) {
    node.addresses = addresses_of(node.node);
    if (!node.addresses.empty()) continue;
    return fail(Errc::not_found, escape_line(node.node, 64) + " cannot be resolved on this host", "",
                "give its address in place of the name, or add it to /etc/hosts");
  }
  return nodes;
}

/// A node sends addresses, so root looks up no name that comes from the network.
Result<std::vector<NodeDomain>> offered_nodes(const std::string& domains) {
  auto nodes = read_node_domains(domains);
  if (!nodes) return nodes;
  for (NodeDomain& node : *nodes) {
    if (!net::parse_address(node.node)) {
      return fail(Errc::malformed, "the node sent '" + escape_line(node.node, 64) + "' as an address", "",
                  "add --domains=NODE:VM,NODE2:VM2");
    }
    node.addresses = {node.node};
  }
  return nodes;
}

/// The listener of the file; multicast if it names none that this daemon has.
Listener listener_of(const ConfNode& root) {
  const ConfNode* const daemon = root.find_node("fence_virtd");
  const std::string* const name = daemon != nullptr ? daemon->find_value("listener") : nullptr;
  return fencehost::parse_listener(name != nullptr ? *name : "").value_or(Listener::multicast);
}

Result<Listener> listener_for(const ConfNode& root, const SetUpWishes& wishes) {
  if (wishes.listener.empty()) return listener_of(root);
  if (const auto listener = fencehost::parse_listener(wishes.listener)) return *listener;
  return fail(Errc::invalid_argument, "'" + escape_line(wishes.listener, 64) + "' is not a listener of duet-virtd", "",
              "--listener=multicast or --listener=tcp");
}

const ConfNode* section_of(const ConfNode& root, Listener listener) {
  const ConfNode* const listeners = root.find_node("listeners");
  return listeners != nullptr ? listeners->find_node(to_string(listener)) : nullptr;
}

/// The first IPv4 address, or else the first IPv6 address that is not link-local.
Result<std::string> address_on(const std::string& interface) {
  const auto network = DUET_TRY(net::read_network());
  const net::Link* const link = network.find_link(interface);
  for (const net::Family family : {net::Family::ipv4, net::Family::ipv6}) {
    for (const net::Address& own : network.addresses) {
      const bool usable = own.address->family() == family && !own.address->is_link_local();
      if (usable && link != nullptr && own.link_index == link->index) return own.address->to_string();
    }
  }
  return fail(Errc::not_found, "interface " + escape_line(interface, 64),
              link == nullptr ? "no such interface" : "it has no address to listen on", "name one: --address=IP");
}

/// Adds where the listener is to listen, if neither an option nor the file says that.
Result<SetUpWishes> with_place(const ConfNode& root, SetUpWishes wishes) {
  const auto listener = DUET_TRY(listener_for(root, wishes));
  const ConfNode* const section = section_of(root, listener);
  const bool tcp = listener == Listener::tcp;
  if (tcp && !wishes.address.empty()) {
    if (wishes.interface.empty()) return wishes;
    return fail(Errc::invalid_argument, "--address and --interface", "the TCP listener has only one address",
                "give one of them");
  }
  if (wishes.interface.empty()) {
    if (section != nullptr && (!tcp || section->find_value("address") != nullptr)) return wishes;
    wishes.interface = DUET_TRY(bridge_of_domains(links_folder));
  }
  if (!tcp) return wishes;
  wishes.address = DUET_TRY(address_on(std::exchange(wishes.interface, {})));
  return wishes;
}

/// What is written is what will be read.
Result<fencehost::HostConfig> read_back(const ConfNode& root) {
  const auto text = DUET_TRY(fencehost::write_conf(root));
  const auto again = DUET_TRY(fencehost::parse_conf(text));
  return fencehost::read_host_config(again);
}

Result<std::optional<ConfNode>> existing_conf(const std::string& path) {
  auto read = read_conf_file(path);
  if (read) return std::optional{std::move(*read)};
  if (read.error().code == Errc::not_found) return std::optional<ConfNode>{};
  return std::unexpected{read.error()};  // somebody's work, which is not replaced for a mistake in it
}

/// True if the file has changed.
Result<bool> write_conf(const std::string& path, const std::optional<ConfNode>& existing, const ConfNode& root,
                        const SetUpWishes& wishes, const Print& print) {
  const auto text = DUET_TRY(fencehost::write_conf(root));
  if (existing && fencehost::write_conf(*existing).value_or("") == text) {
    print(path + " exists and is left unchanged");
    return false;
  }
  DUET_TRY(replace_with_backup(path, text));
  print(path + " written" + (wishes.interface.empty() ? "" : ", interface " + wishes.interface) +
        (wishes.address.empty() ? "" : ", address " + wishes.address));
  return true;
}

Result<void> make_key(const std::string& path, const Print& print) {
  if (access(path.c_str(), F_OK) == 0) return {};
  const auto files = DUET_TRY(KeyPair::open(path));
  std::string random(new_key_bytes, '\0');
  fill_random({reinterpret_cast<std::uint8_t*>(random.data()), random.size()});
  DUET_TRY(files.accept(std::move(random)));
  print(path +
        " created. The nodes need the same key. To use their key instead, run 'duet stonith key distribute HOST' on a "
        "node");
  return {};
}

/// A daemon that does not run is left alone.
Result<void> restart_daemon(const Options& options, const Print& print) {
  constexpr const char* systemctl = "/usr/bin/systemctl";
  if (!options.set_up.restart || access("/run/systemd/system", F_OK) != 0) return {};
  // systemd allows 90 s each for the stop and the start.
  const auto ran = DUET_TRY(run_to_end({.command = {systemctl, "try-restart", "duet-virtd.service"}, .limit = 200s}));
  if (ran.end.succeeded()) {
    print("duet-virtd restarted if it was running");
    return {};
  }
  return fail(Errc::backend, "duet-virtd could not be restarted", "systemctl " + ending_text(ran.end),
              "systemctl status duet-virtd");
}

/// At each moment the daemon accepts the key that the nodes have: the old one and the new one, until they have changed.
Result<void> take_key(const Options& options, const std::string& path, const KeyPair& files, KeyFetch& fetch,
                      const Print& print) {
  const auto taken = DUET_TRY(files.accept(fetch.key()));
  const bool added = taken == KeyPair::Taken::added;
  print(path + (added ? " now holds the nodes' key" : " already holds the nodes' key"));
  if (added) {
    DUET_TRY(restart_daemon(options, print));
  }
  if (auto used = fetch.accepted(); !used) {
    if (used.error().code == Errc::try_again) {
      print(used.error().what + "; this host accepts both keys. Continue with the next command that the node printed");
      return {};
    }
    print("the nodes have not confirmed that they use this key; this host accepts both the old and the new key");
    return used;
  }
  print("the nodes use this key");
  const auto settled = DUET_TRY(files.settle_on(fetch.key()));
  return settled ? restart_daemon(options, print) : Result<void>{};
}

/// A code is valid once, so the mistakes that can be found on this host show before the node is asked.
Result<void> write_conf_and_key(const Options& options, const Print& print) {
  const SetUpWishes& typed = options.set_up;
  const auto existing = DUET_TRY(existing_conf(options.conf_file));
  const bool is_new = !existing;
  const auto wishes = DUET_TRY(with_place(existing.value_or(ConfNode{}), typed));
  auto root = DUET_TRY(configured(existing, wishes, wishes.interface));
  const auto config = DUET_TRY(read_back(root));
  DUET_TRY(nodes_of(typed.domains));
  std::optional<KeyPair> files;
  std::optional<KeyFetch> fetch;
  if (!typed.from.empty()) {
    auto opened = DUET_TRY(KeyPair::open(config.key_file));
    files.emplace(std::move(opened));
    std::string code = typed.token;
    if (code == "-") std::getline(std::cin, code);
    auto begun = DUET_TRY(KeyFetch::begin(typed.from, code, options.user, is_new && typed.domains.empty()));
    fetch.emplace(std::move(begun));
  }
  const auto regrouped = DUET_TRY(limit_key(root, is_new, typed, fetch ? fetch->domains() : "", print));
  const auto changed = DUET_TRY(write_conf(options.conf_file, existing, root, wishes, print));
  auto key =
      files && fetch ? take_key(options, config.key_file, *files, *fetch, print) : make_key(config.key_file, print);
  const bool moved = changed && !(typed.listener.empty() && typed.address.empty() && typed.interface.empty());
  return key && (moved || regrouped) ? restart_daemon(options, print) : key;
}

}  // namespace

Result<std::vector<NodeDomain>> read_node_domains(const std::string& text) {
  std::vector<NodeDomain> nodes;
  for (std::size_t from = 0; from < text.size();) {
    const std::size_t end = std::min(text.find_first_of(",;", from), text.size());
    const std::string entry = text.substr(from, end - from);
    from = end + 1;
    const std::size_t colon = entry.rfind(':');  // an IPv6 address has some, too
    if (colon == std::string::npos || colon == 0 || colon + 1 == entry.size()) {
      return fail(Errc::invalid_argument, "'" + escape_line(entry, 64) + "' is not of the form NODE:DOMAIN", "",
                  "--domains=server1:Node1,server4:Node4");
    }
    nodes.push_back({entry.substr(0, colon), entry.substr(colon + 1), {}});
  }
  return nodes;
}

Result<ConfNode> configured(std::optional<ConfNode> existing, const SetUpWishes& wishes, const std::string& interface) {
  ConfNode root = existing ? std::move(*existing) : ConfNode{};
  ConfNode& libvirt = root.node("backends").node("libvirt");
  set_wanted(libvirt, "uri", wishes.uri);
  set_missing(libvirt, "uri", "qemu:///system");
  const auto listener = DUET_TRY(listener_for(root, wishes));
  const ConfNode* const used = section_of(root, listener_of(root));
  const std::string* const used_key = used != nullptr ? used->find_value("key_file") : nullptr;
  // The nodes keep their key when the listener changes.
  const std::string key_file{used_key != nullptr ? *used_key : xvm::default_key_file};
  const bool has_nodes = used != nullptr;
  ConfNode& section = root.node("listeners").node(to_string(listener));
  set_wanted(section, "interface", interface);
  set_wanted(section, "address", wishes.address);
  if (const auto address = net::parse_address(wishes.address)) {
    section.set("family", address->family() == net::Family::ipv6 ? "ipv6" : "ipv4");
  }
  if (has_nodes || section.find_value("key_file") == nullptr) section.set("key_file", key_file);
  set_wanted(section, "key_file", wishes.key_file);
  ConfNode& daemon = root.node("fence_virtd");
  if (!wishes.listener.empty()) daemon.set("listener", to_string(listener));
  set_missing(daemon, "listener", "multicast");
  set_missing(daemon, "backend", "libvirt");
  return root;
}

Result<bool> limit_key(ConfNode& root, bool is_new, const SetUpWishes& wishes, const std::string& offered,
                       const Print& print) {
  const bool by_root = !wishes.domains.empty();
  const auto nodes = DUET_TRY(by_root ? nodes_of(wishes.domains) : offered_nodes(offered));
  if (nodes.empty() && is_new) {
    return fail(Errc::invalid_argument, "the virtual machines of the pair are not known",
                "without them, the key could power off every guest of this host",
                "add --domains=NODE:VM,NODE2:VM2, or on a node: duet stonith key distribute HOST --fence-map=MAP");
  }
  if (nodes.empty()) return false;
  const auto config = DUET_TRY(read_back(root));
  const bool has_groups = config.groups.has_value();
  const auto known = has_groups ? known_domains(config) : std::vector<fencehost::DomainId>{};
  ConfNode limited = root;
  if (!allow_pair(limited, nodes, known)) return false;
  DUET_TRY(read_back(limited));
  const std::string domains = escape_line(by_root ? wishes.domains : offered, limits::preview_length);
  if (!by_root && !is_new && (!has_groups || has_group_of(root, nodes, known))) {
    print(std::string{has_groups ? "the groups stay as they are. If 'duet stonith test' fails on a node"
                                 : "the key still controls every domain. To limit it to this pair"} +
          ", run setup with --domains and this value: " + domains);
    return false;
  }
  root = std::move(limited);
  print("these nodes may control each other's domains: " + domains);
  if (!is_new && !has_groups) print("any other cluster on this host now needs its own 'duet-virtd setup --domains'");
  return true;
}

int set_up(const Options& options, const Print& print) {
  const auto done = write_conf_and_key(options, print);
  if (!done) {
    const Error& error = done.error();
    print("not set up: " + error.what + (error.why.empty() ? "" : ": " + error.why));
    if (!error.fix.empty()) print("  " + error.fix);
    return 1;
  }
  const int wrong = check_installation(options.conf_file, options.user, print);
  if (wrong == 0) print("next: systemctl enable --now duet-virtd");
  return wrong;
}

}  // namespace duet::virtd
