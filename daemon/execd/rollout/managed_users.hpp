// SPDX-License-Identifier: Apache-2.0
// ManagedUsers: tests, reloads and checks the resources that read a file (readers_of()).
#pragma once

#include <functional>
#include <map>
#include <set>
#include <vector>

#include "core/model/state/readiness.hpp"
#include "daemon/execd/common/planned_moves.hpp"
#include "daemon/execd/common/settings.hpp"
#include "daemon/execd/rollout/file_steps.hpp"

namespace duet::execd {

struct ManagedServices {
  std::vector<ReadinessSubject> subjects;  ///< empty while duetd is away
  std::map<ObjectId, std::string> agent_cgroups;
  PlannedMoves moves = {};
  std::vector<FileDigest> peer_files = {};
};

class ManagedUsers final : public FileUsers {
 public:
  /// `current` is asked at each step, because a service may move during the roll-out.
  ManagedUsers(const Settings& settings, std::function<ManagedServices()> current)
      : settings_{settings}, current_{std::move(current)} {}

  Result<StepReport> test(const ReadinessList& list, const std::vector<ListedContent>& files) override;
  Result<StepReport> reload(const ReadinessList& list, const std::vector<std::string>& names, bool checked) override;
  std::string digest_on_peer(const std::string& path, const FilePlaces& places) override;

 private:
  const Settings& settings_;
  std::function<ManagedServices()> current_;
  std::set<ObjectId> ran_at_test_;
  ObjectId failed_trial_;  ///< until the reload with the old file
};

}  // namespace duet::execd
