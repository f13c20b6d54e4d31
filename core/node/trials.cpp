// SPDX-License-Identifier: Apache-2.0
// Trials of a fence device that an administrator is about to configure: here, and on the other node at the same time.
// Nothing shared is touched: only two messages, one that asks and one that answers, each bounded in time.
#include <fmt/core.h>

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/node/impl.hpp"

namespace duet {

namespace {

/// The minor version of the stream since which a member knows TrialWanted.
constexpr std::uint16_t knows_trials = 1;

}  // namespace

/// The members of the cluster whose machines are up for sure, this one included.
std::set<NodeId> NodeCore::Impl::alive_nodes() const {
  std::set<NodeId> alive{identity_.id};
  for (const NodeId node : state_.joined()) {
    if (in_view(node) && !solo_stream_) alive.insert(node);
  }
  return alive;
}

/// Empty: the member can be asked to try a device.
std::string NodeCore::Impl::trial_obstacle(NodeId node) const {
  if (!alive_nodes().contains(node) || !can_send() || syncing_ || awaiting_hellos_) return "it is not in the cluster";
  const auto minor = stream_minors_.find(node);
  if (minor == stream_minors_.end() || minor->second < knows_trials)
    return "its version of duet cannot test fence devices";
  return {};
}

void NodeCore::Impl::ask_trial(std::uint64_t client, const TryDevice& request) {
  if (!executor_.is_connected()) {
    return answer_error(client, {Errc::busy, "duet-execd is not connected: no agent can be run here", {}, "try again"});
  }
  const Duration limit = trial_limit(effective_, request.device) + limits::trial_answer - limits::trial_total;
  AskedTrial asked{client, now_, limit, state_.stream_epoch, {}, {}};
  const std::uint64_t number = ++request_number_;
  for (const Node& node : effective_.nodes) {
    if (node.id != identity_.id) {
      if (const std::string why = trial_obstacle(node.id); !why.empty()) {
        asked.findings[node.id] = TrialFinding{node.id, TrialFault::not_tried, {}, {}, why};
        continue;
      }
    }
    asked.awaited.insert(node.id);
  }
  if (asked.awaited.size() > 1) static_cast<void>(send(TrialWanted{number, request.device}));
  asked_trials_.emplace(number, std::move(asked));
  begin_trial(identity_.id, number, request.device);
}

void NodeCore::Impl::begin_trial(NodeId origin, std::uint64_t request, const FenceDevice& device) {
  DeviceTrial machine{effective_, device, {identity_.id, machine_uuid_}};
  if (trials_.size() >= limits::trials)
    machine.give_up(TrialFault::not_tried, "too many device tests are running there");
  if (!executor_.is_connected()) machine.give_up(TrialFault::not_tried, "its duet-execd is not connected");
  trials_.push_back({std::move(machine), origin, request, 0, now_, trial_limit(effective_, device)});
}

void NodeCore::Impl::apply(NodeId sender, const TrialWanted& body, const StreamMessage&) {
  if (sender != identity_.id) begin_trial(sender, body.request, body.device);
}

void NodeCore::Impl::apply(NodeId sender, const TrialReport& body, const StreamMessage&) {
  if (body.origin != identity_.id || sender == identity_.id) return;
  const auto asked = asked_trials_.find(body.request);
  if (asked == asked_trials_.end()) return;
  asked->second.findings[sender] = body.finding;
  asked->second.findings[sender].node = sender;
}

bool NodeCore::Impl::trial_ended(std::uint64_t run, const RunEnded& ended) {
  for (Trial& trial : trials_) {
    if (trial.run != run) continue;
    trial.run = 0;
    trial.machine.ended(ended.outcome, ended.output, alive_nodes());
    return true;
  }
  return false;
}

void NodeCore::Impl::maintain_trials() {
  // Many devices have one session only: the questions of a trial make way for a fencing that begins.
  const bool fencing = fencer_.progress(now_).has_value();
  const bool begins = fencing && !fencing_seen_;
  fencing_seen_ = fencing;
  for (auto item = trials_.begin(); item != trials_.end();) {
    Trial& trial = *item;
    if (begins) trial.machine.give_up(TrialFault::not_tried, "it has started fencing a node");
    // A slow device gets all of its timeouts; a missing duet-execd does not.
    const Duration limit = executor_.is_connected() ? trial.limit : std::min(trial.limit, limits::trial_total);
    if (now_ >= trial.began + limit) {
      trial.machine.give_up(TrialFault::no_answer, fmt::format("its agents did not finish within {} s", limit / 1s));
    }
    if (const auto& finding = trial.machine.finding(); finding) {
      if (trial.run != 0) execute(CancelRun{trial.run});
      if (trial.origin == identity_.id) {
        const auto asked = asked_trials_.find(trial.request);
        if (asked != asked_trials_.end()) asked->second.findings[identity_.id] = *finding;
      } else {
        // Where it cannot be sent, who asked is no longer there; its own clock answers its administrator.
        static_cast<void>(send(TrialReport{trial.origin, trial.request, *finding}));
      }
      item = trials_.erase(item);
      continue;
    }
    if (trial.run == 0 && executor_.is_connected()) {
      RunFenceAgent call = *trial.machine.next();
      call.run = trial.run = fence_run_++;
      execute(std::move(call));
    }
    wake_at(trial.began + limit);
    ++item;
  }
  answer_trials();
}

void NodeCore::Impl::answer_trials() {
  if (asked_trials_.empty()) return;
  const std::set<NodeId> alive = alive_nodes();
  for (auto item = asked_trials_.begin(); item != asked_trials_.end();) {
    AskedTrial& asked = item->second;
    const bool may_be_lost = asked.epoch != state_.stream_epoch && asked.findings.contains(identity_.id);
    const Duration limit = may_be_lost ? std::min(asked.limit, limits::trial_answer) : asked.limit;
    for (const NodeId node : asked.awaited) {
      if (asked.findings.contains(node)) continue;
      if (!alive.contains(node)) {
        asked.findings[node] = TrialFinding{node, TrialFault::not_tried, {}, {}, "it has left the cluster"};
      } else if (now_ >= asked.began + limit) {
        asked.findings[node] =
            TrialFinding{node, TrialFault::no_answer, {}, {}, fmt::format("it did not report within {} s", limit / 1s)};
      }
    }
    const bool complete = std::all_of(asked.awaited.begin(), asked.awaited.end(),
                                      [&](NodeId node) { return asked.findings.contains(node); });
    if (!complete) {
      wake_at(asked.began + limit);
      ++item;
      continue;
    }
    AdminReply reply;
    reply.position = chain_.committed().position;
    for (auto& [node, finding] : asked.findings) reply.trial.push_back(std::move(finding));
    answer(asked.client, std::move(reply));
    item = asked_trials_.erase(item);
  }
}

}  // namespace duet
