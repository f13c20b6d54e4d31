// SPDX-License-Identifier: Apache-2.0
// The parts of NodeCore, seen from inside. The work is split over the .cpp files of this folder:
// - node_core.cpp: events in, commands out
// - stream.cpp: what comes by the agreed stream, ticks, digests
// - members.cpp: views, quorum, lost nodes
// - join.cpp: hello, snapshot, probes
// - trust.cpp: whose messages count
// - commits.cpp: configuration commits
// - lifetimes.cpp: constraints that end by themselves
// - operations.cpp: plan, orders, results
// - evidence.cpp, writes.cpp: what must be on disk first
// - fencing.cpp, devices.cpp: causes, the fencer, the health of its devices
// - unfencing.cpp: this node's own ports on fabric devices
// - turns.cpp: who fences first
// - notices.cpp, overdue_peer.cpp: whether the peer's machine is off before corosync has lost it
// - common_host.cpp: whether one host arbitrates between the fencing requests of both nodes
// - requests.cpp, emergency.cpp: administrators
// - leave.cpp: clean shutdown
// - cluster_view.cpp, story.cpp: what status and events show
// - resource_use.cpp: how much is kept in memory
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/executor/executor.hpp"
#include "core/fencing/fencer.hpp"
#include "core/fencing/query_budget.hpp"
#include "core/fencing/trial.hpp"
#include "core/fencing/unfencer.hpp"
#include "core/model/plan.hpp"
#include "core/node/alert_problems.hpp"
#include "core/node/host_proof.hpp"
#include "core/node/node_core.hpp"
#include "core/node/timeline.hpp"
#include "core/policy/failure.hpp"
#include "core/policy/monitors.hpp"
#include "core/replica/chain.hpp"
#include "core/replica/disk_tail.hpp"

namespace duet {

class NodeCore::Impl {
 public:
  Impl(NodeIdentity identity, StoreImage stored, std::vector<ClusterEvent> events);

  std::vector<Command> step(Instant now, WallTime wall, const Event& event);
  [[nodiscard]] std::optional<Instant> next_wakeup() const;
  [[nodiscard]] ClusterView view(Instant now, WallTime wall) const;
  [[nodiscard]] std::vector<HistoryItem> history(std::uint32_t count) const;
  [[nodiscard]] TraceText resource_use() const;
  [[nodiscard]] const Timeline& timeline() const { return timeline_; }
  [[nodiscard]] std::uint64_t generation() const { return generation_; }
  [[nodiscard]] const ClusterState& state() const { return state_; }
  [[nodiscard]] const ConfigChain& chain() const { return chain_; }

 private:
  using Level = LogLine::Level;
  /// What follows a write, when it is durable (`ok`) or failed.
  using Continuation = std::function<void(bool ok, const std::string& error)>;

  // ---- node_core.cpp
  void handle(const ViewChanged& event);
  void handle(const QuorumChanged& event);
  void handle(const StreamClosed& event);
  void handle(const StreamOpened& event);
  void handle(const DetectionChanged& event);
  void handle(const AlertsReported& event);
  void handle(const Delivered& event);
  void handle(const MessageRefused& event);
  void handle(const Persisted& event);
  void handle(const ExecConnected& event);
  void handle(const ExecLost& event);
  void handle(const ExecReplied& event);
  void handle(const HostNoticed& event);
  void handle(const AdminAsked& event);
  void handle(const StopWanted& event);
  void handle(const TimePassed& event);
  void settle();
  void settle_once();
  void wake_at(Instant at);
  /// What runs goes on, and the next duetd finds it. `reason` is empty after a clean leave.
  void end_process(std::string reason);
  void execute(ExecRequest request) { out_.emplace_back(Execute{std::move(request)}); }
  void log(Level level, std::string text) { out_.emplace_back(LogLine{level, std::move(text)}); }
  void trace(TraceKind kind, TraceText text);
  void persist(std::vector<StoreRecord> records, Continuation then);
  [[nodiscard]] std::string name_of(NodeId node) const { return effective_.node_name(node); }

