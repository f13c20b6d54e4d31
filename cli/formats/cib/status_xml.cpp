// SPDX-License-Identifier: Apache-2.0
// See status_xml.hpp. Names, order and forms as in Pacemaker's schema of its tools' results.
#include "cli/formats/cib/status_xml.hpp"

#include <algorithm>
#include <utility>

#include "cli/formats/cib/xml_writer.hpp"
#include "core/agentapi/ocf_agent.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/health/clones.hpp"
#include "core/model/options/node_health.hpp"
#include "core/model/options/options.hpp"
#include "core/model/reports/outcome_text.hpp"
#include "core/model/text.hpp"
#include "status/status_lines.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

/// Of Pacemaker 2.1.5.
constexpr std::string_view format_version = "2.25";

std::string yes(bool value) {
  return value ? "true" : "false";
}

std::string id_of(const StatusModel& model, const std::string& node) {
  for (const auto& item : model.nodes) {
    if (item.name == node) return std::to_string(item.id.get());
  }
  return {};
}

void add_summary(const ClusterView& view, const StatusModel& model, XmlWriter& out) {
  const ClusterOptions options = cluster_options(view.effective);
  out.open("summary");
  out.leaf("stack", {{"type", "corosync"}, {"pacemakerd-state", "running"}});
  if (model.dc) {
    out.leaf("current_dc", {{"present", "true"},
                            {"version", model.dc_version},
                            {"name", *model.dc},
                            {"id", id_of(model, *model.dc)},
                            {"with_quorum", yes(model.quorate)},
                            {"mixed_version", yes(model.mixed_versions)}});
  } else {
    out.leaf("current_dc", {{"present", "false"}});
  }
  out.leaf("last_update", {{"time", classic_time(model.now_unix_ms)}, {"origin", model.from}});
  out.leaf("last_change", {{"time", model.changed_unix_ms == 0 ? "" : classic_time(model.changed_unix_ms)},
                           {"user", model.changed_by},
                           {"client", "duet"},
                           {"origin", model.changed_on}});
  out.leaf("nodes_configured", {{"number", std::to_string(model.nodes.size())}});
  out.leaf("resources_configured", {{"number", std::to_string(model.instances)},
                                    {"disabled", std::to_string(model.disabled)},
                                    {"blocked", std::to_string(model.blocked)}});
  out.leaf("cluster_options",
           {{"stonith-enabled", yes(options.stonith_enabled)},
            {"symmetric-cluster", yes(options.symmetric_cluster)},
            {"no-quorum-policy", std::string{to_string(options.no_quorum_policy)}},
            {"maintenance-mode", yes(options.maintenance_mode)},
            {"stop-all-resources", yes(options.stop_all_resources)},
            {"stonith-timeout-ms", std::to_string(options.stonith_timeout / 1ms)},
            {"priority-fencing-delay-ms", std::to_string(options.priority_fencing_delay.value_or(5s) / 1ms)}});
  out.close();
}

std::string health_colour(const NodeStatus& node) {
  std::string worst = "green";
  for (const auto& [name, value] : node.attributes) {
    const std::string colour = name.starts_with(health_prefix) ? ascii_lower(value) : "";
    if (colour == "red" || (colour == "yellow" && worst == "green")) worst = colour;
  }
  return worst;
}

void add_nodes(const StatusModel& model, XmlWriter& out) {
  out.open("nodes");
  for (const auto& node : model.nodes) {
    std::size_t running = 0;
    for (const auto& group : model.resources) {
      running += static_cast<std::size_t>(std::count_if(group.items.begin(), group.items.end(), [&](const auto& item) {
        return item.active() && std::ranges::contains(item.nodes, node.name);
      }));
    }
    out.leaf("node", {{"name", node.name},
                      {"id", std::to_string(node.id.get())},
                      {"online", yes(node.online)},
                      {"standby", yes(node.standby)},
                      {"standby_onfail", "false"},
                      {"maintenance", yes(node.maintenance)},
                      {"pending", yes(node.pending)},
                      {"unclean", yes(node.unclean)},
                      {"health", health_colour(node)},
                      {"shutdown", yes(node.leaving)},
                      {"expected_up", yes(node.online || node.unclean)},
                      {"is_dc", yes(node.dc)},
                      {"resources_running", std::to_string(running)},
                      {"type", "member"}});
  }
  out.close();
}

