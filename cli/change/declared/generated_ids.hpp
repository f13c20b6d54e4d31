// SPDX-License-Identifier: Apache-2.0
// The ids that the lines of a file get without `id=`. A line sees only the file, so in the cluster its id may belong to
// another object, and its object may have another id.
#pragma once

#include <map>
#include <set>
#include <string_view>

#include "core/model/config/config.hpp"

namespace duet::cli {

struct SettledIds {
  std::map<ObjectId, ObjectId> renamed;  ///< from the generated id to the final one
  std::set<ObjectId> taken;              ///< the generated ids of new objects that the cluster uses for other ones
};

/// Gives each constraint, alert and recipient whose id is in `generated` the id under which `now` has that very object,
/// or else one that `now` does not use. `kept_secrets` is this node's file of secrets; without it, a secret is taken to
/// be the stored one.
[[nodiscard]] SettledIds settle_generated_ids(const ClusterConfig& now, const std::set<ObjectId>& generated,
                                              std::string_view kept_secrets, ClusterConfig& file);

/// A recipient has a line of its own, so the line of its alert does not say that it is to go.
void keep_recipients(const ClusterConfig& now, ClusterConfig& file);

}  // namespace duet::cli
