// SPDX-License-Identifier: Apache-2.0
// Notifier decides whom the host tells that a domain has ended, and how often: the nodes that may act on it by the
// groups, else whoever listens to the multicast group. Datagrams get lost, so each notice is sent three times. Pure.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "core/base/time.hpp"
#include "core/fencehost/permissions.hpp"
#include "core/fencehost/power_wire.hpp"

namespace duet::fencehost {

struct NoticeToSend {
  xvm::Datagram datagram{};
  std::vector<net::IpAddress> to;  ///< none: the multicast group, or the nodes that have used the TCP listener
};

class Notifier {
 public:
  /// `keys`: of the notices (xvm::notice_key), one for each fence key that is valid; none: nobody is told anything.
  /// `sender` is new at each start of the daemon. `permissions` must outlive it.
  Notifier(std::vector<Sha256> keys, const Permissions& permissions, std::uint64_t sender)
      : keys_{std::move(keys)}, permissions_{permissions}, sender_{sender} {}

  void ended(Instant now, const Ended& domain);
  /// Tells one node where a domain runs. Two such notices with the same sender and lane show it that this daemon lets
  /// only one of two nodes fence the other.
  void running(Instant now, const net::IpAddress& to, const DomainId& domain, LaneId lane, bool cut_off = false);
  /// What is to be sent now.
  [[nodiscard]] std::vector<NoticeToSend> take(Instant now);
  [[nodiscard]] std::optional<Instant> next_wakeup() const;
  /// Of the ends that were told.
  [[nodiscard]] std::uint64_t count() const { return ends_; }

 private:
  void queue(Instant now, const xvm::Notice& notice, const std::vector<net::IpAddress>& to);

  static constexpr std::array<Duration, 3> after{0ms, 20ms, 100ms};  ///< the end of the domain
  static constexpr std::size_t waiting_max = 1024;  ///< a host that goes down ends all its domains; the oldest go first
  struct Waiting {
    NoticeToSend notice;
    Instant ended{};
    std::size_t sent = 0;
    [[nodiscard]] Instant due() const { return ended + after.at(sent); }
  };
  std::vector<Sha256> keys_;
  const Permissions& permissions_;
  std::uint64_t sender_;
  std::uint64_t sequence_ = 0;
  std::uint64_t ends_ = 0;
  std::deque<Waiting> waiting_;
};

}  // namespace duet::fencehost
