// SPDX-License-Identifier: Apache-2.0
// Configuration, key, user, interface, multicast, hypervisor, groups: in the order in which they are needed.
#include "daemon/virtd/check.hpp"

#include <pwd.h>

#include <algorithm>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>

#include "core/base/escape.hpp"
#include "core/base/text.hpp"
#include "daemon/virtd/files.hpp"
#include "daemon/virtd/panic_check.hpp"
#include "daemon/virtd/tcp_listener.hpp"
#include "platform/net/multicast_listener.hpp"
#include "platform/net/network.hpp"
#include "platform/process/read_file.hpp"
#include "platform/virt/libvirt.hpp"

namespace duet::virtd {

namespace {

constexpr Duration libvirt_limit = 5s;
constexpr Duration ask_limit = 10s;  ///< the list included

class Report {
 public:
  explicit Report(const std::function<void(const std::string&)>& print) : print_{print} {}
  void good(const std::string& text) const { print_("ok       " + text); }
  void warn(const std::string& text) const { print_("warning  " + text); }
  void advise(const std::string& text) const { print_("         " + text); }
  void bad(const Error& error) {
    wrong_ = true;
    print_("WRONG    " + error.what + (error.why.empty() ? "" : ": " + error.why));
    if (!error.fix.empty()) advise(error.fix);
  }
  [[nodiscard]] bool wrong() const { return wrong_; }

