// SPDX-License-Identifier: Apache-2.0
// duetd of the simulator: the same boring driver as the real one. Turns what happens into events, performs the commands
// of NodeCore in order, arms one timer. It knows nothing about clusters.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <string>

#include "core/node/driver_trace.hpp"
#include "core/node/node_core.hpp"
#include "tests/sim/corosync.hpp"
#include "tests/sim/exec.hpp"
#include "tests/sim/fingerprint.hpp"
#include "tests/sim/reader_check.hpp"

namespace duet::sim {

class SimNode;

class Driver final : public CorosyncClient, public ExecClient, public std::enable_shared_from_this<Driver> {
 public:
  Driver(SimNode& node, std::uint32_t pid);
  /// Loads the store, then connects to corosync and execd as they become available.
  void start();
  /// From now on nothing happens any more; the object may still be on the stack.
  void die();

  void ask(std::uint64_t client, const AdminRequest& request);
  void want_stop();
  /// S22: how much the core keeps. `at_rest`: nothing should be under way.
  void trace_use(bool at_rest);
  /// A datagram of the host, if this duetd listens for them.
  void notice(const xvm::Notice& notice);
  /// SIGSTOP and SIGCONT: what comes meanwhile waits.
  void stall(bool stalled);
  /// Dies (or takes the whole node along) after so many commands, counted over all steps from now.
  void crash_after(std::uint32_t commands, bool with_node);
  /// The node loses its power while the next transaction is being written.
  void lose_power_in_write(bool wanted) {
    lose_power_in_write_ = wanted;
    if (!wanted) fatal_write_.reset();
  }
  [[nodiscard]] const NodeCore& core() const { return *core_; }
  [[nodiscard]] std::uint64_t steps() const { return steps_; }

  // CorosyncClient
  void cpg_event(Event event, Duration delay) override;
  void quorum_event(QuorumChanged event, Duration delay) override;
  void cpg_lost() override;
  // ExecClient
  void exec_reply(const ExecReply& reply, Duration delay) override;
  void exec_lost() override;

 private:
  void feed(const Event& event);
  void perform(Command& command);
  void perform_one(const Multicast& command);
  void perform_one(const DiscardUnsent& command);
  void perform_one(const Persist& command);
  void perform_one(const Execute& command);
  void perform_one(const CancelWaitForAll& command);
  static void perform_one(const LookForProcess& /*the simulated administrator has no process*/) {}
  void perform_one(const AskForFarewell& command);
  void perform_one(const FollowNotices& command);
  void perform_one(const Answer& command);
  void perform_one(const LogLine& command);
  void perform_one(Trace& command);
  void perform_one(const Stopped& command);
  void make_durable(const Persist& command);
  void flush();
  void store_handover();
  void store_events();
  void arm_timer();
  void connect_corosync();
  void connect_exec();
  void watch_fitness(const Fitness& known);
  void trace_fault(const std::string& kind);
  void trace_refusal(const MessageRefused& refused, std::uint64_t before);
  void trace_config();
  void judge(const PolicyInput& input, const ::duet::Plan& plan);
  template <class Work>
  void in_process(Duration delay, Work work);
  void emit(TraceEvent event);

  SimNode& node_;
  std::uint32_t pid_;
  bool dead_ = false;
  bool stalled_ = false;
  bool follows_notices_ = false;
  std::deque<Scheduler::Task> waiting_;  ///< while it is stalled
  std::unique_ptr<NodeCore> core_;
  std::optional<Handover> handover_;  ///< as stored
  std::uint32_t start_ = 0;           ///< start counter, once execd has told it
  StoreTrace store_trace_;
  Fingerprint::Cursor fingerprinted_;
  ReaderCheck readers_;
  std::deque<std::shared_ptr<const StreamMessage>> outgoing_;
  bool flush_planned_ = false;
  bool has_judged_ = false;
  bool attached_ = false;
  std::uint64_t cpg_generation_ = 0;
  std::uint64_t exec_generation_ = 0;
  Duration last_cpg_{0};
  Duration last_quorum_{0};
  Duration last_exec_{0};
  Duration last_fence_run_{0};  ///< when it reaches duet-execd
  Duration last_durable_{0};
  std::uint64_t timer_generation_ = 0;
  Duration timer_at_{-1};
  std::uint32_t busy_ = 0;
  std::uint64_t steps_ = 0;
  std::uint32_t crash_countdown_ = 0;
  bool crash_with_node_ = false;
  bool lose_power_in_write_ = false;
  std::optional<std::uint64_t> fatal_write_;  ///< token of the write in which the power is lost
};

}  // namespace duet::sim
