// SPDX-License-Identifier: Apache-2.0
// Client: the asking half of the administration channel. Blocking, with deadlines, for a worker thread.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "platform/loop/unique_fd.hpp"
#include "platform/tls/endpoint.hpp"
#include "platform/tls/identity.hpp"

namespace duet::tls {

class Session;

struct Target {
  std::string name;                 ///< of the other node, for the texts of errors
  std::vector<Endpoint> endpoints;  ///< begun in this order, each at most a second after the one before
  /// Keys that it may have (two while a key is being replaced). Another one: closed before a byte of ours, our own
  /// certificate included, is sent. Empty, for pairing only: whoever answers; look at Client::peer_fingerprint().
  std::vector<std::string> fingerprints;
  /// For an address to accept the connection. A machine that has done so is there, and has until the deadline to greet.
  Duration accept_within{5s};
};

/// One connection, one thread. Movable.
class Client {
 public:
  /// Connects and waits until the other side has accepted our key. Errors, with texts for people that name the node:
  /// not_running (refused: nobody listens), timeout (packets are dropped, or no machine is there), not_permitted (its
  /// key is not the expected one, or it does not accept ours), disconnected (it ends the connection again and again:
  /// crowded, or restarting), malformed (it speaks something else), backend.
  /// When several addresses were tried, the error is that of the first and names the others. With less than 4 s until
  /// `deadline` a machine that is switched off looks like one whose firewall drops packets.
  static Result<Client> connect(const Identity& identity, const Target& target, Instant deadline);
  Client(Client&&) noexcept;
  Client& operator=(Client&&) noexcept;
  ~Client();

  /// Whether we are trusted there. If not, all that may be sent is what pairs us: at most 4 KiB, soon.
  [[nodiscard]] bool trusted() const { return trusted_; }
  [[nodiscard]] const std::string& peer_fingerprint() const;
  /// As Peer::exporter of the server.
  [[nodiscard]] Bytes exporter() const;
  [[nodiscard]] const Endpoint& endpoint() const { return endpoint_; }

  /// Sends one frame. Errors: timeout, disconnected; the connection is then of no more use.
  Result<void> send(ByteView payload, Instant deadline);
  /// The next frame of at most `limit` bytes. Errors: timeout (may be called again), disconnected, malformed, limit.
  Result<Bytes> receive(Instant deadline, std::size_t limit = 1024 * 1024);

 private:
  Client(UniqueFd fd, std::unique_ptr<Session> session, Endpoint endpoint);
  Result<void> flush(Instant deadline);
  Result<void> read_arrived(Instant deadline);
  Result<std::optional<Bytes>> take_frame();
  Result<bool> go_on_greeting(Instant deadline);

  UniqueFd fd_;
  std::unique_ptr<Session> session_;
  Endpoint endpoint_;
  bool trusted_ = false;
};

}  // namespace duet::tls
