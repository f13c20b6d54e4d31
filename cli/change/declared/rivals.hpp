// SPDX-License-Identifier: Apache-2.0
// Objects of a file that replace one of the cluster, although their ids differ.
#pragma once

#include "core/model/config/config.hpp"
#include "core/model/config/operating_state.hpp"

namespace duet::cli {

/// Whether a configuration cannot have both, whatever their ids. The ids that commands make up contain the score or
/// the kind, so a file that changes these names the constraint differently.
inline bool rivals(const LocationConstraint& a, const LocationConstraint& b) {
  return a.resource == b.resource && a.node == b.node && a.role == b.role && !is_ban_or_move(a.id) &&
         !is_ban_or_move(b.id);
}
inline bool rivals(const ColocationConstraint& a, const ColocationConstraint& b) {
  return a.resource == b.resource && a.with == b.with && a.role == b.role && a.with_role == b.with_role;
}
inline bool rivals(const OrderConstraint& a, const OrderConstraint& b) {
  return a.first == b.first && a.then == b.then && a.first_action == b.first_action && a.then_action == b.then_action;
}
inline bool rivals(const LocationRule& a, const LocationRule& b) {
  return a.resource == b.resource && a.expression == b.expression && a.score == b.score &&
         a.score_attribute == b.score_attribute && a.role == b.role;
}
inline bool rivals(const Clone& a, const Clone& b) {
  return a.child == b.child;
}

}  // namespace duet::cli
