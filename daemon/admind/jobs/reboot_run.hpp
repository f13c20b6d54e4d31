// SPDX-License-Identifier: Apache-2.0
// RebootRun: reboots the other node, and watches the cluster from this one, which stays up.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/message/ipc.hpp"
#include "daemon/admind/common/nodes.hpp"

namespace duet::admind {

class RebootRun {
 public:
  struct Hooks {
    std::function<Instant()> now;
    std::function<void(Duration)> sleep;
    std::function<void(const std::string&)> say;
    std::function<bool()> is_cancelled;
    std::function<Result<void>()> renew_readiness;
  };
  RebootRun(Nodes& nodes, std::string target, const RebootJob& job, Hooks hooks);

  /// Whether the job may begin, by the nodes' latest reports; changes nothing.
  [[nodiscard]] Result<void> check();
  /// Repeats check() with fresh reports first.
  /// Returns the target's new boot once the health is OK again. An error says where things stand.
  [[nodiscard]] Result<BootId> run();

 private:
  /// Returns what is still awaited; empty if nothing is.
  using Condition = std::function<Result<std::string>(const ClusterView&)>;

  [[nodiscard]] Result<ClusterView> view_on(const std::string& node);
  [[nodiscard]] Result<void> order(const std::string& node, RebootStep step, const BootId& boot);
  [[nodiscard]] Result<void> reason_to_end(const ClusterView& view) const;
  [[nodiscard]] Result<void> await(const Condition& condition, int looks);
  [[nodiscard]] Result<ClusterView> own_view();
  [[nodiscard]] Result<void> renew_reports();
  [[nodiscard]] Result<void> check_pair(const ClusterView& view);
  [[nodiscard]] Result<std::string> takeover(ClusterView view);
  [[nodiscard]] std::optional<Finding> unhealthy(const ClusterView& view);
  [[nodiscard]] std::unexpected<Error> bring_back(const Error& reason);
  [[nodiscard]] Result<void> move_services();

  Nodes& nodes_;
  std::string self_;
  std::string target_;
  RebootJob job_;
  Hooks hooks_;
  Instant deadline_;
  std::set<std::string> fencings_;                ///< those from before the job
  std::map<ObjectId, std::int32_t> fail_counts_;  ///< on this node, before the job
  std::set<ObjectId> may_stop_;                   ///< with `force`: what may have no node during the reboot
  std::vector<ObjectId> stopped_;                 ///< those of them that have none
  Instant last_progress_;                         ///< when the takeover was last seen to work or to be done
};

}  // namespace duet::admind
