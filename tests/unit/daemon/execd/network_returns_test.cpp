// SPDX-License-Identifier: Apache-2.0
// When an address that has failed is worth another try.
#include "daemon/execd/watches/network_returns.hpp"

#include <vector>

#include "daemon/execd/watches/lost_carriers.hpp"
#include "tests/catch.hpp"

using namespace duet;

namespace {

struct ServiceNetwork {
  ServiceNetwork() {
    network.links.push_back({.index = 2, .name = "pub0", .up = true, .carrier = true});
    start.resource = "front";
    start.action = Action::start;
    start.parameters = {{"ip", "10.78.0.100"}};
  }
  void configure() { network.addresses.push_back({2, *net::IpAddress::parse("10.78.0.1"), 24}); }
  void end_with(int code) {
    OpOutcome outcome;
    outcome.exit_code = code;
    returns.operation_ended(start, outcome);
    returns.look();
  }

  net::Network network;
  RunAgent start;
  std::vector<ResourceHint> hints;
  execd::NetworkReturns returns{[this](const ResourceHint& hint) { hints.push_back(hint); },
                                [this]() -> Result<net::Network> { return network; }};
};

}  // namespace

TEST_CASE_METHOD(ServiceNetwork, "network returns: one hint when the missing network is back", "[execd]") {
  if (GENERATE(false, true)) start.parameters["nic"] = "pub0";
  returns.operation_began(start);
  end_with(5);
  CHECK(hints.empty());
  CHECK(returns.is_waiting());
  configure();
  returns.look();
  returns.look();
  REQUIRE(hints.size() == 1);
  CHECK(hints[0].resource == "front");
  CHECK(hints[0].network_back);
}

TEST_CASE_METHOD(ServiceNetwork, "network returns: it may be back before the agent has ended", "[execd]") {
  returns.operation_began(start);
  configure();
  end_with(1);
  CHECK(hints.size() == 1);
}

TEST_CASE_METHOD(ServiceNetwork, "network returns: a link without carrier is not back", "[execd]") {
  configure();
  network.links[0].carrier = false;
  returns.operation_began(start);
  end_with(1);
  CHECK(hints.empty());
  network.links[0].carrier = true;
  returns.look();
  CHECK(hints.size() == 1);
}

TEST_CASE_METHOD(ServiceNetwork, "network returns: a failure on a working network is not retried", "[execd]") {
  configure();
  returns.operation_began(start);
  end_with(GENERATE(1, 5, 6));
  CHECK(hints.empty());
  CHECK_FALSE(returns.is_waiting());
}

TEST_CASE_METHOD(ServiceNetwork, "network returns: each kind of address, and a route", "[execd]") {
  const auto [agent, parameters] = GENERATE(table<const char*, Attributes>({
      {"ocf:heartbeat:IPaddr2", {{"ip", "10.78.0.100"}, {"nic", "pub0:1"}}},
      {"ocf:heartbeat:IPaddr", {{"ip", "www.example.org"}, {"nic", "pub0"}}},
      {"ocf:heartbeat:IPv6addr", {{"ipv6addr", "fd78::100/64"}}},
      {"ocf:heartbeat:Route", {{"destination", "10.90.0.0/16"}, {"device", "pub0"}}},
      {"ocf:heartbeat:Route", {{"destination", "default"}, {"gateway", "fd78::9"}}},
  }));
  start.agent = *AgentRef::parse(agent);
  start.parameters = parameters;
  network.addresses.push_back({2, *net::IpAddress::parse("fd78::1"), 64});
  network.links[0].up = false;
  returns.operation_began(start);
  end_with(1);
  CHECK(hints.empty());
  network.links[0].up = true;
  returns.look();
  CHECK(hints.size() == 1);
}

TEST_CASE_METHOD(ServiceNetwork, "lost carriers: only a loss that duetd knows of goes without the grace", "[execd]") {
  const auto loop = Loop::create().value();
  execd::LostCarriers carriers{*loop, returns, [this](const ResourceHint& hint) { hints.push_back(hint); },
                               [this]() -> Result<net::Network> { return network; }, 1h};
  const net::IpAddress address = *net::IpAddress::parse("10.78.0.100");
  network.addresses.push_back({2, address, 24});
  RunAgent monitor = start;
  monitor.action = Action::monitor;
  carriers.set("front", address, true);
  network.links[0].carrier = false;
  carriers.look();
  loop->run_for(20ms);
  CHECK(carriers.objection(monitor).empty());
  carriers.set("front", address, true);
  while (hints.empty()) loop->run_for(5ms);
  CHECK(carriers.objection(monitor) == "interface pub0 has no carrier, but the other node has one");
}
