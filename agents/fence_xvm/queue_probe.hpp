// SPDX-License-Identifier: Apache-2.0
// QueueProbe: a port that no earlier agent has named. A host works through its requests in order, so its call to this
// port shows that the stale ones are gone, even if a firewall of this machine drops that call.
#pragma once

#include <map>

#include "agents/fence_xvm/callback_watch.hpp"
#include "core/base/time.hpp"

namespace duet::xvm {

class QueueProbe {
 public:
  enum class Step : std::uint8_t {
    wait,
    send,
    send_again,
    give_up,  ///< the host's calls to this port are invisible, for example because of an external firewall
  };
  explicit QueueProbe(net::Family family);

  /// What to do about a host whose calls to the fixed port have just been refused.
  [[nodiscard]] Step after_refusal(const net::IpAddress& host, Instant now);
  [[nodiscard]] std::optional<net::IpAddress> next_caller() { return watch_.next_caller(); }
  [[nodiscard]] std::uint16_t port() const { return port_; }
  [[nodiscard]] const UniqueFd& listener() const { return listener_; }

 private:
  struct Sent {
    unsigned count = 0;
    Instant last;
  };
  std::uint16_t port_ = 0;
  UniqueFd listener_;
  CallbackWatch watch_;
  std::map<net::IpAddress, Sent> sent_;
};

}  // namespace duet::xvm