void add_item(const StatusModel& model, const ItemStatus& item, XmlWriter& out) {
  const bool under_way = item.role == RunState::starting || item.role == RunState::stopping;
  const bool maintenance = item.has(ItemFlag::maintenance);
  XmlAttributes attributes{{"id", item.id}, {"resource_agent", item.agent}, {"role", pacemaker_role(item)}};
  if (item.disabled) attributes.emplace_back("target_role", "Stopped");
  const XmlAttributes rest{{"active", yes(is_active_for_pacemaker(item))},
                           {"orphaned", "false"},
                           {"blocked", yes(item.blocked)},
                           {"maintenance", yes(maintenance)},
                           {"managed", yes(item.managed)},
                           {"failed", yes(item.failed)},
                           {"failure_ignored", "false"},
                           {"nodes_running_on", std::to_string(item.nodes.size())}};
  attributes.append_range(rest);
  if (under_way) attributes.emplace_back("pending", to_string(item.role));
  if (item.nodes.empty()) {
    out.leaf("resource", attributes);
    return;
  }
  out.open("resource", attributes);
  for (const auto& node : item.nodes) {
    out.leaf("node", {{"name", node}, {"id", id_of(model, node)}, {"cached", "true"}});
  }
  out.close();
}

void add_entry(const StatusModel& model, const GroupStatus& group, const std::string& suffix, XmlWriter& out) {
  if (!group.id.empty()) {
    out.open("group", {{"id", group.id + suffix},
                       {"number_resources", std::to_string(group.items.size())},
                       {"maintenance", "false"},
                       {"managed", yes(!group.unmanaged)},
                       {"disabled", yes(group.disabled)}});
  }
  for (const auto& item : group.items) add_item(model, item, out);
  if (!group.id.empty()) out.close();
}

void add_clone(const StatusModel& model, std::span<const GroupStatus> instances, XmlWriter& out) {
  const GroupStatus& first = instances.front();
  const auto has_failed = [](const GroupStatus& one) { return std::ranges::any_of(one.items, &ItemStatus::failed); };
  out.open("clone", {{"id", first.clone},
                     {"multi_state", yes(first.promotable)},
                     {"unique", "false"},
                     {"maintenance", "false"},
                     {"managed", yes(!first.unmanaged)},
                     {"disabled", yes(first.disabled)},
                     {"failed", yes(std::ranges::any_of(instances, has_failed))},
                     {"failure_ignored", "false"}});
  for (std::size_t i = 0; i < instances.size(); ++i) add_entry(model, instances[i], formatted(":{}", i), out);
  out.close();
}

void add_resources(const StatusModel& model, XmlWriter& out) {
  out.open("resources");
  for (std::size_t at = 0; at < model.resources.size(); at += entries_at(model, at).size()) {
    const GroupStatus& group = model.resources[at];
    group.clone.empty() ? add_entry(model, group, "", out) : add_clone(model, entries_at(model, at), out);
  }
  out.close();
}

void add_attributes(const StatusModel& model, XmlWriter& out) {
  out.open("node_attributes");
  for (const auto& node : model.nodes) {
    out.open("node", {{"name", node.name}});
    for (const auto& [name, value] : node.attributes) out.leaf("attribute", {{"name", name}, {"value", value}});
    out.close();
  }
  out.close();
}

