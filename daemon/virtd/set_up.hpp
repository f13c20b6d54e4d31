// SPDX-License-Identifier: Apache-2.0
// duet-virtd setup: configuration and key in one command, without questions. What is there stays unless an option says
// otherwise; the same command again changes nothing.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/fencehost/conf_tree.hpp"
#include "daemon/virtd/options.hpp"
#include "daemon/virtd/pair_group.hpp"

namespace duet::virtd {

/// "server1:Node1,server4:Node4", without addresses. Error: invalid_argument.
[[nodiscard]] Result<std::vector<NodeDomain>> read_node_domains(const std::string& text);

/// The file with what `wishes` says, and defaults where neither says anything; its groups stay. Error: malformed for a
/// value that the file cannot hold. Pure.
[[nodiscard]] Result<fencehost::ConfNode> configured(std::optional<fencehost::ConfNode> existing,
                                                     const SetUpWishes& wishes, const std::string& interface);

/// Adds the pair to the groups of `root`, and prints what that means. Returns whether they have changed. The machines
/// are those of --domains, else those `offered` by the node. An offer changes neither an existing file without groups
/// nor the rights over a domain that a group lists, because other clusters may depend on both. Errors: invalid_argument
/// if the file `is_new` and no machine is named; not_found for a node's name; malformed.
[[nodiscard]] Result<bool> limit_key(fencehost::ConfNode& root, bool is_new, const SetUpWishes& wishes,
                                     const std::string& offered, const std::function<void(const std::string&)>& print);

/// All of it; returns the exit code of the program. Lines for people go to `print`.
int set_up(const Options& options, const std::function<void(const std::string&)>& print);

}  // namespace duet::virtd
