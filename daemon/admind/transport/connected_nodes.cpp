// SPDX-License-Identifier: Apache-2.0
// One connection for each question: they are rare, and nothing has to be kept alive in between.
#include "daemon/admind/transport/connected_nodes.hpp"

#include <algorithm>

#include "daemon/admind/facts/facts.hpp"
#include "daemon/admind/transport/exchange.hpp"
#include "daemon/admind/transport/lookup.hpp"
#include "platform/clock/clock.hpp"
#include "platform/corosync/cluster_info.hpp"
#include "platform/tls/client.hpp"

namespace duet::admind {

std::string ConnectedNodes::self() const {
  const auto nodes = listed_nodes();
  if (const auto own = own_entry(nodes)) return nodes[*own].named ? nodes[*own].name : name_at(nodes[*own].name);
  // Neither the host name nor an address fits, as after a move of the machine. The pairing may still tell.
  for (const setup::CorosyncNode& node : nodes) {
    const auto known = memory_.find(node.name);
    if (known && known->fingerprint == identity_.fingerprint()) return node.name;
  }
  return host_name();
}

std::string ConnectedNodes::peer() const {
  std::vector<std::string> names;
  for (const setup::CorosyncNode& node : listed_nodes()) names.push_back(node.named ? node.name : name_at(node.name));
  const auto own = std::erase_if(names, [this](const std::string& name) { return is_self(name); });
  return own == 1 && names.size() == 1 ? names.front() : "";
}

void ConnectedNodes::follow_cluster() {
  const std::string own = self();
  std::vector<KnownNode> entries;
  for (const setup::CorosyncNode& node : listed_nodes()) {
    KnownNode& entry = entries.emplace_back();
    entry.name = node.named ? node.name : name_at(node.name);
    entry.addresses = link_addresses(node);
    if (entry.name == own) entry.fingerprint = identity_.fingerprint();
  }
  memory_.follow(entries);
}

bool ConnectedNodes::is_self(const std::string& name) const {
  const auto node = memory_.find(name);
  return node ? node->fingerprint == identity_.fingerprint() : same_host(name, self()) || same_host(name, host_name());
}

std::string ConnectedNodes::name_at(const std::string& address) const {
  if (memory_.find(address) || !corosync::node_name(std::nullopt, address).empty()) return address;
  for (const KnownNode& node : memory_.nodes()) {
    if (std::ranges::contains(node.addresses, address)) return node.name;
  }
  const std::string name = corosync::host_name_at(address);
  return name.empty() ? address : name;
}

NodeAnswer ConnectedNodes::ask(const std::string& name, const NodeRequestBody& request, Duration limit) {
  if (is_self(name)) return local_.answer(*this, request);
  const auto node = memory_.find(name);
  if (!node) return not_paired(name);
  return ask_other(*node, request, limit);
}

NodeAnswer ConnectedNodes::ask_other(const KnownNode& node, const NodeRequestBody& request, Duration limit) const {
  tls::Target target{node.name, {}, {node.fingerprint}};
  for (const std::string& address : node.addresses) target.endpoints.push_back({address, node.port});
  const Instant now = boot_now();
  auto client = DUET_TRY(tls::Client::connect(identity_, target, now + std::min(limit, connect_limit)));
  if (!client.trusted()) {
    return fail(Errc::not_permitted, node.name + " no longer trusts this node", "", "duet cluster auth " + node.name);
  }
  // Only now: a slow connect must not use up the time for which this node is spared.
  if (const auto* cause = std::get_if<CauseFault>(&request); cause != nullptr && !cause->only_check) local_.spare();
  auto answer = exchange(client, {1, author_, request}, now + limit);
  const bool lost =
      !answer && (answer.error().code == Errc::unknown_result || answer.error().code == Errc::disconnected);
  if (lost) answer.error().what = node.name + ": " + answer.error().what;  // a connection alone does not say to whom
  return answer;
}

}  // namespace duet::admind
