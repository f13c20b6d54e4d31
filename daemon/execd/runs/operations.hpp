// SPDX-License-Identifier: Apache-2.0
// Operations: the orders for resources. Each is written down before it begins and kept until duetd has acknowledged its
// result, so that neither a restart of duetd nor one of this process loses anything (replication.md 9).
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "core/message/exec.hpp"
#include "daemon/execd/common/last_starts.hpp"
#include "daemon/execd/runs/agent_command.hpp"
#include "daemon/execd/runs/agent_log.hpp"
#include "daemon/execd/runs/batch.hpp"
#include "daemon/execd/runs/batch_queue.hpp"
#include "daemon/execd/runs/fitness_watch.hpp"
#include "daemon/execd/runs/places.hpp"
#include "daemon/execd/runs/supervised.hpp"
#include "daemon/execd/runs/unit_operation.hpp"
#include "platform/loop/loop.hpp"

namespace duet::execd {

struct OperationHooks {
  std::function<void(const ExecReply&)> reply;  ///< to duetd, if it is connected
  std::function<void(const RunAgent&)> began;
  std::function<void(const RunAgent&, const OpOutcome&)> ended;
  /// May turn a success into a failure, for what the agent does not see. True if it did.
  std::function<bool(const RunAgent&, OpOutcome&)> overrule = {};
};

class Operations {
 public:
  /// `units` may be null: no systemd here. Everything must outlive the object.
  Operations(Loop& loop, const Settings& settings, Places& places, LastStarts& starts, units::UnitManager* units,
             FitnessWatch& fitness, OperationHooks hooks);
  Operations(const Operations&) = delete;
  Operations& operator=(const Operations&) = delete;

  /// Takes up what an earlier process of duet-execd left in `place`.
  void adopt(const Place& place);
  /// The same for a batch; before its operations are adopted.
  void adopt_batch(const Place& place);

  /// `spelling`: the agent's own name for the action, if it has another than Duet.
  void run(const RunAgent& order, const std::string& spelling = {});
  /// False if there is no such operation.
  bool cancel(std::uint64_t run);
  bool acknowledge(std::uint64_t run);
  [[nodiscard]] std::vector<KeptRun> kept() const;
  /// There is a sign that the resource has failed.
  void suspect(const ObjectId& resource) { suspects_.insert(resource); }

 private:
  struct Operation {
    RunAgent order;
    std::string spelling;
    Place place;
    Carrier carrier{};
    std::unique_ptr<Supervised> process;
    std::unique_ptr<UnitOperation> unit;
    std::shared_ptr<Batch> batch;  ///< the shared process that owes its result
    std::optional<OpOutcome> outcome;
    bool gathers = false;  ///< it waits for other addresses, to share a process with them
    bool cancelled = false;
    bool adopted = false;   ///< begun by an earlier process of duet-execd
    bool repeated = false;  ///< a stop whose result was lost is run once more
    Instant began;
    std::optional<Error> obstacle;  ///< why its agent is not launched yet
    int failed_launches = 0;        ///< while other agents could run
  };
  Result<Place> make_place(const Operation& operation);
  /// Whether it is to wait until fewer agents run. Only monitors and probes ever do (L9).
  [[nodiscard]] bool must_wait(const Operation& operation) const;
  void begin_waiting();
  void drop_process(Operation& operation);
  void begin(Operation& operation);
  void begin_agent(Operation& operation);
  void postpone(Operation& operation, Error obstacle);
  void resume_postponed();
  void resume(Operation& operation, const Error& obstacle);
  /// The outcome of an operation that this node was unable to carry out.
  [[nodiscard]] OpOutcome excused(const RunAgent& order, OpOutcome failure) const;
  void begin_unit(Operation& operation);
  void begin_unit_again(Operation& operation);
  void take_result(std::uint64_t run, std::optional<RunResult> result);
  void settle(Operation& operation, RunResult result);
  void continue_as_unit(Operation& stop, const OpOutcome& timed_out);
  /// Whether an address or route is gone although its stop has failed.
  [[nodiscard]] bool has_left_nothing(const Operation& stop) const;
  void clear_up_lost(std::uint64_t run);
  void after_loss(std::uint64_t run, bool died);
  /// Why the resource may run here all the same, though this outcome would let it start elsewhere.
  [[nodiscard]] Sentence doubt(const Operation& operation, const OpOutcome& outcome) const;
  void conclude(Operation& operation, OpOutcome outcome);
  // operations_in_batches.cpp
  [[nodiscard]] bool may_share_process(const RunAgent& order) const;
  /// With `alone` it only waits for its turn.
  void gather(const Operation& operation, bool alone);
  void skip(Operation& operation);
  void launch(const std::vector<std::uint64_t>& runs);
  void launch_alone(Operation& operation);
  std::shared_ptr<Batch> make_batch(const Place& place);
  void discard_batch(const Place& place);
  /// False unless an adopted batch carries the operation out.
  bool rejoin_batch(Operation& operation);
  Operation* open_operation(const Batch::Member& member);
  void outlast_batch(Operation& operation, const Place& place, const std::optional<RunResult>& result);
  void cancel_in_batch(Operation& operation);

  Loop& loop_;
  const Settings& settings_;
  Places& places_;
  LastStarts& starts_;
  units::UnitManager* units_;
  FitnessWatch& fitness_;
  OperationHooks hooks_;
  Timer resume_;
  BatchQueue queue_;
  std::map<std::string, std::shared_ptr<Batch>> batches_;  ///< by the name of their place
  std::set<ObjectId> suspects_;                            ///< until an agent or systemd has told their state
  AgentLog agent_log_;
  std::map<std::uint64_t, Operation> operations_;
  std::deque<std::uint64_t> waiting_;  ///< not begun; at most one for each resource and interval, as duetd gives them
  std::size_t looks_ = 0;              ///< monitors and probes that have a process
};

}  // namespace duet::execd
