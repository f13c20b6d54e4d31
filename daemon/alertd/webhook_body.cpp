// SPDX-License-Identifier: Apache-2.0
// See webhook_body.hpp. The text comes from agents and administrators, so no receiver may take it for markup.
#include "daemon/alertd/webhook_body.hpp"

#include <nlohmann/json.hpp>

#include "core/base/text.hpp"
#include "status/json_text.hpp"
#include "status/time_text.hpp"

namespace duet::alertd {

namespace {

using Payload = nlohmann::ordered_json;

/// Slack reads <...> as a link or mention, even without mrkdwn.
Payload slack_message(const std::string& text) {
  std::string plain;
  for (const char c : text) plain += c == '&' ? "&amp;" : c == '<' ? "&lt;" : c == '>' ? "&gt;" : std::string{c};
  return {{"text", plain}, {"mrkdwn", false}};
}

/// An Adaptive Card. Unlike a TextBlock, a TextRun has no Markdown.
Payload teams_message(std::string_view text) {
  Payload lines = Payload::array();
  for (const std::string_view line : split_keeping_empty(text, '\n')) {
    const Payload run{{"type", "TextRun"}, {"text", line}};
    lines.push_back({{"type", "RichTextBlock"}, {"inlines", Payload::array({run})}});
  }
  const Payload card{{"type", "AdaptiveCard"}, {"version", "1.2"}, {"body", lines}};
  const Payload attachment{
      {"contentType", "application/vnd.microsoft.card.adaptive"}, {"contentUrl", nullptr}, {"content", card}};
  return {{"type", "message"}, {"attachments", Payload::array({attachment})}};
}

/// Without times, the alert lasts for Alertmanager's resolve_timeout from its arrival, however long it was queued.
Payload alertmanager_alerts(const Notification& notification, const Origin& origin) {
  Payload labels{{"alertname", "DuetEvent"},
                 {"cluster", origin.cluster},
                 {"kind", to_string(notification.kind)},
                 {"id", notification.id}};
  const Attributes& variables = notification.variables;
  if (variables.contains("node")) labels["node"] = variables.at("node");
  if (variables.contains("rsc")) labels["resource"] = variables.at("rsc");
  if (variables.contains(planned_job_key)) labels[planned_job_key] = variables.at(planned_job_key);
  const Payload annotations{{"summary", notification.text},
                            {"description", notification.details},
                            {"time", cli::iso_time_ms(notification.unix_ms)}};
  const Payload alert{{"labels", labels}, {"annotations", annotations}};
  return Payload::array({alert});
}

}  // namespace

std::string webhook_body(const AlertDestination& to, const Notification& notification, const Origin& origin) {
  const std::string format = to.options.contains("format") ? to.options.at("format") : "";
  const std::string text =
      origin.cluster + ": " + notification.text + (notification.details.empty() ? "" : "\n" + notification.details);
  if (format == "slack") return cli::json_text(slack_message(text), -1);
  if (format == "teams") return cli::json_text(teams_message(text), -1);
  return format == "alertmanager" ? cli::json_text(alertmanager_alerts(notification, origin), -1) : notification.body;
}

}  // namespace duet::alertd
