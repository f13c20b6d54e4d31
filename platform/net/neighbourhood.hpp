// SPDX-License-Identifier: Apache-2.0
// Telling the neighbours that addresses are here now, and asking whether other hosts have them.
#pragma once

#include <map>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "platform/net/network.hpp"
#include "platform/net/packet_socket.hpp"

namespace duet::net {

/// True if `link` is one on which neighbours keep tables of addresses: Ethernet, not loopback, ARP not switched off.
/// On others announcing and probing do nothing.
[[nodiscard]] bool can_announce(const Link& link);

struct LinkAddress {
  Link link;
  IpAddress address;
};

/// How often to ask, and how long to listen after each time, however late this process is. RFC 5227 waits 1 to 2 s and
/// more; that would be the longest part of a takeover. A host on the same segment answers within a few milliseconds, so
/// the default finds it even when two of the probes are lost.
struct Probing {
  int count = 3;
  Duration interval = 20ms;
  bool counts_probes = true;  ///< false: only a host that has the address counts, not one that probes for it
  /// The first round asks as a client does, from an address of this machine in the same network. Anti-spoofing filters
  /// drop a probe, which has no sender. But routers with proxy ARP answer only such a question.
  bool begins_as_client = false;
  bool finds_proxies = true;
};

/// Keeps one packet socket for each link and address family, because the kernel needs up to 20 ms to close one. Needs
/// CAP_NET_RAW. Errors: not_permitted, backend.
class Neighbourhood {
 public:
  using Claimants = Result<std::set<MacAddress>>;

  /// Sends one round: for IPv4 a gratuitous ARP request and a reply, for IPv6 an unsolicited neighbour advertisement.
  [[nodiscard]] Result<void> announce(const Link& link, const IpAddress& address);

  /// Asks for all addresses at once, without disturbing the neighbours' tables (RFC 5227 2.1.1, RFC 4862 5.4). Returns,
  /// for each, the hosts that say they have it. For an address that this machine lacks, a host that probes for it
  /// counts too. This machine does not count, nor does a proxy: a host that also answers for this machine's own
  /// address.
  [[nodiscard]] std::vector<Claimants> probe(const Network& network, std::span<const LinkAddress> questions,
                                             Probing probing = {});

  [[nodiscard]] std::set<int> descriptors() const;

 private:
  /// One address family on one link.
  struct Segment {
    PacketSocket socket;
    std::set<MacAddress> proxies = {};  ///< kept from one probe to the next, because proxies delay their answers
  };
  class Inquiry;
  Result<Segment*> segment_for(const Link& link, Family family);

  std::map<std::pair<int, Family>, Segment> segments_;
};

}  // namespace duet::net
