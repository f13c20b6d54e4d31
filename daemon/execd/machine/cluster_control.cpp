// SPDX-License-Identifier: Apache-2.0
// See cluster_control.hpp. Each order is a list of steps; the first one that fails ends it.
#include "daemon/execd/machine/cluster_control.hpp"

#include <string_view>
#include <utility>

#include "core/model/state/sbd_report.hpp"
#include "daemon/execd/common/settings.hpp"
#include "platform/clock/clock.hpp"

namespace duet::execd {

namespace {

/// How long a job may take is said in the units: these are only for a systemd that never tells its end. duetd leaves
/// when its resources have moved or stopped, within 21 min.
constexpr Duration start_limit{5min};
constexpr Duration stop_limit{25min};

constexpr Duration pause_between_tries{100ms};
constexpr int tries_max = 100;  ///< 10 s: systemd executes itself anew, or its bus is restarted

bool is_passing(const Result<void>& result) {
  return !result && result.error().code == Errc::try_again;
}

/// For what may fail: only that systemd could not be asked counts.
ClusterControl::Done unless_passing(ClusterControl::Done done) {
  return [done = std::move(done)](const Result<void>& result) { done(is_passing(result) ? result : Result<void>{}); };
}

}  // namespace

ClusterControl::ClusterControl(Loop& loop, units::UnitManager& units, Hooks hooks)
    : loop_{loop}, units_{units}, hooks_{std::move(hooks)} {}

void ClusterControl::carry_out(ClusterVerb verb, Done done, const std::vector<std::string>& services) {
  if (verb != ClusterVerb::kill && !slow_.expired()) {
    return done(fail(Errc::busy, "the cluster services on this machine are being started or stopped",
                     "an earlier request is still in progress",
                     "wait; as a last resort, which has this node fenced: duet cluster kill"));
  }
  const auto sequence = std::make_shared<Sequence>(Sequence{steps_of(verb), 0, std::move(done)});
  if (!services.empty()) {
    sequence->steps.emplace_back([this, services](Sequence&, Done then) { units_.disable(services, std::move(then)); });
  }
  for (const std::string& unit : services) sequence->steps.push_back(job(units::JobKind::stop, unit));
  sequence->again = std::make_unique<Timer>(loop_, [this, weak = std::weak_ptr{sequence}] {
    if (const auto held = weak.lock()) next(held);
  });
  running_.push_back(sequence);
  if (verb != ClusterVerb::kill) slow_ = sequence;
  next(sequence);
}

std::vector<ClusterControl::Step> ClusterControl::steps_of(ClusterVerb verb) {
  using units::JobKind;
  const std::vector<std::string> both{corosync_unit, duetd_unit};
  const Step disable = [this, both](Sequence&, Done done) { units_.disable(both, std::move(done)); };
  const Step check_conf = [this](Sequence&, Done done) { hooks_.check_conf(std::move(done)); };
  const Step lift_gate = [this](Sequence&, Done done) { hooks_.lift_gate(std::move(done)); };
  // After a crash of duetd, this unit still uses the store when duetd has stopped. A stop of corosync waits for it too.
  const Step finish_stop = job(JobKind::stop, "duetd-leave.service");
  switch (verb) {
    case ClusterVerb::start:
      return {check_conf, forgive(corosync_unit), start(corosync_unit), forgive(duetd_unit), start(duetd_unit)};
    case ClusterVerb::stop:
      return {job(JobKind::stop, duetd_unit), job(JobKind::stop, corosync_unit)};
    case ClusterVerb::kill:
      // The stop afterwards keeps systemd from starting them again. corosync goes first: a peer that has seen duetd
      // go before it does not believe that sbd still runs.
      return {kill(corosync_unit), kill(duetd_unit), job(JobKind::stop_now, duetd_unit),
              job(JobKind::stop_now, corosync_unit)};
    case ClusterVerb::enable:
      return {[this, both](Sequence&, Done done) { units_.enable(both, std::move(done)); }};
    case ClusterVerb::disable:
      return {disable};
    case ClusterVerb::destroy:
      return {job(JobKind::stop, duetd_unit), job(JobKind::stop, corosync_unit), disable,
              [this](Sequence&, const Done& done) {
                hooks_.remove_drop_ins();
                done({});
              },
              lift_gate,
              // In its next cluster, it would read the slot of its replacement. sbd may not be installed.
              [this](Sequence&, Done done) { units_.disable({sbd_unit}, unless_passing(std::move(done))); },
              [this](Sequence&, Done done) { hooks_.remove_files(std::move(done)); }};
    case ClusterVerb::stop_pacemaker:
      return {job(JobKind::stop, duetd_unit), finish_stop,
              [this](Sequence&, Done done) { hooks_.retire_state(std::move(done)); },
              job(JobKind::stop, pacemaker_unit)};
    case ClusterVerb::start_pacemaker:
      return {forgive(pacemaker_unit), start(pacemaker_unit)};
    case ClusterVerb::enable_pacemaker:
      return {[this](Sequence&, Done done) { units_.enable({pacemaker_unit}, std::move(done)); }};
    case ClusterVerb::disable_pacemaker:
      return {[this](Sequence&, Done done) { units_.disable({pacemaker_unit}, std::move(done)); }};
    case ClusterVerb::stop_duetd:
      return {job(JobKind::stop, duetd_unit), finish_stop,
              [this](Sequence&, Done done) { units_.disable({duetd_unit}, std::move(done)); }, lift_gate};
  }
  return {};
}

ClusterControl::Step ClusterControl::job(units::JobKind kind, const std::string& unit) {
  return [this, kind, unit](Sequence& sequence, Done done) {
    const Duration limit = kind == units::JobKind::start ? start_limit : stop_limit;
    sequence.job = std::make_unique<units::UnitJob>(loop_, units_, kind, unit, limit, std::move(done));
  };
}

/// The reason why a service does not start is seldom what systemd tells, but what it logged itself.
ClusterControl::Step ClusterControl::start(const char* service) {
  return [this, service, step = job(units::JobKind::start, service)](Sequence& sequence, const Done& done) {
    step(sequence, [this, service, began = wall_now(), done](const Result<void>& result) {
      if (result || result.error().code == Errc::not_found) return done(result);
      const std::string name{service, std::string_view{service}.rfind('.')};
      hooks_.complaints(name, began, [error = result.error(), done](const std::string& words) {
        Error full = error;
        if (!words.empty()) full.why += "; it logged: " + words;
        full.fix = "see journalctl for the full log, fix the cause and start it again";
        done(std::unexpected{std::move(full)});
      });
    });
  };
}

/// What does not run is killed already.
ClusterControl::Step ClusterControl::kill(const char* unit) {
  return [this, unit](Sequence&, Done done) { units_.kill(unit, unless_passing(std::move(done))); };
}

/// An administrator who starts the cluster means it, however often it crashed before.
ClusterControl::Step ClusterControl::forgive(const char* unit) {
  return [this, unit](Sequence&, Done done) { units_.reset_failed(unit, unless_passing(std::move(done))); };
}

void ClusterControl::next(const std::shared_ptr<Sequence>& sequence) {
  if (sequence->at == sequence->steps.size()) return end(sequence, {});
  const Step step = sequence->steps[sequence->at];
  step(*sequence, [this, weak = std::weak_ptr{sequence}](const Result<void>& result) {
    const auto held = weak.lock();
    if (!held) return;
    if (is_passing(result) && ++held->tries < tries_max) return held->again->arm_in(pause_between_tries);
    if (!result) return end(held, result);
    ++held->at;
    next(held);
  });
}

void ClusterControl::end(const std::shared_ptr<Sequence>& sequence, const Result<void>& result) {
  std::erase(running_, sequence);
  if (slow_.lock() == sequence) slow_.reset();
  sequence->done(result);
}

}  // namespace duet::execd
