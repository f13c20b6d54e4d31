// SPDX-License-Identifier: Apache-2.0
// HangWatch: finds a haproxy, nginx or Apache whose clients wait while it accepts none. It only reads what the kernel
// shows, so it needs no setting and sends no request. No recovery follows: that is the job of a service check.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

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
  /// `is_at_limit` is asked only if nobody has been accepted since the last look.
  void take(AcceptQueue queue, const std::function<bool()>& is_at_limit);
  [[nodiscard]] bool hangs() const;

 private:
  AcceptQueue last_;
  unsigned idle_looks_ = 0;
};

class HangWatch {
 public:
  using Report = std::function<void(const std::vector<ObjectId>&)>;
  /// `loop` and `readiness`, which knows what runs here, must outlive the watch.
  HangWatch(Loop& loop, const ReadinessWatch& readiness, Report report);

  /// Call when the subjects of `readiness` have changed.
  void renew();
  [[nodiscard]] bool hangs(const ObjectId& resource) const;

 private:
  struct Servers;
  void look();
  void publish(std::vector<ObjectId> hung);

  Loop& loop_;
  const ReadinessWatch& readiness_;
  Report report_;
  std::vector<ReadinessSubject> candidates_;  ///< the resources that run here and may be such a server
  std::set<std::uint32_t> queued_;            ///< the listeners at which clients waited at the last look
  std::shared_ptr<Servers> servers_;          ///< only the worker thread uses its content
  bool is_looking_ = false;
  std::vector<ObjectId> hung_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>();
  Timer next_;
};

}  // namespace duet::execd
