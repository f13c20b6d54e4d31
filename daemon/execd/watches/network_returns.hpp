// SPDX-License-Identifier: Apache-2.0
// NetworkReturns: tells when the network is back for an address or route that has failed while it was missing.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "core/message/exec.hpp"
#include "core/model/config/network_need.hpp"
#include "platform/net/network.hpp"

namespace duet::execd {

class NetworkReturns {
 public:
  using Hint = std::function<void(const ResourceHint&)>;
  using Reader = std::function<Result<net::Network>()>;
  NetworkReturns(Hint hint, Reader read) : hint_{std::move(hint)}, read_{std::move(read)} {}

  void operation_began(const RunAgent& order);
  void operation_ended(const RunAgent& order, const OpOutcome& outcome);
  /// Waits for the interface `nic`, whose loss has made the resource fail.
  void await(const ObjectId& resource, const net::IpAddress& address, const std::string& nic);
  /// Waits for the network, if it is missing, of a resource that has failed here, perhaps before this process began.
  void await_if_missing(const WatchResource& failed);
  /// Call when links or addresses have changed.
  void look();
  /// The caller must watch the network while this is true.
  [[nodiscard]] bool is_waiting() const { return !awaited_.empty(); }

 private:
  [[nodiscard]] bool is_missing(const NetworkNeed& needed) const;

  Hint hint_;
  Reader read_;
  std::set<ObjectId> missing_at_begin_;  ///< recorded because the network may return before the agent ends
  std::map<ObjectId, NetworkNeed> awaited_;
};

}  // namespace duet::execd
