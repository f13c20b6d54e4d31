// SPDX-License-Identifier: Apache-2.0
// See refuted_devices.hpp.
#include "core/node/refuted_devices.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "core/fencing/answer.hpp"
#include "core/model/finding_codes.hpp"

namespace duet::node {

ObjectId RefutedDevices::record_of(const FenceDevice& device) const {
  return fmt::format("{}{:016x}", record_prefix, device_fingerprint(config_.effective(), device));
}

void RefutedDevices::load(const StoreImage& stored) {
  for (const ObjectId& id : stored.verified_devices) {
    if (id.starts_with(record_prefix) && config_.committed().device(id) == nullptr) records_.insert(id);
  }
  // duetd exits on a message from a node that it has fenced, so its successor must restore the devices' claims.
  for (const FenceEvent& event : stored.fencing) {
    if (event.target != self() && event.detail == verified_off_text) claims_[event.device] = {event.boot, Instant{}, 1};
  }
  for (const FenceDevice& device : config_.effective().devices) {
    if (records_.contains(record_of(device))) devices_.insert(device.id);
  }
  states_.distrust(devices_);
}

void RefutedDevices::poll() {
  if (const auto answer = states_.take_off_answer()) said_off(*answer);
}

void RefutedDevices::said_off(const OffAnswer& answer) {
  for (const DeviceStep& step : answer.steps) {
    if (!step.fabric && !step.heuristic) said_off(step.device, answer.boot);
  }
}

void RefutedDevices::said_off(const ObjectId& device, const BootId& boot) {
  Claim& claim = claims_[device];
  if (claim.boot != boot) claim = {boot, now(), heartbeat_.next_number()};
}

/// A message sent before a power-off may arrive late. So a message refutes an "off" only if it is delivered after a
/// heartbeat that this node sent since that answer, or if it is the hello of a newer view.
void RefutedDevices::received(const StreamMessage& message) {
  if (message.sender == self()) {
    const auto* tick = std::get_if<Tick>(&message.body);
    if (tick != nullptr && message.incarnation == step_.incarnation()) tick_back_ = tick->number;
    return;
  }
  const bool greets = std::holds_alternative<Hello>(message.body) && message.ring == view_.ring();
  std::vector<ObjectId> wrong;
  for (const auto& [device, claim] : claims_) {
    const bool later = tick_back_ >= claim.tick || (greets && view_.group_changed_at() > claim.since);
    if (later && claim.boot == message.incarnation.boot) wrong.push_back(device);
  }
  for (const ObjectId& device : wrong) {
    claims_.erase(device);
    refute(device);
  }
}

void RefutedDevices::refute(const ObjectId& device) {
  const FenceDevice* config = config_.effective().device(device);
  if (config == nullptr || contains(device)) return;
  step_.log(Level::error, fmt::format("fence device {}: {}", device, report_detail));
  records_.insert(record_of(*config));
  writes_.enqueue({StoreDevice{record_of(*config), true}});
  on_config_changed();
  step_.status_changed();
}

void RefutedDevices::on_config_changed() {
  const ClusterConfig& config = config_.effective();
  std::erase_if(claims_, [&](const auto& claim) { return config.device(claim.first) == nullptr; });
  if (records_.empty()) return;
  std::set<ObjectId> outdated = records_;
  devices_.clear();
  for (const FenceDevice& device : config.devices) {
    const ObjectId record = record_of(device);
    if (records_.contains(record)) devices_.insert(device.id);
    outdated.erase(record);
  }
  for (const ObjectId& record : outdated) {
    records_.erase(record);
    writes_.enqueue({StoreDevice{record, false}});
  }
  states_.distrust(devices_);
}

std::vector<Finding> RefutedDevices::warnings() const {
  std::vector<Finding> all;
  all.reserve(devices_.size());
  for (const ObjectId& device : devices_) {
    all.push_back(
        {Code::fence_device_refuted, Severity::warning, device, "",
         fmt::format("fence device {0} has reported a running node as off: a service can run on both nodes, and the "
                     "device is no longer asked early. Correct its parameters, or after a repair: duet stonith disable "
                     "{0} --yes; duet stonith enable {0}",
                     device)});
  }
  return all;
}

}  // namespace duet::node
