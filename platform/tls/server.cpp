// SPDX-License-Identifier: Apache-2.0
// See server.hpp.
//
// Strangers compete for few places only among themselves. When there is none left, the one that has come least far
// gives way, then the oldest: silent connections, however many, push out each other, never one that has greeted.
// Refusing the new one instead would let a few silent ones lock out a node that has to be paired or has just started.
// Against a flood of good greetings each gets a short chance to end its handshake; who comes meanwhile is sent away and
// tries again. That also bounds what strangers cost: 64 handshakes in 20 ms.
#include "platform/tls/server.hpp"

#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <tuple>

#include "platform/clock/clock.hpp"
#include "platform/tls/connection.hpp"
#include "platform/tls/reject_log.hpp"

namespace duet::tls {

struct Server::Entry {
  /// In the order of how far a peer has come.
  enum class Stage : std::uint8_t { silent, greeted, stranger, trusted };

  Peer peer;
  Instant since{};  ///< its connect
  Stage proved = Stage::silent;
  std::unique_ptr<Connection> connection;
  std::unique_ptr<Timer> limit;
  Instant last_active{};
  Instant partial_since{};  ///< zero: not in the middle of a frame
  std::size_t unanswered = 0;

  [[nodiscard]] bool trusted() const { return proved == Stage::trusted; }
  [[nodiscard]] bool known_to_owner() const { return proved >= Stage::stranger; }
  [[nodiscard]] Stage stage() const {
    return proved == Stage::silent && connection->session().greeted() ? Stage::greeted : proved;
  }
};

Result<std::unique_ptr<Server>> Server::create(Loop& loop, const Identity& identity, ServerOptions options,
                                               ServerHandlers handlers) {
  auto context = DUET_TRY(make_context(identity, Role::server));
  return std::unique_ptr<Server>{new Server{loop, std::move(context), options, std::move(handlers)}};
}

Server::Server(Loop& loop, std::shared_ptr<ssl_ctx_st> context, ServerOptions options, ServerHandlers handlers)
    : loop_{loop},
      context_{std::move(context)},
      options_{options},
      handlers_{std::move(handlers)},
      rejects_{std::make_unique<RejectLog>(handlers_.rejected)},
      bind_again_{loop, [this] { static_cast<void>(bind_missing()); }},
      accept_again_{loop, [this] { pause_accepting(false); }} {}

Server::~Server() = default;

// ---- where it listens -----------------------------------------------------------------------------------------------

std::vector<Error> Server::set_addresses(const std::vector<Endpoint>& wanted) {
  wanted_ = wanted;
  for (auto at = listeners_.begin(); at != listeners_.end();) {
    const bool stays = std::ranges::contains(wanted, at->first);
    at = stays ? std::next(at) : listeners_.erase(at);
  }
  return bind_missing();
}

std::vector<Endpoint> Server::addresses() const {
  std::vector<Endpoint> all;
  for (const auto& [wanted, listener] : listeners_) all.push_back(listener.bound);
  return all;
}

std::vector<Error> Server::bind_missing() {
  std::vector<Error> errors;
  for (const Endpoint& endpoint : wanted_) {
    if (listeners_.contains(endpoint)) continue;
    if (auto bound = listen_on(endpoint); !bound) errors.push_back(bound.error());
  }
  if (errors.empty()) {
    bind_again_.cancel();
  } else {
    bind_again_.arm_in(1s);
  }
  return errors;
}

Result<void> Server::listen_on(const Endpoint& endpoint) {
  auto address = DUET_TRY(to_socket_address(endpoint));
  if (is_wildcard(address)) return fail(Errc::invalid_argument, endpoint.to_string() + " is a wildcard address");
  const auto failed = [&] {
    const Errc code = errno == EADDRINUSE ? Errc::busy : (errno == EACCES ? Errc::not_permitted : Errc::backend);
    return fail(code, "cannot listen on " + endpoint.to_string(), std::strerror(errno));
  };
  UniqueFd fd{socket(address.storage.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0)};
  constexpr int on = 1;
  // The address may come later: with an interface, or when its check for duplicates has ended.
  if (!fd || setsockopt(fd.get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0 ||
      setsockopt(fd.get(), IPPROTO_IP, IP_FREEBIND, &on, sizeof on) != 0 ||
      bind(fd.get(), address.get(), address.length) != 0 || listen(fd.get(), SOMAXCONN) != 0) {
    return failed();
  }
  net::SocketAddress bound;
  if (getsockname(fd.get(), bound.get(), &bound.length) != 0) return failed();
  auto watch = DUET_TRY(loop_.watch(fd.get(), POLLIN, [this, endpoint](short) { accept_one(endpoint); }));
  listeners_.emplace(endpoint, Listener{std::move(fd), std::move(watch), to_endpoint(bound)});
  return {};
}

// ---- strangers ------------------------------------------------------------------------------------------------------

void Server::accept_one(const Endpoint& wanted) {
  // One per turn: a flood of connects must not keep the loop from its other work.
  const auto listener = listeners_.find(wanted);
  net::SocketAddress source;
  UniqueFd fd{accept4(listener->second.fd.get(), source.get(), &source.length, SOCK_NONBLOCK | SOCK_CLOEXEC)};
  if (!fd) {
    if (errno == EMFILE || errno == ENFILE || errno == ENOMEM || errno == ENOBUFS) pause_accepting(true);
    return;
  }
  prepare_stream(fd.get());
  admit(std::move(fd), to_endpoint(source));
}

/// Without descriptors or memory a listener stays readable: without a pause the loop would spin.
void Server::pause_accepting(bool pause) {
  for (auto& [wanted, listener] : listeners_) listener.watch.set_events(pause ? 0 : POLLIN);
  if (pause) accept_again_.arm_in(100ms);
}

void Server::admit(UniqueFd fd, Endpoint source) {
  if (!make_room(source.address)) {
    return rejects_->add(Reject::crowded, source.to_string(), "too many connections", boot_now());
  }
  const ConnectionId id = next_id_++;
  auto session = Session::create(context_, Role::server);
  if (!session) return;
  auto connection = Connection::create(loop_, std::move(fd), std::move(*session), options_.queue,
                                       {.established = [this, id] { judge(id); },
                                        .frame = [this, id](Bytes frame) { take_frame(id, std::move(frame)); },
                                        .ended = [this, id](const std::string& why) { drop(id, why); },
                                        .active = [this, id] { note_activity(id); }});
  if (!connection) return;
  Entry& entry = *(connections_[id] = std::make_unique<Entry>());
  entry.peer.source = std::move(source);
  entry.connection = std::move(*connection);
  entry.since = entry.last_active = boot_now();
  entry.limit = std::make_unique<Timer>(loop_, [this, id] { check_limits(id); });
  arm_limit(entry);
  // An honest client's greeting is mostly there by now, and it is what sets it apart from the silent ones.
  entry.connection->read_some();
}

bool Server::make_room(const std::string& source) {
  std::size_t all = 0;
  std::size_t same = 0;
  for (const auto& [id, entry] : connections_) {
    if (entry->trusted()) continue;
    ++all;
    if (entry->peer.source.address == source) ++same;
  }
  const bool crowded_source = same >= options_.strangers_per_source;
  if (!crowded_source && all < options_.strangers) return true;
  const Instant now = boot_now();
  const Entry* weakest = nullptr;
  ConnectionId weakest_id = 0;
  for (const auto& [id, entry] : connections_) {
    if (entry->trusted() || (crowded_source && entry->peer.source.address != source)) continue;
    if (entry->stage() == Entry::Stage::greeted && now - entry->since < options_.chance) continue;
    if (weakest != nullptr && weakest->stage() <= entry->stage()) continue;  // ids rise: the oldest comes first
    weakest = entry.get();
    weakest_id = id;
  }
  if (weakest == nullptr) return false;
  reject(weakest_id, Reject::crowded, "closed to make room for a newer connection");
  return true;
}

void Server::reject(ConnectionId id, Reject kind, const std::string& why) {
  const auto found = connections_.find(id);
  if (found == connections_.end()) return;
  const auto entry = std::move(found->second);
  connections_.erase(found);
  if (entry->known_to_owner()) return handlers_.closed(id, why);
  rejects_->add(kind, entry->peer.source.to_string(), why, boot_now());
}

void Server::judge(ConnectionId id) {
  const auto found = connections_.find(id);
  if (found == connections_.end()) return;
  Entry& entry = *found->second;
  const Session& session = entry.connection->session();
  entry.peer.fingerprint = session.peer_fingerprint();
  entry.peer.exporter = session.exporter();
  entry.proved = Entry::Stage::stranger;
  const Verdict verdict = handlers_.connected(id, entry.peer);
  if (!connections_.contains(id)) return;
  if (verdict == Verdict::refuse) return close(id);
  if (verdict == Verdict::trusted) trust(id);
  const std::uint8_t welcome = verdict == Verdict::trusted ? welcome_trusted : welcome_stranger;
  if (auto sent = entry.connection->send({&welcome, 1}); !sent) drop(id, sent.error().what);
}

void Server::trust(ConnectionId id) {
  const auto found = connections_.find(id);
  if (found == connections_.end() || found->second->trusted()) return;
  Entry& entry = *found->second;
  entry.proved = Entry::Stage::trusted;
  entry.connection->session().trust();
  entry.last_active = boot_now();
  arm_limit(entry);
  bound_peer(entry.peer.fingerprint);
}

/// A trusted peer that opens more and more connections costs its own, not those of others.
void Server::bound_peer(const std::string& fingerprint) {
  std::size_t count = 0;
  ConnectionId idle_longest = 0;
  Instant idle_since = Instant{Duration::max()};
  for (const auto& [id, entry] : connections_) {
    if (!entry->trusted() || entry->peer.fingerprint != fingerprint) continue;
    ++count;
    if (entry->last_active >= idle_since) continue;
    idle_since = entry->last_active;
    idle_longest = id;
  }
  if (count > options_.trusted_per_peer) drop_later(idle_longest, "the peer has too many connections");
}

// ---- peers ----------------------------------------------------------------------------------------------------------

void Server::take_frame(ConnectionId id, Bytes frame) {
  const auto found = connections_.find(id);
  if (found == connections_.end()) return;
  Entry& entry = *found->second;
  entry.partial_since = Instant{};
  if (++entry.unanswered >= options_.unanswered) entry.connection->set_reading(false);
  handlers_.frame(id, std::move(frame));
}

void Server::note_activity(ConnectionId id) {
  const auto found = connections_.find(id);
  if (found == connections_.end() || !found->second->trusted()) return;
  Entry& entry = *found->second;
  entry.last_active = boot_now();
  if (!entry.connection->session().receiving()) {
    entry.partial_since = Instant{};
  } else if (entry.partial_since == Instant{}) {
    entry.partial_since = entry.last_active;
    arm_limit(entry);
  }
}

void Server::arm_limit(Entry& entry) {
  if (!entry.known_to_owner()) {
    entry.limit->arm(entry.since + options_.handshake);
  } else if (!entry.trusted()) {
    entry.limit->arm(entry.since + options_.stranger);
  } else if (entry.partial_since != Instant{}) {
    entry.limit->arm(entry.partial_since + options_.partial_frame);
  } else {
    entry.limit->arm(entry.last_active + options_.idle);
  }
}

void Server::check_limits(ConnectionId id) {
  const auto found = connections_.find(id);
  if (found == connections_.end()) return;
  Entry& entry = *found->second;
  const Instant now = boot_now();
  if (!entry.trusted()) {
    const Duration limit = entry.known_to_owner() ? options_.stranger : options_.handshake;
    if (now - entry.since >= limit) return reject(id, Reject::slow, "it did not authenticate in time");
    return arm_limit(entry);
  }
  // While we do not read from it, what is missing of a frame is not the peer's fault.
  if (entry.unanswered >= options_.unanswered && entry.partial_since != Instant{}) entry.partial_since = now;
  if (entry.partial_since != Instant{} && now - entry.partial_since >= options_.partial_frame) {
    return drop(id, "the message was not complete in time");
  }
  if (entry.unanswered > 0) entry.last_active = now;
  if (now - entry.last_active >= options_.idle) return drop(id, "idle");
  arm_limit(entry);
}

void Server::send(ConnectionId id, ByteView payload) {
  const auto found = connections_.find(id);
  if (found == connections_.end()) return;
  Entry& entry = *found->second;
  if (auto sent = entry.connection->send(payload); !sent) return drop_later(id, sent.error().what);
  if (entry.unanswered > 0 && entry.unanswered-- == options_.unanswered) entry.connection->set_reading(true);
}

void Server::close(ConnectionId id) {
  connections_.erase(id);
}

std::size_t Server::close_peer(const std::string& fingerprint) {
  return std::erase_if(connections_, [&](const auto& item) { return item.second->peer.fingerprint == fingerprint; });
}

const Peer* Server::peer(ConnectionId id) const {
  const auto found = connections_.find(id);
  return found == connections_.end() ? nullptr : &found->second->peer;
}

void Server::drop(ConnectionId id, const std::string& why) {
  reject(id, Reject::broken, why);
}

/// Not from inside the caller's own call: it may be in the middle of a loop over its peers.
void Server::drop_later(ConnectionId id, std::string why) {
  loop_.post([this, id, why = std::move(why), life = std::weak_ptr{life_}] {
    if (!life.expired()) drop(id, why);
  });
}

}  // namespace duet::tls
