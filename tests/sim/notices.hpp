// SPDX-License-Identifier: Apache-2.0
// What the host of the two machines says when one of them ends, and what becomes of it on the way: lost, late, said
// again long after. False ones, too: who has the key of the notices, or an old one, says what he likes.
#pragma once

#include <cstdint>

#include "core/xvm/notice.hpp"
#include "tests/sim/rng.hpp"

namespace duet::sim {

class World;

class SimNotices {
 public:
  explicit SimNotices(World& world);
  /// The machine has no power any more.
  void ended(int node);
  /// The host adds to its answer "on" where that machine runs.
  void running(int listener, int about);
  /// Somebody says that this machine has ended.
  void pretend(int node, std::uint64_t salt);

 private:
  void tell_after(Duration delay, int about, xvm::MachineEnd how);
  void deliver_after(Duration delay, int listener, const xvm::Notice& notice);
  World& world_;
  Rng rng_;
};

}  // namespace duet::sim
