// SPDX-License-Identifier: Apache-2.0
// See last_resort.hpp. Each iteration lifts one more ban, so the loop terminates.
#include "core/policy/last_resort.hpp"

#include <algorithm>
#include <set>

namespace duet::policy {

namespace {

class LastResorts {
 public:
  LastResorts(const Assessment& facts, const PlaceAccepting& place)
      : facts_{facts}, picture_{facts.picture}, place_{place}, accepted_(facts.resources.size()) {}

  Placement run() {
    do {
      placed_ = place_(accepted_);
    } while (accept_own(LastResort::fenced_node) || accept_for_followers() || accept_own(LastResort::crash_loop));
    return std::move(placed_);
  }

 private:
  [[nodiscard]] bool can_accept(std::size_t i, LastResort step) const {
    return next_resort(facts_, i, accepted_[i]) == step;
  }

  /// Whether `i` is an instance whose clone serves on the other node. An instance that only crashes is still restarted.
  [[nodiscard]] bool is_spare(std::size_t i) const {
    const Resource& instance = picture_.resources[i];
    if (!instance.home) return false;
    const ResourceOnNode& place = *instance.on[*instance.home];
    if (!place.caused_fencing && place.unanswered_starts == 0) return false;
    // A clone's running instance is kept, because the instance on the other node may not have started yet.
    if (place.unanswered_starts == 0 && place.activity == Activity::running) return false;
    bool has_sibling = false;
    for (std::size_t k = 0; k < placed_.size(); ++k) {
      const Resource& other = picture_.resources[k];
      if (other.primitive != instance.primitive) continue;
      if (other.is_role && !other.home && !placed_[k].node && !facts_.resources[k].nowhere) return false;
      if (other.is_role || !placed_[k].node) continue;
      const Copy& sibling = facts_.at(k, *placed_[k].node);
      has_sibling = has_sibling || (sibling.check != CheckState::mute && !sibling.is_recovering());
    }
    return has_sibling;
  }

  bool accept_own(LastResort step) {
    bool has_accepted = false;
    for (std::size_t i = 0; i < placed_.size(); ++i) {
      if (placed_[i].node || !can_accept(i, step) || is_spare(i)) continue;
      accepted_[i] = step;
      has_accepted = true;
    }
    return has_accepted;
  }

  /// The leader and the resources that can run only on its node: later group members and colocated resources.
  [[nodiscard]] std::set<std::size_t> with_followers(std::size_t leader) const {
    std::set<std::size_t> found;
    for (std::vector<std::size_t> open{leader}; !open.empty();) {
      const std::size_t i = open.back();
      open.pop_back();
      if (!found.insert(i).second) continue;
      const std::vector<std::size_t>& members = picture_.units[picture_.resources[i].unit].members;
      if (const auto own = std::ranges::find(members, i); members.end() - own > 1) open.push_back(own[1]);
      for (const std::size_t edge : picture_.resources[i].followers) {
        if (picture_.colocations[edge].score.is_infinity()) open.push_back(picture_.colocations[edge].resource);
      }
    }
    return found;
  }

  /// A resource that could stay away from the fenced node returns there if that lets one of its followers run.
  bool accept_for_followers() {
    for (std::size_t i = 0; i < placed_.size(); ++i) {
      if (!can_accept(i, LastResort::fenced_node)) continue;
      std::set<std::size_t> down = with_followers(i);
      std::erase_if(down, [&](std::size_t k) {
        return placed_[k].node || facts_.resources[k].nowhere || picture_.resources[k].home;
      });
      if (down.empty()) continue;
      accepted_[i] = LastResort::fenced_node;
      const Placement tried = place_(accepted_);
      if (std::ranges::any_of(down, [&](std::size_t k) { return tried[k].node.has_value(); })) return true;
      accepted_[i] = LastResort::none;
    }
    return false;
  }

  const Assessment& facts_;
  const Picture& picture_;
  const PlaceAccepting& place_;
  std::vector<LastResort> accepted_;
  Placement placed_;
};

}  // namespace

Placement place_with_last_resorts(const Assessment& facts, const PlaceAccepting& place) {
  return LastResorts{facts, place}.run();
}

}  // namespace duet::policy
