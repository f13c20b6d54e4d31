// SPDX-License-Identifier: Apache-2.0
// One walk in start order: when a resource is looked at, what it depends on has been decided.
#include "core/policy/recovery.hpp"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "core/base/format.hpp"
#include "core/policy/starting.hpp"
#include "core/policy/trouble.hpp"

namespace duet::policy {

namespace {

class Finder {
 public:
  Finder(const Assessment& facts, const Placement& placed)
      : facts_{facts}, picture_{facts.picture}, placed_{placed}, needs_(placed.size()) {}

  std::vector<Need> run() {
    for (const std::size_t i : picture_.start_order) {
      needs_[i].stop.resize(nodes());
      own_stops(i);
      stops_by_order(i);
      start(i);
      needs_[i].founded = is_founded(i);
      const bool may_run_twice = resource(i).clone || has_suspected_copy(i) || resource(i).state->is_taken_over();
      needs_[i].keeps_serving = may_run_twice && needs_[i].founded;
    }
    return std::move(needs_);
  }

 private:
  [[nodiscard]] std::size_t nodes() const { return picture_.nodes.size(); }
  [[nodiscard]] const Resource& resource(std::size_t i) const { return picture_.resources[i]; }

  /// Stops there are ours to order. On a node that will be fenced they are implied, and never attempted.
  [[nodiscard]] bool ours(std::size_t i, std::size_t n) const { return facts_.at(i, n).control == Control::managed; }

  [[nodiscard]] bool has_suspected_copy(std::size_t i) const {
    for (std::size_t n = 0; n < nodes(); ++n) {
      if (facts_.at(i, n).is_suspected) return true;
    }
    return false;
  }

  /// One copy cannot be stopped, and is left; another one can, and does not wait for it.
  [[nodiscard]] bool one_is_held(std::size_t i) const {
    bool held = false;
    bool free = false;
    for (std::size_t n = 0; n < nodes(); ++n) {
      if (facts_.at(i, n).is_active()) (is_held(i, n) ? held : free) = true;
    }
    return held && free;
  }
  /// Somebody out of hands comes after it, and is up: it cannot stop there.
  [[nodiscard]] bool is_held(std::size_t resource_index, std::size_t node) const {
    std::set<std::pair<std::size_t, std::size_t>> seen{{resource_index, node}};
    std::vector<std::pair<std::size_t, std::size_t>> open{{resource_index, node}};
    while (!open.empty()) {
      const auto [i, n] = open.back();
      open.pop_back();
      for (const std::size_t index : resource(i).after) {
        const OrderEdge& edge = picture_.orders[index];
        for (std::size_t m = 0; edge.pulls_down() && m < nodes(); ++m) {
          if ((m != n && edge.group) || !edge.binds(m) || !facts_.at(edge.then, m).is_active()) continue;
          if (!ours(edge.then, m)) return true;
          if (seen.insert({edge.then, m}).second) open.emplace_back(edge.then, m);
        }
      }
    }
    return false;
  }

  [[nodiscard]] Why failure_why(std::size_t i, std::size_t n) const {
    const ResourceOnNode& place = *resource(i).on[n];
    const std::string& name = picture_.nodes[n].name;
    // A failure makes it failed or stopped: what runs and is to be stopped all the same was changed.
    if (place.activity == Activity::running) return {Reason::changed, "its parameters were changed"};
    if (place.failures.empty()) return {Reason::recover, formatted("it must be restarted on {}", name)};
    return {Reason::recover, describe(place.failures.back(), name)};
  }

  /// Why a copy is in the wrong place: the reason against this node if there is one, else the one for the other.
  [[nodiscard]] Why misplaced_why(std::size_t i, std::size_t n) const {
    const Placed& place = placed_[i];
    if (!place.node) return place.why;
    const NodeVerdict& verdict = place.verdicts[n];
    if (!verdict.allowed && !verdict.why.empty()) return verdict.why.front();
    return place.why;
  }

  void own_stops(std::size_t i) {
    Need& need = needs_[i];
    std::size_t copies = 0;
    bool all_ours = true;
    for (std::size_t n = 0; n < nodes(); ++n) {
      // A crashed primary is found as "promoted and failed" when its node returns. That must not demote its successor.
      const bool has_crashed = resource(i).is_role && resource(i).on[n]->activity == Activity::failed;
      if (!facts_.at(i, n).is_active() || has_crashed || facts_.at(i, n).is_suspected) continue;
      ++copies;
      all_ours = all_ours && ours(i, n);
    }
    const MultipleActive rule = resource(i).options.multiple_active;
    const bool keep_expected = rule == MultipleActive::stop_unexpected;
    need.all_at_once = copies > 1 && all_ours && !keep_expected && rule != MultipleActive::block && !one_is_held(i);
    for (std::size_t n = 0; n < nodes(); ++n) {
      if (!facts_.at(i, n).occupies() || !ours(i, n)) continue;
      const ResourceOnNode& place = *resource(i).on[n];
      if (need.all_at_once) {
        need.stop[n] = Why{Reason::multiple_active,
                           formatted("it is {} on more than one node", resource(i).is_role ? "promoted" : "active")};
      } else if (placed_[i].node != n && !facts_.at(i, n).is_suspected) {
        need.stop[n] = misplaced_why(i, n);
      } else if (place.activity == Activity::failed || (place.needs_stop && !facts_.at(i, n).needs_reload)) {
        need.stop[n] = failure_why(i, n);
      }
    }
  }

