// SPDX-License-Identifier: Apache-2.0
// Targets of libqb's log and their filters.
#include "platform/log/log.hpp"

#include <qb/qbdefs.h>
#include <qb/qblog.h>

#include <cstdio>
#include <cstdlib>
#include <new>
#include <optional>
#include <thread>
#include <utility>

#include "core/base/escape.hpp"
#include "core/base/invariant.hpp"
#include "platform/clock/clock.hpp"
#include "platform/log/private_log.hpp"
#include "platform/log/rate_limit.hpp"
#include "platform/syslog/syslog_queue.hpp"

namespace duet::log {
namespace {

/// libqb's longest line; ours are cut before it cuts them.
constexpr int longest_line = 4000;
constexpr int blackbox_bytes = 64 * 1024;

struct State {
  Options options;
  RateLimit limit{100, 10s};
  std::optional<SyslogQueue> syslog;
  std::optional<SyslogQueue> private_log;  ///< a disk that hangs holds up nothing either
  bool open = false;
};

State& state() {
  static State only;
  return only;
}

std::uint8_t priority(Level level) {
  switch (level) {
    case Level::debug:
      return LOG_DEBUG;
    case Level::info:
      return LOG_INFO;
    case Level::notice:
      return LOG_NOTICE;
    case Level::warning:
      return LOG_WARNING;
    case Level::error:
      return LOG_ERR;
  }
  return LOG_ERR;
}

void enable(std::int32_t target, std::uint8_t least) {
  qb_log_filter_ctl(target, QB_LOG_FILTER_CLEAR_ALL, QB_LOG_FILTER_FILE, "*", LOG_TRACE);
  // Only our own lines: what libqb logs about itself names neither event nor reason. Its warnings do count.
  qb_log_filter_ctl(target, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE, "duet", least);
  qb_log_filter_ctl(target, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE, "*", LOG_WARNING);
  qb_log_ctl(target, QB_LOG_CONF_MAX_LINE_LEN, longest_line + 64);
  qb_log_ctl(target, QB_LOG_CONF_ENABLED, QB_TRUE);
}

void queue_for_syslog(std::int32_t /*target*/, qb_log_callsite* site, timespec* /*when*/, const char* line) {
  state().syslog->add(site->priority, line);
}

void put(Level level, std::string_view text, const std::string& suffix) {
  const std::string line = escape_line(text, longest_line) + suffix;
  // The place is the same for all lines: libqb keeps one record per place and priority for ever.
  qb_log_from_external_source("duet", "duet", "%s", priority(level), static_cast<std::uint32_t>(level), 0,
                              line.c_str());
}

std::string private_log_path() {
  return "/var/log/" + state().options.program + "/private.log";
}

void put_quoting(Level level, const Quoting& line, const std::string& suffix) {
  if (line.shown == line.whole || state().options.foreground) return put(level, line.whole, suffix);
  put(level, line.shown, suffix + " [whole line in " + private_log_path() + "]");
  write_private(level, line.whole);
}

/// `new` tries again when this returns, so a shortage is like a pause of the thread. An exception would destroy what is
/// half made, and Protobuf's messages do not survive that.
void out_of_memory() {
  constexpr Duration patience = 10s;  // as the watchdog of duetd; a new process may need less
  thread_local Instant began;
  thread_local Instant last;
  const Instant now = boot_now();
  if (now - std::exchange(last, now) > 1s) {
    began = now;
    static_cast<void>(std::fputs("out of memory: waiting for some\n", stderr));
  }
  if (now - began >= patience) std::abort();
  std::this_thread::sleep_for(20ms);
}

}  // namespace

void open(const Options& options) {
  State& log = state();
  log.options = options;
  qb_log_init(log.options.program.c_str(), LOG_DAEMON, LOG_EMERG);
  qb_log_ctl(QB_LOG_SYSLOG, QB_LOG_CONF_ENABLED, QB_FALSE);
  const std::uint8_t least = priority(options.least);
  if (options.foreground) {
    qb_log_format_set(QB_LOG_STDERR, "%T %p %b");
    enable(QB_LOG_STDERR, least);
  } else {
    // Not libqb's threaded target: its thread holds the lock of its queue while it writes.
    ::openlog(log.options.program.c_str(), LOG_PID, LOG_DAEMON);
    log.syslog.emplace(1s);
    log.private_log.emplace(1s, [path = private_log_path()](int /*priority*/, const std::string& line) {
      append_to_private_log(path, line);
    });
    enable(qb_log_custom_open(&queue_for_syslog, nullptr, nullptr, nullptr), least);
  }
  if (!options.blackbox_directory.empty()) {
    qb_log_ctl(QB_LOG_BLACKBOX, QB_LOG_CONF_SIZE, blackbox_bytes);
    enable(QB_LOG_BLACKBOX, LOG_DEBUG);
  }
  log.open = true;
  set_invariant_hook(&dump_blackbox);
  std::set_new_handler(&out_of_memory);
}

void close() {
  set_invariant_hook(nullptr);
  state().open = false;
  qb_log_fini();
  state().syslog.reset();
  state().private_log.reset();
}

void write(Level level, std::string_view text) {
  write_quoting(level, {std::string{text}, std::string{text}});
}

Quoting outcome_line(const std::string& what, const Error* error) {
  const std::string shown = what + ": " + std::string{error != nullptr ? to_string(error->code) : "done"};
  return {shown, error != nullptr ? shown + ": " + error->what + " " + error->why : shown};
}

void write_quoting(Level level, const Quoting& line) {
  State& log = state();
  if (!log.open) return;
  const auto left_out = log.limit.admit(RateLimit::reason_of(line.whole), boot_now());
  if (!left_out) return;
  put_quoting(level, line, *left_out > 0 ? " [" + std::to_string(*left_out) + " similar messages suppressed]" : "");
}

void write_private(Level level, std::string_view text) {
  State& log = state();
  if (!log.open || level < log.options.least) return;
  if (!log.private_log) return put(level, text, "");
  log.private_log->add(priority(level), escape_line(text, longest_line));
}

void audit_quoting(const Quoting& line) {
  if (state().open) put_quoting(Level::notice, line, "");
}

void audit(std::string_view text) {
  if (state().open) put(Level::notice, text, "");
}

void dump_blackbox() {
  const Options& options = state().options;
  if (!state().open || options.blackbox_directory.empty()) return;
  const std::string path = options.blackbox_directory + "/" + options.program + ".blackbox";
  static_cast<void>(std::rename(path.c_str(), (path + ".old").c_str()));
  qb_log_blackbox_write_to_file(path.c_str());
}

}  // namespace duet::log
