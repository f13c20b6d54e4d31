// SPDX-License-Identifier: Apache-2.0
// See node_chooser.hpp.
#include "core/policy/node_chooser.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "core/base/format.hpp"
#include "core/policy/failback.hpp"
#include "core/policy/followed_instances.hpp"
#include "core/policy/score_cause.hpp"
#include "core/policy/starting.hpp"
#include "core/policy/takeover.hpp"

namespace duet::policy {

namespace {

enum class ColocationScores : std::uint8_t { count, ignore };

bool has_node(const Nodes& set) {
  return std::ranges::contains(set, true);
}

// ---- scores

/// Adds the scores of the resources colocated with resource `i`, each weighted by its colocation score.
Score add_follower_scores(const Board& board, std::size_t i, std::size_t node, Score total) {
  for (const std::size_t index : board.resource(i).followers) {
    const ColocationEdge& edge = board.picture.colocations[index];
    const NodeVerdict& wish = board.placed[edge.resource].verdicts[node];
    if (board.status(edge.resource).nowhere || !(edge.score > Score{0}) || !wish.allowed) continue;
    total = total + Score{std::int64_t{wish.score.value()} * edge.score.value() / Score::infinite};
  }
  return total;
}

/// Sums the scores of resources that are placed together, up to the first one that cannot run on `node`.
Score total_score(const Board& board, const Chain& chain, std::size_t node, ColocationScores scores) {
  Score total;
  for (const std::size_t i : chain) {
    if (!board.is_allowed(i, node)) break;
    total = total + board.placed[i].verdicts[node].score;
    if (scores == ColocationScores::ignore) continue;
    total = add_follower_scores(board, i, node, total + board.colocation_scores[i][node]);
  }
  return total;
}

// ---- the nodes that fit

struct Fit {
  Nodes nodes;
  std::size_t missing = 0;              ///< members and bound resources that cannot run there
  bool outscored = false;               ///< a node was excluded for its negative score
  std::optional<std::size_t> drawn_by;  ///< the resource because of which a node was excluded

