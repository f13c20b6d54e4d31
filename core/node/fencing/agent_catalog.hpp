// SPDX-License-Identifier: Apache-2.0
// AgentCatalog: asks each configured fence agent for its metadata, and gives that to the fencer.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "core/node/services/component.hpp"

namespace duet::node {

class AgentCatalog : public Component {
 public:
  explicit AgentCatalog(Services& services)
      : Component{services}, fencer_{services.fencer}, runs_{services.fence_runs} {}

  void poll();
  /// Whether the first request for the agent's metadata is still outstanding.
  [[nodiscard]] bool awaits(const std::string& agent) const;

  void on_executor_connected(const ExecWelcome& /*welcome*/) override { asked_.clear(); }
  void on_fence_agent_ended(const RunEnded& ended) override;

 private:
  Fencer& fencer_;
  FenceRuns& runs_;
  std::map<std::uint64_t, std::string> running_;  ///< the agent of each run
  std::set<std::string> asked_;                   ///< agents queried through this duet-execd, unless they failed
  std::map<std::string, Instant> retry_at_;       ///< retry times of failed queries; meanwhile all actions are tried
};

}  // namespace duet::node
