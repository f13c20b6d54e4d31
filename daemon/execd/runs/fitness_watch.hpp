// SPDX-License-Identifier: Apache-2.0
// FitnessWatch: whether duet-execd can run agents and reach systemd.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "core/model/state/fitness.hpp"
#include "daemon/execd/runs/places.hpp"
#include "daemon/execd/runs/supervised.hpp"
#include "platform/units/unit_manager.hpp"

namespace duet::execd {

class FitnessWatch {
 public:
  /// All reference arguments must outlive the object.
  FitnessWatch(Loop& loop, const Settings& settings, Places& places, units::UnitManager& units,
               std::function<void(const Fitness&)> changed);

  [[nodiscard]] const Fitness& fitness() const { return fitness_; }
  /// An empty fault restores the ability.
  void set(Ability ability, const std::string& fault);
  /// Replaces the verdicts and impairments that come from the service checks.
  void set_checks(const Fitness& checks);
  void set_readiness(const std::optional<Readiness>& readiness);
  void set_corosync_rejected(bool is_rejected);
  void set_hung(const std::vector<ObjectId>& resources);
  void set_addresses(const AddressReport& report);
  void set_sbd(const std::optional<SbdReport>& report);
  /// A timeout of 0 ends the report.
  void set_long_stop(const ObjectId& resource, Duration timeout);
  /// Call when an agent could not be launched. Retries a trivial program until it runs, to see if all launches fail.
  void test_execution();
  [[nodiscard]] bool doubts_execution() const { return test_ || fitness_.lacks(Ability::execute); }

 private:
  Result<void> launch_test();
  void end_test(const std::string& fault);
  void ping_systemd();
  void replace(const Fitness& next);

  Loop& loop_;
  const Settings& settings_;
  Places& places_;
  units::UnitManager& units_;
  std::function<void(const Fitness&)> changed_;
  Fitness fitness_;
  std::unique_ptr<Supervised> test_;
  int unanswered_ = 0;  ///< pings are counted, not timed, so that a paused machine is not blamed on systemd
  Timer next_test_;
  Timer next_ping_;
};

}  // namespace duet::execd
