// SPDX-License-Identifier: Apache-2.0
// A process for each hypervisor, since one that does not answer would hold up the news of the others; it ends with its
// connection, and another one is started. Who watches over them may be killed, too, and nobody else has the rights to
// start another watcher: so each has an heir, a copy of itself that waits for its death.
#include "daemon/virtd/follower.hpp"

#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <vector>

#include "core/fencehost/power_wire.hpp"
#include "daemon/virtd/order_channel.hpp"
#include "platform/virt/domain_events.hpp"

namespace duet::virtd {

namespace {

constexpr int look_milliseconds = 1000;  ///< for those that have ended

xvm::MachineEnd to_wire(virt::End how) {
  switch (how) {
    case virt::End::panicked:
      return xvm::MachineEnd::panicked;
    case virt::End::crashed:
      return xvm::MachineEnd::crashed;
    case virt::End::switched_off:
      return xvm::MachineEnd::switched_off;
    case virt::End::shut_down:
      return xvm::MachineEnd::shut_down;
  }
  return xvm::MachineEnd::crashed;
}

/// Nothing of the daemon's but this: the lock of its pid file and the parser's ends of the channels go with the parser.
void close_all_but(int socket) {
  const auto own = static_cast<unsigned>(socket);
  if (own > 3) static_cast<void>(close_range(3, own - 1, 0));
  static_cast<void>(close_range(own + 1, ~0U, 0));
}

pid_t start(const std::string& uri, int socket) {
  const pid_t parent = getpid();
  const pid_t child = fork();
  if (child != 0) return child;
  prctl(PR_SET_PDEATHSIG, SIGKILL);  // it has nothing to end in order, and may hang
  if (getppid() != parent) _exit(0);
  virt::follow_domains(uri, [socket](const virt::DomainEnd& domain) {
    // A name that has no place in a notice would be cut, and be another machine's.
    const std::string name = domain.name.size() <= xvm::domain_length_max ? domain.name : "";
    const fencehost::Ended ended{to_wire(domain.how), name, domain.uuid};
    static_cast<void>(send_packet(socket, fencehost::encode(fencehost::PowerReply{ended}), -1, true));
  });
  _exit(0);
}

/// Returns when `watcher` has died, and what it had started with it: not at once, so that one that dies again and again
/// costs nothing. Ends with the parser, as all do.
void wait_for_end(pid_t watcher, int socket) {
  pollfd parser{socket, POLLIN, 0};
  do {
    if (poll(&parser, 1, look_milliseconds) > 0) _exit(0);
  } while (getppid() == watcher);
  const fencehost::Note note{fencehost::NoteLevel::warning,
                             "the supervisor of the libvirt event listener died; its standby process takes over"};
  static_cast<void>(send_packet(socket, fencehost::encode(fencehost::PowerReply{note}), -1, true));
}

/// What a watcher has started; -1: nothing, or it has ended.
struct Started {
  pid_t heir = -1;
  std::vector<pid_t> followers;  ///< one for each hypervisor
};

void watch_over(const std::vector<std::string>& uris, int socket) {
  const Started nothing{-1, std::vector<pid_t>(uris.size(), -1)};
  Started started = nothing;
  pollfd parser{socket, POLLIN, 0};
  do {
    while (started.heir < 0) {
      const pid_t self = getpid();
      started.heir = fork();
      if (started.heir != 0) break;
      wait_for_end(self, socket);
      started = nothing;  // this is the heir, and the watcher now: it has one itself before all else
    }
    for (std::size_t i = 0; i < uris.size(); ++i) {
      if (started.followers[i] < 0) started.followers[i] = start(uris[i], socket);
    }
    if (poll(&parser, 1, look_milliseconds) > 0) return;
    for (pid_t ended = waitpid(-1, nullptr, WNOHANG); ended > 0; ended = waitpid(-1, nullptr, WNOHANG)) {
      if (ended == started.heir) started.heir = -1;
      std::replace(started.followers.begin(), started.followers.end(), ended, pid_t{-1});
    }
  } while (true);
}

}  // namespace

void run_follower(UniqueFd socket, const HelperSettings& settings) {
  close_all_but(socket.get());
  if (!settle_down(settings, "duet-virtd-evt", [](const std::string& /*the helper says the same*/) {})) _exit(1);
  watch_over(settings.uris, socket.get());
  _exit(0);
}

}  // namespace duet::virtd
