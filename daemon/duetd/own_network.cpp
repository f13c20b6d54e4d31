// SPDX-License-Identifier: Apache-2.0
// See own_network.hpp.
#include "daemon/duetd/own_network.hpp"

#include <poll.h>

#include <algorithm>
#include <utility>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/options/service_check.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "platform/log/log.hpp"
#include "platform/loop/worker_pool.hpp"

namespace duet {

namespace {

/// One reading covers a burst of changes, such as the addresses of a failover.
constexpr Duration network_pause = 200ms;

/// An interface that has the address, a working one if there is any; null if none has it.
const net::Link* holder_of(const net::Network& network, const net::IpAddress& address) {
  const net::Link* holder = nullptr;
  for (const net::Address& one : network.addresses) {
    if (one.address == address && (holder == nullptr || !holder->usable())) holder = network.find_link(one.link_index);
  }
  return holder;
}

std::string interface_fault(const net::Link& link) {
  return formatted("the interface {} {}", link.name, link.up ? "has no carrier" : "is down");
}

/// Why each link is down at this end; empty if one may be up.
std::vector<std::string> faults_of_all_links(const net::Network& network, const std::vector<std::string>& addresses) {
  std::vector<std::string> faults;
  for (const std::string& text : addresses) {
    const auto address = net::IpAddress::parse(text);
    const net::Link* holder = address ? holder_of(network, *address) : nullptr;
    if (!address || (holder != nullptr && holder->usable())) return {};
    // NetworkManager removes the addresses of an interface that has lost its carrier.
    std::string fault = holder != nullptr ? interface_fault(*holder) : "no interface has its address " + text;
    if (!std::ranges::contains(faults, fault)) faults.push_back(std::move(fault));
  }
  return faults;
}

}  // namespace

std::vector<Finding> own_network_findings(const net::Network& network, const std::vector<std::string>& link_addresses,
                                          const ClusterView& view) {
  std::vector<Finding> findings;
  if (network.links.empty()) return findings;
  const std::string& here = view.node_name;
  const std::string fix = formatted("restore the network of {}; see there: ip -br address", here);
  if (const auto faults = faults_of_all_links(network, link_addresses); !faults.empty()) {
    findings.push_back({Code::node_cut_off, Severity::warning, "", here,
                        vouched(formatted("{} is cut off from the other node: {}", here, join(faults, "; "))), fix});
  }
  for (const Primitive& primitive : view.effective.primitives) {
    // Any other address fails its monitor. These do so only while the peer is heard.
    const ResourceOnNode* on = checks_carrier(primitive) ? view.state.find(primitive.id, view.self) : nullptr;
    if (on == nullptr || on->activity != Activity::running) continue;
    const auto text = primitive.parameters.find(primitive.agent.address_parameter());
    const auto address = net::IpAddress::parse(text == primitive.parameters.end() ? "" : text->second);
    const net::Link* holder = address ? holder_of(network, *address) : nullptr;
    if (holder == nullptr || holder->usable()) continue;
    findings.push_back(
        {Code::resource_not_answering, Severity::error, primitive.id, here,
         vouched(formatted("{} does not answer on {}: {}", primitive.id, here, interface_fault(*holder))), fix});
  }
  return findings;
}

void OwnNetwork::start() {
  const auto changed = [this](short) {
    if (!changes_->read_events()) {
      log::write(log::Level::warning, "cannot follow the network interfaces any longer");
      network_ = {};
      look_.cancel();
      return readable_.reset();
    }
    is_outdated_ = true;
    if (!look_.armed()) look_.arm_in(network_pause);
  };
  auto opened = net::AddressWatch::open();
  auto watch = opened ? loop_.watch((*opened)->fd(), POLLIN, changed) : std::unexpected{opened.error()};
  if (!watch) return log::write(log::Level::warning, "cannot follow the network interfaces: " + watch.error().what);
  changes_ = std::move(*opened);
  readable_.emplace(std::move(*watch));
  look();
}

/// The kernel can keep a reader of the interfaces waiting for seconds, so a thread reads them.
void OwnNetwork::look() {
  if (reading_.valid() && reading_.wait_for(0s) == std::future_status::ready) {
    auto read = reading_.get();
    if (!read) is_outdated_ = true;
    network_ = std::move(read).value_or(net::Network{});
  }
  if (is_outdated_ && !reading_.valid()) {
    const auto task = std::make_shared<std::packaged_task<Result<net::Network>()>>([] { return net::read_network(); });
    static WorkerPool* const reader = new WorkerPool{1, 1};  // never destroyed: its thread may be waiting
    reading_ = task->get_future();
    is_outdated_ = !reader->run([task] { (*task)(); });
    if (is_outdated_) reading_ = {};
  }
  if (is_outdated_ || reading_.valid()) look_.arm_in(network_pause);
}

}  // namespace duet
