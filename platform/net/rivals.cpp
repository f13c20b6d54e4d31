// SPDX-License-Identifier: Apache-2.0
// See rivals.hpp.
#include "platform/net/rivals.hpp"

#include <poll.h>

#include <algorithm>
#include <utility>

#include "platform/clock/clock.hpp"
#include "platform/net/announce.hpp"
#include "platform/net/packet_socket.hpp"
#include "platform/net/packets.hpp"

namespace duet::net {

namespace {

constexpr Duration answers_within = 100ms;
constexpr int answer_pause_ms = 20;
constexpr int packets_between_pauses = 256;

using Answers = std::set<std::pair<IpAddress, MacAddress>>;

/// The addresses of one family on one link.
struct Survey {
  std::vector<IpAddress> floating;
  std::optional<IpAddress> fixed;  ///< another address of this machine there
};

Survey survey_of(const Network& network, const Link& link, Family family, const std::set<IpAddress>& addresses) {
  Survey survey;
  for (const Address& held : network.addresses) {
    if (held.link_index != link.index || held.address->family() != family || held.tentative) continue;
    if (addresses.contains(*held.address)) {
      survey.floating.push_back(*held.address);
    } else if (!survey.fixed) {
      survey.fixed = held.address;
    }
  }
  return survey;
}

void note_answer(const ReceivedPacket& packet, Answers& answers) {
  if (const auto arp = decode_arp(packet.payload)) {
    if (arp->operation == ArpOperation::reply) answers.emplace(arp->sender, arp->sender_mac);
  } else if (const auto message = decode_neighbour(packet.payload); message && message->advertisement) {
    answers.emplace(message->target, packet.from);
  }
}

Answers ask_neighbours(const Link& link, const Survey& survey) {
  const bool arp = survey.floating.front().family() == Family::ipv4;
  auto socket = PacketSocket::open(link, arp ? PacketKind::arp : PacketKind::neighbour);
  if (!socket || (!arp && !survey.fixed)) return {};
  const auto ask = [&](const IpAddress& address) {
    const Bytes packet =
        arp ? encode_arp(arp_probe(link.mac, address)) : encode_solicitation(*survey.fixed, link.mac, address);
    static_cast<void>(socket->send(arp ? broadcast_mac : group_mac(solicited_node_group(address)), packet));
  };
  if (survey.fixed) ask(*survey.fixed);
  std::ranges::for_each(survey.floating, ask);
  Answers answers;
  for (const Instant end = boot_now() + answers_within; boot_now() < end;) {
    poll(nullptr, 0, answer_pause_ms);
    for (int count = 0; count < packets_between_pauses; ++count) {
      const auto packet = socket->receive();
      if (!packet || !*packet) break;
      note_answer(**packet, answers);
    }
  }
  return answers;
}

void add_rivals(const Network& network, const Link& link, const Survey& survey, std::vector<Rival>& rivals) {
  if (survey.floating.empty()) return;
  const Answers answers = ask_neighbours(link, survey);
  for (const auto& [address, mac] : answers) {
    const bool is_own = std::ranges::count(network.links, mac, &Link::mac) > 0;
    const bool is_shared = (mac.front() & 1U) != 0;  // both instances of a cluster IP answer with a group address
    const bool is_proxy = survey.fixed && answers.contains({*survey.fixed, mac});
    if (!is_own && !is_shared && !is_proxy && std::ranges::count(survey.floating, address) > 0)
      rivals.push_back({address, mac, link.name});
  }
}

}  // namespace

std::vector<Rival> find_rivals(const Network& network, const std::set<IpAddress>& addresses) {
  std::vector<Rival> rivals;
  for (const Link& link : network.links) {
    if (!can_announce(link) || !link.usable()) continue;
    for (const Family family : {Family::ipv4, Family::ipv6})
      add_rivals(network, link, survey_of(network, link, family, addresses), rivals);
  }
  return rivals;
}

}  // namespace duet::net
