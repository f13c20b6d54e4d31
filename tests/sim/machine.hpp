// SPDX-License-Identifier: Apache-2.0
// What a program that runs on a simulated node may use of it.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "core/message/exec.hpp"
#include "core/model/state/state.hpp"
#include "core/trace/trace.hpp"
#include "tests/sim/scheduler.hpp"

namespace duet::sim {

class Machine {
 public:
  virtual ~Machine() = default;
  /// Runs the task after `delay`, unless this boot has ended; while the node is paused it waits.
  virtual void in_boot(Duration delay, Scheduler::Task task) = 0;
  /// Records an event; node and boot are filled in.
  virtual void emit(TraceEvent event) = 0;
  virtual void reboot(const std::string& why) = 0;
  virtual void rely_on_sbd(bool relied_on) = 0;
  /// As crm_attribute does for an agent, but without waiting for the answer. Lost while duetd does not run.
  virtual void write_attribute(AttributeKind kind, const std::string& name, std::optional<std::string> value) = 0;
  /// The boot of the other node; empty while it is off.
  [[nodiscard]] virtual std::string peer_boot() = 0;
  /// Calls `release`, then makes the resource run on the other node. False, and neither, if that node is frozen, or has
  /// another boot by now.
  [[nodiscard]] virtual bool send_to_peer(const std::string& resource, const std::string& boot,
                                          const std::function<void()>& release) = 0;
  /// What a question for the address of this resource would bring now.
  [[nodiscard]] virtual AddressHeard ask_network(const std::string& resource, bool of_neighbours) = 0;
  /// CLOCK_BOOTTIME of this boot.
  [[nodiscard]] virtual Instant clock() const = 0;
  [[nodiscard]] virtual std::string boot_id() const = 0;
};

}  // namespace duet::sim
