// SPDX-License-Identifier: Apache-2.0
// See address_question.hpp.
#include "agents/ipaddr2/address_question.hpp"

#include <algorithm>
#include <ranges>

#include "core/agentapi/address_probes.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "platform/net/neighbourhood.hpp"

namespace duet::ipaddr2 {

namespace {

constexpr Duration listening_time = 60ms;
constexpr std::size_t machines_named = 4;

/// The error is the line for the question. Nobody can answer on an interface without ARP, such as lo, or on one that
/// the start has yet to bring up.
std::expected<net::LinkAddress, std::string> place_of_question(const net::Network& network,
                                                               const AddressQuestion& question) {
  const auto unsent = [&](const char* word, const std::string& why) {
    return std::unexpected{formatted("{} cannot ask for {}: {}", word, question.address, why)};
  };
  const auto address = net::IpAddress::parse(question.address);
  if (!address) return unsent("unsent", address.error().what);
  const net::Link* link = network.find_link(std::string_view{question.nic});
  if (question.nic.empty()) link = net::find_connection(network, *address).value_or(net::Connection{}).link;
  if (link == nullptr) return unsent("no-interface", "this node has no interface for it");
  const bool is_unused = !link->up && !std::ranges::contains(network.addresses, link->index, &net::Address::link_index);
  if (!link->usable() && !is_unused)
    return unsent("no-carrier", link->name + (link->up ? " has no carrier" : " is down"));
  if (is_unused || !net::can_announce(*link)) return std::unexpected{"silent"};
  return net::LinkAddress{*link, *address};
}

std::string line_for(const net::LinkAddress& asked, const net::Neighbourhood::Claimants& claimants) {
  const std::string address = asked.address.to_string();
  if (!claimants) return formatted("unsent cannot ask for {}: {}", address, claimants.error().what);
  std::vector<std::string> numbers;
  std::vector<std::string> names;
  for (const net::MacAddress& mac : *claimants | std::views::take(machines_named)) {
    numbers.push_back(formatted("{:x}", net::to_number(mac)));
    names.push_back(net::to_string(mac));
  }
  if (names.empty()) return "silent";
  return formatted("answered {} {} is in use by {} on {}", join(numbers, ","), address, join(names, " and "),
                   asked.link.name);
}

}  // namespace

std::vector<std::string> answer_lines(const net::Network& network, const std::vector<AddressQuestion>& questions) {
  std::vector<std::string> lines;
  std::vector<net::LinkAddress> asked;
  std::vector<std::size_t> line_of;
  for (const AddressQuestion& question : questions) {
    const auto place = place_of_question(network, question);
    if (place) {
      asked.push_back(*place);
      line_of.push_back(lines.size());
    }
    lines.push_back(place.error_or(""));
  }
  const int rounds = static_cast<int>(probe_rounds(questions.size()));
  // The peer may be asking the same question, and the two nodes would keep each other waiting.
  const auto answers = net::Neighbourhood{}.probe(
      network, asked,
      {.count = rounds, .interval = listening_time / rounds, .counts_probes = false, .begins_as_client = true});
  for (std::size_t i = 0; i < answers.size(); ++i) lines[line_of[i]] = line_for(asked[i], answers[i]);
  return lines;
}

std::vector<std::string> neighbour_lines(const net::Network& network, const std::vector<AddressQuestion>& questions,
                                         const std::set<net::MacAddress>& peer) {
  const auto neighbours = net::read_neighbours().value_or(std::vector<net::Neighbour>{});
  std::vector<net::LinkAddress> asked;
  std::vector<std::size_t> line_of;
  std::set<net::MacAddress> chosen = peer;
  for (std::size_t line = 0; line < questions.size(); ++line) {
    const auto place = place_of_question(network, questions[line]);
    const std::size_t enough = asked.size() + neighbours_asked;
    for (const net::Neighbour& one : neighbours) {
      if (!place || asked.size() == enough) break;
      if (one.link_index != place->link.index || !chosen.insert(one.mac).second) continue;
      asked.push_back({place->link, one.address});
      line_of.push_back(line);
    }
  }
  auto answers = net::Neighbourhood{}.probe(network, asked,
                                            {.count = 1,
                                             .interval = listening_time,
                                             .counts_probes = false,
                                             .begins_as_client = true,
                                             .finds_proxies = false});
  std::vector<std::string> lines(questions.size(), "silent");
  for (std::size_t i = 0; i < answers.size(); ++i) {
    if (!answers[i]) continue;
    std::erase_if(*answers[i], [&](const net::MacAddress& mac) { return peer.contains(mac); });
    if (!answers[i]->empty()) lines[line_of[i]] = line_for(asked[i], answers[i]);
  }
  return lines;
}

}  // namespace duet::ipaddr2
