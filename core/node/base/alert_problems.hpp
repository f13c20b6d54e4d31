// SPDX-License-Identifier: Apache-2.0
// AlertProblems: why alerts are not being delivered, on this node and on the other. Shown, never read by a decision.
#pragma once

#include <string>
#include <vector>

#include "core/model/state/state.hpp"

namespace duet {

class AlertProblems {
 public:
  /// set_own() keeps as many problems as a heartbeat can carry. Both setters return whether anything has changed.
  bool set_own(std::vector<Sentence> problems);
  bool set_peer(NodeId peer, const std::vector<Sentence>& problems);

  [[nodiscard]] const std::vector<Sentence>& own() const { return own_; }
  /// This node's problems, and the peer's while the peer is in the cluster.
  [[nodiscard]] std::vector<Sentence> current(const ClusterState& state) const;

 private:
  std::vector<Sentence> own_;
  NodeId peer_;
  std::vector<Sentence> of_peer_;
};

}  // namespace duet
