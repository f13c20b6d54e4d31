// SPDX-License-Identifier: Apache-2.0
// MachineService: the second socket, where duet-admind gives its orders about the machine itself (replication.md 9).
// What waits for a disk, for systemd or for PAM waits elsewhere: the orders of duetd never do (L9).
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "core/message/machine.hpp"
#include "daemon/execd/common/node_files.hpp"
#include "daemon/execd/common/settings.hpp"
#include "daemon/execd/machine/cluster_control.hpp"
#include "daemon/execd/machine/corosync_keeper.hpp"
#include "daemon/execd/machine/drill_faults.hpp"
#include "daemon/execd/machine/password_check.hpp"
#include "daemon/execd/machine/rejoin.hpp"
#include "daemon/execd/rollout/rollouts.hpp"
#include "daemon/execd/sbd/sbd_watch.hpp"
#include "daemon/execd/service.hpp"
#include "platform/ipc/server.hpp"
#include "platform/loop/loop.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/units/unit_manager.hpp"

namespace duet::execd {

/// Its workers use it as long as they run, and a disk or a test may hold them for long: once it has taken an order, it
/// ends with the process only.
class MachineService {
 public:
  /// Ends first what an earlier process had begun to switch, and undoes its drill. What is given must outlive the
  /// object. Errors: not_found (no listening socket was passed), backend.
  static Result<std::unique_ptr<MachineService>> create(Loop& loop, const Settings& settings, Service& executor);
  MachineService(const MachineService&) = delete;
  MachineService& operator=(const MachineService&) = delete;

 private:
  /// Who asked; he may have gone when the answer comes.
  struct Order {
    ipc::ConnectionId client = 0;
    std::uint64_t number = 0;
    std::string what;  ///< for the log; empty: changes nothing
  };
  MachineService(Loop& loop, const Settings& settings, Service& executor);
  Result<void> listen();
  std::size_t admit(const ipc::PeerCredentials& peer) const;
  void take_frame(ipc::ConnectionId client, Bytes frame);

  void take(const Order& order, StageFiles& body);
  void take(const Order& order, SwitchFiles& body);
  void take(const Order& order, DropFiles& body);
  void take(const Order& order, ReadFile& body);
  void take(const Order& order, ReadKey& body);
  void take(const Order& order, AddSecrets& body);
  void take(const Order& order, ControlCluster& body);
  void take(const Order& order, CheckPassword& body);
  void take(const Order& order, TestHaproxy& body);
  void take(const Order& order, TryCheck& body);
  void take(const Order& order, CauseFault& body);
  void take(const Order& order, ControlSbd& body);
  void take(const Order& order, ControlKeepalived& body);
  void take(const Order& order, ClientList& body);
  void take(const Order& order, RebootMachine& body);
  void take(const Order& order, ChangeFile& body);
  void take(const Order& order, SurveyFiles& body);
  void take(const Order& order, SurveyResources& body);
  void take(const Order& order, AcceptConsent& body);
  void take(const Order& order, ReadReport& body);
  void switch_sbd(const Order& order, SbdVerb verb);

  /// Runs `work` where it may block, one after the other, and hands its result over in the loop.
  template <class T>
  void on_disk(std::function<Result<T>(const NodeFiles&)> work, std::function<void(const Result<T>&)> done);
  void change_files(const Order& order, std::function<Result<void>(const NodeFiles&)> work);
  void read(const Order& order, FileKind kind, bool with_key);
  void answer_with(const Order& order, const Result<FileState>& file);
  void answer(const Order& order, const Result<void>& result, std::optional<FileState> file = {});

  Loop& loop_;
  const Settings& settings_;
  units::UnitManager& units_;
  const SbdWatch& sbd_;
  Tickler& tickler_;
  const ReadinessWatch& readiness_;
  Rollouts rollouts_;
  NodeFiles files_;
  WorkerPool& disk_;
  ClusterControl control_;
  DrillFaults drills_;
  std::optional<CorosyncKeeper> corosync_;
  std::optional<Rejoin> rejoin_;
  PasswordCheck passwords_;
  std::optional<uid_t> client_user_;
  std::unique_ptr<ipc::Server> server_;
};

}  // namespace duet::execd
