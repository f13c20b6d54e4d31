// SPDX-License-Identifier: Apache-2.0
// Reading of attribute and operation arguments, as pcs takes them.
#include "cli/words/arguments.hpp"

#include <algorithm>
#include <array>
#include <ctime>

#include "cli/words/words.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/text.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

const std::vector<std::string>& operation_names() {
  static const std::vector<std::string> names{"monitor", "start",        "stop",       "status",
                                              "reload",  "reload-agent", "promote",    "demote",
                                              "notify",  "migrate_from", "migrate_to", "validate-all"};
  return names;
}

const std::vector<std::string>& option_names() {
  static const std::vector<std::string> names{
      "interval",        "timeout",        "on-fail",     "enabled",         "start-delay", "role",
      "interval-origin", "record-pending", "description", "OCF_CHECK_LEVEL", "id",          "name"};
  return names;
}

bool contains(const std::vector<std::string>& list, std::string_view word) {
  return std::ranges::contains(list, word);
}

bool is_keyword(std::string_view word) {
  constexpr std::array<std::string_view, 8> keywords{"op",         "meta",   "group",  "clone",
                                                     "promotable", "master", "bundle", "params"};
  return std::ranges::contains(keywords, word);
}

Outcome<void> add_attribute(Attributes& attributes, std::string_view word, std::string_view where) {
  auto pair = name_value(word);
  if (!pair) return usage_failure(formatted("{} {} is not name=value", where, cited(word)));
  if (pair->second.size() > limits::parameter_value_length) {
    return usage_failure(formatted("the value of {} has {} bytes, at most {}", cited(pair->first), pair->second.size(),
                                   limits::parameter_value_length));
  }
  if (!is_utf8(pair->second) || pair->second.find('\n') != std::string::npos) {
    return usage_failure(formatted("the value of {} must be one line of UTF-8 text", cited(pair->first)));
  }
  const auto [known, fresh] = attributes.emplace(pair->first, pair->second);
  if (!fresh && known->second != pair->second) {
    return usage_failure(
        formatted("{} is given twice: {} and {}", cited(pair->first), cited(known->second), cited(pair->second)));
  }
  return {};
}

class WordReader {
 public:
  explicit WordReader(const std::vector<std::string>& words) : words_{words} {}

  Outcome<ResourceWords> run() {
    while (at_ < words_.size()) {
      const std::string& word = words_[at_++];
      Outcome<void> good;
      if (word == "op") {
        good = operations();
      } else if (word == "meta") {
        good = attributes(out_.meta, "meta attribute");
      } else if (word == "params") {
        good = attributes(out_.parameters, "parameter");
      } else if (word == "group") {
        good = group();
      } else if (word == "bundle") {
        return failure({.code = Exit::failed,
                        .id = "E24",
                        .what = "duet does not support bundles",
                        .fix = "use an agent for the container, such as ocf:heartbeat:podman"});
      } else if (is_keyword(word)) {
        good = clone(word);
      } else {
        good = add_attribute(out_.parameters, word, "argument");
      }
      DUET_TRY(good);
    }
    return std::move(out_);
  }

 private:
  [[nodiscard]] bool more() const { return at_ < words_.size() && !is_keyword(words_[at_]); }

  Outcome<void> attributes(Attributes& into, std::string_view what) {
    const std::size_t before = at_;
    while (more()) {
      DUET_TRY(add_attribute(into, words_[at_], what));
      ++at_;
    }
    if (at_ == before) return usage_failure(formatted("'{}' needs at least one name=value", words_[before - 1]));
    return {};
  }

