// SPDX-License-Identifier: Apache-2.0
// Each machine by itself and beside the other one: reachable, names, clock, space, version.

#include <algorithm>

#include "core/base/format.hpp"
#include "core/doctor/doctor.hpp"
#include "core/message/cut_off.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/setup/corosync_conf.hpp"
#include "core/setup/network.hpp"
#include "core/setup/setup_check.hpp"
#include "core/setup/version_floor.hpp"

namespace duet::doctor {

namespace {

constexpr std::int64_t clock_noticed_s = 5;  // asking both takes up to 2 s
constexpr std::uint64_t space_low = std::uint64_t{512} << 20U;

bool has_address(const NodeFacts& facts, const std::string& text) {
  return std::any_of(facts.addresses.begin(), facts.addresses.end(),
                     [&](const AddressFact& fact) { return fact.address.substr(0, fact.address.find('/')) == text; });
}

std::string source_of(const NameFact& name) {
  return name.source.empty() ? "" : formatted(" ({})", name.source);
}

bool has_numeric_links(const Facts& facts) {
  const auto conf = setup::read_conf(facts.corosync_conf);
  if (!conf) return false;
  for (const setup::CorosyncNode& node : setup::nodes_of(*conf)) {
    const auto is_numeric = [](const auto& link) { return net::parse_address(link.second).has_value(); };
    if (node.addresses.empty() || !std::ranges::all_of(node.addresses, is_numeric)) return false;
  }
  return true;
}

/// What `name`, the name of the machine `meant`, stands for on the machine `at`.
void check_name(const Machine& at, const Machine& meant, const NameFact& name, const Facts& facts, Report& report) {
  if (name.addresses.empty()) {
    report.warning({Code::name_unresolved, name.name}, Area::names, at.name,
                   formatted("'{}' cannot be resolved", name.name), "add it to /etc/hosts or DNS");
    return;
  }
  const std::string& first = name.addresses.front();
  const std::string says = formatted("'{}' resolves to {}{}", name.name, first, source_of(name));
  const auto address = net::parse_address(first);
  if (address && address->is_loopback()) {
    const bool in_cluster = !at.facts->cluster.empty();
    // Debian's installer writes such a line for the machine's own name.
    if (at.name == meant.name && (!in_cluster || has_numeric_links(facts))) {
      return report.passed(Area::names, at.name,
                           says + (in_cluster ? ", but corosync.conf has numeric addresses"
                                              : ", but the setup uses the address at which the other node reaches it"));
    }
    report.add(Area::names, {Code::name_loopback, in_cluster ? Severity::warning : Severity::error, name.name, at.name,
                             says, in_cluster ? "remove the line" : "remove the line or set addr= in cluster setup"});
    return;
  }
  if (meant.facts && !has_address(*meant.facts, first)) {
    report.error({Code::name_wrong_address, name.name}, Area::names, at.name,
                 formatted("{}, which {} does not have", says, meant.name), "correct /etc/hosts or DNS");
    return;
  }
  report.passed(Area::names, at.name, says);
}

/// duet-admind has the address of link 0, unless its error names another. A refusal has crossed the network.
const LinkFault* link_that_explains(const Machine& machine, const Facts& facts) {
  const Error& error = machine.facts.error();
  if (!facts.view || (error.code != Errc::timeout && error.code != Errc::backend)) return nullptr;
  for (const LinkFault& link : facts.view->links_down) {
    const bool is_used = link.link == 0 || error.what.find(" " + link.to + ":") != std::string::npos;
    if (is_used && facts.view->effective.node_name(link.node) == machine.name) return &link;
  }
  return nullptr;
}

NodeState state_of_machine(const Machine& machine, const Facts& facts) {
  if (!facts.view || !facts.view->corosync_connected) return {};
  const auto& nodes = facts.view->effective.nodes;
  const auto node = std::ranges::find(nodes, machine.name, &Node::name);
  return node == nodes.end() ? NodeState{} : facts.view->state.node(node->id);
}

/// Silence has many causes, and what corosync knows of the node rules some of them out.
void report_no_answer(const Machine& machine, const Facts& facts, Report& report) {
  const Error& error = machine.facts.error();
  if (const Finding* own = facts.view ? cut_off(*facts.view) : nullptr; own != nullptr && own->node != machine.name) {
    return report.error({Code::node_unreachable}, Area::network, machine.name,
                        formatted("{}, because {}", error.what, own->text), own->fix);
  }
  if (const LinkFault* link = link_that_explains(machine, facts)) {
    return report.error({Code::link_down}, Area::network, machine.name,
                        formatted("{}: corosync's link {} is down too", error.what, link->link),
                        formatted("repair the network between {} and {}", link->from, link->to));
  }
  const NodeState node = state_of_machine(machine, facts);
  const bool is_lost = node.unclean || (node.evidence && node.evidence->kind != EvidenceKind::clean_leave);
  if (error.code == Errc::timeout && !node.in_corosync && !node.incarnation.boot.get().empty() && is_lost) {
    return report.error({Code::node_unreachable}, Area::network, machine.name,
                        error.what + ", and corosync has lost it too: it may be off, hung or cut off",
                        "check its power and its network; see: duet why " + machine.name);
  }
  // A node can be fenced before corosync's token has expired.
  const std::string why = node.in_corosync && !is_lost && error.id == MessageId::connection_timed_out
                              ? "corosync reaches it, so a firewall may drop that port"
                              : error.why;
  report.error({Code::node_unreachable}, Area::firewall, machine.name,
               why.empty() ? error.what : error.what + ": " + why, error.fix);
}

void check_machine(const Machine& machine, const Facts& facts, Report& report) {
  const std::vector<Machine>& all = facts.machines;
  if (!machine.facts) return report_no_answer(machine, facts, report);
  report.passed(Area::firewall, machine.name, "duet-admind answers");
  for (const NameFact& name : machine.facts->names) {
    const auto meant =
        std::find_if(all.begin(), all.end(), [&](const Machine& other) { return other.name == name.name; });
    if (meant != all.end()) check_name(machine, *meant, name, facts, report);
  }
  const std::uint64_t free = machine.facts->free_bytes;
  const std::string space = formatted("{} MiB free for configuration and state", free >> 20U);
  if (free < setup::free_bytes_min) {
    report.error({Code::space_low}, Area::system, machine.name, space + ": changes will be refused",
                 "df -h /var/lib /etc");
  } else if (free < space_low) {
    report.warning({Code::space_low}, Area::system, machine.name, space, "df -h /var/lib /etc");
  } else {
    report.passed(Area::system, machine.name, "enough space for configuration and state");
  }
  if (machine.facts->examined) {
    // Only sbd needs one, and has its own checks. Told with -v for those who look for it.
    report.passed(Area::system, machine.name, machine.facts->examined->watchdog ? "has a watchdog" : "has no watchdog");
  }
}

void compare_clocks(const Machine& one, const Machine& two, Report& report) {
  const std::int64_t difference = one.facts->unix_ms - two.facts->unix_ms;
  const std::int64_t apart = (difference < 0 ? -difference : difference) / 1000;
  if (apart >= clock_noticed_s) {
    const bool bad = std::chrono::seconds{apart} > setup::clock_difference_max;
    const std::string text =
        formatted("the clocks are {} s apart: the nodes' log timestamps are not comparable", apart);
    const std::string fix = "on both: timedatectl set-ntp true";
    report.add(Area::clock, {Code::clocks_differ, bad ? Severity::error : Severity::warning, "", "", text, fix});
  } else {
    report.passed(Area::clock, "", "the clocks agree");
  }
}

void compare_versions(const Machine& one, const Machine& two, Report& report) {
  if (one.facts->version == two.facts->version)
    return report.passed(Area::system, "", formatted("both have duet {}", one.facts->version));
  const std::string text =
      formatted("{} has duet {}, {} has {}", one.name, one.facts->version, two.name, two.facts->version);
  for (const Machine* machine : {&one, &two}) {
    if (!setup::is_below_floor(machine->facts->version)) continue;
    return report.error({Code::versions_differ}, Area::system, "", text + ": these versions form no cluster",
                        setup::floor_advice(machine->name));
  }
  report.warning({Code::versions_differ}, Area::system, "", text,
                 "install the newer version on both, one node at a time");
}

}  // namespace

void check_machines(const Facts& facts, Report& report) {
  for (const Machine& machine : facts.machines) check_machine(machine, facts, report);
  const bool both = facts.machines.size() == 2 && facts.machines[0].facts && facts.machines[1].facts;
  if (!both) return;
  compare_clocks(facts.machines[0], facts.machines[1], report);
  compare_versions(facts.machines[0], facts.machines[1], report);
}

}  // namespace duet::doctor