  // ---- writes.cpp
  /// Stored in the order of the calls, tried again until the disk takes it; then `then` is called.
  void owe(std::vector<StoreRecord> records, std::function<void()> then = {});
  /// As owe(), of entries that are committed already: no further one is prepared here before them.
  void owe_chain(std::vector<StoreRecord> records, std::function<void()> then = {});
  void write_owed();
  void maintain_writes();
  /// Nothing may be built on a disk that lacks what is committed.
  [[nodiscard]] bool disk_is_behind() const { return chain_writes_owed_ > 0 || owed_retry_.has_value(); }

  // ---- stream.cpp: sending, delivery, epochs
  /// False if there is no way to send now; whoever proposed will propose again when the stream is back.
  bool send(StreamBody body);
  [[nodiscard]] bool can_send() const;
  void deliver(const StreamMessage& message);
  void apply_message(const StreamMessage& message);
  [[nodiscard]] std::string refusal(const StreamMessage& message);
  [[nodiscard]] std::string stranger(const StreamMessage& message);
  void notice_gap(const StreamMessage& message);
  void reject(const StreamMessage& message, const std::string& why);
  void next_epoch();
  void forget_in_flight();
  void apply(NodeId sender, const Hello& body, const StreamMessage& message);
  void apply(NodeId sender, const SnapshotChunk& body, const StreamMessage& message);
  void apply(NodeId sender, const Tick& body, const StreamMessage& message);
  void apply(NodeId sender, const JoinReport& body, const StreamMessage& message);
  void apply(NodeId sender, const JoinRecorded& body, const StreamMessage& message);
  void apply(NodeId sender, const Order& body, const StreamMessage& message);
  void apply(NodeId sender, const OpResult& body, const StreamMessage& message);
  void apply(NodeId sender, const Propose& body, const StreamMessage& message);
  void apply(NodeId sender, const Prepared& body, const StreamMessage& message);
  void apply(NodeId sender, const FenceReport& body, const StreamMessage& message);
  void apply(NodeId sender, const FailureExpired& body, const StreamMessage& message);
  void apply(NodeId sender, const LeaveWanted& body, const StreamMessage& message);
  void apply(NodeId sender, const CleanLeave& body, const StreamMessage& message);
  void apply(NodeId sender, const LeaveRecorded& body, const StreamMessage& message);
  void apply(NodeId sender, const NodeLost& body, const StreamMessage& message);
  void apply(NodeId sender, const JoinRefused& body, const StreamMessage& message);
  void apply(NodeId sender, const DeviceReport& body, const StreamMessage& message);
  void apply(NodeId sender, const TrialWanted& body, const StreamMessage& message);
  void apply(NodeId sender, const TrialReport& body, const StreamMessage& message);
  void check_digest(NodeId sender, const Tick& body);
  void maintain_ticks();
  void hasten_tick();
  void own_tick_back(std::uint64_t number);
  [[nodiscard]] bool tick_is_overdue() const;
  void notice_new_life(const StreamMessage& hello);
  bool outlived_evidence(const StreamMessage& message);
  void maintain_solo();

  // ---- members.cpp
  void change_view(const ViewChanged& event);
  void node_left(const ViewChanged::Left& left);
  void count_absence_anew();
  void become_member_alone();
  void maintain_members();
  /// Quorate, as told by a corosync that is still there, and CPG and quorum agree on who is here.
  [[nodiscard]] bool may_decide() const { return quorate_ && stream_open_ && !quorum_is_behind_; }
  [[nodiscard]] bool in_view(NodeId node) const { return view_members_.contains(node); }
  /// By either of corosync's connections: its machine is there.
  [[nodiscard]] bool is_seen(NodeId node) const { return in_view(node) || quorum_members_.contains(node); }
  [[nodiscard]] std::optional<NodeId> peer() const;

  // ---- join.cpp
  void say_hello();
  void hellos_complete();
  void welcome(NodeId node, const Incarnation& incarnation);
  void record_ended_boot(NodeId node, const BootId& boot);
  void start_snapshot(NodeId joiner, const Hello& hello);
  void note_fork(const std::string& text);
  void maintain_fork_mark();
  void install_snapshot(const Bytes& bytes);
  void note_orphans(const ClusterState& adopted);
  [[nodiscard]] std::string orphan_text() const;
  void after_new_state();
  void maintain_join();
  void record_join(NodeId member);
  void keep_own_failures();
  [[nodiscard]] JoinReport make_report() const;
  void send_report();

