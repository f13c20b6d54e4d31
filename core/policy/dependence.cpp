// SPDX-License-Identifier: Apache-2.0
// What an order or a colocation keeps from running: known for some before anything is placed, and a second look when
// everything is, for constraints may bind units that were placed independently.
#include "core/policy/dependence.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/policy/verdict.hpp"

namespace duet::policy {

namespace {

/// It has failed where it is, or may run twice, and stays so until people do something: nothing can start after it.
bool left_failed(const Assessment& facts, std::size_t first) {
  const ResourceStatus& status = facts.resources[first];
  if (status.is_blocked_by(Reason::multiple_active) || status.is_blocked_by(Reason::second_copy)) return true;
  if (!status.pinned) return false;
  const Copy& copy = facts.at(first, *status.pinned);
  return copy.is_active() && !copy.state->pending && copy.is_manual() && !copy.serves;
}

/// A node has left it running and is gone: until that one is back nothing can start after it.
bool left_behind(const Assessment& facts, std::size_t i) {
  for (std::size_t n = 0; n < facts.nodes.size(); ++n) {
    if (facts.picture.nodes[n].state->evidence && facts.at(i, n).state->may_run) return !facts.resources[i].is_active;
  }
  return false;
}

template <class Down>
std::optional<Why> unmet_order(const Assessment& facts, std::size_t i, std::optional<std::size_t> node,
                               const Down& down) {
  const Picture& picture = facts.picture;
  for (const std::size_t index : picture.resources[i].before) {
    const OrderEdge& edge = picture.orders[index];
    if (!edge.holds_back() || !edge.binds(node)) continue;
    const bool left = left_failed(facts, edge.first) || (left_behind(facts, edge.first) && !left_behind(facts, i));
    if (!left && (!down(edge.first) || (edge.substitute && !down(*edge.substitute)))) continue;
    if (facts.resources[i].is_active && (left || !edge.symmetrical || facts.resources[edge.first].is_manual)) continue;
    return Why{edge.group ? Reason::group : Reason::order,
               formatted("it starts after {}, which is not running", picture.resources[edge.first].name())};
  }
  return std::nullopt;
}

/// Why it cannot run while those do not for which `down` holds.
template <class Down>
std::optional<Why> dependence(const Assessment& facts, std::size_t i, std::optional<std::size_t> node,
                              const Down& down) {
  if (auto why = unmet_order(facts, i, node, down)) return why;
  const Picture& picture = facts.picture;
  if (const auto earlier = picture.resources[i].member.beside; earlier && down(*earlier)) {
    const bool stays = facts.resources[i].is_active && facts.resources[*earlier].is_manual;
    if (!stays)
      return Why{Reason::group,
                 formatted("it is listed after {}, which is not running", picture.resources[*earlier].name())};
  }
  for (const auto* edges : {&picture.resources[i].colocations, &picture.resources[i].member.colocations}) {
    for (const std::size_t index : *edges) {
      const ColocationEdge& edge = picture.colocations[index];
      if (!edge.score.is_infinity() || !edge.binds(node)) continue;
      // The last member of a group may stay behind one that people have in hand, while one in front is down.
      const auto front = std::ranges::find_if(edge.front, [&](std::size_t m) {
        return down(m) && !facts.resources[m].is_manual && !facts.resources[m].holder;
      });
      if (!down(edge.with) && front == edge.front.end()) continue;
      const Resource& missing = picture.resources[down(edge.with) ? edge.with : *front];
      return Why{Reason::colocation, formatted("it is colocated with {}, which is not running", missing.name())};
    }
  }
  return std::nullopt;
}

/// Per resource: it stops when `first` does, if both are on that node.
std::vector<bool> pulled_down_by(const Picture& picture, const Placement& placed, std::size_t first, std::size_t node) {
  std::vector<bool> pulled(placed.size(), false);
  pulled[first] = true;
  for (const std::size_t i : picture.start_order) {
    if (!pulled[i]) continue;
    for (const std::size_t index : picture.resources[i].after) {
      const OrderEdge& edge = picture.orders[index];
      if (edge.substitute && std::ranges::any_of(placed[*edge.substitute].verdicts, &NodeVerdict::allowed)) continue;
      if (edge.pulls_down() && edge.binds(node)) pulled[edge.then] = true;
    }
  }
  return pulled;
}

}  // namespace

void spare_prerequisites(const Assessment& facts, Placement& placed) {
  const Picture& picture = facts.picture;
  for (const ColocationEdge& edge : picture.colocations) {
    const ResourceStatus& status = facts.resources[edge.resource];
    if (!edge.score.is_minus_infinity() || status.nowhere || status.is_manual || status.pinned) continue;
    const std::vector<NodeVerdict>& verdicts = placed[edge.resource].verdicts;
    if (std::ranges::count(verdicts, true, &NodeVerdict::allowed) != 1) continue;
    const auto node =
        static_cast<std::size_t>(std::ranges::find_if(verdicts, &NodeVerdict::allowed) - verdicts.begin());
    if (!edge.binds(node) || !pulled_down_by(picture, placed, edge.resource, node)[edge.with]) continue;
    forbid(placed[edge.with].verdicts[node],
           {Reason::colocation, formatted("it starts after {}, which is anti-colocated with it and can run only on {}",
                                          picture.resources[edge.resource].name(), picture.nodes[node].name)},
           formatted("duet constraint delete {}", edge.source->id));
  }
}

std::vector<bool> cannot_run(const Assessment& facts, const Placement& placed) {
  std::vector<bool> down(placed.size(), false);
  const auto is_down = [&](std::size_t i) { return down[i]; };
  for (bool changed = true; changed;) {
    changed = false;
    for (const std::size_t i : facts.picture.start_order) {
      const ResourceStatus& status = facts.resources[i];
      if (down[i] || status.is_manual || status.pinned) continue;
      const bool nowhere = status.nowhere || std::ranges::none_of(placed[i].verdicts, &NodeVerdict::allowed);
      if (nowhere || dependence(facts, i, facts.picture.resources[i].home, is_down)) down[i] = changed = true;
    }
  }
  return down;
}

std::vector<std::size_t> spread_nowhere(const Assessment& facts, Placement& placed) {
  std::vector<std::size_t> lost;
  const auto is_down = [&](std::size_t i) { return !placed[i].node; };
  for (bool changed = true; changed;) {
    changed = false;
    for (const std::size_t i : facts.picture.start_order) {
      if (is_down(i) || facts.resources[i].is_manual || facts.picture.nodes[*placed[i].node].maintenance) continue;
      if (auto why = dependence(facts, i, placed[i].node, is_down)) {
        placed[i].node.reset();
        placed[i].why = std::move(*why);
        lost.push_back(i);
        changed = true;
      }
    }
  }
  return lost;
}

}  // namespace duet::policy
