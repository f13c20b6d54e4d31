// SPDX-License-Identifier: Apache-2.0
// See followed_instances.hpp.
#include "core/policy/followed_instances.hpp"

#include <algorithm>
#include <set>

#include "core/base/format.hpp"

namespace duet::policy {

namespace {

/// Whether an instance depends on a resource that can move. The move could then restart or stop that instance, so a
/// move that waited for it would begin and be cancelled without end.
bool depends_on_movable(const Picture& picture, std::size_t instance) {
  std::set<std::size_t> met;
  for (std::vector<std::size_t> open{instance}; !open.empty();) {
    const std::size_t i = open.back();
    open.pop_back();
    if (!met.insert(i).second) continue;
    if (!picture.resources[i].home) return true;
    for (const std::size_t edge : picture.resources[i].before) open.push_back(picture.orders[edge].first);
    for (const std::size_t edge : picture.resources[i].colocations) open.push_back(picture.colocations[edge].with);
  }
  return false;
}

/// Whether a move would take a promoted role along, or part a resource from the role that it is colocated with.
bool is_tied_to_role(const Board& board, const Chain& chain) {
  const auto names_a_role = [&](std::size_t edge) {
    return board.resource(board.picture.colocations[edge].with).is_role;
  };
  std::set<std::size_t> met;
  for (std::vector<std::size_t> open = chain; !open.empty();) {
    const std::size_t i = open.back();
    open.pop_back();
    if (!met.insert(i).second) continue;
    const Resource& resource = board.resource(i);
    if (resource.is_role || std::ranges::any_of(resource.colocations, names_a_role)) return true;
    for (const std::size_t edge : resource.followers) {
      const Unit& unit = board.unit_of(board.picture.colocations[edge].resource);
      open.append_range(unit.members);
    }
  }
  return false;
}

bool has_mandatory_location(const Board& board, const Chain& chain, std::size_t node) {
  return std::ranges::any_of(chain, [&](std::size_t i) {
    return std::ranges::any_of(board.resource(i).locations, [&](const LocationConstraint* one) {
      return one->node == board.picture.nodes[node].id && one->score.is_infinity();
    });
  });
}

}  // namespace

FollowedInstances::FollowedInstances(const Board& board, const Chain& chain) : board_{board}, chain_{chain} {
  if (board.resource(chain.front()).clone) return;
  const auto is_address = [&](std::size_t i) {
    return board.resource(i).primitive->agent.address_parameter() != nullptr;
  };
  for (const std::size_t i : chain) {
    for (const std::size_t index : board.resource(i).colocations) {
      const ColocationEdge& edge = board.picture.colocations[index];
      if (edge.on != std::size_t{0} || !(edge.score > Score{0}) || board.resource(edge.with).clone->promotable)
        continue;
      for (const std::size_t member : board.unit_of(edge.with).members) {
        const bool matters =
            board.facts.at(member, 0).check != CheckState::none || std::ranges::any_of(chain, is_address);
        if (matters && !depends_on_movable(board.picture, member))
          followed_.push_back({member, edge.score.is_infinity()});
      }
    }
  }
  if (!followed_.empty() && is_tied_to_role(board, chain)) followed_.clear();
}

const Copy& FollowedInstances::copy(const Followed& one, std::size_t node) const {
  return board_.facts.at(board_.picture.sibling(one.resource, node), node);
}

bool FollowedInstances::is_placed(const Followed& one, std::size_t node) const {
  const std::size_t instance = board_.picture.sibling(one.resource, node);
  return board_.placed[instance].node && !board_.stays_down[instance];
}

const char* FollowedInstances::shortcoming(const Followed& one, std::size_t node) const {
  const Copy& instance = copy(one, node);
  // Where the configuration wants no instance, the scores decide.
  if (!is_placed(one, node)) return instance.state->failures.empty() ? nullptr : "has failed";
  if (!instance.serves) return "is not running yet";
  if (instance.check == CheckState::mute) return "does not answer";
  return instance.check == CheckState::awaited ? "has not passed its check yet" : nullptr;
}

/// An optional colocation does not force the chain off a node that has lost its instance.
bool FollowedInstances::is_failover(std::size_t from, std::size_t to) const {
  return std::ranges::any_of(followed_, [&](const Followed& one) {
    return !is_placed(one, from) && is_placed(one, to) && copy(one, to).serves;
  });
}

bool FollowedInstances::is_running_on(std::size_t node) const {
  return std::ranges::all_of(
      chain_, [&](std::size_t i) { return board_.facts.at(i, node).serves || !board_.is_allowed(i, node); });
}

std::optional<Why> FollowedInstances::reason_to_leave(std::size_t from, std::size_t to) const {
  const auto falls_short = [&](const Followed& one) { return shortcoming(one, to) != nullptr; };
  // If the way back were a failover, the chain would move to and fro.
  if (std::ranges::any_of(followed_, falls_short) || is_failover(to, from)) return std::nullopt;
  for (const Followed& one : followed_) {
    const Copy& instance = copy(one, from);
    // The restart of a mute instance ends its check, which must not cancel a move that has begun.
    const bool is_mute = instance.check == CheckState::mute || (instance.is_recovering() && !is_running_on(from));
    if (!is_mute || !is_placed(one, to) || !copy(one, to).answers()) continue;
    if (!one.is_mandatory && has_mandatory_location(board_, chain_, from)) continue;
    return Why{Reason::mute_instance,
               formatted("{} does not answer on {}, but does on {}", board_.resource(one.resource).id(),
                         board_.node_name(from), board_.node_name(to))};
  }
  return std::nullopt;
}

std::optional<Why> FollowedInstances::reason_to_wait(std::size_t from, std::size_t to) const {
  if (is_failover(from, to)) return std::nullopt;
  for (const Followed& one : followed_) {
    const char* lack = shortcoming(one, to);
    if (lack == nullptr) continue;
    // A chain that has to be started anyway loses nothing by going to an instance that is merely as late as its own.
    const bool is_only_late = copy(one, to).state->failures.empty() && copy(one, to).check != CheckState::mute;
    if (is_only_late && shortcoming(one, from) != nullptr && !board_.facts.at(chain_.front(), from).occupies())
      continue;
    return Why{Reason::awaits_instance, formatted("it would move to {}, but {} {} there", board_.node_name(to),
                                                  board_.resource(one.resource).id(), lack)};
  }
  return std::nullopt;
}

}  // namespace duet::policy