  // ---- commits.cpp
  [[nodiscard]] std::optional<Error> commit_obstacle() const;
  [[nodiscard]] std::vector<NodeId> required_nodes() const;
  void prepare(NodeId origin, const Propose& body);
  void persist_prepared();
  void maintain_commit();
  void try_commit();
  void commit_prepared();
  [[nodiscard]] std::function<void()> acknowledgement(const PreparedEntry& prepared,
                                                      const std::vector<NodeId>& required);
  void note_changed_parameters(const ClusterConfig& before);
  void withdraw_prepared(const std::string& error);
  void note_struck_off(NodeId node, const std::string& hash);
  void refresh_effective();
  void configuration_changed();
  void maintain_overrides();

  // ---- unconfirmed.cpp
  void maintain_unconfirmed();
  void take_back(const Unconfirmed& waits);
  void propose_alone(std::string command, std::vector<ConfigEdit> edits, Verdict verdict);

  // ---- lifetimes.cpp
  void maintain_lifetimes();
  void end_lifetime(const LocationConstraint& item);

  // ---- operations.cpp
  void refresh_plan();
  [[nodiscard]] PolicyInput policy_input() const;
  void maintain_orders();
  void give_order(const PlannedOp& op);
  void maintain_executor();
  void maintain_monitors();
  void maintain_watches(const std::vector<MonitorDue>& monitors);
  void maintain_expiry();
  void trace_operations();
  [[nodiscard]] std::optional<RunAgent> make_job(const ObjectId& resource, Action action, Duration interval,
                                                 Duration timeout) const;
  void apply_outcome(NodeId node, const OpResult& result);
  void note_stop_failed(const ObjectId& resource, bool failed);
  [[nodiscard]] static bool is_failed_stop(Action action, const OpOutcome& outcome);
  [[nodiscard]] std::string evidence_text() const;
  [[nodiscard]] bool is_overridden(const Primitive& primitive, Action action) const;
  [[nodiscard]] bool fresh_for_start() const;

  // ---- retries.cpp
  void count_quick_failure(NodeId node, const OpResult& result, const FailureEffect& effect);
  [[nodiscard]] bool is_soon_after_start(const ObjectId& resource) const;
  [[nodiscard]] bool start_is_delayed(const PlannedOp& op);
  void note_network_back(const ObjectId& resource);
  void maintain_retries();

  // ---- fencing_causes.cpp
  void load_causes_of_fencing(const StoreImage& stored);
  void note_causes_of_fencing(NodeId node);
  void maintain_causes_of_fencing();

  // ---- evidence.cpp
  [[nodiscard]] bool opens_solo(EvidenceKind kind) const;
  /// `client`: who is told when it is durable, or that it could not be stored; 0: nobody.
  void record_evidence(Evidence evidence, std::uint64_t client = 0);
  struct PendingEvidence;
  void store_evidence(PendingEvidence pending);
  void evidence_stored(const StoreSolo& solo, bool ok, const std::string& error);
  void insist_on_evidence();
  void withdraw_solo_record();
  [[nodiscard]] bool raise_epoch(const StoreSolo& solo);
  void open_solo_epoch(const StoreSolo& solo);
  void commit_alone();
  /// False: another boot is there by now, the evidence says nothing about it.
  bool adopt_evidence(const Evidence& evidence);
  void trace_evidence(const Evidence& evidence);
  void maintain_evidence();
  [[nodiscard]] std::string new_evidence_id(EvidenceKind kind);
  void load_ledger(const StoreImage& stored);
  void load_prepared(const StoreImage& stored);
  void resume_solo();

