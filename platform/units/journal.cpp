// SPDX-License-Identifier: Apache-2.0
// See journal.hpp.
#include "platform/units/journal.hpp"

#include <systemd/sd-journal.h>

#include <algorithm>
#include <deque>
#include <memory>
#include <string_view>
#include <thread>
#include <vector>

#include "core/agentapi/service_log.hpp"
#include "core/base/text.hpp"

namespace duet::units {

namespace {

constexpr std::size_t told = 3;
constexpr std::size_t own_lines_max = 200;  ///< enough to reach the error above a stack trace
constexpr int looked_at = 2000;             ///< a service that floods the journal must not hold us for long

struct Close {
  void operator()(sd_journal* journal) const { sd_journal_close(journal); }
};

std::string field(sd_journal* journal, const std::string& name) {
  const void* data = nullptr;
  std::size_t size = 0;
  if (sd_journal_get_data(journal, name.c_str(), &data, &size) < 0) return {};
  return std::string{std::string_view{static_cast<const char*>(data), size}.substr(name.size() + 1)};
}

struct UnitEnd {
  std::vector<ServiceLine> own_lines;  ///< oldest first
  std::string complaint;
  bool failure_seen = false;
};

/// Backwards through the entries that match.
UnitEnd read_unit_end(sd_journal* journal, const std::string& unit, WallTime since) {
  constexpr std::string_view unit_failed = "d9b373ed55a64feb8242e02dbe79a49c";  // SD_MESSAGE_UNIT_FAILURE_RESULT
  UnitEnd end;
  if (sd_journal_seek_tail(journal) < 0) return end;
  for (int i = 0; i < looked_at && sd_journal_previous(journal) > 0; ++i) {
    std::uint64_t at = 0;
    if (sd_journal_get_realtime_usec(journal, &at) < 0 || static_cast<std::int64_t>(at / 1000) < since.unix_ms) break;
    const std::string priority = field(journal, "PRIORITY");
    if (field(journal, "UNIT") != unit) {
      const bool is_error = !priority.empty() && priority <= "3";
      if (end.own_lines.size() < own_lines_max) end.own_lines.push_back({field(journal, "MESSAGE"), is_error});
      continue;
    }
    end.failure_seen = end.failure_seen || field(journal, "MESSAGE_ID") == unit_failed;
    if (!priority.empty() && priority <= "5") end.complaint = field(journal, "MESSAGE");  // 5 is a notice
  }
  std::ranges::reverse(end.own_lines);
  if (end.complaint.starts_with(unit + ": ")) end.complaint.erase(0, unit.size() + 2);
  return end;
}

}  // namespace

std::string last_words_of(const std::string& unit, WallTime since) {
  sd_journal* raw = nullptr;
  if (sd_journal_open(&raw, SD_JOURNAL_LOCAL_ONLY | SD_JOURNAL_SYSTEM) < 0) return {};
  const std::unique_ptr<sd_journal, Close> journal{raw};
  const auto match = [raw](const std::string& text) {
    return sd_journal_add_match(raw, text.data(), text.size()) >= 0;
  };
  // Any user can write an entry with UNIT=.
  if (!match("_SYSTEMD_UNIT=" + unit) || sd_journal_add_disjunction(raw) < 0 || !match("UNIT=" + unit) ||
      !match("_UID=0")) {
    return {};
  }
  UnitEnd end = read_unit_end(raw, unit, since);
  for (int round = 0; round < 10 && !end.failure_seen; ++round) {
    std::this_thread::sleep_for(10ms);
    end = read_unit_end(raw, unit, since);
  }
  const std::string named = line_naming_error(end.own_lines);
  return named + (named.empty() || end.complaint.empty() ? "" : "; ") + end.complaint;
}

std::string complaints_of(const std::string& service, WallTime since) {
  sd_journal* raw = nullptr;
  if (sd_journal_open(&raw, SD_JOURNAL_LOCAL_ONLY | SD_JOURNAL_SYSTEM) < 0) return {};
  const std::unique_ptr<sd_journal, Close> journal{raw};
  // By its name, not by its unit: of a process that has ended already the journal does not know the unit.
  const std::string match = "SYSLOG_IDENTIFIER=" + service;
  if (sd_journal_add_match(raw, match.data(), match.size()) < 0) return {};
  if (sd_journal_seek_realtime_usec(raw, static_cast<std::uint64_t>(since.unix_ms) * 1000) < 0) return {};
  std::deque<std::string> found;
  for (int i = 0; i < looked_at && sd_journal_next(raw) > 0; ++i) {
    const std::string priority = field(raw, "PRIORITY");
    if (priority.empty() || priority > "4") continue;  // one digit; 4 is a warning
    const std::string message = field(raw, "MESSAGE");
    found.emplace_back(trimmed_front(message, " "));
    if (found.size() > told) found.pop_front();
  }
  std::string text;
  for (const std::string& message : found) text += (text.empty() ? "" : "; ") + message;
  return text;
}

}  // namespace duet::units
