// SPDX-License-Identifier: Apache-2.0
// DeviceTrial: proves on one node that a fence device would work, before it becomes part of the configuration or after:
//
//   meta-data -> monitor -> list (if it offers that) -> status of each plug of each node -> finding
//
// Only questions; no power is switched. One call after the other, because many devices have one session only. Pure.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/fencing/device.hpp"
#include "core/fencing/target_list.hpp"
#include "core/message/admin.hpp"

namespace duet {

/// A question of a trial that was answered, as the agent is asked it: "monitor", "list", "status".
struct TrialStep {
  std::string question;
  std::string plug = {};  ///< of status
  bool off = false;       ///< its answer to status
  std::int64_t took_ms = 0;
  std::string host = {};  ///< of status: the address of the host that runs the machine, if the agent tells it
  friend bool operator==(const TrialStep&, const TrialStep&) = default;
};
/// Those of a finding without fault, in their order: it has no other words. Empty from a node that does not tell them.
[[nodiscard]] std::vector<TrialStep> trial_steps(const TrialFinding& finding);

/// The longest that a node can need for a trial: the sum of the timeouts of its calls.
[[nodiscard]] Duration trial_limit(const ClusterConfig& config, const FenceDevice& device);

/// Who tries.
struct Trier {
  NodeId self;
  std::string machine_uuid;  ///< as the hypervisor names this machine; empty: not known
};

class DeviceTrial {
 public:
  /// `config` gives nodes and options; the device need not be in it.
  DeviceTrial(const ClusterConfig& config, FenceDevice device, Trier trier);

  /// The call to be made now, with run 0; the same until ended() has been told its result. nullopt: there is a finding.
  [[nodiscard]] std::optional<RunFenceAgent> next() const;
  /// `alive`: the nodes that are in the cluster now, this one included.
  void ended(const OpOutcome& outcome, const std::string& output, const std::set<NodeId>& alive);
  void give_up(TrialFault fault, std::string why);
  [[nodiscard]] const std::optional<TrialFinding>& finding() const { return finding_; }
  [[nodiscard]] const FenceDevice& device() const { return device_; }

 private:
  enum class Phase { metadata, monitor, list, status };
  struct Plug {
    NodeId node;
    std::string node_name;
    std::string name;
    DeviceStep step;
    bool off = false;
  };

  void monitor_ended(const OpOutcome& outcome, const std::string& output);
  void list_ended(const OpOutcome& outcome, const std::string& output);
  void status_ended(const OpOutcome& outcome, const std::string& output, const std::set<NodeId>& alive);
  void collect_plugs();
  void ask_status();
  void check_identity();
  void proven();
  void found(TrialFault fault, const Plug* plug, std::string said);
  [[nodiscard]] const FenceAgent* agent() const { return agent_ ? &*agent_ : nullptr; }
  [[nodiscard]] bool offers(const std::string& action) const;

  ClusterConfig config_;
  FenceDevice device_;
  Trier trier_;
  bool asks_for_targets_ = false;  ///< neither map nor list names a node
  Phase phase_ = Phase::metadata;
  std::optional<FenceAgent> agent_;
  std::vector<ListedTarget> listed_;
  std::vector<Plug> plugs_;
  std::vector<TrialStep> steps_;
  std::size_t plug_ = 0;
  std::optional<TrialFinding> finding_;
};

}  // namespace duet
