// SPDX-License-Identifier: Apache-2.0
// alert create, update, delete and config, and the same for recipients, with the syntax and the generated ids of pcs.

#include <algorithm>
#include <map>

#include "cli/change/change.hpp"
#include "cli/change/checks/alert_check.hpp"
#include "cli/commands/configuration/known_config.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/formats/alert_text.hpp"
#include "cli/shell/secret_input.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/words.hpp"
#include "core/admin/admin.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/config/alerts.hpp"

namespace duet::cli {

namespace {

struct AlertWords {
  Attributes main;
  Attributes options;
  Attributes meta;

  [[nodiscard]] std::string value(const char* name, const std::string& otherwise = {}) const {
    const auto found = main.find(name);
    return found == main.end() ? otherwise : found->second;
  }
};

/// A webhook's options may also stand before `options`.
Outcome<AlertWords> parse_alert_words(const std::vector<std::string>& words, const std::vector<std::string>& allowed) {
  std::map<std::string, std::vector<std::string>> sections;
  std::string section;
  for (const std::string& word : words) {
    if (word == "options" || word == "meta") {
      section = word;
      continue;
    }
    const std::string name = word.substr(0, word.find('='));
    const bool of_webhook =
        name == "url" || name == "format" || name == "secret" || name == "token" || name == "ca-file";
    if (section.empty() && !of_webhook && !std::ranges::contains(allowed, name)) {
      const std::string guess = did_you_mean(name, allowed);
      return usage_failure(formatted("unexpected parameter {}", cited(name)),
                           guess.empty() ? "expected " + join(allowed, "=, ") + "=, options or meta" : guess);
    }
    sections[section.empty() && of_webhook ? "options" : section].push_back(word);
  }
  AlertWords parsed;
  for (const auto& [name, into] :
       {std::pair{"", &parsed.main}, std::pair{"options", &parsed.options}, std::pair{"meta", &parsed.meta}}) {
    auto attributes = DUET_TRY(parse_attributes(sections[name], true));
    *into = std::move(attributes);
  }
  return parsed;
}

/// Reads the secrets, and puts the words into an alert or a recipient.
template <class Object>
Outcome<void> take_alert_words(Shell& shell, AlertWords words, Object& object) {
  DUET_TRY(read_secrets(shell, words.options));
  // duetd sees only the reference, and so cannot apply its rule for the options of alerts.
  for (const auto& [name, value] : words.options) {
    if (is_utf8(value) && !value.contains('\r')) continue;
    return usage_failure(formatted("the value of {} must be one line of UTF-8 text", cited(name)));
  }
  object.description = words.value("description", object.description);
  for (const auto& [name, value] : words.options) object.options[name] = value;
  for (const auto& [name, value] : words.meta) object.meta[name] = value;
  drop_empty(object.options);
  drop_empty(object.meta);
  return {};
}

/// Ignores secret values: the configuration holds only references, so a difference shows only when the change is made.
template <class Object>
bool same_but_for_secrets(Object one, Object other) {
  for (Attributes* options : {&one.options, &other.options}) {
    for (auto& [name, value] : *options) {
      if (is_secret(name)) value.clear();
    }
  }
  return one == other;
}

std::string unused_alert_id(const ClusterConfig& config, const std::string& base) {
  std::string id = base;
  for (int number = 1; config.alert(id) != nullptr || alert_of_recipient(config, id) != nullptr; ++number) {
    id = formatted("{}-{}", base, number);
  }
  return id;
}

Outcome<Exit> submit_alert(Shell& shell, const Invocation& call, const ClusterView& view, const Alert& alert) {
  const SetAlert edit{alert};
  if (shell.draft != nullptr)
    return submit(shell, call, {.body = std::vector<ConfigEdit>{edit}});  // URLs may be masked
  const auto valid = apply_edit(view.effective, edit, true);
  if (!valid && valid.error().code != Errc::unchanged) return failure(to_failure(valid.error()));
  DUET_TRY(judge(shell, call, check_alert(shell, call, view, alert)));
  return submit(shell, call, {.body = std::vector<ConfigEdit>{edit}, .based_on = view.committed.position});
}

/// `kind` is "alert", "recipient" or both.
std::unexpected<Failure> no_such_alert(const ClusterConfig& config, std::string_view kind, const std::string& id) {
  std::vector<std::string> known;
  for (const Alert& alert : config.alerts) {
    if (kind != "recipient") known.push_back(alert.id);
    for (const AlertRecipient& recipient : alert.recipients) {
      if (kind != "alert") known.push_back(recipient.id);
    }
  }
  const std::string guess = did_you_mean(id, known);
  return failure({.code = Exit::not_found,
                  .what = formatted("no such {}: {}", kind, cited(id)),
                  .fix = guess.empty() ? "duet alert config" : guess,
                  .subject = id});
}

std::unexpected<Failure> exists_differently(const char* kind, const std::string& id) {
  return failure({.code = Exit::exists,
                  .id = "E07",
                  .what = formatted("{} {} exists with other settings", kind, cited(id)),
                  .fix = formatted("duet {} update {} ...", kind, id),
                  .subject = id});
}

Outcome<void> check_alert_type(const AlertWords& words) {
  const std::string type = words.value("type");
  const bool has_path = !words.value("path").empty();
  if (!type.empty() && type != "webhook") {
    return usage_failure(formatted("there is no alert type {}", cited(type)),
                         "type=webhook, or path= with an alert agent, such as Pacemaker's alert_smtp.sh for mail");
  }
  if (has_path != type.empty())
    return usage_failure("an alert needs either path=AGENT or type=webhook", "duet alert create --help");
  return {};
}

/// As in pcs, the same value twice needs --force.
Outcome<void> check_recipient_value(const Alert& alert, const std::string& value) {
  if (std::ranges::count(alert.recipients, value, &AlertRecipient::value) < 2) return {};
  return failure({.code = Exit::exists,
                  .what = formatted("recipient {} in alert {} already exists", cited(value), cited(alert.id)),
                  .fix = "use 'duet alert recipient update', or add it a second time with --force"});
}

}  // namespace

Outcome<Exit> alert_config(Shell& shell, const Invocation& /*call*/) {
  auto view = DUET_TRY(view_with_known_config(shell));
  const std::vector<Alert>& alerts = view->effective.alerts;
  if (shell.format == Format::cmd) {
    for (const std::string& line : commands_of_alerts(alerts, Secrets::hidden)) shell.out("duet " + line + "\n");
  } else {
    shell.out(shell.format == Format::json ? alerts_json_text(alerts) : alerts_text(alerts));
  }
  return Exit::ok;
}

Outcome<Exit> alert_create(Shell& shell, const Invocation& call) {
  const auto words = DUET_TRY(parse_alert_words(call.args, {"id", "path", "type", "description"}));
  DUET_TRY(check_alert_type(words));
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  Alert alert{words.value("id", unused_alert_id(config, "alert")), words.value("path")};
  DUET_TRY(take_alert_words(shell, words, alert));
  if (const Alert* now = config.alert(alert.id)) {
    alert.recipients = now->recipients;
    if (!same_but_for_secrets(*now, alert)) return exists_differently("alert", alert.id);
  }
  auto done = submit_alert(shell, call, *view, alert);
  if (done && !words.main.contains("id") && !call.has("dry-run"))
    shell.note(formatted("created alert '{}'\n", alert.id));
  return done;
}

Outcome<Exit> alert_update(Shell& shell, const Invocation& call) {
  const auto words = DUET_TRY(parse_alert_words(call.args_from(1), {"path", "description"}));
  auto view = DUET_TRY(shell.view());
  const Alert* now = view->effective.alert(call.args[0]);
  if (now == nullptr) return no_such_alert(view->effective, "alert", call.args[0]);
  Alert alert = *now;
  alert.path = words.value("path", now->path);
  if (alert.path.empty() != now->path.empty()) {
    return usage_failure("an alert cannot change between an agent and a webhook", "delete it and create another one");
  }
  DUET_TRY(take_alert_words(shell, words, alert));
  return submit_alert(shell, call, *view, alert);
}

Outcome<Exit> alert_delete(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  DeleteAlerts edit;
  for (const std::string& id : call.args) {
    if (view->effective.alert(id) != nullptr) {
      edit.ids.push_back(id);
    } else if (!call.has("if-exists")) {
      return no_such_alert(view->effective, "alert", id);
    }
  }
  if (edit.ids.empty()) return unchanged_config(shell, call);
  return submit(shell, call, {.body = std::vector<ConfigEdit>{edit}});
}

Outcome<Exit> recipient_add(Shell& shell, const Invocation& call) {
  const auto words = DUET_TRY(parse_alert_words(call.args_from(1), {"value", "id", "description"}));
  if (words.value("value").empty())
    return usage_failure("a recipient needs value=VALUE", "duet alert recipient add --help");
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  if (config.alert(call.args[0]) == nullptr) return no_such_alert(config, "alert", call.args[0]);
  Alert alert = *config.alert(call.args[0]);
  const std::string fresh_id = unused_alert_id(config, alert.id.substr(0, 50) + "-recipient");
  AlertRecipient recipient{words.value("id", fresh_id), words.value("value")};
  DUET_TRY(take_alert_words(shell, words, recipient));
  if (const auto now = std::ranges::find(alert.recipients, recipient.id, &AlertRecipient::id);
      now != alert.recipients.end()) {
    if (!same_but_for_secrets(*now, recipient)) return exists_differently("alert recipient", recipient.id);
    *now = recipient;
  } else {
    alert.recipients.push_back(recipient);
    DUET_TRY(judge(shell, call, as_flaw(Check::unique, check_recipient_value(alert, recipient.value))));
  }
  return submit_alert(shell, call, *view, alert);
}

Outcome<Exit> recipient_update(Shell& shell, const Invocation& call) {
  const auto words = DUET_TRY(parse_alert_words(call.args_from(1), {"value", "description"}));
  auto view = DUET_TRY(shell.view());
  const Alert* now = alert_of_recipient(view->effective, call.args[0]);
  if (now == nullptr) return no_such_alert(view->effective, "recipient", call.args[0]);
  Alert alert = *now;
  AlertRecipient& recipient = *std::ranges::find(alert.recipients, call.args[0], &AlertRecipient::id);
  DUET_TRY(take_alert_words(shell, words, recipient));
  if (const std::string value = words.value("value", recipient.value); value != recipient.value) {
    recipient.value = value;
    DUET_TRY(judge(shell, call, as_flaw(Check::unique, check_recipient_value(alert, value))));
  }
  return submit_alert(shell, call, *view, alert);
}

Outcome<Exit> recipient_delete(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  for (const std::string& id : call.args) {
    if (alert_of_recipient(config, id) == nullptr && !call.has("if-exists"))
      return no_such_alert(config, "recipient", id);
  }
  const auto named = [&](const AlertRecipient& recipient) { return std::ranges::contains(call.args, recipient.id); };
  std::vector<ConfigEdit> edits;
  for (Alert alert : config.alerts) {
    if (std::erase_if(alert.recipients, named) > 0) edits.emplace_back(SetAlert{std::move(alert)});
  }
  if (edits.empty()) return unchanged_config(shell, call);
  return submit(shell, call, {.body = std::move(edits), .based_on = view->committed.position});
}

Outcome<Exit> alert_test(Shell& shell, const Invocation& call) {
  constexpr Duration alertd_start_limit = 30s;  // startup of duet-alertd and its helpers; added to the test's timeout
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  const std::string id = call.args.empty() ? "" : call.args[0];
  if (!call.args.empty() && config.alert(id) == nullptr && alert_of_recipient(config, id) == nullptr) {
    return no_such_alert(config, "alert or recipient", id);
  }
  if (config.alerts.empty())
    return failure({.code = Exit::not_found, .what = "no alert is configured", .fix = "duet help alerts"});
  Duration longest{0};
  for (const Alert& alert : config.alerts) {
    for (const AlertDestination& to : destinations_of(alert)) longest = std::max(longest, to.timeout);
  }
  const auto reply = shell.machine().ask_alertd(TestAlert{id}, longest + alertd_start_limit);
  if (!reply) {
    return failure({.code = exit_code(reply.error().code),
                    .what = "duet-alertd does not answer",
                    .why = reply.error().what,
                    .fix = "systemctl status duet-alertd.socket duet-alertd"});
  }
  const std::vector<AlertResult>& results = reply->results;
  if (results.empty()) return failure({.what = "there is no enabled recipient to test", .fix = "duet alert config"});
  if (results.front().destination.empty())
    return failure({.what = escape_line(results.front().error), .fix = "journalctl -u duet-alertd"});
  const std::string& node = view->node_name;
  shell.out(shell.format == Format::json ? alert_test_json(results, node) : alert_test_text(results, node));
  return std::ranges::all_of(results, [](const AlertResult& result) { return result.error.empty(); }) ? Exit::ok
                                                                                                      : Exit::failed;
}

}  // namespace duet::cli
