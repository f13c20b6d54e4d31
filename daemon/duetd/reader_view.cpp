// SPDX-License-Identifier: Apache-2.0
// See reader_view.hpp.
#include "daemon/duetd/reader_view.hpp"

#include <algorithm>
#include <utility>

#include "core/agentapi/secrets.hpp"
#include "core/message/ipc_compat.hpp"
#include "core/message/sentences.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/options/service_check.hpp"
#include "core/model/state/script_state.hpp"

namespace duet {

namespace {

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

void make_public(const PublicText& filter, ClusterState& state) {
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

SentenceVisitor hiding_quotations(const PublicText& filter) {
  return [&filter](Sentence& text) { text = filter.shown(text); };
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
  for_each_sentence(view, hiding_quotations(filter));
  for (OutageRecord& outage : view.outages) make_public(filter, outage);
  view.committed.config = view.effective;
  view.committed.command = filter.command(view.committed.command);
  for (AdminRequest& request : view.overrides) request.command = filter.command(request.command);
  return view;
}

std::vector<ClusterEvent> reader_events(std::vector<ClusterEvent> events, PublicText filter) {
  for (const ClusterEvent& event : events) filter.add_name(event.subject);  // it may have been deleted since
  for (ClusterEvent& event : events) {
    event.step = step_of(event);
    for_each_sentence(event, hiding_quotations(filter));
    if (!event.facts) {
      make_public(filter, event.text);
      continue;
    }
    if (is_command(event.facts->action)) event.facts->detail = filter.command(event.facts->detail);
    if (event.facts->move) make_public(filter, event.facts->move->reason.text);
    if (event.facts->outage) make_public(filter, *event.facts->outage);
    event.text = event_text(*event.facts);
  }
  return events;
}

}  // namespace duet
