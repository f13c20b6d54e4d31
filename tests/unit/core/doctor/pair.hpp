// SPDX-License-Identifier: Apache-2.0
// Two healthy machines in a cluster with an address, haproxy and a fence device, and what is wrong with them.
#pragma once

#include <string>
#include <vector>

#include "core/doctor/doctor.hpp"
#include "tests/catch.hpp"

namespace duet::doctor {

inline Primitive resource(const char* id, const char* agent, Attributes parameters = {}) {
  Primitive primitive;
  primitive.id = id;
  primitive.agent = AgentRef::parse(agent).value();
  primitive.parameters = std::move(parameters);
  return primitive;
}

inline Machine healthy_machine(const std::string& name, const std::string& address, const ExamineMachine& asked) {
  NodeFacts facts;
  facts.name = name;
  facts.version = "1.0.0";
  facts.unix_ms = 1'797'000'000'000;
  facts.addresses = {{"enp1s0", address + "/24", 1500}};
  facts.names = {{"server1", {"192.168.122.11"}, "DNS"}, {"server4", {"192.168.122.14"}, "DNS"}};
  facts.cluster = "TestCluster";
  facts.corosync_conf_sha256 = std::string(64, 'a');
  facts.cluster_runs = true;
  facts.free_bytes = std::uint64_t{8} << 30U;
  Examination& examined = facts.examined.emplace();
  for (const std::string& unit : asked.units) {
    const bool managed = unit == "haproxy.service";
    examined.units.push_back({unit, managed, managed, false, ""});
  }
  examined.fence_key_sha256 = std::string(64, 'b');
  return {name, facts};
}

inline Facts healthy_pair() {
  Facts facts;
  ClusterView& view = facts.view.emplace();
  view.node_name = "server1";
  view.self = NodeId{1};
  view.corosync_connected = true;
  ClusterConfig& config = view.effective;
  config.name = "TestCluster";
  config.nodes = {{NodeId{1}, "server1", {}}, {NodeId{2}, "server4", {}}};
  config.primitives = {resource("VIP", "ocf:heartbeat:IPaddr2", {{"ip", "192.168.122.100"}, {"cidr_netmask", "24"}}),
                       resource("haproxy", "systemd:haproxy")};
  FenceDevice device;
  device.id = "vmfence";
  device.agent = "fence_xvm";
  device.parameters = {{"pcmk_host_map", "server1:Node1;server4:Node4"}};
  config.devices = {device};
  config.groups = {{"hagroup", {"VIP", "haproxy"}, {}}};
  view.state.devices["vmfence"].verified = true;
  for (const Node& node : config.nodes) {
    view.state.nodes[node.id].in_corosync = true;
    view.state.resources["VIP"].on[node.id].activity = Activity::stopped;
  }
  const ExamineMachine asked = examination_for(facts.view);
  facts.machines = {healthy_machine("server1", "192.168.122.11", asked),
                    healthy_machine("server4", "192.168.122.14", asked)};
  facts.corosync_conf =
      "totem {\nversion: 2\n}\nquorum {\ntwo_node: 1\n}\nnodelist {\nnode {\nring0_addr: 192.168.122.11\n}\n}\n";
  return facts;
}

/// What is not right, as "area node GRADE text / fix".
template <class CheckAll>
std::vector<std::string> findings(const Facts& facts, CheckAll check) {
  Report report;
  check(facts, report);
  std::vector<std::string> lines;
  for (const Check& entry : report.checks({"server1", "server4"})) {
    if (entry.has_passed()) continue;
    lines.push_back(std::string{to_string(entry.area)} + " " + entry.node + " " + std::string{grade_of(entry)} + " " +
                    entry.text + " / " + entry.fix);
  }
  return lines;
}
using Lines = std::vector<std::string>;

}  // namespace duet::doctor
