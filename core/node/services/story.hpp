// SPDX-License-Identifier: Apache-2.0
// EventLog: records what `duet events` shows, and which event caused which. No decision reads it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/limits.hpp"
#include "core/fencing/fencer.hpp"
#include "core/node/services/observer.hpp"
#include "core/node/services/step_context.hpp"
#include "core/node/services/timeline.hpp"
#include "core/policy/failure.hpp"

namespace duet::node {

class EventLog : public Observer {
 public:
  EventLog(Observers& observers, StepContext& step, std::vector<ClusterEvent> earlier)
      : Observer{observers}, step_{step}, timeline_{std::move(earlier)} {}

  /// Returns the event's number.
  std::uint64_t record(ClusterEvent event, EventFacts facts);
  /// Records an event that changes what should run where. It becomes the cause of the next operations of the `affected`
  /// primitives, or of all primitives if `affected` is absent.
  void record_trigger(ClusterEvent event, EventFacts facts, const std::optional<std::set<ObjectId>>& affected = {});

  /// `silence`: how long the node had not been heard.
  void machine_lost(NodeId node, Duration silence);
  void daemon_lost(NodeId node, const std::string& why);
  void reported_off(NodeId node, Duration took, const std::string& text);
  /// `members`: all joined nodes. After a split either node may be the one that joins.
  void joined(NodeId node, const std::vector<NodeId>& members);
  void leaving(NodeId node);
  void left(NodeId node);
  void evidence(const Evidence& evidence);
  void fencing(const FencerNote& note, const std::string& target_name);
  void ordered(const Order& order);
  void outcome(const ClusterConfig& config, NodeId node, const OpResult& result, const FailureEffect& effect);
  void hint(const ResourceHint& hint);
  /// Records an action or an emergency change; a commit has its own event.
  void request(const ClusterConfig& config, NodeId origin, const AdminRequest& request);
  void resource_deleted(const ObjectId& resource);
  void outage(const OutageRecord& outage, std::optional<NodeId> node);
  /// Records the outcomes, and remembers the running job for the status.
  void jobs_reported(const JobList& report);
  [[nodiscard]] std::optional<PlannedJob> running_job(Instant now) const;

  [[nodiscard]] std::vector<const OutageRecord*> outages() const { return timeline_.outages(); }
  [[nodiscard]] std::uint64_t last_number() const { return timeline_.last_number(); }
  [[nodiscard]] bool is_full() const { return timeline_.size() >= limits::events; }
  /// Since the node last joined.
  [[nodiscard]] std::uint32_t failed_fencings(NodeId node) const;
  /// The last event that has changed the plan for the resource; null if it is too old to explain an operation.
  [[nodiscard]] const ClusterEvent* recent_trigger(const ObjectId& resource) const;
  /// The number of that event, however old it is.
  [[nodiscard]] std::uint64_t trigger_of(const ObjectId& resource) const;
  /// The cause of the last decision to fence a node.
  [[nodiscard]] CauseKind fencing_cause() const { return fencing_cause_; }

  [[nodiscard]] std::vector<ClusterEvent> after(std::uint64_t number) const { return timeline_.after(number); }
  void add_use(ResourceUse& use) const override;

 private:
  /// Event numbers since the node last joined; 0: there is none.
  struct NodeEvents {
    std::uint64_t lost = 0;     ///< the node's loss, or its request to leave
    std::uint64_t fencing = 0;  ///< the decision to fence the node
    std::uint32_t failed_fencings = 0;
  };
  struct Trigger {
    std::uint64_t number = 0;
    Instant at = {};  ///< the event's own time is wall time, which may jump (S13)
  };
  void lost(NodeId node, Duration took, EventFacts facts);
  void make_general_trigger(std::uint64_t number);
  [[nodiscard]] const Trigger& last_trigger(const ObjectId& resource) const;

  StepContext& step_;
  Timeline timeline_;
  std::optional<PlannedJob> job_;
  Instant job_reported_;
  CauseKind fencing_cause_{};
  std::uint64_t trigger_ = 0;                 ///< the last event of record_trigger()
  Trigger general_trigger_;                   ///< the last trigger that affected all resources
  std::map<ObjectId, Trigger> own_triggers_;  ///< later triggers, by affected resource
  std::map<NodeId, NodeEvents> nodes_;
  std::map<std::pair<ObjectId, NodeId>, std::uint64_t> orders_;  ///< the cause of each operation in progress
  std::map<ObjectId, std::pair<std::uint64_t, Instant>> hints_;  ///< number and time of each resource's last hint
};

}  // namespace duet::node
