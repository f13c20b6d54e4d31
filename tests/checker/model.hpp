// SPDX-License-Identifier: Apache-2.0
// What the trace says about nodes: power, boots, daemons, views, joins, disks, what is up. Kept once for all checkers,
// from events only.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/time.hpp"
#include "core/trace/trace.hpp"

namespace duet::checker {

using NodeNumber = std::uint32_t;

/// "epoch.seq.giver" as numbers that compare like the core's.
struct OpNumber {
  std::uint64_t epoch = 0;
  std::uint64_t sequence = 0;
  std::uint64_t giver = 0;
  static OpNumber parse(std::string_view text);
  [[nodiscard]] bool valid() const { return sequence != 0; }
  friend auto operator<=>(const OpNumber&, const OpNumber&) = default;
};

[[nodiscard]] std::uint64_t number(const TraceEvent& event, std::string_view key);
[[nodiscard]] std::vector<std::string> split(std::string_view text, char separator);
/// Of a fault that begins `now`.
[[nodiscard]] Duration fault_end(Duration now, const TraceEvent& fault);
/// A delayed fault takes effect at a later write or command of duetd, which can be minutes away. The simulator then
/// reports the fault `delayed-effect`.
[[nodiscard]] bool is_delayed_fault(std::string_view kind);
/// Of an event of a fencing: ids of causes are unique in one life of a daemon only.
[[nodiscard]] std::string cause_key(const TraceEvent& event);
/// Whether that kind of fencing cause is a failed stop, or a failure with `on-fail=fence`.
[[nodiscard]] bool is_failed_operation(std::string_view cause_kind);
/// Identifies one run of an agent. The key includes the boot, because a node reuses run numbers after a reboot.
[[nodiscard]] std::string run_key(const TraceEvent& event);
/// The end of a stop or a probe that proves that the resource does not run there.
[[nodiscard]] bool says_stopped(const TraceEvent& event);
/// The end of an operation that proves that the instance there is not promoted.
[[nodiscard]] bool says_unpromoted(const TraceEvent& event);
/// The event is about a start, promote or migrate_from.
[[nodiscard]] bool acquires(const TraceEvent& event);
/// The event is about an operation that does more than look or notify.
[[nodiscard]] bool changes_resource(const TraceEvent& event);
/// The name under which the truth of a promotable resource's promoted role is traced.
[[nodiscard]] inline std::string promoted_role(std::string_view resource) {
  return std::string{resource} + ":promoted";
}
/// The health check of a fence device: nothing has happened to the cluster.
[[nodiscard]] bool is_device_check(const TraceEvent& event);

/// The configuration on a node's disk; entries by their hash.
struct DiskModel {
  std::string committed;                                 ///< empty: not known
  std::string prepared;                                  ///< may be in force: the marker of that is written later
  std::vector<std::pair<Duration, std::string>> former;  ///< committed until then
  bool overridden = false;                               ///< by an emergency command (S3b)
  bool damaged = false;  ///< so it was loaded, and the other node's copy has not come (S3f)
};

/// A resource on a node.
using Place = std::pair<std::string, NodeNumber>;

struct NodeModel {
  bool on = false;
  std::string boot;                ///< of the running boot, or the last one
  std::vector<std::string> boots;  ///< all, oldest first
  bool daemon = false;             ///< duetd runs
  Duration daemon_changed{0};
  bool paused = false;
  Duration pause_changed{0};
  std::set<NodeNumber> view;  ///< group members as last told to duetd
  Duration view_at{0};
  Duration with_peer_until{0};  ///< the end of the last view of two
  std::uint64_t views = 0;
  bool quorate = false;
  Duration quorate_changed{0};
  std::map<NodeNumber, std::string> joined;   ///< member -> boot, as this duetd completed the join
  std::map<NodeNumber, std::string> greeted;  ///< member -> boot, from its hello in this view
  /// "node/boot" that this node holds durable evidence against, with the resources about which it says nothing.
  std::map<std::string, std::set<std::string>> evidence;
  std::set<std::string> assumed;            ///< those of them that only stonith-enabled=false is the reason for
  std::map<NodeNumber, std::string> noted;  ///< member -> boot whose hello it has written down last
  std::string followed;          ///< the peer's boot whose snapshot it has taken last, even if that join was cut short
  bool has_met_peer = false;     ///< it has completed a join with the other node in this boot
  bool lost_peer = false;        ///< and corosync has lost that machine since the last join
  bool daemon_met_peer = false;  ///< as `has_met_peer`, of the present duetd
  bool sees_machine = false;     ///< corosync has the other one
  std::optional<Duration> alone_until;  ///< the last view of corosync after one without the other machine
  bool waits_for_all = false;
  DiskModel disk;

