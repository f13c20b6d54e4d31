// SPDX-License-Identifier: Apache-2.0
// See reboot_desk.hpp.
#include "daemon/admind/reboot_desk.hpp"

#include <thread>

#include "daemon/admind/commands.hpp"
#include "daemon/admind/new_id.hpp"
#include "daemon/admind/reboot_run.hpp"
#include "daemon/admind/time_limits.hpp"
#include "platform/clock/clock.hpp"

namespace duet::admind {

namespace {

tl::unexpected<Error> reboot_in_progress() {
  return fail(Errc::busy, "a 'duet node reboot' is in progress", "", "duet node reboot --status");
}

}  // namespace

Result<void> RebootDesk::check_idle() const {
  const std::lock_guard lock{mutex_};
  return job_.state == RebootState::running ? reboot_in_progress() : Result<void>{};
}

Result<RebootJob> RebootDesk::control(Nodes& nodes, const ControlReboot& request) {
  Result<void> done = request.verb == RebootVerb::check ? check_idle() : Result<void>{};
  if (done && request.verb == RebootVerb::check) done = run(nodes, request.job, true);
  if (request.verb == RebootVerb::begin) done = begin(request.job);
  if (!done) return tl::unexpected{done.error()};
  const std::lock_guard lock{mutex_};
  if (request.verb == RebootVerb::cancel) is_cancelled_ = true;
  job_.age = boot_now() - changed_;
  return job_;
}

Result<void> RebootDesk::begin(RebootJob job) {
  const std::lock_guard lock{mutex_};
  if (job_.state == RebootState::running) return reboot_in_progress();
  if (job.id.empty()) job.id = new_id();
  job.state = RebootState::running;
  const bool taken = background_([this, job](Nodes& nodes) {
    const auto done = run(nodes, job, false);
    if (done && job.both) return;
    if (!done) log_("node reboot: " + done.error().what + ": " + done.error().why);
    update([&](RebootJob& own) {
      if (own.id != job.id) return;
      own.state = RebootState::ended;
      if (!done) own.error = done.error();
    });
  });
  if (!taken) return fail(Errc::busy, "duet-admind has no thread left", "", "try again");
  job_ = std::move(job);
  changed_ = boot_now();
  is_cancelled_ = false;
  return {};
}

RebootJob RebootDesk::update(const std::function<void(RebootJob&)>& edit) {
  const std::lock_guard lock{mutex_};
  edit(job_);
  changed_ = boot_now();
  return job_;
}

Result<void> RebootDesk::run(Nodes& nodes, const RebootJob& job, bool only_check) {
  const Instant deadline = boot_now() + job.time_left;
  const auto target = peer_of(nodes);
  if (!target) return tl::unexpected{target.error()};
  const auto say = [this](const std::string& line) {
    log_("node reboot: " + line);
    update([&](RebootJob& own) {
      if (own.lines.size() < RebootJob::lines_max) own.lines.push_back(line);
    });
  };
  const auto is_cancelled = [this, only_check] {
    const std::lock_guard lock{mutex_};
    return is_cancelled_ && !only_check;
  };
  RebootRun steps{
      nodes, *target, job, {boot_now, [](Duration time) { std::this_thread::sleep_for(time); }, say, is_cancelled}};
  if (auto good = steps.check(); !good || only_check) return good;
  const auto boot = steps.run();
  if (!boot) return tl::unexpected{boot.error()};
  if (!job.both) return {};
  // From here on this node accepts its own reboot.
  RebootJob rest = update([](RebootJob& own) { own.state = RebootState::handed_over; });
  rest.target_boot = std::exchange(rest.runner_boot, *boot);
  rest.both = false;
  rest.time_left = std::max(deadline - boot_now(), Duration{0});
  if (is_cancelled())
    return fail(Errc::refused, nodes.self() + " is not rebooted", "an administrator has cancelled the job");
  const auto taken = nodes.ask(*target, ControlReboot{RebootVerb::begin, rest}, question_limit);
  if (taken) return {};
  return fail(taken.error().code, *target + " has rebooted, but has not confirmed that it goes on with " + nodes.self(),
              taken.error().what, "duet status; duet node reboot --status");
}

}  // namespace duet::admind