 private:
  const std::function<void(const std::string&)>& print_;
  bool wrong_ = false;
};

std::string line_or_empty(const Result<std::string>& text) {
  return text ? std::string{trimmed_back(*text, " \n")} : "";
}

/// A bridge that watches who listens, and asks nobody, forgets its listeners after some minutes.
void check_bridge(const std::string& interface, Report& report) {
  const std::string folder = "/sys/class/net/" + interface + "/bridge/";
  const std::string snooping = line_or_empty(read_file(folder + "multicast_snooping"));
  const std::string querier = line_or_empty(read_file(folder + "multicast_querier"));
  if (snooping == "1" && querier == "0") {
    report.warn(interface +
                " has multicast snooping on but no querier: unless the network has another querier, fence requests "
                "will be lost after a few minutes. To enable it: echo 1 >" +
                folder + "multicast_querier");
  }
}

void check_tcp(const fencehost::HostConfig& config, Report& report) {
  const std::string address = config.address.to_string();
  const auto network = net::read_network();
  if (!network) return report.bad(network.error());
  const auto is_it = [&](const net::Address& own) { return own.address == config.address; };
  if (!config.address.is_unspecified() && !config.address.is_loopback() &&
      std::ranges::none_of(network->addresses, is_it)) {
    return report.bad({Errc::not_found, "address " + address, "no interface of this host has it",
                       "check listeners/tcp/address; the daemon starts anyway and can be reached once it appears"});
  }
  const std::string port = std::to_string(config.port);
  const auto listener = TcpListener::open(config.address, config.port);
  if (!listener && listener.error().code != Errc::busy) return report.bad(listener.error());
  if (!listener) report.warn("TCP port " + port + " is in use: the daemon may already be running");
  report.good("TCP listener for the agent fence_virt, with ipaddr=" +
              (config.address.is_unspecified() ? "ADDRESS" : address) + " ipport=" + port);
}

void check_network(const fencehost::HostConfig& config, Report& report) {
  if (config.listener == fencehost::Listener::tcp) return check_tcp(config, report);
  if (!config.interface.empty()) {
    const auto network = net::read_network();
    const net::Link* link = network ? network->find_link(config.interface) : nullptr;
    if (link == nullptr) {
      report.bad({Errc::not_found, "interface " + config.interface, "no such interface",
                  "check the name; the daemon starts anyway and listens on the interface once it appears"});
      return;
    }
    if (!link->usable()) report.warn("interface " + config.interface + " is down");
    check_bridge(config.interface, report);
  }
  auto listener = net::MulticastListener::open({config.group, config.port, config.interface});
  if (!listener && listener.error().code == Errc::busy) {
    report.warn("UDP port " + std::to_string(config.port) + " is in use: the daemon may already be running");
    listener = net::MulticastListener::open({config.group, 0, config.interface});
  }
  if (!listener) return report.bad(listener.error());
  const auto joined = listener->refresh();
  if (!joined) return report.bad(joined.error());
  if (joined->empty()) {
    return report.bad({Errc::not_found, "multicast group " + config.group.to_string(), "no interface to join it on",
                       "set interface in listeners/multicast"});
  }
  for (const std::string& name : *joined)
    report.good("multicast group " + config.group.to_string() + " joined on " + name);
}

struct Inventory {
  std::vector<virt::Domain> domains;
  std::vector<PanicWarning> panic_warnings;
};

/// What libvirt says, from a thread of its own: it may accept the connection and then say nothing, for ever.
struct Asked {
  std::mutex mutex;
  std::condition_variable changed;
  std::string last;     ///< line of the connection
  bool closed = false;  ///< nothing is left that could hang
  std::optional<Result<Inventory>> inventory;
};

/// nullopt: no answer within `ask_limit`. The thread and its connection are then left to the end of the process.
std::optional<Result<Inventory>> ask_hypervisor(const fencehost::HostConfig& config) {
  const auto asked = std::make_shared<Asked>();
  std::thread asking{[asked, config] {
    const auto told = [asked](const std::string& line) {
      const std::lock_guard lock{asked->mutex};
      asked->last = line;
    };
    Result<Inventory> found = fail(Errc::disconnected, "libvirt");
    std::optional<virt::Libvirt> hypervisor;
    hypervisor.emplace(virt::LibvirtSettings{config.uris, libvirt_limit, told});
    const bool connected = hypervisor->wait_connected(libvirt_limit);
    if (connected) {
      found = hypervisor->list().transform([&](const std::vector<virt::Domain>& domains) {
        return Inventory{domains, check_panic_devices(*hypervisor, config, domains)};
      });
      hypervisor.reset();  // it can be closed: nothing hangs in it
    }
    const std::lock_guard lock{asked->mutex};
    asked->closed = connected;
    if (!connected) found = fail(Errc::disconnected, "libvirt", asked->last.empty() ? "no answer in 5 s" : asked->last);
    asked->inventory = std::move(found);
    asked->changed.notify_all();
  }};
  std::unique_lock lock{asked->mutex};
  asked->changed.wait_for(lock, ask_limit, [&] { return asked->inventory.has_value(); });
  auto inventory = asked->inventory;
  const bool ends = asked->closed;
  lock.unlock();
  if (ends) {  // so that it has freed what it holds before the process ends
    asking.join();
  } else {
    asking.detach();
  }
  return inventory;
}

void check_hypervisor(const fencehost::HostConfig& config, Report& report) {
  const auto asked = ask_hypervisor(config);
  if (!asked) return report.bad({Errc::disconnected, "libvirt", "it accepted the connection but does not answer"});
  const auto& inventory = *asked;
  if (!inventory) return report.bad(inventory.error());
  report.good("libvirt answers and has " + std::to_string(inventory->domains.size()) + " domains");
  for (const PanicWarning& warning : inventory->panic_warnings) {
    report.warn(warning.text);
    for (const std::string& step : warning.steps) report.advise(step);
  }
  if (!config.groups) return;
  for (const fencehost::Group& group : *config.groups) {
    for (const std::string& entry : group.domains) {
      const fencehost::Permissions only{std::vector<fencehost::Group>{{"", {config.group}, {entry}}}};
      const bool known = std::ranges::any_of(inventory->domains, [&](const virt::Domain& domain) {
        return only.allows(config.group, {domain.name, domain.uuid});
      });
      if (!known)
        report.warn("groups/" + escape_line(group.name, 64) + ": no domain is called " + escape_line(entry, 64));
    }
  }
}

}  // namespace

std::vector<fencehost::DomainId> known_domains(const fencehost::HostConfig& config) {
  std::vector<fencehost::DomainId> known;
  if (const auto asked = ask_hypervisor(config); asked && *asked) {
    for (const virt::Domain& domain : (*asked)->domains) known.push_back({domain.name, domain.uuid});
  }
  return known;
}

int check_installation(const std::string& conf_file, const std::string& user,
                       const std::function<void(const std::string&)>& print) {
  Report report{print};
  const auto root = read_conf_file(conf_file);
  if (!root) {
    report.bad(root.error());
    return 1;
  }
  const auto config = read_host_config(*root);
  if (!config) {
    report.bad(config.error());
    return 1;
  }
  report.good("configuration " + conf_file);
  for (const std::string& warning : config->warnings) report.warn(warning);
  std::vector<std::string> warnings;
  const auto key = read_key_file(config->key_file, warnings);
  for (const std::string& warning : warnings) report.warn(warning);
  if (key) {
    report.good("key " + config->key_file + ": " + std::to_string(key->size()) + " bytes, fingerprint " +
                key->fingerprint() + " (must be the same on each node)");
  } else {
    report.bad(key.error());
  }
  if (getpwnam(user.c_str()) == nullptr) {
    report.bad({Errc::not_found, "user " + user, "there is no such user", "run systemd-sysusers to create it"});
  }
  check_network(*config, report);
  check_hypervisor(*config, report);
  return report.wrong() ? 1 : 0;
}

}  // namespace duet::virtd
