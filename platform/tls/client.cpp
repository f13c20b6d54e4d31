// SPDX-License-Identifier: Apache-2.0
// See client.hpp. What people read when a node cannot be reached is made here, where the reasons are told apart.
#include "platform/tls/client.hpp"

#include <poll.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <optional>
#include <thread>

#include "core/base/firewall_ports.hpp"
#include "core/base/format.hpp"
#include "platform/clock/clock.hpp"
#include "platform/ipc/wait.hpp"
#include "platform/tls/dialer.hpp"
#include "platform/tls/session.hpp"

namespace duet::tls {

namespace {

/// Which node at which of its addresses: begins every text.
struct Place {
  const std::string& name;
  const Endpoint& endpoint;
  [[nodiscard]] std::string no_answer(std::string_view how) const {
    return formatted("{} does not answer on {} ({})", name, endpoint.to_string(), how);
  }
  [[nodiscard]] std::string open_firewall() const {
    return formatted("if it is running, on {}: {}", name,
                     firewall::open_command(firewall::node_service, "tcp", endpoint.port));
  }
};

/// Bridges of containers have the same address on each machine: the one reason to look at the other addresses first.
constexpr Errc reached_ourselves = Errc::exists;

Error connect_error(const Place& place, int error) {
  if (error == ECONNREFUSED) {
    return {Errc::not_running, place.no_answer("connection refused"), "duet-admind is not running there",
            formatted("on {}: systemctl enable --now duet-admind", place.name), MessageId::connection_refused};
  }
  if (error == EHOSTUNREACH || error == EACCES || error == EPERM) {
    return {Errc::timeout, place.no_answer(std::strerror(error)),
            formatted("it is powered off, or its firewall refuses tcp {}", place.endpoint.port), place.open_firewall()};
  }
  if (error == ETIMEDOUT) {
    return {Errc::timeout, place.no_answer("time-out"),
            formatted("{} is off or cut off, or a firewall drops tcp {}", place.name, place.endpoint.port),
            place.open_firewall(), MessageId::connection_timed_out};
  }
  return {Errc::backend, place.no_answer(std::strerror(error)), "this machine cannot send to that address",
          "check its addresses and routes: ip route get " + place.endpoint.address};
}

/// What went wrong between connect and welcome, in words about the node.
Error handshake_error(const Place& place, const Error& error, const Session& session, const Identity& identity) {
  if (session.peer_fingerprint() == identity.fingerprint()) {
    return {reached_ourselves, formatted("{} is not {} but this machine", place.endpoint.to_string(), place.name),
            "both have this address, or one is a copy of the other with its key",
            "give each its own address; for a copy: remove /var/lib/duet-admind there, then restart duet-admind"};
  }
  if (error.code == Errc::timeout) {
    return {error.code, place.no_answer("connected, but no TLS handshake"), "duet-admind is hung or overloaded there",
            formatted("on {}: systemctl restart duet-admind", place.name)};
  }
  if (error.code == Errc::disconnected && !session.peer_finished()) {
    return {error.code, place.no_answer("it closed the connection"),
            "it has too many unauthenticated connections, or it is restarting", "try again"};
  }
  if (error.code == Errc::not_permitted) {
    return {error.code, formatted("{} has an unexpected key on {}", place.name, place.endpoint.to_string()),
            formatted("its fingerprint is {}: it was reinstalled, or another machine answers in its place",
                      session.peer_fingerprint()),
            formatted("if it was reinstalled, pair it again: duet cluster auth {}", place.name)};
  }
  if (session.peer_finished()) {
    return {Errc::not_permitted, place.name + " does not accept the key of this machine",
            "it is not paired with this machine, or the pairing was removed",
            formatted("pair them again: duet cluster auth {}", place.name)};
  }
  return {Errc::malformed, formatted("the service on {} is not duet-admind", place.endpoint.to_string()),
          error.why.empty() ? error.what : error.why,
          formatted("on {}: ss -ltnp 'sport = {}' shows the program (pcsd has the same port)", place.name,
                    place.endpoint.port)};
}

/// That of the first address, with the others named.
Error most_telling(const Target& target, const std::vector<std::optional<Error>>& errors) {
  if (errors.empty()) return {Errc::invalid_argument, target.name + " has no address"};
  const auto other = std::find_if(errors.begin(), errors.end(),
                                  [](const auto& error) { return error && error->code != reached_ourselves; });
  const auto chosen = other != errors.end() ? other : errors.begin();
  Error error = **chosen;
  std::string also;
  for (std::size_t i = 0; i < errors.size(); ++i) {
    if (errors.begin() + static_cast<std::ptrdiff_t>(i) == chosen) continue;
    also += (also.empty() ? "" : ", ") + target.endpoints[i].to_string();
  }
  if (!also.empty()) error.why += formatted(" (also tried: {})", also);
  return error;
}

}  // namespace

Client::Client(UniqueFd fd, std::unique_ptr<Session> session, Endpoint endpoint)
    : fd_{std::move(fd)}, session_{std::move(session)}, endpoint_{std::move(endpoint)} {}
Client::Client(Client&&) noexcept = default;
Client& Client::operator=(Client&&) noexcept = default;

Client::~Client() {
  if (!session_) return;
  session_->finish();
  static_cast<void>(flush(Instant{}));  // what the kernel takes at once
}

Result<Client> Client::connect(const Identity& identity, const Target& target, Instant deadline) {
  auto context = DUET_TRY(make_context(identity, Role::client));
  std::vector<std::optional<Error>> errors(target.endpoints.size());
  // A server that is flooded by strangers sends some of them away at once: who insists gets in (server.cpp).
  const Instant insist = std::min(deadline, boot_now() + 3s);
  Dialer dialer{target.endpoints, boot_now() + target.accept_within, deadline};
  std::vector<std::optional<Client>> greeting(target.endpoints.size());
  const auto give_up = [&](std::size_t number, const Error& error) {
    const Place place{target.name, target.endpoints[number]};
    errors[number] = handshake_error(place, error, *greeting[number]->session_, identity);
    greeting[number].reset();
  };
  while (const auto number = dialer.next()) {
    std::optional<Client>& client = greeting[*number];
    if (!client) {
      auto session = DUET_TRY(Session::create(context, Role::client, target.fingerprints));
      client = Client{std::move(dialer.call(*number).fd), std::move(session), target.endpoints[*number]};
    }
    const auto welcomed = client->go_on_greeting(deadline);
    if (welcomed && *welcomed) return std::move(*client);
    if (welcomed) {
      dialer.await(*number, client->fd_.get());
      continue;
    }
    give_up(*number, welcomed.error());
    if (errors[*number]->code != Errc::disconnected || boot_now() + 5ms >= insist) continue;
    std::this_thread::sleep_for(5ms);
    dialer.again(*number);
  }
  for (std::size_t i = 0; i < errors.size(); ++i) {
    if (greeting[i]) give_up(i, {Errc::timeout, "no TLS handshake"});
    const int error = dialer.call(i).error;
    if (error != 0) errors[i] = connect_error({target.name, target.endpoints[i]}, error);
  }
  return std::unexpected{most_telling(target, errors)};
}

const std::string& Client::peer_fingerprint() const {
  return session_->peer_fingerprint();
}

Bytes Client::exporter() const {
  return session_->exporter();
}

Result<void> Client::flush(Instant deadline) {
  const Bytes output = session_->take_output();
  std::size_t at = 0;
  while (at < output.size()) {
    const ssize_t sent = ::send(fd_.get(), output.data() + at, output.size() - at, MSG_NOSIGNAL);
    if (sent >= 0) {
      at += static_cast<std::size_t>(sent);
    } else if (errno == EAGAIN) {
      DUET_TRY(ipc::wait_ready(fd_.get(), POLLOUT, deadline));
    } else if (errno != EINTR) {
      return fail(Errc::disconnected, "the connection ended", std::strerror(errno));
    }
  }
  return {};
}

Result<void> Client::send(ByteView payload, Instant deadline) {
  DUET_TRY(session_->send(payload));
  return flush(deadline);
}

Result<void> Client::read_arrived(Instant deadline) {
  std::array<std::uint8_t, 64 * 1024> data;
  const ssize_t got = recv(fd_.get(), data.data(), data.size(), 0);
  if (got == 0) return fail(Errc::disconnected, "the connection was closed");
  if (got < 0) {
    if (errno == EAGAIN || errno == EINTR) return {};
    return fail(Errc::disconnected, "the connection ended", std::strerror(errno));
  }
  auto fed = session_->feed(ByteView{data}.first(static_cast<std::size_t>(got)));
  // The next step of the handshake; after an error the alert, as far as it can be told.
  auto flushed = flush(deadline);
  return fed ? flushed : fed;
}

/// Nothing: it is not whole yet.
Result<std::optional<Bytes>> Client::take_frame() {
  auto frame = session_->next_frame();
  if (frame && !*frame && session_->peer_finished()) return fail(Errc::disconnected, "the connection was closed");
  return frame;
}

/// As far as it goes without waiting for the other side. Returns whether its welcome has come.
Result<bool> Client::go_on_greeting(Instant deadline) {
  session_->set_frame_limit(1);
  DUET_TRY(flush(deadline));
  DUET_TRY(read_arrived(deadline));
  const auto welcome = DUET_TRY(take_frame());
  if (welcome) trusted_ = welcome->front() == welcome_trusted;
  return welcome.has_value();
}

Result<Bytes> Client::receive(Instant deadline, std::size_t limit) {
  session_->set_frame_limit(limit);
  DUET_TRY(flush(deadline));
  while (true) {
    auto frame = DUET_TRY(take_frame());
    if (frame) return std::move(*frame);
    // Each time, so that a peer that never stops sending holds nobody longer than one that says nothing.
    DUET_TRY(ipc::wait_ready(fd_.get(), POLLIN, deadline));
    DUET_TRY(read_arrived(deadline));
  }
}

}  // namespace duet::tls
