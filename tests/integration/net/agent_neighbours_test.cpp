// SPDX-License-Identifier: Apache-2.0
// IPaddr2 and the other hosts: announcements that they receive, and addresses that they have already.
#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include "platform/net/packet_socket.hpp"
#include "platform/net/packets.hpp"
#include "tests/catch.hpp"
#include "tests/figure.hpp"
#include "tests/integration/net/agent.hpp"
#include "tests/integration/net/two_hosts.hpp"
#include "tests/waiting.hpp"

using namespace duet;
using namespace duet::net;
using namespace duet::test;

namespace {

IpAddress address_of(const std::string& text) {
  return IpAddress::parse(text).value();
}

PacketSocket listener_at_peer(const TwoHosts& hosts, PacketKind kind) {
  const TwoHosts::AtPeer at_peer{hosts};
  return PacketSocket::open(*read_network().value().find_link("veth1"), kind).value();
}

bool is_announcement(const ReceivedPacket& packet, const IpAddress& address) {
  if (address.family() == Family::ipv6) {
    const auto message = decode_neighbour(packet.payload);
    return message && message->advertisement && message->target == address;
  }
  const auto arp = decode_arp(packet.payload);
  return arp && arp->operation == ArpOperation::request && arp->sender == address && arp->target == address;
}

/// Announcements that have arrived or arrive until `end`, or until there are `enough`.
int count_announcements(PacketSocket& socket, const IpAddress& address, Instant end, int enough) {
  int count = 0;
  do {
    pollfd wait{socket.fd(), POLLIN, 0};
    poll(&wait, 1, 10);
    while (true) {
      auto packet = socket.receive();
      REQUIRE(packet);
      if (!*packet) break;
      if (is_announcement(**packet, address)) ++count;
    }
  } while (count < enough && boot_now() < end);
  return count;
}

/// All of them, once there are as many as expected and no more come.
int count_all(PacketSocket& socket, int expected) {
  const IpAddress address = address_of("10.9.0.100");
  const int count = expected == 0 ? 0 : count_announcements(socket, address, boot_now() + patience, expected);
  return count + count_announcements(socket, address, boot_now() + 200ms, 100);
}

std::string symlink_target(const std::string& path) {
  std::string target(256, '\0');
  const ssize_t size = readlink(path.c_str(), target.data(), target.size());
  target.resize(size < 0 ? 0 : static_cast<std::size_t>(size));
  return target;
}

}  // namespace

TEST_CASE("IPaddr2: at least five announcements reach the peer within five seconds", "[ipaddr2][agent][F60][R41]") {
  const TwoHosts hosts;
  for (const AgentParameters& vip : {vip4, vip6}) {
    const IpAddress address = address_of(vip.front().second);
    CAPTURE(address.to_string());
    auto listener = listener_at_peer(hosts, address.family() == Family::ipv4 ? PacketKind::arp : PacketKind::neighbour);
    const auto announced = [&] {
      REQUIRE(agent("start", vip).exit_code == 0);
      // The first one was sent before start returned.
      const int first = count_announcements(listener, address, boot_now(), 1);
      CHECK(first >= 1);
      REQUIRE(first + count_announcements(listener, address, boot_now() + patience, 5 - first) >= 5);
    };
    figure("five announcements", time_of(announced), 5s);
    REQUIRE(agent("stop", vip).exit_code == 0);
    REQUIRE(eventually([] { return announcers().empty(); }));
  }
}

TEST_CASE("IPaddr2: the announcer holds nothing of its caller and ends when the address goes", "[ipaddr2][agent]") {
  const TwoHosts hosts;
  // run_program() waits for the end of both pipes: it would take until the announcer's end, 30 s, if that kept them.
  const Instant begin = boot_now();
  REQUIRE(agent("start", vip4).exit_code == 0);
  // It may still be on its way there when the agent has ended.
  const auto output = [](pid_t process) { return symlink_target("/proc/" + std::to_string(process) + "/fd/2"); };
  std::vector<pid_t> found;
  REQUIRE(eventually([&] {
    found = announcers();
    return found.size() == 1 && output(found.front()) == "/dev/null";
  }));
  CHECK(getsid(found.front()) == found.front());
  for (int fd = 0; fd < 3; ++fd) {
    CHECK(symlink_target("/proc/" + std::to_string(found.front()) + "/fd/" + std::to_string(fd)) == "/dev/null");
  }
  auto listener = listener_at_peer(hosts, PacketKind::arp);
  REQUIRE(agent("stop", vip4).exit_code == 0);
  REQUIRE(eventually([] { return announcers().empty(); }));
  CHECK(boot_now() - begin < 30s);  // it has not ended by itself
  // What was still in the queue of the listener came before the stop.
  count_announcements(listener, address_of("10.9.0.100"), boot_now() + 20ms, 100);
  CHECK(count_announcements(listener, address_of("10.9.0.100"), boot_now() + 1500ms, 1) == 0);
}

