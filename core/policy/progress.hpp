// SPDX-License-Identifier: Apache-2.0
// What the needs of all resources mean for the edges between their operations: which actions are under way, which may
// wait for ever, and which dependants are still up.
#pragma once

#include <optional>
#include <vector>

#include "core/policy/recovery.hpp"

namespace duet::policy {

/// The progress of one action of one resource, on any node.
struct ActionProgress {
  bool under_way = false;  ///< in progress, or planned with only other operations in its way
  bool held_up = false;    ///< the action waits, directly or not, for an administrator; only set where needed
  bool stuck = false;      ///< the action failed, or a fencing will imply it: not done, but no operation is planned
};

/// A copy that must be down before another resource stops or starts.
struct Dependant {
  const OrderEdge& order;  ///< the first ordering constraint on the path to the copy
  std::size_t resource = 0;
  std::size_t node = 0;
};

class Progress {
 public:
  Progress(const Assessment& facts, const Placement& placed, const std::vector<Need>& needs);

  [[nodiscard]] const ActionProgress& of(std::size_t resource, OrderAction action) const {
    return action == OrderAction::start ? resources_[resource].start : resources_[resource].stop;
  }
  /// Whether the copy is not certainly down: active, starting, stopping or not probed.
  [[nodiscard]] bool is_up(std::size_t resource, std::size_t node) const;
  /// Whether the resource still has to stop on `node`.
  [[nodiscard]] bool leaves(std::size_t resource, std::size_t node) const;
  /// Whether the resource or one of its dependencies is not yet probed on every node, and so may prove unable to run.
  [[nodiscard]] bool is_doubtful(std::size_t resource) const { return resources_[resource].doubtful; }
  /// The copies that are up and follow this copy by symmetrical orders, even through resources that are down.
  [[nodiscard]] std::vector<Dependant> dependants(std::size_t resource, std::size_t node) const;

 private:
  struct OfResource {
    ActionProgress start;
    ActionProgress stop;
    bool doubtful = false;
  };
  struct Spot {
    std::size_t resource = 0;
    std::size_t node = 0;
  };
  void observe(std::size_t i);
  [[nodiscard]] std::optional<Spot> first_up_after(const OrderEdge& order, std::size_t node) const;
  void find_first_up();
  void spread_doubt();
  void spread_held_up();
  [[nodiscard]] bool stop_is_held_up(std::size_t i) const;
  [[nodiscard]] bool start_is_held_up(std::size_t i) const;
  [[nodiscard]] bool is_held_up_by_order(std::size_t i, OrderAction action) const;
  [[nodiscard]] bool is_held_up_by_dependant(std::size_t i, std::size_t node, OrderAction action) const;

  const Assessment& facts_;
  const Picture& picture_;
  const Placement& placed_;
  const std::vector<Need>& needs_;
  std::vector<OfResource> resources_;
  /// Indexed like Assessment::copies: the copy itself if it is up, else the first one behind it by mandatory orders.
  std::vector<std::optional<Spot>> first_up_;
};

}  // namespace duet::policy
