// SPDX-License-Identifier: Apache-2.0
// See cluster_view.hpp.
#include "core/node/cluster_view.hpp"

#include "core/message/ipc_compat.hpp"

namespace duet::node {

namespace {

std::vector<std::string> warnings_of(const Parts& parts, const ClusterView& view) {
  const LocalConfig& config = parts.services.config;
  std::vector<std::string> all;
  if (!parts.services.view.transport().encrypted && view.unsafe.empty()) {
    all.emplace_back(
        "corosync's messages are neither encrypted nor authenticated (require-encryption=false): anyone on its network "
        "can control this cluster");
  }
  for (const auto& [node, block] : parts.base.filter.blocked()) all.push_back(block.text);
  if (const std::string& stall = parts.base.heartbeat.stall_warning(); !stall.empty()) all.push_back(stall);
  if (!config.is_usable()) all.push_back("the configuration of this node is not usable: " + config.damage());
  if (auto warning = parts.config.commits.warning()) all.push_back(std::move(*warning));
  for (std::string& orphan : parts.config.resources.warnings()) all.push_back(std::move(orphan));
  for (std::string& role : parts.resources.flaps.warnings()) all.push_back(std::move(role));
  for (std::string& device : parts.fencing.refuted.warnings()) all.push_back(std::move(device));
  for (std::string& risk : parts.fencing.dlm.warnings()) all.push_back(std::move(risk));
  if (const std::string& lone = parts.members.lone_start.warning(); !lone.empty()) all.push_back(lone);
  if (view.state.fork) all.push_back(*view.state.fork);
  if (const auto other = config.peer(); other && config.fencing_is_cancelled(*other)) {
    all.push_back(cancelled_fencing_warning(view.effective.node_name(*other)));
  }
  if (!view.overrides.empty() && !config.gave_up_branch()) all.push_back(overrides_warning(view));
  if (!parts.services.step.knows_boot()) {
    all.emplace_back("duet-execd has not connected yet: no resource can be managed");
  }
  for (std::string& problem : parts.base.heartbeat.alert_problems()) all.push_back(std::move(problem));
  return all;
}

}  // namespace

ClusterView cluster_view(const Parts& parts, Instant now, WallTime wall) {
  const Services& services = parts.services;
  ClusterView view;
  view.generation = services.step.generation();
  view.self = services.step.identity().id;
  view.node_name = services.step.identity().name;
  view.version = services.step.identity().version;
  view.own_minor = services.step.identity().minor;
  if (const auto other = services.config.peer(); other && services.view.in_group(*other)) {
    view.peer_minor = services.peer.stream_minor_of(*other);
  }
  view.corosync_connected = services.view.is_open();
  view.executor_connected = services.executor.is_connected();
  view.quorate = services.view.is_quorate();
  view.waiting_for_all = services.view.waits_for_all();
  view.now_unix_ms = wall.unix_ms;
  view.committed = services.config.entry();
  view.state = services.state;
  parts.config.attributes.add_unpublished(view.state);
  // No tick carries it in solo, without corosync, or beside an older version.
  if (view.state.nodes.contains(view.self)) view.state.nodes[view.self].fitness = parts.base.heartbeat.fitness();
  view.effective = services.config.effective();
  view.overrides = services.config.overrides();
  if (auto progress = services.fencer.progress(now); progress) view.fencing.push_back(std::move(*progress));
  view.devices = parts.fencing.devices.health(now);
  view.stops = parts.resources.operations.stops_under_way(now);
  view.unsafe = parts.base.transport.findings();
  view.warnings = warnings_of(parts, view);
  return view;
}

}  // namespace duet::node
