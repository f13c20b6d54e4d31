// SPDX-License-Identifier: Apache-2.0
// What we need to know from a corosync.conf and change in it: cluster, nodes, options. Edits touch nothing else of the
// file. Links: corosync_links.hpp; text: corosync_tree.hpp; what we accept from another machine: corosync_guard.hpp.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/limits.hpp"
#include "core/setup/corosync_options.hpp"
#include "core/setup/corosync_tree.hpp"

namespace duet::setup {

inline constexpr unsigned links_max = limits::links;
inline constexpr std::size_t cluster_name_max = 64;  ///< as other names that administrators type

/// Where corosync.conf keeps the names that the cluster had, with blanks between them. corosync passes it on to duetd,
/// which knows by it that the state under an old name is that of this cluster.
inline constexpr std::string_view former_names = "duet.former_names";

struct CorosyncNode {
  std::string name;                           ///< without one in the file: its first address
  std::uint32_t id = 0;                       ///< 0: not set, or no number
  std::map<unsigned, std::string> addresses;  ///< by link
  bool named = false;                         ///< the file gives it a name
};

/// In the order of the file.
[[nodiscard]] std::vector<CorosyncNode> nodes_of(const ConfEntry& conf);

/// Name of the cluster that a machine with this file belongs to; "unnamed" if the file has none. Empty: to no cluster.
/// So it is with the file that Debian's package brings, whose only node has the address 127.0.0.1.
[[nodiscard]] std::string cluster_of(const ConfEntry& conf);

/// Returns the cluster's name from a parsed corosync.conf, or an empty string if the file sets no name.
[[nodiscard]] std::string cluster_name_of(const ConfEntry& conf);
/// Letters, digits, _ . and -, at most 64.
[[nodiscard]] Result<void> check_cluster_name(std::string_view name);
/// Adds the name until now to the former ones. Errors: invalid_argument, unchanged.
[[nodiscard]] Result<void> rename_cluster(ConfEntry& conf, std::string_view name);

/// Sets or removes options of one group, but not of links. Nothing is changed if one is not valid. Error: unchanged if
/// all are as asked for.
[[nodiscard]] Result<void> update_options(ConfEntry& conf, OptionGroup group, const OptionPairs& pairs);

}  // namespace duet::setup
