// SPDX-License-Identifier: Apache-2.0
// A process for each hypervisor, since one that does not answer would hold up the news of the others; it ends with its
// connection, and another one is started. Who watches over them may be killed, too, and nobody else has the rights to
// start another watcher: so each has an heir, a copy of itself that waits for its death.
#include "daemon/virtd/follower.hpp"

#include <poll.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <vector>

#include "core/fencehost/power_wire.hpp"
#include "daemon/virtd/domain_ends.hpp"
#include "daemon/virtd/order_channel.hpp"
#include "platform/clock/clock.hpp"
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
void close_all_but(int one, int other) {
  const auto low = static_cast<unsigned>(std::min(one, other));
  const auto high = static_cast<unsigned>(std::max(one, other));
  if (low > 3) static_cast<void>(close_range(3, low - 1, 0));
  if (high > low + 1) static_cast<void>(close_range(low + 1, high - 1, 0));
  static_cast<void>(close_range(high + 1, ~0U, 0));
}

/// Never waits for the helper, which would delay the notices. After a lost report it announces a gap.
struct HelperLine {
  int socket = -1;
  std::size_t host = 0;
  bool has_gap = false;

  void report(DomainReport::Kind kind, std::string_view uuid) {
    const auto sent = [&](DomainReport::Kind what) {
      const DomainReport packet = DomainReport::of(what, host, uuid, boot_now());
      return send(socket, &packet, sizeof packet, MSG_DONTWAIT | MSG_NOSIGNAL) > 0;
    };
    has_gap = (has_gap && !sent(DomainReport::Kind::gap)) || !sent(kind);
  }
};

pid_t start(const std::string& uri, int socket, HelperLine helper) {
  const pid_t parent = getpid();
  const pid_t child = fork();
  if (child != 0) return child;
  prctl(PR_SET_PDEATHSIG, SIGKILL);  // it has nothing to end in order, and may hang
  if (getppid() != parent) _exit(0);
  virt::DomainListener listener;
  listener.connected = [&] { helper.report(DomainReport::Kind::gap, ""); };
  listener.may_move = [&](const std::string& uuid) { helper.report(DomainReport::Kind::doubt, uuid); };
  listener.ended = [&](const virt::DomainEnd& domain) {
    if (domain.stopped) helper.report(DomainReport::Kind::end, domain.uuid);
    // A name that has no place in a notice would be cut, and be another machine's.
    const std::string name = domain.name.size() <= xvm::domain_length_max ? domain.name : "";
    const fencehost::Ended ended{to_wire(domain.how), name, domain.uuid};
    static_cast<void>(send_packet(socket, fencehost::encode(fencehost::PowerReply{ended}), -1, true));
  };
  virt::follow_domains(uri, listener);
  _exit(0);
}

/// Returns when `watcher` has died, and what it had started with it: not at once, so that one that dies again and again
/// costs nothing. Ends with the parser, as all do.
void wait_for_end(pid_t watcher, int socket) {
  pollfd parser{socket, POLLIN, 0};
  do {
    if (poll(&parser, 1, look_milliseconds) > 0) _exit(0);
  } while (getppid() == watcher);
  const fencehost::Note note{LogLevel::warning,
                             "the supervisor of the libvirt event listener died; its standby process takes over"};
  static_cast<void>(send_packet(socket, fencehost::encode(fencehost::PowerReply{note}), -1, true));
}

/// What a watcher has started; -1: nothing, or it has ended.
struct Started {
  pid_t heir = -1;
  std::vector<pid_t> followers;  ///< one for each hypervisor
};

void watch_over(const std::vector<std::string>& uris, int socket, int helper) {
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
      if (started.followers[i] < 0) started.followers[i] = start(uris[i], socket, {helper, i});
    }
    if (poll(&parser, 1, look_milliseconds) > 0) return;
    for (pid_t ended = waitpid(-1, nullptr, WNOHANG); ended > 0; ended = waitpid(-1, nullptr, WNOHANG)) {
      if (ended == started.heir) started.heir = -1;
      std::replace(started.followers.begin(), started.followers.end(), ended, pid_t{-1});
    }
  } while (true);
}

}  // namespace

void run_follower(UniqueFd socket, UniqueFd helper, const HelperSettings& settings) {
  close_all_but(socket.get(), helper.get());
  if (!settle_down(settings, "duet-virtd-evt", [](const std::string& /*the helper says the same*/) {})) _exit(1);
  watch_over(settings.uris, socket.get(), helper.get());
  _exit(0);
}

}  // namespace duet::virtd
