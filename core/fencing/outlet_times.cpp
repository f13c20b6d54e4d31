// SPDX-License-Identifier: Apache-2.0
// See outlet_times.hpp.
#include "core/fencing/outlet_times.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/digest.hpp"

namespace duet {

namespace {

struct OutletKeys {
  std::uint64_t exact;
  std::uint64_t lasting;
};

/// Only another agent or address is surely another device. To forget a time in error can power both nodes off, whereas
/// to keep one only delays a takeover.
std::uint64_t device_and_target(const DeviceStep& step, NodeId target) {
  QuickDigest digest;
  digest.add(step.agent);
  digest.add(std::uint64_t{target.get()});
  for (const char* name : {"ip", "ipaddr", "hostname"}) {  // the agents' spellings of one parameter
    if (const auto address = step.parameters.find(name); address != step.parameters.end()) digest.add(address->second);
  }
  return digest.value();
}

void append_outlet_keys(const ClusterConfig& config, std::vector<OutletKeys>& outlets) {
  std::map<std::uint64_t, std::uint64_t> supplies;  // a node's supplies on one device differ only in their order
  for (const FenceDevice& device : config.devices) {
    for (const Node& node : config.nodes) {
      for (const DeviceStep& step : device_steps(config, device, node)) {
        const std::uint64_t place = device_and_target(step, node.id);
        QuickDigest lasting;
        lasting.add(place);
        lasting.add(supplies[place]++);
        outlets.push_back({timed_outlet(step), lasting.value()});
      }
    }
  }
}

/// Returns whether a key has got a longer time.
bool level_keys(const OutletKeys& outlet, OutletTimes& times) {
  if (!times.contains(outlet.exact) && !times.contains(outlet.lasting)) return false;
  Duration& exact = times[outlet.exact];
  Duration& lasting = times[outlet.lasting];
  const bool differed = exact != lasting;
  exact = lasting = std::max(exact, lasting);
  return differed;
}

}  // namespace

OutletTimes times_of_outlets(std::initializer_list<const ClusterConfig*> configs, OutletTimes times) {
  OutletTimes present;
  if (times.empty()) return present;
  std::vector<OutletKeys> outlets;
  for (const ClusterConfig* config : configs) append_outlet_keys(*config, outlets);
  // Outlets can share a key, and a peer must find nothing to add to the result.
  while (std::ranges::any_of(outlets, [&](const OutletKeys& outlet) { return level_keys(outlet, times); })) {
  }
  for (const auto key : {&OutletKeys::exact, &OutletKeys::lasting}) {
    for (const OutletKeys& outlet : outlets) {
      if (present.size() < OutletTime::kept) present.insert(times.extract(outlet.*key));
    }
  }
  return present;
}

}  // namespace duet
