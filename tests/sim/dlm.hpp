// SPDX-License-Identifier: Apache-2.0
// The dlm_controld of each node, which the clone `web` stands for: when it loses its peer, and its fence program.
#pragma once

#include <array>
#include <cstdint>
#include <string>

#include "core/message/admin.hpp"

namespace duet::sim {

class World;

class SimDlm {
 public:
  explicit SimDlm(World& world);
  /// Aborts the run if DLM may recover locks that the peer still holds (S25).
  void answered(int node, const AdminReply& reply);

 private:
  struct Daemon {
    std::string boot;           ///< empty: the daemon does not run
    std::uint64_t life = 0;     ///< counts the daemon's starts and ends
    std::uint64_t partner = 0;  ///< `life` of the peer's daemon when the two daemons met; 0: none
    bool has_lost_partner = false;
  };
  void tick();
  void observe();
  void act(int node);
  Daemon& daemon(int node) { return daemons_.at(static_cast<std::size_t>(node)); }

  World& world_;
  std::array<Daemon, 2> daemons_;
};

}  // namespace duet::sim
