// SPDX-License-Identifier: Apache-2.0
// See neighbourhood.hpp.
#include "platform/net/neighbourhood.hpp"

#include <fcntl.h>
#include <poll.h>

#include <algorithm>
#include <optional>

#include "platform/clock/clock.hpp"
#include "platform/net/packets.hpp"

namespace duet::net {

namespace {

constexpr int packets_per_turn = 4096;  // a flood of ARP must not keep the probe from ending in time

/// The router flag must say what the kernel's own advertisements say. Unreadable (IPv6 switched off): not a router.
bool forwards_ipv6(const Link& link) {
  const std::string path = "/proc/sys/net/ipv6/conf/" + link.name + "/forwarding";
  const UniqueFd fd{open(path.c_str(), O_RDONLY | O_CLOEXEC)};
  char digit = '0';
  return fd.get() >= 0 && read(fd.get(), &digit, 1) == 1 && digit != '0';
}

struct Claim {
  IpAddress address;
  MacAddress mac{};
  bool only_probes = false;  ///< the sender is about to take the address
};

std::optional<Claim> claim_in(const ReceivedPacket& packet) {
  if (const auto arp = decode_arp(packet.payload)) {
    const bool probes = arp->operation == ArpOperation::request && arp->sender.is_unspecified();
    return Claim{probes ? arp->target : arp->sender, arp->sender_mac, probes};
  }
  const auto message = decode_neighbour(packet.payload);
  // A solicitation with a source is the ordinary question of a host that wants to send there.
  if (!message || (!message->advertisement && !message->source.is_unspecified())) return std::nullopt;
  return Claim{message->target, packet.from, !message->advertisement};
}

}  // namespace

/// The questions of one probe on one segment, and their answers.
class Neighbourhood::Inquiry {
 public:
  Inquiry(Segment& segment, const Network& network, Link link, bool counts_probes)
      : segment_{segment}, network_{network}, link_{std::move(link)}, counts_probes_{counts_probes} {}

  void add(const IpAddress& address) { asked_.try_emplace(address); }
  [[nodiscard]] int fd() const { return segment_.socket.fd(); }

  /// Call after the last add().
  void prepare() {
    const Family family = asked_.begin()->first.family();
    for (const Address& own : network_.addresses) {
      if (own.link_index != link_.index || own.address->family() != family || own.tentative) continue;
      if (asked_.contains(*own.address)) {
        held_.insert(*own.address);
      } else if (!fixed_ || (family == Family::ipv6 && !own.address->is_link_local())) {
        // The oldest is the least likely to be a floating one. The kernel lists it first, but last for IPv6.
        fixed_ = own.address;
      }
    }
    listen();  // what has arrived since an earlier probe is out of date
    for (auto& [address, claimants] : asked_) {
      claimants = {};
      if (family == Family::ipv4 || held_.contains(address)) continue;
      // Another host that probes for the same address asks this group, which we do not belong to yet.
      const auto joined = segment_.socket.join(group_mac(solicited_node_group(address)));
      if (!joined) claimants = std::unexpected{joined.error()};
    }
  }

  void ask(bool as_client) {
    for (auto& [address, claimants] : asked_) {
      const auto sender = as_client ? sender_for(address) : std::nullopt;
      const auto sent = sender ? ask_from(*sender, address) : ask_for(address, held_.contains(address));
      if (!sent) claimants = std::unexpected{sent.error()};
      listen();  // the answers to many questions would overflow the socket
    }
  }

  /// Returns whether it has asked. Without an answer a proxy counts as a holder, which is safe.
  bool ask_for_proxies() {
    const auto is_claimed = [this](const auto& item) {
      return !claimants_of(item.first).value_or(std::set<MacAddress>{}).empty();
    };
    return fixed_ && std::ranges::any_of(asked_, is_claimed) && ask_for(*fixed_, true);
  }

  void listen() {
    for (int i = 0; i < packets_per_turn; ++i) {
      const auto packet = segment_.socket.receive();
      if (!packet) {
        for (auto& [address, claimants] : asked_) claimants = std::unexpected{packet.error()};
      }
      if (!packet || !*packet) return;
      if (const auto claim = claim_in(**packet)) note(*claim);
    }
  }

  [[nodiscard]] Claimants claimants_of(const IpAddress& address) const {
    Claimants claimants = asked_.at(address);
    if (claimants) std::erase_if(*claimants, [this](const MacAddress& mac) { return segment_.proxies.contains(mac); });
    return claimants;
  }

 private:
  /// The oldest address is the least likely to be a floating one. The kernel lists it first, but last for IPv6.
  [[nodiscard]] std::optional<IpAddress> sender_for(const IpAddress& address) const {
    std::optional<IpAddress> sender;
    for (const Address& own : network_.addresses) {
      if (own.link_index != link_.index || own.tentative || own.address == address) continue;
      if (own.address->same_network(address, own.prefix) && (!sender || address.family() == Family::ipv6))
        sender = own.address;
    }
    return sender;
  }

