// SPDX-License-Identifier: Apache-2.0
// The meaning of an alert's options, and what validate() demands of them. The defaults are Pacemaker's.
#include "core/model/config/alerts.hpp"

#include <algorithm>
#include <array>
#include <optional>

#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/base/url_text.hpp"
#include "core/model/reports/public_text.hpp"
#include "core/model/validation/validate_parts.hpp"

namespace duet {

namespace {

constexpr auto alert_kind_words =
    std::to_array<std::string_view>({"node", "fencing", "resource", "attribute", "health", "summary", "test"});
constexpr Duration alert_timeout_max = 1h;

std::optional<std::set<AlertKind>> parse_alert_kinds(std::string_view text) {
  std::set<AlertKind> kinds;
  for (std::size_t at = 0; at <= text.size();) {
    const std::size_t end = std::min(text.find(',', at), text.size());
    const auto index = std::ranges::find(alert_kind_words, text.substr(at, end - at)) - alert_kind_words.begin();
    if (index > static_cast<int>(AlertKind::health)) return std::nullopt;
    kinds.insert(static_cast<AlertKind>(index));
    at = end + 1;
  }
  return kinds;
}

/// Returns what is allowed instead, or an empty text if the option was applied.
std::string apply_alert_meta(const std::string& name, const std::string& value, AlertDestination& to) {
  if (name == "timeout") {
    const auto timeout = parse_duration(value);
    if (!timeout || *timeout > alert_timeout_max) return "a time of at most 1h, such as 30s";
    if (*timeout > 0s) to.timeout = *timeout;
  } else if (name == "timestamp-format") {
    if (to.is_webhook()) return "a webhook's times are always RFC 3339";
    to.timestamp_format = value;
  } else if (name == "kinds") {
    const auto kinds = parse_alert_kinds(value);
    if (!kinds) return "one or more of node, fencing, resource, attribute and health, separated by commas";
    to.kinds = *kinds;
  } else if (name == "summary" || name == "enabled") {
    const auto on = parse_bool(value);
    if (!on) return "true or false";
    (name == "summary" ? to.summary : to.enabled) = *on;
  } else {
    return "the meta options are timeout, timestamp-format, kinds, summary and enabled";
  }
  return {};
}

void inherit(const Attributes& options, const Attributes& meta, AlertDestination& to) {
  for (const auto& [name, value] : options) to.options[name] = value;
  for (const auto& [name, value] : meta) static_cast<void>(apply_alert_meta(name, value, to));
}

}  // namespace

std::string_view to_string(AlertKind kind) {
  return alert_kind_words.at(static_cast<std::size_t>(kind));
}

std::vector<AlertDestination> destinations_of(const Alert& alert) {
  AlertDestination own{.id = alert.id, .alert = alert.id, .path = alert.path, .recipient = {}, .options = {}};
  inherit(alert.options, alert.meta, own);
  if (own.is_webhook()) {
    if (const auto url = own.options.extract("url")) own.recipient = url.mapped();
  }
  std::vector<AlertDestination> all;
  if (own.is_webhook() ? !own.recipient.empty() : alert.recipients.empty()) all.push_back(own);
  for (const AlertRecipient& recipient : alert.recipients) {
    AlertDestination& next = all.emplace_back(own);
    next.id = recipient.id;
    next.recipient = recipient.value;
    inherit(recipient.options, recipient.meta, next);
    next.enabled = next.enabled && own.enabled;
  }
  return all;
}

bool exposes_token(const AlertDestination& to) {
  return to.is_webhook() && to.enabled && to.recipient.starts_with("http://") &&
         exposes_credential(to.recipient, to.options.contains("token"));
}

const Alert* alert_of_recipient(const ClusterConfig& config, std::string_view recipient) {
  const auto found = std::ranges::find_if(config.alerts, [&](const Alert& alert) {
    return std::ranges::contains(alert.recipients, recipient, &AlertRecipient::id);
  });
  return found == config.alerts.end() ? nullptr : &*found;
}

std::string exported_alert_value(const std::string& value) {
  const bool is_url = value.starts_with("https://") || value.starts_with("http://");
  return is_url ? public_url(value) : value;
}

std::vector<Alert> exported_alerts(std::vector<Alert> alerts) {
  const auto hide_urls = [](Attributes& options) {
    for (auto& [name, value] : options) value = exported_alert_value(value);
  };
  for (Alert& alert : alerts) {
    hide_urls(alert.options);
    for (AlertRecipient& recipient : alert.recipients) {
      recipient.value = exported_alert_value(recipient.value);
      hide_urls(recipient.options);
    }
  }
  return alerts;
}

namespace validation {

namespace {

class AlertCheck {
 public:
  explicit AlertCheck(Findings& out) : out_{out} {}

