// SPDX-License-Identifier: Apache-2.0
// Dampening: a changed attribute takes effect after its delay, on both nodes together. A gateway that vanishes for both
// therefore moves nothing. The coordinator's clock decides, and the stream tells both nodes.
#pragma once

#include <map>
#include <string>

#include "core/node/services/component.hpp"

namespace duet::node {

class Dampening : public Component {
 public:
  explicit Dampening(Services& services) : Component{services} {}

  void poll();

  void on_new_epoch() override;

 private:
  struct Timer {
    std::uint64_t clock = 0;  ///< summed over the attributes of that name, so each write restarts the timer
    Instant due;
    bool sent = false;  ///< AttributeSettled was sent in the current epoch
  };
  void follow_state();

  std::map<std::string, Timer> timers_;  ///< for each name with a value that is not in force
};

}  // namespace duet::node
