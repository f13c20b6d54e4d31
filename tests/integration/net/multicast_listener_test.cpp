// SPDX-License-Identifier: Apache-2.0
// MulticastListener hears its group and the addresses of its interfaces, and there is no socket for anything else.
#include "platform/net/multicast_listener.hpp"

#include <net/if.h>
#include <poll.h>
#include <unistd.h>

#include <sstream>

#include "tests/catch.hpp"
#include "tests/integration/net/two_hosts.hpp"
#include "tests/unit/platform/net/addresses.hpp"
#include "tests/waiting.hpp"

namespace duet::test {

namespace {

using net::MulticastListener;
using Texts = std::set<std::string>;

constexpr std::uint16_t port = 1229;

/// Where this namespace has UDP sockets, as ss(8) says: "10.9.0.1:1229".
Texts sockets() {
  const RunResult shown = run_program({"ss", "-Hanu"});
  REQUIRE(shown.exit_code == 0);
  std::istringstream lines{shown.out};
  Texts found;
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words{line};
    std::string word;
    for (int i = 0; i < 4; ++i) words >> word;
    found.insert(word);
  }
  return found;
}

MulticastListener open_listener(const net::MulticastSettings& settings) {
  auto listener = MulticastListener::open(settings);
  REQUIRE(listener);
  return std::move(*listener);
}

MulticastListener open_at_peer(const TwoHosts& hosts, const net::MulticastSettings& settings) {
  const TwoHosts::AtPeer there{hosts};
  return open_listener(settings);
}

/// What arrives until `last` does, which is sent again until then.
Texts hear(MulticastListener& listener, const std::function<void()>& send_last, const std::string& last) {
  Texts heard;
  REQUIRE(eventually([&] {
    send_last();
    pollfd wait{listener.fd(), POLLIN, 0};
    poll(&wait, 1, 10);
    listener.receive(64, 20, [&](const net::MulticastDatagram& datagram) {
      heard.emplace(datagram.bytes.begin(), datagram.bytes.end());
    });
    return heard.contains(last);
  }));
  return heard;
}

/// The address that the kernel has given veth0, as ss(8) writes it.
std::string link_local() {
  std::istringstream words{run_program({"ip", "-o", "-6", "addr", "show", "dev", "veth0", "scope", "link"}).out};
  std::string word;
  for (int i = 0; i < 4; ++i) words >> word;
  return "[" + word.substr(0, word.find('/')) + "]%veth0:1229";
}

ByteView bytes(std::string_view text) {
  return {reinterpret_cast<const std::uint8_t*>(text.data()), text.size()};
}

}  // namespace

TEST_CASE("multicast listener: a socket for the group and for each address of the interface, and no other", "[net]") {
  const TwoHosts hosts;
  ip({"link", "add", "other", "type", "bridge"});
  ip({"addr", "add", "10.8.0.1/24", "dev", "other"});
  ip({"addr", "add", "2001:db8:8::1/64", "dev", "other", "nodad"});
  ip({"link", "set", "other", "up"});
  struct Row {
    const char* name;
    net::MulticastSettings settings;
    Texts expected;
  };
  const auto v4 = address_of("225.0.0.12");
  const auto v6 = address_of("ff05::3:1");
  Row row = GENERATE_REF(values<Row>({
      {"IPv4", {v4, port, "veth0"}, {"225.0.0.12:1229", "10.9.0.1:1229"}},
      {"all hosts", {v4, port, "veth0", false, true}, {"225.0.0.12:1229", "224.0.0.1:1229", "10.9.0.1:1229"}},
      {"everywhere", {v4, port, "", true}, {"225.0.0.12:1229", "10.8.0.1:1229", "10.9.0.1:1229"}},
      {"IPv6", {v6, port, "veth0"}, {"[ff05::3:1]:1229", "[2001:db8:9::1]:1229", "link-local"}},
      {"IPv6, a group of the link",
       {address_of("ff02::1:7"), port, "veth0", false, true},
       {"[ff02::1:7]%veth0:1229", "[ff02::1]%veth0:1229", "[2001:db8:9::1]:1229", "link-local"}},
      {"not there yet", {v4, port, "virbr0"}, {"225.0.0.12:1229"}},
  }));
  CAPTURE(row.name);
  if (row.expected.erase("link-local") > 0) row.expected.insert(link_local());
  const MulticastListener listener = open_listener(row.settings);
  CHECK(sockets() == row.expected);
}

