// SPDX-License-Identifier: Apache-2.0
// Fencer: brings one target down, from cause to verified off, and tries again for ever until it is certain.
//
//   idle -> [asking state <-> waiting] -> off -> verify -> (next device of the level) -> success -> switching on
//                                          \-> failed level -> next level -> back-off -> off ...
//
// After a failure, each `off` waits for a slot of this node.
// A result counts only for the boot that it aimed at, and only if nothing was heard of that boot after the dispatch
// (protocol.md 7). Local; pure.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/fencing/device.hpp"
#include "core/message/ipc.hpp"
#include "core/model/state.hpp"

namespace duet {

/// The slots that belong to this node after it has missed its first one, or has failed in it (race.hpp).
struct LateSlots {
  std::optional<Instant> origin = {};  ///< the loss; if empty, when the cause arose
  Duration first{0};                   ///< after the origin
  Duration round{0};                   ///< 0: there are no slots
  bool favoured = false;
  Duration own{0};       ///< after the origin: the power-off of its first slot
  Duration retry{0};     ///< likewise, of the first slot that belongs to its id
  Duration open_for{0};  ///< a power-off that begins later in a slot may last into the next
};

/// Why, whom and how. Two requests are the same attempt if target and boot are equal.
struct FenceRequest {
  NodeId target;
  std::string target_name;
  BootId boot;
  CauseKind cause{};
  std::string why;
  FenceAction action = FenceAction::reboot;
  bool delayed = false;  ///< not the first: ask the power state, wait, then check the cause again
  Duration wait{0};      ///< if delayed and the target runs
  std::string wait_why = "the other node is the preferred survivor";
  Duration fallback_wait{0};                     ///< if delayed: a further wait when the first level has failed
  std::optional<Duration> arbitrated_wait = {};  ///< replaces `wait` at Fencer::rely_on_host()
  LateSlots late_slots = {};

  /// Somebody has asked for it, or the target is off already: there is no race that a delay could decide.
  [[nodiscard]] bool is_urgent() const { return cause == CauseKind::administrator || cause == CauseKind::notice; }
};

struct FencerNote {
  enum class Kind { cause, delay, dispatch, device_result, done, failed, cancelled, switched_on } kind{};
  FenceRequest request;
  std::string request_id;
  std::string device;
  std::string step;  ///< off, status, on
  std::string text;
  bool ok = false;
  std::uint32_t attempt = 0;
  Duration delay{0};        ///< from the cause to the dispatch at the latest
  std::size_t asked{0};     ///< so many devices are asked for the power state first
  Duration took{0};         ///< device_result, switched_on: the agent; done: since the cause arose
  bool verified = false;    ///< done: every device has confirmed it when asked; otherwise an agent was believed
  bool trusts_off = false;  ///< "off" from all that are asked ends the wait, for fence_xvm if duet-virtd says it
  Duration slot_wait{0};    ///< delay: from now until this node's next slot, after a failure
  Duration off_time{0};     ///< device_result of a power-off: see off_time()
};

/// Each of these supplies has said "off", so that boot should be over.
struct OffAnswer {
  BootId boot;
  std::vector<DeviceStep> steps;
};

class Fencer {
 public:
  /// What the agents offer, from their meta-data; an agent that is not listed is taken to offer everything.
  void know_agent(const std::string& agent, FenceAgent metadata);
  [[nodiscard]] const FenceAgents& agents() const { return agents_; }
  [[nodiscard]] bool offers(const std::string& agent, const std::string& action) const;

  /// How long the device's last health check took. A status query that takes much longer shows that it is dead.
  void know_answer_time(const ObjectId& device, Duration took) { answer_times_[device] = took; }

  /// These devices have said "off" of a machine that was running.
  void distrust(std::set<ObjectId> devices) { refuted_ = std::move(devices); }
  /// Whether "off" from this device shows, without a power-off, that the machine has no power.
  [[nodiscard]] bool trusts_off(const DeviceStep& step, bool from_duet_virtd) const;
  [[nodiscard]] std::optional<OffAnswer> take_off_answer() { return std::exchange(off_answer_, std::nullopt); }

