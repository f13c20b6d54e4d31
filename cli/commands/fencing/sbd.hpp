// SPDX-License-Identifier: Apache-2.0
// What the commands of `stonith sbd` share.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/shell/shell.hpp"

namespace duet::cli {

struct SbdNode {
  std::string name;
  std::optional<UnitFact> unit;  ///< absent: the node does not answer
};
/// The nodes of the cluster with the state of sbd's unit. `all`: it is an error if one does not answer.
[[nodiscard]] Outcome<std::vector<SbdNode>> sbd_nodes(Shell& shell, bool all);

/// Sends `control` to the node and returns its reply. An error is prefixed with the node's name.
[[nodiscard]] Outcome<std::string> ask_sbd(Shell& shell, const std::string& node, ControlSbd control);

/// Runs sbd on this machine and returns its output, or an error if sbd fails.
[[nodiscard]] Outcome<std::string> run_sbd(Shell& shell, std::vector<std::string> arguments, Duration limit = 30s);

}  // namespace duet::cli