TEST_CASE("multicast listener: without an interface it is that of the route to the group", "[net]") {
  const TwoHosts hosts;
  ip({"link", "add", "other", "type", "bridge"});
  ip({"addr", "add", "10.8.0.1/24", "dev", "other"});
  ip({"link", "set", "other", "up"});
  ip({"route", "add", "default", "via", "10.8.0.2"});
  MulticastListener listener = open_listener({address_of("225.0.0.12"), port});
  CHECK(sockets() == Texts{"225.0.0.12:1229", "10.8.0.1:1229"});
  ip({"route", "add", "225.0.0.0/8", "dev", "veth0"});
  CHECK(listener.refresh() == std::vector<std::string>{"veth0"});
  CHECK(sockets() == Texts{"225.0.0.12:1229", "10.9.0.1:1229"});
  ip({"link", "del", "other"});
  CHECK(open_listener({address_of("ff05::3:1"), port}).refresh() == std::vector<std::string>{"veth0"});
}

TEST_CASE("multicast listener: it hears the group, all hosts and its own address, each family", "[net]") {
  const TwoHosts hosts;
  struct Row {
    const char* group;
    const char* all;
    const char* own;
  };
  const Row row = GENERATE(values<Row>({{"225.0.0.12", "224.0.0.1", "10.9.0.1"},
                                        {"ff05::3:1", "ff02::1", "2001:db8:9::1"},
                                        {"ff02::1:7", "ff02::1", "2001:db8:9::1"}}));
  CAPTURE(row.group);
  const net::IpAddress group = address_of(row.group);
  MulticastListener listener = open_listener({group, port, "veth0", false, true});
  const MulticastListener sender = open_at_peer(hosts, {group, port, "veth1"});
  for (const char* to : {row.group, row.all, row.own}) {
    CAPTURE(to);
    CHECK(hear(
              listener, [&] { sender.send(address_of(to), bytes(to)); }, to) == Texts{to});
  }
}

TEST_CASE("multicast listener: nothing is taken from another interface", "[net]") {
  const TwoHosts hosts;
  ip({"link", "add", "virbr0", "type", "bridge"});
  ip({"addr", "add", "10.8.0.1/24", "dev", "virbr0"});
  ip({"link", "set", "virbr0", "up"});
  const net::IpAddress group = address_of("225.0.0.12");
  MulticastListener listener = open_listener({group, port, "virbr0"});
  // Somebody else has joined the group where the peer is; and the peer has a route to the address of the bridge.
  const int other = socket(AF_INET, SOCK_DGRAM, 0);
  CHECK(net::change_membership(other, group, static_cast<int>(if_nametoindex("veth0")), true) == 0);
  const MulticastListener sender = open_at_peer(hosts, {group, port, "veth1"});
  {
    const TwoHosts::AtPeer there{hosts};
    ip({"route", "add", "10.8.0.0/24", "via", "10.9.0.1"});
  }
  const auto heard = hear(
      listener,
      [&] {
        sender.send(group, bytes("group"));
        sender.send(address_of("10.8.0.1"), bytes("own"));
        if (listener.elsewhere() > 0) listener.send(address_of("10.8.0.1"), bytes("by the loopback"));
      },
      "by the loopback");
  CHECK(heard == Texts{"by the loopback"});
  close(other);
}

TEST_CASE("multicast listener: it follows an interface that is made anew with another address", "[net][V42]") {
  const TwoHosts hosts;
  ip({"link", "add", "virbr0", "type", "bridge"});
  ip({"addr", "add", "10.8.0.1/24", "dev", "virbr0"});
  ip({"link", "set", "virbr0", "up"});
  MulticastListener listener = open_listener({address_of("225.0.0.12"), port, "virbr0"});
  ip({"link", "del", "virbr0"});
  CHECK(listener.refresh() == std::vector<std::string>{});
  CHECK(sockets() == Texts{"225.0.0.12:1229"});
  ip({"link", "add", "virbr0", "type", "bridge"});
  ip({"addr", "add", "10.8.0.7/24", "dev", "virbr0"});
  ip({"link", "set", "virbr0", "up"});
  CHECK(listener.refresh() == std::vector<std::string>{"virbr0"});
  CHECK(sockets() == Texts{"225.0.0.12:1229", "10.8.0.7:1229"});
  ip({"addr", "add", "10.7.0.7/24", "dev", "virbr0"});
  ip({"addr", "del", "10.8.0.7/24", "dev", "virbr0"});
  REQUIRE(listener.refresh());
  CHECK(sockets() == Texts{"225.0.0.12:1229", "10.7.0.7:1229"});
}

TEST_CASE("multicast listener: the port is for one, at the group and at each address", "[net]") {
  const TwoHosts hosts;
  const auto group = address_of("225.0.0.12");
  const MulticastListener first = open_listener({group, port, "veth0"});
  for (const char* other : {"225.0.0.12", "225.0.0.13"}) {
    const auto second = MulticastListener::open({address_of(other), port, "veth0"});
    REQUIRE_FALSE(second);
    CHECK(second.error().code == Errc::busy);
  }
  CHECK(MulticastListener::open({group, port + 1, "veth0"}));
}

}  // namespace duet::test
