// SPDX-License-Identifier: Apache-2.0
// UnitGates: tells duet-execd which resources systemd must not start by itself, and records the links that it removes.
#pragma once

#include <optional>

#include "core/node/services/component.hpp"

namespace duet::node {

class UnitGates : public Component {
 public:
  explicit UnitGates(Services& services) : Component{services} {}

  void poll();
  void link_removed(const BootLinkRemoved& removed);

  void on_config_changed() override { is_outdated_ = true; }
  void on_executor_connected(const ExecWelcome& welcome) override;
  void on_executor_lost() override { has_executor_ = false; }

 private:
  bool has_executor_ = false;
  bool is_outdated_ = true;
  std::optional<GateUnits> sent_;  ///< to the current duet-execd, which may have a gate left from an earlier boot
};

}  // namespace duet::node