  /// op ACTION name=value... [ACTION name=value...]...
  Outcome<void> operations() {
    const std::size_t before = at_;
    while (more()) {
      const std::string& action = words_[at_++];
      if (action.find('=') != std::string::npos) {
        return usage_failure(formatted("'op' needs the name of an operation before {}", cited(action)),
                             formatted("op monitor {}", action.substr(0, 60)));
      }
      OperationWords operation{action, {}};
      while (more() && words_[at_].find('=') != std::string::npos) {
        DUET_TRY(add_attribute(operation.options, words_[at_], "operation option"));
        ++at_;
      }
      if (operation.options.empty()) {
        return usage_failure(formatted("operation {} has no options", cited(action)), "op monitor interval=30s");
      }
      out_.operations.push_back(std::move(operation));
    }
    if (at_ == before) {
      return usage_failure("'op' needs the name of an operation and at least one option", "op monitor interval=30s");
    }
    return {};
  }

  Outcome<void> clone(const std::string& keyword) {
    if (out_.clone) return usage_failure("only one of 'clone' and 'promotable' can be given");
    out_.clone = CloneWords{keyword != "clone", keyword == "master" ? "-master" : "-clone"};
    if (more() && words_[at_].find('=') == std::string::npos) out_.clone->id = words_[at_++];
    return more() ? attributes(out_.clone->meta, "clone option") : Outcome<void>{};
  }

  Outcome<void> group() {
    if (at_ >= words_.size()) return usage_failure("'group' needs the id of a group");
    out_.group = words_[at_++];
    if (at_ + 1 < words_.size() && (words_[at_] == "before" || words_[at_] == "after")) {
      (words_[at_] == "before" ? out_.before : out_.after) = words_[at_ + 1];
      at_ += 2;
    }
    return {};
  }

  const std::vector<std::string>& words_;
  std::size_t at_ = 0;
  ResourceWords out_;
};

std::unexpected<Failure> bad_on_fail(const std::string& text) {
  std::vector<std::string> names;
  for (const auto value : enum_values<OnFail>) names.emplace_back(to_string(value));
  const std::string guess = did_you_mean(text, names);
  return usage_failure(formatted("{} is not an on-fail value", cited(text)),
                       guess.empty() ? "one of: " + join(names, ", ") : guess);
}

Outcome<void> set_operation_role(Operation& operation, const std::string& value) {
  const auto role = parse_role(value);
  if (!role && ascii_lower(value) != "stopped") {
    return usage_failure(formatted("{} is not a role", cited(value)), "Started, Stopped, Promoted or Unpromoted");
  }
  operation.extra["role"] = role ? to_string(*role) : "Stopped";
  return {};
}

Outcome<void> set_option(Operation& operation, const std::string& name, const std::string& value) {
  if (name == "interval" || name == "timeout" || name == "start-delay") {
    auto time = DUET_TRY(to_duration(name, value));
    if (name == "interval") operation.interval = time;
    if (name == "timeout") operation.timeout = time;
    if (name == "start-delay") operation.start_delay = time;
  } else if (name == "on-fail") {
    operation.on_fail = enum_from_text<OnFail>(ascii_lower(value) == "migrate" ? "ban" : value);
    if (!operation.on_fail) return bad_on_fail(value);
  } else if (name == "enabled") {
    const auto parsed = parse_bool(value);
    if (!parsed) return usage_failure(formatted("enabled {} is neither true nor false", cited(value)));
    operation.enabled = *parsed;
  } else if (name == "role") {
    return set_operation_role(operation, value);
  } else if (name == "name" && value != operation.action) {
    return usage_failure(formatted("operation {} cannot have the name {}", operation.action, cited(value)),
                         "omit name=; the word after 'op' names the operation");
  } else if (!contains(option_names(), name)) {
    const std::string guess = did_you_mean(name, option_names());
    return usage_failure(formatted("{} is not an option of an operation", cited(name)),
                         guess.empty() ? "one of: " + join(option_names(), ", ") : guess);
  } else if (name != "id" && name != "name") {
    operation.extra[name] = value;
  }
  return {};
}

}  // namespace

Outcome<Duration> to_duration(std::string_view option, const std::string& text) {
  auto parsed = parse_duration(text);
  if (parsed) return *parsed;
  return usage_failure(formatted("{} {} is not a time", option, cited(text)),
                       formatted("{}=30s; also 30 (seconds), 2min, 500ms, 1h", option));
}

