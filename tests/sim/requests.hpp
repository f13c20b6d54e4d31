// SPDX-License-Identifier: Apache-2.0
// Requests and configurations that the simulated administrator makes, and what a configuration lets one expect.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/message/admin.hpp"
#include "core/message/ipc.hpp"
#include "tests/sim/plan.hpp"
#include "tests/sim/rng.hpp"

namespace duet::sim {

struct NamedRequest {
  AdminRequest request;
  std::string what;    ///< edit, move, cleanup, fence, confirm
  std::string target;  ///< node id, for fence and confirm
};

[[nodiscard]] AdminRequest edit_request(std::vector<ConfigEdit> edits, const std::string& command);
[[nodiscard]] AdminRequest action_request(ClusterAction action, const std::string& command);

/// Fence devices, properties, resources, group and constraints of a new cluster, as one request.
[[nodiscard]] AdminRequest initial_configuration(const Plan& plan);
/// Something that an administrator might type with this configuration before him; one in six is wrong on purpose.
/// `off`: nodes that are really without power (only those may be confirmed).
[[nodiscard]] std::optional<NamedRequest> random_request(const Plan& plan, const ClusterConfig& config,
                                                         const std::set<NodeId>& off, Rng& rng);
/// The rest of what can be typed (F52): groups, constraints, bans, devices, levels, operations, properties, histories.
[[nodiscard]] std::optional<NamedRequest> further_request(const Plan& plan, const ClusterConfig& config, Rng& rng);
/// Takes everything back that keeps the cluster from managing its resources: standby, maintenance,
/// is-managed=false, stop-all-resources, a missing monitor. Also lone-start, with which the loser of a cut fences back.
[[nodiscard]] std::vector<AdminRequest> managed_again(const ClusterConfig& config);
/// The cluster, a node or a resource is in maintenance, or a resource is not managed.
[[nodiscard]] bool leaves_something_alone(const ClusterConfig& config);

/// What an administrator says when something is wrong, or to be careful: leave a node alone that is being fenced,
/// changes on trial, and what becomes of them.
[[nodiscard]] std::optional<NamedRequest> word_request(const Plan& plan, const ClusterView& view, Rng& rng);
/// `keep` or `take_back` for a change on trial.
[[nodiscard]] AdminRequest verdict_request(Verdict verdict);

/// For plans that are written by hand: tests/sim/words.cpp lists them. nullopt: not understood.
[[nodiscard]] std::optional<NamedRequest> command_request(const std::string& words);

/// What must be true of a resource once the cluster is at rest, as far as this page is sure of it.
struct Expected {
  enum class Kind : std::uint8_t { running, stopped, open } kind = Kind::open;
  ObjectId resource;
  std::set<NodeId> nodes;  ///< running: on exactly `instances` of these
  std::size_t instances = 1;
};
/// With these nodes up, no failures, and nothing else wrong. Own, simpler logic than the policy's.
[[nodiscard]] std::vector<Expected> expectations(const ClusterConfig& config, const std::set<NodeId>& up);

}  // namespace duet::sim
