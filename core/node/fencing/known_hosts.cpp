// SPDX-License-Identifier: Apache-2.0
// See known_hosts.hpp.
#include "core/node/fencing/known_hosts.hpp"

#include <algorithm>
#include <utility>

#include "core/base/format.hpp"
#include "core/fencing/answer.hpp"
#include "core/fencing/device.hpp"
#include "core/fencing/silence_watch.hpp"
#include "core/message/silent_host.hpp"
#include "core/model/config/virt_agent.hpp"
#include "core/xvm/host_address.hpp"

namespace duet::node {

namespace {

using xvm::HostSign;

constexpr std::string_view host_record_prefix = "host-of-";

/// The address follows. An id has no colons, so it has '_' for those of IPv6.
std::string host_record_of(std::uint64_t outlet) {
  return formatted("{}{:016x}-", host_record_prefix, outlet);
}

/// Duet ends an agent that waits for a host long before the agent's own timeout.
HostSign sign_in_error(const std::string& error, const std::string& address) {
  const bool was_ended = error == SilenceWatch::text || error == agent_timeout_text;
  return was_ended ? HostSign::nobody_answers : xvm::host_sign_in(error, address);
}

}  // namespace

bool KnownHosts::is_record(std::string_view id) {
  return id.starts_with(host_record_prefix);
}

std::optional<DeviceStep> KnownHosts::step_of(const ObjectId& device) const {
  const ClusterConfig& config = config_.effective();
  const auto other = config_.peer();
  const Node* peer = other ? config.node(*other) : nullptr;
  const FenceDevice* settings = config.device(device);
  if (peer == nullptr || settings == nullptr || !is_virt_agent(settings->agent)) return std::nullopt;
  if (!device_enabled(*settings) || !device_covers(*settings, *peer)) return std::nullopt;
  const std::vector<DeviceStep> steps = device_steps(config, *settings, *peer);
  return steps.empty() ? std::nullopt : std::optional{steps.front()};
}

std::optional<std::uint64_t> KnownHosts::outlet_of(const ObjectId& device) const {
  return step_of(device).transform(outlet_digest);
}

void KnownHosts::load(const StoreImage& stored) {
  for (const ObjectId& id : stored.verified_devices) {
    if (!is_record(id) || config_.committed().device(id) != nullptr) continue;
    records_.insert(id);
    for (const FenceDevice& device : config_.effective().devices) {
      const auto outlet = outlet_of(device.id);
      if (!outlet || !id.starts_with(host_record_of(*outlet))) continue;
      std::string address = id.substr(host_record_of(*outlet).size());
      std::ranges::replace(address, '_', ':');
      of_peer_[device.id] = {{std::move(address)}, *outlet};
    }
  }
}

/// Nothing waits for this write.
void KnownHosts::store() {
  std::set<ObjectId> wanted;
  for (const auto& [device, known] : of_peer_) {
    ObjectId id = host_record_of(known.outlet) + known.host.address;
    std::ranges::replace(id, ':', '_');
    wanted.insert(std::move(id));
  }
  std::vector<StoreRecord> changes;
  for (const ObjectId& id : records_) {
    if (!wanted.contains(id)) changes.emplace_back(StoreDevice{id, false});
  }
  for (const ObjectId& id : wanted) {
    if (!records_.contains(id)) changes.emplace_back(StoreDevice{id, true});
  }
  records_ = std::move(wanted);
  if (changes.empty()) return;
  writes_.enqueue(std::move(changes));
  step_.status_changed();
}

void KnownHosts::on_config_changed() {
  std::erase_if(of_peer_, [this](const auto& item) { return outlet_of(item.first) != item.second.outlet; });
  std::erase_if(own_, [this](const auto& item) { return config_.effective().device(item.first) == nullptr; });
  store();
}

Sentence KnownHosts::status_ended(const ObjectId& device, const RunEnded& ended) {
  if (exited_with(ended.outcome, status_on)) {
    said_on(device, ended.output);
  } else if (exited_with(ended.outcome, status_off)) {
    passed(device);
  } else {
    return failed(device, agent_failure_text(ended.outcome));
  }
  return {};
}

void KnownHosts::said_on(const ObjectId& device, std::string_view output) {
  passed(device);
  const std::string address = xvm::host_address_in(output);
  const auto outlet = address.empty() ? std::nullopt : outlet_of(device);
  if (!outlet) return;
  // With a device for each host, the one that the peer has left by a migration may have been switched off since.
  std::erase_if(of_peer_,
                [&](const auto& item) { return item.second.host.silent && item.second.host.address != address; });
  of_peer_[device] = {{address}, *outlet};
  store();
}

void KnownHosts::passed(const ObjectId& device) {
  const auto known = of_peer_.find(device);
  if (known != of_peer_.end() && std::exchange(known->second.host.silent, false)) step_.status_changed();
}

void KnownHosts::note_error(const ObjectId& device, const std::string& error) {
  const auto known = of_peer_.find(device);
  if (known == of_peer_.end()) return;
  Host& host = known->second.host;
  const HostSign sign = sign_in_error(error, host.address);
  const bool silent = sign == HostSign::nobody_answers || sign == HostSign::others_answer;
  if (std::exchange(host.silent, silent) != silent) step_.status_changed();
  if (sign == HostSign::lacks_machine) {
    of_peer_.erase(known);
    store();
  }
}

Sentence KnownHosts::failed(const ObjectId& device, const Sentence& error) {
  note_error(device, error);
  return explain(device, error);
}

void KnownHosts::read(FencerNote& note) {
  const bool ends_attempt = note.kind == FencerNote::Kind::failed;
  if (!ends_attempt && note.kind != FencerNote::Kind::device_result) return;
  if (ends_attempt || note.device_failed) ordered_ = note.device;
  if (note.ok) return passed(note.device);
  note.text = failed(note.device, note.text);
}

Sentence KnownHosts::explain(const ObjectId& device, const Sentence& error) const {
  const Host host = of_peer(device);
  const auto peer = config_.peer();
  if (!host.silent || !peer) return error;
  const Sentence silence = vouched(silent_host_text(host.address, name_of(*peer)));
  const HostSign sign = sign_in_error(error, host.address);
  if (sign == HostSign::nobody_answers) return worded("{}: {}", silence, error);
  return sign == HostSign::others_answer ? silence : error;  // another host rightly does not know the machine
}

void KnownHosts::reported(const ObjectId& device, Host own) {
  if (own_[device] == own) return;
  own_[device] = std::move(own);
  step_.status_changed();
}

KnownHosts::Host KnownHosts::of_peer(const ObjectId& device) const {
  const auto known = of_peer_.find(device);
  return known == of_peer_.end() ? Host{} : known->second.host;
}

std::vector<NodeHost> KnownHosts::all() const {
  std::vector<NodeHost> hosts;
  const auto peer = config_.peer();
  if (!peer) return hosts;
  for (const auto& [device, known] : of_peer_) hosts.push_back({*peer, device, known.host.address, known.host.silent});
  const bool is_current = state_.node(*peer).membership != Membership::absent;
  for (const auto& [device, host] : own_) {
    const FenceDevice* settings = config_.effective().device(device);
    if (host.address.empty() || settings == nullptr || !device_enabled(*settings)) continue;
    hosts.push_back({self(), device, host.address, host.silent && is_current});
  }
  std::ranges::stable_sort(hosts, {}, &NodeHost::node);
  return hosts;
}

}  // namespace duet::node
