// SPDX-License-Identifier: Apache-2.0
// Server: the listening half of the administration channel (admin-channel.md). It proves which key a peer
// has and bounds what a stranger may cost (SEC-TLS 4); whom to trust is for its owner to say. Payloads are bytes.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "platform/loop/loop.hpp"
#include "platform/tls/endpoint.hpp"
#include "platform/tls/identity.hpp"

struct ssl_ctx_st;

namespace duet::tls {

class RejectLog;
enum class Reject : std::uint8_t;

/// Never reused in a process.
using ConnectionId = std::uint64_t;

/// Who is at the other end, proved by the handshake.
struct Peer {
  std::string fingerprint;  ///< of its key, as Identity::fingerprint()
  Endpoint source;
  /// 32 bytes that both ends of this session know and nobody in the middle can have on both of his (RFC 9266 in
  /// purpose, RFC 8446 7.5 in form). A proof of pairing is bound to them.
  Bytes exporter;
};

enum class Verdict : std::uint8_t {
  refuse,    ///< closed; the peer learns that its key is not accepted, no byte of it is read
  stranger,  ///< may send at most 4 KiB within 10 s of its connect, to be paired
  trusted,   ///< a known node: frames up to 1 MiB
};

struct ServerOptions {
  std::size_t strangers = 64;            ///< connections that are not trusted (yet)
  std::size_t strangers_per_source = 4;  ///< of these, from one address
  Duration chance{20ms};                 ///< for a greeted one to end its handshake, before it may have to give way
  Duration handshake{5s};                ///< from connect to its end
  Duration stranger{10s};                ///< from connect until it is trusted or closed
  std::size_t trusted_per_peer = 32;     ///< connections of one key; one more ends its least active one
  std::size_t queue = 1024 * 1024;       ///< bytes waiting for a slow reader, besides the first frame of them
  Duration partial_frame{10s};           ///< from the first to the last byte of a frame of a trusted peer
  Duration idle{60s};                    ///< trusted, without traffic and with no answer due
  std::size_t unanswered = 16;           ///< frames of a trusted peer without answer: it is not read further
};

struct ServerHandlers {
  /// Decides on a peer whose key is proved, before a byte of what it says is read.
  std::function<Verdict(ConnectionId, const Peer&)> connected;
  /// Each frame is to be answered by exactly one send().
  std::function<void(ConnectionId, Bytes)> frame;
  /// For each connection that `connected` did not refuse, whoever ended it, except by close() and close_peer(). `why`
  /// is empty for an orderly end.
  std::function<void(ConnectionId, const std::string& why)> closed;
  /// A line for the log about connections that never got as far as `connected`: at most one each second for each kind
  /// of reason, with the number of those that were left out.
  std::function<void(const std::string& line)> rejected;
};

/// Belongs to the loop's thread. Handlers may call any member, also close() for the connection they are called for.
class Server {
 public:
  /// Listens nowhere yet. Error: backend.
  static Result<std::unique_ptr<Server>> create(Loop& loop, const Identity& identity, ServerOptions options,
                                                ServerHandlers handlers);
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;
  ~Server();

  /// Listens on exactly these and no longer on others; connections that were made stay. An address need not be on the
  /// machine yet. What could not be bound is told, and tried again every second until it works. Errors:
  /// invalid_argument (not numeric, or a wildcard: we never listen everywhere), busy (port in use), not_permitted,
  /// backend.
  std::vector<Error> set_addresses(const std::vector<Endpoint>& wanted);
  /// Where it listens now, with the ports that were chosen for port 0.
  [[nodiscard]] std::vector<Endpoint> addresses() const;

  /// Sends to a peer; one that does not read is dropped when its queue is full. Does nothing for an unknown one: it may
  /// have gone meanwhile.
  void send(ConnectionId connection, ByteView payload);
  /// The peer has proved itself (it was paired): from now on the bounds of a trusted one hold.
  void trust(ConnectionId connection);
  /// Ends it. What was sent before arrives, unless the peer was too slow for the kernel to take it.
  void close(ConnectionId connection);
  /// Ends all connections of this key at once, for example of a node that was removed (SEC-TLS 7). How many there were.
  std::size_t close_peer(const std::string& fingerprint);
  [[nodiscard]] const Peer* peer(ConnectionId connection) const;
  [[nodiscard]] std::size_t connections() const { return connections_.size(); }

 private:
  struct Entry;
  struct Listener {
    UniqueFd fd;
    FdWatch watch;
    Endpoint bound;
  };

  Server(Loop& loop, std::shared_ptr<ssl_ctx_st> context, ServerOptions options, ServerHandlers handlers);
  std::vector<Error> bind_missing();
  Result<void> listen_on(const Endpoint& endpoint);
  void accept_one(const Endpoint& wanted);
  void pause_accepting(bool pause);
  void admit(UniqueFd fd, Endpoint source);
  bool make_room(const std::string& source);
  void reject(ConnectionId id, Reject kind, const std::string& why);
  void judge(ConnectionId id);
  void bound_peer(const std::string& fingerprint);
  void take_frame(ConnectionId id, Bytes frame);
  void note_activity(ConnectionId id);
  void arm_limit(Entry& entry);
  void check_limits(ConnectionId id);
  void drop(ConnectionId id, const std::string& why);
  void drop_later(ConnectionId id, std::string why);

  Loop& loop_;
  std::shared_ptr<ssl_ctx_st> context_;
  ServerOptions options_;
  ServerHandlers handlers_;
  std::unique_ptr<RejectLog> rejects_;
  std::vector<Endpoint> wanted_;
  std::map<Endpoint, Listener> listeners_;  ///< by what was wanted
  std::map<ConnectionId, std::unique_ptr<Entry>> connections_;
  ConnectionId next_id_ = 1;
  Timer bind_again_;
  Timer accept_again_;
  std::shared_ptr<int> life_ = std::make_shared<int>(0);  ///< for work that was posted and comes too late
};

}  // namespace duet::tls
