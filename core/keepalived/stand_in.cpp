// SPDX-License-Identifier: Apache-2.0
// See stand_in.hpp.
#include "core/keepalived/stand_in.hpp"

#include <algorithm>
#include <array>

#include "core/base/format.hpp"
#include "core/keepalived/statements.hpp"

namespace duet::keepalived {

namespace {

/// RFC 3927 keeps the first and the last 256 link-local addresses from all hosts. Both nodes must choose the same one,
/// so it is made of the instance's virtual_router_id.
net::IpAddress stand_in_for(net::Family family, int router) {
  return *net::parse_address(family == net::Family::ipv4 ? formatted("169.254.255.{}", router - 1)
                                                         : formatted("fe80::d0e7:{:x}", router));
}

bool is_left_out(const Statement& statement) {
  constexpr auto keywords = std::to_array<std::string_view>(
      {"virtual_ipaddress", "virtual_ipaddress_excluded", "virtual_routes", "virtual_rules", "priority", "state",
       "nopreempt", "preempt_delay", "smtp_alert", "smtp_alert_vrrp"});
  return statement.keyword().starts_with("notify") || statement.keyword().starts_with("vrrp_notify") ||
         std::ranges::contains(keywords, statement.keyword());
}

/// `more` is added to its block.
std::string text_of(const Statement& statement, const std::string& more = {}) {
  if (!statement.has_block) return statement.text + "\n";
  std::string text = statement.text + " {\n";
  for (const Statement& inner : statement.block) {
    if (!is_left_out(inner)) text += text_of(inner);
  }
  return text + more + "}\n";
}

const Instance* instance_at(const Conf& conf, const Statement& statement) {
  for (const Service& service : conf.services) {
    const auto found = std::ranges::find(service.instances, statement.word(1), &Instance::name);
    if (statement.keyword() == "vrrp_instance" && found != service.instances.end()) return &*found;
  }
  return nullptr;
}

}  // namespace

Result<Election> plan_election(const Conf& conf, const std::function<bool(const net::IpAddress&)>& has) {
  const FindFiles find = among(conf.files);
  Sources sources{conf.files.front(), find};
  Findings ignored;
  auto lines = DUET_TRY(expand(sources, conf.node, ignored));
  const auto statements = DUET_TRY(statements_of(std::move(lines), ignored));
  Election election;
  for (const Statement& statement : statements) {
    const Instance* instance = instance_at(conf, statement);
    if (instance == nullptr) {
      election.text += text_of(statement);
      continue;
    }
    int router = 1;
    Duration interval = 1s;
    for (const Statement& setting : statement.block) {
      if (setting.keyword() == "virtual_router_id") router = number_in(setting, 1, 1, 255, ignored).value_or(1);
      if (setting.keyword() == "advert_int") interval = seconds_in(setting, ignored).value_or(1s);
    }
    const StandIn stand_in{stand_in_for(instance->addresses.front().ip.family(), router),
                           std::ranges::any_of(instance->addresses, has, &Address::ip)};
    election.text += text_of(statement, formatted("priority {}\nvirtual_ipaddress {{\n{}\n}}\n",
                                                  stand_in.is_won ? 254 : 1, stand_in.address.to_string()));
    election.stand_ins.push_back(stand_in);
    election.length = std::max(election.length, 4 * interval);
  }
  return election;
}

}  // namespace duet::keepalived
