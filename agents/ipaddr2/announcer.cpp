// SPDX-License-Identifier: Apache-2.0
// The announcing loop and the process around it. It looks at the addresses before each round, and watches for their
// removal in between: an announcement after an address has moved would undo the other node's.
#include "agents/ipaddr2/announcer.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <set>

#include "agents/ipaddr2/call.hpp"
#include "agents/ipaddr2/place.hpp"
#include "platform/clock/clock.hpp"
#include "platform/net/address_watch.hpp"

namespace duet::ipaddr2 {

namespace {

/// When many addresses move, the announcer would otherwise read them all again for each.
constexpr Duration event_pause = 20ms;

/// Waits until `until`, or until an address or link has changed. False if the watch has failed.
bool wait_for_change(net::AddressWatch& watch, Instant until) {
  const auto rest = [until] { return std::max<Duration>(until - boot_now(), 0ns); };
  pollfd wait{watch.fd(), POLLIN, 0};
  if (poll(&wait, 1, static_cast<int>(std::chrono::ceil<std::chrono::milliseconds>(rest()).count())) <= 0) return true;
  pause_for(std::min(rest(), event_pause));
  return watch.read_events().has_value();
}

void drop_ended(std::vector<Repeats>& all) {
  for (const Repeats& one : all) {
    if (one.times.empty() && one.ended) one.ended();
  }
  std::erase_if(all, [](const Repeats& one) { return one.times.empty(); });
}

/// In the new process: nothing of the agent's caller stays open, so that its pipes end when the agent does. The packet
/// sockets do, which spares the agent the time that their last holder needs to close them.
void leave_caller(const std::set<int>& kept) {
  setsid();
  unsigned from = 0;
  for (const int fd : kept) {
    if (static_cast<unsigned>(fd) > from) close_range(from, static_cast<unsigned>(fd) - 1, 0);
    from = static_cast<unsigned>(fd) + 1;
  }
  close_range(from, ~0U, 0);
  const int null = open("/dev/null", O_RDWR);  // becomes 0
  static_cast<void>(dup2(null, 1));
  static_cast<void>(dup2(null, 2));
  if (chdir("/") != 0) _exit(1);  // would keep a file system busy
  prctl(PR_SET_NAME, "ipaddr2-arp");
  // The last resort if something below hangs; SIGALRM ends the process.
  alarm(static_cast<unsigned>(std::chrono::duration_cast<std::chrono::seconds>(announcer_life).count()) + 5);
}

}  // namespace

std::vector<Duration> announcement_times(const Repetition& repetition) {
  std::set<Duration> times;
  for (unsigned i = 1; i < repetition.count; ++i) times.insert(i * repetition.interval);
  if (repetition.with_late_ones) times.insert({1s, 2s, 3s, 4500ms, 8s, 15s, 30s});
  return {times.begin(), times.upper_bound(announcer_life)};
}

void announce_once(net::Neighbourhood& neighbours, const net::Network& network, const Target& target) {
  for (const Holding& holding : find_holdings(network, target)) {
    if (holding.link->usable()) static_cast<void>(neighbours.announce(*holding.link, target.ip));
  }
}

void repeat_announcements(net::Neighbourhood& neighbours, std::vector<Repeats> all) {
  drop_ended(all);
  if (all.empty()) return;
  const Instant begin = boot_now();
  const auto watch = net::AddressWatch::open();
  for (bool is_watching = watch.has_value(); !all.empty();) {
    const net::Network network = is_watching ? net::read_network().value_or(net::Network{}) : net::Network{};
    const Duration elapsed = boot_now() - begin;
    Duration next = announcer_life;
    for (Repeats& one : all) {
      if (find_holdings(network, one.target).empty()) one.times.clear();
      if (!one.times.empty() && one.times.front() <= elapsed) {
        announce_once(neighbours, network, one.target);
        one.times.erase(one.times.begin());
      }
      if (!one.times.empty()) next = std::min(next, one.times.front());
    }
    drop_ended(all);
    is_watching = !all.empty() && wait_for_change(**watch, begin + next);
  }
}

bool repeat_in_background(net::Neighbourhood& neighbours, std::vector<Repeats> all) {
  const pid_t between = fork();
  if (between < 0) return false;
  if (between == 0) {
    // The second fork makes init the parent, so that nobody has to wait for the announcer.
    const pid_t announcer = fork();
    if (announcer == 0) {
      leave_caller(neighbours.descriptors());
      repeat_announcements(neighbours, std::move(all));
    }
    _exit(announcer < 0 ? 1 : 0);
  }
  int status = 0;
  return waitpid(between, &status, 0) == between && status == 0;
}

}  // namespace duet::ipaddr2
