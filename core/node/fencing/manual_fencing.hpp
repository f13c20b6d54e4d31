// SPDX-License-Identifier: Apache-2.0
// ManualFencing: an administrator's order to fence a node, from its delivery until it has an outcome.
#pragma once

#include <optional>

#include "core/node/base/learnt_delay.hpp"

namespace duet::node {

class ManualFencing : public Component {
 public:
  ManualFencing(Services& services, const LearntDelay& delay) : Component{services}, delay_{delay} {}

  /// Both nodes apply the request. It is valid only as long as the administrator waits.
  void order(const FenceNode& request, Instant until) {
    if (request.target == self()) {
      targeted_until_ = until;
    } else {
      order_ = Ordered{request, state_.node(request.target).incarnation.boot, until};
    }
  }
  /// The fencing of that node has succeeded or failed.
  void ended(NodeId target) {
    if (order_ && order_->request.target == target) order_.reset();
    if (target == self()) targeted_until_ = now() + delay_.value();  // a last query may follow
  }
  void peer_rebooted() { order_.reset(); }

  [[nodiscard]] std::optional<FenceAction> action_against(NodeId target, const BootId& boot) const {
    const bool valid = order_ && now() < order_->until && order_->request.target == target && order_->boot == boot;
    return valid ? std::optional{order_->request.action} : std::nullopt;
  }
  [[nodiscard]] bool targets_this_node() const { return now() < targeted_until_; }
  [[nodiscard]] std::optional<Instant> valid_until() const {
    return order_ ? std::optional{order_->until} : std::nullopt;
  }

  void on_peer_down(const Evidence& /*evidence*/) override { order_.reset(); }

 private:
  struct Ordered {
    FenceNode request;
    BootId boot;  ///< the target's boot at delivery; the request does not apply to a later boot
    Instant until;
  };
  const LearntDelay& delay_;
  std::optional<Ordered> order_;  ///< the request to fence the peer
  Instant targeted_until_;        ///< the peer may fence this node on request until then
};

}  // namespace duet::node
