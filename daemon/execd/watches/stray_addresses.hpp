// SPDX-License-Identifier: Apache-2.0
// StrayAddresses: reports an address that is on this node although its resource must not run here. No recovery follows:
// keepalived and network managers add an address again at once, and each recovery would restart its whole group.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "daemon/execd/watches/network_returns.hpp"
#include "platform/loop/loop.hpp"

namespace duet::execd {

class StrayAddresses {
 public:
  /// Receives the description of a stray address after each check; empty if there is none.
  using Report = std::function<void(const std::string&)>;

  /// `pause` gathers changes, and lets duetd end the watch of an address that it starts here.
  StrayAddresses(Loop& loop, Report report, NetworkReturns::Reader read, Duration pause = 1s)
      : report_{std::move(report)}, read_{std::move(read)}, pause_{pause}, next_look_{loop, [this] {
                                                                                        report_(find());
                                                                                      }} {}

  /// Ignores resources that are not IP addresses.
  void watch(const WatchResource& request);
  void unwatch(const ObjectId& resource);
  void clear();
  /// Call when links or addresses have changed.
  void look();

 private:
  struct Watched {
    net::IpAddress address;
    std::string nic;
  };
  [[nodiscard]] std::string find() const;

  Report report_;
  NetworkReturns::Reader read_;
  Duration pause_;
  std::map<ObjectId, Watched> watched_;
  Timer next_look_;
};

}  // namespace duet::execd