TEST_CASE("IPaddr2: arp_bg=false announces exactly arp_count times and leaves no process", "[ipaddr2][agent]") {
  const TwoHosts hosts;
  auto listener = listener_at_peer(hosts, PacketKind::arp);
  const auto vip = with(with(with(vip4, "arp_bg", "false"), "arp_count", "3"), "arp_interval", "20");
  REQUIRE(agent("start", vip).exit_code == 0);
  CHECK(announcers().empty());
  CHECK(count_all(listener, 3) == 3);
}

TEST_CASE("IPaddr2: a monitor announces only if arp_count_refresh asks for it", "[ipaddr2][agent]") {
  const TwoHosts hosts;
  ip({"addr", "add", "10.9.0.100/24", "dev", "veth0"});
  auto listener = listener_at_peer(hosts, PacketKind::arp);
  REQUIRE(agent("monitor", vip4).exit_code == 0);
  CHECK(count_all(listener, 0) == 0);
  const auto refreshing = with(with(vip4, "arp_count_refresh", "2"), "arp_interval", "20");
  REQUIRE(agent("monitor", refreshing).exit_code == 0);
  CHECK(announcers().empty());
  CHECK(count_all(listener, 2) == 2);
}

TEST_CASE("IPaddr2: a start is refused while another host has the address", "[ipaddr2][agent]") {
  const TwoHosts hosts;
  std::string holder;
  {
    const TwoHosts::AtPeer at_peer{hosts};
    ip({"addr", "add", "10.9.0.100/24", "dev", "veth1"});
    ip({"addr", "add", "2001:db8:9::100/64", "dev", "veth1"});
    holder = to_string(read_network().value().find_link("veth1")->mac);
  }
  for (const AgentParameters& vip : {vip4, vip6}) {
    const std::string address = vip.front().second;
    CAPTURE(address);
    const RunResult started = agent("start", vip);
    CHECK(started.exit_code == 1);
    CHECK(exit_reason(started).find(address + " is in use by " + holder + " on veth0") == 0);
    CHECK_FALSE(has_address("veth0", address));
    // Without the check it comes up; nodad keeps the kernel from looking in its place.
    CHECK(agent("start", with(with(vip, "duplicate_check", "false"), "nodad", "true")).exit_code == 0);
    CHECK(has_address("veth0", address));
    CHECK(agent("stop", vip).exit_code == 0);
  }
}

TEST_CASE("IPaddr2: a host that stops answering soon does not keep a start from succeeding", "[ipaddr2][agent]") {
  const TwoHosts hosts;
  {
    const TwoHosts::AtPeer at_peer{hosts};
    ip({"addr", "add", "10.9.0.100/24", "dev", "veth1"});
  }
  const auto listener = listener_at_peer(hosts, PacketKind::arp);
  const pid_t child = fork();
  REQUIRE(child >= 0);
  if (child == 0) {
    pollfd probed{listener.fd(), POLLIN, 0};
    poll(&probed, 1, static_cast<int>(patience / 1ms));  // the kernel has answered this one
    const TwoHosts::AtPeer at_peer{hosts};
    _exit(run_program({"ip", "addr", "del", "10.9.0.100/24", "dev", "veth1"}).exit_code);
  }
  const RunResult started = agent("start", vip4);
  INFO(started.err);
  CHECK(started.exit_code == 0);
  CHECK(has_address("veth0", "10.9.0.100"));
  wait_for_child(child);
}

TEST_CASE("IPaddr2: the kernel's IPv6 duplicate detection is waited for and believed", "[ipaddr2][agent]") {
  const TwoHosts hosts;
  sysctl("ipv6/conf/veth0/accept_dad", "1");
  const auto vip = with(vip6, "duplicate_check", "false");
  REQUIRE(agent("start", vip).exit_code == 0);
  CHECK(run_program({"ip", "-6", "addr", "show", "tentative"}).out.find("2001:db8:9::100") == std::string::npos);
  REQUIRE(agent("stop", vip).exit_code == 0);
  {
    const TwoHosts::AtPeer at_peer{hosts};
    ip({"addr", "add", "2001:db8:9::100/64", "dev", "veth1"});
  }
  const RunResult started = agent("start", vip);
  CHECK(started.exit_code == 1);
  CHECK(exit_reason(started).find("2001:db8:9::100 is in use by another host on veth0") == 0);
  CHECK_FALSE(has_address("veth0", "2001:db8:9::100"));
}
