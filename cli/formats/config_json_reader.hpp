// SPDX-License-Identifier: Apache-2.0
// Reads what config_json() writes.
#pragma once

#include <functional>

#include "cli/words/failure.hpp"
#include "core/model/config/config.hpp"

namespace duet::cli {

/// The context for reading a file that is to be applied to a cluster.
struct ConfigContext {
  std::vector<Node> nodes = {};                       ///< the cluster's nodes; the file may omit them or their ids
  std::function<void(const std::string&)> warn = {};  ///< called for each ignored key
  std::int64_t unix_ms = 0;                           ///< the current time, for expiring constraints in a CIB
  bool as_pcs = false;                                ///< a CIB that is written back gets the role names of pcs 0.10
};

/// Error 65: no JSON, another schema, a value of the wrong kind, a name that is not known; says where. What the values
/// mean is not checked: see validate().
[[nodiscard]] Outcome<ClusterConfig> parse_config_json(std::string_view text, const ConfigContext& context = {});

}  // namespace duet::cli
