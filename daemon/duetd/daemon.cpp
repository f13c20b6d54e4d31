// SPDX-License-Identifier: Apache-2.0
// Making the parts in their order, and taking them down in the other one.
#include "daemon/duetd/daemon.hpp"

#include <sysexits.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <utility>

#include "platform/ipc/listen.hpp"
#include "platform/log/log.hpp"
#include "platform/process/child.hpp"
#include "platform/process/dlm_daemon.hpp"
#include "platform/units/own_job.hpp"

namespace duet {

namespace {

constexpr Duration entry_limit = 10s;
constexpr Duration entry_poll = 20ms;
constexpr const char* member_record = "member";

/// One line in the log says more than a failed start every few seconds.
void wait_while_read_only(const std::string& directory) {
  for (bool logged = false; access(directory.c_str(), W_OK) != 0 && (errno == EROFS || errno == EPERM); logged = true) {
    if (!logged) log::write(log::Level::error, directory + " is read-only: waiting until it can be written");
    sleep(1);
  }
}

}  // namespace

bool Daemon::has_unfinished_stop(const DuetdOptions& options) {
  const auto record = RunRecord::open(options.run_directory, member_record);
  const Bytes stored = record ? record->load() : Bytes{};
  return !stored.empty() && has_ended(static_cast<pid_t>(ByteReader{stored}.get_le<std::uint32_t>()));
}

Result<std::unique_ptr<Daemon>> Daemon::create(const DuetdOptions& options) {
  if (options.socket.empty() && !options.finish_stop) wait_while_read_only(options.state_directory);
  auto loop = DUET_TRY(Loop::create());
  std::unique_ptr<Daemon> daemon{new Daemon{std::move(loop)}};
  DUET_TRY(daemon->open(options));
  return daemon;
}

Result<void> Daemon::open(const DuetdOptions& options) {
  DUET_TRY(watch_signals());
  std::optional<Tracer> trace;
  if (!options.trace_file.empty()) {
    auto opened = DUET_TRY(TraceFile::open(options.trace_file));
    trace.emplace(std::move(opened));
  }
  finishes_stop_ = options.finish_stop;
  auto listener = DUET_TRY(finishes_stop_           ? Result<UniqueFd>{}
                           : options.socket.empty() ? ipc::listen_from_systemd("duetd")
                                                    : ipc::listen_on_path(options.socket, 0660));
  auto store =
      DUET_TRY(Store::open(*loop_, options.state_directory, [this](std::uint64_t token, const std::string& error) {
        driver_->persisted(token, error);
      }));
  driver_ = std::make_unique<Driver>(
      *loop_, options, std::move(trace),
      Driver::Handlers{[this](std::uint64_t client, const AdminReply& reply) {
                         if (ipc_) ipc_->answer(client, reply);
                         if (readers_) readers_->answer(client, reply);
                       },
                       [this] {
                         if (ipc_) ipc_->changed();
                         if (readers_) readers_->changed();
                         notifier_.status(driver_->status());
                       },
                       [this](const std::string& reason, int status) { ended(reason, status); }});
  if (finishes_stop_) {
    admit_agents(options);
  } else
    DUET_TRY(admit_clients(options, std::move(listener)));
  member_ = DUET_TRY(RunRecord::open(options.run_directory, member_record));
  ByteWriter pid;
  pid.put_le(static_cast<std::uint32_t>(getpid()));
  member_.store(pid.bytes());
  // A duetd that was started by hand inherits nothing, but outdates what the last one has left.
  if (options.run_directory.empty() && options.exec_socket == DuetdOptions{}.exec_socket) unlink(handover_path);
  auto handover = DUET_TRY(RunRecord::open(options.run_directory, "handover"));
  auto attempts = DUET_TRY(RunRecord::open(options.run_directory, "attempts"));
  if (options.socket.empty()) entry_patience_ = entry_limit;  // only systemd is known to start duet-execd and corosync
  driver_->start(std::move(store), std::move(handover), std::move(attempts));
  return {};
}

Result<void> Daemon::admit_clients(const DuetdOptions& options, UniqueFd listener) {
  ipc_ = DUET_TRY(IpcService::create(*loop_, std::move(listener), *driver_, Role::admin));
  // Monitoring is no reason to keep a node out of its cluster.
  if (const auto done = admit_readers(options); !done) {
    log::write(log::Level::warning, "the read-only socket is not served: " + done.error().what);
  }
  return {};
}

/// systemd hands no socket to a stop command, but agents write attributes while they demote or stop a resource.
void Daemon::admit_agents(const DuetdOptions& options) {
  if (options.run_directory.empty()) return;
  auto listener = ipc::listen_on_path(options.run_directory + "/leave.sock", 0600);
  auto ipc = listener ? IpcService::create(*loop_, std::move(*listener), *driver_, Role::admin)
                      : std::unexpected{listener.error()};
  if (!ipc) return log::write(log::Level::warning, "the calls of agents are not answered: " + ipc.error().what);
  ipc_ = std::move(*ipc);
}

Result<void> Daemon::admit_readers(const DuetdOptions& options) {
  if (options.read_socket.empty() && !options.socket.empty()) return {};  // not started by systemd
  auto listener = DUET_TRY(options.read_socket.empty() ? ipc::listen_from_systemd("duetd-read")
                                                       : ipc::listen_on_path(options.read_socket, 0660));
  readers_ = DUET_TRY(IpcService::create(*loop_, std::move(listener), *driver_, Role::reader));
  return {};
}

Result<void> Daemon::watch_signals() {
  const std::pair<int, std::function<void()>> wanted[] = {{SIGTERM, [this] { terminate(); }},
                                                          {SIGINT, [this] { terminate(); }},
                                                          {SIGHUP, [this] { make_way(); }},
                                                          {SIGUSR1, [] { log::dump_blackbox(); }}};
  for (const auto& [number, action] : wanted) {
    signals_.push_back(DUET_TRY(loop_->watch_signal(number, action)));
  }
  return {};
}

int Daemon::run() {
  notifier_.ready();
  notifier_.status(driver_->status());
  if (finishes_stop_) {
    log::write(log::Level::notice, "duetd was stopped before its restart: joining the cluster only to leave it");
    loop_->post([this] { terminate(); });
  }
  loop_->run();
  if (terminating_ || status_ == left_by_command || status_ == EX_CONFIG) member_.store({});
  return status_;
}

void Daemon::terminate() {
  if (std::exchange(terminating_, true)) return;
  driver_->end_on_request();
  leave();
}

void Daemon::leave() {
  // The last duetd may have left resources running, and the peer would fence this node for them.
  if (driver_->is_entering() && entry_patience_ > Duration{0}) {
    entry_patience_ -= entry_poll;
    return postponed_leave_.arm_in(entry_poll);
  }
  // dlm_controld ends with corosync, and only a reboot clears the lockspaces that it leaves behind.
  const auto loses_dlm = [] { return !find_dlm_daemon("").lockspace.empty() && units::is_being_restarted("corosync"); };
  // Nobody would take over, and without the other node nothing could be started here again (F19).
  if (driver_->alone() && !loses_dlm() && units::is_being_restarted(finishes_stop_ ? "corosync" : "duetd")) {
    log::write(log::Level::notice, "restarting while the other node is offline: resources keep running");
    return loop_->stop();
  }
  log::write(log::Level::notice, "asked to stop: leaving the cluster");
  notifier_.stopping();
  driver_->stop();
}

void Daemon::make_way() {
  if (terminating_) return;
  // The next duetd could not open the store or join, and healthy services would be moved or fenced for that.
  if (const std::string obstacle = driver_->obstacle_to_successor(); !obstacle.empty()) {
    if (!std::exchange(reload_is_postponed_, true))
      log::write(log::Level::warning, "the reload is postponed: " + obstacle);
    return postponed_reload_.arm_in(1s);
  }
  log::write(log::Level::notice,
             "asked to make way for a new duetd: resources keep running and this node stays in the cluster");
  driver_->end_on_request();
  loop_->stop();
}

void Daemon::ended(const std::string& reason, int status) {
  if (reason.empty()) {
    log::write(log::Level::notice, "left the cluster cleanly");
  } else {
    log::write(log::Level::error, "exiting without leaving the cluster cleanly: " + reason);
  }
  status_ = status;
  if (!terminating_ && status == 0) status_ = reason.empty() ? left_by_command : EXIT_FAILURE;
  loop_->stop();
}

}  // namespace duet
