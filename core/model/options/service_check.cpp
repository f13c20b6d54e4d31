// SPDX-License-Identifier: Apache-2.0
// See service_check.hpp.
#include "core/model/options/service_check.hpp"

#include <algorithm>
#include <array>

#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/config/own_address.hpp"
#include "core/model/options/options.hpp"
#include "core/model/state/readiness.hpp"

namespace duet {

namespace {

constexpr std::array<std::string_view, 5> verdict_words{"passed", "failed", "refused", "impossible", "begun"};
constexpr std::size_t check_reason_max = 200;
constexpr std::size_t check_line_max = 2048;

/// Removes what precedes the first separator from `text`, with that separator, and returns it.
std::string_view cut_at(std::string_view& text, char separator) {
  const std::string_view first = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(text.size(), first.size() + 1));
  return first;
}

template <class Number>
bool read_between(std::string_view text, Number least, Number most, Number& into) {
  const auto number = parse_between(text, least, most);
  if (number) into = *number;
  return number.has_value();
}

template <Duration ServiceCheck::*member, int least_ms>
bool read_check_time(std::string_view text, ServiceCheck& into) {
  const auto time = parse_duration(text);
  if (time) into.*member = *time;
  return time && *time >= least_ms * 1ms && *time <= 24h;
}

bool is_url_host(std::string_view host) {
  const bool bracketed = host.starts_with('[') && host.ends_with(']');
  const std::string name = ascii_lower(bracketed ? host.substr(1, host.size() - 2) : host);
  const char* const allowed = bracketed ? "0123456789abcdef:." : "0123456789abcdefghijklmnopqrstuvwxyz.-_";
  return !name.empty() && name.find_first_not_of(allowed) == std::string::npos;
}

/// A user or password is refused, because the URL appears in the status, the log and the process list.
bool read_check_url(std::string_view text, ServiceCheck& into) {
  into.url = text;
  if (!into.is_tcp() && !text.starts_with("http://") && !text.starts_with("https://")) return false;
  if (!std::ranges::all_of(text, [](char c) { return c > ' ' && c < '\x7f'; })) return false;
  text.remove_prefix(text.find("//") + 2);
  const std::string_view authority = cut_at(text, '/');
  if (is_url_host(authority)) return !into.is_tcp();
  const std::size_t colon = authority.rfind(':');
  unsigned port = 0;
  return colon != std::string_view::npos && is_url_host(authority.substr(0, colon)) &&
         read_between(authority.substr(colon + 1), 1U, 65535U, port) && (!into.is_tcp() || text.empty());
}

bool read_check_statuses(std::string_view text, ServiceCheck& into) {
  while (!text.empty()) {
    const std::string_view range = cut_at(text, ',');
    const std::size_t dash = range.find('-');
    auto& [first, last] = into.statuses.emplace_back();
    if (!read_between(range.substr(0, dash), 200U, 599U, first) ||
        !read_between(dash == std::string_view::npos ? range : range.substr(dash + 1), first, 599U, last)) {
      return false;
    }
  }
  return !into.statuses.empty();
}

constexpr auto all_check_options = std::to_array<CheckOption>({
    {check_url_name, "", "tcp://HOST:PORT or http[s]://HOST[:PORT][/PATH], without a user or password",
     "What must answer while the resource runs; asked from the node that runs it", read_check_url},
    {check_script_name, "", "the name of a test in /etc/duet/readiness.conf on each node; not a path",
     "Instead of a URL: a program that must exit with 0 while the resource runs",
     [](std::string_view value, ServiceCheck& into) { return is_list_name(into.script.assign(value)); }},
    {"check-status", "200-599", "HTTP statuses from 200 to 599, such as 200 or 200-299,401",
     "The statuses that pass; by default any answer does", read_check_statuses},
    {"check-text", "", "text",
     "Must occur in the first 64 KiB of the HTTP body, of a script's output, or of what a TCP server sends unasked",
     [](std::string_view value, ServiceCheck& into) { return !into.text.assign(value).empty(); }},
    {"check-interval", "1s", "a time from 10ms to 24h", "Time from the beginning of one attempt to the next",
     read_check_time<&ServiceCheck::interval, 10>},
    {"check-timeout", "1s", "a time from 10ms to 24h", "An attempt fails after this time",
     read_check_time<&ServiceCheck::timeout, 10>},
    {"check-failures", "3", "a number from 1 to 1000", "So many failed attempts in a row fail the resource's monitor",
     [](std::string_view value, ServiceCheck& into) { return read_between(value, 1U, 1000U, into.failures); }},
    {"check-start-period", "1min", "a time up to 24h",
     "Failed attempts do not count for this long, unless one has passed",
     read_check_time<&ServiceCheck::start_period, 0>},
    {"check-kill-after", "0s", "a time up to 24h",
     "After a failed check, the service's processes are killed if its stop or demote takes this long; 0s: never",
     read_check_time<&ServiceCheck::kill_after, 0>},
    {"check-role", "Started", "Started, Promoted or Unpromoted",
     "The instances of a promotable clone that are checked; Started: all",
     [](std::string_view value, ServiceCheck& into) {
       into.role = parse_role(value).value_or(into.role);
       return parse_role(value).has_value();
     }},
    {"check-ca-file", "", "an absolute path", "The certificates that HTTPS trusts instead of the system's",
     [](std::string_view value, ServiceCheck& into) { return into.ca_file.assign(value).starts_with('/'); }},
    {"check-verify", "true", "true or false", "false: HTTPS accepts any certificate",
     [](std::string_view value, ServiceCheck& into) {
       into.verify = parse_bool(value).value_or(true);
       return parse_bool(value).has_value();
     }},
    {check_carrier_name, "true", "true or false", "false: an address does not fail when its interface has no carrier",
     [](std::string_view value, ServiceCheck& /*into*/) { return parse_bool(value).has_value(); }},
});

bool leaves_carrier_to_duet(const AgentRef& agent) {
  return traits_of(agent).overlooks_carrier || is_own_address(agent);
}

}  // namespace

