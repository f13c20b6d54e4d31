// SPDX-License-Identifier: Apache-2.0
// JoinReporter: the second half of a join (replication.md 6). A node reports what only it knows, and once its probes
// have ended, every member records the join durably.
#pragma once

#include <map>
#include <set>

#include "core/node/config/failed_stops.hpp"
#include "core/node/fencing/fencing_causes.hpp"

namespace duet::node {

class JoinReporter : public Component {
 public:
  JoinReporter(Services& services, FailedStopLedger& stops, const FencingCauses& causes)
      : Component{services}, executor_{services.executor}, failed_stops_{stops}, causes_{causes} {}

  /// Call before a snapshot replaces the state: only this node knows what has failed here, and what it has taken over.
  void keep_own_knowledge();
  /// No join completes while a fence agent may still act, because its target must not be running resources then (S8).
  void poll(bool agent_may_still_strike);
  void apply(StateWriter& writer, NodeId sender, const JoinReport& report);
  void apply(StateWriter& writer, NodeId sender, const JoinRecorded& recorded);

  void on_new_epoch() override;
  void add_use(ResourceUse& use) const override { use.writes += recording_.size(); }

 private:
  [[nodiscard]] JoinReport whole_report() const;
  [[nodiscard]] bool can_vouch_without_disk() const;
  void send_report();
  void record_join(NodeId member);
  void announce_join(NodeId member, const Incarnation& incarnation);

  Executor& executor_;
  FailedStopLedger& failed_stops_;
  const FencingCauses& causes_;
  bool report_sent_ = false;                           ///< sent in the current epoch, and not delivered yet
  std::map<ObjectId, ReportedFailures> own_failures_;  ///< kept until the report has been delivered
  std::set<ObjectId> took_over_;                       ///< likewise
  std::set<Incarnation> recording_;                    ///< joins in the write queue
  std::set<Incarnation> recorded_;                     ///< joins that are durable and were announced in this epoch
};

/// Traces a stage of a join for the invariant checkers.
void trace_join(StepContext& step, NodeId member, const BootId& boot, const char* stage);

}  // namespace duet::node
