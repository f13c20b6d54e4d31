// SPDX-License-Identifier: Apache-2.0
// Two NodeCores joined by the simplest possible world: one agreed stream, disks that always work, agents that do what
// they are told. For tests of one rule each; everything that can go wrong is the simulator's business (tests/sim).
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/node/node_core.hpp"
#include "tests/catch.hpp"

namespace duet::test {

inline constexpr NodeId n1{1};
inline constexpr NodeId n4{4};

struct PairNode {
  std::unique_ptr<NodeCore> core;
  std::string boot;
  std::uint32_t starts = 0;
  std::uint16_t minor = stream_minor;                       ///< of its next duetd
  std::span<const FeatureInfo> features = feature_table();  ///< likewise
  bool up = false;
  StoreImage disk;            ///< what a restart finds
  bool keeps_events = false;  ///< and the events too
  std::vector<StoreRecord> written;
  std::map<ObjectId, bool> running;  ///< truth
  std::set<ObjectId> promoted;       ///< likewise
  std::vector<RunAgent> notifications;
  std::map<ObjectId, Attributes> started_with;
  std::map<std::string, std::int32_t> next_exit;    ///< "VIP stop" -> exit code of the next one; -1: no agent
  std::map<std::string, std::int32_t> always_exit;  ///< the same for every call, in every boot
  std::set<std::string> hanging;                    ///< "VIP start": does not answer before let_go()
  std::optional<RunAgent> last_hanging;
  std::vector<std::string> operations;   ///< "start VIP", in order
  std::set<ObjectId> watched;            ///< by its duet-execd
  std::vector<std::string> fence_calls;  ///< "off vm4"; without the plug checks
  std::vector<std::string> plug_checks;  ///< the run numbers of the routine status queries
  int device_checks = 0;                 ///< monitors of fence devices that were begun
  std::map<std::uint64_t, AdminReply> answers;
  std::vector<std::string> log;
  std::optional<std::string> stopped;
  int wait_cancellations = 0;
  std::vector<AskForFarewell> inquiries;
  std::optional<Errc> inquiries_fail;          ///< absent: they get no answer
  std::set<std::uint32_t> processes;           ///< of commands, alive
  std::vector<ExamineReadiness> examinations;  ///< asked of its duet-execd
  std::map<ObjectId, std::uint32_t> slowed;    ///< `unanswered_starts` of the last watch
  std::optional<GateUnits> gate;               ///< as its duet-execd was last told
  std::vector<ResourceFault> ties;             ///< of its stateless units
  Hearing hears = Hearing::silent;             ///< when it asks for an address
  InterfaceFault link = InterfaceFault::none;  ///< likewise
  std::vector<std::uint64_t> answerers;        ///< likewise
  bool hears_neighbours = true;
  std::vector<AskForAddresses> questions;  ///< without those for the neighbours
  std::map<ObjectId, Attributes> checks;   ///< of the last watch
  std::map<ObjectId, Attributes> start_meta;
  std::vector<std::string> announced;
  RunTrackers tracked;                ///< as its duet-execd was last told
  std::vector<NotifyState> notified;  ///< of all orders
  bool rebooted = false;
  bool sbd_relied_on = false;
  bool disk_fails = false;
  bool disk_slow = false;  ///< writes are answered by flush_disk()
  std::vector<Persist> unanswered;
  int asked_to_write = 0;  ///< how often
};

class Pair {
 public:
  Pair();
  void boot(NodeId node, const std::string& boot);
  /// A new duetd in the same boot.
  void restart(NodeId node);
  /// The same, with what its duet-execd has kept.
  void restart(NodeId node, const ExecWelcome& welcome);
  /// A new duetd that inherits the handover.
  void replace(NodeId node, const std::optional<Handover>& handover);
  /// Both nodes in one view, quorate.
  void meet();
  /// What corosync's configuration says at the next StreamOpened.
  Transport transport;
  /// `other` sees only itself from now on; the lost node gets nothing any more.
  void lose(NodeId lost, LeaveReason reason = LeaveReason::node_down);
  /// Both are without a view, and everything that was on its way is gone: a power cut of both.
  void separate();
  /// `node` sees only itself, and is quorate unless its corosync waits for the peer.
  void alone(NodeId node, bool waits_for_all = false);
  /// The stream goes to `node` alone; nobody is told.
  void hear_only(NodeId node) { view_ = {node}; }
  void advance(Duration by, Duration in_steps_of = 100ms);
  void run();  ///< until nothing is on its way