  void run(const Alert& alert) {
    size_ = 0;
    common(alert, alert);
    text("path", alert.path);
    if (!alert.path.empty() && !alert.path.starts_with('/')) {
      refuse(formatted("path '{}' is not absolute", escape_line(alert.path, 80)), "give the agent's full path");
    }
    if (alert.path.empty() && destinations_of(alert).empty()) {
      warning(out_, alert.id, formatted("alert {}: the webhook has no URL, so it sends nothing", subject_),
              formatted("duet alert update {} url=URL", subject_));
    }
    for (const AlertDestination& to : destinations_of(alert)) {
      if (!exposes_token(to)) continue;
      // No error, because 0.6.0 has stored such webhooks, and their configuration must stay valid.
      warning(out_, alert.id,
              formatted("webhook {} sends nothing, because its token would travel without TLS", escape_line(to.id, 80)),
              "give it an https:// URL");
    }
    for (const AlertRecipient& recipient : alert.recipients) {
      common(alert, recipient);
      text("value", recipient.value);
      if (recipient.value.empty()) refuse("the recipient has no value", "value=VALUE");
      if (!alert.path.empty()) continue;
      url(recipient.value);
      if (recipient.options.contains("url")) refuse("a recipient has no option 'url'", "its value is the URL");
    }
    subject_ = escape_line(alert.id, 80);
    if (alert.recipients.size() > limits::alert_recipients || size_ > limits::alert_size) {
      refuse(formatted("it has more than {} recipients or {} bytes", limits::alert_recipients, limits::alert_size),
             "divide its recipients among several alerts");
    }
  }

 private:
  void refuse(const std::string& what, std::string fix) {
    error(out_, subject_, formatted("alert {}: {}", subject_, what), std::move(fix));
  }

  void text(std::string_view what, std::string_view value) {
    constexpr std::size_t framing = 6;  // the most bytes that the stored form adds to a text
    size_ += value.size() + framing;
    if (value.starts_with("http") && value.ends_with(hidden_text)) {
      refuse("its URL is masked, as in an export",
             "give the whole URL; 'duet alert config' shows it on the old cluster");
    }
    if (is_utf8(value) && value.find_first_of(std::string_view{"\n\r\0", 3}) == std::string_view::npos) return;
    refuse(formatted("{} is not one line of UTF-8 text", escape_line(what, 80)), {});
  }

  template <class Object>
  void common(const Alert& alert, const Object& object) {
    subject_ = escape_line(object.id, 80);
    if (!is_valid_id(object.id)) {
      refuse("this is not a valid id", "a letter or '_', then letters, digits, '.', '_' or '-'; at most 64 characters");
    }
    if (!ids_.insert(object.id).second) refuse("another alert or recipient has this id", "choose another id");
    text("id", object.id);
    text("description", object.description);
    if (object.options.size() > options_max) refuse(formatted("it has more than {} options", options_max), {});
    for (const auto& [name, value] : object.options) {
      pair(name, value);
      if (alert.path.empty()) webhook_option(name, value);
    }
    AlertDestination scratch{.id = {}, .alert = {}, .path = alert.path, .recipient = {}, .options = {}};
    for (const auto& [name, value] : object.meta) {
      pair(name, value);
      if (std::string allowed = apply_alert_meta(name, value, scratch); !allowed.empty()) {
        refuse(formatted("meta option {}={} is not valid", escape_line(name, 80), escape_line(value, 80)),
               std::move(allowed));
      }
    }
  }

  void pair(const std::string& name, const std::string& value) {
    size_ += name.size() + 6;
    text(name, value);
    if (value.empty()) refuse(formatted("option '{}' has no value", escape_line(name, 80)), "leave it out");
    if (is_valid_id(name)) return;
    refuse(formatted("'{}' is not a valid option name", escape_line(name, 80)), "letters, digits, '_', '.' and '-'");
  }

  void webhook_option(const std::string& name, const std::string& value) {
    if (name == "url") return url(value);
    if (name == "ca-file" && !value.starts_with('/')) refuse("ca-file is not an absolute path", "give the full path");
    if (name == "format" && value != "duet" && value != "slack" && value != "teams" && value != "alertmanager")
      refuse(formatted("there is no format '{}'", escape_line(value, 80)), "duet, slack, teams or alertmanager");
    if (name == "format" || name == "ca-file" || name == "secret" || name == "token") return;
    refuse(formatted("a webhook has no option '{}'", escape_line(name, 80)), "url, format, secret, token or ca-file");
  }

  /// Error messages do not quote the URL, because it may contain a password.
  void url(std::string_view value) {
    const bool scheme = value.starts_with("https://") || value.starts_with("http://");
    const std::string_view rest = scheme ? value.substr(value.find("//") + 2) : std::string_view{};
    const std::string_view host = rest.substr(0, rest.find_first_of("/?#"));
    const bool plain = std::ranges::all_of(value, [](char c) { return c > ' ' && c < 0x7F; });
    if (host.empty() || host.starts_with(':') || !plain) {
      refuse("the webhook's URL is not valid", "https://HOST[:PORT]/PATH, in ASCII and without blanks");
    } else if (host.contains('@')) {
      refuse("the webhook's URL contains a user name or password",
             "use token=@FILE or secret=@FILE, which stay hidden");
    }
  }

  static constexpr std::size_t options_max = 64;
  Findings& out_;
  std::set<std::string> ids_;
  std::string subject_;
  std::size_t size_ = 0;
};

}  // namespace

void check_alerts(const ClusterConfig& config, Findings& out) {
  if (config.alerts.size() > limits::alerts) {
    error(out, {}, formatted("{} alerts exceed the limit of {}", config.alerts.size(), limits::alerts));
  }
  AlertCheck check{out};
  for (const Alert& alert : config.alerts) check.run(alert);
}

}  // namespace validation

}  // namespace duet