  /// The devices as they are configured now. Asked for only between two calls of an agent: one that runs goes on.
  using Levels = std::function<std::vector<DeviceLevel>()>;
  /// Level-triggered: the cause that holds now, or nullopt. Call before each advance(). A request that is gone is
  /// cancelled; a running agent is killed and its result not used.
  void want(const std::optional<FenceRequest>& request, const Levels& levels, Instant now);
  /// A message of the target's boot was delivered (E3 condition 1).
  void heard_from_target();
  /// The target said hello with a newer boot: nothing more is done to it, not even switching on. It runs; but of
  /// several supplies it may run by one, and the others are not left off.
  void newer_boot_appeared();
  /// By other evidence than this request's. If it was to stay off, the supplies that are off stay so.
  void target_is_down();
  /// The executor was lost: agents that ran are lost too and count as failed.
  void executor_lost(Instant now);

  /// `run` is one of ours: true. `outcome` of the agent.
  bool ended(std::uint64_t run, const OpOutcome& outcome, Instant now, bool from_duet_virtd = false);
  /// Numbers for agent runs are drawn from `next_run`.
  [[nodiscard]] std::vector<ExecRequest> advance(Instant now, std::uint64_t& next_run);
  [[nodiscard]] std::optional<Instant> next_wakeup() const;
  [[nodiscard]] std::vector<FencerNote> take_notes();
  /// The request whose verified off has just been reached; once.
  [[nodiscard]] std::optional<FenceRequest> take_success();
  [[nodiscard]] std::optional<FencingProgress> progress(Instant now) const;
  /// The request for which power has been switched already, or tried to be. The victim may leave the cluster in an
  /// orderly way because of it (libvirt ends a container by SIGTERM first): that takes no cause away.
  [[nodiscard]] std::optional<FenceRequest> begun() const { return attempts_ > 0 ? request_ : std::nullopt; }
  /// The last try has failed, and the next one has not begun.
  [[nodiscard]] bool backs_off() const {
    return phase_ == Phase::backing_off || (turn_ == Turn::awaited && level_ == 0);
  }
  /// It waits for its turn, and would wait less if one host were known to arbitrate between the nodes.
  [[nodiscard]] bool could_rely_on_host() const;
  /// `target_cut_off`: that host sees that no request can come from the target, so there is none to wait for.
  void rely_on_host(bool target_cut_off = false);
  /// Retries now instead of after the back-off (a device was repaired, the administrator asks).
  void retry_now(Instant now);

 private:
  enum class Phase { idle, asking_state, waiting, ready, off, held, verify, backing_off };
  enum class Turn : std::uint8_t { free, to_be_checked, awaited };
  static constexpr const char* slot_wait_text = "waiting for this node's next fencing slot";
  struct Call {
    std::uint64_t run = 0;
    Instant dispatched;
  };
  struct HostHold {
    Instant first;  ///< of the answers that have said so
    Instant last;
    bool waited_for_slot = false;
  };
  struct SwitchOn {
    FenceRequest request;
    std::vector<DeviceStep> steps;
    std::uint64_t run = 0;
    std::uint32_t tries = 0;
    Instant due;
    bool several = false;  ///< supplies: the machine may run by one of them already
  };

