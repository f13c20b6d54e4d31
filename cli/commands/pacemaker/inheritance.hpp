// SPDX-License-Identifier: Apache-2.0
// Reads what a takeover needs from a running Pacemaker, and runs the checks that need no duetd.
#pragma once

#include "cli/commands/pacemaker/handover.hpp"
#include "cli/formats/simulation.hpp"
#include "cli/grammar/parse.hpp"

namespace duet::cli {

/// What Duet gets from Pacemaker.
struct Inheritance {
  ClusterView view;  ///< as duetd would see the cluster
  std::vector<AgentValue> values;
  std::vector<std::string> without_effect;
};

/// Fails if Duet could not continue with Pacemaker's configuration and state.
[[nodiscard]] Outcome<Inheritance> read_inheritance(Shell& shell, const Invocation& call);
/// Names a resource whose state Duet does not know yet; empty if there is none.
[[nodiscard]] std::string missing_probe(const ClusterView& view);
/// Fails if Duet, given `config`, would not leave all resources as they are.
[[nodiscard]] Outcome<void> check_at_rest(const ClusterView& view, const ClusterConfig& config, Simulation simulation);

}  // namespace duet::cli
