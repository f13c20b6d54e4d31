// SPDX-License-Identifier: Apache-2.0
// Causes for fencing the peer (the closed list of S4), the fencer that acts on them, and the health of the devices.
#include <fmt/core.h>

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/model/fence_cover.hpp"
#include "core/node/impl.hpp"
#include "core/replica/membership.hpp"

namespace duet {

namespace {

constexpr Duration self_fence_interval = 1s;

/// Of the delay, for the node that is not the coordinator, where both must be fenced: apart by two delays (S5).
constexpr int mutual_wait_factor = 3;

}  // namespace

bool NodeCore::Impl::unmanaged_there(NodeId target) const {
  const Node* config = effective_.node(target);
  return config != nullptr && node_options(*config).maintenance;
}

/// The peer's duetd is not in the group, for 30 s, and we would have heard it come: an own message has come back since.
/// While the token is lost nobody's join can arrive.
bool NodeCore::Impl::silent_since(Instant at) const {
  const auto own = heard_.find(identity_.id);
  return own != heard_.end() && own->second >= at + limits::peer_silence;
}

std::optional<FenceRequest> NodeCore::Impl::lost_cause(NodeId target, const NodeState& node) const {
  // A peer that is not understood is no reason to fence it (SEC-CPG 4). It is blocked until corosync loses its machine.
  if (!has_had_a_boot(node) || node.evidence || blocked_.contains(target)) return std::nullopt;
  const auto request = [&](CauseKind cause, const std::string& why) {
    FenceRequest result{target, name_of(target), node.incarnation.boot, cause, why};
    set_turn(result);
    return result;
  };
  // Back in the view: its hello tells within moments which boot it is. Only silence is a cause then.
  if (in_view(target) && node.membership == Membership::absent) {
    // While not even our own messages come back a hello cannot either: that time does not count.
    const Instant since = std::max(view_changed_, stalled_until_);
    if (!awaiting_hellos_ || tick_is_overdue() || now_ - since < limits::peer_silence || unmanaged_there(target))
      return std::nullopt;
    return request(CauseKind::silent, "its duetd is a cluster member but has sent nothing for 30s");
  }
  // Its services are unmanaged on purpose, and duetd may be stopped there meanwhile; a lost machine is still lost.
  const bool unmanaged = unmanaged_there(target);
  const bool silent_process = node.membership == Membership::absent && !node.unclean && daemon_gone_ && node.in_ledger;
  if (silent_process) {
    if (unmanaged || !silent_since(*daemon_gone_)) return std::nullopt;
    return request(CauseKind::silent, "its duetd did not come back within 30s");
  }
  if (node.membership != Membership::absent) {
    const auto heard = heard_.find(target);
    const Duration patience = mutant::active("M15") ? 2s : limits::peer_silence;
    const bool silent =
        heard != heard_.end() && in_view(target) && now_ - std::max(heard->second, stalled_until_) >= patience;
    // If not even our own messages come back, it is the stream that is silent.
    const auto own = heard_.find(identity_.id);
    const bool stream_alive = own != heard_.end() && now_ - own->second < 3 * limits::tick_interval;
    if (unmanaged || !silent || !stream_alive || solo_stream_ || !node.in_ledger || must_prove_fresh_)
      return std::nullopt;
    return request(CauseKind::silent, "its duetd has been silent for 30s");
  }
  if (!node.unclean) return std::nullopt;
  if (lost_seen_ && quorum_members_.contains(target) && !mutant::active("M05")) {
    // corosync sees the machine again: its hello is on the way, or its duetd does not come back.
    if (unmanaged || !daemon_gone_ || !silent_since(*daemon_gone_) || must_prove_fresh_) return std::nullopt;
    return request(CauseKind::silent, "its machine is back, but its duetd is not running");
  }
  if (!lost_seen_) {
    const Duration wait = options_.startup_fence_wait;
    const bool early = !quorate_since_ || now_ - *quorate_since_ < wait;
    if ((early && !mutant::active("M16")) || (unmanaged && is_seen(target))) return std::nullopt;
    return request(CauseKind::startup, "peer has not been seen by the cluster");
  }
  FenceRequest lost = request(CauseKind::lost, node.why);
  lost.arbitrated_wait = arbitrated_wait(target);
  keep_to_turn(lost);
  return lost;
}

const FenceDemand* NodeCore::Impl::demand_against(NodeId node) const {
  const auto found = std::ranges::find(fence_demands_, node, &FenceDemand::target);
  return found == fence_demands_.end() ? nullptr : &*found;
}

/// The plan wants it, of a node that is in the view: a failed stop, or on-fail=fence.
std::optional<FenceRequest> NodeCore::Impl::demanded_cause(NodeId target) const {
  const FenceDemand* demand = demand_against(target);
  if (demand == nullptr) return std::nullopt;
  FenceRequest request{target, name_of(target), demand->boot, demand->cause, demand->why};
  request.delayed = is_targeted();
  // Both have a stop that failed: whose was demanded first is being switched off by now, and if it is not, the two
  // do not shoot at the same moment (S5).
  request.wait = (acting_coordinator(state_) == identity_.id ? 1 : mutual_wait_factor) * turn_length();
  // An order against this node that the other one took back when they met may strike for F_max yet (S5). Its first
  // message after that ends the wait: a timer could end it amid a new cut.
  const auto heard = heard_.find(target);
  const bool just_met = heard != heard_.end() && heard->second < view_changed_ + fence_delay() / 2;
  if (just_met && !request.delayed && !fencer_.begun()) return std::nullopt;
  return request;
}

bool NodeCore::Impl::may_fence_by_itself() const {
  const bool in_charge = may_decide() || mutant::active("M16");
  return options_.stonith_enabled && in_charge && !options_.maintenance_mode && !effective_.primitives.empty();
}

/// The cause that holds now; level-triggered, so a cause that has gone cancels its request (S4).
std::optional<FenceRequest> NodeCore::Impl::current_cause() const {
  const auto target = peer();
  if (!target || syncing_ || evidence_pending_) return std::nullopt;
  const auto node = state_.nodes.find(*target);
  if (node == state_.nodes.end()) return std::nullopt;
  // Its next boot has spoken: nothing is done any more for the sake of the one before (S8).
  const auto hello = hellos_.find(*target);
  const bool returned =
      awaiting_hellos_ && hello != hellos_.end() && hello->second.incarnation.boot != node->second.incarnation.boot;
  if (returned) return std::nullopt;
  std::optional<FenceRequest> request;
  if (admin_fence_ && now_ < admin_fence_->until && admin_fence_->target == *target &&
      admin_fence_->boot == node->second.incarnation.boot) {
    return FenceRequest{*target,
                        name_of(*target),
                        admin_fence_->boot,
                        CauseKind::administrator,
                        "an administrator asked for it",
                        admin_fence_->action};
  }
  if (fencing_is_stopped(*target)) return std::nullopt;
  // A node in doubt about itself fences nobody; one that was asleep first proves that its stream is alive.
  // What had begun before it slept begins anew: the target may be back, and serve.
  const bool woke = now_ - previous_step_ > limits::loop_gap;
  if (must_prove_fresh_ && !solo_stream_ && (woke || !fencer_.begun())) return std::nullopt;
  // Who may not start anything does not power the peer off either: its services would be gone for nothing. After a fork
  // evidence alone is no permission: an administrator has to choose (S3d).
  const bool starts_nothing = !unsafe_.empty() || !damaged_.empty() || state_.fork;
  if (starts_nothing && !fencer_.begun()) return request;
  if (!may_fence_by_itself()) return request;
  request = notice_cause();  // first: who is off is not waited for
  if (!request && !node->second.evidence && !must_prove_fresh_) request = demanded_cause(*target);
  if (!request) request = lost_cause(*target, node->second);
  const auto begun = fencer_.begun();
  const bool same_boot = begun && begun->target == *target && begun->boot == node->second.incarnation.boot;
  // Whether the duetd of a lost machine is still away nobody can tell.
  const bool outdated = begun && begun->cause == CauseKind::silent && request && request->cause == CauseKind::lost;
  // An administrator has had his answer by now: it takes another cause to go on.
  const bool answered = begun && begun->cause == CauseKind::administrator;
  // While not even our own messages come back a duetd may have returned unheard: no new try for its silence (S4).
  const auto& next = begun ? begun : request;
  const bool between_tries = !begun || fencer_.backs_off();
  const bool silence_only = !request || request->cause == CauseKind::silent;
  if (next && next->cause == CauseKind::silent && silence_only && between_tries && tick_is_overdue())
    return std::nullopt;
  if (same_boot && !outdated && !answered && !in_view(*target) && !node->second.evidence) return begun;
  // Not even our own messages come back: nobody knows since when the other one has been without us. Who may lose waits
  // until they do (S5).
  if (request && request->delayed && !begun && tick_is_overdue()) return std::nullopt;
  if (request) request->action = options_.stonith_action;
  if (request) request->fallback_wait = fallback_wait(*request);
  return request;
}

void NodeCore::Impl::maintain_fencing() {
  const auto target = peer();
  if (!target || !executor_.is_connected()) return;
  learn_agents();
  maintain_unfencing(*target);
  if (stopped_) return;
  follow_notices();
  maintain_notice();
  suspect_overdue_peer(*target);
  // Before the causes are looked at again: they hold until the record is durable.
  if (const auto success = fencer_.take_success(); success) {
    record_evidence({EvidenceKind::fenced, success->target, success->boot, "", success->why, {}});
  }
  const bool disk_rests = evidence_retry_ && now_ < *evidence_retry_;
  if (disk_rests) wake_at(*evidence_retry_);
  if (!options_.stonith_enabled && state_.nodes[*target].unclean && !evidence_pending_ && !disk_rests && lost_seen_ &&
      may_decide() && !is_seen(*target)) {
    // An explicit, committed choice: a lost peer counts as down (S18). No solo epoch follows from it.
    record_evidence({EvidenceKind::fencing_disabled,
                     *target,
                     state_.nodes[*target].incarnation.boot,
                     "",
                     "stonith-enabled=false",
                     {}});
  }
  const auto cause = current_cause();
  const Node* node = effective_.node(*target);
  Fencer::Levels levels;
  if (cause) {
    levels = [&] {
      return node == nullptr
                 ? std::vector<DeviceLevel>{}
                 : device_levels(effective_, *node, identity_.name + cause->boot.get(), state_, fencer_.agents());
    };
  }
  const Instant clock = mutant::active("M07") ? Instant{wall_.unix_ms * 1ms} : now_;
  fencer_.want(cause, levels, clock);
  maintain_host_proof(*target);
  for (ExecRequest& request : fencer_.advance(clock, fence_run_)) execute(std::move(request));
  fencer_notes();
  maintain_device_monitors();
  maintain_device_reports();
  maintain_device_ledger();
  if (const auto next = fencer_.next_wakeup(); next) wake_at(*next);
  if (daemon_gone_) wake_at(*daemon_gone_ + limits::peer_silence);
  if (awaiting_hellos_) wake_at(std::max(view_changed_, stalled_until_) + limits::peer_silence);
  if (admin_fence_) wake_at(admin_fence_->until);
  if (const auto heard = heard_.find(*target); heard != heard_.end() && in_view(*target)) {
    wake_at(heard->second + limits::peer_silence);
  }
  const bool waits_for_startup = quorate_since_ && state_.nodes[*target].unclean && !lost_seen_;
  if (waits_for_startup) wake_at(*quorate_since_ + options_.startup_fence_wait);
}

void NodeCore::Impl::fencer_notes() {
  for (const FencerNote& note : fencer_.take_notes()) {
    tell_fencing(note);
    TraceText text{{"cause", note.request_id},
                   {"cause_kind", std::string{to_string(note.request.cause)}},
                   {"target", std::to_string(note.request.target.get())},
                   {"target_boot", note.request.boot.get()},
                   {"request", note.request_id},
                   {"device", note.device},
                   {"why", note.text}};
    FenceEvent event;
    event.id = fmt::format("{}-{}-{}-{}", identity_.id.get(), me_.boot.get().substr(0, 8), me_.start, note.request_id);
    event.target = note.request.target;
    event.by = identity_.id;
    event.boot = note.request.boot;
    event.cause = note.request.cause;
    event.action = note.request.action;
    event.device = note.device;
    event.attempts = note.attempt;
    event.unix_ms = wall_.unix_ms;
    event.detail = note.text;
    const std::string target = note.request.target_name;
    switch (note.kind) {
      case FencerNote::Kind::cause:
        log(Level::warning, fmt::format("{} is to be fenced: {}", target, note.text));
        text["delay_ms"] = std::to_string(note.delay / 1ms);
        text["asked"] = std::to_string(note.asked);
        trace(TraceKind::fence_cause, text);
        break;
      case FencerNote::Kind::delay:
        log(Level::notice, fmt::format("fencing {}: {}", target, note.text));
        text["delay_ms"] = std::to_string(note.delay / 1ms);
        trace(TraceKind::fence_delay, text);
        break;
      case FencerNote::Kind::dispatch:
        log(Level::notice, fmt::format("fencing {} through {}, try {}", target, note.device, note.attempt));
        text["action"] = "off";
        text["run"] = std::to_string(fence_run_ - 1);
        trace(TraceKind::fence_dispatch, text);
        if (mutant::active("M01")) adopt_evidence({EvidenceKind::fenced, event.target, event.boot, "M01", "", {}});
        break;
      case FencerNote::Kind::device_result:
        log(note.ok ? Level::info : Level::warning,
            fmt::format("{} {} of {}: {}", note.device, note.step, target, note.text));
        break;
      case FencerNote::Kind::done:
        text["result"] = "ok";
        text["verified"] = note.verified ? "yes" : "no";
        trace(TraceKind::fence_done, text);
        event.outcome = FenceOutcome::succeeded;
        fenced_event_ = event;  // told when the evidence is durable
        for (auto& [id, device] : devices_) {
          const auto known = state_.devices.find(id);  // S18 wants its own answer before anything starts
          if (known == state_.devices.end() || !known->second.verified) device.due = now_;
        }
        break;
      case FencerNote::Kind::failed:
        log(Level::error, fmt::format("fencing {} failed: {}", target, note.text));
        text["result"] = "failed";
        trace(TraceKind::fence_done, text);
        event.outcome = FenceOutcome::failed;
        note_fence_event(event);
        break;
      case FencerNote::Kind::cancelled:
        log(Level::notice, fmt::format("fencing {} is cancelled: {}", target, note.text));
        trace(TraceKind::fence_cancel, text);
        break;
      case FencerNote::Kind::switched_on:
        log(note.ok ? Level::info : Level::error, fmt::format("powering {} on again: {}", target, note.text));
        break;
    }
  }
}

void NodeCore::Impl::note_fence_event(const FenceEvent& event) {
  persist({StoreFenceEvent{event}}, [](bool, const std::string&) {});
  if (!send(FenceReport{event})) fence_event(event);
}

void NodeCore::Impl::fence_event(const FenceEvent& event) {
  auto& history = state_.fencing;
  std::erase_if(history, [&](const FenceEvent& earlier) { return earlier.id == event.id; });
  history.push_back(event);
  if (history.size() > limits::fencing_history) history.erase(history.begin());
  // His request has its answer; a node that is lost is fenced on for its own sake.
  const bool over = event.outcome == FenceOutcome::failed || event.outcome == FenceOutcome::succeeded;
  if (over && admin_fence_ && admin_fence_->target == event.target) admin_fence_.reset();
  if (over && event.target == identity_.id) fence_asked_until_ = now_ + fence_delay();  // its last query may be due yet
  for (auto item = clients_.begin(); item != clients_.end();) {
    const Client client = item->second;
    if (client.fences != event.target) {
      ++item;
      continue;
    }
    item = clients_.erase(item);
    AdminReply reply;
    if (event.outcome == FenceOutcome::failed) {
      reply.error = Error{Errc::refused, fmt::format("fencing {} failed", name_of(event.target)), event.detail,
                          "fencing of an unreachable node is retried until it succeeds; see: duet stonith history"};
    }
    answer(client.client, std::move(reply));
  }
}

void NodeCore::Impl::apply(NodeId, const FenceReport& body, const StreamMessage&) {
  fence_event(body.event);
}

void NodeCore::Impl::self_fence(const std::string& why) {
  log(Level::error, "rebooting this machine: " + why);
  tell({.kind = EventKind::fencing, .node = identity_.id}, {EventAction::self_fence, EventResult::requested, why});
  trace(TraceKind::self_fence, {{"why", why}});
  stopped_ = true;  // no operation is begun any more; the machine goes down
  self_fencing_ = why;
  self_fence_due_ = now_;
}

/// Said again and again: duet-execd may be restarting just now, and nothing else ends what runs here.
void NodeCore::Impl::insist_on_self_fence() {
  if (now_ >= self_fence_due_) {
    execute(RebootNow{*self_fencing_});
    self_fence_due_ = now_ + self_fence_interval;
  }
  wake_at(self_fence_due_);
}

}  // namespace duet
