// SPDX-License-Identifier: Apache-2.0
// Everything is found out and checked first; then the file is written, then the key.
#include "daemon/virtd/set_up.hpp"

#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <iostream>

#include "core/base/escape.hpp"
#include "core/fencehost/host_config.hpp"
#include "daemon/virtd/check.hpp"
#include "daemon/virtd/domain_bridge.hpp"
#include "daemon/virtd/files.hpp"
#include "daemon/virtd/key_fetch.hpp"
#include "daemon/virtd/key_pair.hpp"
#include "daemon/virtd/name_lookup.hpp"
#include "platform/clock/random.hpp"
#include "platform/process/child.hpp"

namespace duet::virtd {

using fencehost::ConfNode;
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

/// In place of all groups: who may ask, and for which domains.
void set_group(ConfNode& root, const std::vector<NodeDomain>& nodes) {
  ConfNode& groups = root.node("groups");
  groups.nodes.clear();
  ConfNode group;
  group.name = "group";
  group.values.push_back({"name", "cluster", 0});
  for (const NodeDomain& node : nodes) {
    for (const std::string& address : node.addresses) group.values.push_back({"ip", address, 0});
  }
  for (const NodeDomain& node : nodes) group.values.push_back({"uuid", node.domain, 0});
  groups.nodes.push_back(std::move(group));
}

Result<std::vector<NodeDomain>> nodes_of(const SetUpWishes& wishes) {
  if (wishes.domains.empty()) return std::vector<NodeDomain>{};
  auto nodes = read_node_domains(wishes.domains);
  if (!nodes) return nodes;
  for (NodeDomain& node : *nodes) {
    node.addresses = addresses_of(node.node);
    if (!node.addresses.empty()) continue;
    return fail(Errc::not_found, escape_line(node.node, 64) + " cannot be resolved on this host", "",
                "give its address in place of the name, or add it to /etc/hosts");
  }
  return nodes;
}

/// The interface is looked for only where neither a wish nor the file names one.
Result<std::string> interface_for(const std::optional<ConfNode>& existing, const SetUpWishes& wishes) {
  if (!wishes.interface.empty()) return wishes.interface;
  const ConfNode* const listeners = existing ? existing->find_node("listeners") : nullptr;
  if (listeners != nullptr && listeners->find_node("multicast") != nullptr) return std::string{};
  return bridge_of_domains(links_folder);
}

Result<void> write_conf(const Options& options, const Print& print) {
  std::optional<ConfNode> existing;
  if (auto read = read_conf_file(options.conf_file)) {
    existing = std::move(*read);
  } else if (read.error().code != Errc::not_found) {
    return tl::unexpected{read.error()};  // somebody's work, which is not replaced for a mistake in it
  }
  const auto nodes = nodes_of(options.set_up);
  if (!nodes) return tl::unexpected{nodes.error()};
  const auto interface = interface_for(existing, options.set_up);
  if (!interface) return tl::unexpected{interface.error()};
  const auto before = existing ? fencehost::write_conf(*existing) : Result<std::string>{std::string{}};
  const auto text = configured(std::move(existing), options.set_up, *interface, *nodes);
  if (!text) return tl::unexpected{text.error()};
  if (before && *before == *text) {
    print(options.conf_file + " exists and is left unchanged");
    return {};
  }
  if (auto written = replace_with_backup(options.conf_file, *text); !written) return written;
  print(options.conf_file + " written" + (interface->empty() ? "" : ", interface " + *interface));
  return {};
}

Result<void> make_key(const std::string& path, const Print& print) {
  if (access(path.c_str(), F_OK) == 0) return {};
  const auto files = KeyPair::open(path);
  if (!files) return tl::unexpected{files.error()};
  std::string random(new_key_bytes, '\0');
  fill_random({reinterpret_cast<std::uint8_t*>(random.data()), random.size()});
  if (const auto written = files->accept(std::move(random)); !written) return tl::unexpected{written.error()};
  print(path +
        " created. The nodes need the same key. To use their key instead, run 'duet stonith key distribute HOST' on a "
        "node");
  return {};
}

/// A daemon that does not run is left alone.
Result<void> restart_daemon(const Options& options, const Print& print) {
  constexpr const char* systemctl = "/usr/bin/systemctl";
  if (!options.set_up.restart || access("/run/systemd/system", F_OK) != 0) return {};
  const auto child = spawn({systemctl, {systemctl, "try-restart", "duet-virtd.service"}, {"PATH=/usr/bin:/bin"}, {}});
  if (!child) return tl::unexpected{child.error()};
  pollfd ended{child->pidfd.get(), POLLIN, 0};
  while (poll(&ended, 1, -1) < 0 && errno == EINTR) continue;
  const auto status = reap(child->pidfd);
  if (status && WIFEXITED(*status) && WEXITSTATUS(*status) == 0) {
    print("duet-virtd restarted if it was running");
    return {};
  }
  return fail(Errc::backend, "duet-virtd could not be restarted", "", "systemctl status duet-virtd");
}

/// At each moment the daemon accepts the key that the nodes have: the old one and the new one, until they have changed.
Result<void> take_key(const Options& options, const std::string& path, const Print& print) {
  const auto files = KeyPair::open(path);
  if (!files) return tl::unexpected{files.error()};
  std::string code = options.set_up.token;
  if (code == "-") std::getline(std::cin, code);
  auto fetch = KeyFetch::begin(options.set_up.from, code, options.user);
  if (!fetch) return tl::unexpected{fetch.error()};
  const auto taken = files->accept(fetch->key());
  if (!taken) return tl::unexpected{taken.error()};
  const bool added = *taken == KeyPair::Taken::added;
  print(path + (added ? " now holds the nodes' key" : " already holds the nodes' key"));
  if (added) {
    if (auto restarted = restart_daemon(options, print); !restarted) return restarted;
  }
  if (auto used = fetch->accepted(); !used) {
    print("the nodes have not confirmed that they use this key; this host accepts both the old and the new key");
    return used;
  }
  print("the nodes use this key");
  const auto settled = files->settle_on(fetch->key());
  if (!settled) return tl::unexpected{settled.error()};
  return *settled ? restart_daemon(options, print) : Result<void>{};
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

Result<std::string> configured(std::optional<ConfNode> existing, const SetUpWishes& wishes,
                               const std::string& interface, const std::vector<NodeDomain>& nodes) {
  ConfNode root = existing ? std::move(*existing) : ConfNode{};
  ConfNode& libvirt = root.node("backends").node("libvirt");
  set_wanted(libvirt, "uri", wishes.uri);
  set_missing(libvirt, "uri", "qemu:///system");
  ConfNode& multicast = root.node("listeners").node("multicast");
  set_wanted(multicast, "interface", interface);
  set_wanted(multicast, "key_file", wishes.key_file);
  set_missing(multicast, "key_file", xvm::default_key_file);
  ConfNode& daemon = root.node("fence_virtd");
  set_missing(daemon, "listener", "multicast");
  set_missing(daemon, "backend", "libvirt");
  if (!nodes.empty()) set_group(root, nodes);
  auto text = fencehost::write_conf(root);
  if (!text) return text;
  // What is written is what will be read.
  const auto again = fencehost::parse_conf(*text);
  if (!again) return tl::unexpected{again.error()};
  if (auto config = fencehost::read_host_config(*again); !config) return tl::unexpected{config.error()};
  return text;
}

int set_up(const Options& options, const Print& print) {
  const auto done = [&]() -> Result<void> {
    if (auto written = write_conf(options, print); !written) return written;
    const auto root = read_conf_file(options.conf_file);
    if (!root) return tl::unexpected{root.error()};
    const auto config = fencehost::read_host_config(*root);
    if (!config) return tl::unexpected{config.error()};
    return options.set_up.from.empty() ? make_key(config->key_file, print) : take_key(options, config->key_file, print);
  }();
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
