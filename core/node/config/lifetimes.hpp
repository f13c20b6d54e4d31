// SPDX-License-Identifier: Apache-2.0
// ConstraintLifetimes: deletes a ban or a preference when its lifetime has expired, by an ordinary commit. The
// coordinator's boot clock decides (S13), counted from when its duetd learnt of the constraint, so a restart prolongs
// it.
#pragma once

#include <map>
#include <utility>

#include "core/node/config/request_table.hpp"

namespace duet::node {

class ConstraintLifetimes : public Component {
 public:
  ConstraintLifetimes(Services& services, RequestTable& requests) : Component{services}, requests_{requests} {}

  void poll();

 private:
  RequestTable& requests_;
  /// When the deletion is proposed next, by id and lifetime. Only committed constraints.
  std::map<std::pair<ObjectId, Duration>, Instant> due_;
};

}  // namespace duet::node
