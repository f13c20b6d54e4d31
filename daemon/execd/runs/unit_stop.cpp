// SPDX-License-Identifier: Apache-2.0
// See unit_stop.hpp.
#include "daemon/execd/runs/unit_stop.hpp"

#include <algorithm>
#include <utility>

#include "platform/clock/clock.hpp"

namespace duet::execd {

namespace {

constexpr Duration stop_look_pause{200ms};  ///< polling interval, for errors and for changes that end no job
constexpr Duration release_wait{1s};  ///< even a busy systemd has begun a job by then, unless the job is held back

/// The stop of an automount detaches its file system even if that is in use, and the mount would then look stopped.
bool covers_live_mount(const UnitFamily& family, const FamilyMember& member) {
  return member.name.ends_with(".automount") && std::ranges::any_of(family, [&](const FamilyMember& other) {
           return !other.state.is_down() && std::ranges::contains(member.state.triggers, other.name);
         });
}

bool waits_for_later_member(const UnitFamily& family, const FamilyMember& member) {
  return member.relation != Relation::trigger && std::ranges::any_of(family, [&](const FamilyMember& other) {
           return !other.state.is_down() && std::ranges::contains(other.state.after, member.name);
         });
}

}  // namespace

UnitStop::UnitStop(Loop& loop, units::UnitManager& units, PausedTriggers paused, std::string unit,
                   std::function<void()> done, std::function<void(const UnitFamily&)> progress)
    : units_{units},
      paused_{std::move(paused)},
      unit_{std::move(unit)},
      done_{std::move(done)},
      progress_{std::move(progress)},
      again_{loop, [this] { look(); }} {
  const auto take_end = [this](const std::string& job, const std::string& result) {
    // A job that has failed is repeated only after the pause.
    if (jobs_.erase(job) != 0 && result == "done") again_.arm(Instant{});
  };
  observer_ = units_.observe(
      {.job_removed = take_end, .unit_changed = [](const units::UnitChange&) {}, .connected = [] {}, .lost = [] {}});
  look();
}

void UnitStop::look() {
  outdated_ = std::exchange(looking_, true);
  if (outdated_) return;
  read_family(units_, unit_, family_, [this, life = std::weak_ptr{observer_}](const Result<UnitFamily>& family) {
    if (!life.expired()) take_family(family);
  });
}

void UnitStop::take_family(const Result<UnitFamily>& family) {
  looking_ = false;
  if (!again_.armed()) again_.arm_in(outdated_ ? Duration{0} : stop_look_pause);
  if (!family) return;
  family_ = *family;
  if (std::ranges::all_of(family_, &FamilyMember::is_gone)) {
    again_.cancel();
    observer_.reset();
    return std::exchange(done_, {})();
  }
  progress_(family_);
  for (const FamilyMember& member : family_) {
    if (member.state.has_job) jobs_.insert(member.state.job);
  }
  if (queue_jobs()) return again_.arm(Instant{});
  release_jobs();
}

/// Gives a first job to the members that get none from another member. True if there was such a member.
bool UnitStop::queue_jobs() {
  const std::size_t before = queued_.size();
  const auto queue = [this](const FamilyMember& member) {
    if (covers_live_mount(family_, member) || !queued_.insert(member.name).second) return;
    if (member.relation != Relation::trigger) return ask(units::JobKind::stop, member.name);
    // A trigger that is a resource may be in the middle of its own stop, and must then not come back.
    if (!member.state.is_stopping()) paused_.add(member.name, unit_);
    ask(units::JobKind::stop_now, member.name);
  };
  // Triggers come first: once they have a stop job, they start nothing.
  for (const FamilyMember& member : family_) {
    const bool starts_others = member.relation == Relation::trigger || !member.state.triggers.empty();
    if (starts_others && !member.state.is_down()) queue(member);
  }
  for (const FamilyMember& member : family_) {
    if (member.relation == Relation::triggered && !member.state.is_down()) queue(member);
  }
  if (family_.front().relation == Relation::self) queue(family_.front());
  return queued_.size() != before;
}

void UnitStop::release_jobs() {
  const auto is_next = [this](const FamilyMember& member) {
    return !member.state.is_down() && !covers_live_mount(family_, member) && !waits_for_later_member(family_, member);
  };
  const bool is_cycle = std::ranges::none_of(family_, is_next);
  for (const FamilyMember& member : family_) {
    if (member.state.is_down() || member.state.is_stopping() || covers_live_mount(family_, member)) continue;
    if ((is_cycle || is_next(member)) && may_release(member)) ask(units::JobKind::stop_now, member.name);
  }
}

/// A released job no longer holds back the jobs that should follow it. If such jobs exist, systemd first gets time to
/// begin the job by itself. The stop of a target takes no time, so no job can overtake it.
bool UnitStop::may_release(const FamilyMember& member) {
  const bool is_followed = std::ranges::any_of(family_, [&](const FamilyMember& other) {
    return other.state.has_job && std::ranges::contains(member.state.after, other.name);
  });
  if (!is_followed || member.name.ends_with(".target")) return true;
  return boot_now() - next_since_.try_emplace(member.name, boot_now()).first->second >= release_wait;
}

void UnitStop::ask(units::JobKind kind, const std::string& name) {
  units_.begin_job(kind, name, [this, life = std::weak_ptr{observer_}](const Result<std::string>& job) {
    if (life.expired()) return;
    if (job) jobs_.insert(*job);
    if (!job) refusal_ = job.error().what;
  });
}

std::string UnitStop::obstacle() const {
  for (const FamilyMember& member : family_) {
    if (member.is_gone() || waits_for_later_member(family_, member)) continue;
    if (std::string why = why_not_gone(member); !why.empty()) {
      return refusal_.empty() ? why : why.append("; ").append(refusal_);
    }
  }
  return refusal_;
}

}  // namespace duet::execd
