// SPDX-License-Identifier: Apache-2.0
// The actions that only look: monitor and validate-all.
#include "agents/ipaddr2/actions.hpp"

#include "agents/ipaddr2/announcer.hpp"

namespace duet::ipaddr2 {

namespace {

/// Announcements of a monitor end by then: it has a time-out, usually of 20 s.
constexpr Duration refresh_limit{5s};

OcfResult<net::Network> network_around(const Target& target) {
  if (auto entered = enter_namespace(target); !entered) {
    if (entered.error().code == OcfExit::installed) return net::Network{};  // the address is gone with its namespace
    return std::unexpected{entered.error()};
  }
  auto network = net::read_network();
  if (!network) return failed(network.error());
  return std::move(*network);
}

OcfResult<void> check_running(const net::Network& network, const Parameters& parameters) {
  const auto holdings = find_holdings(network, parameters.target);
  if (holdings.empty()) return ocf_fail(OcfExit::not_running, {});
  for (const Holding& holding : holdings) {
    DUET_TRY(check_reachable(holding, parameters.needs_carrier));
  }
  return {};
}

}  // namespace

void monitor(Calls calls) {
  std::optional<OcfResult<net::Network>> network;
  net::Neighbourhood neighbours;
  std::vector<Repeats> refreshes;
  for (Call& call : calls) {
    const auto parameters = parse_parameters(call.environment());
    if (!parameters) {
      call.finish(std::unexpected{parameters.error()});
      continue;
    }
    if (!network) network = network_around(parameters->target);
    if (!*network) return finish_all(calls, std::unexpected{network->error()});
    const auto running = check_running(**network, *parameters);
    if (!running || parameters->arp_count_refresh == 0) {
      call.finish(running);
      continue;
    }
    announce_once(neighbours, **network, parameters->target);
    auto times = announcement_times({parameters->arp_count_refresh, parameters->arp_interval, false});
    std::erase_if(times, [](Duration time) { return time > refresh_limit; });
    refreshes.push_back({parameters->target, std::move(times), [&call] { call.finish({}); }});
  }
  // Not from the background: whatever a monitor leaves behind is killed with its end.
  repeat_announcements(neighbours, std::move(refreshes));
}

OcfResult<void> validate(const OcfEnvironment& environment) {
  const auto parameters = DUET_TRY(parse_parameters(environment));
  if (environment.check_level() < 10) return {};
  DUET_TRY(enter_namespace(parameters.target));
  const auto network = net::read_network();
  if (!network) return failed(network.error());
  DUET_TRY(choose_place(*network, parameters));
  return {};
}

}  // namespace duet::ipaddr2
