// SPDX-License-Identifier: Apache-2.0
// SbdReliance: systemd stops sbd together with corosync, also after duetd has ended without stopping its resources. The
// peer would then mistake an unread sbd message for a successful fencing, so this node has to reset itself.
#pragma once

#include <functional>
#include <string>

#include "daemon/execd/common/settings.hpp"
#include "platform/loop/loop.hpp"

namespace duet::execd {

class SbdReliance {
 public:
  struct Hooks {
    std::function<bool()> has_duetd;  ///< a running duetd reports the state of sbd to the peer
    std::function<bool()> runs_resources;
    std::function<void()> reset_node;
  };
  /// Restores the reliance that an earlier process of this boot recorded. `settings` must outlive the object.
  SbdReliance(Loop& loop, const Settings& settings, Hooks hooks);

  void set(bool relied_on);
  /// Checks sbd now, and every second while the peer relies on it.
  void look();

 private:
  void remember(std::string daemon);

  const Settings& settings_;
  Hooks hooks_;
  std::string file_;
  std::string daemon_;  ///< the identity of the sbd that the peer relies on; empty: it relies on none
  Timer next_look_;
};

}  // namespace duet::execd
