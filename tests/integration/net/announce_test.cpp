// SPDX-License-Identifier: Apache-2.0
// Announcements and the duplicate address probe between two network namespaces.
#include <poll.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <functional>

#include "platform/net/neighbourhood.hpp"
#include "platform/net/packet_socket.hpp"
#include "platform/net/packets.hpp"
#include "tests/catch.hpp"
#include "tests/figure.hpp"
#include "tests/integration/net/two_hosts.hpp"
#include "tests/unit/platform/net/addresses.hpp"
#include "tests/waiting.hpp"

using namespace duet;
using namespace duet::net;
using duet::test::address_of;
using duet::test::ip;
using duet::test::TwoHosts;

namespace {

Duration held_up_after_sending{0};

}  // namespace

/// In place of libc's, for this program: the process may be held up after each packet, as on a busy machine.
extern "C" ssize_t sendto(int fd, const void* data, size_t size, int flags, const sockaddr* to, socklen_t to_size) {
  const ssize_t sent = syscall(SYS_sendto, fd, data, size, flags, to, to_size);
  if (held_up_after_sending > 0ms) poll(nullptr, 0, static_cast<int>(held_up_after_sending / 1ms));
  return sent;
}

namespace {

Link link_of(const char* name) {
  return *read_network().value().find_link(name);
}

ReceivedPacket next_packet(PacketSocket& socket) {
  const Instant end = boot_now() + test::patience;
  while (boot_now() < end) {
    pollfd wait{socket.fd(), POLLIN, 0};
    poll(&wait, 1, 50);
    auto packet = socket.receive();
    REQUIRE(packet);
    if (*packet) return std::move(**packet);
  }
  FAIL("no packet");
  return {};
}

const Duration probe_time = Probing{}.count * Probing{}.interval;

std::optional<MacAddress> probe(const char* address, const char* link = "veth0") {
  const Network network = read_network().value();
  const LinkAddress question{*network.find_link(link), address_of(address)};
  const auto answer = Neighbourhood{}.probe(network, {&question, 1}).at(0);
  REQUIRE(answer);
  return answer->empty() ? std::nullopt : std::optional{*answer->begin()};
}

/// Another host that sends something every 10 ms, in a process of its own: what comes before we listen is lost.
class Talker {
 public:
  Talker(const TwoHosts& hosts, PacketKind kind, const std::function<void(PacketSocket&, const Link&)>& talk)
      : process_{fork()} {
    REQUIRE(process_ >= 0);
    if (process_ > 0) return;
    const TwoHosts::AtPeer at_peer{hosts};
    const Link veth = link_of("veth1");
    auto socket = PacketSocket::open(veth, kind).value();
    for (const Instant end = boot_now() + test::patience; boot_now() < end; poll(nullptr, 0, 10)) talk(socket, veth);
    _exit(0);
  }
  Talker(const Talker&) = delete;
  Talker& operator=(const Talker&) = delete;
  ~Talker() {
    kill(process_, SIGKILL);
    waitpid(process_, nullptr, 0);
  }

 private:
  pid_t process_;
};

}  // namespace

TEST_CASE("announce: the peer receives an ARP request and a reply for the address", "[net]") {
  const TwoHosts hosts;
  auto listener = [&] {
    const TwoHosts::AtPeer at_peer{hosts};
    return PacketSocket::open(link_of("veth1"), PacketKind::arp).value();
  }();
  const Link veth = link_of("veth0");
  REQUIRE(Neighbourhood{}.announce(veth, address_of("10.9.0.100")));
  for (const ArpOperation operation : {ArpOperation::request, ArpOperation::reply}) {
    const ReceivedPacket packet = next_packet(listener);
    CHECK(packet.from == veth.mac);
    CHECK(packet.payload == encode_arp(gratuitous_arp(operation, veth.mac, address_of("10.9.0.100"))));
  }
}

