// SPDX-License-Identifier: Apache-2.0
// ManagedUsers: tests, reloads and checks the resources that name a file in their ready-files.
#pragma once

#include <functional>
#include <map>
#include <vector>

#include "core/model/readiness.hpp"
#include "daemon/execd/rollout/file_steps.hpp"
#include "daemon/execd/settings.hpp"

namespace duet::execd {

struct ManagedServices {
  std::vector<ReadinessSubject> subjects;  ///< empty while duetd is away
  std::map<ObjectId, Attributes> checks;
};

class ManagedUsers final : public FileUsers {
 public:
  /// `current` is asked at each step, because a service may move during the roll-out.
  ManagedUsers(const Settings& settings, std::function<ManagedServices()> current)
      : settings_{settings}, current_{std::move(current)} {}

  Result<std::string> test(const ReadinessList& list, const std::string& name, std::string_view content) override;
  Result<std::string> reload(const ReadinessList& list, const std::string& name, bool checked) override;

 private:
  const Settings& settings_;
  std::function<ManagedServices()> current_;
};

}  // namespace duet::execd
