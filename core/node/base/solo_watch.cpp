// SPDX-License-Identifier: Apache-2.0
// See solo_watch.hpp.
#include "core/node/base/solo_watch.hpp"

#include "core/base/format.hpp"
#include "core/base/limits.hpp"

namespace duet::node {

namespace {

constexpr Duration ring_forming = 10s;  ///< on a lossy network, in addition to corosync's timeouts

}  // namespace

bool SoloWatch::disproves_evidence(const StreamMessage& message) {
  const auto& evidence = state_.node(message.sender).evidence;
  if (!channel_.is_solo() || !evidence || evidence->boot != message.incarnation.boot) return false;
  if (!first_message_) first_message_ = now();
  // Messages that the peer sent before it went down may arrive late, but then they arrive together.
  return now() - *first_message_ > 2 * limits::tick_interval;
}

std::optional<NodeId> SoloWatch::fenced_member() {
  if (!channel_.is_solo() || !view_.is_open()) return std::nullopt;
  const auto other = config_.peer();
  if (!other || !view_.in_group(*other)) return std::nullopt;
  const auto& evidence = state_.node(*other).evidence;
  return evidence && evidence->kind == EvidenceKind::fenced ? other : std::nullopt;
}

void SoloWatch::poll() {
  const auto other = fenced_member();
  if (!other) return member_since_.reset();
  if (!member_since_) member_since_ = now();
  const Duration usual = view_.transport().gives_up_after;
  if (usual == Duration{0} || now() - *member_since_ < 2 * usual + ring_forming + view_.transport().vote_wait) return;
  step_.end_process(formatted("{} is still a corosync member although it was fenced: joining again", name_of(*other)));
}

}  // namespace duet::node
