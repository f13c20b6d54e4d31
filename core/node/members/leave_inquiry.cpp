// SPDX-License-Identifier: Apache-2.0
// See leave_inquiry.hpp.
#include "core/node/members/leave_inquiry.hpp"

#include <utility>

#include "core/base/format.hpp"
#include "core/base/mutant.hpp"

namespace duet::node {

namespace {

/// Time for two daemons and a TLS handshake on machines that are still booting.
constexpr Duration farewell_life = 5s;
constexpr Duration question_after_answer = 2s;
/// Longer than duet-admind works on a question, so that the questions occupy only one of its threads.
constexpr Duration question_after_silence = 45s;

}  // namespace

void LeaveInquiry::on_boot_known() {
  const std::optional<Evidence>& doubted = evidence_.doubted();
  if (!doubted || doubted->kind != EvidenceKind::clean_leave || !config_.is_usable()) return;
  leave_ = doubted;
  leaver_ = state_.node(doubted->node).incarnation;
}

/// A fencing that has its cause goes on undisturbed. A disk that does not answer would hold it up.
bool LeaveInquiry::may_renew() const {
  return leave_ && view_.may_decide() && view_.in_group(self()) && !step_.is_shutting_down() &&
         !fencer_.progress(now()) && !evidence_.is_pending() && writes_.fault().empty();
}

bool LeaveInquiry::answer_would_count() const {
  return leave_ && asked_at_ && now() < *asked_at_ + farewell_life;
}

void LeaveInquiry::poll() {
  // That duetd may have this node's hello, and so take it for a boot that cannot go on alone (E7). An answer from
  // before its start may still be on its way.
  if (leave_ && view_.in_group(leave_->node) && !mutant::active("CL1")) leave_.reset();
  if (!may_renew()) return;
  if (now() >= next_question_) {
    asked_at_ = now();
    next_question_ = now() + question_after_silence;
    step_.trace(TraceKind::decision, {{"rule", "farewell_asked"}, {"question", std::to_string(++questions_)}});
    step_.emit(AskForFarewell{questions_, name_of(leave_->node), leaver_});
  }
  step_.wake_at(awaits_first_answer() ? *asked_at_ + farewell_life : next_question_);
}

void LeaveInquiry::answered(const FarewellAnswered& answer) {
  if (answer.question != questions_ || !asked_at_) return;
  const bool counts = may_renew() && answer_would_count();
  asked_at_.reset();
  next_question_ = now() + question_after_answer;
  if (!counts) return;
  if (answer.farewell == leaver_ || mutant::active("CL2")) return renew();
  if (std::exchange(has_told_refusal_, true)) return;
  step_.log(Level::notice,
            formatted("{} had left cleanly, but does not confirm that it has stayed out: ", name_of(leave_->node)),
            vouched(answer.farewell ? "another duetd has run there" : answer.farewell.error().what));
}

void LeaveInquiry::renew() {
  step_.trace(
      TraceKind::decision,
      {{"rule", "farewell_heard"}, {"question", std::to_string(questions_)}, {"target_boot", leaver_.boot.get()}});
  step_.log(Level::notice, formatted("{} confirms that no duetd has run there since it left", name_of(leave_->node)));
  Evidence renewed = evidence_.create(EvidenceKind::clean_leave, leave_->node, leave_->boot, leave_->detail);
  if (!mutant::active("CL3")) renewed.left_running = leave_->left_running;
  evidence_.record(std::move(renewed));
}

}  // namespace duet::node
