// SPDX-License-Identifier: Apache-2.0
// TrialRollback: rolls back an unconfirmed change made with --confirm-within, by an ordinary commit. The coordinator's
// boot clock decides (S13), and a restart of its duetd restarts the timer.
#pragma once

#include <optional>

#include "core/node/config/request_table.hpp"

namespace duet::node {

class TrialRollback : public Component {
 public:
  TrialRollback(Services& services, RequestTable& requests) : Component{services}, requests_{requests} {}

  void poll();

 private:
  void take_back(const Unconfirmed& change);

  RequestTable& requests_;
  std::optional<ConfigPosition> since_;  ///< the first unconfirmed commit, if there is one
  Instant due_;                          ///< when its rollback is proposed next
};

}  // namespace duet::node
