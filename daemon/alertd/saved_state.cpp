// SPDX-License-Identifier: Apache-2.0
// See saved_state.hpp. A missing key takes its default, so that a later version can add keys.
#include "daemon/alertd/saved_state.hpp"

#include <nlohmann/json.hpp>

#include "core/agentapi/kept_secrets.hpp"

namespace duet {

NLOHMANN_JSON_SERIALIZE_ENUM(AlertKind, {{AlertKind::node, "node"},
                                         {AlertKind::fencing, "fencing"},
                                         {AlertKind::resource, "resource"},
                                         {AlertKind::attribute, "attribute"},
                                         {AlertKind::health, "health"},
                                         {AlertKind::summary, "summary"},
                                         {AlertKind::test, "test"}})
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(AlertRecipient, id, value, options, meta)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Alert, id, path, options, meta, recipients)

namespace alertd {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Origin, cluster, node, node_id)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(AlertSetup, origin, alerts)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Notification, kind, id, unix_ms, event, text, variables, details, body)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Progress, started, event, event_ms, peer_state, health, sent_unknown,
                                                handed_over, attributes, reasons, boot)

void to_json(nlohmann::json& json, const Queue& queue) {
  json = {{"waiting", queue.waiting},
          {"failure", queue.failure},
          {"failure_is_retried", queue.failure_is_retried},
          {"overflowed", queue.overflowed}};
  if (!queue.failure.public_form().empty()) json["public_failure"] = queue.failure.public_form();
}

void from_json(const nlohmann::json& json, Queue& queue) {
  queue = {json.value("waiting", std::deque<Notification>{}), json.value("failure", ""),
           json.value("failure_is_retried", false), json.value("overflowed", false)};
  if (json.contains("public_failure")) queue.failure = {queue.failure, json.value("public_failure", "")};
}

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(SavedState, setup, progress, pending, queues, sequence, is_public)

namespace {

constexpr int state_format = 1;

template <class Value>
std::string file_text(const Value& value) {
  nlohmann::json json = value;
  json["format"] = state_format;
  // The state of an earlier release keeps its bytes.
  if (!json.value("is_public", true)) json.erase("is_public");
  if (json.contains("progress") && json["progress"]["reasons"].empty()) json["progress"].erase("reasons");
  if (json.contains("progress") && json["progress"]["boot"] == "") json["progress"].erase("boot");
  return json.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

template <class Value>
Result<Value> parsed(std::string_view text) {
  try {
    const auto json = nlohmann::json::parse(text);
    if (json.at("format") != state_format) return fail(Errc::malformed, "it has the format of another version");
    return json.get<Value>();
  } catch (const nlohmann::json::exception&) {
    return fail(Errc::malformed, "it is corrupt");
  }
}

void reveal_known(Attributes& options, std::string_view kept) {
  for (auto& [name, value] : options) {
    Attributes one{{name, value}};
    if (reveal_secrets(one, kept)) value = one.at(name);
  }
}

}  // namespace

AlertSetup alert_setup(const ClusterView& view, std::string_view kept_secrets) {
  AlertSetup setup{origin_of(view), view.effective.alerts};
  for (Alert& alert : setup.alerts) {
    reveal_known(alert.options, kept_secrets);
    for (AlertRecipient& recipient : alert.recipients) reveal_known(recipient.options, kept_secrets);
  }
  return setup;
}

std::string to_text(const AlertSetup& setup) {
  return file_text(setup);
}

std::string to_text(const SavedState& state) {
  return file_text(state);
}

Result<AlertSetup> parse_setup(std::string_view text) {
  return parsed<AlertSetup>(text);
}

Result<SavedState> parse_state(std::string_view text) {
  return parsed<SavedState>(text);
}

}  // namespace alertd

}  // namespace duet
