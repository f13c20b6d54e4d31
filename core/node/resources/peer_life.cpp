// SPDX-License-Identifier: Apache-2.0
// See peer_life.hpp.
#include "core/node/resources/peer_life.hpp"

#include <algorithm>

#include "core/base/mutant.hpp"

namespace duet::node {

namespace {

constexpr Duration pause_after_result = 1s;
/// Longer than duet-admind works on a question, so that the questions occupy only one of its threads.
constexpr Duration pause_without_result = 45s;
/// For a connection and a TLS handshake, however short the detection time is.
constexpr Duration least_patience = 1s;

/// These come from this node's duet-admind when it has tried in vain. Any other error proves no silence: it is the
/// peer's own, or the nodes are not paired, or this node's duet-admind is not running.
bool is_silence(const Error& error) {
  return error.code == Errc::timeout || error.code == Errc::not_running || error.code == Errc::backend ||
         error.code == Errc::unknown_result;
}

}  // namespace

void PeerLife::ask(NodeId peer) {
  if (now() >= next_question_) {
    next_question_ = now() + pause_without_result;
    unanswered_since_ = unanswered_since_.value_or(now());
    step_.trace(TraceKind::decision, {{"rule", "admind_asked"}});
    step_.emit(AskForFarewell{++question_, name_of(peer), state_.node(peer).incarnation});
  }
  step_.wake_at(next_question_);
}

void PeerLife::answered(const FarewellAnswered& answer) {
  if (answer.question != question_) return;
  next_question_ = now() + pause_after_result;
  if (!answer.farewell && is_silence(answer.farewell.error())) return;
  step_.trace(TraceKind::decision, {{"rule", "admind_heard"}});
  if (mutant::active("ST4")) return;
  unanswered_since_.reset();
  sign_ = now();
}

bool PeerLife::is_silent(NodeId peer) {
  if (!unanswered_since_) return false;
  const Duration detection = view_.transport().gives_up_after;
  const Instant last_sign = std::max(sign_, peer_.last_heard(peer).value_or(Instant{}));
  const Instant due = std::max(last_sign + detection, *unanswered_since_ + std::max(detection / 2, least_patience));
  if (now() < due) step_.wake_at(due);
  return now() >= due;
}

void PeerLife::forget() {
  unanswered_since_.reset();
  next_question_ = {};
}

}  // namespace duet::node
