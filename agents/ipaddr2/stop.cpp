// SPDX-License-Identifier: Apache-2.0
// The action stop. All addresses drain at the same time, and each is removed as soon as its own connections have ended.
#include <fcntl.h>
#include <unistd.h>

#include <algorithm>

#include "agents/ipaddr2/actions.hpp"
#include "platform/clock/clock.hpp"
#include "platform/net/drain.hpp"
#include "platform/net/secondaries.hpp"

namespace duet::ipaddr2 {

namespace {

constexpr Duration drain_pause = 5ms;
/// Another stop holds promote_secondaries only for one request to the kernel.
constexpr Duration setting_patience = 2s;

struct Stop {
  Call* call = nullptr;
  Target target;
  Instant drains_until = {};
};

void flush_routes() {
  const UniqueFd fd{open("/proc/sys/net/ipv4/route/flush", O_WRONLY | O_CLOEXEC)};
  [[maybe_unused]] const bool written = fd && write(fd.get(), "-1", 2) == 2;  // a failure is of no consequence
}

/// Returns the filters, which must stay until the addresses are gone. A stop must not fail because it could not drain.
std::vector<UniqueFd> begin_draining(const net::Network& network, std::vector<Stop>& stops) {
  std::set<net::IpAddress> addresses;
  std::vector<std::pair<Stop*, Duration>> draining;
  for (Stop& stop : stops) {
    const unsigned drain_ms = parse_drain_ms(stop.call->environment()).value_or(0);
    if (drain_ms == 0 || find_holdings(network, stop.target).empty()) continue;
    addresses.insert(stop.target.ip);
    draining.emplace_back(&stop, drain_ms * 1ms);
  }
  auto filters = net::hold_back_connections(addresses);
  for (const auto& [stop, limit] : draining) {
    if (filters) stop->drains_until = boot_now() + limit;
    if (!filters) stop->call->note("drain_ms has no effect: " + filters.error().what);
  }
  return filters ? std::move(*filters) : std::vector<UniqueFd>{};
}

OcfResult<void> take_down(net::NetlinkSocket& netlink, const net::Network& network, const Stop& stop) {
  for (const Holding& holding : find_holdings(network, stop.target)) {
    DUET_TRY(remove_entry(netlink, holding));
    stop.call->note("removed " + stop.target.ip.to_string() + " from " + holding.link->name);
  }
  if (parse_ocf_boolean(stop.call->environment().parameter("flush_routes").value_or("")).value_or(false))
    flush_routes();
  stop.call->pass_turn();
  return {};
}

/// Removes the addresses that need not wait any longer, and finishes their calls.
OcfResult<void> remove_drained(net::NetlinkSocket& netlink, const std::vector<Stop>& stops) {
  const Instant now = boot_now();
  const auto drains = [now](const Stop& stop) { return now < stop.drains_until; };
  const auto busy = std::ranges::any_of(stops, drains) ? net::busy_addresses() : std::set<net::IpAddress>{};
  const auto before = net::read_network(netlink);
  if (!before) return failed(before.error());
  std::vector<const Stop*> removed;
  for (const Stop& stop : stops) {
    if (!stop.call->has_turn() || (drains(stop) && (!busy || busy->contains(stop.target.ip)))) continue;
    if (const auto done = take_down(netlink, *before, stop)) {
      removed.push_back(&stop);
    } else {
      stop.call->finish(done);
    }
  }
  if (removed.empty()) return {};
  const auto after = net::read_network(netlink);
  if (!after) return failed(after.error());
  for (const Stop* stop : removed) {
    if (find_holdings(*after, stop->target).empty()) {
      stop->call->finish({});
    } else {
      stop->call->finish(
          ocf_fail(OcfExit::generic, stop->target.ip.to_string() + " is still present after its removal"));
    }
  }
  return {};
}

/// The result is that of all calls that are not finished.
OcfResult<void> stop_all(std::vector<Stop> stops) {
  if (stops.empty()) return {};
  DUET_TRY(require_root());
  if (auto entered = enter_namespace(stops.front().target); !entered) {
    if (entered.error().code == OcfExit::installed) return {};  // without their namespace the addresses are gone too
    return entered;
  }
  auto netlink = net::NetlinkSocket::open();
  if (!netlink) return failed(netlink.error());
  const auto network = net::read_network(*netlink);
  if (!network) return failed(network.error());
  const std::vector<UniqueFd> filters = begin_draining(*network, stops);
  for (bool pauses = !filters.empty(); !stops.empty(); pauses = true) {
    if (pauses) pause_for(drain_pause);
    DUET_TRY(remove_drained(*netlink, stops));
    for (const Stop& stop : stops) stop.call->skip_after_failure();
    std::erase_if(stops, [](const Stop& stop) { return stop.call->is_finished(); });
  }
  return {};
}

}  // namespace

OcfResult<void> remove_entry(net::NetlinkSocket& netlink, const Holding& holding) {
  // Also for a secondary address: another stop may have made it the first of its network since it was read.
  std::optional<net::SecondaryGuard> guard;
  if (holding.address->address->family() == net::Family::ipv4) guard.emplace(holding.link->name, setting_patience);
  const auto removed = net::remove_address(netlink, *holding.address);
  if (!removed && removed.error().code != Errc::not_found) return failed(removed.error());
  return {};
}

void stop(Calls calls) {
  std::vector<Stop> stops;
  for (Call& call : calls) {
    if (auto target = parse_target(call.environment())) {
      stops.push_back({&call, std::move(*target)});
    } else {
      call.note("nothing to stop: " + target.error().reason);
      call.finish({});
    }
  }
  finish_all(calls, stop_all(std::move(stops)));
}

}  // namespace duet::ipaddr2
