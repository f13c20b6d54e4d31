// SPDX-License-Identifier: Apache-2.0
// Checks a resource on both machines before it is committed: whether its agent can be run, whether its address
// fits and is free, whether its service would start.
#pragma once

#include <string>
#include <vector>

#include "cli/change/guard/guard.hpp"
#include "core/doctor/doctor.hpp"

namespace duet::cli {

struct NodeAnswers {
  std::vector<doctor::Machine> machines;  ///< that have answered; each has facts, and those have `examined`
  std::vector<std::string> late;          ///< whose duet-admind runs, but has not answered in time
};
/// Asks the machines that are in the cluster now: one that is off would only take the time.
[[nodiscard]] NodeAnswers examine_nodes(Shell& shell, const ClusterView& view, ExamineMachine question, Duration limit);

/// What is new about a resource, and therefore examined.
struct Novelty {
  bool agent = false;
  bool service = false;
  bool address = false;
};
/// Of a new resource that is disabled, only the agent counts, which is needed for the probe.
[[nodiscard]] Novelty novelty_of(const Primitive& wanted, const Primitive* before, bool is_disabled = false);

/// Adds what review_on_machines() asks the nodes about this resource.
void add_question(const Invocation& call, const Primitive& wanted, Novelty novelty, ExamineMachine& question);
/// Has the nodes answer it, unless it is empty or the shell works on a file.
[[nodiscard]] NodeAnswers examine_resources(Shell& shell, const ClusterView& view, ExamineMachine question);

/// Judges E21, E22, E23, and an agent that a node would refuse to run or lacks. Nothing is asked with -f.
/// `known`: the answers to a question that has included all of add_question().
[[nodiscard]] Outcome<void> review_on_machines(Shell& shell, const Invocation& call, const ClusterView& view,
                                               const ClusterConfig& config, const Primitive& wanted, Novelty novelty,
                                               const NodeAnswers* known = nullptr);

/// Judges E21 and E22 for all of `wanted`, with one question to the nodes: it takes as long for many as for one.
[[nodiscard]] Outcome<void> review_addresses(Shell& shell, const Invocation& call, const ClusterView& view,
                                             std::vector<Primitive> wanted);

}  // namespace duet::cli
