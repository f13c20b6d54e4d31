// SPDX-License-Identifier: Apache-2.0
// The two machines that keepalived serves, and the steps that take-over and hand-back share.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "cli/commands/keepalived/replacement.hpp"
#include "core/keepalived/conf.hpp"
#include "core/message/keepalived_facts.hpp"

namespace duet::cli {

struct KeepalivedNode : KeepalivedFacts {
  std::string name;
  std::string cluster = {};  ///< empty: it is in none
  bool has_duetd = false;

  [[nodiscard]] bool is_under_way() const {
    return stage != KeepalivedStage::untouched && stage != KeepalivedStage::returned;
  }
  /// Fails with `fault`, if there is one.
  [[nodiscard]] Outcome<keepalived::Conf> conf() const;
};
using KeepalivedPair = std::vector<KeepalivedNode>;

/// Takes `steps` while no other take-over, hand-back or planned job runs on either machine. A second command would
/// take the first one for interrupted, and undo it.
[[nodiscard]] Outcome<Exit> with_keepalived_pair(Shell& shell, const char* title,
                                                 const std::function<Outcome<Exit>(KeepalivedPair)>& steps);
/// The cluster's nodes; without a cluster, this machine and the one that it is paired with. Both must answer.
[[nodiscard]] Outcome<KeepalivedPair> find_keepalived_pair(Shell& shell);
[[nodiscard]] Outcome<KeepalivedNode> survey_keepalived(Shell& shell, const std::string& node);
[[nodiscard]] std::vector<std::string> names_of_pair(const KeepalivedPair& pair);

[[nodiscard]] Outcome<void> order_keepalived(Shell& shell, const KeepalivedPair& pair, ControlKeepalived request);
/// Ends keepalived for good, and leaves its addresses where they are.
[[nodiscard]] Outcome<void> halt_keepalived(Shell& shell, const KeepalivedPair& pair);

/// While the resources change hands, Duet is *held*: it neither acts on them nor calls a notify script.
[[nodiscard]] Attributes holding_properties(bool is_held);
[[nodiscard]] bool is_held(const ClusterConfig& config);
/// Also fails if the change has not reached the other node.
[[nodiscard]] Outcome<void> set_held(Shell& shell, const Invocation& call, bool wanted);

/// From any step of either command, on those of `nodes` that answer. Duet must be held, or have no resources.
[[nodiscard]] Outcome<void> return_to_keepalived(Shell& shell, const std::vector<std::string>& nodes);

}  // namespace duet::cli
