// SPDX-License-Identifier: Apache-2.0
// make_public() of saved_state.hpp: the alerts that an earlier release has queued may quote a password.
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "core/model/reports/public_text.hpp"
#include "daemon/alertd/saved_state.hpp"
#include "status/json_text.hpp"

namespace duet::alertd {

namespace {

/// These keys of a payload, and these variables, hold ids, numbers and fixed words.
bool is_public_key(const std::string& key) {
  static const std::set<std::string> keys{
      "action",  "attribute_name", "cause",  "cluster",  "exec_time", "from",     "id",     "interval", "kind",
      "name",    "node",           "nodeid", "previous", "rc",        "resource", "result", "rsc",      "schema",
      "service", "state",          "status", "subject",  "target_rc", "task",     "time",   "to"};
  return keys.contains(key);
}

void make_public(const PublicText& filter, Notification& notification) {
  const std::string attribute =
      notification.variables.contains("attribute_name") ? notification.variables.at("attribute_name") : "";
  const auto shown = [&](const std::string& key, const std::string& text) {
    if (is_public_key(key)) return text;
    if (key != "value" && key != "attribute_value") return filter.sentence(text, hidden_from_readers);
    return attribute == "cluster-health" ? text : filter.attribute(attribute, text);
  };
  notification.text = shown("text", notification.text);
  notification.details = shown("details", notification.details);
  for (auto& [name, value] : notification.variables) value = shown(name, value);
  auto body = nlohmann::ordered_json::parse(notification.body, nullptr, false);
  if (!body.is_object()) body = nlohmann::ordered_json::object();
  const auto leaves = body.flatten();
  for (const auto& leaf : leaves.items()) {
    const nlohmann::ordered_json::json_pointer place{leaf.key()};
    if (leaf.value().is_string()) body[place] = shown(place.back(), leaf.value().get<std::string>());
  }
  notification.body = cli::json_text(body, -1);
}

}  // namespace

void make_public(SavedState& state) {
  if (std::exchange(state.is_public, true)) return;
  PublicText filter{state.setup.origin.cluster, state.setup.origin.node};
  for (const auto& [node, attributes] : state.progress.attributes) filter.add_name(node);
  const auto make_all_public = [&](auto& notifications) {
    for (Notification& one : notifications) {
      if (one.variables.contains("rsc")) filter.add_name(one.variables.at("rsc"));
      make_public(filter, one);
    }
  };
  make_all_public(state.pending);
  for (auto& [id, queue] : state.queues) make_all_public(queue.waiting);
}

}  // namespace duet::alertd
