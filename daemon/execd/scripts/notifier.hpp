// SPDX-License-Identifier: Apache-2.0
// Notifier: gives each order about notify scripts to a duet-notify, the next one only when the last has started its
// scripts, and looks for their failures.
#pragma once

#include <deque>
#include <functional>
#include <string>
#include <vector>

#include "core/message/exec.hpp"
#include "daemon/execd/common/settings.hpp"
#include "platform/loop/loop.hpp"

namespace duet::execd {

inline constexpr const char* notify_program = "/usr/libexec/duet/duet-notify";

class Notifier {
 public:
  Notifier(Loop& loop, const Settings& settings, std::string program, std::function<void()> changed);

  void take(const NotifyStates& order);
  /// By the names of their attributes; empty for a resource that has none.
  [[nodiscard]] const Attributes& failures() const { return failures_; }

 private:
  void begin_next();
  [[nodiscard]] Result<void> begin(const NotifyStates& order);
  void look();

  Loop& loop_;
  std::string program_;
  std::string directory_;
  std::string list_path_;
  std::function<void()> changed_;
  std::deque<NotifyStates> waiting_;
  std::vector<ObjectId> resources_;  ///< of the newest order
  std::string obstacle_;             ///< why duet-notify cannot be started
  Attributes failures_;
  std::vector<UniqueFd> processes_;
  UniqueFd output_;  ///< of the duet-notify that is starting its scripts
  FdWatch closed_;
  Timer look_;
};

}  // namespace duet::execd
