// SPDX-License-Identifier: Apache-2.0
// Power: what the helper does for one order. Off is believed only when the hypervisor says so a second time; a reboot
// is off, verified, on, also for a domain that was off already. Blocks; several threads at once.
#pragma once

#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "core/fencehost/holds.hpp"
#include "core/fencehost/permissions.hpp"
#include "core/fencehost/power_wire.hpp"
#include "daemon/virtd/domain_ends.hpp"
#include "platform/virt/hypervisor.hpp"

namespace duet::virtd {

inline constexpr Duration order_fresh = 2s;  ///< an older order is not carried out: nobody waits for it any more
inline constexpr Duration off_limit = 15s;   ///< as the original; within the lane's 20 s. Nothing is destroyed later
inline constexpr Duration on_limit = 18s;    ///< counted from the order, so that the lane's limit holds
/// Half of the shortest token, so that every pause that can make corosync lose a node is seen.
inline constexpr Duration pause_watch_interval = 500ms;
inline constexpr Duration look_interval = 20ms;
/// Before an unexplained domain is called off, or started: all hosts get the request, and the one that has the domain
/// may be busy. The agent hears each out that has called it by then; after a start it has left.
inline constexpr Duration others_first = 500ms;
inline constexpr Duration start_again_after = 500ms;  ///< a container's start may fail right after its end

/// Time, so that tests need none.
struct Clock {
  std::function<Instant()> now;
  std::function<void(Duration)> sleep;
};

class Power {
 public:
  Power(virt::Hypervisor& hypervisor, const fencehost::Permissions& permissions, Clock clock,
        Duration pause_hold = fencehost::pause_hold_default)
      : hypervisor_{hypervisor}, permissions_{permissions}, clock_{std::move(clock)}, holds_{pause_hold} {}

  /// Carries out everything but a list. `requester_there` is asked immediately before the hypervisor is told to change
  /// something (S5, S8). `tell` gets what is known before the end: off_verified.
  [[nodiscard]] fencehost::Outcome carry_out(const fencehost::Order& order,
                                             const std::function<bool()>& requester_there,
                                             const std::function<void(const fencehost::Outcome&)>& tell);
  /// What the source of this order may see. Error: as Hypervisor::list().
  [[nodiscard]] Result<std::vector<xvm::HostRecord>> list(const fencehost::Order& order);
  /// Call it every pause_watch_interval: a request may come just after the pause that caused it has ended.
  void watch_pauses();
  [[nodiscard]] DomainEnds& ends() { return ends_; }

 private:
  struct Task;
  struct Gone {
    virt::Domain domain;
    std::string definition;  ///< empty: not known
    Instant since{};
  };
  [[nodiscard]] fencehost::Outcome find(Task& task);
  [[nodiscard]] bool is_cut_off(const virt::Domain& domain);
  void apply_holds(const Task& task, fencehost::Outcome& found);
  void observe(const std::string& uuid, fencehost::Activity activity);
  [[nodiscard]] fencehost::Outcome switch_off(Task& task);
  [[nodiscard]] fencehost::Outcome switch_on(Task& task);
  [[nodiscard]] fencehost::Outcome end_migration(Task& task);
  [[nodiscard]] fencehost::Outcome verify_off(Task& task, const std::string& trouble);
  [[nodiscard]] Result<void> start(Task& task);
  [[nodiscard]] fencehost::Outcome unknown(Task& task);
  [[nodiscard]] std::optional<Gone> known_gone(const std::string& name_or_uuid);
  void remember_gone(const virt::Domain& domain, const std::string& definition);
  void forget_gone(const virt::Domain& domain);

  virt::Hypervisor& hypervisor_;
  const fencehost::Permissions& permissions_;
  Clock clock_;
  std::mutex mutex_;
  fencehost::Holds holds_;
  /// Transient domains that were verified off here and are not known to the hypervisor any more; oldest first.
  std::deque<Gone> gone_;
  DomainEnds ends_{hypervisor_, permissions_};
};

}  // namespace duet::virtd
