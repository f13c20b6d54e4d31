// SPDX-License-Identifier: Apache-2.0
// Names, labels and types of the ha_cluster_ families are those of ha_cluster_exporter, even where they break
// Prometheus's conventions, because existing dashboards and rules rely on them.
#include "daemon/webd/metrics.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <functional>
#include <initializer_list>
#include <iterator>
#include <limits>
#include <map>
#include <utility>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/options/options.hpp"
#include "daemon/webd/built_in.hpp"
#include "platform/clock/clock.hpp"
#include "status/status_lines.hpp"

namespace duet::web {
namespace {

using Labels = std::initializer_list<std::pair<std::string_view, std::string_view>>;
using Flag = std::pair<std::string_view, bool>;

class Exposition {
 public:
  /// Begins a family, to which the following samples belong.
  void family(std::string_view name, std::string_view help, std::string_view type = "gauge") {
    name_ = name;
    text_ += formatted("# HELP {0} {1}\n# TYPE {0} {2}\n", name, help, type);
  }
  template <class Number>
  void sample(Labels labels, Number value, std::string_view suffix = "") {
    write(labels, static_cast<double>(value), suffix);
  }
  template <class Number>
  void gauge(std::string_view name, std::string_view help, Number value) {
    family(name, help);
    sample({}, value);
  }
  [[nodiscard]] std::string take() { return std::move(text_); }

 private:
  void write(Labels labels, double value, std::string_view suffix) {
    text_.append(name_).append(suffix);
    char separator = '{';
    for (const auto& [label, content] : labels) {
      text_.append(1, std::exchange(separator, ',')).append(label).append("=\"");
      // Escape the value: one non-UTF-8 byte makes Prometheus discard the scrape, and operators read it on terminals.
      if (printable_length(content, "\t\n") == content.size()) {
        quote(content);
      } else {
        quote(escape_reversibly(content));
      }
      text_ += '"';
    }
    if (labels.size() > 0) text_ += '}';
    if (std::isinf(value)) {
      text_ += value > 0 ? " +Inf\n" : " -Inf\n";
    } else {
      std::array<char, 330> digits{};  // any double; std::format would write 100000 as 1e+05
      char* const end = std::to_chars(digits.begin(), digits.end(), value, std::chars_format::fixed).ptr;
      text_.append(" ").append(digits.data(), end).append("\n");
    }
  }
  void quote(std::string_view content) {
    for (const char c : content) {
      if (c == '\\' || c == '"' || c == '\n') text_ += '\\';
      text_ += c == '\n' ? 'n' : c;
    }
  }

