// SPDX-License-Identifier: Apache-2.0
// Making the parts in their order.
#include "daemon/admind/daemon.hpp"

#include <csignal>
#include <filesystem>
#include <utility>

#include "core/setup/host_change.hpp"
#include "daemon/admind/facts/facts.hpp"
#include "daemon/admind/jobs/catch_up.hpp"
#include "daemon/admind/jobs/roll_out.hpp"
#include "daemon/admind/setup/corosync_transition.hpp"
#include "daemon/admind/setup/peer_supply.hpp"
#include "daemon/admind/transport/connected_nodes.hpp"
#include "platform/clock/clock.hpp"
#include "platform/ipc/listen.hpp"
#include "platform/log/log.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/process/read_file.hpp"

namespace duet::admind {
namespace {

/// For what a restart or a lost connection has left open: one at a time. Never destroyed, as all pools here.
WorkerPool& upkeep() {
  static WorkerPool& pool = *new WorkerPool{1, 1};
  return pool;
}

/// Apart from upkeep(): it may wait for a node that is off for days.
WorkerPool& supplier() {
  static WorkerPool& pool = *new WorkerPool{1, 1};
  return pool;
}

/// The thread that handles a floating address's list of client connections after a takeover. The other worker threads
/// may be blocked in requests to the lost node at that moment.
WorkerPool& takeover_worker() {
  static WorkerPool& pool = *new WorkerPool{1, 1};
  return pool;
}

/// The reports on a planned job wait for no other work, or its record would expire.
WorkerPool& job_reporter() {
  static WorkerPool& pool = *new WorkerPool{1, 1};
  return pool;
}

std::string beside_executor(const Options& options, const char* file) {
  return std::filesystem::path{options.exec_socket}.replace_filename(file);
}

constexpr Duration supply_retry = 1s;  ///< duet-execd waits only briefly for a missing secret
constexpr Duration supply_retry_after_refusal = 30s;

}  // namespace

Result<std::unique_ptr<Daemon>> Daemon::create(const Options& options) {
  auto loop = DUET_TRY(Loop::create());
  auto identity = DUET_TRY(tls::Identity::open(options.state_directory));
  auto memory = DUET_TRY(Memory::open(options.state_directory));
  std::unique_ptr<Daemon> daemon{new Daemon{std::move(loop), options, std::move(identity), std::move(memory)}};
  DUET_TRY(daemon->open());
  return daemon;
}

Daemon::Daemon(std::unique_ptr<Loop> loop, const Options& options, tls::Identity identity,
               std::unique_ptr<Memory> memory)
    : loop_{std::move(loop)},
      options_{options},
      identity_{std::move(identity)},
      memory_{std::move(memory)},
      machine_{options.exec_socket},
      changes_{machine_, *memory_},
      local_{{.machine = machine_,
              .memory = *memory_,
              .changes = changes_,
              .state_directory = options.state_directory,
              .cluster_changed = [this] { loop_->post([this] { listen_again(); }); },
              .duetd_socket = beside_executor(options, "duetd-read.sock"),
              .supply_due = [this](bool announce) { loop_->post([this, announce] { supply_in(0s, announce); }); },
              .background =
                  [this](auto work) {
                    return start_detached([this, work] {
                      ConnectedNodes nodes = own_nodes();
                      work(nodes);
                    });
                  },
              .audit = [this](const std::string& line) { loop_->post([line] { log::audit(line); }); }}},
      desk_{machine_, *memory_, local_node_name()},
      keys_{local_node_name()},
      introducer_{identity_, options.listen.port},
      notifier_{*loop_},
      catch_up_again_{*loop_, [this] { catch_up(); }},
      supply_{*loop_, [this] { supply(); }},
      share_clients_{*loop_, beside_executor(options, tickled_addresses_file), "tell the other node about the clients",
                     [this](const std::string& tickled) {
                       ConnectedNodes nodes = own_nodes();
                       return local_.clients().share(nodes, tickled);
                     }},
      finish_rollout_{*loop_, beside_executor(options, unfinished_rollout_file), "finish a roll-out yet",
                      [this](const std::string& marker) {
                        ConnectedNodes nodes = own_nodes();
                        return finish_rollout(nodes, marker);
                      }},
      deliver_files_{*loop_, beside_executor(options, owed_files_file), "bring the other node's files up to date yet",
                     [this, delivery = CatchUp{}](const std::string& owed) mutable {
                       ConnectedNodes nodes = own_nodes();
                       return delivery.run(nodes, owed, boot_now());
                     }} {}

ConnectedNodes Daemon::own_nodes() {
  return {identity_, *memory_, local_, "duet-admind@" + local_node_name()};
}

Result<void> Daemon::open() {
  DUET_TRY(watch_signals());
  auto listener =
      DUET_TRY(options_.socket.empty() ? ipc::listen_from_systemd() : ipc::listen_on_path(options_.socket, 0660));
  auto peers = DUET_TRY(
      PeerService::create(*loop_, {identity_, *memory_, local_, desk_, introducer_, machine_, changes_, keys_}));
  peers_ = std::move(peers);
  memory_->on_distrust([this](const std::string& fingerprint) {
    desk_.withdraw(fingerprint);
    loop_->post([this, fingerprint] { peers_->close_peer(fingerprint); });
  });
  auto commands = DUET_TRY(CommandService::create(
      *loop_, std::move(listener), {identity_, *memory_, machine_, changes_, local_, desk_, introducer_, keys_}));
  commands_ = std::move(commands);
  return watch_addresses();
}

Result<void> Daemon::watch_signals() {
  for (const int number : {SIGTERM, SIGINT}) {
    auto watch = DUET_TRY(loop_->watch_signal(number, [this] {
      notifier_.stopping();
      loop_->stop();
    }));
    signals_.push_back(std::move(watch));
  }
  signals_.push_back(DUET_TRY(loop_->watch_signal(SIGHUP, [this] { listen_again(); })));
  return {};
}

Result<void> Daemon::watch_addresses() {
  addresses_ = DUET_TRY(net::AddressWatch::open());
  auto ready = DUET_TRY(loop_->watch(addresses_->fd(), POLLIN, [this](short) {
    if (addresses_->read_events()) return addresses_changed();
    log::write(log::Level::error, "cannot monitor this machine's addresses any longer");
    addresses_ready_.reset();
  }));
  addresses_ready_ = std::move(ready);
  return {};
}

void Daemon::run() {
  finish_corosync_change();
  listen_again();
  catch_up();
  supply_in(0s, true);
  watch_duetd();
  keep_up_jobs();
  notifier_.ready();
  loop_->run();
  // Less than TimeoutStopSec. What does not end by then is taken up again at the next start.
  if (!CommandService::finish(20s)) log::write(log::Level::warning, "exiting while a command is still running");
}

/// A repetition of the command would find the file as it wants it, and reload nothing. This runs before any request is
/// served, so that no other change has reached only one of the nodes at the reload.
void Daemon::finish_corosync_change() {
  const auto last = local_.jobs().newest(PlannedJob::Kind::corosync_change);
  if (!last || !last->is_own || last->is_event || last->job.state != PlannedJob::State::interrupted) return;
  ConnectedNodes nodes = own_nodes();
  nodes.follow_cluster();
  changes_.catch_up(nodes);
  reload_shared_files(nodes);
}

void Daemon::addresses_changed() {
  // If the queue is full, the work that waits there sees this change too.
  static_cast<void>(takeover_worker().run([this] { local_.clients().use_for_held_addresses(); }));
  share_clients_.hasten();
  listen_again();
}

void Daemon::listen_again() {
  const auto network = net::read_network();
  if (!network) return log::write(log::Level::error, network.error().what + ": " + network.error().why);
  const auto conf = read_file("/etc/corosync/corosync.conf");
  peers_->listen_on(where_to_listen(*network, conf.value_or(std::string{}), options_.listen));
}

void Daemon::supply_in(Duration delay, bool announce) {
  announce_ = announce_ || announce;
  if (delay == 0s || !supply_.armed()) supply_.arm_in(delay);
}

void Daemon::supply() {
  const bool announce = std::exchange(announce_, false);
  if (memory_->nodes().empty()) return;
  const bool taken = supplier().run([this, announce] {
    ConnectedNodes nodes = own_nodes();
    nodes.follow_cluster();
    loop_->post([this, announce, done = supply_peer(nodes, machine_, changes_, local_.secrets(), announce)] {
      if (done) return supply_fault_.clear();
      const Error& error = done.error();
      const bool away = is_away(error);
      if (!away && std::exchange(supply_fault_, error.what) != error.what) {
        log::write(log::Level::warning, "cannot give the other node its secrets and fence key yet: " + error.what);
      }
      supply_in(away ? supply_retry : supply_retry_after_refusal, announce);
    });
  });
  if (!taken) supply_in(supply_retry, announce);
}

/// Only a running duetd knows which secrets are in use. Without it, a full file takes no new one.
void Daemon::watch_duetd() {
  duetd_watch_.arm_in(supply_retry);
  std::error_code unknown;
  const bool runs = std::filesystem::exists(beside_executor(options_, "duetd-read.sock"), unknown);
  if (!std::exchange(duetd_runs_, runs) && runs) supply_in(0s, true);
}

void Daemon::keep_up_jobs() {
  jobs_.arm_in(1s);
  if (!local_.jobs().has_work()) return;
  static_cast<void>(job_reporter().run([this] {
    ConnectedNodes nodes = own_nodes();
    local_.jobs().keep_up(nodes);
  }));
}

void Daemon::catch_up() {
  catch_up_again_.arm_in(setup::change_patience);
  const AdmindState state = memory_->state();
  if (!state.record.staged && state.decision.change.empty()) return;
  static_cast<void>(upkeep().run([this] {
    ConnectedNodes nodes = own_nodes();
    nodes.follow_cluster();
    changes_.catch_up(nodes);
    loop_->post([this] { listen_again(); });
  }));
}

}  // namespace duet::admind
