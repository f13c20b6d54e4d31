// SPDX-License-Identifier: Apache-2.0
// See unit_gate.hpp.
#include "daemon/execd/watches/unit_gate.hpp"

#include <unistd.h>

#include <filesystem>
#include <map>
#include <optional>
#include <ranges>
#include <utility>

#include "core/message/gated_units.hpp"
#include "daemon/execd/watches/boot_links.hpp"
#include "daemon/execd/watches/gate_list.hpp"
#include "platform/log/log.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/process/gate_marks.hpp"

namespace duet::execd {

namespace {

/// Package scripts make the links without systemd, so no signal announces them.
constexpr Duration gate_look_interval = 2s;

/// The pool is never destroyed, because a hung disk can block its thread forever.
WorkerPool& gate_worker() {
  static auto* const worker = new WorkerPool{1, 4};
  return *worker;
}

UnitOwners owners_of(const std::vector<ManagedUnit>& resources) {
  UnitOwners owners;
  for (const ManagedUnit& one : resources) {
    for (const std::string& unit : gated_units(one.agent, one.parameters)) owners.emplace(unit, one.resource);
  }
  return owners;
}

/// systemd makes the generators' directory anew each time that it reads its files.
std::filesystem::file_time_type time_of_last_reload(const Settings& settings) {
  std::error_code missing;
  return std::filesystem::last_write_time(settings.drop_in_directory + "/../generator", missing);
}

}  // namespace

struct UnitGate::Wanted {
  UnitOwners managed;
  UnitOwners gated;  ///< also those that are left alone: each boot begins with their gate shut too
  /// The state of systemd's files for which the list is complete. Only the worker uses it.
  std::optional<std::filesystem::file_time_type> listed_at = {};
};

/// One look at the disk.
struct UnitGate::Sweep {
  Sweep(const Settings& settings, Wanted& wanted) {
    units::UnitInspector systemd;
    bool is_answered = true;
    const units::UnitLookup lookup = [&](const std::string& unit) {
      auto described = systemd.describe(unit);
      is_answered = is_answered && described.has_value();
      return described;
    };
    if (const auto now = time_of_last_reload(settings); wanted.listed_at != now) {
      const auto stored = store_gate_list(settings.etc_directory, gate_list(wanted.gated, lookup));
      has_new_list = stored.value_or(false);
      if (!stored) failure = "units can start outside the cluster: " + stored.error().what + ": " + stored.error().why;
      if (stored && is_answered) wanted.listed_at = now;
    }
    links = remove_boot_links(settings.etc_directory, wanted.managed, lookup);
    if (failure.empty()) failure = links.failure;
  }

  bool has_new_list = false;
  RemovedLinks links;
  std::string failure;
};

UnitGate::UnitGate(Loop& loop, units::UnitManager& units, const Settings& settings, Hooks hooks)
    : loop_{loop},
      units_{units},
      settings_{settings},
      hooks_{std::move(hooks)},
      wanted_{std::make_shared<Wanted>()},
      next_{loop, [this] { look(); }} {}

void UnitGate::set(const GateUnits& order) {
  const UnitOwners left_alone = owners_of(order.left_alone);
  const auto before = std::exchange(wanted_, std::make_shared<Wanted>(owners_of(order.units), left_alone));
  wanted_->gated.insert(wanted_->managed.begin(), wanted_->managed.end());
  std::vector<std::string> free = left_alone | std::views::keys | std::ranges::to<std::vector>();
  // The unit of a deleted resource keeps its condition until systemd has read its files again.
  for (const auto& [unit, resource] : before->gated) {
    if (!wanted_->gated.contains(unit)) free.push_back(unit);
  }
  std::vector<std::string> held;
  for (const auto& [unit, resource] : wanted_->managed) {
    if (!left_alone.contains(unit)) held.push_back(unit);
  }
  const GateMarks marks{settings_.services(), GateReason::free};
  marks.shut(held);
  if (const auto opened = marks.open(free); !opened) log::write(log::Level::warning, opened.error().what);
  if (const std::string by_hand = settings_.run_directory + '/' + open_gate_file; unlink(by_hand.c_str()) == 0)
    log::write(log::Level::notice, "the gate is shut again, because duetd is in charge: removed " + by_hand);
  look();
}

void UnitGate::clear() {
  if (next_.armed()) look();
  next_.cancel();
}

void UnitGate::lift(const std::function<void(const Result<void>&)>& done) {
  wanted_ = std::make_shared<Wanted>();
  next_.cancel();
  const bool taken = gate_worker().run([this, &loop = loop_, etc = settings_.etc_directory, done] {
    loop.post([this, done, removed = store_gate_list(etc, "")] {
      if (!removed) return done(std::unexpected{removed.error()});
      // systemd refuses while /run is full, and is then asked again until it obeys.
      units_.reload([done](const Result<void>& read) {
        done(!read && read.error().code == Errc::storage ? Result<void>{} : read);
      });
    });
  });
  if (!taken) done(fail(Errc::busy, "cannot give the units back to systemd", "the disk does not answer"));
}

void UnitGate::look() {
  next_.arm_in(gate_look_interval);
  // A look that finds no thread is made up for by the next one.
  static_cast<void>(gate_worker().run(
      [this, &loop = loop_, settings = settings_, latest = std::weak_ptr{wanted_}, life = std::weak_ptr{life_}] {
        const auto wanted = latest.lock();
        if (!wanted) return;
        const Sweep sweep{settings, *wanted};
        if (life.expired()) return;
        loop.post([this, life, sweep] {
          if (!life.expired()) take(sweep);
        });
      }));
}

void UnitGate::take(const Sweep& sweep) {
  // The readiness goes on warning of a unit that a boot would start.
  if (std::exchange(failure_, sweep.failure) != sweep.failure && !failure_.empty())
    log::write(log::Level::warning, failure_);
  for (const BootLinkRemoved& one : sweep.links.removed) {
    log::write(log::Level::notice, one.resource + ": start at boot disabled: removed " + one.link);
    hooks_.link_removed(one);
  }
  if (!std::exchange(owes_reload_, false) && !sweep.has_new_list && sweep.links.removed.empty()) return;
  units_.reload([this, life = std::weak_ptr{life_}](const Result<void>& read) {
    if (life.expired()) return;
    if (read) return hooks_.changed();
    owes_reload_ = read.error().code == Errc::try_again;
  });
}

}  // namespace duet::execd
