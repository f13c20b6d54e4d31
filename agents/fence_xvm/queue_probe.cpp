// SPDX-License-Identifier: Apache-2.0
// See queue_probe.hpp.
#include "agents/fence_xvm/queue_probe.hpp"

#include "agents/fence_xvm/callback_port.hpp"

namespace duet::xvm {

namespace {

/// Slightly shorter than the time for which fence_virtd blocks when its callback is dropped.
constexpr Duration probe_interval = 4s;

}  // namespace

QueueProbe::QueueProbe(net::Family family) : listener_{listen_on_free_port(family, port_)}, watch_{port_} {}

QueueProbe::Step QueueProbe::after_refusal(const net::IpAddress& host, Instant now) {
  Sent& sent = sent_[host];
  if (!listener_ || (sent.count > 0 && now - sent.last < probe_interval)) return Step::wait;
  sent = {sent.count + 1, now};
  if (sent.count == 1) return Step::send;
  return sent.count == 2 ? Step::send_again : Step::give_up;
}

}  // namespace duet::xvm
