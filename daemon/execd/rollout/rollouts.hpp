// SPDX-License-Identifier: Apache-2.0
// Rollouts: runs the steps of roll-outs in a worker thread, and makes unfinished and owed ones known.
#pragma once

#include <functional>

#include "daemon/execd/common/errand_file.hpp"
#include "daemon/execd/readiness/watch.hpp"
#include "daemon/execd/rollout/managed_users.hpp"

namespace duet::execd {

/// A worker thread runs the roll-out steps. A Rollouts object and its constructor's arguments must therefore live
/// until duet-execd ends.
class Rollouts {
 public:
  using Done = std::function<void(const Result<FileState>&)>;
  Rollouts(Loop& loop, const Settings& settings, ReadinessWatch& readiness);

  void take(ChangeFile order, const Done& done);

 private:
  [[nodiscard]] ManagedServices ask_loop();
  void follow_up();
  void publish(const std::string& unfinished);
  void publish_owed();

  Loop& loop_;
  ReadinessWatch& readiness_;
  ErrandFile marker_;
  ManagedUsers users_;
  FileSteps steps_;
  Timer follow_up_;
  ErrandFile owed_marker_;
  std::string owed_;
  Timer owed_watch_{loop_, [this] { publish_owed(); }};
};

}  // namespace duet::execd
