// SPDX-License-Identifier: Apache-2.0
// See cluster_view.hpp.
#include "core/node/cluster_view.hpp"

#include "core/message/ipc_compat.hpp"
#include "core/model/reports/finding_codes.hpp"

namespace duet::node {

namespace {

std::vector<Finding> warnings_of(const Parts& parts, const ClusterView& view) {
  const LocalConfig& config = parts.services.config;
  const std::string& here = view.node_name;
  std::vector<Finding> all;
  const auto add = [&](Code code, const std::string& node, const std::string& text) {
    if (!text.empty()) all.push_back({.code = code, .node = node, .text = vouched(text)});
  };
  const auto add_all = [&](std::vector<Finding> more) {
    for (Finding& one : more) one.text = vouched(one.text);
    all.append_range(more);
  };
  if (!parts.services.view.transport().encrypted && view.unsafe.empty()) {
    add(Code::corosync_unencrypted, "",
        "corosync's messages are neither encrypted nor authenticated (require-encryption=false): anyone on its network "
        "can control this cluster");
  }
  for (const auto& [node, block] : parts.base.filter.blocked())
    add(Code::node_blocked, view.effective.node_name(node), block.text);
  add(Code::messages_stalled, here, parts.base.heartbeat.stall_warning());
  if (!config.is_usable())
    add(Code::store_corrupt, here, "the configuration of this node is not usable: " + config.damage());
  add(Code::commit_not_stored, here, parts.config.commits.warning().value_or(""));
  add_all(parts.config.resources.warnings());
  add_all(parts.resources.flaps.warnings());
  add_all(parts.fencing.refuted.warnings());
  for (const std::string& risk : parts.fencing.dlm.warnings()) add(Code::dlm_at_risk, "", risk);
  add(Code::lone_start_blocked, here, parts.members.lone_start.warning());
  add(Code::config_forked, "", view.state.fork.value_or(""));
  if (const auto other = config.peer(); other && config.fencing_is_cancelled(*other)) {
    const std::string name = view.effective.node_name(*other);
    add(Code::fencing_cancelled, name, cancelled_fencing_warning(name));
  }
  if (!view.overrides.empty() && !config.gave_up_branch()) add(Code::emergency_override, here, overrides_warning(view));
  if (!parts.services.step.knows_boot()) {
    add(Code::executor_disconnected, here, "duet-execd has not connected yet: no resource can be managed");
  }
  for (const Sentence& problem : parts.base.heartbeat.alert_problems())
    all.push_back({.code = Code::alert_failing, .text = problem});
  return all;
}

std::vector<std::string> unequal_files_in(const ClusterState& state) {
  std::vector<std::string> names;
  if (state.nodes.size() != 2) return names;
  const auto& first = state.nodes.begin()->second.fitness.readiness;
  const auto& second = state.nodes.rbegin()->second.fitness.readiness;
  if (!first || !second) return names;
  for (const FileDigest& file : differing_files(*first, *second)) {
    if (!file.name.empty()) names.push_back(file.name);
  }
  return names;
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
  if (const auto joined = parts.base.heartbeat.peer_joined_at())
    view.peer_joined_unix_ms = std::max<std::int64_t>(wall.unix_ms - (now - *joined) / 1ms, 0);
  view.longest_heartbeat_gap_ms = parts.base.heartbeat.peer_gaps().longest / 1ms;
  view.heartbeats_heard_ms = parts.base.heartbeat.peer_gaps().sum / 1ms;
  view.committed = services.config.entry();
  view.state = services.state;
  parts.config.attributes.add_unpublished(view.state);
  // No tick carries it in solo or without corosync.
  if (view.state.nodes.contains(view.self)) view.state.nodes[view.self].fitness = parts.base.heartbeat.fitness();
  view.effective = services.config.effective();
  view.overrides = services.config.overrides();
  if (auto progress = services.fencer.progress(now); progress) view.fencing.push_back(std::move(*progress));
  for (FencingProgress& one : view.fencing) one.last_error = parts.fencing.hosts.explain_order(one.last_error);
  view.hosts = parts.fencing.hosts.all();
  view.devices = parts.fencing.devices.health(now);
  view.stops = parts.resources.operations.stops_under_way(now);
  view.retries = parts.resources.start_retries.times(now);
  view.outages = parts.resources.incidents.unrecorded(now);
  view.job = services.events.running_job(now);
  view.unequal_files = unequal_files_in(view.state);
  view.delay = parts.base.delay.status();
  view.own_turn = parts.members.host_turn.state();
  view.peer_turn = parts.base.heartbeat.peer_turn().state;
  view.unsafe = parts.base.transport.findings();
  view.warnings = warnings_of(parts, view);
  return view;
}

}  // namespace duet::node
