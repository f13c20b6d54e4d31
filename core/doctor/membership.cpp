// SPDX-License-Identifier: Apache-2.0
// See membership.hpp. corosync drops what it cannot decrypt without a message, so the causes are told apart by
// comparing what both daemons have loaded. A closed port is what remains.
#include "core/doctor/membership.hpp"

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/doctor/firewall.hpp"
#include "core/message/cut_off.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/setup/replacement.hpp"

namespace duet::doctor {

namespace {

const RingFact* ring_of(const Machine& machine) {
  return machine.facts && machine.facts->examined && machine.facts->examined->ring ? &*machine.facts->examined->ring
                                                                                   : nullptr;
}

/// A ring with another cluster name is not foreign if it has an address of each node in `conf`.
bool is_foreign_ring(const RingFact& ring, const setup::ConfEntry& conf) {
  const auto is_listed = [&](const auto& link) { return std::ranges::contains(ring.addresses, link.second); };
  const auto is_member = [&](const setup::CorosyncNode& node) {
    return std::ranges::any_of(node.addresses, is_listed);
  };
  return setup::is_packaged_ring(ring) ||
         (ring.cluster != setup::cluster_of(conf) && !std::ranges::all_of(setup::nodes_of(conf), is_member));
}

std::string resync_command(const Machine& outsider, const Machine& member) {
  return formatted("on {0}: duet cluster stop {1} && duet cluster sync && duet cluster start {1}", member.name,
                   outsider.name);
}

bool report_foreign_ring(const Machine& machine, const Machine& other, const setup::ConfEntry& conf, Report& report) {
  const RingFact* ring = ring_of(machine);
  if (ring == nullptr || !is_foreign_ring(*ring, conf)) return false;
  const bool packaged = setup::is_packaged_ring(*ring);
  std::string fix = formatted("on {}: duet cluster node replace {}", other.name, machine.name);
  if (machine.facts->cluster == setup::cluster_of(conf)) {
    fix = formatted("on {0}: duet cluster stop {1} && duet cluster node replace {1}", other.name, machine.name);
  } else if (!packaged) {
    fix = formatted("if that cluster is no longer needed, on {}: duet cluster destroy; then {}", machine.name, fix);
  }
  report.error({Code::corosync_foreign_ring, machine.name}, Area::corosync, "",
               formatted("{} runs a foreign ring: {}cluster '{}'", machine.name,
                         packaged ? "the one-node ring of corosync's package, " : "", escape_line(ring->cluster, 64)),
               fix);
  return true;
}

std::string settings_only_in(const RingFact& one, const RingFact& other) {
  std::string text;
  for (const std::string& setting : one.settings) {
    if (!std::ranges::contains(other.settings, setting)) text += formatted("{}'{}'", text.empty() ? "" : ", ", setting);
  }
  return text.empty() ? "no such setting" : escape_line(text, 300);
}

/// Describes how the two corosyncs differ in settings or key; empty if no difference is known.
std::string ring_difference(const Machine& outsider, const Machine& member) {
  const RingFact* theirs = ring_of(outsider);
  const RingFact* ours = ring_of(member);
  if (theirs == nullptr || ours == nullptr) return {};
  if (theirs->settings != ours->settings) {
    return formatted("{} runs another corosync configuration: it has {}, {} has {}", outsider.name,
                     settings_only_in(*theirs, *ours), member.name, settings_only_in(*ours, *theirs));
  }
  if (std::ranges::contains(ours->settings, "crypto_hash: none")) return {};
  if (theirs->key_sha256 != ours->key_sha256) {
    return formatted("{} has another corosync key than {}: /etc/corosync/authkey differs", outsider.name, member.name);
  }
  if (!theirs->key_unread && !ours->key_unread) return {};
  return formatted("{} may still use another corosync key: /etc/corosync/authkey was changed after corosync started",
                   theirs->key_unread ? outsider.name : member.name);
}

void report_closed_port(const Machine& peer, bool compared, const setup::ConfEntry& conf, Report& report) {
  const unsigned port = corosync_ports(conf).front();
  report.error({Code::corosync_blocked}, Area::corosync, "",
               formatted("{} runs corosync but is unreachable: udp {} is blocked{}", peer.name, port,
                         compared ? " between the nodes, or its corosync hangs" : ", or the corosync keys differ"),
               "on both: " + firewall::open_command(firewall::node_service, "udp", port));
}

/// Reports why the node is not in the ring. True if the remedy also replaces its corosync.conf.
bool explain_absence(const Facts& facts, const std::string& name, const setup::ConfEntry& conf, Report& report) {
  const auto machine_named = [&](const std::string& wanted) {
    const auto found = std::ranges::find(facts.machines, wanted, &Machine::name);
    return found != facts.machines.end() ? *found : Machine{wanted, fail(Errc::disconnected, "it was not asked")};
  };
  const Machine peer = machine_named(name);
  const Machine here = machine_named(facts.view->node_name);
  if (peer.facts && peer.facts->cluster_runs && peer.facts->examined && ring_of(peer) == nullptr) {
    // Its duetd runs, and waits for corosync.
    report.error({Code::corosync_disconnected}, Area::corosync, name,
                 formatted("corosync on {} is not running, or does not answer", name),
                 formatted("on {}, see why: journalctl -b -u corosync; then: systemctl restart corosync", name));
    return false;
  }
  if (cut_off(*facts.view) != nullptr) return false;  // check_cluster() reports that
  if (peer.facts && peer.facts->cluster_runs) {
    // The node with quorum runs the services, so the other one is to be restarted.
    const Machine& outsider = facts.view->quorate ? peer : here;
    const Machine& member = facts.view->quorate ? here : peer;
    const std::string difference = ring_difference(outsider, member);
    if (difference.empty()) {
      report_closed_port(peer, ring_of(peer) != nullptr && ring_of(here) != nullptr, conf, report);
      return false;
    }
    report.error({Code::corosync_ring_differs}, Area::corosync, "", difference, resync_command(outsider, member));
    return true;
  }
  const bool is_blank = peer.facts && peer.facts->cluster.empty();
  std::string fix = (is_blank ? "duet cluster node replace " : "duet cluster start ") + name;
  if (!peer.facts && (peer.facts.error().code == Errc::not_permitted || peer.facts.error().code == Errc::not_found)) {
    fix += formatted("; if it is a new machine: duet cluster node replace {} --token=CODE", name);
  }
  if (!peer.facts) {
    report.warning({Code::node_offline}, Area::corosync, "",
                   name + " is not in corosync's membership, and cannot be asked why", "once it answers: " + fix);
    return false;
  }
  report.warning(
      {Code::node_offline}, Area::corosync, "",
      formatted("the cluster is not running on {}{}", name, is_blank ? ": it has no corosync.conf of a cluster" : ""),
      fix);
  return is_blank;
}

}  // namespace

bool check_membership(const Facts& facts, Report& report) {
  const setup::ConfEntry conf = setup::read_conf(facts.corosync_conf).value_or(setup::ConfEntry{});
  const std::vector<Machine>& both = facts.machines;
  if (both.size() == 2 &&
      (report_foreign_ring(both[0], both[1], conf, report) || report_foreign_ring(both[1], both[0], conf, report))) {
    return true;
  }
  if (!facts.view) return false;
  const ClusterView& view = *facts.view;
  if (!view.corosync_connected) {
    report.error({Code::corosync_disconnected}, Area::corosync, view.node_name, "duetd has no connection to corosync",
                 "journalctl -u corosync");
    return false;
  }
  bool explained = false;
  for (const Node& node : view.effective.nodes) {
    const auto state = view.state.nodes.find(node.id);
    if (node.id == view.self || (state != view.state.nodes.end() && state->second.in_corosync)) {
      report.passed(Area::corosync, "", formatted("{} is reachable through corosync", node.name));
    } else {
      explained = explain_absence(facts, node.name, conf, report);
    }
  }
  return explained;
}

}  // namespace duet::doctor
