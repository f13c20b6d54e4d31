// SPDX-License-Identifier: Apache-2.0
// AbandonedStops: reverts the temporary stop of a command that has died, or whose node has gone down.
#pragma once

#include <set>
#include <vector>

#include "core/model/config/temporary_stop.hpp"
#include "core/node/config/request_table.hpp"

namespace duet::node {

class AbandonedStops : public Component {
 public:
  AbandonedStops(Services& services, RequestTable& requests) : Component{services}, requests_{requests} {}

  void process_ended(std::uint32_t pid);
  void poll();

 private:
  [[nodiscard]] bool is_own(const StopOwner& owner) const;
  [[nodiscard]] bool boot_has_ended(const StopOwner& owner) const;

  RequestTable& requests_;
  std::vector<std::pair<ObjectId, StopOwner>> stops_;
  std::set<std::uint32_t> ended_;  ///< local processes that own one of `stops_` and have ended
  Instant due_;
};

}  // namespace duet::node
