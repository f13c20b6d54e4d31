// SPDX-License-Identifier: Apache-2.0
// LostCarriers: fails an address whose interface stays without a carrier, which its monitor leaves to Duet. The next
// start fails too unless the carrier is back, and that moves the address.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "core/model/state/lost_carrier.hpp"
#include "daemon/execd/watches/network_returns.hpp"
#include "platform/loop/loop.hpp"

namespace duet::execd {

class LostCarriers {
 public:
  /// `returns` must outlive the object.
  LostCarriers(Loop& loop, NetworkReturns& returns, NetworkReturns::Hint hint, NetworkReturns::Reader read,
               Duration grace = carrier_grace)
      : loop_{loop}, returns_{returns}, hint_{std::move(hint)}, read_{std::move(read)}, grace_{grace} {}

  /// An empty `address` ends the watch of the resource. With `at_once`, a loss gets no grace period.
  void set(const ObjectId& resource, const std::optional<net::IpAddress>& address, bool at_once = false);
  void clear();
  /// Call when links or addresses have changed.
  void look();
  /// Why this operation must fail even if its agent reports success; empty if there is no reason.
  [[nodiscard]] std::string objection(const RunAgent& order);
  /// Call after NetworkReturns::operation_ended(): this replaces the interface guessed there with the actual one.
  void operation_ended(const RunAgent& order);

 private:
  struct Failure {
    net::IpAddress address;
    std::string link;
    bool fresh = true;  ///< the failure belongs to the operation that is ending
  };

  void look_at(const ObjectId& resource, const Result<net::Network>& network);

  Loop& loop_;
  NetworkReturns& returns_;
  NetworkReturns::Hint hint_;
  NetworkReturns::Reader read_;
  Duration grace_;
  std::map<ObjectId, net::IpAddress> watched_;
  std::map<std::string, Instant> dead_since_;  ///< by link, so that restarting an address does not renew the grace
  std::map<ObjectId, Timer> lost_;             ///< each timer is armed during the grace period
  std::set<ObjectId> hastened_;                ///< those of `lost_` whose grace period was cut short
  std::map<ObjectId, Failure> failed_;         ///< kept until the resource's next start has ended
};

}  // namespace duet::execd
