// SPDX-License-Identifier: Apache-2.0
// See notifier.hpp.
#include "daemon/execd/scripts/notifier.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <cstring>

#include "core/model/state/script_state.hpp"
#include "daemon/execd/scripts/notify_calls.hpp"
#include "platform/process/child.hpp"

namespace duet::execd {

namespace {

/// A duet-notify of an earlier duet-execd is no child of this one, so the failures are looked for.
constexpr Duration failure_look_pause = 1s;
/// Orders pile up only while duet-notify hangs or cannot be started. The oldest are then dropped.
constexpr std::size_t waiting_orders_max = 256;

}  // namespace

Notifier::Notifier(Loop& loop, const Settings& settings, std::string program, std::function<void()> changed)
    : loop_{loop},
      program_{std::move(program)},
      directory_{settings.run_directory + "/notify"},
      list_path_{settings.etc_directory + "/duet/readiness.conf"},
      changed_{std::move(changed)},
      look_{loop, [this] { look(); }} {}

void Notifier::take(const NotifyStates& order) {
  resources_.clear();
  for (const NotifyState& one : order.states) resources_.push_back(one.resource);
  if (waiting_.size() == waiting_orders_max) waiting_.pop_front();
  waiting_.push_back(order);
  look();
}

void Notifier::begin_next() {
  if (output_ || waiting_.empty()) return;
  const auto begun = begin(waiting_.front());
  obstacle_ = begun ? "" : "no notify script can be started: " + begun.error().what;
  if (begun) waiting_.pop_front();
}

Result<void> Notifier::begin(const NotifyStates& order) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return fail(Errc::backend, std::strerror(errno));
  UniqueFd output{ends[0]};
  const UniqueFd input{ends[1]};
  auto closed = DUET_TRY(loop_.watch(output.get(), POLLIN, [this](short) {
    closed_.reset();
    output_.reset();
    look();
  }));
  std::vector<std::string> command{program_, directory_, list_path_};
  command.append_range(notify_arguments(order));
  auto child = DUET_TRY(spawn({program_, command, {}, {{1, input.get()}, {2, STDERR_FILENO}}, true}));
  processes_.push_back(std::move(child.pidfd));
  output_ = std::move(output);
  closed_ = std::move(closed);
  return {};
}

void Notifier::look() {
  begin_next();
  std::erase_if(processes_, [](const UniqueFd& process) { return reap(process).has_value(); });
  if (!resources_.empty() || !processes_.empty() || !waiting_.empty()) look_.arm_in(failure_look_pause);
  Attributes failures;
  for (const ObjectId& id : resources_)
    failures[notify_failure_name(id)] = obstacle_.empty() ? notify_failure(directory_, id) : obstacle_;
  if (std::exchange(failures_, failures) != failures) changed_();
}

}  // namespace duet::execd