  std::string text_;
  std::string_view name_;
};

double in_seconds(std::int64_t ms) {
  return static_cast<double>(ms) / 1000;
}

double with_infinity(std::int32_t score) {
  return std::abs(score) >= Score::infinite ? score * std::numeric_limits<double>::infinity() : score;
}

void node_metrics(const Snapshot& snapshot, Exposition& out) {
  out.family("ha_cluster_pacemaker_nodes", "1 if the node is in this status.");
  for (const NodeStatus& node : snapshot.model.nodes) {
    for (const auto& [status, set] :
         {Flag{"dc", node.dc}, Flag{"expected_up", node.online || node.unclean}, Flag{"maintenance", node.maintenance},
          Flag{"online", node.online}, Flag{"pending", node.pending}, Flag{"shutdown", node.leaving},
          Flag{"standby", node.standby}, Flag{"standby_onfail", false}, Flag{"unclean", node.unclean}}) {
      out.sample({{"node", node.name}, {"status", status}, {"type", "member"}}, set);
    }
  }
  out.family("ha_cluster_pacemaker_node_attributes", "The attributes of each node; always 1.");
  for (const NodeStatus& node : snapshot.model.nodes) {
    for (const auto& [name, value] : node.attributes) {
      out.sample({{"name", name}, {"node", node.name}, {"value", value}}, 1);
    }
  }
}

void item_samples(const ItemStatus& item, const GroupStatus& group, const std::string& node, Exposition& out) {
  const std::string role = ascii_lower(cli::pacemaker_role(item));
  const bool ignored = item.has(ItemFlag::failure_ignored);
  for (const auto& [status, set] :
       {Flag{"active", cli::is_active_for_pacemaker(item)}, Flag{"blocked", item.blocked}, Flag{"failed", item.failed},
        Flag{"failure_ignored", ignored}, Flag{"orphaned", false}}) {
    out.sample({{"agent", item.agent},
                {"clone", group.clone},
                {"group", group.id},
                {"managed", item.managed ? "true" : "false"},
                {"node", node},
                {"resource", item.id},
                {"role", role},
                {"status", status}},
               set);
  }
}

void resource_metrics(const Snapshot& snapshot, Exposition& out) {
  out.family("ha_cluster_pacemaker_resources", "1 if the resource is in this status.");
  for (const GroupStatus& group : snapshot.model.resources) {
    for (const ItemStatus& item : group.items) {
      if (item.nodes.empty()) item_samples(item, group, group.instance_node, out);
      for (const std::string& node : item.nodes) item_samples(item, group, node, out);
    }
  }
  const ClusterConfig& config = snapshot.view.effective;
  out.family("ha_cluster_pacemaker_fail_count", "Failures of the resource on the node.");
  for (const Primitive& primitive : config.primitives) {
    for (const Node& node : config.nodes) {
      const ResourceOnNode* on = snapshot.view.state.find(primitive.id, node.id);
      out.sample({{"node", node.name}, {"resource", primitive.id}},
                 on == nullptr ? 0 : with_infinity(on->fail_count()));
    }
  }
  out.family("ha_cluster_pacemaker_migration_threshold", "Failures after which the resource leaves the node.");
  for (const Primitive& primitive : config.primitives) {
    const auto threshold = resource_options(config, primitive).migration_threshold;
    for (const Node& node : config.nodes) out.sample({{"node", node.name}, {"resource", primitive.id}}, threshold);
  }
}

void pacemaker_metrics(const Snapshot& snapshot, Exposition& out) {
  const StatusModel& model = snapshot.model;
  node_metrics(snapshot, out);
  resource_metrics(snapshot, out);
  out.gauge("ha_cluster_pacemaker_stonith_enabled", "1 if fencing is enabled.", model.stonith_enabled);
  out.gauge("ha_cluster_pacemaker_maintenance_mode_enabled", "1 if the whole cluster is in maintenance.",
            model.maintenance_mode);
  out.family("ha_cluster_pacemaker_config_last_change", "Unix time of the last configuration change.", "counter");
  out.sample({}, model.changed_unix_ms / 1000);
  out.family("ha_cluster_pacemaker_location_constraints", "The score of each location constraint.");
  for (const LocationConstraint& location : snapshot.view.effective.locations) {
    out.sample({{"constraint", location.id},
                {"node", snapshot.view.effective.node_name(location.node)},
                {"resource", location.resource},
                {"role", ""}},
               with_infinity(location.score.value()));
  }
}

void corosync_metrics(const Snapshot& snapshot, Exposition& out) {
  const ClusterView& view = snapshot.view;
  out.gauge("ha_cluster_corosync_quorate", "1 if this node has quorum.", view.quorate);
  out.family("ha_cluster_corosync_rings", "1 if the link reaches the other node.");
  for (const Link& link : snapshot.links) {
    out.sample({{"address", link.own_address},
                {"node_id", std::to_string(view.self.get())},
                {"number", std::to_string(link.number)},
                {"ring_id", ""}},
               link.up);
  }
  out.gauge("ha_cluster_corosync_ring_errors", "Links that do not reach the other node.",
            std::count_if(snapshot.links.begin(), snapshot.links.end(), [](const Link& link) { return !link.up; }));
  out.family("ha_cluster_corosync_member_votes", "The votes of each member.");
  std::size_t votes = 0;
  for (const Node& node : view.effective.nodes) {
    if (!in_corosync(view, node.id)) continue;
    ++votes;
    out.sample({{"local", node.id == view.self ? "true" : "false"},
                {"node", node.name},
                {"node_id", std::to_string(node.id.get())}},
               1);
  }
  if (snapshot.quorum_device) return;  // duetd does not report the quorum device's vote
  out.family("ha_cluster_corosync_quorum_votes", "The votes that are expected, present and needed.");
  out.sample({{"type", "expected_votes"}}, view.effective.nodes.size());
  out.sample({{"type", "highest_expected"}}, view.effective.nodes.size());
  out.sample({{"type", "quorum"}}, 1);
  out.sample({{"type", "total_votes"}}, votes);
}

void exporter_metrics(const Snapshot* snapshot, Exposition& out) {
  // Without corosync the view holds only the stored configuration; its nodes and resources would all look stopped.
  const bool known = snapshot != nullptr && snapshot->view.corosync_connected;
  const Instant began = boot_now();
  if (known) pacemaker_metrics(*snapshot, out);
  const Instant between = boot_now();
  if (known) corosync_metrics(*snapshot, out);
  out.family("ha_cluster_scrape_duration_seconds", "The time that the collector took.");
  out.sample({{"collector", "corosync"}}, std::chrono::duration<double>{boot_now() - between}.count());
  out.sample({{"collector", "pacemaker"}}, std::chrono::duration<double>{between - began}.count());
  out.family("ha_cluster_scrape_success", "1 if the collector has data.");
  for (const char* collector : {"corosync", "pacemaker"}) out.sample({{"collector", collector}}, known);
}

void for_each_item(const Snapshot& snapshot, bool devices, const std::function<void(const ItemStatus&)>& visit) {
  for (const GroupStatus& group : snapshot.model.resources) {
    for (const ItemStatus& item : group.items) {
      if (cli::is_device(item) == devices) visit(item);
    }
  }
}

void fencing_metrics(const Snapshot& snapshot, const Counts& counts, Exposition& out) {
  out.family("duet_fence_device_healthy", "1 if the enabled fence device has passed its last check on each node.");
  for_each_item(snapshot, true, [&](const ItemStatus& item) {
    if (!item.disabled) out.sample({{"device", item.id}}, item.active());
  });
  out.family("duet_fence_check_age_seconds", "Age of the oldest of the nodes' proofs that the fence device works.");
  for_each_item(snapshot, true, [&](const ItemStatus& item) {
    if (item.proven_ms) out.sample({{"device", item.id}}, in_seconds(*item.proven_ms));
  });
  out.family("duet_fence_actions_total", "Fencings by their result, since duet-webd started.", "counter");
  for (const Node& node : snapshot.view.effective.nodes) {
    for (const FenceOutcome outcome : {FenceOutcome::succeeded, FenceOutcome::failed, FenceOutcome::cancelled}) {
      const auto found = counts.fencings.find({node.id, outcome});
      out.sample({{"result", to_string(outcome)}, {"target", node.name}},
                 found == counts.fencings.end() ? 0 : found->second);
    }
  }
}

void readiness_metrics(const Snapshot& snapshot, Exposition& out) {
  const auto& nodes = snapshot.model.nodes;
  const auto examines = [](const NodeStatus& node) { return node.fitness.readiness.has_value(); };
  if (std::ranges::none_of(nodes, examines)) return;
  out.family("duet_node_readiness_faults", "What the node has found that would keep it from running a resource.");
  for (const NodeStatus& node : nodes) {
    if (examines(node)) out.sample({{"node", node.name}}, node.fitness.readiness->faults.size());
  }
}

void sbd_metrics(const Snapshot& snapshot, Exposition& out) {
  const auto& nodes = snapshot.model.nodes;
  if (std::ranges::none_of(nodes, [](const NodeStatus& node) { return node.fitness.sbd.has_value(); })) return;
  out.family("duet_sbd_disk_healthy", "1 if sbd on the node reads the disk.");
  for (const NodeStatus& node : nodes) {
    if (!node.fitness.sbd) continue;
    for (const SbdDisk& disk : node.fitness.sbd->disks)
      out.sample({{"device", disk.path}, {"node", node.name}}, disk.fault.empty());
  }
  const SbdReport own = snapshot.view.state.node(snapshot.view.self).fitness.sbd.value_or(SbdReport{});
  out.family("ha_cluster_sbd_devices", "The disks of sbd on this node; always 1.");
  for (const SbdDisk& disk : own.disks) {
    out.sample({{"device", disk.path}, {"status", disk.fault.empty() ? "healthy" : "unhealthy"}}, 1);
  }
  out.family("ha_cluster_sbd_timeouts", "The timeouts in the header of each disk, in seconds.");
  for (const SbdDisk& disk : own.disks) {
    if (disk.uuid.empty()) continue;
    out.sample({{"device", disk.path}, {"type", "msgwait"}}, disk.msgwait_s);
    out.sample({{"device", disk.path}, {"type", "watchdog"}}, disk.watchdog_s);
  }
}

void state_metrics(const Snapshot& snapshot, Exposition& out) {
  out.family("duet_cluster_info", "The names of the cluster and of this node; always 1.");
  out.sample({{"cluster_name", snapshot.model.cluster}, {"node", snapshot.model.from}}, 1);
  out.gauge("duet_config_commit", "The number of the last configuration change.", snapshot.model.commit.index);
  if (snapshot.view.longest_heartbeat_gap_ms > 0) {
    out.gauge("duet_longest_heartbeat_gap_seconds",
              "The longest time between two heartbeats of the peer, since duetd started.",
              in_seconds(snapshot.view.longest_heartbeat_gap_ms));
  }
  if (!snapshot.view.state.joined().empty()) {
    out.family("duet_resource_down", "1 if the resource should run and does not.");
    std::map<std::string_view, std::pair<bool, bool>> resources;  // {any instance should run, any instance runs}
    for_each_item(snapshot, false, [&](const ItemStatus& item) {
      resources[item.id].first |= item.should_run;
      resources[item.id].second |= item.active();
    });
    for (const auto& [id, seen] : resources) out.sample({{"resource", id}}, seen.first && !seen.second);
  }
  const auto last = std::ranges::find_if(snapshot.incidents, is_counted_failover);
  if (last == snapshot.incidents.end()) return;
  out.gauge("duet_last_failover_timestamp_seconds", "Unix time at which the last failover began.",
            in_seconds(last->began_ms));
  if (!last->restored_ms() || last->began_unseen()) return;
  out.gauge("duet_last_failover_duration_seconds",
            "From the fault until all services served again, in the last failover.", in_seconds(*last->restored_ms()));
}

void failover_metrics(const Counts& counts, Exposition& out) {
  // Each cause starts at 0, or increase() would miss its first failover.
  out.family("duet_failover_total", "Failovers by their cause, since duet-webd started.", "counter");
  for (const CauseKind cause :
       {CauseKind::lost, CauseKind::notice, CauseKind::silent, CauseKind::stop_failed, CauseKind::resource_rule,
        CauseKind::startup, CauseKind::administrator, CauseKind::dlm}) {
    const auto found = counts.failovers.find(cause);
    out.sample({{"cause", to_string(cause)}}, found == counts.failovers.end() ? 0 : found->second);
  }
  out.family("duet_failover_duration_seconds",
             "From the fault until all services served again, since duet-webd started.", "histogram");
  for (std::size_t i = 0; i < failover_buckets.size(); ++i) {
    out.sample({{"le", formatted("{}", in_seconds(failover_buckets.at(i)))}}, counts.within.at(i), "_bucket");
  }
  out.sample({{"le", "+Inf"}}, counts.restored, "_bucket");
  out.sample({}, in_seconds(counts.restored_ms), "_sum");
  out.sample({}, counts.restored, "_count");
}

}  // namespace

std::string metrics_text(const Snapshot* snapshot, const Counts& counts) {
  Exposition out;
  exporter_metrics(snapshot, out);
  out.family("duet_build_info", "The version of duet-webd; always 1.");
  out.sample({{"version", program_version}}, 1);
  out.gauge("duet_up", "1 if duetd answers on this node and has a configuration.", snapshot != nullptr);
  out.family("duet_health", "1 for the state that 'duet status' shows as Health.");
  const Health health = snapshot != nullptr ? snapshot->model.health : Health::unknown;
  for (const Health state : {Health::ok, Health::warning, Health::down, Health::unknown}) {
    out.sample({{"state", ascii_lower(to_string(state))}}, state == health);
  }
  if (snapshot != nullptr) {
    state_metrics(*snapshot, out);
    fencing_metrics(*snapshot, counts, out);
    sbd_metrics(*snapshot, out);
    readiness_metrics(*snapshot, out);
  }
  failover_metrics(counts, out);
  return out.take();
}

}  // namespace duet::web
