// SPDX-License-Identifier: Apache-2.0
// Reads that several commands share.
#pragma once

#include <string>
#include <vector>

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"
#include "status/status_text.hpp"

namespace duet::cli {

/// Text, JSON or commands of the named objects; of all resources (or devices) if none is named.
[[nodiscard]] Outcome<Exit> show_config(Shell& shell, const Invocation& call, const std::vector<std::string>& ids,
                                        bool devices);

/// The cluster and its nodes by name and nothing else: takes the parts of a configuration that are to be shown.
[[nodiscard]] ClusterConfig without_content(const ClusterConfig& config);
/// One command a line: what makes this configuration.
void print_commands(Shell& shell, const ClusterConfig& config);

/// Leaves only the named resources (a group stands for its members) and, with `node`, what is on that node.
void keep_only(StatusModel& model, const std::vector<std::string>& ids, const std::string& node);

/// `status ID`: a node, resource, group or fence device with its reason and what happened to it last.
[[nodiscard]] Outcome<Exit> status_of(Shell& shell, const std::string& id, StatusModel model);

/// corosync, duetd, duet-execd, duet-admind: what this node knows about them.
[[nodiscard]] std::vector<DaemonLine> daemon_lines(Shell& shell, const StatusModel& model);

/// The difference in the short commands of an export: what `diff` and `show` print, and the plan of `apply`.
[[nodiscard]] std::string shown_difference(Shell& shell, const ClusterConfig& before, const ClusterConfig& after);

}  // namespace duet::cli