  // ---- fencing.cpp
  void maintain_fencing();
  [[nodiscard]] std::optional<FenceRequest> current_cause() const;
  [[nodiscard]] bool unmanaged_there(NodeId target) const;
  [[nodiscard]] bool silent_since(Instant at) const;
  [[nodiscard]] std::optional<FenceRequest> lost_cause(NodeId target, const NodeState& node) const;
  void fencer_notes();
  void note_fence_event(const FenceEvent& event);
  void fence_event(const FenceEvent& event);
  [[nodiscard]] const FenceDemand* demand_against(NodeId node) const;
  [[nodiscard]] std::optional<FenceRequest> demanded_cause(NodeId target) const;
  [[nodiscard]] bool may_fence_by_itself() const;
  void self_fence(const std::string& why);
  void insist_on_self_fence();

  // ---- unfencing.cpp
  void follow_own_ports();
  [[nodiscard]] bool peer_accepts_us(NodeId other) const;
  [[nodiscard]] Unfencer::Mode unfencing_mode(NodeId other);
  void maintain_unfencing(NodeId other);
  /// No resource may start on this node yet.
  [[nodiscard]] bool awaits_unfencing() const;

  // ---- turns.cpp
  [[nodiscard]] Duration fence_delay() const;
  [[nodiscard]] DelaySpread device_delays() const;
  [[nodiscard]] Duration turn_length() const;
  [[nodiscard]] Duration fallback_wait(const FenceRequest& request) const;
  [[nodiscard]] int own_turn(NodeId other) const;
  [[nodiscard]] std::optional<Duration> arbitrated_wait(NodeId other) const;
  [[nodiscard]] bool is_targeted() const;
  [[nodiscard]] NodeId favoured_now();
  void note_favoured();
  [[nodiscard]] bool is_agreed(NodeId favoured) const;
  void set_turn(FenceRequest& request) const;
  void note_loss(bool witnessed);
  void keep_to_turn(FenceRequest& request) const;

  // ---- devices.cpp
  void follow_devices();
  void maintain_device_monitors();
  void device_monitor_ended(std::uint64_t run, const RunEnded& ended);
  struct Device;
  void ask_for_list(const FenceDevice& config, Device& device);
  void list_ended(const FenceDevice& config, Device& device, const RunEnded& ended);
  void learn_agents();
  [[nodiscard]] bool awaits_metadata(const std::string& agent) const;
  void device_check_ended(const FenceDevice& config, Device& device, const RunEnded& ended);
  [[nodiscard]] std::optional<std::string> device_fault(const FenceDevice& config, const OpOutcome& monitor) const;
  void maintain_device_reports();
  void drop_devices();
  void maintain_device_ledger();
  [[nodiscard]] std::vector<DeviceHealth> device_health(Instant now) const;

  // ---- notices.cpp
  struct HostNotice;
  void follow_notices();
  [[nodiscard]] std::vector<DeviceStep> noticed_steps(const Node& target, const xvm::Notice& notice) const;
  void maintain_notice();
  void look_into(HostNotice notice);
  void ask_about_notice();
  [[nodiscard]] bool is_settled(const HostNotice& notice) const;
  bool notice_answered(std::uint64_t run, const RunEnded& ended);
  void notice_outlived(std::uint64_t tick);
  void drop_notice(const std::string& why);
  [[nodiscard]] std::optional<FenceRequest> notice_cause() const;

  // ---- overdue_peer.cpp
  [[nodiscard]] std::vector<DeviceStep> power_state_steps(const Node& target) const;
  void suspect_overdue_peer(NodeId target);

  // ---- common_host.cpp
  [[nodiscard]] std::optional<DeviceStep> sole_host_step(NodeId node) const;
  void maintain_host_proof(NodeId target);

  // ---- trials.cpp
  void ask_trial(std::uint64_t client, const TryDevice& request);
  void begin_trial(NodeId origin, std::uint64_t request, const FenceDevice& device);
  bool trial_ended(std::uint64_t run, const RunEnded& ended);
  void maintain_trials();
  void answer_trials();
  [[nodiscard]] std::set<NodeId> alive_nodes() const;
  [[nodiscard]] std::string trial_obstacle(NodeId node) const;

  // ---- trust.cpp
  void judge_transport();
  void block(NodeId sender, const std::string& why);
  struct Block {
    NodeId by;
    std::string text;
  };
  void part_from(NodeId other, Block block);
  [[nodiscard]] bool lifts_its_block(const StreamMessage& message) const;

