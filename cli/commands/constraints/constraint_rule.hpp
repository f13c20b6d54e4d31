// SPDX-License-Identifier: Apache-2.0
// The forms of constraints that have a grammar of their own: location rules and resource sets.
#pragma once

#include "cli/change/change.hpp"

namespace duet::cli {

/// `constraint location RESOURCE rule [OPTION=VALUE]... EXPRESSION`
[[nodiscard]] Outcome<Exit> location_rule(Shell& shell, const Invocation& call);

/// `words` begin with "set". A set is stored as the constraints between its members that it stands for.
[[nodiscard]] Outcome<Exit> order_sets(Shell& shell, const Invocation& call, const std::vector<std::string>& words);
[[nodiscard]] Outcome<Exit> colocation_sets(Shell& shell, const Invocation& call,
                                            const std::vector<std::string>& words);

/// Applies the options kind, score, symmetrical and id to an order constraint.
[[nodiscard]] Outcome<void> set_order_options(Shell& shell, OrderConstraint& order, const Attributes& options);
[[nodiscard]] Outcome<ResourceRole> to_role(std::string_view text);
/// `base`, or the first of base-1, base-2, ... that no constraint has.
[[nodiscard]] std::string free_constraint_id(const ClusterConfig& config, const std::string& base);

[[nodiscard]] inline bool is_pattern_word(std::string_view word) {
  return word.starts_with("regexp%");
}
/// The resources of a location constraint; a pattern gets a warning that it is applied once.
[[nodiscard]] Outcome<std::vector<ObjectId>> located_resources(Shell& shell, const ClusterConfig& config,
                                                               const std::string& word);
/// The edits that turn the configuration's rules into `wanted`.
[[nodiscard]] std::vector<ConfigEdit> rule_edits(const ClusterConfig& config, std::vector<LocationRule> wanted);
/// Whether resource-discovery is exclusive. Warns that both nodes are probed all the same.
[[nodiscard]] Outcome<bool> is_exclusive_discovery(Shell& shell, const std::string& value);

}  // namespace duet::cli
