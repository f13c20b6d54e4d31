// SPDX-License-Identifier: Apache-2.0
// See power_inquiry.hpp.
#include "core/node/fencing/power_inquiry.hpp"

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/fencing/answer.hpp"
#include "core/fencing/device_use.hpp"
#include "core/model/config/fence_cover.hpp"

namespace duet::node {

namespace {

bool tells_power_state(const FenceDevice& device, const FenceAgent* agent) {
  // fence_sbd says "on" of any node whose slot holds no message.
  return device.agent != sbd_agent && !is_heuristic(device) && (agent == nullptr || agent->offers("status"));
}

std::string no_state_text(const DeviceStep& step, const std::string& why) {
  return formatted("{} gave no power state of {}: {}", step.device, escape_line(step.plug, 64), escape_line(why, 200));
}

Error running_error(const DeviceStep& step, const std::string& name) {
  return {Errc::dangerous,
          formatted("{} is not off: {} says that {} is running", name, step.device, escape_line(step.plug, 64)),
          "its resources would be started here while they are still running there",
          formatted("duet stonith fence {}; if the device is wrong: --skip-check=power-state", name)};
}

}  // namespace

void PowerInquiry::ask(ClientId client, NodeId target) {
  const ClusterConfig& config = config_.effective();
  const Node* node = config.node(target);
  if (node == nullptr) return answer_error(client, {Errc::not_found, "there is no such node", {}, {}});
  if (inquiries_.size() >= limits::trials) {
    return answer_error(client, {Errc::busy, "the fence devices are being asked for others", {}, "try again"});
  }
  Inquiry inquiry{.client = client, .name = node->name, .deadline = now() + AskPowerState::limit, .reply = new_reply()};
  for (const FenceDevice& device : config.devices) {
    const FenceAgent* agent = find_agent(fencer_.agents(), device.agent);
    if (!usable_for(config, device, agent, *node) || !tells_power_state(device, agent)) continue;
    const auto steps = device_steps(config, device, *node, agent);
    inquiry.devices.push_back({{steps.begin(), steps.end()}});
  }
  inquiries_.push_back(std::move(inquiry));
}

void PowerInquiry::poll() {
  for (auto inquiry = inquiries_.begin(); inquiry != inquiries_.end();) {
    inquiry = advance(*inquiry) ? inquiries_.erase(inquiry) : std::next(inquiry);
  }
}

bool PowerInquiry::advance(Inquiry& inquiry) {
  std::erase_if(inquiry.devices, [](const Device& device) { return device.steps.empty(); });
  if (inquiry.reply.error || inquiry.devices.empty() || now() >= inquiry.deadline) {
    const std::string why = formatted("no answer within {} s", AskPowerState::limit / 1s);
    for (const Device& device : inquiry.devices) {
      if (device.run != 0) step_.execute(CancelRun{device.run});
      inquiry.reply.notes.push_back(no_state_text(device.steps.front(), why));
    }
    if (inquiry.reply.error) inquiry.reply.notes.clear();
    answer(inquiry.client, std::move(inquiry.reply));
    return true;
  }
  for (Device& device : inquiry.devices) {
    if (device.run != 0 || !executor_.is_connected()) continue;
    device.run = runs_.take();
    step_.execute(quick_status_call(device.steps.front(), inquiry.name, device.run));
  }
  step_.wake_at(inquiry.deadline);
  return false;
}

void PowerInquiry::on_executor_connected(const ExecWelcome& /*welcome*/) {
  for (Inquiry& inquiry : inquiries_) {
    for (Device& device : inquiry.devices) device.run = 0;  // it was lost, so the question is asked again
  }
}

void PowerInquiry::on_fence_agent_ended(const RunEnded& ended) {
  for (Inquiry& inquiry : inquiries_) {
    const auto device = std::ranges::find(inquiry.devices, ended.run, &Device::run);
    if (device == inquiry.devices.end()) continue;
    const DeviceStep& step = device->steps.front();
    const std::string error =
        inquiry.name == name_of(self()) ? agent_failure_text(ended.outcome) : hosts_.status_ended(step.device, ended);
    if (exited_with(ended.outcome, status_on)) {
      inquiry.reply.error = running_error(step, inquiry.name);
    } else if (!exited_with(ended.outcome, status_off)) {
      inquiry.reply.notes.push_back(no_state_text(step, error));
    }
    device->steps.pop_front();
    device->run = 0;
  }
}

}  // namespace duet::node
