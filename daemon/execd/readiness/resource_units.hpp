// SPDX-License-Identifier: Apache-2.0
// The units and mounts of the resources, and what systemd would start or leave running behind the cluster's back.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/message/resource_survey.hpp"
#include "daemon/execd/readiness/storage.hpp"
#include "platform/units/boot_start.hpp"

namespace duet::execd {

/// Empty for an OCF agent. An init script has a unit too.
[[nodiscard]] std::string unit_name_of(const ReadinessSubject& subject);

class ResourceUnits {
 public:
  /// `subjects` must outlive this.
  ResourceUnits(const std::vector<ReadinessSubject>& subjects, units::UnitLookup lookup);

  /// Asks systemd once for each unit.
  [[nodiscard]] const std::optional<units::UnitDescription>& describe(const std::string& unit);
  /// describe() as a function, for as long as this lives.
  [[nodiscard]] units::UnitLookup lookup();
  /// Null if the resource has none, or systemd does not answer.
  [[nodiscard]] const units::UnitDescription* unit_of(const ReadinessSubject& subject);
  [[nodiscard]] std::optional<Mount> mount_of(const ReadinessSubject& subject);

  /// Of a resource that only starts other units: those that its stop leaves running, and that are no resources.
  [[nodiscard]] std::vector<std::string> leftovers_of(const ReadinessSubject& subject);
  /// Of a stateless unit: a mount, or a resource outside its service, that systemd would start with it (S26). If that
  /// cannot be found out, `doubts_count` makes a tie of it.
  [[nodiscard]] std::optional<ResourceFault> tie_of(const ReadinessSubject& subject, bool doubts_count);

 private:
  [[nodiscard]] const ReadinessSubject* owner_of(const std::string& name, const units::UnitDescription& unit) const;

  units::UnitLookup lookup_;
  std::map<std::string, std::optional<units::UnitDescription>> described_;
  std::map<std::string, const ReadinessSubject*> owners_;  ///< by the name of a unit, or by a mount point
};

}  // namespace duet::execd
