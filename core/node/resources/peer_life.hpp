// SPDX-License-Identifier: Apache-2.0
// PeerLife: whether any program still runs on a lost peer whose kernel answers for an address (S26). It asks the peer's
// duet-admind for a farewell, because every release answers that, and takes any answer for a sign of life.
#pragma once

#include <optional>

#include "core/node/resources/address_questions.hpp"

namespace duet::node {

class PeerLife : public Component {
 public:
  explicit PeerLife(Services& services) : Component{services} {}

  /// Call in each poll while the result is wanted.
  void ask(NodeId peer);
  void answered(const FarewellAnswered& answer);
  /// Whether its duetd and its duet-admind have both been silent for the detection time.
  [[nodiscard]] bool is_silent(NodeId peer);
  void forget();

  void on_pause() override { forget(); }

 private:
  std::uint64_t question_ = question_base(Asker::life);
  Instant next_question_;
  std::optional<Instant> unanswered_since_;  ///< the first question after the last sign of life
  Instant sign_;
};

}  // namespace duet::node
