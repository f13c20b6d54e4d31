// SPDX-License-Identifier: Apache-2.0
// What groups, roles and mandatory constraints require of an assignment of nodes. They are read from the configuration,
// not from the edges of the picture, so that a wrong edge is found too.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "core/policy/picture.hpp"

namespace duet::plancheck {

/// The node, if any, of each resource of the scheduler input.
using Assignment = std::vector<std::optional<std::size_t>>;

struct Requirement {
  enum class Kind : std::uint8_t {
    together,
    apart,
    after,  ///< the leader runs on any node
  };
  Kind kind{};
  std::string_view source;  ///< the id of the constraint, group or clone
  std::size_t follower = 0;
  std::vector<std::size_t> leaders;  ///< one primitive, or its instances, or its promoted roles; never empty
  bool only_to_start = false;        ///< set for an ordering constraint that is not symmetrical

  [[nodiscard]] bool is_met(const Assignment& assignment) const;
};

[[nodiscard]] std::vector<Requirement> requirements_of(const policy::Picture& picture);
[[nodiscard]] const PlacementDecision& decision_of(const policy::Resource& resource, const Plan& plan);
[[nodiscard]] Assignment assignment_of(const policy::Picture& picture, const Plan& plan);

}  // namespace duet::plancheck
