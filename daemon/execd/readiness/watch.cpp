// SPDX-License-Identifier: Apache-2.0
// See watch.hpp.
#include "daemon/execd/readiness/watch.hpp"

#include <sched.h>
#include <sys/stat.h>

#include <algorithm>
#include <mutex>

#include "core/base/format.hpp"
#include "core/message/planned_work.hpp"
#include "daemon/execd/readiness/examination.hpp"
#include "platform/clock/clock.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

namespace {

constexpr Duration examination_interval = 30s;
/// systemd needs about a millisecond to describe a unit, so each further 50 units add an interval.
constexpr std::ptrdiff_t units_per_interval = 50;
/// An examination that stays on one resource this long is reported as hung; a test is killed after 10 s.
constexpr Duration examination_hang = 25s;
constexpr Duration repair_interval = 3s;
constexpr Duration examination_retry = 1s;

/// The pool is never destroyed, because a hung file system can block its thread forever.
WorkerPool& readiness_worker() {
  static auto* const worker = new WorkerPool{1, 1};
  return *worker;
}

/// The test runs again only if it has not passed, or if a file has changed. Only for the thread of readiness_worker().
bool corosync_rejects_its_files(const ReadinessMachine& machine) {
  static std::string passed;
  std::string versions;
  for (const char* name : {"/corosync/corosync.conf", "/corosync/authkey"}) {
    struct stat file {};
    if (stat((machine.etc_directory + name).c_str(), &file) != 0) file = {};
    versions += formatted("{} {}.{} ", file.st_ino, file.st_ctim.tv_sec, file.st_ctim.tv_nsec);
  }
  if (versions == passed) return false;
  const TestOutcome verdict = test_unit({}, "corosync.service", machine).verdict;
  if (verdict == TestOutcome::passed) passed = versions;
  return verdict == TestOutcome::failed;
}

}  // namespace

struct ReadinessWatch::Progress {
  std::mutex mutex;
  ObjectId resource;
  ObjectId at_last_look = {};
};

ReadinessWatch::ReadinessWatch(Loop& loop, const Settings& settings, const LastStarts& starts, Report report,
                               CorosyncReport corosync)
    : loop_{loop},
      settings_{settings},
      starts_{starts},
      report_{std::move(report)},
      report_corosync_{std::move(corosync)},
      next_{loop, [this] { begin(); }},
      hang_{loop, [this] { report_hang(); }} {}

void ReadinessWatch::set(ExamineReadiness order) {
  const bool can_wait = is_postponed_ && order_ && order_->round == order.round && order_->subjects == order.subjects;
  if (order.peer) peer_files_ = order.peer->files;
  order_ = std::move(order);
  if (!can_wait) renew();
}

void ReadinessWatch::renew() {
  is_postponed_ = false;
  is_outdated_ = true;
  begin();
}

void ReadinessWatch::link_lost() {
  const auto network = net::read_network();
  if (!order_ || !network) return;
  const std::size_t known = last_.faults.size();
  for (ServiceNote& fault : address_faults(subjects(), *network)) {
    if (last_.faults.size() < Readiness::faults_max && !std::ranges::contains(last_.faults, fault))
      last_.faults.push_back(std::move(fault));
  }
  if (last_.faults.size() == known) return;
  report_(last_);
  renew();  // a running examination has not seen the loss
}

void ReadinessWatch::postpone() {
  is_postponed_ = true;
  if (order_) next_.arm_in(examination_interval);
}

std::vector<ReadinessSubject> ReadinessWatch::subjects() const {
  std::vector<ReadinessSubject> all = order_ ? order_->subjects : std::vector<ReadinessSubject>{};
  // duetd reports a start only a second later.
  for (ReadinessSubject& subject : all) subject.active = subject.active || starts_.find(subject.resource) != nullptr;
  return all;
}

std::map<ObjectId, std::string> ReadinessWatch::agent_cgroups() const {
  std::map<ObjectId, std::string> cgroups;
  if (!order_) return cgroups;
  for (const ReadinessSubject& subject : order_->subjects) {
    const LastStarts::Start* const start = starts_.find(subject.resource);
    if (start != nullptr) cgroups.emplace(subject.resource, start->cgroup);
  }
  return cgroups;
}

void ReadinessWatch::clear() {
  order_.reset();
  last_ = {};
  next_.cancel();
  report_(std::nullopt);
}

