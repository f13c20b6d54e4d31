// SPDX-License-Identifier: Apache-2.0
// Parsing and printing of durations without floating point.
#include "core/base/duration_text.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <optional>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet {

namespace {

struct Unit {
  std::string_view name;
  Duration length;
};

constexpr std::array<Unit, 10> units{{{"", 1s},
                                      {"s", 1s},
                                      {"sec", 1s},
                                      {"ms", 1ms},
                                      {"us", 1us},
                                      {"m", 1min},
                                      {"min", 1min},
                                      {"h", 1h},
                                      {"hr", 1h},
                                      {"d", 24h}}};

constexpr Duration longest = 24h * 3652;

/// One letter of an ISO 8601 duration; nullopt: none, or of no fixed length (a year, a month).
std::optional<Duration> iso_unit(char letter, bool time_of_day) {
  if (letter == 'D' && !time_of_day) return 24h;
  if (letter == 'W' && !time_of_day) return 7 * 24h;
  if (letter == 'H' && time_of_day) return 1h;
  if (letter == 'M' && time_of_day) return 1min;
  if (letter == 'S' && time_of_day) return 1s;
  return std::nullopt;
}

/// What follows the 'P': "1DT12H", "T5M", "0Y0M0DT0H5M0S".
std::optional<Duration> parse_iso(std::string_view text) {
  Duration sum{0};
  bool time_of_day = false;
  bool number_after = false;  // of the 'P' or of the last 'T'
  while (!text.empty()) {
    if (text.front() == 'T' && !time_of_day) {
      time_of_day = true;
      number_after = false;
      text.remove_prefix(1);
      continue;
    }
    std::int64_t number = 0;
    const auto [end, ec] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (ec != std::errc{} || number < 0 || end == text.data() + text.size()) return std::nullopt;
    const bool without_length = !time_of_day && (*end == 'Y' || *end == 'M');
    const auto unit = iso_unit(*end, time_of_day);
    if (!unit && !(without_length && number == 0)) return std::nullopt;
    if (unit && number > (longest - sum) / *unit) return std::nullopt;
    if (unit) sum += number * *unit;
    number_after = true;
    text.remove_prefix(static_cast<std::size_t>(end - text.data()) + 1);
  }
  if (!number_after) return std::nullopt;
  return sum;
}

}  // namespace

Result<Duration> parse_duration(std::string_view text) {
  if (!text.empty() && text.front() == 'P') {
    if (const auto iso = parse_iso(text.substr(1))) return *iso;
  }
  std::int64_t number = 0;
  const auto [end, ec] = std::from_chars(text.data(), text.data() + text.size(), number);
  const std::string unit_text = ascii_lower(std::string_view{end, text.data() + text.size()});
  const auto* unit = std::find_if(units.begin(), units.end(), [&](const Unit& u) { return u.name == unit_text; });
  if (ec != std::errc{} || number < 0 || unit == units.end() || number > longest / unit->length) {
    return fail(Errc::invalid_argument, formatted("'{}' is not a time", escape_line(text, 80)), {},
                "a number of seconds, or with a unit: 30s, 2min, 500ms, 1h, PT5M");
  }
  return number * unit->length;
}

std::string format_duration(Duration duration) {
  const auto count = duration.count();
  if (count != 0 && count % Duration{1h}.count() == 0) return formatted("{}h", duration / 1h);
  if (count != 0 && count % Duration{1min}.count() == 0) return formatted("{}min", duration / 1min);
  if (count % Duration{1s}.count() == 0) return formatted("{}s", duration / 1s);
  if (count % Duration{1ms}.count() == 0) return formatted("{}ms", duration / 1ms);
  return formatted("{}us", duration / 1us);
}

std::string age_text(std::int64_t ms) {
  const std::int64_t seconds = ms < 0 ? 0 : ms / 1000;
  if (seconds < 120) return std::to_string(seconds) + "s";
  if (seconds < 7200) return std::to_string(seconds / 60) + "min";
  if (seconds < 172'800) return std::to_string(seconds / 3600) + "h";
  return std::to_string(seconds / 86'400) + "d";
}

}  // namespace duet
