// SPDX-License-Identifier: Apache-2.0
// Requests block, so workers answer them: some for paired nodes, others for strangers, so that no stranger can hold up
// a node of the cluster (V6).
#include "daemon/admind/transport/peer_service.hpp"

#include "core/base/format.hpp"
#include "core/base/wipe.hpp"
#include "core/codec/node_codec.hpp"
#include "daemon/admind/commands.hpp"
#include "daemon/admind/facts/facts.hpp"
#include "daemon/admind/transport/connected_nodes.hpp"
#include "platform/clock/clock.hpp"
#include "platform/log/log.hpp"

namespace duet::admind {
namespace {

/// Never destroyed: their threads may hang in a call when the process ends.
WorkerPool& workers_for_nodes() {
  static WorkerPool& pool = *new WorkerPool{8, 32};
  return pool;
}
WorkerPool& workers_for_strangers() {
  static WorkerPool& pool = *new WorkerPool{4, 8};
  return pool;
}

bool is_pairing(const NodeRequestBody& request) {
  return std::holds_alternative<PairByCode>(request) || std::holds_alternative<PairByPassword>(request) ||
         std::holds_alternative<FetchFenceKey>(request);
}

NodeAnswer unknown_to_us() {
  return fail(Errc::not_permitted, "this node does not trust the requesting machine", "", "duet cluster auth");
}

void note_refused(const std::string& line) {
  log::write(log::Level::notice, line);
}

}  // namespace

PeerService::PeerService(Loop& loop, Parts parts) : loop_{loop}, parts_{parts}, refused_{note_refused} {}

Result<std::unique_ptr<PeerService>> PeerService::create(Loop& loop, Parts parts) {
  std::unique_ptr<PeerService> service{new PeerService{loop, parts}};
  PeerService* const self = service.get();
  auto server = DUET_TRY(tls::Server::create(
      loop, parts.identity, tls::ServerOptions{},
      {.connected = [self](tls::ConnectionId, const tls::Peer& peer) { return self->judge(peer); },
       .frame = [self](tls::ConnectionId connection, Bytes bytes) { self->frame(connection, std::move(bytes)); },
       .closed = [](tls::ConnectionId, const std::string&) {},
       .rejected = note_refused}));
  service->server_ = std::move(server);
  return service;
}

void PeerService::listen_on(const std::vector<tls::Endpoint>& endpoints) {
  if (endpoints == wanted_) return;
  wanted_ = endpoints;
  for (const Error& error : server_->set_addresses(endpoints)) {
    log::write(log::Level::warning, error.what + ": " + error.why);
  }
  std::string list;
  for (const tls::Endpoint& endpoint : server_->addresses()) list += (list.empty() ? "" : ", ") + endpoint.to_string();
  log::write(log::Level::info, "other nodes reach this one at " + (list.empty() ? "no address" : list));
}

tls::Verdict PeerService::judge(const tls::Peer& peer) const {
  // A copy of this machine, disk and all (F58): it would pass for us everywhere.
  if (peer.fingerprint == parts_.identity.fingerprint()) {
    log::write(log::Level::error,
               peer.source.address + " has the same key as this machine: one is a clone of the other");
    return tls::Verdict::refuse;
  }
  return parts_.memory.owner_of(peer.fingerprint) ? tls::Verdict::trusted : tls::Verdict::stranger;
}

void PeerService::frame(tls::ConnectionId connection, Bytes bytes) {
  const tls::Peer* const peer = server_->peer(connection);
  if (peer == nullptr) return;
  Caller caller{connection, 0, *peer};
  auto request = decode_node_request(bytes);
  wipe(bytes);
  if (!request) return reply(caller, std::unexpected{request.error()});
  caller.number = request->number;
  if (is_pairing(request->body)) return pair(caller, std::move(*request));
  // Asked again for each request: the key may have been forgotten since the connection was made.
  if (!parts_.memory.owner_of(peer->fingerprint)) return reply(caller, unknown_to_us());
  serve(caller, std::move(*request));
}

void PeerService::serve(const Caller& caller, NodeRequest request) {
  const auto name = parts_.memory.owner_of(caller.peer.fingerprint);
  const std::string author = formatted("{} by {}", request.author, name ? name->name : "a deauthorized node");
  const auto work = [this, caller, author, request = std::move(request)]() mutable {
    ConnectedNodes nodes{parts_.identity, parts_.memory, parts_.local, request.author};
    NodeAnswer answer = carry_out(caller, nodes, request.body);
    if (std::holds_alternative<SwitchChange>(request.body)) nodes.follow_cluster();
    const RequestTraits traits = node_traits(request.body);
    const std::string what = traits.logged == Logged::everywhere ? formatted("{}: {}", author, traits.text) : "";
    answer_later(caller, what, std::move(answer), false);
  };
  if (!workers_for_nodes().run(work)) {
    reply(caller, fail(Errc::busy, "this node has too many requests to answer", "", "try again in a minute"));
  }
}

/// From a worker's thread.
NodeAnswer PeerService::carry_out(const Caller& caller, Nodes& nodes, const NodeRequestBody& request) const {
  // It may have waited for minutes, and its node may have been removed meanwhile (F57).
  if (!parts_.memory.owner_of(caller.peer.fingerprint)) return unknown_to_us();
  if (const auto* change = std::get_if<StageChange>(&request)) {
    DUET_TRY(check_own_place(*change, local_node_name(), parts_.identity.fingerprint()));
  }
  return parts_.local.answer(nodes, request);
}

void PeerService::pair(const Caller& caller, NodeRequest request) {
  const auto work = [this, caller, request = std::move(request)]() mutable {
    const setup::PairingSession session{{caller.peer.exporter.begin(), caller.peer.exporter.end()},
                                        caller.peer.fingerprint,
                                        parts_.identity.fingerprint()};
    const KnownNode self = parts_.introducer.self();
    const auto answer = [&]() -> NodeAnswer {
      if (const auto* fetch = std::get_if<FetchFenceKey>(&request.body)) return give_key(*fetch, session);
      if (const auto* by_code = std::get_if<PairByCode>(&request.body)) {
        return DUET_TRY(parts_.desk.pair(*by_code, session, self, caller.peer.source.address));
      }
      auto paired =
          DUET_TRY(parts_.desk.pair(std::get<PairByPassword>(request.body), session, self, caller.peer.source.address));
      return paired;
    }();
    const std::string what{node_traits(request.body).text};
    if (!answer) return refuse_later(caller, log::outcome_line(what, &answer.error()).whole, answer.error());
    answer_later(caller, caller.peer.source.address + ": " + what, answer, true);
  };
  if (!workers_for_strangers().run(work)) {
    reply(caller, fail(Errc::busy, "this node is pairing with too many others", "", "try again in a minute"));
  }
}

/// From a worker's thread. The caller has no more rights than before: this alone is answered to it.
NodeAnswer PeerService::give_key(const FetchFenceKey& fetch, const setup::PairingSession& session) const {
  auto given = DUET_TRY(parts_.keys.give(fetch, session));
  if (!fetch.accepted) return given;
  struct Silence final : Progress {
    void say(const SetupProgress&) override {}
  } silence;
  ConnectedNodes nodes{parts_.identity, parts_.memory, parts_.local, "fence host " + fetch.host};
  const Tools tools{nodes,         silence,        parts_.introducer, parts_.machine,
                    parts_.memory, parts_.changes, parts_.keys,       parts_.local.secrets()};
  const SetupResult used = use_fence_key(tools, std::move(given.key));
  if (used.error) return std::unexpected{*used.error};
  return FenceKey{std::move(given.proof), {}};
}

/// From a worker's thread.
void PeerService::answer_later(const Caller& caller, const std::string& what, NodeAnswer answer, bool paired) {
  loop_.post([this, life = std::weak_ptr{life_}, caller, what, answer = std::move(answer), paired] {
    if (life.expired()) return;
    if (!what.empty()) log::audit_quoting(log::outcome_line(what, answer ? nullptr : &answer.error()));
    if (paired) server_->trust(caller.connection);
    reply(caller, answer);
  });
}

/// From a worker's thread. Strangers may try as often as they like, but not fill the log (SEC-TLS 4).
void PeerService::refuse_later(const Caller& caller, const std::string& line, const Error& error) {
  loop_.post([this, life = std::weak_ptr{life_}, caller, line, error] {
    if (life.expired()) return;
    refused_.add(tls::Reject::unproved, caller.peer.source.to_string(), line, boot_now());
    reply(caller, std::unexpected{error});
  });
}

void PeerService::reply(const Caller& caller, NodeAnswer answer) {
  NodeReply reply{caller.number, {}, {}};
  if (answer) {
    reply.body = std::move(*answer);
  } else {
    reply.error = std::move(answer.error());
  }
  Bytes bytes = encode(reply);
  server_->send(caller.connection, bytes);
  wipe(bytes);  // it may be a key
}

}  // namespace duet::admind
