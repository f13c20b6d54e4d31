// SPDX-License-Identifier: Apache-2.0
// Status as JSON: snake_case, enumerations in lower case, times RFC 3339, every key always present.
#include "status/status_json.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "core/base/escape.hpp"
#include "core/base/text.hpp"
#include "core/health/clones.hpp"
#include "core/model/text.hpp"
#include "status/event_json.hpp"
#include "status/json_text.hpp"
#include "status/status_lines.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

using Json = nlohmann::ordered_json;

Json sbd_json(const SbdReport& report) {
  Json disks = Json::array();
  for (const SbdDisk& disk : report.disks) {
    disks.push_back({{"path", escape_line(disk.path, 400)},
                     {"healthy", disk.fault.empty()},
                     {"reason", escape_line(disk.fault, 400)},
                     {"uuid", escape_line(disk.uuid, 400)},
                     {"watchdog_seconds", disk.watchdog_s},
                     {"msgwait_seconds", disk.msgwait_s}});
  }
  return {{"running", report.running}, {"watchdog", escape_line(report.watchdog, 400)}, {"disks", disks}};
}

Json node_json(const NodeStatus& node) {
  std::string word = ascii_lower(to_string(node.state));
  word = word.substr(0, word.find(' '));
  Json impairments = Json::array();
  for (const Impairment& one : node.fitness.impairments) {
    impairments.push_back(
        {{"ability", to_string(one.ability)}, {"imminent", one.imminent}, {"reason", escape_line(one.why, 400)}});
  }
  Json json = {{"name", node.name},
               {"id", node.id.get()},
               {"state", node.unclean ? "unclean" : word},
               {"online", node.online},
               {"dc", node.dc},
               {"standby", node.standby},
               {"maintenance", node.maintenance},
               {"pending", node.pending},
               {"unclean", node.unclean},
               {"leaving", node.leaving},
               {"boot", node.boot},
               {"reason", node.why},
               {"attributes", node.attributes},
               {"impairments", impairments}};
  if (node.host) json["host"] = {{"address", node.host->address}, {"silent", node.host->silent}};
  if (node.fitness.sbd) json["sbd"] = sbd_json(*node.fitness.sbd);
  if (node.fitness.readiness) {
    json["unready"] = Json::array();
    for (const ServiceNote& fault : node.fitness.readiness->faults)
      json["unready"].push_back({{"resource", fault.resource}, {"reason", escape_line(fault.fullest_text(), 400)}});
    for (const ServiceNote& test : node.fitness.readiness->tests) {
      if (!test.text.empty())
        json["untested"].push_back({{"resource", test.resource}, {"reason", escape_line(test.text, 400)}});
    }
  }
  return json;
}

Json item_json(const ItemStatus& item) {
  Json counts = Json::object();
  for (const auto& [node, count] : item.fail_counts) counts[node] = count;
  const bool unclean = item.has(ItemFlag::unclean);
  return {{"id", item.id},
          {"type", "primitive"},
          {"agent", item.agent},
          {"role", ascii_lower(shown_role(item))},
          {"node", item.nodes.empty() ? "" : item.nodes.front()},
          {"nodes", item.nodes},
          {"managed", item.managed},
          {"disabled", item.disabled},
          {"failed", item.failed},
          {"blocked", item.blocked},
          {"unclean", unclean},
          {"fail_count", counts},
          {"reason", item.reason}};
}

Json fence_json(const FenceLine& line) {
  const auto& event = line.event;
  Json json{{"target", line.target},
            {"by", line.by},
            {"action", to_string(event.action)},
            {"cause", to_string(event.cause)},
            {"device", event.device},
            {"detail", event.detail},
            {"attempts", event.attempts},
            {"time", event.unix_ms == 0 ? "" : iso_time_ms(event.unix_ms)}};
  json["outcome"] = line.progress ? "pending" : std::string{to_string(event.outcome)};
  json["step"] = line.progress ? line.progress->step : "";
  json["last_error"] = line.progress ? line.progress->last_error : "";
  json["next_try_ms"] = line.progress ? line.progress->next_try_ms : 0;
  return json;
}

Json list_json(const std::vector<FenceLine>& lines) {
  Json json = Json::array();
  for (const auto& line : lines) json.push_back(fence_json(line));
  return json;
}

Json entry_json(const GroupStatus& group) {
  if (group.id.empty()) return item_json(group.items.front());
  Json members = Json::array();
  for (const auto& item : group.items) members.push_back(item_json(item));
  return {{"id", group.id},
          {"type", "group"},
          {"disabled", group.disabled},
          {"managed", !group.unmanaged},
          {"members", std::move(members)}};
}

Json clone_json(std::span<const GroupStatus> instances) {
  const GroupStatus& first = instances.front();
  Json list = Json::array();
  Json promoted = Json::array();
  for (const GroupStatus& instance : instances) {
    list.push_back(entry_json(instance));
    const ItemStatus& item = instance.items.front();
    if (item.promoted && item.active()) promoted.push_back(item.nodes.front());
  }
  return {{"id", first.clone},
          {"type", "clone"},
          {"promotable", first.promotable},
          {"disabled", first.disabled},
          {"managed", !first.unmanaged},
          {"promoted", std::move(promoted)},
          {"instances", std::move(list)}};
}

Json resources_json(const StatusModel& model) {
  Json json = Json::array();
  for (std::size_t at = 0; at < model.resources.size(); at += entries_at(model, at).size()) {
    const GroupStatus& group = model.resources[at];
    if (group.items.empty() || is_device(group.items.front())) continue;
    json.push_back(group.clone.empty() ? entry_json(group) : clone_json(entries_at(model, at)));
  }
  return json;
}