void ReadinessWatch::operation_ended(const RunAgent& order, const OpOutcome& outcome) {
  moves_.operation_ended(order, outcome, boot_now());
}

void ReadinessWatch::operation_began(const RunAgent& order) {
  moves_.operation_began(order);
  if (local_effect(order.action) != Action::start || !order_) return;
  const auto subject = std::ranges::find(order_->subjects, order.resource, &ReadinessSubject::resource);
  is_outdated_ = is_outdated_ || (subject != order_->subjects.end() && !subject->active);
}

void ReadinessWatch::begin() {
  if (!order_ || progress_) return;
  ReadinessMachine machine{
      .unit = {}, .etc_directory = settings_.etc_directory, .program_directory = settings_.fence_directory};
  const std::string rollout = read_file(settings_.run_directory + '/' + unfinished_rollout_file).value_or("");
  machine.unfinished_rollout = rollout.substr(rollout.rfind(' ') + 1);
  const ExamineReadiness order{order_->round, subjects()};
  machine.agent_cgroups = agent_cgroups();
  machine.peer = order_->peer;
  const auto units = std::ranges::count_if(order.subjects, [](const auto& one) { return one.agent.may_be_unit(); });
  auto progress = std::make_shared<Progress>();
  const bool taken = readiness_worker().run([this, &loop = loop_, machine, order, life = std::weak_ptr{progress},
                                             progress, is_service = settings_.is_service,
                                             record = RolloutRecord{settings_.lib_directory}]() mutable {
    // A listed test may create the service's logs, which must get the modes that its own start would give them.
    if (unshare(CLONE_FS) == 0) umask(S_IWGRP | S_IWOTH);
    units::UnitInspector systemd;
    machine.unit = [&systemd](const std::string& unit) { return systemd.describe(unit); };
    machine.turns_to = [&progress](const ObjectId& resource) {
      const std::lock_guard lock{progress->mutex};
      progress->resource = resource;
    };
    machine.network = net::read_network();
    machine.listeners = net::read_listeners().value_or(std::vector<net::Listener>{});
    machine.now = wall_now();
    machine.rolled_out = record.entries();
    // After a failure, the next examination has the same news.
    machine.learns = [&record](const RecordNews& news) {
      static_cast<void>(record.follow(news.learnt, news.gone, news.behind));
    };
    Readiness found = examine_readiness(order.subjects, machine);
    found.round = order.round;
    const bool is_rejected = is_service && corosync_rejects_its_files(machine);
    progress.reset();  // from here on `life` expires when the watch is destroyed
    loop.post([this, life, found = std::move(found), is_rejected] {
      if (!life.expired()) end(found, is_rejected);
    });
  });
  if (!taken) return next_.arm_in(examination_retry);
  progress_ = progress;
  is_outdated_ = false;
  began_ = boot_now();
  hang_.arm_in(examination_hang);
  next_.arm_in(examination_interval * (1 + (units - 1) / units_per_interval));
}

void ReadinessWatch::end(Readiness found, bool is_corosync_rejected) {
  progress_.reset();
  hang_.cancel();
  if (!order_) return;
  if (is_outdated_) return begin();
  // Repeat sooner after a fault so that a repair shows quickly, but use at most a twentieth of a core.
  const Duration after_fault = std::max<Duration>(repair_interval, (boot_now() - began_) * 20);
  if ((is_corosync_rejected || !found.faults.empty()) && after_fault < examination_interval) next_.arm_in(after_fault);
  if (!next_.armed()) next_.arm_in(examination_retry);  // the examination took longer than its interval
  report_corosync_(is_corosync_rejected);               // first, because commands wait for the new round
  last_ = std::move(found);
  report_(last_);
}

void ReadinessWatch::report_hang() {
  hang_.arm_in(examination_hang);
  std::unique_lock lock{progress_->mutex};
  const ObjectId resource = progress_->resource;
  const bool stands_still = std::exchange(progress_->at_last_look, resource) == resource;
  lock.unlock();
  if (!stands_still || !order_ || order_->subjects.empty()) return;
  report_(Readiness{order_->round,
                    {{.resource = resource.empty() ? order_->subjects.front().resource : resource,
                      .text = "its examination does not end; a file system may be hanging",
                      .is_doubt = true}}});
}

}  // namespace duet::execd
