// SPDX-License-Identifier: Apache-2.0
// Merges a configuration file into the current configuration, as `duet apply` does.
#pragma once

#include "cli/shell/config_file.hpp"
#include "core/model/config/config.hpp"
#include "core/model/config/operating_state.hpp"

namespace duet::cli {

struct Declared {
  ClusterConfig config;
  std::vector<KeptState> kept = {};  ///< what `config` has of the cluster's operating state, and the file has not
  std::map<ObjectId, std::size_t> lines = {};  ///< of a file of commands: where each object is made
  std::set<ObjectId> defined = {};             ///< the resources, groups and clones that the file makes
  std::set<ObjectId> left = {};                ///< the constraints of `config` that only the cluster has
};

/// Asks for a secret that the file hides and the cluster does not have; empty if there is none. Its argument names it.
using SecretSource = std::function<std::string(const std::string&)>;

/// The configuration that `apply` makes of `now`. An object of the file replaces the one with its id; what the file
/// does not have stays, unless `prune`. The operating state stays in either case, unless the file has its own value.
/// The cluster's name and nodes are not the file's to change. A secret that is hidden in the file is the one that is
/// there. Error 65: a node that is not in this cluster, a hidden secret that is not there.
[[nodiscard]] Outcome<Declared> declared_config(Shell& shell, const ClusterConfig& now, ClusterConfig file, bool prune,
                                                const SecretSource& ask = {});

/// The same with `prune`, but the operating state is the file's too.
[[nodiscard]] Outcome<ClusterConfig> completed_config(const ClusterConfig& now, ClusterConfig file,
                                                      const SecretSource& ask = {});

/// completed_config() of the file at `path`; "-" is standard input. Errors also as read_config_file().
[[nodiscard]] Outcome<ClusterConfig> restored_config(Shell& shell, const ClusterConfig& now, const std::string& path);

/// Of primitives, groups and clones.
[[nodiscard]] std::set<ObjectId> resource_ids(const ClusterConfig& config);

/// Whether `now` has an object or a setting for which `asked` has nothing.
[[nodiscard]] bool lacks_something(const ClusterConfig& asked, const ClusterConfig& now);

/// For reading a file: its warnings go to the shell.
[[nodiscard]] ConfigContext config_context(Shell& shell, std::vector<Node> nodes = {});

}  // namespace duet::cli
