// SPDX-License-Identifier: Apache-2.0
// Service: owns and connects the parts of duet-alertd. It may block on its disk and on its helpers, because nothing
// waits for it.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "daemon/alertd/delivery.hpp"
#include "platform/ipc/server.hpp"
#include "platform/process/durable_directory.hpp"

namespace duet::alertd {

class Service {
 public:
  /// The service stops the loop when it has no alert and no client. Fails if the directory or the listener is unusable.
  static Result<std::unique_ptr<Service>> create(Loop& loop, UniqueFd listener, Settings settings);
  Service(const Service&) = delete;
  Service& operator=(const Service&) = delete;
  /// Stores the state.
  ~Service();

 private:
  struct Test {
    std::vector<AlertResult> results;
    std::map<std::size_t, Attempt> attempts;
  };

  Service(Loop& loop, Settings settings, DurableDirectory directory);
  void load();
  void save();
  void changed();
  void tick();
  void updated(bool first);
  void fetch_setup();
  void adopt(AlertSetup setup);
  void check_agents();
  void track(const std::function<News()>& step);
  void dispatch();
  void serve(ipc::ConnectionId client, const Bytes& frame);
  void begin_test(ipc::ConnectionId client, const ObjectId& id);
  void publish();

  Loop& loop_;
  Settings settings_;
  DurableDirectory directory_;
  AlertSetup setup_;
  std::optional<ConfigPosition> setup_of_;  ///< the commit that `setup_` is known to match
  Tracker tracker_;
  bool reconnected_ = true;
  Outbox outbox_;
  std::uint64_t sequence_ = 0;
  std::map<ObjectId, Attempt> attempts_;
  std::map<ipc::ConnectionId, Test> tests_;
  std::set<ipc::ConnectionId> watchers_;
  std::map<ObjectId, Sentence> unusable_agents_;  ///< by alert
  std::string setup_error_;
  std::string storage_error_;
  std::vector<AlertResult> published_;
  Instant next_fetch_;
  Instant next_check_;  ///< when the unusable agents are checked again
  Instant fetched_at_;
  Instant needed_at_;
  std::unique_ptr<ipc::Server> server_;
  Timer tick_;
  Timer save_;
  ClusterFollower follower_;
};

}  // namespace duet::alertd
