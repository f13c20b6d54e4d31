// SPDX-License-Identifier: Apache-2.0
// See reader_view.hpp. Each list here names the texts that Duet alone writes; all others go through PublicText.
#include "daemon/duetd/reader_view.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "core/agentapi/secrets.hpp"
#include "core/message/ipc_compat.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/options/service_check.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/model/state/script_state.hpp"

namespace duet {

namespace {

constexpr std::array warnings_in_own_words{
    Code::commit_not_stored,    Code::config_forked,       Code::corosync_no_two_node,   Code::corosync_no_wait_for_all,
    Code::corosync_node_list,   Code::corosync_node_names, Code::corosync_not_scheduled, Code::corosync_unencrypted,
    Code::dlm_at_risk,          Code::duetd_waiting,       Code::emergency_override,     Code::executor_disconnected,
    Code::fence_device_refuted, Code::fence_notices_lost,  Code::fencing_cancelled,      Code::link_down,
    Code::link_unstable,        Code::lone_start_blocked,  Code::messages_refused,       Code::messages_stalled,
    Code::node_blocked,         Code::node_cut_off,        Code::quorum_device_silent,   Code::resource_orphaned,
    Code::role_flapping,        Code::store_corrupt};

constexpr std::array events_in_own_words{EventAction::clear,   EventAction::confirm,   EventAction::daemon,
                                         EventAction::disable, EventAction::expire,    EventAction::power,
                                         EventAction::remove,  EventAction::self_fence};

void make_public(const PublicText& filter, std::string& text) {
  text = filter.sentence(text, hidden_from_readers);
}

/// Readers need the trackers and notify scripts to judge the cluster as root does.
std::string public_script_line(const std::string& value) {
  Attributes settings = read_settings(value).value_or(Attributes{});
  if (settings.contains("url")) settings["url"] = public_url(settings["url"]);
  if (settings.contains("text")) settings["text"] = hidden_text;
  return settings_text(settings);
}

void keep_public(Attributes& settings) {
  std::erase_if(settings, [](const auto& item) {
    if (is_script_meta(item.first)) return script_meta_fault(item.first, item.second).has_value();
    return item.first != check_url_name && !is_public_setting(item.first, item.second);
  });
  for (auto& [name, value] : settings) {
    if (is_script_meta(name)) value = public_script_line(value);
  }
  if (const auto url = settings.find(check_url_name); url != settings.end()) url->second = public_url(url->second);
}

template <class Object>
void keep_public_options(Object& object) {
  keep_public(object.meta);
  for (Operation& operation : object.operations) keep_public(operation.extra);
}

void make_public(const PublicText& filter, ClusterConfig& config) {
  for (Primitive& primitive : config.primitives) keep_public_options(primitive);
  for (FenceDevice& device : config.devices) {
    keep_public(device.parameters);
    keep_public_options(device);
  }
  for (Group& group : config.groups) keep_public(group.meta);
  for (Clone& clone : config.clones) keep_public(clone.meta);
  for (Attributes* settings : {&config.properties, &config.resource_defaults, &config.operation_defaults})
    keep_public(*settings);
  for (Node& node : config.nodes) {
    for (auto& [name, value] : node.attributes) value = filter.attribute(name, value);
  }
}

void make_public(const PublicText& filter, Fitness& fitness) {
  for (Impairment& impairment : fitness.impairments) {
    if (!is_in_own_words(impairment.ability)) make_public(filter, impairment.why);
  }
  const auto make_notes_public = [&](std::vector<ServiceNote>& notes) {
    for (ServiceNote& note : notes) make_public(filter, note.text);
  };
  make_notes_public(fitness.checks);
  if (!fitness.readiness) return;
  make_notes_public(fitness.readiness->faults);
  make_notes_public(fitness.readiness->tests);
}

void make_public(const PublicText& filter, ClusterState& state) {
  for (auto& [id, node] : state.nodes) {
    make_public(filter, node.fitness);
    if (node.evidence) make_public(filter, node.evidence->detail);
  }
  for (auto& [id, resource] : state.resources) {
    for (auto& [node, on] : resource.on) {
      for (FailureRecord& failure : on.failures) make_public(filter, failure.last.reason);
      if (on.unavailable) make_public(filter, on.unavailable->reason);
      if (on.pending) make_public(filter, on.pending->why);
    }
  }
  for (FenceEvent& event : state.fencing) make_public(filter, event.detail);
  for (auto& [id, device] : state.devices) {
    for (auto& [node, seen] : device.seen) make_public(filter, seen.detail);
  }
  std::erase_if(state.attributes,
                [](const auto& item) { return is_secret(item.first.name) && !is_script_attribute(item.first.name); });
  for (auto& [key, attribute] : state.attributes) {
    for (std::optional<std::string>* value : {&attribute.newest.value, &attribute.in_force}) {
      if (value->has_value()) *value = filter.attribute(key.name, value->value_or(""));
    }
  }
}

void make_public(const PublicText& filter, OutageRecord& outage) {
  outage = retold(std::move(outage), {[&](std::string_view text) { return filter.sentence(text, hidden_from_readers); },
                                      [&](std::string_view typed) { return filter.command(typed); }});
}

std::string detail_for_readers(const PublicText& filter, const EventFacts& facts) {
  const std::string& detail = facts.detail;
  if (facts.action == EventAction::commit || facts.action == EventAction::request) return filter.command(detail);
  const bool is_delay = facts.action == EventAction::fence && facts.result == EventResult::delayed;
  if (is_delay || std::ranges::contains(events_in_own_words, facts.action)) return detail;
  // A planned job has a title and an outcome. Only an error follows them with words of others.
  const bool is_job = facts.action >= EventAction::reboot && facts.action <= EventAction::crash_test;
  if (is_job && facts.result == EventResult::ok) return detail;
  const std::size_t own = is_job ? std::min(detail.find(": "), detail.size()) : 0;
  return detail.substr(0, own) + filter.sentence(detail.substr(own), hidden_from_readers);
}

}  // namespace

ClusterView without_parameters(ClusterView view) {
  for (Primitive& primitive : view.effective.primitives) {
    const bool is_marker = agent_kind(primitive.agent) == AgentKind::marker;  // the health needs its attribute's name
    const char* const kept = is_marker ? "name" : primitive.agent.address_parameter();
    std::erase_if(primitive.parameters,
                  [&](const auto& parameter) { return kept == nullptr || parameter.first != kept; });
  }
  // Devices keep their non-secret parameters, which say which nodes they can fence.
  const auto secret = [](const auto& attribute) { return is_secret(attribute.first); };
  for (FenceDevice& device : view.effective.devices) std::erase_if(device.parameters, secret);
  for (Node& node : view.effective.nodes) std::erase_if(node.attributes, secret);
  for (Alert& alert : view.effective.alerts) alert = {alert.id, alert.path};  // duet-alertd gets the rest from root
  for (auto& [id, device] : view.state.devices) {
    for (auto& [node, seen] : device.seen) seen.fingerprint = 0;
  }
  for (auto& [id, node] : view.state.nodes) {
    if (!node.fitness.readiness) continue;
    for (ServiceNote& fault : node.fitness.readiness->faults) fault.quote.clear();
    node.fitness.readiness->files.clear();  // a digest would confirm a guess of a key
    for (RolledOutFile& file : node.fitness.readiness->rolled_out) file.digest.clear();
  }
  view.committed.config = view.effective;  // equal configurations are sent only once
  view.committed.hash.clear();
  view.committed.previous_hash.clear();
  if (view.committed.unconfirmed) view.committed.unconfirmed->before = {};
  view.state.prepared.reset();
  for (AdminRequest& request : view.overrides) request.body = std::vector<ConfigEdit>{};
  return view;
}

ClusterView reader_view(ClusterView view) {
  const PublicText filter{view.effective};
  view = without_parameters(std::move(view));
  make_public(filter, view.effective);
  make_public(filter, view.state);
  for (FencingProgress& progress : view.fencing) make_public(filter, progress.last_error);
  for (OutageRecord& outage : view.outages) make_public(filter, outage);
  for (DeviceHealth& device : view.devices) make_public(filter, device.detail);
  for (Finding& warning : view.warnings) {
    if (!std::ranges::contains(warnings_in_own_words, warning.code)) make_public(filter, warning.text);
  }
  view.committed.config = view.effective;
  view.committed.command = filter.command(view.committed.command);
  for (AdminRequest& request : view.overrides) request.command = filter.command(request.command);
  return view;
}

std::vector<ClusterEvent> reader_events(std::vector<ClusterEvent> events, PublicText filter) {
  for (const ClusterEvent& event : events) filter.add_name(event.subject);  // it may have been deleted since
  for (ClusterEvent& event : events) {
    event.step = step_of(event);
    make_public(filter, event.reason);
    if (!event.facts) {
      make_public(filter, event.text);
      continue;
    }
    event.facts->detail = detail_for_readers(filter, *event.facts);
    if (event.facts->move) make_public(filter, event.facts->move->reason.text);
    if (event.facts->outage) make_public(filter, *event.facts->outage);
    event.text = event_text(*event.facts);
  }
  return events;
}

}  // namespace duet
