// SPDX-License-Identifier: Apache-2.0
// See alert_text.hpp.
#include "cli/formats/alert_text.hpp"

#include <nlohmann/json.hpp>
#include <set>

#include "cli/formats/field_json.hpp"
#include "cli/words/words.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "status/json_text.hpp"

namespace duet::cli {

namespace {

Attributes masked_options(Attributes options, std::string_view mask, Secrets secrets = Secrets::hidden) {
  for (auto& [name, value] : options) {
    if (secrets == Secrets::hidden && is_secret(name)) value = mask;
  }
  return options;
}

std::string alert_pairs_line(const std::string& start, const Attributes& values) {
  if (values.empty()) return {};
  std::string text = start;
  for (const auto& [name, value] : values) {
    text += formatted(" {0}={1}{2}{1}", name, value.contains(' ') ? "\"" : "", escape_line(value));
  }
  return text + "\n";
}

template <class Object>
std::string alert_part_lines(const Object& object, const std::string& indent) {
  return (object.description.empty() ? "" : indent + "Description: " + escape_line(object.description) + "\n") +
         alert_pairs_line(indent + "Options:", masked_options(object.options, hidden_secret)) +
         alert_pairs_line(indent + "Meta options:", object.meta);
}

std::string alert_word(const std::string& name, const std::string& value) {
  return " " + shell_word(name + "=" + value);
}

template <class Object>
std::string alert_part_words(const Object& object, Secrets secrets) {
  std::string text = alert_word("id", object.id);
  if (!object.description.empty()) text += alert_word("description", object.description);
  if (!object.options.empty()) text += " options";
  for (const auto& [name, value] : masked_options(object.options, "-", secrets)) text += alert_word(name, value);
  if (!object.meta.empty()) text += " meta";
  for (const auto& [name, value] : object.meta) text += alert_word(name, value);
  return text;
}

}  // namespace

std::string alerts_text(const std::vector<Alert>& alerts) {
  std::string text = alerts.empty() ? "Alerts:\n No alerts defined\n" : "Alerts:\n";
  for (const Alert& alert : alerts) {
    text += formatted(" Alert: {} ({})\n", alert.id,
                      alert.path.empty() ? "type=webhook" : "path=" + escape_line(alert.path));
    text += alert_part_lines(alert, "  ");
    if (!alert.recipients.empty()) text += "  Recipients:\n";
    for (const AlertRecipient& recipient : alert.recipients) {
      text += formatted("   Recipient: {} (value={})\n", recipient.id, escape_line(recipient.value));
      text += alert_part_lines(recipient, "    ");
    }
  }
  return text;
}

std::vector<std::string> commands_of_alerts(const std::vector<Alert>& alerts, Secrets secrets) {
  std::vector<std::string> lines;
  for (const Alert& alert : alerts) {
    lines.push_back(formatted("alert create{}{}", alert.path.empty() ? " type=webhook" : alert_word("path", alert.path),
                              alert_part_words(alert, secrets)));
    std::set<std::string> values;
    for (const AlertRecipient& recipient : alert.recipients) {
      lines.push_back(formatted("alert recipient add {}{}{}{}", alert.id, alert_word("value", recipient.value),
                                alert_part_words(recipient, secrets),
                                values.insert(recipient.value).second ? "" : " --force"));
    }
  }
  return lines;
}

nlohmann::ordered_json alerts_json(const std::vector<Alert>& alerts, Secrets secrets) {
  const ClusterConfig no_nodes;
  const FieldWriter writer{no_nodes, secrets};
  auto list = nlohmann::ordered_json::array();
  for (const Alert& alert : alerts) {
    list.push_back(writer.object(alert, {{"id", alert.id}, {"type", alert.path.empty() ? "webhook" : "agent"}}));
  }
  return list;
}

std::string alerts_json_text(const std::vector<Alert>& alerts) {
  return json_text({{"schema", "duet.alerts/1"}, {"alerts", alerts_json(alerts, Secrets::hidden)}});
}

std::string alert_test_text(const std::vector<AlertResult>& results, const std::string& node) {
  std::string text;
  for (const AlertResult& result : results) {
    text += result.error.empty()
                ? formatted("{}: sent from {}\n", result.destination, node)
                : formatted("{}: FAILED on {}: {}\n", result.destination, node, escape_line(result.error));
  }
  return text;
}

std::string alert_test_json(const std::vector<AlertResult>& results, const std::string& node) {
  auto list = nlohmann::ordered_json::array();
  for (const AlertResult& result : results) {
    list.push_back({{"id", result.destination}, {"sent", result.error.empty()}, {"error", result.error}});
  }
  return json_text({{"schema", "duet.alert-test/1"}, {"from", node}, {"results", std::move(list)}});
}

}  // namespace duet::cli
