// SPDX-License-Identifier: Apache-2.0
// See reboot_desk.hpp.
#include "daemon/admind/jobs/reboot_desk.hpp"

#include <thread>

#include "daemon/admind/commands.hpp"
#include "daemon/admind/common/new_id.hpp"
#include "daemon/admind/common/time_limits.hpp"
#include "daemon/admind/facts/duetd_questions.hpp"
#include "daemon/admind/jobs/reboot_run.hpp"
#include "platform/clock/clock.hpp"

namespace duet::admind {

namespace {

/// A job of the other node, or of an earlier duet-admind, as far as the record knows it.
RebootJob recorded_reboot(const PlannedJob& record) {
  RebootJob job{.state = record.is_running() ? RebootState::handed_over : RebootState::ended,
                .id = record.id,
                .error = record.error};
  job.age = std::max<std::int64_t>(wall_now().unix_ms - std::max(record.began_ms, record.ended_ms), 0) * 1ms;
  if (record.state == PlannedJob::State::succeeded) job.lines = {"The " + record.title + " has succeeded."};
  if (job.error && record.state != PlannedJob::State::failed)
    job.error->why = std::exchange(job.error->what, "the " + record.title + " was interrupted");
  return job;
}

}  // namespace

Result<void> RebootDesk::check_idle() const {
  const std::lock_guard lock{mutex_};
  if (job_.state != RebootState::running) return {};
  return fail(Errc::busy, "a 'duet node reboot' is in progress", "", "duet node reboot --status");
}

Result<RebootJob> RebootDesk::control(Nodes& nodes, const ControlReboot& request) {
  Result<void> done = request.verb == RebootVerb::begin ? begin(nodes, request.job) : Result<void>{};
  if (request.verb == RebootVerb::check) {
    const auto idle = board_.control(nodes, {ControlJob::Verb::check});
    done = idle ? run(nodes, request.job, true) : std::unexpected{idle.error()};
  }
  DUET_TRY(done);
  const auto newest = board_.newest(PlannedJob::Kind::reboot);
  const std::lock_guard lock{mutex_};
  if (request.verb == RebootVerb::cancel) is_cancelled_ = true;
  const bool is_outdated = newest && newest->job.id != job_.id && job_.state != RebootState::running;
  if (request.verb == RebootVerb::query && is_outdated) return recorded_reboot(newest->job);
  job_.age = boot_now() - changed_;
  return job_;
}

Result<void> RebootDesk::begin(Nodes& nodes, RebootJob job) {
  if (job.id.empty()) job.id = new_id();
  job.state = RebootState::running;
  const std::string title = "reboot of " + nodes.peer() + (job.both ? " (" + nodes.self() + " follows)" : "");
  // A leave that has begun is awaited beyond the job's own time.
  DUET_TRY(board_.control(
      nodes, {ControlJob::Verb::begin, {PlannedJob::Kind::reboot, title, job.id}, job.time_left + stop_limit}));
  update([&](RebootJob& own) {
    own = job;
    is_cancelled_ = false;
  });
  if (background_([this, job](Nodes& asked) { end(asked, job, run(asked, job, false)); })) return {};
  const auto refusal = fail(Errc::busy, "duet-admind has no thread left", "", "try again");
  end(nodes, job, refusal);
  return refusal;
}

/// The record ends first, so that a command that follows `node reboot` is not refused.
void RebootDesk::end(Nodes& nodes, const RebootJob& job, const Result<void>& done) {
  const auto error = done ? std::nullopt : std::optional{done.error()};
  // The reason can quote an agent, so it stays out of the journal.
  if (error) log_("node reboot: " + error->what + "; for the reason: duet events");
  static_cast<void>(board_.control(nodes, {ControlJob::Verb::end, {.id = job.id, .error = error}}));
  update([&](RebootJob& own) {
    if (own.id != job.id || (done && job.both)) return;
    own.state = RebootState::ended;
    own.error = error;
  });
}

RebootJob RebootDesk::update(const std::function<void(RebootJob&)>& edit) {
  const std::lock_guard lock{mutex_};
  edit(job_);
  changed_ = boot_now();
  return job_;
}

Result<void> RebootDesk::run(Nodes& nodes, const RebootJob& job, bool only_check) {
  const Instant deadline = boot_now() + job.time_left;
  const auto target = DUET_TRY(peer_of(nodes));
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
  const auto renew_readiness = [this] {
    AdminRequest request;
    request.command = "node reboot";
    request.body = ClusterAction{RenewReadiness{}};
    return tell_duetd(duetd_socket_, request, question_limit);
  };
  RebootRun steps{
      nodes,
      target,
      job,
      {boot_now, [](Duration time) { std::this_thread::sleep_for(time); }, say, is_cancelled, renew_readiness}};
  if (only_check) return steps.check();
  const auto boot = DUET_TRY(steps.run());
  if (!job.both) return {};
  // From here on this node accepts its own reboot.
  RebootJob rest = update([](RebootJob& own) { own.state = RebootState::handed_over; });
  rest.target_boot = std::exchange(rest.runner_boot, boot);
  rest.both = false;
  rest.time_left = std::max(deadline - boot_now(), Duration{0});
  if (is_cancelled())
    return fail(Errc::refused, nodes.self() + " is not rebooted", "an administrator has cancelled the job");
  const auto taken = ask_node(nodes, target, ControlReboot{RebootVerb::begin, rest});
  if (taken) return {};
  return fail(taken.error().code, target + " has rebooted, but has not confirmed that it goes on with " + nodes.self(),
              taken.error().what, "duet status; duet node reboot --status");
}

}  // namespace duet::admind
