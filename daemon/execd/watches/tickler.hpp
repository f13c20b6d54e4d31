// SPDX-License-Identifier: Apache-2.0
// Tickler: makes the clients of a floating address notice that this node has taken it over. It sends only from an
// address that a start has just added, and no operation waits for it.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "core/message/exec.hpp"
#include "core/message/planned_work.hpp"
#include "daemon/execd/common/errand_file.hpp"
#include "platform/loop/loop.hpp"
#include "platform/net/ip_address.hpp"

namespace duet::execd {

/// Sends one packet to each client, from a worker thread.
void tickle_in_background(Loop& loop, const ClientList& clients);

class Tickler {
 public:
  using Send = std::function<void(Loop&, const ClientList&)>;
  Tickler(Loop& loop, const Settings& settings, Send send = tickle_in_background);

  /// Finds the addresses with tickle-clients=true, and publishes them for duet-admind.
  void configure(const std::vector<ReadinessSubject>& subjects);
  void operation_began(const RunAgent& order);
  void operation_ended(const RunAgent& order, const OpOutcome& outcome);
  /// A list that comes during the start waits for its end. Error: refused.
  [[nodiscard]] Result<void> take(ClientList clients);

 private:
  struct Takeover {
    net::IpAddress address;
    std::optional<Instant> started = {};  ///< empty while the start runs
    ClientList clients = {};
    std::size_t round = 0;
    Instant due = {};
  };
  void send_due();

  Loop& loop_;
  ErrandFile file_;
  Send send_;
  std::map<ObjectId, Takeover> takeovers_;
  Timer next_;
};

}  // namespace duet::execd
