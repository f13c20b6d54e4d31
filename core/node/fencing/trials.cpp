// SPDX-License-Identifier: Apache-2.0
// See trials.hpp.
#include "core/node/fencing/trials.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/model/config/fence_cover.hpp"

namespace duet::node {

std::set<NodeId> DeviceTester::alive_nodes() const {
  std::set<NodeId> alive{self()};
  for (const NodeId node : state_.joined()) {
    if (view_.in_group(node) && !channel_.is_solo()) alive.insert(node);
  }
  return alive;
}

bool DeviceTester::can_ask(NodeId node) const {
  return node == self() || (alive_nodes().contains(node) && channel_.can_send() && !channel_.is_merging());
}

void DeviceTester::ask(ClientId client, const TryDevice& request) {
  if (!executor_.is_connected()) {
    return answer_error(client, {Errc::busy, "duet-execd is not connected: no agent can be run here", {}, "try again"});
  }
  const Duration limit = trial_limit(config_.effective(), request.device) + limits::trial_answer - limits::trial_total;
  Asked asked{client, now(), limit, state_.stream_epoch, {}, {}};
  const std::uint64_t number = requests_.take_number();
  for (const Node& node : config_.effective().nodes) {
    if (!can_ask(node.id)) {
      asked.findings[node.id] = TrialFinding{node.id, TrialFault::not_tried, {}, {}, "it is not in the cluster"};
    } else {
      asked.awaited.insert(node.id);
    }
  }
  if (asked.awaited.size() > 1) channel_.send(TrialWanted{number, request.device});
  asked_.emplace(number, std::move(asked));
  begin(self(), number, request.device);
}

void DeviceTester::begin(NodeId origin, std::uint64_t request, const FenceDevice& device) {
  DeviceTrial machine{config_.effective(), device, {self(), machine_uuid_}};
  if (trials_.size() >= limits::trials)
    machine.give_up(TrialFault::not_tried, "too many device tests are running there");
  if (!executor_.is_connected()) machine.give_up(TrialFault::not_tried, "its duet-execd is not connected");
  trials_.push_back({std::move(machine), origin, request, 0, now(), trial_limit(config_.effective(), device)});
}

void DeviceTester::apply(NodeId sender, const TrialWanted& wanted) {
  if (sender != self()) begin(sender, wanted.request, wanted.device);
}

void DeviceTester::apply(NodeId sender, const TrialReport& report) {
  if (report.origin != self() || sender == self()) return;
  const auto asked = asked_.find(report.request);
  if (asked == asked_.end()) return;
  asked->second.findings[sender] = report.finding;
  asked->second.findings[sender].node = sender;
}

void DeviceTester::poll() {
  // Many devices have one session only, so the questions of a trial make way for a fencing that begins.
  const bool fencing = fencer_.progress(now()).has_value();
  const bool begins = !std::exchange(was_fencing_, fencing) && fencing;
  for (auto trial = trials_.begin(); trial != trials_.end();) {
    if (begins) trial->machine.give_up(TrialFault::not_tried, "it has started fencing a node");
    trial = advance(*trial) ? trials_.erase(trial) : std::next(trial);
  }
  for (auto item = asked_.begin(); item != asked_.end();) {
    item = advance(item->second) ? asked_.erase(item) : std::next(item);
  }
}

bool DeviceTester::advance(Trial& trial) {
  // A slow device gets all of its timeouts; a missing duet-execd does not.
  const Duration limit = executor_.is_connected() ? trial.limit : std::min(trial.limit, limits::trial_total);
  if (now() >= trial.began + limit) {
    trial.machine.give_up(TrialFault::no_answer, formatted("its agents did not finish within {} s", limit / 1s));
  }
  if (const auto& finding = trial.machine.finding(); finding) {
    if (trial.run != 0) step_.execute(CancelRun{trial.run});
    note_finding(trial.machine.device(), *finding);
    if (trial.origin != self()) {
      // If this cannot be sent the origin is gone, and its own timer answers its administrator.
      channel_.send(TrialReport{trial.origin, trial.request, *finding});
    } else if (const auto asked = asked_.find(trial.request); asked != asked_.end()) {
      asked->second.findings[self()] = *finding;
    }
    return true;
  }
  if (trial.run == 0 && executor_.is_connected()) {
    RunFenceAgent call = *trial.machine.next();
    call.run = trial.run = runs_.take();
    step_.execute(std::move(call));
  }
  step_.wake_at(trial.began + limit);
  return false;
}

/// A trial of other parameters says nothing about the configured device.
void DeviceTester::note_finding(const FenceDevice& device, const TrialFinding& finding) {
  if (finding.fault == TrialFault::not_tried) return;
  const ClusterConfig& config = config_.effective();
  const FenceDevice* configured = config.device(device.id);
  if (configured == nullptr || device_fingerprint(config, *configured) != device_fingerprint(config, device)) return;
  if (finding.fault == TrialFault::none) return devices_.note_passed_test(device.id);
  if (device_enabled(*configured)) devices_.note_failed_test(device.id, finding);
  if (finding.fault != TrialFault::alive_but_off) return;
  if (finding.target == name_of(self())) return refuted_.refute(device.id);
  // The peer may have lost power a moment ago, so only its next message refutes the answer.
  if (const auto other = config_.peer()) refuted_.said_off(device.id, state_.node(*other).incarnation.boot);
}

bool DeviceTester::advance(Asked& asked) {
  const std::set<NodeId> alive = alive_nodes();
  const bool may_be_lost = asked.epoch != state_.stream_epoch && asked.findings.contains(self());
  const Duration limit = may_be_lost ? std::min(asked.limit, limits::trial_answer) : asked.limit;
  for (const NodeId node : asked.awaited) {
    if (asked.findings.contains(node)) continue;
    if (!alive.contains(node)) {
      asked.findings[node] = TrialFinding{node, TrialFault::not_tried, {}, {}, "it has left the cluster"};
    } else if (now() >= asked.began + limit) {
      asked.findings[node] =
          TrialFinding{node, TrialFault::no_answer, {}, {}, formatted("it did not report within {} s", limit / 1s)};
    }
  }
  if (!std::ranges::all_of(asked.awaited, [&](NodeId node) { return asked.findings.contains(node); })) {
    step_.wake_at(asked.began + limit);
    return false;
  }
  AdminReply reply = new_reply();
  for (auto& [node, finding] : asked.findings) reply.trial.push_back(std::move(finding));
  answer(asked.client, std::move(reply));
  return true;
}

void DeviceTester::on_executor_connected(const ExecWelcome& welcome) {
  for (Trial& trial : trials_) trial.run = 0;  // it was lost, so the question is asked again
  machine_uuid_ = welcome.machine_uuid;
}

void DeviceTester::on_fence_agent_ended(const RunEnded& ended) {
  const auto trial = std::ranges::find(trials_, ended.run, &Trial::run);
  if (trial == trials_.end()) return;
  trial->run = 0;
  trial->machine.ended(ended.outcome, ended.output, alive_nodes());
}

}  // namespace duet::node
