// SPDX-License-Identifier: Apache-2.0
// See resource_survey.hpp.
#include "daemon/execd/readiness/resource_survey.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/known_agents.hpp"
#include "daemon/execd/readiness/resource_units.hpp"
#include "daemon/execd/readiness/unit_needs.hpp"

namespace duet::execd {

namespace {

/// Where systemd looks for a program that is named without a path.
constexpr std::array systemd_search_path{"/usr/local/sbin/", "/usr/local/bin/", "/usr/sbin/",
                                         "/usr/bin/",        "/sbin/",          "/bin/"};

/// Finds what a resource lacks for its start.
class NeedsSurvey {
 public:
  NeedsSurvey(const SurveyResources& order, const ReadinessMachine& machine, ResourceUnits& units)
      : order_{order}, root_{machine.root_directory}, units_{units} {}

  std::string first_missing(const ReadinessSubject& subject) {
    const auto readiness = subject.settings.find(readiness_name);
    if (readiness != subject.settings.end() && !parse_bool(readiness->second).value_or(true)) return {};
    const units::UnitDescription* unit = subject.agent.may_be_unit() ? units_.unit_of(subject) : nullptr;
    if (unit != nullptr && unit->load_state != "loaded") return {};  // UnitFact tells that
    LaterPaths made;
    made.add("/run");
    for (const std::string& directory : unit != nullptr ? unit->own_directories : std::vector<std::string>{}) {
      if (is_missing(directory, {}, root_)) made.add(directory);
    }
    for (const std::string& program : programs_of(subject, unit)) {
      if (std::string fault = provided_too_late(subject, program); !fault.empty()) return fault;
      if (std::string fault = program_fault(program, made); !fault.empty()) return fault;
    }
    if (const auto mount = units_.mount_of(subject)) {
      if (std::string fault = provided_too_late(subject, mount->device); !fault.empty()) return fault;
      if (std::string fault = device_fault(mount->device, made); !fault.empty()) return fault;
    }
    return unit == nullptr ? "" : unmet_need(unit_name_of(subject), *unit, {units_.lookup(), made, root_});
  }

 private:
  std::vector<std::string> programs_of(const ReadinessSubject& subject, const units::UnitDescription* unit) {
    if (unit != nullptr) return indispensable_programs(*unit, units_.lookup());
    if (subject.agent.provider != "heartbeat") return {};  // other agents may mean something else by these names
    std::vector<std::string> programs{subject.parameter("binary"), subject.parameter("binfile"),
                                      subject.parameter("binpath")};
    std::erase_if(programs, [](const std::string& path) { return !path.starts_with('/') || path.contains(' '); });
    return programs;
  }

  [[nodiscard]] std::string program_fault(const std::string& program, const LaterPaths& made) const {
    const auto lacks_it = [&](const char* directory) { return is_missing(directory + program, made, root_); };
    const bool is_path = program.starts_with('/');
    if (is_path ? lacks_it("") : std::ranges::all_of(systemd_search_path, lacks_it))
      return program + " is not installed";
    const bool can_run = !is_path || made.contain(program) || access((root_ + program).c_str(), X_OK) == 0;
    return can_run ? "" : program + " is not executable";
  }

  /// The path may well exist now, because the cluster stops the later storage only for the start.
  std::string provided_too_late(const ReadinessSubject& subject, const std::string& path) {
    const auto setting = subject.settings.find(later_storage_setting);
    if (setting == subject.settings.end() || !path.starts_with('/')) return {};
    for (const std::string& id : listed_names(setting->second)) {
      const auto later = std::ranges::find(order_.subjects, id, &ReadinessSubject::resource);
      if (later != order_.subjects.end() && provides(*later, path))
        return formatted("{} is provided by {}, which starts after it", path, id);
    }
    return {};
  }

  bool provides(const ReadinessSubject& storage, const std::string& path) {
    LaterPaths paths;
    if (const auto mount = units_.mount_of(storage)) paths.add(mount->directory);
    if (const std::string group = storage.parameter("vgname"); !group.empty()) {
      const std::string volume = storage.parameter("lvname");
      const std::string mapped = mapper_path(group, volume);
      if (volume.empty() ? path.starts_with(mapped) && !path.starts_with(mapped + '-') : path == mapped) return true;
      paths.add(formatted("/dev/{}/{}", group, volume));
    }
    return paths.contain(path);
  }

  const SurveyResources& order_;
  const std::string& root_;
  ResourceUnits& units_;
};

}  // namespace

std::vector<ResourceFault> survey_resources(const SurveyResources& order, const ReadinessMachine& machine) {
  using Kind = ResourceFault::Kind;
  ResourceUnits units{order.subjects, machine.unit};
  NeedsSurvey needs{order, machine, units};
  std::vector<ResourceFault> faults;
  for (const ReadinessSubject& subject : order.subjects) {
    if (!std::ranges::contains(order.wanted, subject.resource)) continue;
    const auto add = [&](Kind kind, const std::string& text) {
      if (!text.empty()) faults.push_back({subject.resource, kind, escape_line(text, ServiceNote::text_length - 3)});
    };
    add(Kind::missing, needs.first_missing(subject));
    if (auto tie = units.tie_of(subject, false)) faults.push_back(std::move(*tie));
    if (subject.may_start_at_boot()) continue;
    if (const auto mount = units.mount_of(subject))
      add(Kind::fstab, mounted_by_fstab(*mount, machine.etc_directory + "/fstab"));
    add(Kind::leftover, join(units.leftovers_of(subject), ", "));
  }
  if (faults.size() > SurveyResources::faults_max) faults.resize(SurveyResources::faults_max);
  return faults;
}

std::vector<ResourceFault> survey_ties(const SurveyResources& order, const units::UnitLookup& lookup) {
  ResourceUnits units{order.subjects, lookup};
  std::vector<ResourceFault> ties;
  for (const ReadinessSubject& subject : order.subjects) {
    if (!std::ranges::contains(order.wanted, subject.resource)) continue;
    if (auto tie = units.tie_of(subject, true)) ties.push_back(std::move(*tie));
  }
  return ties;
}

}  // namespace duet::execd