TEST_CASE("announce: the peer's neighbour table follows an address that moved", "[net]") {
  const TwoHosts hosts;
  for (const char* address : {"10.9.0.100", "2001:db8:9::100"}) {
    {
      const TwoHosts::AtPeer at_peer{hosts};
      ip({"neigh", "replace", address, "lladdr", "02:00:00:00:00:01", "dev", "veth1", "nud", "stale"});
    }
    const Link veth = link_of("veth0");
    REQUIRE(Neighbourhood{}.announce(veth, address_of(address)));
    const TwoHosts::AtPeer at_peer{hosts};
    CHECK(test::eventually([&] {
      const std::string shown = test::run_program({"ip", "neigh", "show", "to", address, "dev", "veth1"}).out;
      return shown.find(to_string(veth.mac)) != std::string::npos;
    }));
  }
}

TEST_CASE("announce: a node that forwards IPv6 says that it is a router", "[net]") {
  const TwoHosts hosts;
  auto listener = [&] {
    const TwoHosts::AtPeer at_peer{hosts};
    return PacketSocket::open(link_of("veth1"), PacketKind::neighbour).value();
  }();
  test::sysctl("ipv6/conf/veth0/forwarding", "1");
  const Link veth = link_of("veth0");
  REQUIRE(Neighbourhood{}.announce(veth, address_of("2001:db8:9::100")));
  const Bytes expected =
      encode_advertisement({.address = address_of("2001:db8:9::100"), .mac = veth.mac, .router = true});
  // The kernel's own solicitations and advertisements for link-local addresses may come in between.
  ReceivedPacket packet = next_packet(listener);
  while (packet.payload != expected) packet = next_packet(listener);
  CHECK(packet.from == veth.mac);
}

TEST_CASE("duplicate probe: a free address takes the whole limit and not much more", "[net]") {
  const TwoHosts hosts;
  for (const char* address : {"10.9.0.100", "2001:db8:9::100"}) {
    const Duration took = test::time_of([&] { CHECK_FALSE(probe(address)); });
    CHECK(took >= probe_time);
    test::figure("probe of a free address", took, 500ms);
  }
}

TEST_CASE("duplicate probe: a holder is found, with its MAC, also by a process that is held up", "[net][S1]") {
  const TwoHosts hosts;
  MacAddress holder{};
  {
    const TwoHosts::AtPeer at_peer{hosts};
    ip({"addr", "add", "10.9.0.100/24", "dev", "veth1"});
    ip({"addr", "add", "2001:db8:9::100/64", "dev", "veth1"});
    holder = link_of("veth1").mac;
  }
  for (const char* address : {"10.9.0.100", "2001:db8:9::100"}) {
    CAPTURE(address);
    const auto find = [&] { REQUIRE(test::eventually([&] { return probe(address) == holder; })); };
    test::figure("probe of an address in use", test::time_of(find), 500ms);
    held_up_after_sending = 2 * probe_time;
    const auto late = probe(address);
    held_up_after_sending = 0ms;
    CHECK(late == holder);
  }
}

TEST_CASE("duplicate probe: another host that probes for the same address is a claimant", "[net]") {
  const TwoHosts hosts;
  struct Row {
    const char* address;
    PacketKind kind;
  };
  for (const Row& row : {Row{"10.9.0.100", PacketKind::arp}, Row{"2001:db8:9::100", PacketKind::neighbour}}) {
    CAPTURE(row.address);
    const IpAddress address = address_of(row.address);
    const Talker rival{hosts, row.kind, [&](PacketSocket& socket, const Link& veth) {
                         if (row.kind == PacketKind::arp) {
                           static_cast<void>(socket.send(broadcast_mac, encode_arp(arp_probe(veth.mac, address))));
                         } else {
                           static_cast<void>(socket.send(group_mac(solicited_node_group(address)),
                                                         encode_probe_solicitation(address)));
                         }
                       }};
    const MacAddress its_mac = [&] {
      const TwoHosts::AtPeer at_peer{hosts};
      return link_of("veth1").mac;
    }();
    CHECK(test::eventually([&] { return probe(row.address) == its_mac; }));  // once it has begun
  }
}

