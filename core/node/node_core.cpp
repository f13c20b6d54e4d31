// SPDX-License-Identifier: Apache-2.0
// Routes each event and each message to its component. Then it polls all components, each of which compares what should
// be with what is, until none has anything to do.
#include "core/node/node_core.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"
#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/base/overload.hpp"
#include "core/node/cluster_view.hpp"
#include "core/node/parts.hpp"
#include "core/replica/history.hpp"

namespace duet {

namespace {

using node::Level;
using node::Observer;

/// One round settles almost everything; each further one means that a message was applied locally (solo). The bound is
/// a guard against a loop of our own making.
constexpr int settle_rounds = 1000;
/// More changes of membership than one duetd sees, as a rule.
constexpr std::uint32_t epochs_per_start = 1U << 12;

}  // namespace

class NodeCore::Impl : public node::Parts {
 public:
  Impl(NodeIdentity identity, const StoreImage& stored, std::vector<ClusterEvent> events);
  std::vector<Command> step(Instant now, WallTime wall, const Event& event);

  std::optional<Handover> inherited;  ///< until the own boot is known

 private:
  void handle(const Event& event);
  void apply(const StreamMessage& message);
  void apply_tick(NodeId sender, const Tick& tick);
  void apply_proposal(NodeId sender, const Propose& proposal);
  void ask(const AdminAsked& asked);
  void executor_connected(const ExecWelcome& welcome);
  void learn_boot(const ExecWelcome& welcome);
  void executor_replied(const ExecReply& reply);
  void settle();
  void poll();
  void poll_fencing();
};

NodeCore::Impl::Impl(NodeIdentity identity, const StoreImage& stored, std::vector<ClusterEvent> events)
    : Parts{std::move(identity), stored, std::move(events), [this](const auto& message) { apply(message); }} {
  writer.begin_common_state(services.step.identity().minor);
  services.writes.load(stored);
  fencing.history.load(stored);
  base.fork.load(writer, stored);
  writer.sync_with_config(services.config.effective());
  base.delay.load(stored);
  fencing.refuted.load(stored);
  fencing.hosts.load(stored);
  fencing.devices.load(writer, stored);
  if (!mutant::active("M33")) {
    fencing.evidence.load(stored);
    fencing.causes.load(writer, stored);
    config.failed_stops.load(stored);
  }
  config.commits.load(writer, stored);
  config.attributes.load(stored);
}

std::vector<Command> NodeCore::Impl::step(Instant now, WallTime wall, const Event& event) {
  node::StepContext& context = services.step;
  context.begin(now, wall);
  if (context.follows_pause()) services.observers.notify(&Observer::on_pause);
  handle(event);
  if (!context.is_stopped()) settle();
  // Twice as often as needed, so that a timer that is a little late is not taken for a pause.
  if (!context.is_stopped()) context.wake_at(now + limits::loop_gap / 2);
  base.self_fence.poll();
  return context.take_commands();
}

void NodeCore::Impl::handle(const Event& event) {
  std::visit(
      Overload{
          [&](const ViewChanged& view) { members.changes.change_group(writer, base.filter.without_blocked(view)); },
          [&](const QuorumChanged& quorum) { members.changes.change_quorum(quorum); },
          [&](const StreamClosed&) { members.changes.stream_closed(writer); },
          [&](const StreamOpened& opened) {
            services.view.opened(opened.transport);
            base.heartbeat.stream_opened();
          },
          [&](const DetectionChanged& changed) { services.view.set_detection_time(changed.gives_up_after); },
          [&](const Delivered& delivered) { receiver.receive(writer, delivered.message); },
          [&](const MessageRefused& refused) { receiver.receive_unreadable(writer, refused); },
          [&](const Persisted& persisted) { services.writes.completed(persisted); },
          [&](const ExecConnected& connected) { executor_connected(connected.welcome); },
          [&](const ExecLost&) {
            services.observers.notify(&Observer::on_executor_lost);
            services.step.log(Level::warning, "duet-execd is gone; waiting for it to return");
            services.step.status_changed();
          },
          [&](const ExecReplied& replied) { executor_replied(replied.reply); },
          [&](const HostNoticed& host) {
            if (host.notice.running_in_lane) return members.common_host.noticed(host.notice);
            fencing.power.noticed(host.notice);
          },
          [&](const AdminAsked& asked) { ask(asked); },
          [&](const AlertsReported& alerts) { base.heartbeat.report_alert_problems(alerts.problems); },
          [&](const JobList& jobs) {
            services.events.jobs_reported(jobs);
            members.readiness.jobs_reported(jobs);
          },
          [&](const DisksChecked& disks) { members.fitness.disks_checked(disks.fitness); },
          [&](const ProcessEnded& process) { config.abandoned.process_ended(process.pid); },
          [&](const FarewellAnswered& answer) {
            members.leave_inquiry.answered(answer);
            resources.stateless.answered(answer);
          },
          [&](const StopWanted&) { members.shutdown.begin(); },  //
          [&](const TimePassed&) {}},
      event);
}

void NodeCore::Impl::ask(const AdminAsked& asked) {
  const auto* action = std::get_if<ClusterAction>(&asked.request.body);
  if (!asked.request.dry_run && services.step.knows_boot()) {
    if (const auto* write = std::get_if<WriteAttribute>(action)) return config.attributes.ask(asked.client, *write);
    if (const auto* fence = std::get_if<FenceForDlm>(action)) return fencing.dlm.ask(asked.client, fence->target);
    if (const auto* power = std::get_if<AskPowerState>(action)) return fencing.inquiry.ask(asked.client, power->target);
  }
  handler.ask(asked.client, asked.request);
}

void NodeCore::Impl::apply(const StreamMessage& message) {
  const NodeId sender = message.sender;
  services.plan_status.set_routine(base.planner.is_routine(message));
  std::visit(Overload{[&](const Tick& tick) { apply_tick(sender, tick); },
                      [&](const Hello& hello) { members.changes.greet(writer, message, hello); },
                      [&](const SnapshotChunk& chunk) {
                        for (const StreamMessage& held : members.snapshots.apply(writer, chunk))
                          receiver.deliver(writer, held);
                      },
                      [&](const JoinRefused& refused) {
                        if (refused.member != services.step.identity().id) return;
                        if (refused.blocked) return members.changes.blocked_by(writer, sender, refused.reason);
                        members.snapshots.refused(writer, refused.reason);
                      },
                      [&](const JoinReport& report) { members.reporter.apply(writer, sender, report); },
                      [&](const JoinRecorded& recorded) { members.reporter.apply(writer, sender, recorded); },
                      [&](const NodeLost& lost) { members.changes.apply(writer, lost); },
                      [&](const LeaveWanted& wanted) { members.shutdown.apply(writer, sender, wanted); },
                      [&](const CleanLeave& leave) { members.shutdown.apply(sender, leave); },
                      [&](const LeaveRecorded& recorded) { members.shutdown.apply(recorded); },
                      [&](const Order& order) {
                        if (resources.orders.apply(writer, message, order)) resources.operations.run(order);
                      },
                      [&](const OpResult& result) {
                        resources.operations.apply(writer, sender, result);
                        resources.incidents.ended(sender, result);
                      },
                      [&](const RoleChangeEnd& end) { resources.orders.apply(writer, sender, end); },
                      [&](const AttributeWrite& write) { config.attributes.apply(writer, write); },
                      [&](const AttributeStored& stored) { config.attributes.apply(writer, sender, stored); },
                      [&](const AttributeSettled& settled) { config.attributes.apply(writer, settled); },
                      [&](const FailureExpired& expired) { resources.expiry.apply(writer, expired); },
                      [&](const Propose& proposal) { apply_proposal(sender, proposal); },
                      [&](const ProposalChunk& chunk) {
                        if (const auto proposal = config.assembler.add(sender, chunk))
                          apply_proposal(sender, *proposal);
                      },
                      [&](const Prepared& prepared) { config.commits.apply(writer, sender, prepared); },
                      [&](const FenceReport& report) { fencing.history.apply(report); },
                      [&](const DeviceReport& report) { fencing.devices.apply(writer, sender, report); },
                      [&](const TrialWanted& wanted) { fencing.trials.apply(sender, wanted); },
                      [&](const TrialReport& report) { fencing.trials.apply(sender, report); }},
             message.body);
  services.plan_status.set_routine(false);
}

void NodeCore::Impl::apply_tick(NodeId sender, const Tick& tick) {
  if (sender != services.step.identity().id) {
    base.turns.peer_ticked();
    if (!services.channel.awaits_hellos()) base.delay.received(tick.delay);
    resources.incidents.receive(tick.outages);
  }
  // Before the hellos only the sender accepts its tick, so it must not change the state (S16).
  if (!services.channel.awaits_hellos()) {
    writer.set_awaits_unfencing(sender, tick.awaits_unfencing);
    if (writer.set_fitness(sender, tick.fitness)) services.step.status_changed();
    config.standby.settle(writer);
  }
  base.heartbeat.apply(sender, tick);
}

void NodeCore::Impl::apply_proposal(NodeId sender, const Propose& proposal) {
  const auto* action = std::get_if<ClusterAction>(&proposal.body.body);
  if (action != nullptr && std::holds_alternative<RenewReadiness>(*action)) members.readiness.renew();
  if (const auto* cleanup = std::get_if<CleanupResource>(action)) resources.scripts.cleaned_up(*cleanup);
  if (action != nullptr) return handler.apply(writer, sender, proposal, *action);
  if (!node::is_provisional(state, proposal.body)) {
    config.standby.yield_to(writer, std::get<std::vector<ConfigEdit>>(proposal.body.body));
    return config.commits.apply(writer, sender, proposal);
  }
  config.standby.apply(writer, sender, proposal);
  // Emergency changes stay on the disk until a real commit has them.
  if (sender == services.step.identity().id) {
    config.overrides.finish(
        proposal.request, Error{Errc::storage, "a node cannot store changes, nothing was changed", {}, "duet status"});
  }
}

void NodeCore::Impl::executor_connected(const ExecWelcome& welcome) {
  const bool first = !services.step.knows_boot();
  if (first) learn_boot(welcome);
  services.observers.notify(&Observer::on_executor_connected, welcome);
  if (!first) return;
  // The group may have been reported before the boot was known.
  if (services.view.is_open()) members.join.begin(writer);
  for (const StreamMessage& hello : members.join.take_early_hellos()) receiver.deliver(writer, hello);
  services.step.status_changed();
}

void NodeCore::Impl::learn_boot(const ExecWelcome& welcome) {
  services.step.set_incarnation({welcome.boot, welcome.duetd_start});
  services.fence_runs.begin_process(welcome.duetd_start);
  // Operation ids grow with the epoch, so it begins above everything that an earlier duetd of this boot ordered.
  writer.raise_epoch_to((welcome.duetd_start - 1) * epochs_per_start);
  for (const KeptRun& kept : welcome.runs) writer.raise_epoch_to(kept.op.epoch + 1);
  services.step.log(Level::info, "duet-execd is connected; boot " + welcome.boot.get().substr(0, 12));
  services.observers.notify(&Observer::on_boot_known);
  if (const auto handover = std::exchange(inherited, std::nullopt)) members.succession.inherit(writer, *handover);
}

void NodeCore::Impl::executor_replied(const ExecReply& reply) {
  if (const auto* hint = std::get_if<ResourceHint>(&reply)) {
    resources.carrier.hinted(hint->resource);
    return resources.operations.hinted(*hint);
  }
  if (const auto* link = std::get_if<BootLinkRemoved>(&reply)) return resources.unit_gates.link_removed(*link);
  if (const auto* heard = std::get_if<AddressesHeard>(&reply)) return resources.stateless.heard(*heard);
  if (const auto* report = std::get_if<ScriptReport>(&reply)) return resources.scripts.reported(*report);
  if (const auto* fitness = std::get_if<Fitness>(&reply)) {
    resources.retries.checks_reported(*fitness);
    return members.fitness.executor_reported(*fitness);
  }
  if (std::holds_alternative<RunBegun>(reply)) return members.fitness.executor_began_run();
  const auto* ended = std::get_if<RunEnded>(&reply);
  if (ended == nullptr) return;
  if (node::FenceRuns::is_fence_run(ended->run)) {
    services.observers.notify(&Observer::on_fence_agent_ended, *ended);
  } else {
    services.executor.ended(ended->run, ended->outcome, services.step.now());
  }
}

void NodeCore::Impl::settle() {
  for (int round = 0; round < settle_rounds; ++round) {
    if (services.step.knows_boot()) poll();
    if (services.step.is_stopped()) return;
    const std::vector<StreamMessage> local = services.channel.take_local();
    if (local.empty()) return;
    for (const StreamMessage& message : local) receiver.deliver(writer, message);
  }
  invariant_failed("settle() comes to rest", __FILE__, __LINE__);
}

void NodeCore::Impl::poll() {
  services.step.forget_wakeup();
  // 1. The disk and the stream, because everything below asks whether they are up to date.
  services.writes.poll();
  fencing.sbd.poll();
  fencing.dlm.poll();
  members.readiness.rehearsed(resources.stateless.faults());
  members.fitness.poll();  // before the heartbeat, so that the peer learns of a fault before its effects
  base.delay.poll();
  base.heartbeat.report_delay(base.delay.report());
  base.heartbeat.poll();
  base.solo.poll();
  // 2. Who is a member, and which configuration applies. This changes the policy's input, so it precedes the plan.
  members.changes.poll();
  members.leave_inquiry.poll();  // before the fencing, which waits for its first question
  fencing.evidence.poll_slow_disk();
  base.transport.poll();  // after the evidence, which lifts a finding
  base.fork.poll();       // before the join, so that no disk has a join and still a fork
  resources.scripts.poll_trackers();
  config.attributes.poll();  // before the join report, so that no promotion precedes the merge
  members.reporter.poll(members.fence_controller.agent_may_still_strike());
  config.commits.poll();
  config.overrides.poll();
  resources.stateless.poll();
  // 3. The plan. From here to end_round(), PlanStatus::is_new() tells whether its input has changed.
  base.planner.poll();
  // 4. Timers that only send a message or write a record. Their order does not matter.
  resources.expiry.poll();
  resources.retries.poll();
  resources.start_retries.poll();
  resources.failbacks.poll();
  resources.flaps.poll();
  fencing.causes.poll();
  config.standby.poll();
  config.lifetimes.poll();
  config.rollback.poll();
  config.abandoned.poll();
  config.dampening.poll();
  // 5. Fencing, before anything else that would use a device or the evidence record.
  poll_fencing();
  fencing.trials.poll();
  fencing.inquiry.poll();
  fencing.evidence.poll_refused();  // only one record is written at a time, and a new fencing must not be lost
  // 6. Operations. The executor comes last, so that it begins in this step what was decided in it.
  resources.incidents.poll();
  resources.orders.poll();
  resources.carrier.poll();
  resources.monitors.poll();
  resources.unit_gates.poll();
  resources.scripts.poll_states();
  members.readiness.poll();
  services.plan_status.end_round();
  resources.operations.poll();
  // 7. Proposals follow the overrides and the results above (S21).
  config.overrides.expire_proposal();
  config.requests.poll();
  // 8. The shutdown is last, because it may end the process.
  members.shutdown.poll();
}

void NodeCore::Impl::poll_fencing() {
  members.succession.poll();
  const auto peer = services.config.peer();
  if (!peer || !services.executor.is_connected()) return;
  fencing.history.poll();
  fencing.agents.poll();
  // A node that finds itself cut off reboots, and must not fence back (S5).
  fencing.unfencing.poll(*peer);
  base.heartbeat.report_unfencing(fencing.unfencing.is_pending());
  if (services.step.is_stopped()) return;
  fencing.refuted.poll();
  members.lone_start.poll();
  // These two may yield a cause.
  fencing.power.poll();
  fencing.overdue.poll(*peer);
  members.fence_controller.poll(*peer);
  members.host_turn.poll(*peer);
  // After the fencer, so that a health check makes way for a fencing that has just begun.
  fencing.devices.poll();
}

NodeCore::NodeCore(NodeIdentity identity, StoreImage stored, std::vector<ClusterEvent> events)
    : impl_{std::make_unique<Impl>(std::move(identity), stored, std::move(events))} {}
NodeCore::~NodeCore() = default;

std::vector<Command> NodeCore::step(Instant now, WallTime wall, const Event& event) {
  return impl_->step(now, wall, event);
}
std::optional<Instant> NodeCore::next_wakeup() const {
  const bool ended = impl_->services.step.is_stopped() && !impl_->base.self_fence.has_begun();
  return ended ? std::nullopt : impl_->services.step.wakeup();
}
void NodeCore::inherit(Handover handover) {
  impl_->inherited = std::move(handover);
}
std::optional<Handover> NodeCore::handover() {
  if (impl_->services.step.knows_boot()) return impl_->members.succession.handover();
  return impl_->services.step.is_shutting_down() ? std::nullopt : impl_->inherited;
}
std::optional<Incarnation> NodeCore::farewell() const {
  return impl_->members.shutdown.bids_farewell() ? std::optional{impl_->services.step.incarnation()} : std::nullopt;
}
bool NodeCore::is_idle() {
  for (const auto& [id, resource] : state().resources) {
    if (std::ranges::any_of(resource.on, [](const auto& on) { return on.second.pending.has_value(); })) return false;
  }
  return std::ranges::none_of(impl_->base.planner.plan().operations, &PlannedOp::ready);
}
ClusterView NodeCore::view(Instant now, WallTime wall) const {
  return node::cluster_view(*impl_, now, wall);
}
std::optional<FencingProgress> NodeCore::startup_wait(Instant now) const {
  return impl_->members.fence_facts.startup_wait(now);
}
Duration NodeCore::fencing_delay() const {
  return impl_->base.delay.value();
}
std::uint64_t NodeCore::generation() const {
  return impl_->services.step.generation();
}
std::vector<ClusterEvent> NodeCore::events(std::uint64_t newer_than) const {
  return impl_->services.events.after(newer_than);
}
HistoryReply NodeCore::history(const GetHistory& wanted) const {
  return history_page(impl_->services.config.chain().entries(), wanted);
}
std::uint64_t NodeCore::state_digest() const {
  return state().digest();
}
const ClusterState& NodeCore::state() const {
  return impl_->services.state;
}
const ConfigEntry& NodeCore::committed() const {
  return impl_->services.config.entry();
}
void NodeCore::check() const {
  if (!mutant::any_active()) state().check();  // a mutant must be found by the checkers, from outside
  impl_->services.observers.notify(&Observer::check);
}

void NodeCore::watch_plans(std::function<void(const PolicyInput&, const Plan&)> watcher) {
  impl_->base.planner.watch(std::move(watcher));
}

TraceText NodeCore::resource_use() const {
  node::ResourceUse use;
  impl_->services.observers.notify(&Observer::add_use, use);
  using std::to_string;
  return {{"writes", to_string(use.writes)},     {"requests", to_string(use.requests)},
          {"messages", to_string(use.messages)}, {"orders", to_string(use.orders)},
          {"results", to_string(use.results)},   {"resources", to_string(use.resources)},
          {"lanes", to_string(use.lanes)},       {"agents", to_string(use.agents)},
          {"watches", to_string(use.watches)},   {"expiries", to_string(use.expiries)},
          {"causes", to_string(use.causes)},     {"commits", to_string(use.commits)},
          {"events", to_string(use.events)},     {"fencings", to_string(state().fencing.size())}};
}

}  // namespace duet
