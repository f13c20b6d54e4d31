// SPDX-License-Identifier: Apache-2.0
// See learnt_delay.hpp.
#include "core/node/base/learnt_delay.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/base/mutant.hpp"
#include "core/base/text.hpp"
#include "core/fencing/outlet_times.hpp"
#include "core/fencing/race.hpp"

namespace duet::node {

namespace {

constexpr std::string_view off_time_prefix = "learnt-off-time-";
constexpr std::string_view delay_prefix = "learnt-delay-";

std::uint64_t number_in(std::string_view text, int base) {
  return leading_number<std::uint64_t>(text, base).value_or(0);
}

Duration delay_from_times(const ClusterConfig& config, const OutletTimes& times) {
  return delay_to_learn(slowest_level(config, times_of_outlets({&config}, times)));
}

}  // namespace

bool LearntDelay::is_record(std::string_view id) {
  return id.starts_with(off_time_prefix) || id.starts_with(delay_prefix);
}

void LearntDelay::load(const StoreImage& stored) {
  for (const std::string_view id : stored.verified_devices) {
    if (!is_record(id) || config_.committed().device(ObjectId{id}) != nullptr) continue;
    records_.emplace(id);
    const auto number = static_cast<std::uint32_t>(number_in(id.substr(id.rfind('-') + 1), 10));
    if (id.starts_with(off_time_prefix)) {
      note_time(number_in(id.substr(off_time_prefix.size()), 16), number * 1ms);
    } else if (number * 1s > limits::fence_delay_default && number * 1s <= learnt_delay_max) {
      delay_ = number * 1s;
    }
  }
  is_offered_ = delay_ > Duration{0};
  stored_times_ = times_;
  needs_write_ = false;
  on_config_changed();
}

void LearntDelay::inherit(Duration agreed) {
  if (is_offered_ && agreed == delay_) agreed_with_ = state_.node(*config_.peer()).incarnation;
}

void LearntDelay::measured(std::uint64_t outlet, Duration took, Duration run) {
  const bool was_paused = paused_at_ && *paused_at_ + run >= now();
  if (was_paused) return;
  note_times({{outlet, took}});
  store();  // at once, because poll() has had its turn in this step
}

void LearntDelay::note_time(std::uint64_t outlet, Duration took) {
  took = std::min<Duration>(took, OutletTime::longest_ms * 1ms);
  const auto known = times_.find(outlet);
  if (known == times_.end() ? times_.size() == OutletTime::kept : known->second >= took) return;
  times_[outlet] = took;
  needs_write_ = true;
}

void LearntDelay::note_times(OutletTimes times) {
  for (const auto& [outlet, took] : of_present_outlets(std::move(times))) note_time(outlet, took);
}

void LearntDelay::received(const DelayReport& report) {
  const bool has_news = !theirs_ || theirs_->times != report.times;
  theirs_ = report;
  if (has_news) follow_times();
}

OutletTimes LearntDelay::of_present_outlets(OutletTimes times) const {
  // An emergency change may yet be dropped, so the committed devices count too.
  return times_of_outlets({&config_.committed(), &config_.effective()}, std::move(times));
}

void LearntDelay::on_config_changed() {
  times_ = of_present_outlets(std::move(times_));
  if (times_ != stored_times_) needs_write_ = true;
  follow_times();
}

void LearntDelay::follow_times() {
  wanted_ = delay_from_times(config_.committed(), stored_times_);
  if (!theirs_) return;
  OutletTimes times;
  for (const OutletTime& time : theirs_->times) times[time.outlet] = time.took_ms * 1ms;
  peer_wants_ = delay_from_times(config_.committed(), times);
  note_times(std::move(times));
}

void LearntDelay::poll() {
  const auto other = config_.peer();
  if (!other) {
    use(Duration{0});
  } else {
    if (theirs_ && is_withdrawn_ && theirs_->withdrawals_seen == withdrawals_) use(Duration{0});
    // A node whose disk takes no writes would leave its peer unsure, so both must have stored the times first.
    if (theirs_ && !is_withdrawn_ && !is_writing_ && wanted_ != delay_ && wanted_ == peer_wants_) {
      if (std::exchange(is_offered_, false)) {
        is_withdrawn_ = true;
        ++withdrawals_;
      } else {
        use(wanted_);
      }
    }
    settle_agreement(state_.node(*other));
  }
  store();
}

void LearntDelay::use(Duration delay) {
  if (delay == delay_) return;
  if (delay == Duration{0} && wanted_ == Duration{0}) {
    step_.log(Level::notice, formatted("the learnt fencing delay of {} no longer applies", format_duration(delay_)));
  }
  delay_ = delay;
  is_offered_ = is_withdrawn_ = false;
  agreed_with_.reset();
  needs_write_ = true;
  step_.status_changed();
}

void LearntDelay::settle_agreement(const NodeState& peer) {
  const bool was_agreed = agreed_with_.has_value();
  if (theirs_) agreed_with_ = theirs_->offered_s * 1s == delay_ ? std::optional{peer.incarnation} : std::nullopt;
  if (!is_offered_ || agreed_with_ != peer.incarnation) agreed_with_.reset();  // a new duetd may have another store
  if (agreed_with_.has_value() == was_agreed) return;
  step_.status_changed();
  const auto slowest = slow_level();
  if (was_agreed || !slowest || config_.options().priority_fencing_delay) return;
  step_.log(Level::notice, formatted("the fencing delay is {}, because {}", format_duration(delay_), slowest->text()));
}

/// The write is not queued: a disk that refuses it must not hold up the records that a takeover needs.
void LearntDelay::store() {
  if (is_writing_ || !needs_write_) return;
  if (now() < write_at_) return step_.wake_at(write_at_);
  needs_write_ = false;
  const OutletTimes times = slow_level() ? times_ : OutletTimes{};
  std::set<ObjectId> present;
  for (const auto& [outlet, took] : times)
    present.insert(formatted("{}{:016x}-{}", off_time_prefix, outlet, took / 1ms));
  if (delay_ > Duration{0}) present.insert(formatted("{}{}", delay_prefix, delay_ / 1s));
  records_.insert(present.begin(), present.end());
  if (records_.empty()) return;
  std::vector<StoreRecord> records;
  records.reserve(records_.size());
  for (const ObjectId& id : records_) records.emplace_back(StoreDevice{id, present.contains(id)});
  is_writing_ = true;
  writes_.write_once(std::move(records), [this, times, present, delay = delay_](bool ok, const std::string& /*error*/) {
    is_writing_ = false;
    if (!ok) {
      needs_write_ = true;
      write_at_ = now() + write_retry;
      return;
    }
    records_ = present;
    stored_times_ = times;
    is_offered_ = delay > Duration{0} && delay == delay_ && !is_withdrawn_;
    follow_times();
    step_.status_changed();
  });
}

std::optional<LevelOffTime> LearntDelay::slow_level() const {
  auto slowest = slowest_level(config_.committed(), times_);
  return delay_to_learn(slowest) > Duration{0} ? std::move(slowest) : std::nullopt;
}

Duration LearntDelay::value() const {
  return fence_delay(config_.options(), mutant::active("LD1") ? Duration{0} : delay_);
}

bool LearntDelay::is_unsure() const {
  return !agreed_with_ && !config_.options().priority_fencing_delay && value() > limits::fence_delay_default;
}

DelayReport LearntDelay::report() const {
  DelayReport report{.offered_s = is_offered_ ? static_cast<std::uint32_t>(delay_ / 1s) : 0,
                     .withdrawals = withdrawals_,
                     .withdrawals_seen = theirs_ ? theirs_->withdrawals : 0};
  for (const auto& [outlet, took] : stored_times_)
    report.times.push_back({outlet, static_cast<std::uint32_t>(took / 1ms)});
  return report;
}

std::optional<DelayStatus> LearntDelay::status() const {
  const auto slowest = slow_level();
  if (!slowest && delay_ == Duration{0}) return std::nullopt;
  const LevelOffTime level = slowest.value_or(LevelOffTime{});
  return DelayStatus{level.devices, level.target, level.took / 1ms, delay_ / 1ms, agreed_with_.has_value()};
}

void LearntDelay::check() const {
  DUET_INVARIANT(times_.size() <= OutletTime::kept && delay_ <= learnt_delay_max);
  DUET_INVARIANT(delay_ > limits::fence_delay_default || (delay_ == Duration{0} && !is_offered_ && !is_withdrawn_));
  DUET_INVARIANT(!(is_offered_ && is_withdrawn_) && (is_offered_ || !agreed_with_));
}

}  // namespace duet::node
