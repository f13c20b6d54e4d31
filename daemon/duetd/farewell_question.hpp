// SPDX-License-Identifier: Apache-2.0
// FarewellQuestion: carries AskForFarewell through this node's duet-admind to that of the peer. Nothing here blocks.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "core/node/services/events.hpp"
#include "platform/ipc/channel.hpp"
#include "platform/loop/loop.hpp"

namespace duet {

class FarewellQuestion {
 public:
  using Report = std::function<void(FarewellAnswered)>;

  FarewellQuestion(Loop& loop, std::string socket, Report report);
  /// Replaces an unanswered question. Takes effect in the next turn of the loop, so `report` may call it.
  void ask(AskForFarewell question);

 private:
  void connect_or_close();
  void receive(const Bytes& frame);
  void finish(Result<Incarnation> farewell);

  Loop& loop_;
  std::string socket_;
  Report report_;
  std::optional<AskForFarewell> next_;
  std::optional<std::uint64_t> open_;  ///< the question that `channel_` was made for, until it is answered
  std::unique_ptr<ipc::Channel> channel_;
  Timer switch_;
};

}  // namespace duet
