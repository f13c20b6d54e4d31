// SPDX-License-Identifier: Apache-2.0
// See rollouts.hpp.
#include "daemon/execd/rollout/rollouts.hpp"

#include <future>

#include "platform/log/log.hpp"
#include "platform/loop/worker_pool.hpp"

namespace duet::execd {

namespace {

/// The time that a command has for its next step, before its roll-out counts as unfinished.
constexpr Duration next_step_within = 5s;
constexpr Duration peer_look_interval = 500ms;

/// One thread, so that a `drop` is answered only after the installation that it asks about.
WorkerPool& rollout_worker() {
  static auto* const worker = new WorkerPool{1, 8};
  return *worker;
}

void log_restoration(const Result<void>& restored) {
  if (!restored) log::write(log::Level::error, "cannot undo an interrupted roll-out: " + restored.error().what);
}

}  // namespace

Rollouts::Rollouts(Loop& loop, const Settings& settings, ReadinessWatch& readiness)
    : loop_{loop},
      readiness_{readiness},
      marker_{settings, unfinished_rollout_file},
      users_{settings, [this] { return ask_loop(); }},
      steps_{settings.etc_directory + "/duet/readiness.conf", settings.lib_directory, users_},
      follow_up_{loop, [this] { follow_up(); }},
      owed_marker_{settings, owed_files_file},
      owed_{steps_.owed()} {
  publish_owed();
  log_restoration(steps_.restore_untried());
  publish(steps_.unfinished());
}

void Rollouts::take(ChangeFile order, const Done& done) {
  if (order.step == FileStep::supply && !readiness_.subjects().empty())
    return done(fail(Errc::refused, "this node is in the cluster, so it takes a file only with a test", "",
                     "duet rollout PATH DRAFT"));
  if (order.step == FileStep::install_first || order.step == FileStep::install_last) readiness_.postpone();
  const bool taken = rollout_worker().run([this, order = std::move(order), done] {
    const Result<FileState> result = steps_.take(order);
    const bool only_looks = order.step == FileStep::test || order.step == FileStep::read_owed ||
                            (order.step == FileStep::drop && order.change == no_change);
    loop_.post([this, done, result, only_looks, owed = steps_.owed(), has_ended = steps_.unfinished().empty()] {
      owed_ = owed;
      publish_owed();
      if (has_ended) publish("");
      if (!has_ended && !follow_up_.armed()) follow_up_.arm_in(next_step_within);
      if (!only_looks) readiness_.renew();
      done(result);
    });
  });
  if (!taken) done(fail(Errc::busy, "earlier roll-outs are still running", "", "try again"));
}

ManagedServices Rollouts::ask_loop() {
  const auto services = std::make_shared<std::promise<ManagedServices>>();
  auto answer = services->get_future();
  loop_.post([this, services] {
    services->set_value(
        {readiness_.subjects(), readiness_.agent_cgroups(), readiness_.moves(), readiness_.peer_files()});
  });
  return answer.get();
}

void Rollouts::follow_up() {
  const bool taken = rollout_worker().run([this, knows_services = !readiness_.subjects().empty()] {
    const Result<void> ended = knows_services ? steps_.end_untried() : Result<void>{};
    loop_.post([this, ended, unfinished = steps_.unfinished()] {
      log_restoration(ended);
      publish(unfinished);
    });
  });
  if (!taken) follow_up_.arm_in(next_step_within);
}

/// The marker has duet-admind settle the roll-out with the other node, and is a fault of this node's readiness.
void Rollouts::publish(const std::string& unfinished) {
  unfinished.empty() ? follow_up_.cancel() : follow_up_.arm_in(next_step_within);
  if (marker_.has(unfinished)) return;
  if (const auto written = marker_.write(unfinished); !written) log::write(log::Level::error, written.error().what);
  readiness_.renew();
}

/// The marker has duet-admind bring the other node up to date, so it exists only while that node is in the cluster.
void Rollouts::publish_owed() {
  if (!owed_.empty()) owed_watch_.arm_in(peer_look_interval);
  const std::string due = readiness_.has_peer() ? owed_ : "";
  if (!owed_marker_.has(due)) static_cast<void>(owed_marker_.write(due));  // the health reports a full /run
}

}  // namespace duet::execd
