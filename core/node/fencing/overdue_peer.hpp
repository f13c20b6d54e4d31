// SPDX-License-Identifier: Apache-2.0
// OverduePeerCheck: queries the fence device when the peer's heartbeat is overdue, long before corosync reports a loss
// (S4(g)). PowerStateCheck evaluates the answer.
#pragma once

#include <vector>

#include "core/node/fencing/notices.hpp"

namespace duet::node {

class OverduePeerCheck : public Component {
 public:
  OverduePeerCheck(Services& services, const Heartbeat& heartbeat, PowerStateCheck& power)
      : Component{services},
        fencer_{services.fencer},
        states_{services.fencer.power_states()},
        heartbeat_{heartbeat},
        power_{power} {}

  void poll(NodeId target);
  void on_fence_agent_ended(const RunEnded& ended) override;

 private:
  /// The power supplies of the first level that would act on the target; empty unless the "off" of each is trusted.
  [[nodiscard]] std::vector<DeviceStep> power_state_steps(const Node& target) const;

  const Fencer& fencer_;
  PowerStates& states_;
  const Heartbeat& heartbeat_;
  PowerStateCheck& power_;
  bool met_duet_virtd_ = false;  ///< fence_xvm is worth asking; each answer must still come from duet-virtd
};

}  // namespace duet::node
