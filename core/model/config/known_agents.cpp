// SPDX-License-Identifier: Apache-2.0
// See known_agents.hpp.
#include "core/model/config/known_agents.hpp"

#include <algorithm>
#include <array>
#include <map>

#include "core/base/text.hpp"

namespace duet {

namespace {

constexpr AgentTraits mysql_traits{"mysql mariadb galera", AgentKind::server, "mariadb mysql mysqld", "config",
                                   "/etc/mysql/my.cnf /etc/my.cnf"};

/// The first row that fits applies.
constexpr auto known_agents = std::to_array<AgentTraits>({
    {.types = "IPaddr2",
     .kind = AgentKind::address,
     .parameter = "ip",
     .providers = "heartbeat",
     .overlooks_carrier = true},
    {.types = "IPaddr",
     .kind = AgentKind::address,
     .parameter = "ip",
     .providers = "heartbeat",
     .overlooks_carrier = true},
    {"IPaddr2", AgentKind::address, "", "ip"},
    {"IPaddr", AgentKind::address, "", "ip"},
    {"IPv6addr", AgentKind::address, "", "ipv6addr"},
    {"Route", AgentKind::route},
    {.types = "iface-macvlan", .parameter = "name", .providers = "heartbeat", .stop_needs_carrier = true},
    {.types = "iface-vlan", .parameter = "vlan_name", .providers = "heartbeat", .stop_needs_carrier = true},
    {"Filesystem", AgentKind::file_system},
    {"LVM-activate", AgentKind::volume_group},
    {.types = "LVM Raid1 ZFS crypt drbd iSCSILogicalUnit iSCSITarget iscsi mdraid mpathpersist nvmet-namespace sfex "
              "sg_persist ManageRAID clvm gcp-pd-move openstack-cinder-volume oraasm scsi2reservation vdo-vol",
     .handles_disks = true},
    {"symlink", AgentKind::symlink},
    {"apache", AgentKind::web_server, "apache2 httpd", "configfile",
     "/etc/apache2/apache2.conf /etc/httpd/conf/httpd.conf", "apache2ctl httpd apache2"},
    {"nginx", AgentKind::web_server, "nginx", "configfile", "/etc/nginx/nginx.conf", "nginx"},
    {"haproxy", AgentKind::web_server, "haproxy", "conffile", "/etc/haproxy/haproxy.cfg", "haproxy"},
    {.types = "mariadb",
     .kind = AgentKind::server,
     .units = mysql_traits.units,
     .parameter = mysql_traits.parameter,
     .packaged = mysql_traits.packaged,
     .providers = "heartbeat",
     .elects_late = true},
    mysql_traits,
    {"redis", AgentKind::server, "redis-server redis", "config", "/etc/redis/redis.conf /etc/redis.conf"},
    {"rabbitmq-cluster", AgentKind::server, "rabbitmq-server"},
    {"pgsql pgsqlms", AgentKind::server, "postgresql", "pgdata", "/var/lib/pgsql/data"},
    {"named", AgentKind::server, "named", "named_config", "/etc/bind/named.conf /etc/named.conf"},
    {"postfix", AgentKind::server, "postfix", "config_dir", "/etc/postfix"},
    {.types = "nfsserver", .kind = AgentKind::server, .units = "nfs-server", .starts_units = true},
    {"exportfs", AgentKind::server},
    {"", AgentKind::server, "smb smbd"},
    {"dhcpd", AgentKind::server, "isc-dhcp-server dhcpd", "config", "/etc/dhcp/dhcpd.conf"},
    {"slapd", AgentKind::server, "slapd", "config", "/etc/ldap/slapd.d /etc/openldap/slapd.d"},
    {"dnsmasq", AgentKind::server, "dnsmasq", "config", "/etc/dnsmasq.conf"},
    {"unbound", AgentKind::server, "unbound", "configfile", "/etc/unbound/unbound.conf"},
    {.types = "controld", .kind = AgentKind::dlm, .units = "dlm", .providers = "pacemaker duet"},
    {.types = "lvmlockd", .kind = AgentKind::lvm_locks, .units = "lvmlockd lvmlocks", .shares_pid_file = true},
    {"", AgentKind::lvm_locks, "lvmlockd"},
    {"ping pingd", AgentKind::ping},
    {.types = "attribute", .kind = AgentKind::marker, .providers = "pacemaker"},
    {.types = "remote", .kind = AgentKind::remote_node, .providers = "pacemaker"},
});
constexpr AgentTraits no_traits;

/// The rows by each word of a column, because every plan asks for the traits of every resource.
using AgentIndex = std::multimap<std::string, const AgentTraits*, std::less<>>;
AgentIndex agents_by(std::string_view AgentTraits::*column) {
  AgentIndex index;
  for (const AgentTraits& row : known_agents) {
    for (const std::string& word : split_at_blanks(row.*column)) index.emplace(word, &row);
  }
  return index;
}

/// Each step of duetd asks this for each resource, so it copies nothing.
bool lists_word(std::string_view list, std::string_view word) {
  for (std::size_t at = list.find(word); at != std::string_view::npos; at = list.find(word, at + 1)) {
    const std::size_t end = at + word.size();
    if ((at == 0 || list[at - 1] == ' ') && (end == list.size() || list[end] == ' ')) return true;
  }
  return false;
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

const AgentTraits& traits_of(const AgentRef& agent) {
  static const AgentIndex by_type = agents_by(&AgentTraits::types);
  static const AgentIndex by_unit = agents_by(&AgentTraits::units);
  const bool is_ocf = agent.standard == "ocf";
  const std::string_view type = agent.type;
  const auto rows = is_ocf ? by_type.equal_range(type) : by_unit.equal_range(type.substr(0, type.find_first_of(".@")));
  for (auto entry = rows.first; entry != rows.second; ++entry) {
    const AgentTraits& row = *entry->second;
    if (!is_ocf && row.shares_pid_file) continue;
    if (row.providers.empty() || lists_word(row.providers, agent.provider)) return row;
  }
  return no_traits;
}

const AgentTraits& traits_of_text(std::string_view agent) {
  const auto parsed = AgentRef::parse(agent);
  return parsed ? traits_of(*parsed) : no_traits;
}

bool handles_storage(const AgentRef& agent) {
  const AgentTraits& traits = traits_of(agent);
  return is_storage(traits.kind) || traits.handles_disks || traits.kind == AgentKind::dlm ||
         traits.kind == AgentKind::lvm_locks || agent.type.ends_with(".mount") || agent.type.ends_with(".automount") ||
         agent.type.ends_with(".swap");
}

const char* AgentRef::address_parameter() const {
  const AgentTraits& traits = traits_of(*this);
  return traits.kind == AgentKind::address ? traits.parameter : nullptr;
}

std::vector<std::string> packaged_units(const AgentRef& agent, const Attributes& parameters) {
  if (agent.standard != "ocf") return {};
  const AgentTraits& traits = traits_of(agent);
  if (const auto chosen = parameters.find(traits.parameter); chosen != parameters.end()) {
    const std::string path = chosen->second.substr(0, chosen->second.find_last_not_of('/') + 1);
    const std::string instance = chosen->first == "pgdata" ? debian_postgresql_unit(path) : "";
    if (!instance.empty()) return {instance};
    if (!lists_word(traits.packaged, path)) return {};
  }
  std::vector<std::string> units = split_at_blanks(traits.units);
  for (std::string& unit : units) unit += ".service";
  return units;
}

}  // namespace duet
