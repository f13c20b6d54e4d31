// SPDX-License-Identifier: Apache-2.0
// corosync, fencing and the configuration, as duetd sees them.

#include <algorithm>

#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/doctor/doctor.hpp"
#include "core/doctor/membership.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/power_state.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/config/virt_agent.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/setup/corosync_conf.hpp"
#include "core/setup/corosync_format.hpp"
#include "core/setup/detection.hpp"
#include "core/xvm/request.hpp"

namespace duet::doctor {

namespace {

void add(const std::vector<Finding>& findings, Area area, const std::string& good, Report& report) {
  if (findings.empty()) report.passed(area, "", good);
  for (Finding finding : findings) {
    if (finding.code == Code::no_fence_device) finding.fix = "duet stonith create --help";
    if (!report.has(finding)) report.add(area, std::move(finding));
  }
}

/// One word of `facts` that must be the same on both machines. Empty: not told.
template <class Get>
bool differs(const Facts& facts, Get get) {
  std::string seen;
  for (const Machine& machine : facts.machines) {
    const std::string value = machine.facts ? get(*machine.facts) : "";
    if (value.empty()) continue;
    if (!seen.empty() && seen != value) return true;
    seen = value;
  }
  return false;
}

void check_fitness(const ClusterView& view, Report& report) {
  for (const auto& [id, node] : view.state.nodes) {
    if (id != view.self && node.membership == Membership::absent) continue;
    const std::string name = view.effective.node_name(id);
    for (const Impairment& one : node.fitness.impairments) {
      const bool fencing =
          one.ability == Ability::fence || one.ability == Ability::unfence || one.ability == Ability::use_sbd;
      const Area area = fencing ? Area::fence : Area::system;
      const std::string fix = formatted("on {}: {}", name, diagnosis_of(one));
      report.add(area, {Code::node_impaired, one.imminent ? Severity::warning : Severity::error,
                        std::string{to_string(one.ability)}, name, impairment_text(name, one), fix});
    }
  }
}

/// Each node has run corosync's own test.
void check_corosync_start(const Facts& facts, Report& report) {
  for (const Machine& machine : facts.machines) {
    if (!machine.facts || !machine.facts->examined || machine.facts->cluster.empty()) continue;
    for (const UnitFact& unit : machine.facts->examined->units) {
      if (unit.name != "corosync.service" || unit.complaint.empty()) continue;
      report.error({Code::corosync_conf_invalid}, Area::corosync, machine.name,
                   "corosync would not start: " + unit.complaint,
                   "correct that before the node restarts; corosync -t tests it");
    }
  }
}

void check_names_in_conf(const setup::ConfEntry& conf, Report& report) {
  bool good = true;
  visit(conf, [&](std::string_view path, const setup::ConfEntry& entry) {
    // corosync's test accepts that in a text, such as the name of the quorum provider.
    if (entry.value.find(" #") != std::string::npos || entry.value.find("\t#") != std::string::npos) {
      report.warning(
          {Code::corosync_conf_invalid, std::string{path}}, Area::corosync, "",
          formatted("corosync.conf line {}: corosync takes the comment as part of the value of '{}'", entry.line, path),
          "put the comment on a line of its own");
    }
    const std::string_view section = path.substr(0, path.size() - std::min(path.size(), entry.name.size() + 1));
    if (entry.kind != setup::ConfEntry::Kind::option || setup::is_known_option(section, entry.name)) return;
    good = false;
    report.warning({Code::corosync_unknown_option, std::string{path}}, Area::corosync, "",
                   formatted("corosync.conf line {}: corosync has no option '{}' and ignores it", entry.line, path),
                   setup::similar_option(section, entry.name));
  });
  if (good) report.passed(Area::corosync, "", "corosync knows every option in corosync.conf");
}

/// No warning: a pair with corosync's default is as safe as before, and its monitoring must not start to complain.
void suggest_consensus(const setup::ConfEntry& conf, Report& report) {
  const std::uint32_t now = setup::effective_consensus(conf);
  const std::uint32_t enough = setup::pair_consensus(conf);
  if (const std::uint32_t shortest = setup::shortest_consensus(conf);
      setup::link_mode_is_pending(conf) && shortest < enough) {
    report.hint({Code::corosync_slow_consensus}, Area::corosync,
                "link_mode=active allows a shorter consensus, but only after a restart of corosync",
                formatted("restart the cluster on each node, which moves its services, then: duet cluster config "
                          "update totem consensus={}",
                          shortest));
    return;
  }
  // A quorum device has timeouts of its own that count on the default.
  if (now <= 2 * enough || setup::find_option(conf, "quorum.device.model") != nullptr) return;
  report.hint(
      {Code::corosync_slow_consensus}, Area::corosync,
      formatted("corosync's consensus timeout of {} ms delays a failover; two nodes need only {} ms", now, enough),
      formatted("duet cluster config update totem consensus={}", enough));
}

/// A heartbeat is late only by the part of a stall that follows its due time, so the margin to the fast token is wide.
void report_heartbeat_gap(const ClusterView& view, Report& report) {
  constexpr Duration harmless_delay = 300ms;
  if (view.longest_heartbeat_gap_ms == 0) return;
  const std::chrono::milliseconds gap{view.longest_heartbeat_gap_ms};
  const char* verdict = "none was too long for token=fast";
  if (view.heartbeats_heard_ms < std::chrono::days{1} / 1ms) verdict = "watch for a day before you choose token=fast";
  if (gap > limits::tick_interval + harmless_delay) verdict = "with token=fast, such a stall can have a node fenced";
  report.passed(Area::corosync, view.node_name,
                formatted("the longest gap between the peer's heartbeats was {:.2f}s in {}, and {} is normal: {}",
                          std::chrono::duration<double>{gap}.count(), age_text(view.heartbeats_heard_ms),
                          format_duration(limits::tick_interval), verdict));
}

void check_corosync_conf(const Facts& facts, bool absence_explained, Report& report) {
  if (!differs(facts, [](const NodeFacts& node) { return node.corosync_conf_sha256; })) {
    report.passed(Area::corosync, "", "corosync.conf is the same on all nodes that answer");
  } else if (!absence_explained) {
    report.error({Code::corosync_conf_differs}, Area::corosync, "", "corosync.conf differs between the nodes",
                 "duet cluster sync");
  }
  const auto conf = setup::read_conf(facts.corosync_conf);
  if (!conf)
    return report.error({Code::corosync_conf_invalid}, Area::corosync, "", conf.error().what + ": " + conf.error().why);
  if (const auto usable = setup::check_conf_format(*conf); !usable && facts.has_corosync_conf) {
    return report.error({Code::corosync_conf_invalid}, Area::corosync, "",
                        usable.error().what + ": " + usable.error().why, usable.error().fix);
  }
  if (setup::cluster_of(*conf).empty()) {
    return report.warning({Code::not_in_cluster}, Area::corosync, "", "this machine is not in a cluster",
                          setup::init_advice);
  }
  check_corosync_start(facts, report);
  check_names_in_conf(*conf, report);
  suggest_consensus(*conf, report);
  for (const auto& misfit : setup::timeout_misfits(*conf))
    report.warning({Code::corosync_timeouts}, Area::corosync, "", misfit.text, misfit.fix);
  const std::string* two_node = setup::find_option(*conf, "quorum.two_node");
  if (const std::string* model = setup::find_option(*conf, "quorum.device.model");
      model != nullptr && !model->empty()) {
    // duetd warns while the device does not vote.
    report.passed(Area::corosync, "", "a quorum device is configured in place of two_node");
  } else if (two_node == nullptr || *two_node != "1") {
    report.error({Code::corosync_no_two_node}, Area::corosync, "",
                 "two_node is not set: a single remaining node has no quorum and runs no resources",
                 "set two_node: 1 in the quorum section of corosync.conf, then: duet cluster sync");
  } else {
    report.passed(Area::corosync, "", "a single remaining node keeps quorum");
  }
}

/// A warning only where Duet acts on the answer: for most of these machines there is no better agent.
void check_power_states(const ClusterConfig& config, Report& report) {
  const bool vouched = trusts_every_off(config);
  for (const FenceDevice& device : config.devices) {
    if (!device_enabled(device) || is_heuristic(device)) continue;
    const OffTrust trust = known_off_trust(device);
    if (const std::string source = source_of_false_off(device); !source.empty()) {
      const std::string text = formatted("{}: {} can report a running or paused machine as off", device.id, source);
      if (vouched) {
        report.warning({Code::fence_off_inexact, device.id}, Area::fence, "",
                       text + ", so with power-state-check=true a short pause can run a service on both nodes",
                       "duet property unset power-state-check");
      } else {
        report.hint({Code::fence_off_inexact, device.id}, Area::fence,
                    text + ", and its fencing then succeeds without effect",
                    "keep corosync's token above the longest pause, or use maintenance-mode during a migration");
      }
    } else if (trust == OffTrust::from_duet_virtd) {
      const std::string text =
          device.id + ": 'off' is exact from duet-virtd, but not from fence_virtd after a migration";
      if (vouched)
        report.hint({Code::fence_off_inexact, device.id}, Area::fence, text,
                    "with fence_virtd: duet property unset power-state-check");
      if (!vouched) report.passed(Area::fence, "", text);
    } else if (trust == OffTrust::after_notice) {
      report.hint({Code::fence_off_inexact, device.id}, Area::fence,
                  device.id + " asks one host, which reports a machine that has migrated away as off",
                  "migrate with --undefinesource and update the device, or use fence_xvm");
    } else if (trust == OffTrust::none && !vouched) {
      report.passed(
          Area::fence, "",
          formatted("{}: 'off' from {} is not known to be exact, so it shortens no failover", device.id, device.agent));
    }
  }
}

void check_fence_key(const Facts& facts, Report& report) {
  const auto& devices = facts.view->effective.devices;
  const bool used = std::any_of(devices.begin(), devices.end(), [](const FenceDevice& device) {
    return may_reach_duet_virtd(device) &&
           device_parameter(device, "key_file", xvm::default_key_file) == xvm::default_key_file;
  });
  if (!used) return;
  std::string digests;
  for (const Machine& machine : facts.machines) {
    if (!machine.facts || !machine.facts->examined) continue;
    const std::string& digest = machine.facts->examined->fence_key_sha256;
    if (digest.empty()) {
      report.error({Code::fence_key_missing}, Area::fence, machine.name,
                   "there is no usable /etc/cluster/fence_xvm.key", "on the other node: duet stonith key distribute");
    } else {
      digests += formatted("{}{} {:.8}…", digests.empty() ? "" : ", ", machine.name, digest);
    }
  }
  if (differs(facts, [](const NodeFacts& node) { return node.examined ? node.examined->fence_key_sha256 : ""; })) {
    report.error({Code::fence_key_differs}, Area::fence, "",
                 formatted("key differs: {} (SHA-256 of /etc/cluster/fence_xvm.key)", digests),
                 "on the node with the correct key: duet stonith key distribute");
  } else if (!digests.empty()) {
    report.passed(Area::fence, "", "the nodes have the same fence key");
  }
}

}  // namespace

void check_cluster(const Facts& facts, Report& report) {
  const bool absence_explained = check_membership(facts, report);
  check_corosync_conf(facts, absence_explained, report);
  if (!facts.view) {
    const auto conf = setup::read_conf(facts.corosync_conf);
    if (conf && setup::cluster_of(*conf).empty()) return;  // said already, and nothing here could be started
    report.warning({Code::duetd_not_running}, Area::corosync, "",
                   "duetd is not running here or has no configuration: resources, fencing and quorum are not checked",
                   "duet cluster start");
    return;
  }
  const ClusterView& view = *facts.view;
  check_fitness(view, report);
  report_heartbeat_gap(view, report);
  add(view.unsafe, Area::corosync, "corosync traffic is encrypted", report);
  for (Finding warning : view.warnings) {
    if (warning.node.empty()) warning.node = view.node_name;
    const Area area = warning.code == Code::node_cut_off ? Area::corosync : Area::system;
    report.add(area, std::move(warning));
  }
  add(fencing_findings(view.effective, view.state), Area::fence,
      is_stateless_pair(view.effective) ? "all services are stateless, so no fence device is needed"
                                        : "every node is covered by a fence device",
      report);
  check_fence_key(facts, report);
  check_power_states(view.effective, report);
  add(validate(view.effective), Area::config, "the configuration is valid", report);
}

}  // namespace duet::doctor
