// SPDX-License-Identifier: Apache-2.0
// See refuted_devices.hpp.
#include "core/node/fencing/refuted_devices.hpp"

#include <algorithm>
#include <charconv>

#include "core/base/format.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/reports/finding_codes.hpp"

namespace duet::node {

namespace {

constexpr std::string_view refuted_prefix = "refuted-off-";
constexpr std::string_view stale_prefix = "stale-plug-";

ObjectId stale_record(std::uint64_t outlet, std::uint64_t boot) {
  return formatted("{}{:016x}-{:016x}", stale_prefix, outlet, boot);
}

ObjectId refuted_record(std::uint64_t digest) {
  return formatted("{}{:016x}", refuted_prefix, digest);
}

void read_stale_record(std::string_view id, StaleOutlets& stale) {
  const char* const end = id.data() + id.size();
  std::uint64_t outlet = 0;
  std::uint64_t boot = 0;
  const char* const dash = std::from_chars(id.data() + stale_prefix.size(), end, outlet, 16).ptr;
  if (dash != end && std::from_chars(dash + 1, end, boot, 16).ptr == end) stale[outlet] = boot;
}

}  // namespace

bool RefutedDevices::is_record(std::string_view id) {
  return id.starts_with(refuted_prefix) || id.starts_with(stale_prefix);
}

/// The record names the machines that the device acts on, but no node, because a rename repairs no device.
ObjectId RefutedDevices::record_of(const FenceDevice& device) const {
  FenceDevice nameless = device;
  for (const char* name : {"pcmk_host_map", "pcmk_host_list", "pcmk_host_check", "pcmk_delay_base"})
    nameless.parameters.erase(name);
  QuickDigest digest;
  digest.add(device_fingerprint(config_.effective(), nameless));
  for (const Node& node : config_.effective().nodes) {
    if (!device_covers(device, node)) continue;
    digest.add(std::uint64_t{node.id.get()});
    if (device_parameter(device, "pcmk_host_argument") == "none") continue;  // its plug would be the name
    for (const std::string& plug : device_plugs(device, node)) digest.add(plug);
  }
  return refuted_record(digest.value());
}

void RefutedDevices::load(const StoreImage& stored) {
  for (const ObjectId& id : stored.verified_devices) {
    if (config_.committed().device(id) != nullptr) continue;
    if (id.starts_with(refuted_prefix)) records_.insert(id);
    if (id.starts_with(stale_prefix)) read_stale_record(id, stale_);
  }
  states_.set_stale(stale_);
  // duetd exits on a message from a node that it has fenced, so its successor must restore the devices' claims.
  for (const FenceEvent& event : stored.fencing) {
    if (event.target != self() && event.verified == Verified::power_off)
      claims_[event.device] = {event.boot, Instant{}, 1};
  }
  for (const FenceDevice& device : config_.effective().devices) {
    // Up to version 0.4.0, the record was the whole fingerprint. The next change replaces it on the disk.
    if (records_.contains(refuted_record(device_fingerprint(config_.effective(), device))))
      records_.insert(record_of(device));
    if (records_.contains(record_of(device))) devices_.insert(device.id);
  }
  states_.distrust(devices_);
}

void RefutedDevices::poll() {
  if (const auto answer = states_.take_off_answer()) said_off(*answer);
}

void RefutedDevices::said_off(const OffAnswer& answer) {
  for (const DeviceStep& step : answer.steps) {
    if (!step.is_supply()) continue;
    said_off(step.device, answer.boot);
    if (step.agent != sbd_agent) renew(outlet_claims_[outlet_digest(step)], answer.boot, true);
  }
}

void RefutedDevices::said_off(const ObjectId& device, const BootId& boot) {
  renew(claims_[device], boot, true);
}

void RefutedDevices::said_on(const DeviceStep& outlet, const BootId& boot) {
  const std::uint64_t digest = outlet_digest(outlet);
  if (stale_.contains(digest) || outlet_claims_.contains(digest)) renew(outlet_claims_[digest], boot, false);
}

void RefutedDevices::renew(Claim& claim, const BootId& boot, bool off) const {
  if (claim.boot != boot || claim.off != off) claim = {boot, now(), heartbeat_.next_number(), off};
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
  const BootId& boot = message.incarnation.boot;
  const auto is_heard = [&](const auto& item) {
    const Claim& claim = item.second;
    return claim.boot == boot && (tick_back_ >= claim.tick || (greets && view_.group_changed_at() > claim.since));
  };
  std::vector<ObjectId> wrong;
  for (const auto& item : claims_) {
    if (is_heard(item)) wrong.push_back(item.first);
  }
  std::erase_if(claims_, is_heard);
  for (const ObjectId& device : wrong) refute(device);

  StaleOutlets stale = stale_;
  if (greets) std::erase_if(stale, [&](const auto& item) { return item.second != boot_digest(boot); });
  for (const auto& item : outlet_claims_) {
    if (!is_heard(item)) continue;
    stale.erase(item.first);
    if (item.second.off) stale[item.first] = boot_digest(boot);
  }
  std::erase_if(outlet_claims_,
                [&](const auto& item) { return is_heard(item) || (greets && item.second.boot != boot); });
  if (stale != stale_) store(std::move(stale));
}

/// A duetd that starts during a network split cannot learn this again.
void RefutedDevices::store(StaleOutlets stale) {
  std::vector<StoreRecord> records;
  for (const auto& item : stale_) {
    if (!std::ranges::contains(stale, item))
      records.emplace_back(StoreDevice{stale_record(item.first, item.second), false});
  }
  if (!records.empty()) fencer_.retry_now(now());
  for (const auto& [outlet, boot] : stale) records.emplace_back(StoreDevice{stale_record(outlet, boot), true});
  writes_.enqueue(std::move(records));
  stale_ = std::move(stale);
  states_.set_stale(stale_);
}

void RefutedDevices::refute(const ObjectId& device) {
  const FenceDevice* config = config_.effective().device(device);
  if (config == nullptr || contains(device)) return;
  step_.log(Level::error, formatted("fence device {}: it has reported a running node as off", device));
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
  if (!outdated.empty()) {
    std::vector<StoreRecord> all;
    all.reserve(records_.size());
    for (const ObjectId& record : records_) all.emplace_back(StoreDevice{record, !outdated.contains(record)});
    writes_.enqueue(std::move(all));
    for (const ObjectId& record : outdated) records_.erase(record);
  }
  states_.distrust(devices_);
}

std::vector<Finding> RefutedDevices::warnings() const {
  std::vector<Finding> all;
  all.reserve(devices_.size());
  for (const ObjectId& device : devices_) {
    all.push_back(
        {Code::fence_device_refuted, Severity::warning, device, "",
         formatted("fence device {0} has reported a running node as off: a service can run on both nodes, and the "
                   "device is no longer asked early. Correct its parameters, or after a repair: duet stonith disable "
                   "{0} --yes; duet stonith enable {0}",
                   device)});
  }
  return all;
}

}  // namespace duet::node