TEST_CASE("duplicate probe: ordinary questions of neighbours are no claim", "[net]") {
  const TwoHosts hosts;
  auto heard = PacketSocket::open(link_of("veth0"), PacketKind::arp).value();
  const auto question = [](const MacAddress& from) {
    return encode_arp({ArpOperation::request, from, address_of("10.9.0.2"), {}, address_of("10.9.0.100")});
  };
  const Talker curious{hosts, PacketKind::arp, [&](PacketSocket& socket, const Link& veth) {
                         static_cast<void>(socket.send(broadcast_mac, question(veth.mac)));
                       }};
  ReceivedPacket packet = next_packet(heard);
  while (packet.payload != question(packet.from)) packet = next_packet(heard);  // from now on it asks all the time
  CHECK_FALSE(probe("10.9.0.100"));
}

TEST_CASE("duplicate probe: links without ARP are not probed", "[net]") {
  const TwoHosts hosts;
  CHECK_FALSE(probe("10.9.0.100", "lo"));
}

TEST_CASE("duplicate probe: a host that answers for this machine's own address too is a proxy", "[net]") {
  const TwoHosts hosts;
  const bool is_proxy = GENERATE(true, false);
  const bool is_four = GENERATE(true, false);
  CAPTURE(is_proxy, is_four);
  const char* const floating = is_four ? "10.9.0.100" : "2001:db8:9::100";
  std::vector<IpAddress> claimed{address_of(floating)};
  if (is_proxy) claimed.insert(claimed.begin(), address_of(is_four ? "10.9.0.1" : "2001:db8:9::1"));
  // A newer address of this machine, such as another floating one, proves nothing.
  ip({"addr", "add", is_four ? "10.9.0.101/24" : "2001:db8:9::101/64", "dev", "veth0"});
  claimed.push_back(address_of(is_four ? "10.9.0.101" : "2001:db8:9::101"));
  const PacketKind kind = is_four ? PacketKind::arp : PacketKind::neighbour;
  auto heard = PacketSocket::open(link_of("veth0"), kind).value();
  const auto claim = [&](const MacAddress& mac, const IpAddress& address) {
    return is_four ? encode_arp(gratuitous_arp(ArpOperation::reply, mac, address))
                   : encode_advertisement({address, mac, true});
  };
  const Talker router{hosts, kind, [&](PacketSocket& socket, const Link& veth) {
                        for (const IpAddress& address : claimed)
                          static_cast<void>(socket.send(broadcast_mac, claim(veth.mac, address)));
                      }};
  ReceivedPacket packet = next_packet(heard);
  while (packet.payload != claim(packet.from, claimed.front())) packet = next_packet(heard);
  if (is_proxy) CHECK_FALSE(probe(floating));
  if (!is_proxy) CHECK(test::eventually([&] { return probe(floating) == packet.from; }));
}

TEST_CASE("duplicate probe: each of a thousand addresses has its own answer", "[net]") {
  const TwoHosts hosts;
  const Network network = read_network().value();
  std::vector<LinkAddress> questions;
  {
    const TwoHosts::AtPeer at_peer{hosts};
    auto netlink = NetlinkSocket::open().value();
    const int index = link_of("veth1").index;
    for (int i = 0; i < 1000; ++i) {
      const std::string text = "10.8." + std::to_string(i / 250) + "." + std::to_string(i % 250 + 1);
      questions.push_back({*network.find_link("veth0"), address_of(text.c_str())});
      if (i != 500) REQUIRE(add_address(netlink, {index, questions.back().address, 32}));
    }
  }
  const auto answers = Neighbourhood{}.probe(network, questions);
  CHECK(std::ranges::count_if(answers, [](const auto& one) { return one && one->size() == 1; }) == 999);
  CHECK(answers.at(500).value().empty());
}