Json devices_json(const StatusModel& model) {
  Json json = Json::array();
  for (const auto& group : model.resources) {
    for (const auto& item : group.items) {
      if (!is_device(item)) continue;
      json.push_back({{"id", item.id},
                      {"agent", item.agent},
                      {"state", item.disabled                    ? "disabled"
                                : item.role == RunState::started ? "healthy"
                                : item.role == RunState::failed  ? "failed"
                                                                 : "unproven"},
                      {"healthy", item.role == RunState::started},
                      {"node", item.nodes.empty() ? "" : item.nodes.front()},
                      {"note", item.note},
                      {"reason", item.reason}});
    }
  }
  return json;
}

Json failed_json(const StatusModel& model) {
  Json json = Json::array();
  for (const auto& action : model.failed_actions) {
    json.push_back({{"resource", action.resource},
                    {"action", action.action},
                    {"interval", operation_time(action.interval)},
                    {"node", action.node},
                    {"status", to_string(action.outcome.status)},
                    {"exit_code", action.outcome.exit_code},
                    {"reason", action.outcome.reason},
                    {"time", iso_time_ms(action.outcome.unix_ms)},
                    {"took_ms", action.outcome.took_ms},
                    {"count", action.count}});
  }
  return json;
}

/// The same as in the status; empty if there is none.
Json object_of(const StatusModel& model, const std::string& id) {
  for (const auto& node : model.nodes) {
    if (node.name == id) return node_json(node);
  }
  std::string shown = id;  // what is cloned is shown as its clone
  for (const GroupStatus& group : model.resources) {
    const bool holds = group.id == id || std::ranges::contains(group.items, id, &ItemStatus::id);
    if (holds && !group.clone.empty()) shown = group.clone;
  }
  for (const Json& resource : resources_json(model)) {
    if (resource["id"] == shown) return resource;
    if (resource["type"] != "group") continue;
    for (const Json& member : resource["members"]) {
      if (member["id"] == id) return member;
    }
  }
  for (const Json& device : devices_json(model)) {
    if (device["id"] == id) return device;
  }
  return Json::object();
}

}  // namespace

std::string object_json(const StatusModel& model, const std::string& id, const std::vector<ClusterEvent>& events,
                        const ClusterConfig& config) {
  Json json{{"schema", "duet.object/1"}, {"time", iso_time_ms(model.now_unix_ms)}, {"from", model.from}};
  Json object = object_of(model, id);
  const bool node = config.node(id) != nullptr;
  json["type"] = node ? "node" : object.value("type", "device");
  json["object"] = std::move(object);
  json["events"] = Json::array();
  for (const ClusterEvent& event : events) json["events"].push_back(event_json(event, config));
  return json_text(json);
}

std::string status_json(const StatusModel& model, const StatusOptions& options) {
  Json json;
  json["schema"] = "duet.status/1";
  json["time"] = iso_time_ms(model.now_unix_ms);
  json["from"] = model.from;
  json["version"] = model.version;
  json["cluster"] = {{"name", model.cluster}};
  json["health"] = {{"state", ascii_lower(to_string(model.health))}, {"reasons", Json::array()}};
  for (const auto& reason : model.reasons) {
    json["health"]["reasons"].push_back({{"state", ascii_lower(to_string(health_of(reason.severity)))},
                                         {"text", reason.text},
                                         {"next", reason.fix},
                                         {"code", to_string(reason.code)},
                                         {"subject", reason.subject},
                                         {"node", reason.node}});
  }
  json["dc"] = model.dc.value_or("");
  json["quorate"] = model.quorate;
  json["waiting_for_all"] = model.waiting_for_all;
  json["commit"] = model.commit.index;
  json["epoch"] = model.commit.epoch;
  json["solo"] = model.solo;
  json["last_change"] = {{"time", model.changed_unix_ms == 0 ? "" : iso_time_ms(model.changed_unix_ms)},
                         {"by", model.changed_by},
                         {"on", model.changed_on},
                         {"command", model.changed_command}};
  json["options"] = {{"stonith_enabled", model.stonith_enabled}, {"maintenance_mode", model.maintenance_mode}};
  json["nodes"] = Json::array();
  for (const auto& node : model.nodes) json["nodes"].push_back(node_json(node));
  json["resources"] = resources_json(model);
  json["fencing"] = {{"devices", devices_json(model)},
                     {"pending", list_json(model.pending_fencing)},
                     {"history", list_json(model.fencing_history)}};
  json["failed_actions"] = failed_json(model);
  json["bans"] = Json::array();
  for (const auto& ban : model.bans) {
    json["bans"].push_back({{"id", ban.id}, {"resource", ban.resource}, {"node", ban.node}});
  }
  json["links_down"] = Json::array();
  for (const LinkFault& link : model.links_down) {
    json["links_down"].push_back(
        {{"link", link.link}, {"node", link.node.get()}, {"from", link.from}, {"to", link.to}});
  }
  json["planned_jobs"] = Json::array();
  if (const auto& job = model.job) {
    json["planned_jobs"].push_back({{"kind", to_string(action_of(job->kind))},
                                    {"title", job->title},
                                    {"author", job->author},
                                    {"began", iso_time(job->began_ms)}});
  }
  json["unconfirmed_commit"] = model.unconfirmed;
  json["warnings"] = model.warnings;
  json["daemons"] = Json::array();
  for (const auto& daemon : options.daemons) {
    json["daemons"].push_back({{"name", daemon.name}, {"active", daemon.active}, {"enabled", daemon.enabled}});
  }
  return json_text(json);
}

}  // namespace duet::cli
