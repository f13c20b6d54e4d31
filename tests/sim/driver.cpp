// SPDX-License-Identifier: Apache-2.0
// The simulated duetd: connections, events in, commands out.
#include "tests/sim/driver.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/codec/exec_codec.hpp"
#include "core/codec/handover_codec.hpp"
#include "core/codec/ledger_codec.hpp"
#include "core/codec/stream_codec.hpp"
#include "tests/plancheck/check_plan.hpp"
#include "tests/sim/account.hpp"
#include "tests/sim/fitness.hpp"
#include "tests/sim/unreadable.hpp"
#include "tests/sim/versions.hpp"
#include "tests/sim/world.hpp"

namespace duet::sim {

namespace {

constexpr std::uint32_t busy_limit = 5000;       // steps at one instant: the core asks for wake-ups without end
constexpr std::uint64_t use_traced_every = 256;  // steps: once a minute at rest, many times a second in a loop
constexpr Duration wake_late_max = 20ms;         // a real timer fires when the machine gets to it, never early
constexpr Duration wake_late_busy = 150ms;       // F50: with a high weight, but not alone

/// Everything that leaves the process goes through its codec: what is not encoded, or what the receiver would refuse,
/// is noticed here.
template <class Value>
Value accepted(Result<Value> decoded) {
  if (!decoded) invariant_failed((decoded.error().what + ": " + decoded.error().why).c_str(), __FILE__, __LINE__);
  return std::move(*decoded);
}
StreamMessage through_codec(const StreamMessage& message) {
  return accepted(decode_stream(encode(message)));
}
StoreRecord through_codec(const StoreRecord& record) {
  return accepted(decode_record(static_cast<std::uint16_t>(record.index() + 1), encode(record)));
}
ExecRequest through_codec(const ExecRequest& request) {
  return accepted(decode_exec_request(encode(request)));
}
ExecReply through_codec(const ExecReply& reply) {
  return accepted(decode_exec_reply(encode(reply)));
}

NodeIdentity identity_of(NodeId id, std::uint16_t minor, const Naming& naming) {
  const std::vector<Node> nodes{{NodeId{1}, naming.nodes[0], {}}, {NodeId{2}, naming.nodes[1], {}}};
  return NodeIdentity{id,    naming.nodes.at(id.get() - 1), naming.cluster, nodes, naming.version,
                      minor, simulated_features()};
}

}  // namespace

Driver::Driver(SimNode& node, std::uint32_t pid) : node_{node}, pid_{pid} {}

/// What this process does later, if it still lives.
template <class Work>
void Driver::in_process(Duration delay, Work work) {
  node_.in_boot(delay, [self = weak_from_this(), work = std::move(work)]() mutable {
    const auto alive = self.lock();
    if (alive == nullptr || alive->dead_) return;
    if (alive->stalled_) {
      alive->waiting_.emplace_back(std::move(work));
    } else {
      work();
    }
  });
}

void Driver::start() {
  TraceEvent begins{TraceKind::proc_start, 0, {}, 0, {{"process", "duetd"}}};
  if (node_.minor < oldest_minor) begins.text["version"] = "below-floor";
  if (node_.world().corosync.is_of_next_version(node_.index())) begins.text["version"] = "next";
  emit(std::move(begins));
  const StoreImage& image = node_.disk.image();
  emit(store_trace_.loaded(image));
  core_ = std::make_unique<NodeCore>(identity_of(node_.id(), node_.minor, node_.world().naming), image,
                                     node_.event_file | std::views::values | std::ranges::to<std::vector>());
  handover_ = decode_handover(node_.handover);
  if (handover_) core_->inherit(*handover_);
  if (!handover_) node_.handover.clear();
  core_->watch_plans([this](const PolicyInput& input, const ::duet::Plan& plan) { judge(input, plan); });
  in_process(node_.rng.between(1ms, 30ms), [this] { connect_corosync(); });
  in_process(node_.rng.between(1ms, 30ms), [this] { connect_exec(); });
  if (node_.world().plan.option("fitness") != 0) in_process(50ms, [this] { watch_fitness({}); });
  arm_timer();
}

/// duet-execd repeats its report as a sign of life; the disks are reported when they change.
void Driver::watch_fitness(const Fitness& known) {
  node_.exec()->report(fitness_of_executor(node_));
  const Fitness disks = fitness_of_disks(node_);
  in_process(1s, [this, disks] { watch_fitness(disks); });
  if (disks != known) feed(DisksChecked{disks});
}

void Driver::die() {
  dead_ = true;
  outgoing_.clear();
}

void Driver::ask(std::uint64_t client, const AdminRequest& request) {
  in_process(node_.rng.between(20us, 500us), [this, client, request] { feed(AdminAsked{client, request}); });
}

void Driver::stall(bool stalled) {
  stalled_ = stalled;
  while (!stalled_ && !dead_ && !waiting_.empty()) {
    const Scheduler::Task task = std::move(waiting_.front());
    waiting_.pop_front();
    task();
  }
}

void Driver::want_stop() {
  in_process(Duration{0}, [this] { feed(StopWanted{}); });
}

void Driver::notice(const xvm::Notice& notice) {
  in_process(Duration{20us}, [this, notice] {
    if (follows_notices_) feed(HostNoticed{notice});
  });
}

void Driver::crash_after(std::uint32_t commands, bool with_node) {
  crash_countdown_ = commands;
  crash_with_node_ = with_node;
}

// ---- connections ----------------------------------------------------------------------------------------------------

void Driver::connect_corosync() {
  if (attached_) return;
  if (!node_.world().corosync.running(node_.index())) {
    return in_process(node_.rng.between(50ms, 200ms), [this] { connect_corosync(); });
  }
  attached_ = true;
  const Plan& plan = node_.world().plan;
  cpg_event(StreamOpened{{.gives_up_after = plan.ms("token_ms") + plan.ms("consensus_ms"),
                          .vote_wait = plan.option("vote_ms") != 0 ? 30s : 0s}},
            Duration{0});
  attached_ = node_.world().corosync.attach(node_.index(), *this);
  if (!attached_) in_process(node_.rng.between(50ms, 200ms), [this] { connect_corosync(); });
}

void Driver::connect_exec() {
  SimExec* exec = node_.exec();
  std::optional<ExecWelcome> welcome = exec->connect(*this, pid_);
  if (!welcome) return in_process(node_.rng.between(20ms, 200ms), [this] { connect_exec(); });
  start_ = welcome->duetd_start;
  const std::uint64_t generation = ++exec_generation_;
  last_exec_ = node_.world().scheduler.now() + 500us;
  in_process(500us, [this, generation, hello = through_codec(ExecReply{std::move(*welcome)})] {
    if (generation == exec_generation_) feed(ExecConnected{std::get<ExecWelcome>(hello)});
  });
}

void Driver::cpg_event(Event event, Duration delay) {
  last_cpg_ = std::max(last_cpg_ + 1us, node_.world().scheduler.now() + delay);
  in_process(last_cpg_ - node_.world().scheduler.now(),
             [this, generation = cpg_generation_, event = std::make_shared<const Event>(std::move(event))] {
               if (generation == cpg_generation_) feed(*event);
             });
}

void Driver::quorum_event(QuorumChanged event, Duration delay) {
  last_quorum_ = std::max(last_quorum_ + 1us, node_.world().scheduler.now() + delay);
  in_process(last_quorum_ - node_.world().scheduler.now(),
             [this, generation = cpg_generation_, event = std::move(event)] {
               if (generation == cpg_generation_) feed(event);
             });
}

void Driver::cpg_lost() {
  if (!attached_) return;
  attached_ = false;
  ++cpg_generation_;
  outgoing_.clear();
  in_process(node_.rng.between(10us, 10ms), [this] {
    feed(StreamClosed{});
    in_process(node_.rng.between(20ms, 300ms), [this] { connect_corosync(); });
  });
}

void Driver::exec_reply(const ExecReply& reply, Duration delay) {
  last_exec_ = std::max(last_exec_ + 1us, node_.world().scheduler.now() + delay);
  in_process(last_exec_ - node_.world().scheduler.now(),
             [this, generation = exec_generation_, reply = through_codec(reply)] {
               if (generation == exec_generation_) feed(ExecReplied{reply});
             });
}

void Driver::exec_lost() {
  ++exec_generation_;
  in_process(node_.rng.between(10us, 5ms), [this] {
    feed(ExecLost{});
    in_process(node_.rng.between(20ms, 200ms), [this] { connect_exec(); });
  });
}

// ---- events in ------------------------------------------------------------------------------------------------------

void Driver::feed(const Event& event) {
  if (dead_) return;
  ++steps_;
  if (auto input = input_event(event)) emit(std::move(*input));
  const auto* refused = std::get_if<MessageRefused>(&event);
  const std::uint64_t before = refused == nullptr ? 0 : core_->state_digest();
  const WallTime wall = node_.world().wall(node_.index());
  std::vector<Command> commands = core_->step(node_.clock(), wall, event);
  core_->check();
  store_handover();
  store_events();
  check_known_to(node_.minor, *core_);
  readers_.after_step(*core_, node_.clock(), wall);
  if (auto& fingerprint = node_.world().recorder.fingerprint()) {
    fingerprint->add_step(*core_, commands, node_.clock(), wall, fingerprinted_);
  }
  if (refused != nullptr) trace_refusal(*refused, before);
  for (Command& command : commands) {
    perform(command);
    if (dead_) return;
    if (crash_countdown_ != 0 && --crash_countdown_ == 0) {
      trace_fault("delayed-effect");
      if (crash_with_node_) return node_.power_off("power lost between two commands");
      return node_.kill_duetd(node_.rng.between(200ms, 2s));
    }
  }
  if (auto digest = digest_event(event, *core_)) emit(std::move(*digest));
  if (steps_ % use_traced_every == 0) trace_use(false);
  arm_timer();
}

void Driver::store_events() {
  auto& file = node_.event_file;
  for (ClusterEvent& event : core_->events(file.empty() ? 0 : file.back().second.number)) {
    if (event.facts->outage && event.facts->outage->author == node_.id())
      trace_outage(node_.world(), node_.id(), *event.facts->outage);
    file.emplace_back(node_.world().scheduler.now(), std::move(event));
  }
}

/// The releases below the floor keep no handover.
void Driver::store_handover() {
  if (const auto leaver = core_->farewell()) {
    node_.handover = encode_farewell(*leaver);
    return;
  }
  auto next = node_.minor >= oldest_minor ? core_->handover() : std::nullopt;
  if (next == handover_) return;
  handover_ = std::move(next);
  node_.handover = handover_ ? encode(*handover_) : Bytes{};
  DUET_INVARIANT(decode_handover(node_.handover) == handover_);
}

void Driver::arm_timer() {
  const std::optional<Instant> wakeup = core_->next_wakeup();
  if (!wakeup) {
    ++timer_generation_;
    timer_at_ = Duration{-1};
    return;
  }
  const Duration now = node_.world().scheduler.now();
  const Duration at = std::max(now, node_.world_time(*wakeup));
  if (at == timer_at_ && at > now) return;  // armed already
  busy_ = at > now ? 0 : busy_ + 1;
  DUET_INVARIANT(busy_ < busy_limit);
  timer_at_ = at;
  const Duration late = node_.lateness.between(0ms, now < node_.busy_until ? wake_late_busy : wake_late_max);
  in_process(at - now + late, [this, generation = ++timer_generation_] {
    if (generation != timer_generation_) return;
    timer_at_ = Duration{-1};
    feed(TimePassed{});
  });
}

// ---- commands out ---------------------------------------------------------------------------------------------------

void Driver::perform(Command& command) {
  std::visit([this](auto& one) { this->perform_one(one); }, command);
}

void Driver::perform_one(const Multicast& command) {
  if (!attached_) return;
  if (auto sent = message_event(TraceKind::msg_send, command.message)) emit(std::move(*sent));
  if (std::holds_alternative<Hello>(command.message.body)) static_cast<void>(of_other_version(command.message));  // S17
  outgoing_.push_back(std::make_shared<const StreamMessage>(through_codec(command.message)));
  flush();
}

void Driver::perform_one(const DiscardUnsent&) {
  outgoing_.clear();
}

void Driver::flush() {
  while (!outgoing_.empty() && attached_) {
    if (!node_.world().corosync.send(node_.index(), outgoing_.front())) break;
    outgoing_.pop_front();
  }
  if (outgoing_.empty() || flush_planned_) return;
  flush_planned_ = true;
  in_process(2ms, [this] {
    flush_planned_ = false;
    flush();
  });
}

/// A worker thread writes one transaction after the other.
void Driver::perform_one(const Persist& command) {
  const Duration now = node_.world().scheduler.now();
  Duration takes = node_.rng.between(100us, node_.world().plan.ms("disk_ms"));
  if (now < node_.disk_slow_until) takes = node_.rng.between(300ms, 5s);
  last_durable_ = std::max(last_durable_, now) + takes;
  if (std::exchange(lose_power_in_write_, false) && !fatal_write_) fatal_write_ = command.token;
  in_process(last_durable_ - now, [this, command] {
    const bool power_fails = fatal_write_ == command.token;
    // F46: the transaction is there as a whole or not at all, and nobody has heard which.
    if (!power_fails || node_.rng.chance(1, 2)) make_durable(command);
    if (!power_fails) return;
    trace_fault("delayed-effect");
    node_.power_off("power lost during a write");
  });
}

void Driver::make_durable(const Persist& command) {
  const auto is_entry = [](const StoreRecord& record) { return std::holds_alternative<StoreEntry>(record); };
  const bool full = node_.world().scheduler.now() < node_.disk_full_until &&
                    std::any_of(command.records.begin(), command.records.end(), is_entry);
  const bool broken = node_.world().scheduler.now() < node_.disk_broken_until;
  if (broken) emit(TraceEvent{TraceKind::commit_durable, 0, {}, 0, {{"step", "failed"}}});
  if (!full && !broken) {
    for (const StoreRecord& record : command.records) {
      node_.disk.apply(through_codec(record));
      if (auto event = store_trace_.durable(record)) emit(std::move(*event));
      if (std::holds_alternative<StoreCommitted>(record)) trace_config();
    }
  }
  const std::string error = broken ? "disk I/O error" : full ? "database or disk is full" : "";
  in_process(node_.rng.between(10us, 400us), [this, token = command.token, error] {
    feed(Persisted{token, error.empty(), error});
  });
}

void Driver::perform_one(const Execute& command) {
  const Duration now = node_.world().scheduler.now();
  // Orders without effect on a simulated machine draw no delay. Each draw shifts the races that the stories have
  // caught.
  const bool is_inert =
      std::holds_alternative<ExamineReadiness>(command.request) || std::holds_alternative<GateUnits>(command.request);
  Duration arrives = now + (is_inert ? Duration{10us} : node_.rng.between(10us, 100us));
  // The socket keeps the order, so a cancellation cannot overtake its run.
  if (std::holds_alternative<CancelRun>(command.request)) arrives = std::max(arrives, last_fence_run_ + 1us);
  if (std::holds_alternative<RunFenceAgent>(command.request)) last_fence_run_ = std::max(last_fence_run_, arrives);
  in_process(arrives - now, [this, generation = exec_generation_, request = through_codec(command.request)] {
    if (generation == exec_generation_ && node_.exec() != nullptr) node_.exec()->request(request);
  });
}

void Driver::perform_one(const CancelWaitForAll&) {
  DUET_INVARIANT(node_.world().plan.option("lone_start") != 0);
  trace_fault("lone-start");
  in_process(node_.rng.between(1ms, 30ms), [this] { node_.world().corosync.cancel_wait_for_all(node_.index()); });
}

/// A cut need not stop the question, because the two duet-admind may have a path that corosync lacks.
void Driver::perform_one(const AskForFarewell& command) {
  const Plan& plan = node_.world().plan;
  const auto answer = [this, self = weak_from_this(), question = command.question](const Bytes& record, Duration way) {
    FarewellAnswered answered{question, fail(Errc::not_found, "no farewell")};
    if (const auto leaver = decode_farewell(record)) answered.farewell = *leaver;
    if (!self.expired()) in_process(way, [this, answered] { feed(answered); });
  };
  SimNode& peer = node_.world().node(1 - node_.index());
  if (node_.misses_peers_admind()) {
    const FarewellAnswered in_vain{command.question, fail(Errc::timeout, "no answer")};
    return in_process(5s, [this, in_vain] { feed(in_vain); });
  }
  if (plan.option("admind_ms") == 0 || !peer.booted()) return answer({}, 1ms);
  Rng& rng = node_.admin_channel;
  const bool is_lossy = plan.option("admind_lossy") != 0;
  if (is_lossy && rng.chance(1, 4)) return;
  const Duration there = is_lossy ? rng.between(1ms, 2s) : 1ms;
  const Duration back = plan.ms("admind_ms") + (is_lossy ? rng.between(0s, 5s) : 0s);
  peer.in_boot(there, [&peer, answer, back] { answer(peer.handover, back); });
}

void Driver::perform_one(const FollowNotices& command) {
  follows_notices_ = !command.devices.empty();
}

void Driver::perform_one(const Answer& command) {
  node_.world().admin.answered(node_.index(), command.client, command.reply);
}

void Driver::perform_one(const LogLine& command) {
  ReaderCheck::judge(command);
  if (node_.world().recorder.tells_story()) {
    node_.world().recorder.log(node_.world().scheduler.now(), node_.id().get(), command.text);
  }
}

void Driver::perform_one(Trace& command) {
  if (command.event.get("rule") == "plug_check") {
    node_.world().fence.expect_plug_check(node_.index(), std::stoull(std::string{command.event.get("run")}));
  }
  emit(std::move(command.event));
}

void Driver::perform_one(const Stopped& command) {
  const bool asked = node_.stopping();
  node_.duetd_ended(true, command.reason.empty() ? "stopped" : "stop given up: " + command.reason);
  if (!asked) node_.start_duetd_later();  // by its unit: it did not end because somebody wanted it to
}

// ---- trace ----------------------------------------------------------------------------------------------------------

void Driver::emit(TraceEvent event) {
  if (event.start == 0) event.start = start_;
  node_.emit(std::move(event));
}

void Driver::trace_fault(const std::string& kind) {
  emit({TraceKind::fault, 0, {}, 0, {{"fault", kind}}});
}

/// S15. Alone by evidence a node applies its own messages in the same step: that is no effect of this one.
void Driver::trace_refusal(const MessageRefused& refused, std::uint64_t before) {
  const bool same = core_->state_digest() == before || core_->state().solo;
  emit(TraceEvent{TraceKind::msg_reject,
                  0,
                  {},
                  0,
                  {{"from", formatted("{}", refused.sender.get())},
                   {"why", refused.why},
                   {"unreadable", "yes"},
                   {"effect", same ? "none" : "some"}}});
}

void Driver::trace_use(bool at_rest) {
  TraceEvent event{TraceKind::resource_use, 0, {}, 0, core_->resource_use()};
  if (at_rest) event.text["rest"] = "yes";
  emit(std::move(event));
}

/// The configuration that is in force, whenever it is another one than before.
/// Of the good plans only the first is traced, to show that the check runs.
void Driver::judge(const PolicyInput& input, const ::duet::Plan& plan) {
  const std::vector<std::string> faults = plancheck::check_plan(policy::Picture{input}, plan);
  if (std::exchange(has_judged_, true) && faults.empty()) return;
  emit({TraceKind::expect, 0, {}, 0, {{"rule", "S14"}, {"what", "plan"}, {"fault", faults.empty() ? "" : faults[0]}}});
}

void Driver::trace_config() {
  const StoreImage& image = node_.disk.image();
  for (const ConfigEntry& entry : image.entries) {
    if (entry.position != image.committed || entry.hash == node_.world().traced_config) continue;
    node_.world().traced_config = entry.hash;
    emit(config_event(entry));
    trace_services(node_.world(), entry.config);
  }
}

}  // namespace duet::sim
