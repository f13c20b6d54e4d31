// SPDX-License-Identifier: Apache-2.0
// Units (groups, single resources) are placed one after the other: what others depend on first, then by priority, then
// what runs already. Three kinds of results are known only at the end, and lead to another attempt.
#include "core/policy/placement.hpp"

#include <algorithm>
#include <numeric>
#include <tuple>

#include "core/policy/dependence.hpp"
#include "core/policy/group_placer.hpp"
#include "core/policy/last_resort.hpp"
#include "core/policy/score_feedback.hpp"
#include "core/policy/verdict.hpp"

namespace duet::policy {

namespace {

struct Ban {
  std::size_t resource = 0;
  std::size_t node = 0;
  Why why;
};

/// What earlier attempts have found.
struct Lessons {
  std::vector<LastResort> accepted;  ///< per resource, because it can run nowhere else
  /// Nobody keeps away from these. They still draw their leaders, which might otherwise move to and fro.
  std::vector<std::size_t> down = {};
  std::vector<Ban> bans = {};                ///< against the feedback of promotion scores
  std::optional<std::size_t> unscored = {};  ///< the role whose agent's scores are left out, for a comparison
};

struct Attempt {
  Placement placed;
  std::vector<std::size_t> lost;  ///< others have reckoned with them, and in the end they have no node
};

/// A follower that is not critical does not draw its leader.
void bind(Board& board, std::size_t leader, std::size_t follower) {
  board.bound[follower].push_back(leader);
  if (board.resource(follower).options.critical) board.bound[leader].push_back(follower);
}

/// An instance for one node draws nothing to that node. But it runs only if all its leaders are on one node, and its
/// followers can only be there, too.
void bind_leaders_of_instance(Board& board, std::size_t i) {
  const Resource& instance = board.resource(i);
  if (!instance.home || !instance.options.critical || board.cannot_run[i] || board.is_immobile(i)) return;
  std::vector<std::size_t> leaders;
  for (const std::size_t index : instance.colocations) {
    const ColocationEdge& edge = board.picture.colocations[index];
    if (!edge.score.is_infinity() || edge.on || board.resource(edge.with).home) continue;
    for (const std::size_t other : leaders) {
      board.bound[other].push_back(edge.with);
      board.bound[edge.with].push_back(other);
    }
    leaders.push_back(edge.with);
  }
  for (const std::size_t index : instance.followers) {
    const ColocationEdge& edge = board.picture.colocations[index];
    const Resource& follower = board.resource(edge.resource);
    // A role has no score where no instance runs, so it would hold its leaders where they are.
    if (!edge.score.is_infinity() || follower.home || follower.is_role) continue;
    for (const std::size_t leader : leaders) bind(board, leader, edge.resource);
  }
}

/// If two resources that are bound to `leader` need different nodes, the earlier one wins. That must not be one that
/// starts only after the other.
void put_prerequisites_first(Board& board, std::size_t leader) {
  const auto waits_for_sibling = [&](std::size_t index) {
    const OrderEdge& order = board.picture.orders[index];
    return order.holds_back() && order.first != leader && std::ranges::contains(board.bound[order.first], leader);
  };
  std::ranges::stable_partition(board.bound[leader], [&](std::size_t i) {
    return std::ranges::none_of(board.resource(i).before, waits_for_sibling);
  });
}

Board new_board(const Assessment& facts, const Lessons& lessons) {
  const Picture& picture = facts.picture;
  const std::size_t count = picture.resources.size();
  Board board{.facts = facts,
              .placed = Placement(count),
              .unit_is_placed = std::vector<bool>(picture.units.size()),
              .colocation_scores = std::vector(count, std::vector<Score>(picture.nodes.size())),
              .load = std::vector<std::size_t>(picture.nodes.size()),
              .bound = std::vector<std::vector<std::size_t>>(count)};
  for (std::size_t i = 0; i < count; ++i) {
    board.placed[i].verdicts.reserve(board.nodes());
    for (std::size_t n = 0; n < board.nodes(); ++n) {
      board.placed[i].verdicts.push_back(own_verdict(facts, i, n, lessons.accepted[i], lessons.unscored == i));
    }
  }
  spare_prerequisites(facts, board.placed);
  for (const Ban& ban : lessons.bans) forbid(board.placed[ban.resource].verdicts[ban.node], ban.why);
  board.stays_down = board.cannot_run = cannot_run(facts, board.placed);
  for (const std::size_t i : lessons.down) board.stays_down[i] = true;
  for (const ColocationEdge& edge : picture.colocations) {
    // An instance for one node has no choice, and must not draw anything to that node.
    const bool has_choice = !edge.on && !picture.resources[edge.resource].home;
    if (edge.score.is_infinity() && has_choice) bind(board, edge.with, edge.resource);
  }
  for (const Unit& unit : picture.units) {
    for (std::size_t k = 1; k < unit.members.size(); ++k) bind(board, unit.members[k - 1], unit.members[k]);
  }
  for (std::size_t i = 0; i < count; ++i) bind_leaders_of_instance(board, i);
  for (std::size_t i = 0; i < count; ++i) put_prerequisites_first(board, i);
  return board;
}

/// Whether resource `i` keeps one away that has followers. Those, and their other leaders, must know its node.
bool repels_a_leader(const Board& board, std::size_t i) {
  return std::ranges::any_of(board.resource(i).followers, [&](std::size_t index) {
    const ColocationEdge& edge = board.picture.colocations[index];
    const auto is_followed = [&](std::size_t m) { return !board.resource(m).followers.empty(); };
    return edge.score.is_minus_infinity() && std::ranges::any_of(board.unit_of(edge.resource).members, is_followed);
  });
}

std::vector<std::size_t> units_by_rank(const Board& board) {
  std::vector<std::tuple<bool, std::int32_t, bool>> rank;
  rank.reserve(board.picture.units.size());
  for (const Unit& unit : board.picture.units) {
    auto& [repels, priority, is_current] = rank.emplace_back(false, -Score::infinite, false);
    for (const std::size_t i : unit.members) {
      priority = std::max(priority, board.resource(i).options.priority);
      repels = repels || repels_a_leader(board, i);
      for (std::size_t n = 0; n < board.nodes(); ++n) is_current = is_current || board.facts.at(i, n).is_current;
    }
  }
  std::vector<std::size_t> units(rank.size());
  std::iota(units.begin(), units.end(), std::size_t{0});
  std::ranges::stable_sort(units, [&](std::size_t a, std::size_t b) { return rank[a] > rank[b]; });
  return units;
}

/// The depth is the length of a chain of colocations, at most the number of units.
void place_after_leaders(Board& board, std::size_t unit, std::vector<bool>& begun) {
  if (begun[unit]) return;
  begun[unit] = true;
  for (const std::size_t i : board.picture.units[unit].members) {
    for (const std::size_t edge : board.resource(i).colocations) {
      place_after_leaders(board, board.resource(board.picture.colocations[edge].with).unit, begun);
    }
  }
  place_unit(board, board.picture.units[unit]);
  board.unit_is_placed[unit] = true;
}

Attempt attempt(const Assessment& facts, const Lessons& lessons) {
  Board board = new_board(facts, lessons);
  std::vector<bool> begun(board.picture.units.size());
  for (const std::size_t unit : units_by_rank(board)) place_after_leaders(board, unit, begun);
  for (std::size_t i = 0; i < board.placed.size(); ++i) {
    for (std::size_t n = 0; n < board.nodes(); ++n) {
      NodeVerdict& verdict = board.placed[i].verdicts[n];
      if (verdict.allowed) verdict.score = verdict.score + board.colocation_scores[i][n];
    }
  }
  std::vector<std::size_t> lost = spread_nowhere(facts, board.placed);
  std::erase_if(lost, [&](std::size_t i) { return board.cannot_run[i] || board.status(i).pinned; });
  return {std::move(board.placed), std::move(lost)};
}

/// A resource that depends on one without a node must not keep others from a node. So they are placed again without
/// regard to it, if it stays down then.
Placement place_around_lost(const Assessment& facts, Lessons lessons) {
  Attempt first = attempt(facts, lessons);
  lessons.down = std::move(first.lost);
  while (!lessons.down.empty()) {
    Placement placed = attempt(facts, lessons).placed;
    if (std::erase_if(lessons.down, [&](std::size_t i) { return placed[i].node.has_value(); }) == 0) return placed;
  }
  return std::move(first.placed);
}

Placement place_with_lessons(const Assessment& facts, Lessons lessons) {
  return place_with_last_resorts(facts, [&](const std::vector<LastResort>& accepted) {
    lessons.accepted = accepted;
    return place_around_lost(facts, lessons);
  });
}

/// A displacement that would not happen without the scores of the role's agent.
std::optional<Displacement> find_score_feedback(const Assessment& facts, const Placement& placed,
                                                const Lessons& lessons) {
  for (const Unit& unit : facts.picture.units) {
    if (unit.members.empty() || !facts.picture.resources[unit.members.front()].is_role) continue;
    const std::vector<Displacement> found = displacements(facts, placed, unit.members.front());
    if (found.empty()) continue;
    Lessons without_scores = lessons;
    without_scores.unscored = unit.members.front();
    const Placement other = place_with_lessons(facts, std::move(without_scores));
    for (const Displacement& one : found) {
      if (remains_on(facts.picture, other, one.resource, one.runs_on)) return one;
    }
  }
  return std::nullopt;
}

}  // namespace

/// A resource that a promotion score would displace is kept from the other node. If it then cannot stay either, the
/// role gives way. Each round adds a ban that did not exist, so the rounds end.
Placement place_all(const Assessment& facts) {
  const Picture& picture = facts.picture;
  Lessons lessons;
  Placement placed = place_with_lessons(facts, lessons);
  while (const auto found = find_score_feedback(facts, placed, lessons)) {
    Lessons staying = lessons;
    for (std::size_t n = 0; n < picture.nodes.size(); ++n) {
      if (n != found->runs_on) staying.bans.push_back({found->resource, n, stays_why(picture, *found)});
    }
    placed = place_with_lessons(facts, staying);
    if (remains_on(picture, placed, found->resource, found->runs_on)) {
      lessons = std::move(staying);
      continue;
    }
    lessons.bans.push_back({found->role, found->promoted_on, unpromoted_why(picture, *found)});
    placed = place_with_lessons(facts, lessons);
  }
  return placed;
}

}  // namespace duet::policy