bool ServiceCheck::accepts(long status) const {
  return std::ranges::any_of(statuses, [&](const auto& range) {
    return std::cmp_less_equal(range.first, status) && std::cmp_less_equal(status, range.second);
  });
}

bool CheckOption::allows(std::string_view value) const {
  ServiceCheck unused;
  return read(value, unused);
}

std::span<const CheckOption> check_options() {
  return all_check_options;
}

const CheckOption* check_option(std::string_view name) {
  const auto* const found = std::ranges::find(all_check_options, name, &CheckOption::name);
  return found == all_check_options.end() ? nullptr : found;
}

bool is_monitored_as(const Primitive& primitive, bool promoted) {
  return std::ranges::any_of(primitive.operations, [&](const Operation& one) {
    const auto role = one.extra.find("role");
    if (role != one.extra.end() && ascii_lower(role->second) == "stopped") return false;
    return one.is_recurring_monitor() && one.enabled && (role_of(one) == ResourceRole::promoted) == promoted;
  });
}

bool has_check(const Attributes& meta) {
  return meta.contains(check_url_name) || meta.contains(check_script_name);
}

Attributes check_settings(const Attributes& meta) {
  if (!has_check(meta)) return {};
  Attributes settings = meta;
  std::erase_if(settings, [](const auto& item) {
    return item.first == check_carrier_name || check_option(item.first) == nullptr;
  });
  return settings;
}

Attributes check_settings_in_role(const ClusterConfig& config, const Primitive& primitive, bool promoted) {
  Attributes settings = check_settings(primitive.meta);
  if (settings.empty() || !is_promotable(config, primitive.id)) return settings;
  const auto check = parse_check(settings);
  return check && check->role == (promoted ? ResourceRole::unpromoted : ResourceRole::promoted) ? Attributes{}
                                                                                                : settings;
}

std::vector<std::string> check_environment(const Attributes& settings) {
  std::vector<std::string> environment;
  for (const auto& [name, value] : settings) environment.push_back(formatted("{}={}", name, value));
  return environment;
}

Duration lengthened_start_period(Duration configured, std::uint32_t unanswered_starts) {
  if (unanswered_starts == 0) return configured;
  const Duration doubled = std::max<Duration>(configured, 5s) * (1U << std::min(unanswered_starts, 8U));
  return std::max(configured, std::min<Duration>(doubled, 15min));
}

