// SPDX-License-Identifier: Apache-2.0
// See firewalld.hpp. It asks over D-Bus with busctl: firewall-cmd would start Python for each zone and each service.
#include "cli/commands/diagnosis/firewalld.hpp"

#include <nlohmann/json.hpp>
#include <set>

#include "cli/words/words.hpp"
#include "core/base/text.hpp"

namespace duet::cli {

namespace {

constexpr unsigned highest_port = 65535;

unsigned port_number(std::string_view text) {
  return parse_number<unsigned>(text).value_or(0);
}

/// `ports` is "80", "5405-5412", or empty for all.
firewall::PortRange port_range(std::string_view ports, std::string protocol) {
  const auto ends = split(ports, '-');
  if (ends.empty()) return {std::move(protocol), 0, highest_port};
  return {std::move(protocol), port_number(ends.front()), port_number(ends.back())};
}

/// The value of `key="value"` in a rich rule; empty if it has none.
std::string rule_value(const std::string& rule, const std::string& key) {
  const std::size_t found = rule.find(' ' + key + "=\"");
  if (found == std::string::npos) return {};
  const std::size_t begin = found + key.size() + 3;
  return rule.substr(begin, rule.find('"', begin) - begin);
}

/// A missing or unexpected answer throws nlohmann::json::exception.
class FirewalldReader {
 public:
  explicit FirewalldReader(Shell& shell) : shell_{shell} {}

  doctor::Firewall read() {
    doctor::Firewall found;
    found.default_zone = call("", {"getDefaultZone"}).get<std::string>();
    std::set<std::string> names{found.default_zone};
    const nlohmann::json active = call(".zone", {"getActiveZones"});
    for (const auto& entry : active.items()) names.insert(entry.key());
    for (const std::string& name : names) found.zones.push_back(zone(name));
    return found;
  }

 private:
  using Words = std::vector<std::string>;
  using Ports = std::vector<firewall::PortRange>;
  static constexpr const char* root_object = "/org/fedoraproject/FirewallD1";

  nlohmann::json call(const std::string& interface, const Words& method, const std::string& object = root_object) {
    const std::string name = "org.fedoraproject.FirewallD1";
    // A query must neither start a stopped firewall nor prompt for a password.
    Words words{"--auto-start=no", "--allow-interactive-authorization=no", "--json=short", "call", name, object,
                name + interface};
    words.append_range(method);
    return nlohmann::json::parse(shell_.machine().ask("/usr/bin/busctl", words).value_or("")).at("data").at(0);
  }

  /// firewalld omits empty settings, so a missing key gives an empty value.
  template <class Value>
  static Value setting(const nlohmann::json& settings, const char* key) {
    return settings.contains(key) ? settings.at(key).at("data").get<Value>() : Value{};
  }

  static void add_ports(const nlohmann::json& settings, Ports& open) {
    for (const auto& [ports, protocol] : setting<std::vector<std::pair<std::string, std::string>>>(settings, "ports")) {
      open.push_back(port_range(ports, protocol));
    }
    for (const std::string& protocol : setting<Words>(settings, "protocols")) open.push_back(port_range("", protocol));
  }

  static void open_all(Ports& open) {
    for (const char* protocol : {"tcp", "udp"}) open.push_back(port_range("", protocol));
  }

  static void add_rule(const std::string& rule, Ports& open, Words& services) {
    if (!rule.contains(" accept") || rule.contains(" icmp-")) return;
    if (std::string service = rule_value(rule, "service name"); !service.empty()) {
      services.push_back(std::move(service));
    } else if (const std::string ports = rule_value(rule, "port port"); !ports.empty()) {
      open.push_back(port_range(ports, rule_value(rule, "protocol")));
    } else if (std::string protocol = rule_value(rule, "protocol value"); !protocol.empty()) {
      open.push_back(port_range("", std::move(protocol)));
    } else {
      open_all(open);
    }
  }

  Ports open_ports(const nlohmann::json& settings) {
    Ports found;
    if (setting<std::string>(settings, "target") == "ACCEPT") open_all(found);
    add_ports(settings, found);
    auto services = setting<Words>(settings, "services");
    for (const std::string& rule : setting<Words>(settings, "rules_str")) add_rule(rule, found, services);
    for (std::set<std::string> seen; !services.empty();) {
      const std::string service = services.back();
      services.pop_back();
      if (!seen.insert(service).second) continue;
      const nlohmann::json own = call("", {"getServiceSettings2", "s", service});
      add_ports(own, found);
      for (const std::string& included : setting<Words>(own, "includes")) services.push_back(included);
    }
    return found;
  }

  std::optional<Ports> permanently_open(const std::string& name) {
    try {
      const auto object = call(".config", {"getZoneByName", "s", name}, std::string{root_object} + "/config");
      return open_ports(call(".config.zone", {"getSettings2"}, object.get<std::string>()));
    } catch (const nlohmann::json::exception&) {
      return std::nullopt;
    }
  }

  doctor::FirewallZone zone(const std::string& name) {
    const nlohmann::json settings = call(".zone", {"getZoneSettings2", "s", name});
    return {name, setting<Words>(settings, "interfaces"), !setting<Words>(settings, "sources").empty(),
            open_ports(settings), permanently_open(name)};
  }

  Shell& shell_;
};

/// Only root sees which program has a socket.
std::vector<unsigned> public_web_ports(Shell& shell) {
  auto sockets = shell.machine().ask("/usr/sbin/ss", {"-Hltnp"});
  if (!sockets) sockets = shell.machine().ask("/usr/bin/ss", {"-Hltnp"});
  std::vector<unsigned> ports;
  if (!sockets) return ports;
  for (const std::string_view line : split(*sockets, '\n')) {
    // LISTEN 0 128 0.0.0.0:9664 0.0.0.0:* users:(("duet-webd",pid=7,fd=5))
    auto columns = split(line, ' ');
    std::erase(columns, "");
    if (columns.size() < 6 || columns[5].find("\"duet-webd\"") == std::string_view::npos) continue;
    const std::string_view place = columns[3];
    if (place.starts_with("127.") || place.starts_with("[::1]")) continue;
    ports.push_back(port_number(place.substr(place.rfind(':') + 1)));
  }
  return ports;
}

}  // namespace

std::optional<doctor::Firewall> read_firewalld(Shell& shell) {
  try {
    doctor::Firewall found = FirewalldReader{shell}.read();
    found.web_ports = public_web_ports(shell);
    return found;
  } catch (const nlohmann::json::exception&) {
    return std::nullopt;
  }
}

}  // namespace duet::cli