  // ---- requests.cpp
  void ask_action(std::uint64_t client, const AdminRequest& request, const ClusterAction& action);
  void ask_edit(std::uint64_t client, const AdminRequest& request, const std::vector<ConfigEdit>& edits);
  void dry_run(std::uint64_t client, const std::vector<ConfigEdit>& edits);
  bool try_override(std::uint64_t client, const AdminRequest& request, const ClusterConfig& edited);
  void propose_for(std::uint64_t client, const AdminRequest& request);
  void apply_action(NodeId origin, const Propose& body, const ClusterAction& action);
  void clean_up(const CleanupResource& request);
  void answer(std::uint64_t client, AdminReply reply);
  void answer_error(std::uint64_t client, Error error);
  void answer_request(NodeId origin, std::uint64_t request, AdminReply reply);
  void maintain_clients();
  /// Of what is on its way nobody here can know whether a node that is gone has got it.
  void give_up_proposals();
  [[nodiscard]] std::vector<ObjectId> running_without(const ClusterConfig& after) const;
  [[nodiscard]] std::optional<Error> running_obstacle(const ClusterConfig& after) const;
  void store_overrides();

  // ---- emergency.cpp
  void confirm_fenced(std::uint64_t client, NodeId target);
  void stop_fencing(std::uint64_t client, AdminRequest request, NodeId target);
  [[nodiscard]] bool fencing_is_stopped(NodeId target) const;
  void resume_fencing();
  void give_up_branch(std::uint64_t client, const AdminRequest& request);
  /// This node waits for the other one's configuration; its own counts only if there is no other.
  [[nodiscard]] bool gave_up_branch() const;
  /// The own configuration counts again, after all.
  void keep_branch();

  // ---- leave.cpp
  void maintain_leave();
  void forget_leave();

  // ---- story.cpp: for the timeline, which no decision reads
  /// Returns its number.
  std::uint64_t tell(ClusterEvent event, EventFacts facts);
  /// What is ordered from now on follows from it, until the next such event.
  void tell_turn(ClusterEvent event, EventFacts facts);
  [[nodiscard]] Duration silence_of(NodeId lost) const;
  void tell_lost(NodeId node, bool machine, const std::string& why);
  void tell_joined(NodeId node);
  void tell_left(NodeId node);
  void tell_evidence(const Evidence& evidence);
  void tell_fencing(const FencerNote& note);
  void tell_order(const Order& order);
  void tell_outcome(NodeId node, const OpResult& result, const FailureEffect& effect);
  void tell_hint(const ResourceHint& hint);
  void tell_request(NodeId origin, const AdminRequest& request);

  // ---- identity and what is durable
  NodeIdentity identity_;
  Incarnation me_;  ///< boot empty until duet-execd said it
  ConfigChain chain_;
  std::string damaged_;  ///< why the own configuration does not count: a damaged store, or it was given up
  std::vector<AdminRequest> overrides_;
  std::map<ObjectId, BootId> stop_failed_;                ///< marks in our ledger, with the boot that failed
  std::multiset<ObjectId> marks_owed_;                    ///< one for each change of them that is not on the disk yet
  std::set<std::pair<ObjectId, NodeId>> caused_fencing_;  ///< marks in our ledger, or owed to it (S23)

  // ---- shared state and what is derived from it
  ClusterState state_;
  ClusterConfig effective_;   ///< committed plus overrides
  ClusterOptions options_;    ///< of `effective_`
  std::optional<Plan> plan_;  ///< made when somebody may act on it: by the coordinator, between two rounds of orders
  std::vector<FenceDemand> fence_demands_;  ///< the part of it that concerns both nodes
  bool plan_dirty_ = true;
  std::optional<NodeId> favoured_by_plan_;             ///< each tick asks for it; it holds as long as the plan does
  mutable std::optional<DelaySpread> spread_by_plan_;  ///< and so does delay_spread(), needed in each step with a cause
  bool plan_is_new_ = true;  ///< outdated in this round: what is watched here is derived anew, too

  // ---- moment
  Instant now_;
  WallTime wall_;
  Instant previous_step_;
  std::vector<Command> out_;
  std::optional<Instant> wakeup_;
  std::uint64_t generation_ = 1;
  bool stopped_ = false;
  std::optional<std::string> self_fencing_;  ///< why this machine must go down; nothing else is done any more
  Instant self_fence_due_;