Result<ServiceCheck> parse_check(const Attributes& settings) {
  ServiceCheck check;
  const std::string_view required = settings.contains(check_script_name) ? check_script_name : check_url_name;
  for (const CheckOption& option : all_check_options) {
    const auto given = settings.find(std::string{option.name});
    const std::string_view value = given == settings.end() ? option.default_value : given->second;
    if ((value.empty() && option.name != required) || option.read(value, check)) continue;
    return fail(Errc::invalid_argument, formatted("'{}' is not a value of {}", escape_line(value, 80), option.name), "",
                std::string{option.allowed});
  }
  return check;
}

bool checks_carrier(const Primitive& primitive) {
  // duet-execd does not see the interfaces of another namespace.
  const auto space = primitive.parameters.find("network_namespace");
  if (!leaves_carrier_to_duet(primitive.agent) || (space != primitive.parameters.end() && !space->second.empty()))
    return false;
  return !ignores_carrier(primitive);
}

bool ignores_carrier(const Primitive& primitive) {
  const auto given = primitive.meta.find(check_carrier_name);
  return given != primitive.meta.end() && !parse_bool(given->second).value_or(true);
}

std::string_view why_check_is_idle(const ClusterConfig& config, std::string_view owner, std::string_view name) {
  const Primitive* primitive = config.primitive(owner);
  if (primitive == nullptr) return "checks are not inherited; set it on the resource itself";
  if (name == check_carrier_name)
    return leaves_carrier_to_duet(primitive->agent) ? "" : "it is for the address agents IPaddr2 and IPaddr";
  if (!has_check(primitive->meta)) return "the resource has no check-url or check-script";
  const auto check = parse_check(primitive->meta);
  if (!check) return "";
  const bool promotable = is_promotable(config, owner);
  if (name == "check-status" && check->is_tcp()) return "a TCP check has no status";
  if (name == "check-status" && check->is_script()) return "a script has no HTTP status";
  if (name == check_script_name && !check->is_script()) return "a resource has one check; remove its check-url";
  if (name == "check-role" && !promotable) return "the resource is not in a promotable clone";
  if ((name == "check-ca-file" || name == "check-verify") && !check->url.starts_with("https:"))
    return "it is for HTTPS";
  if (name == "check-ca-file" && !check->verify) return "check-verify is false";
  if (name != check_url_name && name != check_script_name) return "";
  if (promotable && check->role != ResourceRole::unpromoted && !is_monitored_as(*primitive, true)) {
    return "the promoted instance has no recurring monitor that could fail";
  }
  const bool only_promoted = promotable && check->role == ResourceRole::promoted;
  return only_promoted || is_monitored_as(*primitive, false) ? "" : "there is no recurring monitor that could fail";
}

bool has_service_checks(const ClusterConfig& config) {
  return std::ranges::any_of(config.primitives, [](const Primitive& one) { return has_check(one.meta); });
}

std::string check_report_line(const CheckReport& report) {
  return formatted("{} {} {} {}\n", verdict_words.at(static_cast<std::size_t>(report.verdict)),
                   (report.began - Instant{}) / 1ms, (report.ended - Instant{}) / 1ms,
                   escape_line(report.why, check_reason_max));
}

std::optional<CheckReport> take_check_report(std::string& output) {
  if (!output.contains('\n') && output.size() < check_line_max) return std::nullopt;
  std::string_view rest = output;
  std::string_view line = cut_at(rest, '\n');
  CheckReport report{CheckVerdict::impossible, {}, {}, escape_line(line, check_reason_max), /*is_stray=*/true};
  const auto read_instant = [&line](Instant& into) {
    std::int64_t ms = 0;
    if (!read_between<std::int64_t>(cut_at(line, ' '), 0, Duration::max() / 1ms, ms)) return false;
    into = Instant{} + ms * 1ms;
    return true;
  };
  const auto* const word = std::ranges::find(verdict_words, cut_at(line, ' '));
  if (word != verdict_words.end() && read_instant(report.began) && read_instant(report.ended)) {
    report.verdict = static_cast<CheckVerdict>(word - verdict_words.begin());
    report.why = escape_line(line, check_reason_max);
    report.is_stray = false;
  }
  output.erase(0, output.size() - rest.size());
  return report;
}

}  // namespace duet
