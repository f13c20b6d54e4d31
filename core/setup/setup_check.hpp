// SPDX-License-Identifier: Apache-2.0
// What `duet cluster setup` will do: from what was asked for and what both machines say of themselves to the
// corosync.conf that goes onto both, or to every reason why not, all at once. Pure: nothing has been changed yet.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/message/setup.hpp"

namespace duet::setup {

inline constexpr Duration clock_difference_max = 60s;              ///< logs of both nodes are read side by side
inline constexpr std::uint64_t free_bytes_min = 64 * 1024 * 1024;  ///< store with its journal, four times over

/// Below /var/log: where corosync's package has its log on Debian, and on RPM systems. corosync does not start if
/// the directory of its log file is missing.
inline constexpr std::array<std::string_view, 2> log_directories{"corosync", "cluster"};

/// Names that both machines must be asked to look up (DescribeNode).
[[nodiscard]] std::vector<std::string> names_to_look_up(const SetUpCluster& wanted);

struct AskedNode {
  std::string name;                     ///< as in SetUpCluster
  Result<NodeFacts> facts;              ///< Error: it gave none, see no_answer()
  std::vector<std::string> reached_by;  ///< numeric addresses under which it is known to answer
};

struct SetUpPlan {
  std::vector<Error> errors;       ///< empty: the set-up may go on. One of code unchanged alone: it is there already.
  std::vector<std::string> notes;  ///< lines for people, printed before anything is done
  std::vector<std::string> warnings;  ///< the same, to the error output
  std::string corosync_conf;
  std::vector<std::string> destroyed;  ///< nodes whose cluster is overwritten, for the lines that pcs prints
  /// StageChange::overwrite: there is a cluster, or a corosync that runs with the file of its package.
  bool overwrite = false;
};

/// What the machine that the command was typed on adds.
struct SetUpPlace {
  std::string corosync_conf;  ///< as it is there; may be empty
  std::string uuid;           ///< new, for the cluster
  std::string_view log_directory = log_directories[0];
};

/// `nodes` in the order of `wanted.nodes`; may be empty if there are not two of them.
[[nodiscard]] SetUpPlan plan_set_up(const SetUpCluster& wanted, const std::vector<AskedNode>& nodes,
                                    const SetUpPlace& place);

enum class NoAnswer : std::uint8_t { refused, timed_out, unreachable, unknown_name };

/// Why a machine cannot be asked and what to do about it (messages E08 and E09 of the command line).
[[nodiscard]] Error no_answer(std::string_view node, std::string_view address, std::uint16_t port, NoAnswer reason);

/// Letters, digits, dots and dashes, as host names have them; "localhost" is every machine's own.
[[nodiscard]] Result<void> check_node_name(std::string_view name);

}  // namespace duet::setup
