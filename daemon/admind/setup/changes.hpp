// SPDX-License-Identifier: Apache-2.0
// Changes: gives the rules of core/setup/host_change.hpp what they need here: duet-execd, our memory, the other nodes;
// and lets in one change at a time.
#pragma once

#include <mutex>
#include <string>
#include <vector>

#include "core/message/node_request.hpp"
#include "daemon/admind/common/machine.hpp"
#include "daemon/admind/common/memory.hpp"
#include "daemon/admind/common/nodes.hpp"

namespace duet::admind {

/// Any thread. Everything but fate() may block. `nodes` is how this call asks others.
class Changes {
 public:
  Changes(Machine& machine, Memory& memory) : machine_{machine}, memory_{memory} {}
  Changes(const Changes&) = delete;
  Changes& operator=(const Changes&) = delete;

  // Taking part: errors as in host_change.hpp; busy too while another change is under way here.
  Result<void> stage(Nodes& nodes, const StageChange& change);
  Result<void> switch_over(Nodes& nodes, const std::string& change);
  Result<void> drop(Nodes& nodes, const std::string& change);
  [[nodiscard]] ChangeFate fate(Nodes& nodes, const std::string& change);

  /// A new change, decided here; `members` begin with this machine. Error: it takes effect nowhere. Else who has not
  /// confirmed yet: these follow as soon as they hear of it. `still_valid` is asked once no other change of this
  /// machine can come between.
  Result<std::vector<std::string>> carry_out(Nodes& nodes, StageChange change,
                                             const std::function<bool()>& still_valid = {});

  /// Goes on with what a restart or a lost connection has left open: at the start, then every
  /// setup::change_patience.
  void catch_up(Nodes& nodes);

 private:
  class Host;

  Machine& machine_;
  Memory& memory_;
  std::timed_mutex taking_part_;
  std::timed_mutex coordinating_;
  std::mutex running_mutex_;
  std::string running_;  ///< the change that is coordinated now
};

}  // namespace duet::admind