Outcome<ResourceWords> parse_resource_words(const std::vector<std::string>& words) {
  return WordReader{words}.run();
}

Outcome<Attributes> parse_attributes(const std::vector<std::string>& words, bool may_be_empty) {
  Attributes attributes;
  for (const auto& word : words) {
    DUET_TRY(add_attribute(attributes, word, "argument"));
  }
  if (attributes.empty() && !may_be_empty) return usage_failure("at least one name=value is needed");
  return attributes;
}

Outcome<Operation> to_operation(const OperationWords& words) {
  if (!contains(operation_names(), words.action)) {
    const std::string guess = did_you_mean(words.action, operation_names());
    return usage_failure(formatted("{} is not an operation", cited(words.action)),
                         guess.empty() ? "one of: " + join(operation_names(), ", ") : guess);
  }
  Operation operation;
  operation.action = words.action;
  for (const auto& [name, value] : words.options) {
    DUET_TRY(set_option(operation, name, value));
  }
  if (words.action == "monitor" && !words.options.contains("interval")) operation.interval = 60s;
  if (words.action != "monitor" && words.action != "status" && operation.interval.count() != 0) {
    return usage_failure(formatted("operation {} does not repeat: it has no interval", words.action),
                         "only monitor has an interval");
  }
  return operation;
}

bool watches_stopped(const Operation& operation) {
  const auto role = operation.extra.find("role");
  return role != operation.extra.end() && role->second == "Stopped";
}

std::vector<std::pair<std::string, std::string>> operation_options(const Operation& operation) {
  std::vector<std::pair<std::string, std::string>> options;
  options.emplace_back("interval", operation_time(operation.interval));
  if (operation.timeout) options.emplace_back("timeout", operation_time(*operation.timeout));
  if (operation.on_fail) options.emplace_back("on-fail", to_string(*operation.on_fail));
  if (!operation.enabled) options.emplace_back("enabled", "false");
  if (operation.start_delay.count() != 0) options.emplace_back("start-delay", operation_time(operation.start_delay));
  for (const auto& [name, value] : operation.extra) options.emplace_back(name, value);
  return options;
}

void drop_empty(Attributes& attributes) {
  std::erase_if(attributes, [](const auto& entry) { return entry.second.empty(); });
}

Outcome<Filters> take_filters(const std::vector<std::string>& words, const std::vector<std::string>& allowed) {
  Filters filters;
  for (const auto& word : words) {
    auto pair = name_value(word);
    if (!pair) {
      filters.rest.push_back(word);
      continue;
    }
    if (!contains(allowed, pair->first)) {
      const std::string guess = did_you_mean(pair->first, allowed);
      return usage_failure(formatted("no filter {}", cited(pair->first)),
                           guess.empty() ? "one of: " + join(allowed, ", ") : guess);
    }
    filters.values[pair->first] = pair->second;
  }
  return filters;
}

Outcome<Score> to_score(std::string_view text) {
  auto score = Score::parse(text);
  if (score) return *score;
  return usage_failure(formatted("{} is not a score", cited(text)), "a whole number, INFINITY or -INFINITY");
}

std::optional<Duration> lifetime_until(std::string end, std::int64_t now_ms) {
  std::ranges::replace(end, 'T', ' ');
  std::tm parts{};
  const char* rest = strptime(end.c_str(), "%Y-%m-%d %H:%M:%S %z", &parts);
  if (rest == nullptr || *rest != '\0') return std::nullopt;
  const std::int64_t offset = parts.tm_gmtoff;
  const std::int64_t left_ms = (timegm(&parts) - offset) * 1000 - now_ms;
  constexpr std::int64_t longest_s = std::int64_t{365} * 24 * 3600;
  return std::chrono::seconds{left_ms <= 0 ? 0 : std::min(left_ms / 1000 + 1, longest_s)};
}

}  // namespace duet::cli