  void end_view(Duration now) {
    if (view.size() > 1) with_peer_until = now;
    view.clear();
  }
};

class ClusterModel {
 public:
  void on(Duration now, const TraceEvent& event);
  [[nodiscard]] const NodeModel& node(NodeNumber id) const;
  /// The boot has ended in truth: power off, or another boot runs.
  [[nodiscard]] bool is_over(NodeNumber id, const std::string& boot) const;
  /// Position of a boot in the life of a node; 0 = unknown.
  [[nodiscard]] std::size_t age(NodeNumber id, const std::string& boot) const;
  /// `holder` has evidence against this boot, or against a later one of the same node, that is about this resource.
  [[nodiscard]] bool excluded(NodeNumber holder, NodeNumber id, const std::string& boot,
                              const std::string& resource) const;
  /// The same by E1 - E7 alone: with fencing switched off a lost node counts as down, but that proves nothing.
  [[nodiscard]] bool proved(NodeNumber holder, NodeNumber id, const std::string& boot) const;
  /// Boots of `id` whose join `holder` has recorded: they count as members of every may-run set there.
  [[nodiscard]] const std::set<std::string>& recorded(NodeNumber holder, NodeNumber id) const;
  [[nodiscard]] const std::map<NodeNumber, NodeModel>& nodes() const { return nodes_; }
  /// A fence device has called this boot off while it ran (O1): what follows from that is excused.
  [[nodiscard]] bool lied_about(const std::string& boot) const { return lied_about_.contains(boot); }
  /// Hashes of the configurations by which the node may act now: the committed one first, the prepared one, and those
  /// of the last 2 s, whose orders may still begin.
  [[nodiscard]] std::vector<std::string> in_force(Duration now, NodeNumber id) const;
  /// From the first entry that has the clone until both nodes have committed its removal.
  [[nodiscard]] bool is_cloned(const std::string& resource) const { return cloned_.contains(resource); }
  /// In any configuration of the trace so far: promotable, with promoted-max=1.
  [[nodiscard]] bool is_promoted_once(const std::string& resource) const { return promoted_once_.contains(resource); }
  /// The addresses of the resource's service, if that is stateless by the node's committed configuration; else null.
  [[nodiscard]] const std::vector<std::string>* stateless_addresses(NodeNumber id, const std::string& resource) const;
  /// The node is alone, and has no evidence against a boot of the other one that it has recorded or followed.
  [[nodiscard]] bool is_beside_unfenced(NodeNumber id) const;
  /// It has quorum, and has seen corosync lose the peer with which it had joined.
  [[nodiscard]] bool has_witnessed_loss(NodeNumber id) const;
  /// It has a corosync, and has not seen the peer since its start, or has missed the peer's duetd for 30 s.
  [[nodiscard]] bool is_on_its_own(NodeNumber id) const;
  /// A member of a stateless service or a stateless clone, by any configuration in force.
  [[nodiscard]] bool is_stateless(NodeNumber id, const std::string& resource) const;
  /// Fencing is disabled, and the address is part of a service that is harmless twice without being marked so.
  [[nodiscard]] bool is_unfenced_address(NodeNumber id, const std::string& resource) const;
  /// S26: the node may start the resource without evidence, if nobody answers for its addresses.
  [[nodiscard]] bool may_take_over(NodeNumber id, const std::string& resource) const;
  /// From such a start until the next one that needs no such leave. Only then may both nodes run the resource.
  [[nodiscard]] bool is_taken_over(const std::string& resource) const { return taken_over_.contains(resource); }
  /// Without evidence, on a node that has not met its peer. The peer may be in a boot of which this node has no record.
  [[nodiscard]] bool is_lone_start(const TraceEvent& start) const;
  /// The peer of `id` has come back and started the resource alone, so the evidence of `id` is about the past.
  [[nodiscard]] bool is_taken_over_unseen(NodeNumber id, const std::string& resource) const;
  /// In truth, whatever the cluster believes.
  [[nodiscard]] const std::set<Place>& up() const { return up_; }
  [[nodiscard]] bool is_up(const std::string& resource, NodeNumber id) const { return up_.contains({resource, id}); }
  [[nodiscard]] bool is_up(const std::string& resource) const { return is_up(resource, 1) || is_up(resource, 2); }

 private:
  [[nodiscard]] bool excluded(NodeNumber holder, NodeNumber id, const std::string& boot, const std::string* resource,
                              bool proof) const;
  void follow_clones(const TraceEvent& durable);
  void follow_takeovers(const TraceEvent& event);
  void on_join(NodeModel& node, const TraceEvent& event);
  void on_view(Duration now, NodeModel& node, const TraceEvent& event);
  std::map<NodeNumber, NodeModel> nodes_;
  std::map<std::pair<NodeNumber, NodeNumber>, std::set<std::string>> recorded_;
  std::set<std::string> lied_about_;
  std::set<Place> up_;
  std::map<std::string, std::set<std::string>> clones_by_hash_;
  std::set<std::string> cloned_;
  std::set<std::string> promoted_once_;
  /// By the hash of a configuration and a member of a stateless service: its addresses.
  std::map<std::pair<std::string, std::string>, std::vector<std::string>> stateless_;
  std::set<std::pair<std::string, std::string>> stateless_clones_;  ///< with the hash, too
  std::set<std::pair<std::string, std::string>> unfenced_;          ///< likewise
  std::set<std::string> taken_over_;
  std::set<Place> lone_copies_;  ///< from the beginning of a start on a node that has not met its peer
  Duration now_{0};
};

}  // namespace duet::checker
