// SPDX-License-Identifier: Apache-2.0
// The machine that powers a target off. See the picture in the header.
#include "core/fencing/fencer.hpp"

#include "core/base/concat.hpp"
#include "core/base/invariant.hpp"
#include "core/base/mutant.hpp"
#include "core/fencing/job.hpp"

namespace duet {

struct Fencer::Parts {
  FenceContext context;
  PowerRestorer restorer{context};
  std::optional<FenceJob> job;
  std::uint64_t serial = 0;
  std::optional<FenceRequest> success;

  void cancel(const std::string& why) {
    job->cancel(why);
    job.reset();
  }
};

Fencer::Fencer() : parts_{std::make_unique<Parts>()} {}
Fencer::~Fencer() = default;

void Fencer::know_agent(const std::string& agent, FenceAgent metadata) {
  parts_->context.agents[agent] = std::move(metadata);
}

const FenceAgents& Fencer::agents() const {
  return parts_->context.agents;
}

bool Fencer::offers(const std::string& agent, const std::string& action) const {
  return parts_->context.offers(agent, action);
}

PowerStates& Fencer::power_states() {
  return parts_->context.power;
}

void Fencer::want(const std::optional<FenceRequest>& request, const Levels& levels, Instant now) {
  auto& job = parts_->job;
  if (job && request && request->target == job->request().target && request->boot == job->request().boot) {
    if (job->is_between_calls()) job->use(levels());  // a repaired device is used at the next try
    return job->update(*request, now);
  }
  if (job && !(mutant::active("M06") && job->is_between_calls() && !job->has_begun())) {
    parts_->cancel(request ? "the target has rebooted and must be fenced again" : "the cause is gone");
  }
  if (request) job.emplace(parts_->context, parts_->restorer, *request, concat("F", ++parts_->serial), levels(), now);
}

void Fencer::heard_from_target() {
  if (parts_->job) parts_->job->heard_from_target();
}

void Fencer::newer_boot_appeared() {
  parts_->restorer.target_runs();
  parts_->success.reset();
  if (parts_->job) parts_->cancel("the target has rebooted");
}

void Fencer::target_is_down() {
  if (parts_->job && parts_->job->request().action == FenceAction::off) parts_->restorer.leave_off();
}

void Fencer::executor_lost(Instant now) {
  parts_->restorer.executor_lost(now);
  if (parts_->job) parts_->job->executor_lost(now);
}

bool Fencer::ended(std::uint64_t run, const OpOutcome& outcome, Instant now, bool from_duet_virtd) {
  if (parts_->restorer.ended(run, outcome, now)) return true;
  auto& job = parts_->job;
  if (!job || !job->ended(run, outcome, now, from_duet_virtd)) return false;
  if (job->has_succeeded()) {
    parts_->success = job->request();
    job.reset();
  }
  return true;
}

std::vector<ExecRequest> Fencer::advance(Instant now, std::uint64_t& next_run) {
  parts_->restorer.advance(now, next_run);
  if (parts_->job) parts_->job->advance(now, next_run);
  return std::exchange(parts_->context.calls, {});
}

std::optional<Instant> Fencer::next_wakeup() const {
  return earlier_wakeup(parts_->restorer.next_wakeup(), parts_->job ? parts_->job->next_wakeup() : std::nullopt);
}

std::vector<FencerNote> Fencer::take_notes() {
  return std::exchange(parts_->context.notes, {});
}

std::optional<FenceRequest> Fencer::take_success() {
  return std::exchange(parts_->success, std::nullopt);
}

std::optional<FencingProgress> Fencer::progress(Instant now) const {
  return parts_->job ? std::optional{parts_->job->progress(now)} : std::nullopt;
}

std::optional<FenceRequest> Fencer::begun() const {
  return parts_->job && parts_->job->has_begun() ? std::optional{parts_->job->request()} : std::nullopt;
}

const FenceRequest* Fencer::wanted() const {
  return parts_->job ? &parts_->job->request() : nullptr;
}

bool Fencer::backs_off() const {
  return parts_->job && parts_->job->backs_off();
}

bool Fencer::could_rely_on_host() const {
  return parts_->job && parts_->job->could_rely_on_host();
}

void Fencer::rely_on_host(bool target_cut_off) {
  if (could_rely_on_host()) parts_->job->rely_on_host(target_cut_off ? RaceProof::cut_off : RaceProof::one_host);
}

void Fencer::retry_now(Instant now) {
  if (parts_->job) parts_->job->retry_now(now);
}

void Fencer::check() const {
  const PowerStates& power = parts_->context.power;
  power.check();
  parts_->restorer.check();
  if (parts_->job) return parts_->job->check();
  for (const auto reason : {PowerStates::Reason::wait, PowerStates::Reason::order, PowerStates::Reason::silence}) {
    DUET_INVARIANT(!power.is_asking(reason));
  }
}

}  // namespace duet
