// SPDX-License-Identifier: Apache-2.0
// Executor: what runs on this node. One operation per resource at a time (S9), recurring monitors between the orders,
// and results that are kept until the stream has them. Local state: it only proposes messages.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/message/exec.hpp"
#include "core/message/stream.hpp"

namespace duet {

/// What begin and end of an order tell the trace.
struct ExecutorNote {
  bool begin = false;
  RunAgent job;
  std::optional<OpOutcome> outcome;  ///< at the end
};

struct WantedMonitor {
  RunAgent job;             ///< complete
  Duration start_delay{0};  ///< before its first run
};

/// The outcome of a run that was never begun.
[[nodiscard]] OpOutcome voided(const std::string& why);

class Executor {
 public:
  /// `wanted` monitors of this node, keyed by (resource, interval). Slots that are new run at once or after their
  /// start-delay, as Pacemaker does after a start; slots that stay keep their time. A hint waits for neither.
  void want_monitors(std::vector<WantedMonitor> wanted, Instant now);

  /// An order for this node was delivered. `job` describes it completely; `job.not_after` holds for starts.
  void accept(const Order& order, RunAgent job, Instant now);
  /// The order that was accepted last must not begin. It is voided at `until`: told at once, it would be given again at
  /// once.
  void refuse(const ObjectId& resource, Instant until);
  /// Orders that were not begun have no effect any more: epoch change, pause. Their results say `voided`.
  /// `only_starts`: starts and promotes; the others stay.
  void void_unbegun(bool only_starts, const std::string& why);

  /// Connection to duet-execd. The first welcome of a process brings what ran before it; a later one is compared with
  /// what should run: orders that it does not know were never begun, no failure.
  void connected(const ExecWelcome& welcome, Instant now);
  void lost();
  void ended(std::uint64_t run, const OpOutcome& outcome, Instant now);
  /// Something happened to this resource: look now instead of at the next interval.
  void hint(const ObjectId& resource, Instant now);

  /// No monitor begins meanwhile.
  void hold_monitors(bool held) { monitors_held_ = held; }
  /// Begins what may begin. Returns requests for duet-execd in order.
  [[nodiscard]] std::vector<ExecRequest> advance(Instant now);
  [[nodiscard]] std::vector<ExecutorNote> take_notes();

  /// Results that the stream does not have yet and that are not on their way.
  [[nodiscard]] std::vector<OpResult> to_propose();
  /// The next result of each of its monitors is told, also if it is the same as before.
  void tell_again(const ObjectId& resource);
  /// Own result came back through the stream: it needs no second sending.
  void delivered(const OpResult& result);
  /// Messages in flight were lost with the old epoch: propose again.
  void forget_in_flight();
  /// duet-execd goes on keeping the results of its stops, also when the stream has them, until release_stops().
  void hold_stops(const ObjectId& resource);
  void release_stops(const ObjectId& resource);
  /// What is not configured: nothing is remembered of it once its last operation has ended.
  void forget_all_but(const std::function<bool(const ObjectId&)>& configured);

  /// For the join report. Kept results of before this process are part of it and are not proposed.
  [[nodiscard]] std::vector<ReportedOp> report() const;
  /// The join report is in the stream: kept results need to be kept no longer.
  void report_delivered();
  [[nodiscard]] std::optional<Instant> next_wakeup() const;
  [[nodiscard]] bool is_connected() const { return connected_; }
  /// An order or a monitor has been given to duet-execd and has no result yet.
  [[nodiscard]] bool awaits_result() const;
  /// Resources of which something is remembered.
  [[nodiscard]] std::size_t lanes() const { return lanes_.size(); }
  /// Results that duet-execd or the stream has yet to hear of.
  [[nodiscard]] std::size_t results_kept() const { return results_.size() + kept_.size() + held_.size(); }

 private:
  struct Running {
    RunAgent job;
    bool cancelled = false;
    bool outdated = false;  ///< an order: if duet-execd has not got it, it is void
  };
  struct MonitorSlot {
    RunAgent job;
    Instant due;
    bool reported = false;
    OpOutcome last;  ///< as delivered to the stream
  };
  struct Lane {
    std::optional<Running> running;
    std::optional<RunAgent> queued;
    std::optional<Instant> refused_until;  ///< of `queued`
    std::map<Duration, MonitorSlot> monitors;
    bool hinted = false;
    bool deleted = false;  ///< its resource
    OpId highest;
    /// An order that ran and whose result the stream does not have yet. What is to be watched follows from the shared
    /// state, which does not know what this order did: a monitor behind a stop would call it a failure.
    std::optional<OpId> untold;
  };
  struct Result {
    OpResult message;
    std::uint64_t run = 0;
    bool in_flight = false;
  };

  void begin(Lane& lane, RunAgent job, std::vector<ExecRequest>& out);
  void begin_due_monitor(Lane& lane, Instant now, std::vector<ExecRequest>& out);
  void finish_order(Lane& lane, const RunAgent& job, const OpOutcome& outcome);
  void finish_monitor(Lane& lane, const RunAgent& job, const OpOutcome& outcome, Instant now);
  void void_order(Lane& lane, const std::string& why);
  void acknowledge(std::uint64_t run, const ObjectId& resource, Action action);
  [[nodiscard]] bool is_needed(const KeptRun& kept) const;
  void adopt(const ExecWelcome& welcome);
  void compare(const ExecWelcome& welcome, Instant now);
  void never_begun(Lane& lane);

  bool connected_ = false;
  bool monitors_held_ = false;
  bool adopted_ = false;
  std::uint64_t next_run_ = 1;
  std::map<ObjectId, Lane> lanes_;
  std::vector<Result> results_;
  std::vector<KeptRun> kept_;                            ///< ended before this process; reported at the join
  std::map<ObjectId, std::vector<std::uint64_t>> held_;  ///< runs of stops whose acknowledgement waits
  std::vector<ExecRequest> outbox_;                      ///< cancels and acknowledgements of the moment
  std::vector<ExecutorNote> notes_;
};

}  // namespace duet
