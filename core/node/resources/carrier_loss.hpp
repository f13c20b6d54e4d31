// SPDX-License-Identifier: Apache-2.0
// CarrierLoss: decides whether an address that has lost its carrier may fail without the grace period. That is so only
// if the cluster's ring still works after the loss, and the other node has a carrier.
#pragma once

#include <cstdint>

#include "core/node/base/heartbeat.hpp"

namespace duet::node {

class CarrierLoss : public Component {
 public:
  CarrierLoss(Services& services, Heartbeat& heartbeat) : Component{services}, heartbeat_{heartbeat} {}

  /// duet-execd has seen a sign that the resource has failed.
  void hinted(const ObjectId& resource);
  void poll();

  /// True for a moment after a hint, once heartbeats have shown that the peer can still be reached.
  [[nodiscard]] bool is_peer_reached() const { return stage_ == Stage::reached; }
  [[nodiscard]] bool moves_at_once(const Primitive& primitive) const;

  void on_pause() override { stage_ = Stage::idle; }

 private:
  enum class Stage : std::uint8_t { idle, first_tick, pause, second_tick, reached };
  void enter(Stage stage);

  Heartbeat& heartbeat_;
  Stage stage_ = Stage::idle;
  Instant since_;  ///< the beginning of the stage
};

}  // namespace duet::node
