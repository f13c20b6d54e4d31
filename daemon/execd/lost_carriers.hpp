// SPDX-License-Identifier: Apache-2.0
// LostCarriers: fails an address whose interface stays without a carrier, for agents that do not look at it. The next
// start fails too unless the carrier is back, and that moves the address.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "daemon/execd/network_returns.hpp"
#include "platform/loop/loop.hpp"

namespace duet::execd {

class LostCarriers {
 public:
  /// Covers the renegotiation of a link. It must exceed the silence of the peer after which MonitorScheduler ends the
  /// watch.
  static constexpr Duration usual_grace = 3s;

  /// `returns` must outlive the object.
  LostCarriers(Loop& loop, NetworkReturns& returns, NetworkReturns::Hint hint, NetworkReturns::Reader read,
               Duration grace = usual_grace)
      : loop_{loop}, returns_{returns}, hint_{std::move(hint)}, read_{std::move(read)}, grace_{grace} {}

  /// No address ends the watch.
  void set(const ObjectId& resource, const std::optional<net::IpAddress>& address);
  void clear();
  /// Links or addresses have changed.
  void look();
  /// Why this operation fails although its agent is content; empty if it does not.
  [[nodiscard]] std::string objection(const RunAgent& order);
  /// After NetworkReturns has been told, which only guesses the interface.
  void operation_ended(const RunAgent& order);

 private:
  struct Failure {
    net::IpAddress address;
    std::string link;
    bool fresh = true;  ///< of the operation that is ending
  };

  Loop& loop_;
  NetworkReturns& returns_;
  NetworkReturns::Hint hint_;
  NetworkReturns::Reader read_;
  Duration grace_;
  std::map<ObjectId, net::IpAddress> watched_;
  std::map<std::string, Instant> dead_since_;  ///< by link, so that a restart of the address earns no new grace
  std::map<ObjectId, Timer> lost_;             ///< armed during the grace
  std::map<ObjectId, Failure> failed_;         ///< until the next start has ended
};

}  // namespace duet::execd
