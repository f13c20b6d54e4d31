// SPDX-License-Identifier: Apache-2.0
// Stateless services: those with requires=nothing or quorum, which may start beside a lost node that has not been
// fenced (S26, ADR 0055). Earlier versions stored `requires` without that effect, and Pacemaker gives it another one.
// So it counts only together with a mark, which the command line adds when the value is typed.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "core/model/options/options.hpp"

namespace duet {

inline constexpr const char* stateless_mark_name = "starts-unfenced";

/// The resources that share a node and have the mark.
struct StatelessService {
  std::vector<ObjectId> members;  ///< ascending
  /// The floating addresses that are asked for: not those that are disabled or have duplicate_check=false.
  std::vector<ObjectId> addresses;
};

/// A service whose addresses can start without evidence, because it is stateless or because fencing is disabled.
struct UnfencedService : StatelessService {
  bool is_marked = false;
  bool is_harmless_twice = false;             ///< of two copies one may stay, whatever multiple-active says
  std::vector<ObjectId> late_addresses = {};  ///< an earlier member may create their interface
};

/// Whether `requires` is nothing or quorum.
[[nodiscard]] bool requires_no_fencing(const Attributes& meta);
/// Whether it is, and has the mark.
[[nodiscard]] bool is_marked_stateless(const Attributes& meta);
[[nodiscard]] bool has_stateless_marks(const ClusterConfig& config);

/// Without the services that validate() refuses.
[[nodiscard]] std::vector<StatelessService> stateless_services(const ClusterConfig& config);
[[nodiscard]] std::vector<UnfencedService> unfenced_services(const ClusterConfig& config);
/// The cloned primitives that run on both nodes and keep no state. Empty unless there is a stateless service.
[[nodiscard]] std::vector<ObjectId> stateless_clones(const ClusterConfig& config);
/// The members of the stateless services and those clones. They start without a fence device (S18).
[[nodiscard]] std::set<ObjectId> stateless_primitives(const ClusterConfig& config);
/// Whether fencing is enabled, there is no enabled fence device, and there is a stateless service.
[[nodiscard]] bool has_stateless_without_device(const ClusterConfig& config);
/// The same, and no resource needs a device.
[[nodiscard]] bool is_stateless_pair(const ClusterConfig& config);
/// The units that are tied to a stateless service although Duet cannot know that they keep no state.
[[nodiscard]] std::vector<ObjectId> unknown_stateless_units(const ClusterConfig& config);
/// Whether a member is unmanaged or in maintenance on either node. Such a service is not taken over (S11).
[[nodiscard]] bool is_partly_left_alone(const ClusterConfig& config, const ClusterOptions& options,
                                        const std::vector<ObjectId>& members);

/// The meta attributes to store, given those that are typed. An empty value removes an attribute.
[[nodiscard]] Attributes with_stateless_mark(const ClusterConfig& config, Attributes typed);
/// Does the same for each `requires` of a declared configuration that `now` does not hold without the mark.
void add_stateless_marks(const ClusterConfig& now, ClusterConfig& declared);

/// The value of the parameter that names the address of this resource.
[[nodiscard]] std::string floating_address_of(const Primitive& primitive);

}  // namespace duet
