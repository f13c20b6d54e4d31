// SPDX-License-Identifier: Apache-2.0
// What the fencer is asked to do, and what it reports.
#pragma once

#include <cstdint>
#include <string>

#include "core/fencing/race.hpp"

namespace duet {

/// A request to fence a node. Two requests belong to the same job if their target and boot are equal.
struct FenceRequest {
  NodeId target;
  std::string target_name;
  BootId boot;
  CauseKind cause{};
  Sentence why;
  FenceAction action = FenceAction::reboot;
  FenceRace race = {};

  /// True if an administrator requested the fencing or the target is already off: no race needs a delay to decide it.
  [[nodiscard]] bool is_urgent() const { return cause == CauseKind::administrator || cause == CauseKind::notice; }
};

struct FencerNote {
  enum class Kind { cause, delay, dispatch, device_result, done, failed, cancelled, switched_on } kind{};
  FenceRequest request;
  std::string request_id;
  std::string device;
  std::string step;  ///< off, status, on
  Sentence text;
  bool ok = false;
  std::uint32_t attempt = 0;
  Duration delay{0};        ///< the longest wait between the cause and the power-off
  std::size_t asked{0};     ///< the number of devices that are asked for the power state first
  Duration took{0};         ///< the agent's run time; for `done`, the time since the cause arose
  bool verified = false;    ///< for `done`: a status query has confirmed "off" on every device
  bool trusts_off = false;  ///< "off" from all queried devices ends the wait (fence_xvm: only via duet-virtd)
  Duration slot_wait{0};    ///< for `delay` after a failure: the time until this node's next slot
  Duration longest_slot_wait{0};
  Duration off_time{0};            ///< device_result of a power-off: see off_time()
  std::uint64_t timed_outlet = 0;  ///< set if `off_time` counts for the fencing delay: the device answered throughout
  bool at_fabric = false;          ///< for `done`: the machine was cut off, and may still run
  bool device_failed = false;      ///< for `device_result`: the power-off or its verification has failed
};

}  // namespace duet
