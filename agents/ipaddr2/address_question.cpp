// SPDX-License-Identifier: Apache-2.0
// See address_question.hpp.
#include "agents/ipaddr2/address_question.hpp"

#include "core/base/format.hpp"
#include "platform/net/neighbourhood.hpp"

namespace duet::ipaddr2 {

namespace {

Result<net::LinkAddress> place_of_question(const net::Network& network, const AddressQuestion& question) {
  const auto address = DUET_TRY(net::IpAddress::parse(question.address));
  const net::Link* link = network.find_link(std::string_view{question.nic});
  if (question.nic.empty()) link = net::find_connection(network, address).value_or(net::Connection{}).link;
  if (link == nullptr) return fail(Errc::not_found, "this node has no interface for it");
  if (!link->usable()) return fail(Errc::backend, link->name + (link->up ? " has no carrier" : " is down"));
  if (!net::can_announce(*link)) return fail(Errc::backend, link->name + " uses neither ARP nor neighbour discovery");
  return net::LinkAddress{*link, address};
}

std::string unsent_line(const AddressQuestion& question, const Error& error) {
  return formatted("unsent cannot ask for {}: {}", question.address, error.what);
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
    lines.push_back(place ? "silent" : unsent_line(question, place.error()));
  }
  // The peer may be asking the same question, and the two nodes would keep each other waiting.
  const auto answers = net::Neighbourhood{}.probe(network, asked, {.counts_probes = false});
  for (std::size_t i = 0; i < answers.size(); ++i) {
    const AddressQuestion& question = questions[line_of[i]];
    if (!answers[i]) {
      lines[line_of[i]] = unsent_line(question, answers[i].error());
    } else if (!answers[i]->empty()) {
      lines[line_of[i]] = formatted("answered {} is in use by {} on {}", question.address,
                                    net::to_string(*answers[i]->begin()), asked[i].link.name);
    }
  }
  return lines;
}

}  // namespace duet::ipaddr2
