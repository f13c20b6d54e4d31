// SPDX-License-Identifier: Apache-2.0
// PeerService: what comes in over the network: strangers who want to be paired, and the requests of paired nodes.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "core/message/node_request.hpp"
#include "daemon/admind/common/memory.hpp"
#include "daemon/admind/pairing/introduction.hpp"
#include "daemon/admind/pairing/key_desk.hpp"
#include "daemon/admind/pairing/pairing_desk.hpp"
#include "daemon/admind/transport/local_node.hpp"
#include "platform/loop/loop.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/tls/identity.hpp"
#include "platform/tls/reject_log.hpp"
#include "platform/tls/server.hpp"

namespace duet::admind {

/// Belongs to the loop's thread. Its workers may outlive it, but not its parts.
class PeerService {
 public:
  struct Parts {
    const tls::Identity& identity;
    Memory& memory;
    LocalNode& local;
    PairingDesk& desk;
    Introducer& introducer;  ///< tells how we introduce ourselves
    Machine& machine;
    Changes& changes;
    KeyDesk& keys;
  };
  /// Listens nowhere yet. Error: backend.
  static Result<std::unique_ptr<PeerService>> create(Loop& loop, Parts parts);
  PeerService(const PeerService&) = delete;
  PeerService& operator=(const PeerService&) = delete;

  /// On exactly these.
  void listen_on(const std::vector<tls::Endpoint>& endpoints);
  /// The key is no longer trusted: its sessions end now (SEC-TLS 7).
  void close_peer(const std::string& fingerprint) { server_->close_peer(fingerprint); }

 private:
  struct Caller {
    tls::ConnectionId connection = 0;
    std::uint64_t number = 0;
    tls::Peer peer;
  };
  PeerService(Loop& loop, Parts parts);
  [[nodiscard]] tls::Verdict judge(const tls::Peer& peer) const;
  void frame(tls::ConnectionId connection, Bytes bytes);
  void serve(const Caller& caller, NodeRequest request);
  NodeAnswer carry_out(const Caller& caller, Nodes& nodes, const NodeRequestBody& request) const;
  void pair(const Caller& caller, NodeRequest request);
  NodeAnswer give_key(const FetchFenceKey& fetch, const setup::PairingSession& session) const;
  void answer_later(const Caller& caller, const std::string& what, NodeAnswer answer, bool paired);
  void refuse_later(const Caller& caller, const std::string& line, const Error& error);
  void reply(const Caller& caller, NodeAnswer answer);

  Loop& loop_;
  Parts parts_;
  tls::RejectLog refused_;
  std::unique_ptr<tls::Server> server_;
  std::vector<tls::Endpoint> wanted_;
  std::shared_ptr<int> life_ = std::make_shared<int>(0);  ///< for answers that come too late
};

}  // namespace duet::admind
