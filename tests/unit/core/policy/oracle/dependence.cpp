// SPDX-License-Identifier: Apache-2.0
// What an order or a colocation keeps from running: known for some before anything is placed, and a second look when
// everything is, for constraints may bind units that were placed independently.
#include "tests/unit/core/policy/oracle/dependence.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "tests/unit/core/policy/oracle/verdict.hpp"

namespace duet::oracle {

namespace {

bool runs(const Picture& picture, const Resource& resource) {
  for (std::size_t n = 0; n < picture.nodes.size(); ++n) {
    if (picture.active(resource, n)) return true;
  }
  return false;
}

/// It has failed where it is, or may run twice, and stays so until people do something: nothing can start after it.
bool left_failed(const Picture& picture, const Resource& first) {
  if (first.blocked &&
      (first.blocked->reason == Reason::multiple_active || first.blocked->reason == Reason::second_copy))
    return true;
  const auto node = pinned_node(picture, first);
  if (!node || !picture.active(first, *node) || first.on[*node]->pending) return false;
  return (first.blocked || picture.hands_off(first, *node)) && !picture.carries(first, *node);
}

/// A node has left it running and is gone: until that one is back nothing can start after it.
bool left_behind(const Picture& picture, const Resource& resource) {
  for (std::size_t n = 0; n < picture.nodes.size(); ++n) {
    if (picture.nodes[n].state->evidence && resource.on[n]->may_run) return !runs(picture, resource);
  }
  return false;
}

/// Why it cannot run while those do not for which `down` holds.
template <class Down>
std::optional<Why> dependence(const Picture& picture, std::size_t i, const Down& down) {
  const Resource& resource = picture.resources[i];
  for (const std::size_t index : resource.before) {
    const OrderEdge& edge = picture.orders[index];
    if (!edge.holds_back()) continue;
    const Resource& first = picture.resources[edge.first];
    const bool left = left_failed(picture, first) || (left_behind(picture, first) && !left_behind(picture, resource));
    if (!left && !down(edge.first)) continue;
    if (runs(picture, resource) && (left || !edge.symmetrical || first.people_decide())) continue;
    return Why{edge.group ? Reason::group : Reason::order,
               fmt::format("it starts after {}, which is not running", first.id())};
  }
  for (const auto* edges : {&resource.colocations, &resource.group_colocations}) {
    for (const std::size_t index : *edges) {
      const ColocationEdge& edge = picture.colocations[index];
      if (!edge.score.is_infinity()) continue;
      // The last member of a group may stay behind one that people have in hand, while one in front is down.
      const auto front = std::ranges::find_if(edge.front, [&](std::size_t m) {
        return down(m) && !picture.resources[m].people_decide() && !picture.held(picture.resources[m]);
      });
      if (!down(edge.with) && front == edge.front.end()) continue;
      const Resource& missing = picture.resources[down(edge.with) ? edge.with : *front];
      return Why{Reason::colocation, fmt::format("it is colocated with {}, which is not running", missing.id())};
    }
  }
  return std::nullopt;
}

class Spreader {
 public:
  Spreader(const Picture& picture, std::vector<Placed>& placed) : picture_{picture}, placed_{placed} {}

  /// Adds those that lose their node to `lost`; false if there is none.
  bool pass(std::vector<std::size_t>& lost) {
    const std::size_t before = lost.size();
    for (const std::size_t i : picture_.start_order) {
      if (!placed_[i].node || held(i)) continue;
      if (auto why = dependence(picture_, i, [this](std::size_t other) { return !placed_[other].node; })) {
        placed_[i].node.reset();
        placed_[i].why = std::move(*why);
        lost.push_back(i);
      }
    }
    return lost.size() > before;
  }

 private:
  /// People decide about it: it stays where it is.
  [[nodiscard]] bool held(std::size_t i) const {
    return picture_.resources[i].people_decide() || picture_.nodes[*placed_[i].node].maintenance;
  }

  const Picture& picture_;
  std::vector<Placed>& placed_;
};

}  // namespace

std::vector<bool> cannot_run(const Picture& picture, const std::vector<Placed>& placed) {
  std::vector<bool> down(picture.resources.size(), false);
  const auto is_down = [&](std::size_t i) { return down[i]; };
  const auto allowed = [](const NodeVerdict& verdict) { return verdict.allowed; };
  bool changed = true;
  while (changed) {
    changed = false;
    for (const std::size_t i : picture.start_order) {
      const Resource& resource = picture.resources[i];
      if (down[i] || resource.people_decide() || pinned_node(picture, resource)) continue;
      const auto& verdicts = placed[i].verdicts;
      const bool nowhere = resource.nowhere || std::none_of(verdicts.begin(), verdicts.end(), allowed);
      if (!nowhere && !dependence(picture, i, is_down)) continue;
      down[i] = changed = true;
    }
  }
  return down;
}

std::vector<std::size_t> spread_nowhere(const Picture& picture, std::vector<Placed>& placed) {
  Spreader spreader{picture, placed};
  std::vector<std::size_t> lost;
  while (spreader.pass(lost)) {
  }
  return lost;
}

}  // namespace duet::oracle
