// SPDX-License-Identifier: Apache-2.0
// See moment.hpp.
#include "cli/commands/diagnosis/moment.hpp"

#include <array>
#include <cctype>
#include <ctime>
#include <optional>

#include "cli/words/words.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"

namespace duet::cli {

namespace {

/// Takes ".123" out, of what events print; returns it in milliseconds.
std::int64_t take_fraction(std::string& text) {
  const auto dot = text.find('.');
  if (dot == std::string::npos) return 0;
  std::int64_t ms = 0;
  std::size_t end = dot + 1;
  for (std::int64_t weight = 100; end < text.size() && std::isdigit(static_cast<unsigned char>(text[end])) != 0;
       ++end) {
    ms += weight * (text[end] - '0');
    weight /= 10;
  }
  text.erase(dot, end - dot);
  return ms;
}

/// Seconds since 1970 if the whole text has this form; `zone`: it names its time zone. What it lacks is as in `day`.
std::optional<std::int64_t> read(const std::string& text, const char* form, bool zone, std::tm day) {
  const char* end = ::strptime(text.c_str(), form, &day);
  if (end == nullptr || *end != '\0') return std::nullopt;
  const long offset = day.tm_gmtoff;
  day.tm_isdst = -1;
  return zone ? ::timegm(&day) - offset : ::mktime(&day);
}

}  // namespace

Outcome<std::int64_t> to_moment(std::string_view option, const std::string& text, std::int64_t now_ms) {
  if (const auto ago = parse_duration(text); ago) return now_ms - *ago / 1ms;
  std::string rest = text;
  const std::int64_t fraction = take_fraction(rest);
  const std::time_t now = now_ms / 1000;
  std::tm today{};
  ::localtime_r(&now, &today);
  today.tm_hour = today.tm_min = today.tm_sec = 0;
  for (const char* form : {"%Y-%m-%dT%H:%M:%S%z", "%Y-%m-%d %H:%M:%S%z"}) {
    if (const auto seconds = read(rest, form, true, today)) return *seconds * 1000 + fraction;
  }
  for (const char* form :
       {"%Y-%m-%dT%H:%M:%S", "%Y-%m-%d %H:%M:%S", "%Y-%m-%d %H:%M", "%Y-%m-%d", "%H:%M:%S", "%H:%M", "@%s"}) {
    if (const auto seconds = read(rest, form, false, today)) return *seconds * 1000 + fraction;
  }
  return usage_failure(formatted("--{}={} is not a valid time", option, cited(text)),
                       "10min (ago), 15:04, 2026-11-22, \"2026-11-22 15:04:46\", or as duet events prints it");
}

}  // namespace duet::cli
