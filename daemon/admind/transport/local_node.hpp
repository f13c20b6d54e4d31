// SPDX-License-Identifier: Apache-2.0
// LocalNode: this machine as a node like any other: it answers what paired nodes and our own commands ask of it.
#pragma once

#include <atomic>
#include <functional>
#include <string>

#include "daemon/admind/client_lists.hpp"
#include "daemon/admind/common/machine.hpp"
#include "daemon/admind/common/memory.hpp"
#include "daemon/admind/common/nodes.hpp"
#include "daemon/admind/common/secret_keeper.hpp"
#include "daemon/admind/jobs/job_board.hpp"
#include "daemon/admind/jobs/reboot_desk.hpp"
#include "daemon/admind/setup/changes.hpp"

namespace duet::admind {

/// Any thread; blocks as long as the request takes.
class LocalNode {
 public:
  struct Parts {
    Machine& machine;
    Memory& memory;
    Changes& changes;
    std::string state_directory;
    /// The files of the cluster may have changed: where we listen depends on them. Any thread.
    std::function<void()> cluster_changed;
    std::string duetd_socket = "/run/duet/duetd-read.sock";
    /// Has supply_peer() called until it succeeds. Any thread.
    std::function<void(bool announce)> supply_due = [](bool) {};
    RebootDesk::Background background = [](const auto&) { return false; };
    RebootDesk::Log audit = [](const std::string&) {};  ///< any thread
  };
  explicit LocalNode(Parts parts);

  /// `nodes`: how to ask others back. Pairing is not for here: see pairing_desk.hpp.
  NodeAnswer answer(Nodes& nodes, const NodeRequestBody& request);
  /// This machine has another one harmed for a drill, and will have to take over. It is not harmed itself before the
  /// cluster can have noticed: two administrators at the same moment would end both nodes.
  void spare();
  /// Either node may lack secrets that the other one has.
  void exchange_secrets() const { parts_.supply_due(true); }
  [[nodiscard]] ClientLists& clients() { return clients_; }
  [[nodiscard]] JobBoard& jobs() { return jobs_; }
  [[nodiscard]] SecretKeeper& secrets() { return secrets_; }

 private:
  NodeAnswer serve(const DescribeNode& request);
  NodeAnswer serve(const ForgetNode& request);
  NodeAnswer serve(const ReadFile& request);
  NodeAnswer serve(const AddSecrets& request);
  NodeAnswer serve(const ControlCluster& request);
  NodeAnswer serve(const CauseFault& request);
  NodeAnswer serve(const AskDuetd& request);
  NodeAnswer serve(const ControlSbd& request);
  NodeAnswer serve(const ControlKeepalived& request);
  NodeAnswer serve(const ShareClients& request);
  NodeAnswer serve(const RebootMachine& request);
  NodeAnswer serve(const ChangeFile& request);
  NodeAnswer serve(const ReadReport& request);

  Parts parts_;
  ClientLists clients_{parts_.machine};
  SecretKeeper secrets_{parts_.machine};
  JobBoard jobs_;
  RebootDesk reboots_{jobs_, parts_.duetd_socket, parts_.background, parts_.audit};
  std::atomic<Instant> spared_until_{Instant{}};
};

/// What another node may not do to this one, whose name and key these are: put it out of the cluster's list of keys, or
/// give its name to another key, which would then get the orders meant for this machine. Error: refused.
[[nodiscard]] Result<void> check_own_place(const StageChange& change, const std::string& name,
                                           const std::string& fingerprint);

}  // namespace duet::admind
