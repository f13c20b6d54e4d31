// SPDX-License-Identifier: Apache-2.0
// Runner: runs alert agents for duet-alertd. It is a service and a user of its own because agents cannot live in
// duet-alertd's sandbox (sendmail is set-user-id), and must not read its queue and secrets.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/message/alert.hpp"
#include "daemon/alertd/child_run.hpp"
#include "platform/ipc/server.hpp"

namespace duet::alertd {

class Runner {
 public:
  /// `clients`: the users that may send requests. Every agent gets `environment`, unless its options override it.
  static Result<std::unique_ptr<Runner>> create(Loop& loop, UniqueFd listener, std::vector<uid_t> clients,
                                                Attributes environment);
  [[nodiscard]] bool is_idle() const { return server_->connections() == 0; }
  [[nodiscard]] std::uint64_t requests() const { return requests_; }

 private:
  Runner(Loop& loop, Attributes environment) : loop_{loop}, environment_{std::move(environment)} {}
  void serve(ipc::ConnectionId client, const Bytes& frame);
  void answer(ipc::ConnectionId client, const Sentence& error);

  Loop& loop_;
  Attributes environment_;
  std::map<ipc::ConnectionId, std::unique_ptr<ChildRun>> runs_;
  std::uint64_t requests_ = 0;
  std::unique_ptr<ipc::Server> server_;
};

}  // namespace duet::alertd
