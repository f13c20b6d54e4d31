// SPDX-License-Identifier: Apache-2.0
// See event_file.hpp. New events are appended. A file that has grown to twice the history is replaced by the history.
#include "platform/store/event_file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <system_error>
#include <utility>

#include "core/base/limits.hpp"
#include "core/codec/event_codec.hpp"
#include "platform/process/durable_directory.hpp"

namespace duet {

namespace {

constexpr const char* event_file_name = "events";
constexpr std::size_t event_records_max = 2 * limits::events;
constexpr std::size_t event_file_max = std::size_t{8} * 1024 * 1024;  // the longest records make 4 MiB

std::string error_text(const Error& error) {
  return error.why.empty() ? error.what : error.what + ": " + error.why;
}

std::string append_to(const std::string& path, ByteView bytes, bool sync) {
  const auto failed = [&] { return "cannot write " + path + ": " + std::generic_category().message(errno); };
  const UniqueFd file{::open(path.c_str(), O_WRONLY | O_APPEND | O_CLOEXEC | O_NOFOLLOW)};
  if (!file) return failed();
  while (!bytes.empty()) {
    const ssize_t written = ::write(file.get(), bytes.data(), bytes.size());
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) return failed();
    bytes = bytes.subspan(static_cast<std::size_t>(written));
  }
  return sync && fdatasync(file.get()) != 0 ? failed() : "";
}

bool precedes_reboot(const ClusterEvent& event) {
  return event.facts && event.facts->action == EventAction::self_fence;
}

}  // namespace

EventFile::EventFile(Loop& loop, std::string directory, Handlers handlers, Times times)
    : loop_{loop},
      directory_{std::move(directory)},
      handlers_{std::move(handlers)},
      times_{times},
      sync_{loop,
            [this] {
              sync_due_ = true;
              changed();
            }},
      retry_{loop, [this] { changed(); }} {}

EventFile::~EventFile() {
  if (writer_.joinable()) writer_.join();
  if (!write_error_.empty()) replace_ = true;
  sync_due_ = false;  // the next duetd must not wait for a sync, and a shutdown syncs anyway
  if (const Write write = next_write(); !write.events.empty()) static_cast<void>(perform(write));
}

std::vector<ClusterEvent> EventFile::load() {
  const auto directory = DurableDirectory::open(directory_, ".");
  const auto content = directory ? directory->read(event_file_name, event_file_max)
                                 : Result<std::string>{std::unexpected{directory.error()}};
  if (!content) {
    if (content.error().code != Errc::not_found) report(error_text(content.error()));
    return {};
  }
  EventRecords found = decode_event_records(as_bytes(*content));
  replace_ = found.skipped > 0;
  if (replace_) report("corrupt records in " + directory_ + '/' + event_file_name + " were skipped");
  records_ = found.events.size();
  if (!found.events.empty()) last_ = found.events.back().number;
  return std::move(found.events);
}

EventFile::Write EventFile::next_write() {
  Write write{.events = handlers_.events(last_), .sync = std::exchange(sync_due_, false)};
  const bool needed = !write.events.empty() || !write_error_.empty();
  write.replace = needed && (replace_ || records_ + write.events.size() > event_records_max);
  if (write.replace) {
    write.events = handlers_.events(0);
    write.sync = true;
    records_ = 0;
    replace_ = false;
  }
  if (std::ranges::any_of(write.events, precedes_reboot)) write.sync = true;
  records_ += write.events.size();
  if (!write.events.empty()) last_ = write.events.back().number;
  return write;
}

void EventFile::changed() {
  if (writer_.joinable() || retry_.armed()) return;
  Write write = next_write();
  if (write.events.empty() && !write.sync) return;
  try {
    writer_ = std::thread{[this, write = std::move(write), life = std::weak_ptr<int>{life_}] {
      write_error_ = perform(write);
      loop_.post([this, life, synced = write.sync] {
        if (life.expired()) return;
        writer_.join();
        written(synced);
      });
    }};
  } catch (const std::system_error& error) {
    write_error_ = std::string{"cannot start a thread: "} + error.what();
    written(false);
  }
}

std::string EventFile::perform(const Write& write) const {
  const Bytes bytes = encode_event_records(write.events);
  if (!write.replace) return append_to(directory_ + '/' + event_file_name, bytes, write.sync);
  const auto directory = DurableDirectory::open(directory_, ".");
  if (!directory) return error_text(directory.error());
  const auto done = directory->write(event_file_name, std::string{bytes.begin(), bytes.end()}, 0600);
  return done ? "" : error_text(done.error());
}

void EventFile::written(bool synced) {
  report(write_error_);
  if (!write_error_.empty()) {
    replace_ = true;
    return retry_.arm_in(times_.retry);
  }
  if (synced) {
    sync_.cancel();
  } else if (!sync_.armed()) {
    sync_.arm_in(times_.sync);
  }
  changed();
}

void EventFile::report(const std::string& why) {
  if (std::exchange(reported_, why) != why) handlers_.problem(why);
}

}  // namespace duet
