// SPDX-License-Identifier: Apache-2.0
// SelfFence: reboots this machine when it is alive although the peer may run its resources (S6).
#pragma once

#include <optional>
#include <string>

#include "core/node/services/component.hpp"

namespace duet::node {

class SelfFence : public Component {
 public:
  explicit SelfFence(Services& services) : Component{services} {}

  /// Begins the reboot. The node makes no further decisions.
  void begin(const std::string& why);
  [[nodiscard]] bool has_begun() const { return why_.has_value(); }
  /// Repeats the reboot request, because duet-execd may be restarting and nothing else stops the local resources.
  void poll();

  void on_executor_connected(const ExecWelcome& /*welcome*/) override { due_ = now(); }
  void check() const override;

 private:
  std::optional<std::string> why_;  ///< never reset
  Instant due_;                     ///< when the next reboot request is due
};

}  // namespace duet::node
