// SPDX-License-Identifier: Apache-2.0
// ClusterFollower: keeps a copy of duetd's view and events without blocking, and reconnects when duetd returns.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/message/ipc.hpp"
#include "platform/ipc/channel.hpp"
#include "platform/loop/loop.hpp"

namespace duet {

struct FollowOptions {
  std::string path = "/run/duet/duetd-read.sock";  ///< open to the group duet-read
  std::vector<uid_t> owners{0};                    ///< as in ipc::connect_checked()
  /// The view is fetched at least this often, because ages and link states change without a new generation.
  Duration refresh{1s};
  /// The pause between rounds. A failover changes the view hundreds of times, and encoding each would slow duetd down.
  Duration pause{100ms};
  Duration answer_timeout{3s};  ///< duetd counts as lost after this time, plus any requested wait for a change
};

struct FollowHandlers {
  /// Called after each round, even if nothing changed. `news`: the events that are new on this connection, ascending.
  /// In a connection's `first` round, `news` is duetd's whole history, whose numbers may have started again.
  std::function<void(std::span<const ClusterEvent> news, bool first)> updated;
  /// Called when duetd cannot be reached or does not answer, and possibly again with another reason.
  std::function<void(const std::string& why)> lost;
};

/// Belongs to the loop's thread. Handlers must not destroy it.
class ClusterFollower {
 public:
  ClusterFollower(Loop& loop, FollowOptions options, FollowHandlers handlers);

  /// Whether view() and events() are current.
  [[nodiscard]] bool live() const { return live_; }
  /// The last view, which is kept when duetd is lost; null before the first.
  [[nodiscard]] const ClusterView* view() const { return view_ ? &*view_ : nullptr; }
  /// duetd's history, ascending. Events that duetd has dropped disappear from it in the next quiet round.
  [[nodiscard]] const std::vector<ClusterEvent>& events() const { return events_; }

 private:
  void ask(IpcRequestBody body, Duration wait);
  void ask_view();
  void receive(const Bytes& frame);
  void take_view(ClusterView view);
  void take_events(std::vector<ClusterEvent> events);
  void lose(const std::string& why);

  FollowOptions options_;
  FollowHandlers handlers_;
  std::optional<ClusterView> view_;
  std::optional<ClusterView> next_view_;  ///< waits for the events of its round
  std::vector<ClusterEvent> events_;
  bool live_ = false;
  bool asked_for_all_ = false;
  std::size_t appended_ = 0;  ///< events since the whole history was fetched
  std::uint64_t request_ = 0;
  Timer next_round_;
  Timer overdue_;
  ipc::Channel channel_;
};

}  // namespace duet
