// SPDX-License-Identifier: Apache-2.0
// Service: the connection with duetd and the parts that carry its orders out.
#pragma once

#include <memory>
#include <optional>

#include "core/message/exec.hpp"
#include "daemon/execd/common/boot.hpp"
#include "daemon/execd/common/descriptor_wait.hpp"
#include "daemon/execd/common/key_privacy.hpp"
#include "daemon/execd/common/last_starts.hpp"
#include "daemon/execd/common/settings.hpp"
#include "daemon/execd/readiness/watch.hpp"
#include "daemon/execd/runs/fitness_watch.hpp"
#include "daemon/execd/runs/operations.hpp"
#include "daemon/execd/runs/places.hpp"
#include "daemon/execd/runs/reloads.hpp"
#include "daemon/execd/runs/run_trace.hpp"
#include "daemon/execd/runs/transient.hpp"
#include "daemon/execd/sbd/sbd_calls.hpp"
#include "daemon/execd/sbd/sbd_reliance.hpp"
#include "daemon/execd/scripts/notifier.hpp"
#include "daemon/execd/scripts/trackers.hpp"
#include "daemon/execd/watches/address_survey.hpp"
#include "daemon/execd/watches/hang_watch.hpp"
#include "daemon/execd/watches/tickler.hpp"
#include "daemon/execd/watches/unit_gate.hpp"
#include "daemon/execd/watches/watches.hpp"
#include "platform/ipc/server.hpp"
#include "platform/loop/loop.hpp"
#include "platform/units/unit_manager.hpp"

namespace duet::execd {

class Service {
 public:
  /// Takes up what an earlier process left and begins to listen. `settings` must outlive the object. Errors: storage,
  /// backend, not_found (no listening socket).
  static Result<std::unique_ptr<Service>> create(Loop& loop, const Settings& settings);
  Service(const Service&) = delete;
  Service& operator=(const Service&) = delete;

  [[nodiscard]] units::UnitManager& units() { return *units_; }
  [[nodiscard]] const Watches& watches() const { return *watches_; }
  [[nodiscard]] const SbdWatch& sbd() const { return *sbd_; }
  [[nodiscard]] ReadinessWatch& readiness() { return *readiness_; }
  [[nodiscard]] Tickler& tickler() { return tickler_; }
  /// Duet is no longer in charge: systemd gets the units back, and what runs no longer counts as started by Duet.
  void give_up_resources(const std::function<void(const Result<void>&)>& done);

 private:
  Service(Loop& loop, const Settings& settings, std::unique_ptr<Places> places, BootId boot);
  Result<void> open_trace();
  Result<void> listen();
  void adopt();
  void run(const RunAgent& order);
  std::size_t admit(ipc::ConnectionId id, const ipc::PeerCredentials& peer);
  void take_frame(const Bytes& frame);
  void disconnected(const std::string& why);
  void reply(const ExecReply& reply);
  void report_scripts();

  void take(const ExecHello& hello);
  void take(const RunAgent& order);
  void take(const CancelRun& order);
  void take(const AckResult& order);
  void take(const RunFenceAgent& order);
  void take(const WatchResource& order);
  void take(const UnwatchResource& order);
  void take(const ForgetResource& order);
  void take(const RebootNow& order);
  void take(const RelyOnSbd& order);
  void take(const ExamineReadiness& order);
  void take(const GateUnits& order);
  void take(const AskForAddresses& order);
  void take(const AnnounceAddresses& order);
  void take(const RunTrackers& order) { scripts_.trackers.set(order); }
  void take(const NotifyStates& order) { scripts_.notifier.take(order); }
  void take(const QueryMetadata& order);
  void take(const DeriveNoticeKey& order);

  Loop& loop_;
  const Settings& settings_;
  BootId boot_;
  std::string machine_uuid_ = read_machine_uuid();
  StartCounter starts_;
  std::optional<RunTrace> trace_;
  std::unique_ptr<Places> places_;
  LastStarts last_starts_;
  KeyPrivacy keys_{loop_, settings_.etc_directory};
  Tickler tickler_{loop_, settings_};
  std::unique_ptr<units::UnitManager> units_;
  std::unique_ptr<FitnessWatch> fitness_;
  std::unique_ptr<Watches> watches_;
  std::unique_ptr<AddressSurvey> survey_;  ///< null unless this process is the service
  std::unique_ptr<ReadinessWatch> readiness_;
  std::unique_ptr<HangWatch> hangs_;
  std::unique_ptr<UnitGate> gate_;
  std::unique_ptr<Operations> operations_;
  std::unique_ptr<SbdWatch> sbd_;
  std::unique_ptr<SbdCalls> sbd_calls_;
  std::unique_ptr<SbdReliance> sbd_reliance_;  ///< only in a service, so that no test can reset its machine
  std::unique_ptr<TransientRuns> transient_;
  std::unique_ptr<Reloads> reloads_;
  DescriptorWait waiting_{loop_, [this](const RunAgent& order) { run(order); }};
  struct Scripts {
    Trackers trackers;
    Notifier notifier;
  } scripts_{{loop_, check_program, [this] { report_scripts(); }},
             {loop_, settings_, notify_program, [this] { report_scripts(); }}};
  std::unique_ptr<ipc::Server> server_;
  std::optional<uid_t> client_user_;
  std::optional<ipc::ConnectionId> client_;
  bool greeted_ = false;
};

}  // namespace duet::execd
