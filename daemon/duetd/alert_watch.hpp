// SPDX-License-Identifier: Apache-2.0
// AlertWatch: duetd's connection to duet-alertd while alerts are configured. Connecting starts that service, and its
// answers become warnings of the status. Nothing here blocks.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "core/base/sentence.hpp"
#include "platform/ipc/channel.hpp"
#include "platform/loop/loop.hpp"

namespace duet {

class AlertWatch {
 public:
  using Report = std::function<void(std::vector<Sentence> problems)>;

  /// `grace`: how long duet-alertd may be absent, as during an upgrade, before that is a problem.
  AlertWatch(Loop& loop, std::string socket, Report report, Duration grace = 10s);
  /// Takes effect in the next turn of the loop, so `report` may call it.
  void follow(bool wanted, const std::string& node);

 private:
  void connect_or_close();
  void receive(const Bytes& frame);

  Loop& loop_;
  std::string socket_;
  Report report_;
  Duration grace_;
  bool wanted_ = false;
  std::string node_;
  std::unique_ptr<ipc::Channel> channel_;
  Timer switch_;
  Timer absent_;
};

}  // namespace duet
