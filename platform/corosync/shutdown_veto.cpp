// SPDX-License-Identifier: Apache-2.0
// See shutdown_veto.hpp.
#include "platform/corosync/shutdown_veto.hpp"

#include <corosync/cfg.h>
#include <poll.h>
#include <sys/eventfd.h>

#include <array>
#include <cerrno>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

#include "platform/corosync/cs_error.hpp"
#include "platform/loop/start_thread.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet::corosync {

/// Shared with the thread, which may outlive the ShutdownVeto.
struct ShutdownVeto::Connection {
  corosync_cfg_handle_t handle = 0;
  int fd = -1;
  UniqueFd ended{eventfd(0, EFD_CLOEXEC)};
  std::mutex mutex;
  std::function<void()> refused;  ///< guarded by `mutex`

  /// libcfg passes no context to its callback, which runs in the thread that dispatches.
  static inline thread_local std::optional<corosync_cfg_shutdown_flags_t> request;

  Connection() = default;
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;
  ~Connection() {
    if (handle != 0) static_cast<void>(corosync_cfg_finalize(handle));
  }

  void answer(corosync_cfg_shutdown_flags_t flags) {
    const bool forced = flags != COROSYNC_CFG_SHUTDOWN_FLAG_REQUEST;
    const auto reply = forced ? COROSYNC_CFG_SHUTDOWN_FLAG_YES : COROSYNC_CFG_SHUTDOWN_FLAG_NO;
    // corosync counts an answer that does not arrive as a refusal.
    static_cast<void>(corosync_cfg_replyto_shutdown(handle, reply));
    const std::lock_guard lock{mutex};
    if (!forced && refused) refused();
  }

  /// Runs until the veto is destroyed or corosync ends. Session notices the latter on its other connections.
  void serve() {
    for (;;) {
      std::array<pollfd, 2> events{{{ended.get(), POLLIN, 0}, {fd, POLLIN, 0}}};
      if (poll(events.data(), events.size(), -1) < 0 && errno != EINTR)
        std::this_thread::sleep_for(std::chrono::milliseconds{100});
      if (events[0].revents != 0 || (events[1].revents & (POLLHUP | POLLERR | POLLNVAL)) != 0) return;
      const cs_error_t code = corosync_cfg_dispatch(handle, CS_DISPATCH_ONE_NONBLOCKING);
      if (code != CS_OK && code != CS_ERR_TRY_AGAIN) return;
      if (const auto flags = std::exchange(request, std::nullopt)) answer(*flags);
    }
  }
};

Result<std::unique_ptr<ShutdownVeto>> ShutdownVeto::open() {
  auto connection = std::make_shared<Connection>();
  if (!connection->ended) return fail(Errc::backend, "eventfd", "no file descriptor is left");
  const corosync_cfg_callbacks_t callbacks{
      [](corosync_cfg_handle_t, corosync_cfg_shutdown_flags_t flags) { Connection::request = flags; }};
  corosync_cfg_handle_t handle = 0;
  auto done = check(corosync_cfg_initialize(&handle, &callbacks), "corosync_cfg_initialize");
  DUET_TRY(done);
  connection->handle = handle;
  done = check(corosync_cfg_fd_get(handle, &connection->fd), "corosync_cfg_fd_get");
  if (done) done = check(corosync_cfg_trackstart(handle, 0), "corosync_cfg_trackstart");
  DUET_TRY(done);
  if (!start_detached([connection] { connection->serve(); })) {
    return fail(Errc::backend, "no thread can be started", "processes or memory are used up");
  }
  return std::unique_ptr<ShutdownVeto>{new ShutdownVeto{std::move(connection)}};
}

ShutdownVeto::~ShutdownVeto() {
  on_refusal(nullptr);
  static_cast<void>(eventfd_write(connection_->ended.get(), 1));
}

void ShutdownVeto::on_refusal(std::function<void()> refused) {
  const std::lock_guard lock{connection_->mutex};
  connection_->refused = std::move(refused);
}

}  // namespace duet::corosync
