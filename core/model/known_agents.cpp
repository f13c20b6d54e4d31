// SPDX-License-Identifier: Apache-2.0
// See known_agents.hpp.
#include "core/model/known_agents.hpp"

#include <algorithm>
#include <array>

namespace duet {

namespace {

constexpr std::array known_agents{
    KnownAgent{"apache", "apache2 httpd", "configfile", "/etc/apache2/apache2.conf /etc/httpd/conf/httpd.conf",
               "apache2ctl httpd apache2"},
    KnownAgent{"nginx", "nginx", "configfile", "/etc/nginx/nginx.conf", "nginx"},
    KnownAgent{"haproxy", "haproxy", "conffile", "/etc/haproxy/haproxy.cfg", "haproxy"},
    KnownAgent{"mysql mariadb galera", "mariadb mysql mysqld", "config", "/etc/mysql/my.cnf /etc/my.cnf"},
    KnownAgent{"redis", "redis-server redis", "config", "/etc/redis/redis.conf /etc/redis.conf"},
    KnownAgent{"rabbitmq-cluster", "rabbitmq-server", "", ""},
    KnownAgent{"pgsql pgsqlms", "postgresql", "pgdata", "/var/lib/pgsql/data"},
    KnownAgent{"named", "named", "named_config", "/etc/bind/named.conf /etc/named.conf"},
    KnownAgent{"postfix", "postfix", "config_dir", "/etc/postfix"},
    KnownAgent{"nfsserver", "nfs-server", "", ""},
    KnownAgent{"controld", "dlm", "", ""},
    KnownAgent{
        .types = "lvmlockd", .units = "lvmlockd lvmlocks", .parameter = "", .packaged = "", .shares_pid_file = true},
    KnownAgent{"dhcpd", "isc-dhcp-server dhcpd", "config", "/etc/dhcp/dhcpd.conf"},
    KnownAgent{"slapd", "slapd", "config", "/etc/ldap/slapd.d /etc/openldap/slapd.d"},
    KnownAgent{"dnsmasq", "dnsmasq", "config", "/etc/dnsmasq.conf"},
    KnownAgent{"unbound", "unbound", "configfile", "/etc/unbound/unbound.conf"},
};

bool lists_word(std::string_view list, const std::string& word) {
  return (' ' + std::string{list} + ' ').find(' ' + word + ' ') != std::string::npos;
}

/// Debian has a unit for each PostgreSQL cluster VERSION/NAME. Empty for another path.
std::string debian_postgresql_unit(const std::string& path) {
  for (const std::string_view top : {"/var/lib/postgresql/", "/etc/postgresql/"}) {
    if (!path.starts_with(top)) continue;
    std::string instance = path.substr(top.size());
    if (std::ranges::count(instance, '/') != 1) continue;
    std::ranges::replace(instance, '/', '-');
    return "postgresql@" + instance + ".service";
  }
  return {};
}

}  // namespace

const KnownAgent* known_agent(const AgentRef& agent) {
  if (agent.standard != "ocf") return nullptr;
  const auto* const found =
      std::ranges::find_if(known_agents, [&](const KnownAgent& one) { return lists_word(one.types, agent.type); });
  return found == known_agents.end() ? nullptr : found;
}

std::vector<std::string> packaged_units(const AgentRef& agent, const Attributes& parameters) {
  const KnownAgent* known = known_agent(agent);
  if (known == nullptr) return {};
  if (const auto chosen = parameters.find(std::string{known->parameter}); chosen != parameters.end()) {
    const std::string path = chosen->second.substr(0, chosen->second.find_last_not_of('/') + 1);
    const std::string instance = known->parameter == "pgdata" ? debian_postgresql_unit(path) : "";
    if (!instance.empty()) return {instance};
    if (!lists_word(known->packaged, path)) return {};
  }
  std::vector<std::string> units;
  for (std::string_view rest = known->units; !rest.empty();) {
    const std::string_view name = rest.substr(0, rest.find(' '));
    units.push_back(std::string{name} + ".service");
    rest.remove_prefix(std::min(rest.size(), name.size() + 1));
  }
  return units;
}

}  // namespace duet