  void start(const FenceRequest& request, Instant now);
  void cancel(const std::string& why);
  void dispatch(const DeviceStep& step, const std::string& action, Duration timeout, Instant now,
                std::uint64_t& next_run, std::vector<ExecRequest>& out);
  void dispatch_off(Instant now, std::uint64_t& next_run, std::vector<ExecRequest>& out);
  void off_ended(const OpOutcome& outcome, Instant now);
  // fencer_hold.cpp: a host that holds the power-off
  void ask_to_report_hold(RunFenceAgent& call) const;
  [[nodiscard]] bool stays_held(const OpOutcome& outcome, Instant now);
  [[nodiscard]] FencingProgress hold_progress() const;
  // fencer_slots.cpp: what follows a failure
  [[nodiscard]] bool races() const;
  [[nodiscard]] Duration backoff() const;
  void keep_to_slot(Instant now);
  // fencer_silence.cpp: a device that has died
  [[nodiscard]] Duration answer_limit(const ObjectId& device) const;
  [[nodiscard]] bool may_give_way(const DeviceStep& step) const;
  void count_silence(const OpOutcome& outcome);
  /// For a power-off that is dispatched now. Returns its timeout.
  [[nodiscard]] Duration watch_for_silence(const DeviceStep& step, Duration timeout, Instant now);
  void advance_probe(Instant now, std::uint64_t& next_run, std::vector<ExecRequest>& out);
  void probe_ended(const OpOutcome& outcome, Instant now);
  void end_probe();

  void verify_step(Instant now);
  void verify_ended(const OpOutcome& outcome, Instant now);
  void state_ended(const OpOutcome& outcome, Instant now, bool from_duet_virtd);
  void step_is_off(Instant now);
  void level_failed(const std::string& why, Instant now);
  void succeed(Instant now);
  void forget_supply(const DeviceStep& supply);
  void doubt_switch_on(Instant now);
  void stop_switching_on(Instant now, std::vector<ExecRequest>& out);
  void advance_switch_on(Instant now, std::uint64_t& next_run, std::vector<ExecRequest>& out);
  void switch_on_ended(const OpOutcome& outcome, Instant now);
  [[nodiscard]] bool resets(const DeviceStep& step) const;
  [[nodiscard]] bool restores_power(const DeviceStep& step) const;
  [[nodiscard]] std::string success_text() const;
  [[nodiscard]] bool may_ask(Instant now) const;
  [[nodiscard]] const DeviceStep* step() const;
  [[nodiscard]] Duration delay() const;
  void note(FencerNote::Kind kind, const std::string& step, const std::string& text, bool ok,
            Duration took = Duration{0});

  FenceAgents agents_;
  std::set<ObjectId> refuted_;
  std::optional<OffAnswer> off_answer_;
  std::vector<DeviceLevel> levels_;
  std::optional<FenceRequest> request_;
  Phase phase_ = Phase::idle;
  std::size_t level_ = 0;
  std::size_t step_ = 0;
  std::uint32_t attempts_ = 0;
  std::uint64_t serial_ = 0;
  Duration backoff_{0};
  Instant due_;                        ///< end of waiting or backing off
  Instant raised_;                     ///< when the cause arose
  std::optional<Instant> ask_again_;   ///< while waiting: when the power state is asked once more
  bool state_known_ = false;           ///< the device has answered the first question for the power state
  std::optional<Call> call_;           ///< the agent that runs for the request
  bool heard_since_dispatch_ = false;  ///< a message of the target's boot came after the first off of this level
  bool asks_again_ = false;            ///< all of the level have said off: do they still, all at the same moment?
  bool unverified_ = false;            ///< a device of this level was believed without a question
  bool reset_sent_ = false;            ///< the last order was the agent's own reboot
  Instant on_doubted_until_;           ///< an `on` was killed: so long its device may still carry it out
  std::vector<DeviceStep> supplies_;   ///< switched off, or tried to: a machine with several may go on with the others
  std::optional<HostHold> hold_;
  Turn turn_ = Turn::free;  ///< whether the next level that is begun has to keep to a slot
  std::map<ObjectId, Duration> answer_times_;
  std::map<ObjectId, Duration> silences_;  ///< for how long the queries of this wait have gone unanswered
  std::optional<Instant> probe_due_;       ///< of the status query beside a power-off
  std::uint64_t probe_run_ = 0;
  std::string last_error_;
  std::optional<FenceRequest> success_;
  std::optional<SwitchOn> switch_on_;
  std::vector<std::uint64_t> to_cancel_;
  std::vector<FencerNote> notes_;
};

}  // namespace duet
