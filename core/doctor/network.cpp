// SPDX-License-Identifier: Apache-2.0
// Links between the machines, and the addresses that are resources.
#include "core/setup/network.hpp"

#include <algorithm>
#include <set>

#include "core/base/format.hpp"
#include "core/doctor/doctor.hpp"
#include "core/model/reports/finding_codes.hpp"

namespace duet::doctor {

namespace {

using setup::InterfaceAddress;

const std::string* parameter(const Primitive& primitive, const char* name) {
  const auto found = primitive.parameters.find(name);
  return found == primitive.parameters.end() || found->second.empty() ? nullptr : &found->second;
}

bool runs_nowhere(const ClusterView& view, const Primitive& primitive) {
  const auto found = view.state.resources.find(primitive.id);
  if (found == view.state.resources.end()) return false;
  const auto& on = found->second.on;
  return on.size() == view.effective.nodes.size() && std::all_of(on.begin(), on.end(), [](const auto& entry) {
           const ResourceOnNode& there = entry.second;
           return there.activity == Activity::stopped && !there.may_run && !there.pending;
         });
}

/// Interfaces of both machines in one network: packets that only one end can take are lost, small ones are not.
void check_mtu(const Machine& one, const Machine& two, Report& report) {
  bool together = false;
  for (const AddressFact& near : one.facts->addresses) {
    const auto network = setup::parse_interface_address(near.address);
    for (const AddressFact& far : two.facts->addresses) {
      const auto other = setup::parse_interface_address(far.address);
      if (!network || !other || !setup::in_network(other->address, *network)) continue;
      together = true;
      if (near.mtu == far.mtu) continue;
      report.error({Code::mtu_differs}, Area::network, "",
                   formatted("MTU {} on {} of {}, {} on {} of {}: large packets between them are lost", near.mtu,
                             near.interface, one.name, far.mtu, far.interface, two.name),
                   "set the same MTU on both: ip link set dev INTERFACE mtu N, and in the network configuration");
      return;
    }
  }
  if (together) report.passed(Area::network, "", "the nodes share a network with the same MTU");
  if (!together) {
    report.warning({Code::no_shared_network}, Area::network, "",
                   "the nodes share no network: a resource's address may be reachable on only one of them",
                   "connect both nodes to the same network");
  }
}

void check_fits(const Machine& machine, const Primitive& primitive, const net::IpAddress& ip, Report& report) {
  const Fit fit = fit_address(machine, primitive, ip);
  if (fit.misfit.empty()) {
    return report.passed(Area::network, machine.name, formatted("{} fits {}", primitive.id, fit.interface));
  }
  report.error(
      {Code::address_fits_nowhere, primitive.id}, Area::network, machine.name, fit.misfit,
      formatted("this restarts it: duet resource update {0} {1}=ADDRESS; or: duet resource update {0} nic=INTERFACE",
                primitive.id, primitive.agent.address_parameter()));
}

}  // namespace

std::optional<net::IpAddress> floating_address(const Primitive& primitive) {
  const char* const name = primitive.agent.address_parameter();
  const std::string* ip = name == nullptr ? nullptr : parameter(primitive, name);
  if (ip == nullptr) return std::nullopt;
  return net::parse_address(*ip);
}

Fit fit_address(const Machine& machine, const Primitive& primitive, const net::IpAddress& ip) {
  std::string has;
  const char* nothing = "none";
  for (const AddressFact& fact : machine.facts->addresses) {
    const auto own = setup::parse_interface_address(fact.address);
    if (own && own->address == ip) nothing = "only that address itself";
    if (!own || own->address == ip) continue;  // where it runs now it would fit itself
    if (setup::in_network(ip, *own)) return {fact.interface, {}};
    has += formatted("{}{} on {}", has.empty() ? "" : ", ", fact.address, fact.interface);
  }
  const std::string* length = parameter(primitive, "cidr_netmask");
  const std::string text = ip.to_string() + (length == nullptr ? "" : "/" + *length);
  return {{}, formatted("{} fits no interface of {} (has {})", text, machine.name, has.empty() ? nothing : has)};
}

ExamineMachine examination_for(const std::optional<ClusterView>& view) {
  ExamineMachine wanted;
  for (const ForeignManager& other : foreign_managers) wanted.units.emplace_back(other.unit);
  wanted.units.emplace_back("corosync.service");
  wanted.units.emplace_back(sbd_unit);
  if (!view) return wanted;
  std::set<std::string> agents;
  for (const Primitive& primitive : view->effective.primitives) {
    agents.insert(primitive.agent.text());
    if (const std::string unit = unit_of(primitive); !unit.empty()) wanted.units.push_back(unit);
    const auto ip = floating_address(primitive);
    if (ip && runs_nowhere(*view, primitive)) wanted.vacant.push_back(ip->to_string());
  }
  for (const FenceDevice& device : view->effective.devices) agents.insert("stonith:" + device.agent);
  wanted.agents.assign(agents.begin(), agents.end());
  return wanted;
}

void check_network(const Facts& facts, Report& report) {
  const bool both = facts.machines.size() == 2 && facts.machines[0].facts && facts.machines[1].facts;
  if (both) check_mtu(facts.machines[0], facts.machines[1], report);
  for (const Machine& machine : facts.machines) {
    if (!machine.facts) continue;
    if (machine.facts->examined) {
      for (const OccupiedAddress& taken : machine.facts->examined->occupied) {
        report.error({Code::address_in_use, taken.address}, Area::network, "",
                     formatted("{} is in use by {} (answered on {})", taken.address, taken.hardware, machine.name),
                     "choose another address, or stop that host");
      }
    }
    if (!facts.view) continue;
    for (const Primitive& primitive : facts.view->effective.primitives) {
      const auto ip = floating_address(primitive);
      if (ip && parameter(primitive, "nic") == nullptr) check_fits(machine, primitive, *ip, report);
    }
  }
}

}  // namespace duet::doctor
