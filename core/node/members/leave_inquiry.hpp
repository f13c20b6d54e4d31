// SPDX-License-Identifier: Apache-2.0
// LeaveInquiry: renews the peer's clean leave (E5) after this node has booted, so that the peer need not be fenced.
//
// The record of an earlier boot proves nothing, because a duetd may have run on the peer since (S3e). The peer's
// farewell rules that out: the duetd that left has written it, and any later one erases it first (ADR 0059). A duetd
// that starts after the answer is in the same position as one that starts after any other clean leave.
#pragma once

#include <cstdint>
#include <optional>

#include "core/node/fencing/evidence.hpp"

namespace duet::node {

class LeaveInquiry : public Component {
 public:
  LeaveInquiry(Services& services, EvidenceLog& evidence)
      : Component{services}, fencer_{services.fencer}, evidence_{evidence} {}

  void poll();
  void answered(const FarewellAnswered& answer);
  /// The first answer may still come in time, and the startup fencing waits for it.
  [[nodiscard]] bool awaits_first_answer() const { return questions_ == 1 && answer_would_count(); }

  void on_boot_known() override;
  void on_peer_down(const Evidence& /*evidence*/) override { leave_.reset(); }

 private:
  [[nodiscard]] bool may_renew() const;
  [[nodiscard]] bool answer_would_count() const;
  void renew();

  const Fencer& fencer_;
  EvidenceLog& evidence_;
  std::optional<Evidence> leave_;  ///< from the ledger, for as long as it may be renewed
  Incarnation leaver_;             ///< the last one that the ledger has seen join
  std::uint64_t questions_ = 0;
  std::optional<Instant> asked_at_;  ///< of the newest question, until it is answered
  Instant next_question_;
  bool has_told_refusal_ = false;
};

}  // namespace duet::node
