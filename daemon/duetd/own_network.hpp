// SPDX-License-Identifier: Apache-2.0
// OwnNetwork: follows this node's interfaces, so that its status does not blame the peer for a cable of its own. It
// only reports: nothing is decided from it.
#pragma once

#include <future>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/message/ipc.hpp"
#include "platform/loop/loop.hpp"
#include "platform/net/address_watch.hpp"

namespace duet {

/// Code::node_cut_off if no link of corosync has a working interface, and Code::resource_not_answering for each
/// floating address that runs here without one. `link_addresses` are this node's ends of the links.
[[nodiscard]] std::vector<Finding> own_network_findings(const net::Network& network,
                                                        const std::vector<std::string>& link_addresses,
                                                        const ClusterView& view);

class OwnNetwork {
 public:
  explicit OwnNetwork(Loop& loop) : loop_{loop}, look_{loop, [this] { look(); }} {}
  void start();
  /// Empty until it has been read.
  [[nodiscard]] const net::Network& network() const { return network_; }

 private:
  void look();

  Loop& loop_;
  std::unique_ptr<net::AddressWatch> changes_;
  std::optional<FdWatch> readable_;
  Timer look_;
  std::future<Result<net::Network>> reading_;
  bool is_outdated_ = true;
  net::Network network_;
};

}  // namespace duet
