// SPDX-License-Identifier: Apache-2.0
// See tls_introducer.hpp.
#include "daemon/admind/pairing/tls_introducer.hpp"

#include <algorithm>

#include "core/setup/node_entries.hpp"
#include "daemon/admind/facts/facts.hpp"
#include "daemon/admind/transport/exchange.hpp"
#include "daemon/admind/transport/lookup.hpp"
#include "platform/clock/clock.hpp"
#include "platform/tls/client.hpp"

namespace duet::admind {
namespace {

constexpr Duration host_lookup_limit{3s};

class TlsIntroduction final : public Introduction {
 public:
  TlsIntroduction(tls::Client client, std::string own) : client_{std::move(client)}, own_{std::move(own)} {}

  [[nodiscard]] setup::PairingSession session() const override {
    const Bytes exporter = client_.exporter();
    return {{exporter.begin(), exporter.end()}, own_, client_.peer_fingerprint()};
  }
  [[nodiscard]] bool trusts_us() const override { return client_.trusted(); }
  [[nodiscard]] std::string address() const override { return client_.endpoint().address; }
  [[nodiscard]] std::uint16_t port() const override { return client_.endpoint().port; }
  Result<NodeReplyBody> ask(const NodeRequestBody& request, Duration limit) override {
    return exchange(client_, {1, {}, request}, boot_now() + limit);
  }

 private:
  tls::Client client_;
  std::string own_;
};

std::vector<std::string> addresses_of(const HostAddress& host) {
  return look_up(host.address.empty() ? host.name : host.address, host_lookup_limit).addresses;
}

/// After a rename or a move, only corosync.conf may know where a node is.
std::vector<std::string> addresses_to_try(const HostAddress& host) {
  const auto nodes = listed_nodes();
  const auto entry = std::ranges::find(nodes, host.name, &setup::CorosyncNode::name);
  if (!host.address.empty() || entry == nodes.end()) return addresses_of(host);
  return setup::merged_addresses(addresses_of(host), link_addresses(*entry));
}

}  // namespace

Result<std::unique_ptr<Introduction>> TlsIntroducer::meet(const HostAddress& host) {
  tls::Target target{host.name, {}, {}};
  const std::uint16_t port = host.port == 0 ? KnownNode{}.port : host.port;
  for (const std::string& address : addresses_to_try(host)) target.endpoints.push_back({address, port});
  if (target.endpoints.empty()) {
    return fail(Errc::not_found, host.name + " cannot be resolved to an address on this node", "",
                "add it to /etc/hosts, or: duet host auth " + host.name + " addr=ADDRESS");
  }
  auto client = DUET_TRY(tls::Client::connect(identity_, target, boot_now() + connect_limit));
  return std::make_unique<TlsIntroduction>(std::move(client), identity_.fingerprint());
}

KnownNode TlsIntroducer::self() const {
  KnownNode self{local_node_name(), {}, port_, identity_.fingerprint()};
  if (const auto network = net::read_network()) {
    for (const AddressFact& fact : usable_addresses(*network)) {
      if (self.addresses.size() == KnownNode::addresses_max) break;
      self.addresses.push_back(fact.address.substr(0, fact.address.find('/')));
    }
  }
  return self;
}

bool TlsIntroducer::is_self(const HostAddress& host) const {
  if (same_host(host.name, local_node_name()) || same_host(host.name, host_name())) return true;
  // A port of its own may belong to a second daemon on this machine, as in tests.
  if (host.port != 0 && host.port != port_) return false;
  const auto network = net::read_network();
  if (!network) return false;
  const std::vector<std::string> addresses = addresses_of(host);
  return std::any_of(network->addresses.begin(), network->addresses.end(), [&](const net::Address& own) {
    return own.address && std::ranges::contains(addresses, own.address->to_string());
  });
}

}  // namespace duet::admind
