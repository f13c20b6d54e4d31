// SPDX-License-Identifier: Apache-2.0
// The four ways to take a resource out of the cluster's hands, as one question.
#pragma once

#include "core/model/options/options.hpp"

namespace duet {

/// Nobody but people starts or stops it on that node. `cluster`: the options of `config`. False of what is not
/// configured.
[[nodiscard]] bool is_left_alone(const ClusterConfig& config, const ClusterOptions& cluster, const ObjectId& resource,
                                 NodeId id);

}  // namespace duet
