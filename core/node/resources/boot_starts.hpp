// SPDX-License-Identifier: Apache-2.0
// BootStarts: tells duet-execd which units must not start at boot, and records the links that it removes for that.
#pragma once

#include <vector>

#include "core/node/services/component.hpp"

namespace duet::node {

class BootStarts : public Component {
 public:
  explicit BootStarts(Services& services) : Component{services} {}

  void poll();
  void link_removed(const BootLinkRemoved& removed);

  void on_config_changed() override { is_outdated_ = true; }
  void on_executor_connected(const ExecWelcome& welcome) override;
  void on_executor_lost() override { has_executor_ = false; }

 private:
  bool has_executor_ = false;  ///< one that looks at its machine's units
  bool is_outdated_ = true;
  std::vector<ManagedUnit> sent_;  ///< to the current duet-execd
};

}  // namespace duet::node
