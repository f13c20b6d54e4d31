// SPDX-License-Identifier: Apache-2.0
// Daemon: the parts of duet-admind and what joins them.
#pragma once

#include <memory>
#include <vector>

#include "daemon/admind/common/errand.hpp"
#include "daemon/admind/common/machine.hpp"
#include "daemon/admind/common/memory.hpp"
#include "daemon/admind/options.hpp"
#include "daemon/admind/pairing/key_desk.hpp"
#include "daemon/admind/pairing/pairing_desk.hpp"
#include "daemon/admind/pairing/tls_introducer.hpp"
#include "daemon/admind/setup/changes.hpp"
#include "daemon/admind/transport/command_service.hpp"
#include "daemon/admind/transport/connected_nodes.hpp"
#include "daemon/admind/transport/local_node.hpp"
#include "daemon/admind/transport/peer_service.hpp"
#include "platform/loop/loop.hpp"
#include "platform/net/address_watch.hpp"
#include "platform/service/notifier.hpp"

namespace duet::admind {

/// Never destroyed once it runs: threads of commands that hang use its parts until the process ends.
class Daemon {
 public:
  /// Everything that can fail at the start. Errors: as the parts'.
  static Result<std::unique_ptr<Daemon>> create(const Options& options);
  Daemon(const Daemon&) = delete;
  Daemon& operator=(const Daemon&) = delete;
  /// Until somebody asks it to end; then for a while until the commands that are under way have ended.
  void run();

 private:
  Daemon(std::unique_ptr<Loop> loop, const Options& options, tls::Identity identity, std::unique_ptr<Memory> memory);
  Result<void> open();
  Result<void> watch_signals();
  Result<void> watch_addresses();
  /// Addresses, or the cluster's file, may have changed.
  void listen_again();
  void catch_up();
  void finish_corosync_change();
  void supply_in(Duration delay, bool announce);
  void supply();
  void watch_duetd();
  void keep_up_jobs();
  void addresses_changed();
  /// For work that no administrator has asked for.
  [[nodiscard]] ConnectedNodes own_nodes();

  std::unique_ptr<Loop> loop_;
  Options options_;
  tls::Identity identity_;
  std::unique_ptr<Memory> memory_;
  ExecdMachine machine_;
  Changes changes_;
  LocalNode local_;
  PairingDesk desk_;
  KeyDesk keys_;
  TlsIntroducer introducer_;
  Notifier notifier_;
  std::unique_ptr<PeerService> peers_;
  std::unique_ptr<CommandService> commands_;
  std::unique_ptr<net::AddressWatch> addresses_;
  FdWatch addresses_ready_;
  Timer catch_up_again_;
  Timer supply_;
  Timer duetd_watch_{*loop_, [this] { watch_duetd(); }};
  Timer jobs_{*loop_, [this] { keep_up_jobs(); }};
  Errand share_clients_;
  Errand finish_rollout_;
  Errand deliver_files_;
  bool duetd_runs_ = false;
  bool announce_ = false;     ///< of the next supply()
  std::string supply_fault_;  ///< the one that was logged last
  std::vector<SignalWatch> signals_;
};

}  // namespace duet::admind
