// SPDX-License-Identifier: Apache-2.0
// The changes that concern many components of a node. Each component resets its own state when it is notified.
#pragma once

#include <cstddef>
#include <vector>

#include "core/message/exec.hpp"
#include "core/model/state/state.hpp"

namespace duet::node {

/// Lengths of everything that could grow (S22). Each component adds its own share.
struct ResourceUse {
  std::size_t writes = 0;
  std::size_t requests = 0;
  std::size_t messages = 0;
  std::size_t orders = 0;
  std::size_t results = 0;
  std::size_t resources = 0;
  std::size_t lanes = 0;
  std::size_t agents = 0;
  std::size_t watches = 0;
  std::size_t expiries = 0;
  std::size_t causes = 0;
  std::size_t commits = 0;
  std::size_t events = 0;
};

class Observers;

/// Observers are notified in the order of their construction, so a component is notified after those that it uses.
class Observer {
 public:
  Observer(const Observer&) = delete;
  Observer& operator=(const Observer&) = delete;

  /// duet-execd has reported the boot id and the start counter. Happens once, before on_executor_connected().
  virtual void on_boot_known() {}
  /// Agents that the previous duet-execd ran may be lost.
  virtual void on_executor_connected(const ExecWelcome& /*welcome*/) {}
  virtual void on_executor_lost() {}
  /// The process was not scheduled for more than limits::loop_gap, so anything that it knows may be outdated (S12).
  virtual void on_pause() {}
  /// Messages of this node that have not been delivered yet never will be.
  virtual void on_new_epoch() {}
  /// The channel has begun to apply this node's messages without corosync.
  virtual void on_solo() {}
  /// The effective configuration has changed, or the shared state was replaced.
  virtual void on_config_changed() {}
  /// Evidence that the peer is down has been applied to the shared state.
  virtual void on_peer_down(const Evidence& /*evidence*/) {}
  /// Run numbers are unique, so at most one observer recognizes this one.
  virtual void on_fence_agent_ended(const RunEnded& /*ended*/) {}
  /// The fencer has got the metadata of an agent.
  virtual void on_fence_agent_known() {}

  virtual void add_use(ResourceUse& /*use*/) const {}
  /// Aborts if an invariant of the component is broken. Called between two steps.
  virtual void check() const {}

 protected:
  explicit Observer(Observers& observers);
  virtual ~Observer() = default;
};

class Observers {
 public:
  template <class Hook, class... Arguments>
  void notify(Hook hook, Arguments&... arguments) const {
    for (Observer* observer : all_) (observer->*hook)(arguments...);
  }

 private:
  friend class Observer;
  std::vector<Observer*> all_;  ///< every observer lives as long as the node
};

inline Observer::Observer(Observers& observers) {
  observers.all_.push_back(this);
}

}  // namespace duet::node
