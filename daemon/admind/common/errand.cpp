// SPDX-License-Identifier: Apache-2.0
// See errand.hpp.
#include "daemon/admind/common/errand.hpp"

#include <sys/resource.h>

#include <algorithm>

#include "core/base/format.hpp"
#include "platform/log/log.hpp"
#include "platform/process/read_file.hpp"

namespace duet::admind {

namespace {

constexpr Duration errand_interval = 1s;
/// The pause is at least this multiple of a run's processor time, so an errand takes at most 2 % of a core.
constexpr int pause_factor = 50;

Duration thread_processor_time() {
  rusage used{};
  getrusage(RUSAGE_THREAD, &used);
  return (used.ru_utime.tv_sec + used.ru_stime.tv_sec) * 1s + (used.ru_utime.tv_usec + used.ru_stime.tv_usec) * 1us;
}

}  // namespace

Errand::Errand(Loop& loop, std::string file, const char* what, Work work)
    : loop_{loop}, file_{std::move(file)}, what_{what}, work_{std::move(work)}, next_{loop, [this] { begin(); }} {
  next_.arm_in(errand_interval);
}

void Errand::hasten() {
  is_hastened_ = true;
  if (next_.armed()) next_.arm_in(Duration{0});
}

void Errand::begin() {
  is_hastened_ = false;
  const std::string content = read_file(file_).value_or("");
  const bool taken = !content.empty() && worker_.run([this, content] {
    const Duration before = thread_processor_time();
    const Result<void> done = work_(content);
    loop_.post([this, done, used = thread_processor_time() - before] { end(done, used); });
  });
  if (!taken) next_.arm_in(errand_interval);
}

void Errand::end(const Result<void>& done, Duration processor_time) {
  const std::string fault = done ? "" : done.error().what;
  if (std::exchange(logged_, fault) != fault && !done)
    log::write(log::Level::notice, formatted("cannot {}: {}", what_, fault));
  next_.arm_in(is_hastened_ ? Duration{0} : std::max(errand_interval, pause_factor * processor_time));
}

}  // namespace duet::admind