  void stops_by_order(std::size_t i) {
    Need& need = needs_[i];
    for (const std::size_t index : resource(i).before) {
      const OrderEdge& edge = picture_.orders[index];
      const bool goes_down = needs_[edge.first].goes_down() || facts_.is_in_progress(edge.first, Action::stop);
      if (!edge.pulls_down() || !goes_down) continue;
      // A surplus copy takes down only what runs on its own node.
      const bool is_surplus = needs_[edge.first].keeps_serving;
      const bool applies = !is_surplus && edge.binds(placed_[i].node);
      need.below_goes_down = need.below_goes_down || (applies && !facts_.resources[i].is_active);
      for (std::size_t n = 0; n < nodes(); ++n) {
        if (need.stop[n] || !edge.binds(n) || !facts_.at(i, n).is_active() || !ours(i, n)) continue;
        if (is_surplus && !needs_[edge.first].stop[n]) continue;
        if (resource(edge.first).primitive == resource(i).primitive && needs_[edge.first].stop[n]) {
          need.stop[n] = needs_[edge.first].stop[n];  // it is demoted for the reason why it is stopped
          continue;
        }
        const bool restarts = !is_surplus && placed_[edge.first].node.has_value();
        need.stop[n] = Why{edge.group ? Reason::group : Reason::order,
                           formatted("{}, which starts before it, {}", resource(edge.first).name(),
                                     restarts ? "is restarted" : "is stopped")};
      }
    }
  }

  void start(std::size_t i) {
    Need& need = needs_[i];
    const Placed& place = placed_[i];
    if (!place.node || !ours(i, *place.node)) return;
    const std::size_t n = *place.node;
    if (facts_.at(i, n).presence == Presence::running && !need.stop[n]) return;
    if (facts_.resources[i].holder == n && !need.stop[n]) return;  // it is found there, or proven not to be
    need.starts = true;
    need.start_why = need.stop[n] ? Why{Reason::recover, formatted("restart: {}", need.stop[n]->text)} : place.why;
    need.start_waits = start_obstacles(facts_, i, n);
    // What this plan itself removes is no lasting obstacle.
    const bool only_steps = std::all_of(need.start_waits.begin(), need.start_waits.end(),
                                        [](const Why& why) { return why.reason == Reason::stop; });
    need.comes = only_steps && !resource(i).on[n]->pending && firsts_come(i, &Need::comes);
    const bool only_probes = std::ranges::all_of(
        need.start_waits, [](const Why& why) { return why.reason == Reason::stop || why.reason == Reason::probe; });
    const bool all_answer = std::ranges::all_of(picture_.nodes, [](const NodeInfo& node) {
      return !node.live || (node.joined && !node.state->fitness.lacks(Ability::execute));
    });
    need.comes_once_probed = only_probes && all_answer && firsts_come(i, &Need::comes_once_probed);
  }

  [[nodiscard]] bool firsts_come(std::size_t i, bool Need::*comes) const {
    return std::all_of(resource(i).before.begin(), resource(i).before.end(), [&](std::size_t index) {
      const OrderEdge& edge = picture_.orders[index];
      if (!edge.holds_back() || !edge.binds(*placed_[i].node)) return true;
      const Need& first = needs_[prerequisite(edge, placed_)];
      return first.*comes || first.founded;
    });
  }

  [[nodiscard]] bool is_founded(std::size_t i) const {
    const auto node = placed_[i].node;
    if (!node || needs_[i].stop[*node] || !facts_.at(i, *node).serves) return false;
    return std::all_of(resource(i).before.begin(), resource(i).before.end(), [&](std::size_t index) {
      const OrderEdge& edge = picture_.orders[index];
      const bool torn = edge.group && placed_[edge.first].node != node;  // by hand, where nobody manages it
      return !edge.pulls_down() || !edge.binds(*node) || (needs_[prerequisite(edge, placed_)].founded && !torn);
    });
  }

  const Assessment& facts_;
  const Picture& picture_;
  const Placement& placed_;
  std::vector<Need> needs_;
};

}  // namespace

bool Need::goes_down() const {
  const bool stops = std::any_of(stop.begin(), stop.end(), [](const auto& why) { return why.has_value(); });
  return stops || comes || below_goes_down;
}

std::vector<Need> find_needs(const Assessment& facts, const Placement& placed) {
  return Finder{facts, placed}.run();
}

}  // namespace duet::policy
