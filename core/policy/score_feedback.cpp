// SPDX-License-Identifier: Apache-2.0
// See score_feedback.hpp.
#include "core/policy/score_feedback.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "core/base/format.hpp"

namespace duet::policy {

bool remains_on(const Picture& picture, const Placement& placed, std::size_t i, std::size_t node) {
  const auto is_there = [&](std::size_t one) { return placed[one].node == node; };
  return is_there(i) && std::ranges::none_of(picture.resources[i].apart, is_there);
}

std::vector<Displacement> displacements(const Assessment& facts, const Placement& placed, std::size_t role) {
  const Picture& picture = facts.picture;
  const auto node = placed[role].node;
  if (!node || !placed[role].verdicts[*node].allowed) return {};
  std::set<std::pair<std::size_t, std::size_t>> seen;
  std::vector<std::pair<std::size_t, std::size_t>> open;
  const auto visit = [&](std::size_t i, std::size_t n) {
    const Copy& copy = facts.at(i, n);
    // An agent may give its score before its start has ended.
    if ((copy.is_active() || copy.in_progress == Action::start) && seen.insert({i, n}).second) open.emplace_back(i, n);
  };
  for (const std::size_t member : picture.units[picture.resources[role].unit].members) {
    for (const std::size_t instance : picture.resources[member].instances) visit(instance, *node);
  }
  std::vector<Displacement> found;
  while (!open.empty()) {
    const auto [i, n] = open.back();
    open.pop_back();
    if (!remains_on(picture, placed, i, n)) found.push_back({role, *node, i, n});
    for (const std::size_t index : picture.resources[i].before) {
      const OrderEdge& edge = picture.orders[index];
      if (!edge.pulls_down() || !edge.binds(n)) continue;
      for (std::size_t m = 0; m < picture.nodes.size(); ++m) visit(edge.first, m);
    }
  }
  // The resource that is displaced first takes the others with it, so it is listed first.
  return {found.rbegin(), found.rend()};
}

Why stays_why(const Picture& picture, const Displacement& found) {
  return {Reason::promotion_score,
          formatted("it would leave {} only for a promotion score of {}, which that restart would delete",
                    picture.nodes[found.runs_on].name, picture.resources[found.role].id())};
}

Why unpromoted_why(const Picture& picture, const Displacement& found) {
  return {Reason::promotion_score,
          formatted("a promotion on {} would stop {} on {}, which this instance needs",
                    picture.nodes[found.promoted_on].name, picture.resources[found.resource].name(),
                    picture.nodes[found.runs_on].name)};
}

}  // namespace duet::policy
