// SPDX-License-Identifier: Apache-2.0
// The configuration as text (pcs 0.11 layout), as commands that recreate it, and as JSON. Pure. Secrets are hidden.
#pragma once

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/config/config.hpp"

namespace duet::cli {

/// A primitive, a group with its members, or a fence device; empty if the id is none of them.
[[nodiscard]] std::string object_text(const ClusterConfig& config, const std::string& id);
/// Everything: nodes, resources, devices, levels, constraints, defaults, properties.
[[nodiscard]] std::string whole_config_text(const ClusterConfig& config);
/// "Target: server1" / "  Level 1 - a,b" lines.
[[nodiscard]] std::string levels_text(const ClusterConfig& config);

/// Masks the URLs of alerts: exports and plans end up in tickets, logs and version control. A backup keeps them.
[[nodiscard]] ClusterConfig for_export(ClusterConfig config);

/// One `duet ...` command per element, in an order in which they can be run. `ids`: only these objects; empty: all.
[[nodiscard]] std::vector<std::string> config_commands(const ClusterConfig& config,
                                                       const std::vector<std::string>& ids);

/// The operations that `resource create` adds for an agent in every installation of Duet. Empty if they come from
/// another package, which may change them.
using OwnOperations = std::function<std::vector<Operation>(const AgentRef&)>;
/// The same commands without what they add by themselves. Rebuilt, operations of different actions may change places.
[[nodiscard]] std::vector<std::string> short_commands(const ClusterConfig& config, const OwnOperations& own);

/// The commands that only one of two configurations needs.
struct CommandDifference {
  std::vector<std::string> removed;
  std::vector<std::string> added;
};
/// With `own`, as in short_commands().
[[nodiscard]] CommandDifference command_difference(const ClusterConfig& before, const ClusterConfig& after,
                                                   const OwnOperations& own = {});
/// "- duet ..." and "+ duet ..." lines. A long command is continued as in an export.
[[nodiscard]] std::string difference_text(const CommandDifference& difference);

/// Stands in the place of a secret, in text and JSON.
inline constexpr std::string_view hidden_secret = "<hidden>";

/// For a file of the administrator's own (mode 0600) they are shown: without them it could not be used.
enum class Secrets : std::uint8_t { hidden, shown };
/// Schema duet.config/2.
[[nodiscard]] std::string config_json(const ClusterConfig& config, Secrets secrets = Secrets::hidden);
/// With hidden secrets, and their references under the key "secret_references".
[[nodiscard]] std::string backup_json(const ClusterConfig& config);
/// Some of its keys ("resources", "levels") under a schema of their own.
[[nodiscard]] std::string config_part_json(std::string_view schema, const ClusterConfig& config,
                                           std::initializer_list<std::string_view> parts);

}  // namespace duet::cli
