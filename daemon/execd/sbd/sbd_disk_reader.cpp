// SPDX-License-Identifier: Apache-2.0
// See sbd_disk_reader.hpp.
#include "daemon/execd/sbd/sbd_disk_reader.hpp"

#include <poll.h>
#include <unistd.h>

#include "core/base/format.hpp"
#include "platform/clock/clock.hpp"
#include "platform/process/agent_file.hpp"

namespace duet::execd {

void SbdDiskReader::refresh(Instant since) {
  if (began_ || reading(since) != nullptr) return;
  const Instant now = boot_now();
  if (const auto begun = begin(); begun) {
    began_ = now;
  } else {
    last_ = Reading{now, now, fail(Errc::backend, "cannot be checked: " + begun.error().what)};
  }
}

const SbdDiskReader::Reading* SbdDiskReader::reading(Instant since) const {
  return last_ && last_->began >= since ? &*last_ : nullptr;
}

Result<void> SbdDiskReader::begin() {
  const auto program = DUET_TRY(open_agent("/bin", "dd"));
  auto output = DUET_TRY(memory_file(""));
  auto child = DUET_TRY(spawn({program.path,
                               {"dd", "if=" + path_, "iflag=direct", formatted("bs={}", sbd::disk_front), "count=1"},
                               {"LC_ALL=C"},
                               {{1, output.get()}}}));
  watch_ = DUET_TRY(loop_.watch(child.pidfd.get(), POLLIN, [this](short /*events*/) { finish(); }));
  child_ = std::move(child);
  output_ = std::move(output);
  return {};
}

void SbdDiskReader::finish() {
  watch_.reset();
  const bool succeeded = reap(child_.pidfd) == ProcessEnd{Ending::exited, 0};
  std::string bytes(sbd::disk_front, '\0');
  const ssize_t size = pread(output_.get(), bytes.data(), bytes.size(), 0);
  bytes.resize(size > 0 ? static_cast<std::size_t>(size) : 0);
  child_ = {};
  output_.reset();
  last_ = Reading{*began_, boot_now(), sbd::parse_disk(bytes)};
  if (!succeeded) last_->content = fail(Errc::storage, "cannot be read");
  began_.reset();
  done_();
}

}  // namespace duet::execd