  // ---- stream
  bool stream_open_ = false;
  bool solo_stream_ = false;            ///< messages are applied at once, the dead peer is still in corosync's view
  std::optional<Instant> talks_since_;  ///< the first message of that dead peer in solo
  std::optional<Instant> stays_since_;  ///< a fenced peer is in the view, for as long as we have been awake
  std::vector<StreamMessage> local_queue_;
  std::set<NodeId> view_members_;
  std::uint64_t ring_ = 0;
  Instant view_changed_;
  std::uint64_t sequence_ = 0;
  std::uint64_t settled_sequence_ = 0;  ///< own messages up to here have come back, or their epoch is over
  std::map<NodeId, Instant> heard_;
  Instant last_delivery_;  ///< of anybody; unlike heard_ it does not forget a pause
  Instant tick_due_;
  std::uint64_t tick_number_ = 0;
  std::optional<std::pair<std::uint64_t, Instant>> tick_out_;  ///< the oldest tick that has not come back, when sent
  Instant stalled_until_;  ///< end of the last time in which not even our own messages came back
  std::uint64_t rejected_ = 0;
  struct LastHeard {
    Incarnation incarnation;
    std::uint64_t sequence = 0;
  };
  /// Of each sender's last lives the newest message, applied or not; the life that spoke last is at the end.
  std::map<NodeId, std::vector<LastHeard>> last_heard_;
  bool must_prove_fresh_ = true;
  std::uint64_t proving_tick_ = 0;
  struct TickDigest {
    NodeId sender;
    std::uint64_t number = 0;
    std::uint64_t digest = 0;
    NodeId favoured;            ///< there
    bool other_has_it = false;  ///< it has named this tick
  };
  std::vector<TickDigest> digests_;  ///< of the newest ticks

  // ---- quorum
  bool quorate_ = false;
  bool waiting_for_all_ = false;
  std::set<NodeId> quorum_members_;
  std::uint64_t quorum_ring_ = 0;
  std::optional<Instant> quorate_since_;
  std::set<Incarnation> lost_said_;  ///< NodeLost is on its way
  bool quorum_is_behind_ = false;    ///< CPG told a loss that quorum has not told yet

  // ---- trust
  Transport transport_;
  std::vector<Finding> unsafe_;                            ///< why nothing is started
  std::map<NodeId, std::vector<Instant>> refused_lately_;  ///< messages that could not be understood
  std::map<NodeId, Block> blocked_;                        ///< until it leaves the view

  // ---- join
  bool awaiting_hellos_ = false;
  std::map<NodeId, StreamMessage> hellos_;
  std::vector<StreamMessage> early_hellos_;  ///< of this view, before duet-execd told our boot
  bool syncing_ = false;
  NodeId donor_;
  std::optional<std::string> fork_mark_;  ///< what the disk has of state_.fork, or is owed
  Bytes snapshot_bytes_;
  std::uint64_t snapshots_sent_ = 0;
  std::vector<StreamMessage> held_back_;
  bool report_in_flight_ = false;
  std::map<ObjectId, ReportedFailures>
      own_failures_;                     ///< of the state that a snapshot replaces, until they are reported
  std::set<Incarnation> join_recorded_;  ///< durable here and said, per member's incarnation
  std::set<Incarnation> join_persisting_;

  // ---- writes
  static constexpr Duration write_retry = std::chrono::seconds{1};
  std::uint64_t persist_token_ = 0;
  std::map<std::uint64_t, Continuation> continuations_;
  struct Owed {
    std::vector<StoreRecord> records;
    std::function<void()> then;
  };
  std::deque<Owed> owed_;
  bool owed_in_flight_ = false;
  std::optional<Instant> owed_retry_;  ///< the last try failed
  int chain_writes_owed_ = 0;          ///< committed entries, not yet on disk

  // ---- commits
  DiskTail tail_;
  std::string prepared_said_;            ///< hash that we told the stream
  std::size_t overrides_in_flight_ = 0;  ///< how many of them are proposed