  std::uint64_t ask(NodeId node, AdminRequest request);
  AdminReply edit(NodeId node, std::vector<ConfigEdit> edits, const std::string& command = "edit");
  AdminReply act(NodeId node, ClusterAction action);
  /// VIP and haproxy as group, a fence device that covers both.
  void tutorial();
  void flush_disk(NodeId node);
  /// The last operation that hung there goes on.
  void let_go(NodeId node);
  void step(NodeId node, const Event& event);

  PairNode& node(NodeId id) { return nodes_[id]; }
  const ClusterState& state(NodeId id) { return nodes_[id].core->state(); }
  /// The only node on which it runs; nullopt if on none. Fails the test if it runs on both.
  std::optional<NodeId> runs_on(const ObjectId& resource);
  bool fence_works = true;
  /// Exit code and output of a fence agent's call; without a value it is answered as `plugs` and `fence_works` say.
  std::function<std::optional<std::pair<int, std::string>>(NodeId, const RunFenceAgent&)> device_answers =
      [](NodeId, const RunFenceAgent&) { return std::nullopt; };
  std::string fence_error;     ///< the reason of an exit code 1 from `device_answers`
  bool fence_is_slow = false;  ///< agents answer when answer_fencing() says so
  void answer_fencing();
  Duration power_off_takes{0};  ///< as its agent reports
  bool plug_checks_hang = false;
  bool survivor_is_quorate = true;
  std::function<void(const StreamMessage&)> spy = [](const StreamMessage&) {};  ///< sees every multicast
  Duration wall_ahead{0};
  [[nodiscard]] std::int64_t wall_ms() const { return (now.since_origin() + wall_ahead) / 1ms; }
  bool ring_stalls = false;  ///< multicasts wait
  bool wire_cut = false;     ///< multicasts are dropped
  std::map<std::string, NodeId> plugs{{"vm1", n1}, {"vm4", n4}};
  std::set<NodeId> powered_off;
  Instant now{1000s};

 private:
  void perform(NodeId node, const Command& command);
  void execute(NodeId node, const ExecRequest& request);
  void fence(NodeId node, const RunFenceAgent& call);
  void fence_now(NodeId node, const RunFenceAgent& call);
  void finish(NodeId node, std::uint64_t run, OpOutcome outcome, std::string output = {});
  void reduce(PairNode& node, const StoreRecord& record);
  std::map<NodeId, PairNode> nodes_;
  std::deque<StreamMessage> stream_;
  std::vector<std::pair<NodeId, RunFenceAgent>> slow_fencing_;
  std::deque<std::pair<NodeId, Event>> events_;
  std::set<NodeId> view_;
  std::optional<Handover> inherited_;  ///< by the next duetd
  std::uint64_t ring_ = 0;
  std::uint64_t clients_ = 0;
};

/// A pair that runs the tutorial's group.
struct Serving : Pair {
  Serving() {
    meet();
    tutorial();
    active = *runs_on("VIP");
    other = active == n1 ? n4 : n1;
  }
  NodeId active;
  NodeId other;
};

/// Words of a commit that nobody of the pair has made.
AdminRequest another_change();

Primitive primitive(const ObjectId& id, Duration monitor = 10s);

/// A harmless change of the configuration.
inline std::vector<ConfigEdit> timeout_edit(const std::string& value) {
  return {SetAttributes{AttributeScope::properties, {{"stonith-timeout", value}}}};
}

inline std::vector<std::string> warning_texts(const ClusterView& view) {
  std::vector<std::string> texts;
  texts.reserve(view.warnings.size());
  for (const Finding& warning : view.warnings) texts.push_back(warning.text_with_fix());
  return texts;
}

}  // namespace duet::test