/// Fail counts; single operations are not kept.
void add_history(const ClusterView& view, const StatusModel& model, XmlWriter& out) {
  out.open("node_history");
  for (const auto& node : model.nodes) {
    out.open("node", {{"name", node.name}});
    for (const auto& primitive : view.effective.primitives) {
      const ResourceOnNode* on = view.state.find(primitive.id, node.id);
      if (on == nullptr || !on->probed) continue;
      const auto threshold = resource_options(view.effective, primitive).migration_threshold;
      XmlAttributes attributes{
          {"id", primitive.id}, {"orphan", "false"}, {"migration-threshold", std::to_string(threshold)}};
      if (on->fail_count() > 0) {
        std::int64_t last = 0;
        for (const auto& record : on->failures) last = std::max(last, record.last.unix_ms);
        attributes.emplace_back("fail-count", std::to_string(on->fail_count()));
        attributes.emplace_back("last-failure", classic_time(last));
      }
      out.leaf("resource_history", attributes);
    }
    out.close();
  }
  out.close();
}

void add_failures(const StatusModel& model, XmlWriter& out) {
  if (model.failed_actions.empty()) return;
  out.open("failures");
  for (const auto& action : model.failed_actions) {
    const OpOutcome& outcome = action.outcome;
    const bool done = outcome.status == OpStatus::done;
    const std::int32_t code = done ? outcome.exit_code : 1;
    const std::string interval = std::to_string(action.interval / 1ms);
    out.leaf("failure", {{"op_key", formatted("{}_{}_{}", action.resource, action.action, interval)},
                         {"node", action.node},
                         {"exitstatus", std::string{exit_code_text(code).value_or("error")}},
                         {"exitreason", outcome.reason},
                         {"exitcode", std::to_string(code)},
                         {"call", "0"},
                         {"status", done                                    ? "complete"
                                    : outcome.status == OpStatus::timed_out ? "Timed Out"
                                                                            : "Error"},
                         {"last-rc-change", classic_time(outcome.unix_ms)},
                         {"queued", "0"},
                         {"exec", std::to_string(outcome.took_ms)},
                         {"interval", interval},
                         {"task", action.action}});
  }
  out.close();
}

void add_fencing(const StatusModel& model, XmlWriter& out) {
  out.open("fence_history", {{"status", "0"}});
  const auto add = [&](const FenceLine& line, std::string_view status) {
    XmlAttributes attributes{{"action", std::string{to_string(line.event.action)}},
                             {"target", line.target},
                             {"client", "duetd"},
                             {"origin", line.by}};
    if (status != "pending") attributes.emplace_back("delegate", line.by);
    attributes.emplace_back("status", std::string{status});
    if (!line.event.detail.empty()) attributes.emplace_back("exit-reason", line.event.detail);
    if (status != "pending") attributes.emplace_back("completed", utc_time(line.event.unix_ms));
    out.leaf("fence_event", attributes);
  };
  for (const auto& line : model.pending_fencing) add(line, "pending");
  for (const auto& line : model.fencing_history) {
    if (line.event.outcome == FenceOutcome::pending) continue;
    add(line, line.event.outcome == FenceOutcome::succeeded ? "success" : "failed");
  }
  out.close();
}

void add_bans(const StatusModel& model, XmlWriter& out) {
  if (model.bans.empty()) return;
  out.open("bans");
  for (const auto& ban : model.bans) {
    out.leaf("ban", {{"id", ban.id},
                     {"resource", ban.resource},
                     {"node", ban.node},
                     {"weight", std::to_string(-Score::infinite)},
                     {"promoted-only", yes(ban.promoted_only)},
                     {"master_only", yes(ban.promoted_only)}});
  }
  out.close();
}

}  // namespace

std::string status_xml(const ClusterView& view, const StatusModel& model) {
  XmlWriter out;
  out.open("pacemaker-result", {{"api-version", std::string{format_version}}, {"request", "duet status xml"}});
  add_summary(view, model, out);
  add_nodes(model, out);
  add_resources(model, out);
  add_attributes(model, out);
  add_history(view, model, out);
  add_failures(model, out);
  add_fencing(model, out);
  add_bans(model, out);
  out.leaf("status", {{"code", "0"}, {"message", "OK"}});
  out.close();
  return out.take();
}

}  // namespace duet::cli