  // ---- operations
  Executor executor_;
  struct Retries {
    std::map<ObjectId, Instant> started;                    ///< the last start on this node has ended
    std::map<std::pair<ObjectId, NodeId>, Instant> failed;  ///< the last failure that leads to a restart
    std::map<ObjectId, Instant> stable_at;                  ///< runs here after quick failures
    std::map<ObjectId, Instant> network_back;               ///< hints of duet-execd, and when they lapse
  };
  Retries retries_;
  std::uint32_t order_sequence_ = 0;
  std::set<std::pair<ObjectId, NodeId>> orders_in_flight_;
  std::map<ObjectId, WatchResource> watched_;
  std::map<std::pair<ObjectId, NodeId>, std::pair<std::int64_t, Instant>> expiry_;  ///< last failure (wall), due
  std::map<std::pair<ObjectId, Duration>, Instant> lifetimes_;         ///< of constraints, when each is over
  std::optional<std::pair<ConfigPosition, Instant>> unconfirmed_due_;  ///< the commit that waits, when it is taken back
  std::map<ObjectId, AgentRef> known_agents_;
  std::set<ObjectId> orphans_;  ///< may run here, and are configured no longer

  // ---- fencing
  Fencer fencer_;
  Unfencer unfencer_;
  Instant fence_asked_until_;  ///< an administrator's request to fence this node is valid until then
  /// Numbers of runs: (start counter of duetd, counter), so that no two lives of duetd in a boot use the same; runs of
  /// fence agents have this bit too.
  static constexpr std::uint64_t fence_run_bit = std::uint64_t{1} << 62;
  std::uint64_t fence_run_ = fence_run_bit;
  std::optional<bool> favoured_;   ///< by the last common state; none: the other one may go by another one
  bool joined_with_peer_ = false;  ///< in this life: the peer cannot commit alone without true evidence against us
  bool lost_seen_ = false;
  /// Of the peer's machine, until the two talk again.
  struct Loss {
    Instant told;           ///< turns count from here
    Instant in_time_until;  ///< a wait that begins later would reach into the next turn
    bool peer_seen_since = false;
  };
  std::optional<Loss> loss_;
  Instant targeted_until_;              ///< F_max after the plan has last wanted this node fenced
  bool fence_agent_at_large_ = false;   ///< duet-execd went amid a fencing: only the next one ends the agent
  std::optional<Instant> daemon_gone_;  ///< since then the peer's duetd could have come back, and has not
  struct AdminFence {
    NodeId target;
    FenceAction action{};
    BootId boot;
    Instant until;  ///< as long as the administrator waits: a word of today does not strike next month
  };
  std::optional<AdminFence> admin_fence_;
  struct Device {
    DeviceHealth health;
    Instant ended;
    Instant due;
    Duration again{0};  ///< pause after the last failure; 0: it has answered
    std::uint64_t run = 0;
    bool listing = false;                    ///< `run` asks for its machines, after a good check
    std::optional<std::set<NodeId>> listed;  ///< nodes whose plugs were in a list of it
    std::uint64_t fingerprint = 0;           ///< of the configuration that `health` is about
    bool told = false;                       ///< `health` is in the stream, or on its way
  };
  std::map<ObjectId, Device> devices_;
  std::map<std::pair<ObjectId, NodeId>, Instant> device_checked_;  ///< as told, on our clock
  std::set<ObjectId> verified_here_;                               ///< in our ledger
  std::map<std::uint64_t, std::string> metadata_runs_;
  std::set<std::string> asked_agents_;
  std::map<std::string, Instant> metadata_retry_;  ///< the last call failed: not asked again before this
  std::optional<FenceEvent> fenced_event_;         ///< of a success whose evidence is being written
  std::optional<Evidence> doubted_;                ///< of an earlier boot of this node; who lives must hear of it (S6)

