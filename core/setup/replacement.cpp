// SPDX-License-Identifier: Apache-2.0
// See replacement.hpp.
#include "core/setup/replacement.hpp"

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/setup/network.hpp"
#include "core/setup/node_entries.hpp"

namespace duet::setup {

namespace {

bool newcomer_runs(const NodeFacts& machine, std::string_view name) {
  return machine.examined && std::ranges::any_of(machine.examined->units, [&](const UnitFact& unit) {
           return unit.name == name && unit.active;
         });
}

Result<void> check_ring_addresses(const NodeFacts& machine, const CorosyncNode& node) {
  for (const auto& [link, written] : node.addresses) {
    const auto name = std::ranges::find(machine.names, written, &NameFact::name);
    const bool resolves = name != machine.names.end() && !name->addresses.empty();
    const auto wanted = net::parse_address(resolves ? name->addresses.front() : written);
    if (!wanted) continue;
    if (resolves && wanted->is_loopback()) {
      return fail(Errc::refused, formatted("the new machine resolves '{}' to {}", written, wanted->to_string()),
                  "corosync.conf has that name as its address, so corosync would not listen on the network",
                  "correct that line of /etc/hosts there, and run the command again");
    }
    const auto is_wanted = [&](const AddressFact& fact) {
      const auto own = parse_interface_address(fact.address);
      return own && own->address == *wanted;
    };
    if (std::ranges::any_of(machine.addresses, is_wanted)) continue;
    return fail(Errc::refused, formatted("the new machine does not have the address {}", written),
                formatted("corosync.conf has it for link {} of {}", link, node.name),
                "give the machine that address, and run the command again");
  }
  return {};
}

}  // namespace

Result<void> check_vacant(const ClusterView& view, NodeId node) {
  const std::string name = view.effective.node_name(node);
  const auto found = view.state.nodes.find(node);
  const NodeState old = found == view.state.nodes.end() ? NodeState{} : found->second;
  const std::string confirm = "power the old machine off, then: duet stonith confirm " + name;
  const bool is_down = old.evidence && old.evidence->kind != EvidenceKind::fencing_disabled;
  if (old.membership != Membership::absent || old.in_corosync) {
    return fail(is_down ? Errc::busy : Errc::refused, name + " is still a member of the cluster",
                "only a node that is fenced, confirmed off or has left cleanly can be replaced",
                formatted("duet cluster node remove {0}, or: duet stonith fence {0} --off", name));
  }
  if (!is_down) {
    return fail(
        Errc::refused, formatted("the old {} is not known to be off", name),
        "it is not fenced and has not left cleanly, so it may still run services that would start a second time",
        formatted("duet stonith fence {} --off; or {}", name, confirm));
  }
  if (old.evidence->left_running.empty()) return {};
  return fail(Errc::refused, formatted("the old {} may still run {}", name, join(old.evidence->left_running, ", ")),
              "a node that leaves does not stop unmanaged resources", confirm);
}

bool is_packaged_ring(const RingFact& ring) {
  return ring.cluster == "debian" && ring.addresses == std::vector<std::string>{"127.0.0.1"};
}

Result<void> check_newcomer(const NodeFacts& machine, const CorosyncNode& node, const std::string& cluster) {
  const auto in_use = [&](const std::string& how, std::string_view command) {
    return fail(Errc::refused, formatted("the new {} {}", node.name, how),
                "Duet stops no cluster but the unused one-node ring of corosync's package",
                formatted("if it is the right machine, run there: {}; then run this command again", command));
  };
  if (newcomer_runs(machine, "pacemaker.service")) return in_use("runs Pacemaker", "systemctl disable --now pacemaker");
  if (!machine.cluster.empty() && machine.cluster != cluster) {
    return in_use(formatted("belongs to cluster '{}'", escape_line(machine.cluster, 64)), "duet cluster destroy");
  }
  if (machine.cluster_runs) {
    if (!machine.examined || !machine.examined->ring) {
      return in_use("runs a cluster that it cannot identify", "duet cluster stop");
    }
    const RingFact& ring = *machine.examined->ring;
    if (!is_packaged_ring(ring) || newcomer_runs(machine, "duetd.service")) {
      return in_use(formatted("runs cluster '{}'", escape_line(ring.cluster, 64)), "duet cluster stop");
    }
  }
  if (!node.addresses.contains(0) && !entry_for_corosync({node}, machine)) {
    return fail(Errc::refused, "corosync on the new machine would not find its own entry in corosync.conf",
                formatted("without a link 0 it goes by the host name, which is {}", escape_line(machine.name, 64)),
                formatted("run there: hostnamectl hostname {}; then run this command again", node.name));
  }
  return check_ring_addresses(machine, node);
}

}  // namespace duet::setup
