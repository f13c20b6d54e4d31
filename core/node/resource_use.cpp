// SPDX-License-Identifier: Apache-2.0
// Lengths of the queues, tables and histories of a node, for who checks that none of them grows (S22).
#include "core/node/impl.hpp"

namespace duet {

TraceText NodeCore::Impl::resource_use() const {
  using std::to_string;
  return {{"writes", to_string(owed_.size() + continuations_.size() + marks_owed_.size() + join_persisting_.size())},
          {"requests", to_string(clients_.size() + asked_trials_.size() + trials_.size())},
          {"messages", to_string(held_back_.size() + early_hellos_.size() + local_queue_.size())},
          {"orders", to_string(orders_in_flight_.size())},
          {"results", to_string(executor_.results_kept())},
          {"resources", to_string(effective_.primitives.size())},
          {"lanes", to_string(executor_.lanes())},
          {"agents", to_string(known_agents_.size())},
          {"watches", to_string(watched_.size())},
          {"expiries", to_string(expiry_.size())},
          {"causes", to_string(story_.orders.size())},
          {"commits", to_string(chain_.entries().size())},
          {"events", to_string(timeline_.size())},
          {"fencings", to_string(state_.fencing.size())}};
}

}  // namespace duet
