// SPDX-License-Identifier: Apache-2.0
// The parts of foresee().
#pragma once

#include "cli/forecast/outlook.hpp"

namespace duet::cli {

/// Only the steps and the end state.
[[nodiscard]] Outlook play(const ClusterView& now, const Proposal& proposal, const Obstacles& obstacles);

/// Whether one of `nodes` does not report the primitive as mute.
[[nodiscard]] bool answers(const ClusterView& view, const ObjectId& id, const std::vector<NodeId>& nodes);
/// The primitives that are of use to clients: they answer, and are no address whose service is down.
[[nodiscard]] std::set<ObjectId> served(const ClusterView& view);

/// Objects to each service that would be left down and to the loss of a last fence device, and fills `to_serve`.
void add_outages(const ClusterView& now, const Proposal& proposal, const Obstacles& obstacles, Outlook& outlook);
/// Objects to what may go wrong, and to what stops or moves although the command does not name it.
void add_doubts(const ClusterView& now, const Goal& goal, const Obstacles& obstacles, Outlook& outlook);
void add_delays(const ClusterView& now, const Goal& goal, Outlook& outlook);

}  // namespace duet::cli