  // ---- notices
  struct HostNotice {
    NodeId target;
    BootId boot;  ///< of the target when it came: the one that is said to have ended
    std::string text;
    Instant came;                   ///< or, once all are off, when the last one said so
    std::vector<DeviceStep> steps;  ///< supplies that are to be asked yet; none: all are off, which is a cause
    std::uint64_t run = 0;          ///< the question that is open
    std::uint64_t tick = 0;         ///< own tick that was sent since
    bool tick_came = false;         ///< one has come back before that
    bool acted_on = false;          ///< a fencing has begun since all were off
    bool by_silence = false;        ///< no host has said so: its heartbeat is overdue since `came`
  };
  std::optional<HostNotice> notice_;       ///< that is looked into, or a cause
  std::optional<HostNotice> next_notice_;  ///< the newest that came meanwhile
  Instant notice_rest_;                    ///< none is looked into before this
  std::vector<Attributes> followed_;       ///< as the driver was told
  QueryBudget power_queries_;
  std::optional<HostProof> host_proof_;  ///< while the fencer waits for its turn

  // ---- trials
  struct Trial {
    DeviceTrial machine;
    NodeId origin;
    std::uint64_t request = 0;  ///< of origin
    std::uint64_t run = 0;      ///< 0: no agent runs
    Instant began;
    Duration limit{0};
  };
  std::vector<Trial> trials_;  ///< that go on here
  struct AskedTrial {
    std::uint64_t client = 0;
    Instant began;
    Duration limit{0};
    std::uint32_t epoch = 0;  ///< of the stream; when it ends, request or report may be lost
    std::set<NodeId> awaited;
    std::map<NodeId, TrialFinding> findings;
  };
  std::map<std::uint64_t, AskedTrial> asked_trials_;  ///< of our administrators, by request number
  std::map<NodeId, std::uint16_t> stream_minors_;     ///< as their last hello said
  std::string machine_uuid_;
  bool fencing_seen_ = false;

  // ---- evidence
  std::uint64_t evidence_serial_ = 0;
  bool has_stored_evidence_ = false;  ///< in this boot, or tried to: the next duetd may find it, whatever is known now
  struct PendingEvidence {
    Evidence evidence;
    Instant asked;         ///< of the disk
    bool adopted = false;  ///< relied on before the disk answered
    bool stale = false;    ///< the node is back in the view: its hello decides
    std::uint64_t client = 0;
  };
  std::optional<PendingEvidence> evidence_pending_;
  std::optional<Instant> evidence_retry_;   ///< the disk refused: not asked again before this
  StoreSolo stored_solo_;                   ///< as found at start
  std::string leave_recording_;             ///< id of the evidence of a clean leave that is being written
  std::optional<Evidence> leave_evidence_;  ///< of a clean leave, durable, said, not yet applied

  // ---- clients
  /// A change that one disk has refused.
  struct Withdrawn {
    std::string hash;
    Error error;
    std::set<NodeId> holders;  ///< whose disks may still have it
  };
  struct Client {
    std::uint64_t client = 0;
    AdminRequest request;
    Instant deadline;
    bool in_flight = false;
    bool accepted = false;         ///< applied: prepared, or waiting for an outcome; not proposed again
    std::optional<NodeId> fences;  ///< waits for the outcome of this fencing
    std::size_t overrides = 0;     ///< client 0: how many overrides it carries
    std::optional<Withdrawn> withdrawn;
  };
  std::map<std::uint64_t, Client> clients_;  ///< by request number
  std::uint64_t request_number_ = 0;

  // ---- leaving
  bool stop_wanted_ = false;
  Instant stop_since_;
  Instant stop_deadline_;
  bool leave_sent_ = false;
  bool clean_leave_sent_ = false;
  bool left_first_ = false;  ///< the own clean leave is in the stream: the other node records it, this one none

  // ---- story: numbers of events that others follow from; 0: none
  AlertProblems alert_problems_;
  Timeline timeline_;
  struct NodeStory {
    std::uint64_t lost = 0;  ///< or wished to leave
    std::uint64_t fencing = 0;
  };
  struct Story {
    std::uint64_t turn = 0;  ///< the last one that changed what should run where
    std::map<NodeId, NodeStory> nodes;
    std::map<std::pair<ObjectId, NodeId>, std::uint64_t> orders;  ///< that go on
    std::map<ObjectId, std::pair<std::uint64_t, Instant>> hints;  ///< of the last minute
  };
  Story story_;
};

}  // namespace duet
