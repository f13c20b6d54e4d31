// SPDX-License-Identifier: Apache-2.0
// The changes of the prepared entry, a fork, the fencing history, fence devices and attributes. See writer.hpp.
#include <algorithm>

#include "core/base/invariant.hpp"
#include "core/base/limits.hpp"
#include "core/model/state/node_attributes.hpp"
#include "core/state/writer.hpp"

namespace duet {

void StateWriter::prepare(PreparedEntry prepared) {
  DUET_INVARIANT(!read().prepared);
  edit().prepared = std::move(prepared);
}

void StateWriter::acknowledge_prepared(NodeId sender) {
  DUET_INVARIANT(read().prepared);
  auto& acked = edit().prepared->acked;
  if (!std::ranges::contains(acked, sender)) acked.push_back(sender);
}

PreparedEntry StateWriter::take_prepared() {
  DUET_INVARIANT(read().prepared);
  return *std::exchange(edit().prepared, std::nullopt);
}

void StateWriter::set_fork(std::optional<std::string> text) {
  edit().fork = std::move(text);
}

void StateWriter::load_fencing_history(std::vector<FenceEvent> events) {
  edit().fencing = std::move(events);
}

void StateWriter::record_fencing(const FenceEvent& event) {
  auto& history = edit().fencing;
  std::erase_if(history, [&](const FenceEvent& earlier) { return earlier.id == event.id; });
  history.push_back(event);
  if (history.size() > limits::fencing_history) history.erase(history.begin());
}

void StateWriter::clear_fencing_history(std::optional<NodeId> target) {
  std::erase_if(edit().fencing, [&](const FenceEvent& event) { return !target || event.target == *target; });
}

bool StateWriter::verify_device(const ObjectId& device) {
  const auto known = read().devices.find(device);
  if (known != read().devices.end() && known->second.verified) return false;
  edit().devices[device].verified = true;
  return true;
}

void StateWriter::note_device_seen(const ObjectId& device, NodeId node, const DeviceSeen& seen) {
  if (const auto known = read().devices.find(device); known != read().devices.end()) {
    const auto before = known->second.seen.find(node);
    if (before != known->second.seen.end() && before->second == seen) return;
  }
  edit().devices[device].seen[node] = seen;
}

void StateWriter::forget_deleted_devices(const ClusterConfig& committed) {
  std::erase_if(edit().devices, [&](const auto& item) { return committed.device(item.first) == nullptr; });
}

bool StateWriter::merge_attribute(const AttributeWrite& write) {
  return duet::merge_attribute(edit(), write);
}

void StateWriter::settle_attribute(const std::string& name) {
  duet::settle_attribute(edit(), name);
}

bool StateWriter::forget_deletion(const AttributeKey& key, AttributeStamp stamp) {
  const auto found = read().attributes.find(key);
  if (found == read().attributes.end()) return false;
  const AttributeState& attribute = found->second;
  if (attribute.newest.stamp != stamp || attribute.newest.value || attribute.in_force) return false;
  edit().attributes.erase(key);
  return true;
}

}  // namespace duet