  /// Keeps the nodes that pass the test, unless none does; then it returns false.
  template <class Test>
  bool narrow(Test test, std::optional<std::size_t> because_of = std::nullopt) {
    Nodes fewer = nodes;
    for (std::size_t n = 0; n < fewer.size(); ++n) fewer[n] = fewer[n] && test(n);
    if (!has_node(fewer)) return false;
    if (because_of && fewer != nodes) drawn_by = because_of;
    nodes = std::move(fewer);
    return true;
  }
};

bool accepts(const Board& board, std::size_t i, std::size_t node) {
  if (board.unit_is_placed[board.resource(i).unit]) return board.placed[i].node == node;
  return board.is_allowed(i, node) &&
         !(total_score(board, board.unit_of(i).members, node, ColocationScores::ignore) < Score{0});
}

bool can_be_on(const Board& board, std::size_t i, std::size_t node) {
  const auto rules_out = [&](std::size_t index) {
    const ColocationEdge& edge = board.picture.colocations[index];
    if (edge.score.is_minus_infinity())
      return edge.binds(node) && board.placed[edge.with].node == node && !board.stays_down[edge.with];
    if (edge.on != node || !edge.score.is_infinity() || board.status(edge.with).pinned) return false;
    return board.stays_down[edge.with] || !accepts(board, edge.with, node);
  };
  return accepts(board, i, node) && (board.unit_is_placed[board.resource(i).unit] ||
                                     std::ranges::none_of(board.resource(i).colocations, rules_out));
}

/// The instances of a clone that must run beside a leader.
struct ClonedFollower {
  Chain instances;
  Nodes possible;
  bool is_left_alone = false;  ///< like any unmanaged or blocked follower, it attracts nothing
};

std::map<std::string_view, ClonedFollower> cloned_followers(const Board& board, const Chain& leaders, bool of_clone) {
  std::map<std::string_view, ClonedFollower> clones;
  for (const std::size_t leader : leaders) {
    for (const std::size_t index : board.resource(leader).followers) {
      const ColocationEdge& edge = board.picture.colocations[index];
      const Resource& follower = board.resource(edge.resource);
      if (!edge.score.is_infinity() || (edge.on && !of_clone) || !follower.home || !follower.options.critical) continue;
      ClonedFollower& clone = clones.try_emplace(follower.id(), Chain{}, Nodes(board.nodes())).first->second;
      const ResourceStatus& status = board.status(edge.resource);
      clone.instances.push_back(edge.resource);
      clone.is_left_alone = clone.is_left_alone || (status.is_manual && status.is_active_on_member);
      clone.possible[*follower.home] = !board.cannot_run[edge.resource] && !board.is_immobile(edge.resource) &&
                                       can_be_on(board, edge.resource, *follower.home);
    }
  }
  return clones;
}

/// Clone instances colocated with resource `i` cannot move, so `i` goes to a node where one of them can run. The clones
/// that follow those come next.
void narrow_by_cloned_followers(const Board& board, std::size_t i, Fit& fit) {
  std::vector<Chain> leaders{{i}};
  std::set<std::string_view> met;
  for (std::size_t next = 0; next < leaders.size(); ++next) {
    for (auto& [id, clone] : cloned_followers(board, leaders[next], next > 0)) {
      if (clone.is_left_alone || !has_node(clone.possible) || !met.insert(id).second) continue;
      if (fit.narrow([&](std::size_t n) { return clone.possible[n]; }, clone.instances.front())) {
        leaders.push_back(std::move(clone.instances));
      } else {
        ++fit.missing;
      }
    }
  }
}

/// All resources that are bound to the chain, directly or transitively, share its node or do not run. On a conflict the
/// resource closer to the chain wins.
void narrow_by_bound(const Board& board, const Chain& chain, Fit& fit) {
  std::vector<bool> met(board.placed.size(), false);
  for (const std::size_t i : board.unit_of(chain.front()).members) met[i] = true;
  std::vector<std::size_t> queue = chain;
  std::set<std::size_t> left_out;
  const auto waits_in_vain = [&](std::size_t index) {
    return board.picture.orders[index].holds_back() && left_out.contains(board.picture.orders[index].first);
  };
  for (std::size_t k = 0; k < queue.size(); ++k) {
    const std::size_t one = queue[k];
    if (k >= chain.size() && (std::ranges::any_of(board.resource(one).before, waits_in_vain) ||
                              !fit.narrow([&](std::size_t n) { return can_be_on(board, one, n); }, one))) {
      left_out.insert(one);
      ++fit.missing;
      continue;
    }
    narrow_by_cloned_followers(board, one, fit);
    bool has_room = k >= chain.size();
    for (std::size_t n = 0; n < board.nodes(); ++n) has_room = has_room || (fit.nodes[n] && board.is_allowed(one, n));
    for (const std::size_t other : board.bound[one]) {
      if (met[other] || board.is_immobile(other) || board.cannot_run[other]) continue;
      if (!has_room) ++fit.missing;  // a resource bound to a missing member is missing too
      met[other] = true;
      queue.push_back(other);
    }
  }
}

/// A group's colocation leader prefers a node that lets a member running after the group's gap stay in place.
void spare_stranded_member(const Board& board, const ColocationEdge& edge, Fit& fit) {
  const Group* group = board.resource(edge.resource).group;
  const bool mandatory = edge.score.is_infinity() || edge.score.is_minus_infinity();
  if (!mandatory || group == nullptr || edge.source == nullptr || edge.source->resource != group->id) return;
  const Unit& unit = board.unit_of(edge.resource);
  const auto member = std::find_if(board.gap_of(unit), unit.members.end(), [&](std::size_t m) {
    const ResourceStatus& status = board.status(m);
    return status.is_active_on_member && board.resource(m).options.critical && !status.is_manual &&
           !board.cannot_run[m];
  });
  if (member == unit.members.end()) return;
  const auto spares = [&](std::size_t n) {
    return (board.facts.at(*member, n).is_active() && board.is_allowed(*member, n)) == edge.score.is_infinity();
  };
  fit.narrow(spares, *member);
}

Fit fit_of(const Board& board, const Chain& chain, const Nodes& candidates, ColocationScores scores) {
  Fit fit{candidates, 0, false, std::nullopt};
  // Apply negative scores first, so that a node that cannot be chosen does not displace a usable one.
  for (std::size_t n = 0; n < board.nodes(); ++n) {
    if (!fit.nodes[n]) continue;
    const bool allowed = board.is_allowed(chain.front(), n);
    const bool negative = allowed && total_score(board, chain, n, scores) < Score{0};
    fit.nodes[n] = allowed && !negative;
    fit.outscored = fit.outscored || negative;
  }
  if (!has_node(fit.nodes)) {
    fit.missing = board.placed.size();  // worse than anything else
    return fit;
  }
  for (std::size_t k = 1; k < chain.size(); ++k) {
    if (!board.resource(chain[k]).options.critical) continue;
    if (!fit.narrow([&](std::size_t n) { return board.is_allowed(chain[k], n); })) ++fit.missing;
  }
  narrow_by_bound(board, chain, fit);
  for (const std::size_t i : chain) {
    for (const std::size_t edge : board.resource(i).followers) {
      spare_stranded_member(board, board.picture.colocations[edge], fit);
    }
  }
  return fit;
}

Fit best_fit(const Board& board, const Chain& chain, const Nodes& candidates) {
  Fit fit = fit_of(board, chain, candidates, ColocationScores::count);
  if (fit.missing == 0) return fit;
  // Optional colocations are ignored if they would keep a service down.
  Fit other = fit_of(board, chain, candidates, ColocationScores::ignore);
  return other.missing < fit.missing ? other : fit;
}

// ---- tie-breakers

struct Contest {
  const Board& board;
  const Chain& chain;
  const Fit& fit;
  std::optional<std::size_t> current;  ///< where most of the chain is now
  std::vector<std::size_t> best;       ///< the fitting nodes with the highest score; never empty

