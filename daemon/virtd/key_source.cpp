// SPDX-License-Identifier: Apache-2.0
// See key_source.hpp. The other half is daemon/admind/pairing/key_desk.cpp.
#include "daemon/virtd/key_source.hpp"

#include <unistd.h>

#include <array>
#include <sstream>

#include "core/codec/node_codec.hpp"
#include "daemon/virtd/name_lookup.hpp"
#include "platform/clock/clock.hpp"

namespace duet::virtd {

namespace {

constexpr Duration connect_limit{10s};
constexpr Duration key_limit{10s};
constexpr Duration change_limit{90s};  // the nodes' own limits for a change of files on both are below it

std::string own_name() {
  std::array<char, 65> name{};
  return gethostname(name.data(), name.size() - 1) == 0 ? std::string{name.data()} : std::string{"host"};
}

}  // namespace

Result<KeySource> KeySource::connect(const std::string& from, const std::string& code) {
  const auto key = DUET_TRY(setup::pairing_key(code));
  tls::Target target{from, {}, {}, connect_limit};
  std::istringstream names{from};
  for (std::string name; std::getline(names, name, ',');) {
    for (const std::string& address : addresses_of(name)) target.endpoints.push_back({address, KnownNode{}.port});
  }
  if (target.endpoints.empty()) {
    return fail(Errc::not_found, from + " cannot be resolved on this host", "", "give the node's address");
  }
  // Known to nobody, and gone with this process: the code is what counts.
  const auto identity = DUET_TRY(tls::Identity::generate());
  auto client = DUET_TRY(tls::Client::connect(identity, target, boot_now() + connect_limit));
  const Bytes exporter = client.exporter();
  setup::PairingSession session{{exporter.begin(), exporter.end()}, identity.fingerprint(), client.peer_fingerprint()};
  return KeySource{std::move(client), key, std::move(session)};
}

Result<FenceKey> KeySource::ask(FetchFenceKey request, Duration limit) {
  const Instant deadline = boot_now() + limit;
  request.host = own_name();
  request.proof = setup::pairing_proof(key_, setup::PairingSide::caller, session_);
  DUET_TRY(client_.send(encode(NodeRequest{1, {}, std::move(request)}), deadline));
  auto answer = DUET_TRY(client_.receive(deadline, node_body_max));
  auto reply = decode_node_reply(answer);
  wipe(answer);
  if (!reply) return std::unexpected{reply.error()};
  if (reply->error) return std::unexpected{std::move(*reply->error)};
  auto* const given = std::get_if<FenceKey>(&reply->body);
  const std::string expected = setup::pairing_proof(key_, setup::PairingSide::answerer, session_);
  if (given == nullptr || !setup::same_proof(given->proof, expected)) {
    return fail(Errc::not_permitted, "the machine that answered does not know the code",
                "another machine may be impersonating the node",
                "check the address and the network between this host and the node");
  }
  return std::move(*given);
}

Result<FenceKey> KeySource::fetch(bool needs_domains) {
  return ask({{}, {}, false, needs_domains}, key_limit);
}

Result<void> KeySource::accepted() {
  DUET_TRY(ask({{}, {}, true}, change_limit));
  return {};
}

}  // namespace duet::virtd