  Result<void> ask_from(const IpAddress& sender, const IpAddress& address) {
    if (address.family() == Family::ipv4)
      return segment_.socket.send(broadcast_mac, encode_arp({ArpOperation::request, link_.mac, sender, {}, address}));
    return segment_.socket.send(group_mac(solicited_node_group(address)),
                                encode_solicitation(sender, link_.mac, address));
  }

  /// The answer to an IPv6 probe goes to all nodes, and would take an address that is in use here away from us.
  Result<void> ask_for(const IpAddress& address, bool is_held) {
    PacketSocket& socket = segment_.socket;
    if (address.family() == Family::ipv4) return socket.send(broadcast_mac, encode_arp(arp_probe(link_.mac, address)));
    if (!is_held) return socket.send(group_mac(solicited_node_group(address)), encode_probe_solicitation(address));
    if (!fixed_) return fail(Errc::backend, link_.name + " has no other IPv6 address to ask from");
    return ask_from(*fixed_, address);
  }

  void note(const Claim& claim) {
    const auto is_sender = [&](const Link& link) { return link.ethernet && link.mac == claim.mac; };
    if (std::ranges::any_of(network_.links, is_sender)) return;
    if (claim.address == fixed_ && !claim.only_probes) segment_.proxies.insert(claim.mac);
    const auto found = asked_.find(claim.address);
    if (found == asked_.end() || !found->second) return;
    if (claim.only_probes && (!counts_probes_ || held_.contains(claim.address))) return;
    found->second->insert(claim.mac);
  }

  Segment& segment_;
  const Network& network_;
  Link link_;
  bool counts_probes_;
  std::map<IpAddress, Claimants> asked_;
  std::set<IpAddress> held_;        ///< those of `asked_` that this machine has on the link
  std::optional<IpAddress> fixed_;  ///< another address of this machine there
};

bool can_announce(const Link& link) {
  return link.ethernet && link.resolves && !link.loopback;
}

Result<Neighbourhood::Segment*> Neighbourhood::segment_for(const Link& link, Family family) {
  if (const auto known = segments_.find({link.index, family}); known != segments_.end()) return &known->second;
  auto socket = DUET_TRY(PacketSocket::open(link, family == Family::ipv4 ? PacketKind::arp : PacketKind::neighbour));
  return &segments_.emplace(std::pair{link.index, family}, Segment{std::move(socket)}).first->second;
}

Result<void> Neighbourhood::announce(const Link& link, const IpAddress& address) {
  if (!can_announce(link)) return {};
  const auto segment = DUET_TRY(segment_for(link, address.family()));
  PacketSocket& socket = segment->socket;
  if (address.family() == Family::ipv6) {
    return socket.send(group_mac(all_nodes_group()), encode_advertisement({address, link.mac, forwards_ipv6(link)}));
  }
  for (const ArpOperation operation : {ArpOperation::request, ArpOperation::reply}) {
    const Bytes packet = encode_arp(gratuitous_arp(operation, link.mac, address));
    DUET_TRY(socket.send(broadcast_mac, packet));
  }
  return {};
}

std::vector<Neighbourhood::Claimants> Neighbourhood::probe(const Network& network,
                                                           std::span<const LinkAddress> questions, Probing probing) {
  std::vector<Claimants> answers(questions.size());
  std::map<const Segment*, Inquiry> inquiries;
  std::map<std::size_t, const Inquiry*> inquiry_of;
  for (std::size_t i = 0; i < questions.size(); ++i) {
    const auto& [link, address] = questions[i];
    if (!can_announce(link)) continue;
    const auto segment = segment_for(link, address.family());
    if (!segment) {
      answers[i] = std::unexpected{segment.error()};
      continue;
    }
    Inquiry& inquiry = inquiries.try_emplace(*segment, **segment, network, link, probing.counts_probes).first->second;
    inquiry.add(address);
    inquiry_of[i] = &inquiry;
  }
  std::vector<pollfd> sockets;
  for (auto& [segment, inquiry] : inquiries) {
    inquiry.prepare();
    sockets.push_back({inquiry.fd(), POLLIN, 0});
  }
  const auto listen = [&] {
    const Instant end = boot_now() + probing.interval;
    // The last look comes after the end: what has arrived while this process was held up counts, too.
    for (Duration rest = probing.interval; rest > 0ns;) {
      poll(sockets.data(), sockets.size(),
           static_cast<int>(std::chrono::ceil<std::chrono::milliseconds>(rest).count()));
      rest = end - boot_now();
      for (auto& [segment, inquiry] : inquiries) inquiry.listen();
    }
  };
  for (int round = 0; round < probing.count && !inquiries.empty(); ++round) {
    for (auto& [segment, inquiry] : inquiries) inquiry.ask(probing.begins_as_client && round == 0);
    listen();
  }
  bool has_asked = false;
  for (auto& [segment, inquiry] : inquiries)
    has_asked = (probing.finds_proxies && inquiry.ask_for_proxies()) || has_asked;
  if (has_asked) listen();
  for (const auto& [i, inquiry] : inquiry_of) answers[i] = inquiry->claimants_of(questions[i].address);
  return answers;
}

std::set<int> Neighbourhood::descriptors() const {
  std::set<int> all;
  for (const auto& [key, segment] : segments_) all.insert(segment.socket.fd());
  return all;
}

}  // namespace duet::net
