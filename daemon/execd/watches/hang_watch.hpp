// SPDX-License-Identifier: Apache-2.0
// HangWatch: finds a haproxy, nginx or Apache whose clients wait while it accepts none. It only reads what the kernel
// shows, so it needs no setting and sends no request. If the hang lasts and duetd allows it, the monitor fails.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "daemon/execd/readiness/server_processes.hpp"
#include "daemon/execd/readiness/watch.hpp"
#include "platform/loop/loop.hpp"

namespace duet::execd {

/// The clients that wait for one server, on all its listening sockets.
struct AcceptQueue {
  /// Clients keep arriving while `waiting` is read, so the length is taken before and after that.
  std::size_t length_before = 0;
  std::size_t length_after = 0;
  std::set<std::uint64_t> waiting = {};  ///< cookies; a connection that was reset counts only in the length
};

/// Concludes from successive looks whether a server hangs. Looks are counted, not timed, so that a pause of the machine
/// is not blamed on the server. Pure.
class HangTally {
 public:
  /// `look_at_workers` is told whether a client may have been accepted since the last look.
  void take(AcceptQueue queue, const std::function<Stall(bool has_accepted)>& look_at_workers);
  [[nodiscard]] bool hangs() const;
  /// Whether it has hung for another 10 s, in which its workers have done nothing.
  [[nodiscard]] bool is_overdue() const;

 private:
  AcceptQueue last_;
  unsigned idle_looks_ = 0;
  unsigned still_looks_ = 0;  ///< from the report on
};

class HangWatch {
 public:
  struct Hooks {
    std::function<void(const std::vector<ObjectId>&)> report;
    std::function<void(const ResourceHint&)> hint;
  };
  /// `loop` and `readiness`, which knows what runs here, must outlive the watch.
  HangWatch(Loop& loop, const ReadinessWatch& readiness, Hooks hooks);

  /// Call when the subjects of `readiness` have changed.
  void renew();
  [[nodiscard]] bool hangs(const ObjectId& resource) const;

  /// Only a watch with the setting restart-if-hung lets a hang fail the monitor.
  void watch(const WatchResource& request);
  void unwatch(const ObjectId& resource) { restartable_.erase(resource); }
  /// duetd has gone; it will ask again.
  void clear();

  /// Fails a monitor with OpOutcome::of_hang if the hang has lasted.
  bool overrule(const RunAgent& order, OpOutcome& outcome);
  void operation_began(const RunAgent& order);
  void operation_ended(const RunAgent& order, const OpOutcome& outcome);

 private:
  struct Servers;
  struct Hang {
    std::string cgroup;
    bool is_overdue = false;
  };
  using Hangs = std::map<ObjectId, Hang>;
  void look();
  void publish(Hangs hung);
  void kill_server(const ObjectId& resource, const std::string& cgroup);

  Loop& loop_;
  const ReadinessWatch& readiness_;
  Hooks hooks_;
  std::vector<ReadinessSubject> candidates_;  ///< the resources that run here and may be such a server
  std::set<std::uint32_t> queued_;            ///< the listeners at which clients waited at the last look
  std::shared_ptr<Servers> servers_;          ///< only the worker thread uses its content
  bool is_looking_ = false;
  Hangs hung_;
  std::set<ObjectId> restartable_;
  std::set<ObjectId> stopped_;              ///< since the last look began, so their tallies are void
  std::map<ObjectId, std::string> failed_;  ///< the cgroups of the servers whose monitor was overruled
  std::map<ObjectId, Timer> kills_;         ///< while these are being stopped
  std::shared_ptr<bool> alive_ = std::make_shared<bool>();
  Timer next_;
};

}  // namespace duet::execd