  [[nodiscard]] Choice choose(std::size_t node, Reason reason, std::format_string<std::string_view> text) const {
    return {node, {reason, formatted(text, board.node_name(node))}};
  }
};

/// The target of a move or takeover of a member, or of a resource that can only run where the chain does.
std::optional<Choice> by_move(const Contest& contest) {
  const Board& board = contest.board;
  std::vector<std::size_t> queue = contest.chain;
  for (std::size_t k = 0; k < queue.size(); ++k) {
    const Resource& one = board.resource(queue[k]);
    const auto keeper = keeper_of(board.picture, one);
    if (keeper && contest.fit.nodes[keeper->node] && board.is_allowed(queue[k], keeper->node))
      return Choice{keeper->node, keeper->why};
    const auto node = one.state->preferred ? board.picture.node_index(*one.state->preferred) : std::nullopt;
    if (node && contest.fit.nodes[*node] && (k < contest.chain.size() || board.is_allowed(queue[k], *node))) {
      if (one.state->preferred != one.actual->preferred)
        return contest.choose(*node, Reason::recover, "the replica on {} succeeds the lost promoted instance");
      return contest.choose(*node, Reason::moved, "it was moved to {}");
    }
    for (const std::size_t index : one.followers) {
      const ColocationEdge& edge = board.picture.colocations[index];
      if (!edge.score.is_infinity() || edge.on) continue;
      for (const std::size_t member : board.unit_of(edge.resource).members) {
        if (!board.is_immobile(member) && !std::ranges::contains(queue, member)) queue.push_back(member);
      }
    }
  }
  return std::nullopt;
}

std::optional<Choice> by_being_the_only_node(const Contest& contest) {
  const Fit& fit = contest.fit;
  if (std::count(fit.nodes.begin(), fit.nodes.end(), true) != 1 || fit.outscored) return std::nullopt;
  const std::size_t node = contest.best.front();
  if (contest.board.resource(contest.chain.front()).home) {
    return contest.choose(node, Reason::instance, "it is cloned, and {} allows it");
  }
  const std::string what = fit.drawn_by ? formatted("it and {}", contest.board.resource(*fit.drawn_by).id()) : "it";
  return Choice{node,
                {Reason::only_node, formatted("{} is the only node for {}", contest.board.node_name(node), what)}};
}

std::optional<Choice> by_score(const Contest& contest) {
  if (contest.best.size() != 1) return std::nullopt;
  Choice choice = contest.choose(contest.best.front(), Reason::score, "{} has the higher score");
  choice.why.text += score_cause(contest.board, contest.chain, choice.node);
  return choice;
}

std::optional<Choice> by_current_node(const Contest& contest) {
  if (!contest.current || !std::ranges::contains(contest.best, *contest.current)) return std::nullopt;
  return contest.choose(*contest.current, Reason::active, "it is on {}, and no node is better");
}

/// With two nodes, the chain's node determines the node of every resource tied to it by mandatory colocations. Counts
/// the resources that could not run on their implied node, and their followers.
std::size_t crowded_out(const Board& board, const Chain& chain, std::size_t node) {
  struct Implied {
    std::size_t resource;
    std::size_t node;
    bool fits;
  };
  std::vector<Implied> all;
  std::vector<bool> met(board.placed.size(), false);
  const auto imply = [&](std::size_t i, std::size_t n, bool has_leader) {
    const bool is_down = board.unit_is_placed[board.resource(i).unit] ? !board.placed[i].node : board.stays_down[i];
    if (met[i] || is_down) return;
    met[i] = true;
    all.push_back({i, n, has_leader && can_be_on(board, i, n)});
  };
  imply(chain.front(), node, true);
  for (std::size_t k = 0; k < all.size(); ++k) {
    const auto [i, n, fits] = all[k];
    for (const std::size_t member : board.unit_of(i).members) imply(member, n, fits);
    for (const std::size_t index : board.resource(i).followers) {
      const ColocationEdge& edge = board.picture.colocations[index];
      if (edge.on) continue;  // the followers of an instance may still use the other one
      if (edge.score.is_infinity()) imply(edge.resource, n, fits);
      if (edge.score.is_minus_infinity() && fits) imply(edge.resource, 1 - n, true);
    }
    for (const std::size_t index : board.resource(i).colocations) {
      const ColocationEdge& edge = board.picture.colocations[index];
      if (!fits || !edge.binds(n)) continue;
      if (edge.score.is_infinity()) imply(edge.with, n, true);
      if (edge.score.is_minus_infinity()) imply(edge.with, 1 - n, true);
    }
  }
  return static_cast<std::size_t>(std::ranges::count(all, false, &Implied::fits));
}

std::optional<Choice> by_room_for_others(const Contest& contest) {
  if (contest.board.nodes() != 2 || contest.board.picture.colocations.empty()) return std::nullopt;
  const std::size_t first = crowded_out(contest.board, contest.chain, 0);
  const std::size_t second = crowded_out(contest.board, contest.chain, 1);
  if (first == second) return std::nullopt;
  return contest.choose(first < second ? 0 : 1, Reason::company, "{} was chosen so that more resources can run");
}

/// Chooses the node that lets the units colocated or anti-colocated with the chain stay where they are. A unit with
/// both kinds of constraint is ignored, because it and the chain would keep moving each other.
std::optional<Choice> by_followers(const Contest& contest) {
  const Board& board = contest.board;
  std::map<std::size_t, std::pair<Score, Score>> wishes;  // per unit: lowest and highest colocation score
  for (const std::size_t i : contest.chain) {
    for (const std::size_t index : board.resource(i).followers) {
      const ColocationEdge& edge = board.picture.colocations[index];
      auto& [apart, together] = wishes[board.resource(edge.resource).unit];
      apart = std::min(apart, edge.score);
      together = std::max(together, edge.score);
    }
  }
  std::vector<Score> sums(board.nodes());
  for (const auto& [unit, wish] : wishes) {
    if (wish.first < Score{0} && wish.second > Score{0}) continue;
    for (const std::size_t n : contest.best) {
      const auto is_there = [&](std::size_t i) { return board.facts.at(i, n).occupies(); };
      if (std::ranges::any_of(board.picture.units[unit].members, is_there))
        sums[n] = sums[n] + wish.first + wish.second;
    }
  }
  const auto less = [&](std::size_t a, std::size_t b) { return sums[a] < sums[b]; };
  const auto [worst, best] = std::minmax_element(contest.best.begin(), contest.best.end(), less);
  if (!less(*worst, *best)) return std::nullopt;
  return contest.choose(*best, Reason::company, "{} was chosen so that no colocated resource has to move");
}

std::optional<Choice> by_load(const Contest& contest) {
  const auto less = [&](std::size_t a, std::size_t b) { return contest.board.load[a] < contest.board.load[b]; };
  const auto [least, most] = std::minmax_element(contest.best.begin(), contest.best.end(), less);
  if (!less(*least, *most)) return std::nullopt;
  return contest.choose(*least, Reason::balance, "{} has fewer resources");
}

constexpr std::array tie_breakers{
    by_move, by_being_the_only_node, by_score, by_current_node, by_room_for_others, by_followers, by_load};

Choice decide(const Contest& contest) {
  for (const auto tie_breaker : tie_breakers) {
    if (auto choice = tie_breaker(contest)) return std::move(*choice);
  }
  return contest.choose(contest.best.front(), Reason::lowest_id, "the nodes are equal; {} has the lower id");
}

/// If one of two running instances must stop, the promoted one stays, or else the one with colocated resources.
std::ptrdiff_t weight_of_instance(const Board& board, std::size_t i, std::size_t node) {
  const Resource& instance = board.resource(i);
  if (!instance.clone || instance.is_role) return 0;
  const auto follows_here = [&](std::size_t index) {
    const ColocationEdge& edge = board.picture.colocations[index];
    return edge.score > Score{0} && board.facts.at(edge.resource, node).occupies();
  };
  if (instance.on[node]->promotion == Promotion::promoted) return 2;
  return std::ranges::any_of(instance.followers, follows_here) ? 1 : 0;
}

/// The node where most of the chain is now. On a tie the lower id wins.
std::optional<std::size_t> current_node(const Board& board, const Chain& chain) {
  std::optional<std::size_t> most;
  std::ptrdiff_t highest = 0;
  for (std::size_t n = 0; n < board.nodes(); ++n) {
    const auto count = std::ranges::count_if(chain, [&](std::size_t i) { return board.facts.at(i, n).is_current; });
    const auto weight = count == 0 ? 0 : 3 * count + weight_of_instance(board, chain.front(), n);
    if (weight <= highest) continue;
    highest = weight;
    most = n;
  }
  return most;
}

std::vector<std::size_t> best_scored(const Board& board, const Chain& chain, const Nodes& set) {
  std::vector<std::size_t> best;
  Score highest;
  for (std::size_t n = 0; n < board.nodes(); ++n) {
    if (!set[n]) continue;
    const Score total = total_score(board, chain, n, ColocationScores::count);
    if (!best.empty() && total < highest) continue;
    if (highest < total) best.clear();
    highest = total;
    best.push_back(n);
  }
  return best;
}

}  // namespace

std::optional<Choice> choose_node(const Board& board, const Chain& chain, const Nodes& candidates) {
  const Fit fit = best_fit(board, chain, candidates);
  if (!has_node(fit.nodes)) return std::nullopt;
  const auto current = current_node(board, chain);
  Choice choice = decide({board, chain, fit, current, best_scored(board, chain, fit.nodes)});
  if (std::count(fit.nodes.begin(), fit.nodes.end(), true) != 2) return choice;
  const FollowedInstances instances{board, chain};
  const std::size_t from = current.value_or(choice.node);
  if (auto why = instances.reason_to_leave(from, 1 - from)) choice = {1 - from, std::move(*why)};
  if (!current || *current == choice.node) return choice;
  // A move that nothing forces happens only if the start could begin at once. Otherwise the service would wait,
  // stopped.
  for (const std::size_t i : chain) {
    const Copy& target = board.facts.at(i, choice.node);
    const bool has_begun = (target.is_active() && !target.is_suspected) || target.in_progress == Action::start;
    if (!board.facts.at(i, *current).occupies() || has_begun) continue;
    auto obstacles = start_obstacles(board.facts, i, choice.node, current);
    for (const std::size_t instance : board.resource(i).instances) {
      if (board.resource(instance).home != choice.node || board.facts.at(instance, choice.node).serves) continue;
      obstacles.push_back({Reason::instance, "its instance there is not running yet"});
    }
    if (obstacles.empty()) continue;
    return Choice{*current,
                  {Reason::stays_for_now,
                   formatted("it would move to {}, but {}", board.node_name(choice.node), obstacles.front().text)}};
  }
  if (auto wait = instances.reason_to_wait(from, choice.node)) return Choice{from, std::move(*wait)};
  if (choice.why.reason != Reason::score) return choice;
  return failback_wait(board, chain, from, choice.node).value_or(std::move(choice));
}

}  // namespace duet::policy
