// SPDX-License-Identifier: Apache-2.0
// CallbackPort: the TCP port on which the agent awaits the hosts' callbacks. That is the fixed port whenever this agent
// can acquire it, and any free port if the fixed one stays unavailable (ADR 0019).
#pragma once

#include <optional>
#include <string>

#include "agents/fence_xvm/shared_port.hpp"
#include "core/base/time.hpp"
#include "core/xvm/agent_options.hpp"

namespace duet::xvm {

/// Listens on a free port, and sets `number` to it. Empty, with errno set, if that fails.
[[nodiscard]] UniqueFd listen_on_free_port(net::Family family, std::uint16_t& number);

class CallbackPort {
 public:
  CallbackPort(const AgentOptions& options, bool changes_power);

  /// Tries to get the fixed port; does not block. True if number() is new, so that a request must name it.
  [[nodiscard]] bool acquire(Instant now);
  /// Releases the fixed port or stops waiting for it. Connections stay open. `answered`: no callback is outstanding.
  void release(bool answered);
  /// Whether another agent waits for the fixed port and this one has held it long enough. `called`: a host connected.
  [[nodiscard]] bool should_yield(Instant now, bool called) const;
  /// The time until the next acquire() or should_yield(). No event signals that the fixed port is free or wanted.
  [[nodiscard]] Duration poll_interval(Instant now) const;

  /// The port for a request to name; 0 if there is none now.
  [[nodiscard]] std::uint16_t number() const { return fixed_ ? wanted_ : free_number_; }
  [[nodiscard]] bool lacks_fixed() const { return wanted_ != 0 && !fixed_; }
  [[nodiscard]] const UniqueFd& fixed() const { return fixed_; }
  [[nodiscard]] const UniqueFd& free() const { return free_; }
  [[nodiscard]] unsigned turns() const { return turns_; }
  /// Whether `host` may still call the fixed port for a request of an earlier agent.
  [[nodiscard]] bool expects_stale_call(const net::IpAddress& host) const {
    return earlier_.last_is_unanswered() || must_catch_up(host);
  }
  /// Whether this agent must expect call-backs for earlier requests from `host` until caught_up(), with no timeout.
  [[nodiscard]] bool must_catch_up(const net::IpAddress& host) const { return earlier_.must_catch_up(host); }
  void stale_calls_ended() { earlier_.answered(); }
  /// Records that `host` has reached a request of this turn. `served`: it got the proof and will not call again for it.
  void caught_up(const net::IpAddress& host, bool served);
  /// Not empty if not even a free port can be opened.
  [[nodiscard]] const std::string& error() const { return error_; }

 private:
  [[nodiscard]] bool open_free();

  bool changes_power_;
  net::Family family_;
  std::uint16_t wanted_;  ///< 0: only a free port
  Duration turn_patience_;
  SharedPort shared_;  // before the sockets, so that the port is closed when the next agent gets its turn
  UniqueFd fixed_;
  UniqueFd free_;
  std::uint16_t free_number_ = 0;
  unsigned turns_ = 0;
  Instant turn_began_;
  std::optional<Instant> waits_since_;
  OpenRequests earlier_;  ///< without this agent's request
  OpenRequests stored_;
  std::string error_;
};

}  // namespace duet::xvm
