// SPDX-License-Identifier: Apache-2.0
// See progress.hpp.
#include "core/policy/progress.hpp"

#include <algorithm>

namespace duet::policy {

namespace {

/// Whether the order also applies, reversed, to the stops.
bool binds_stops(const OrderEdge& order) {
  return order.between_starts() && order.symmetrical && order.kind != OrderKind::serialize;
}

}  // namespace

Progress::Progress(const Assessment& facts, const Placement& placed, const std::vector<Need>& needs)
    : facts_{facts},
      picture_{facts.picture},
      placed_{placed},
      needs_{needs},
      resources_(needs.size()),
      first_up_(facts.copies.size()) {
  for (std::size_t i = 0; i < needs.size(); ++i) observe(i);
  find_first_up();
  spread_doubt();
  spread_held_up();
}

void Progress::observe(std::size_t i) {
  OfResource& own = resources_[i];
  own.start.under_way = needs_[i].comes || facts_.is_in_progress(i, Action::start);
  own.stop.under_way = facts_.is_in_progress(i, Action::stop);
  for (std::size_t n = 0; n < facts_.nodes.size(); ++n) {
    const Copy& copy = facts_.at(i, n);
    const NodeState& node = *picture_.nodes[n].state;
    own.stop.under_way = own.stop.under_way || needs_[i].stop[n];
    own.stop.stuck = own.stop.stuck || copy.state->stop_failed || (facts_.nodes[n].to_be_fenced && copy.is_active());
    own.doubtful = own.doubtful || copy.needs_probe || (node.membership == Membership::present && !node.reported);
    if (is_up(i, n)) first_up_[i * facts_.nodes.size() + n] = Spot{i, n};
  }
}

bool Progress::is_up(std::size_t resource, std::size_t node) const {
  const Copy& copy = facts_.at(resource, node);
  return copy.occupies() || copy.needs_probe || copy.in_progress == Action::start || copy.in_progress == Action::stop;
}

bool Progress::leaves(std::size_t resource, std::size_t node) const {
  const Copy& copy = facts_.at(resource, node);
  const bool elsewhere = placed_[resource].node != node && !copy.is_unmanaged();
  return needs_[resource].stop[node] || copy.state->stop_failed ||
         (elsewhere && (copy.is_changing() || copy.needs_probe));
}

/// A resource on the other node depends on the instance there, not on the instance on this node.
std::optional<Progress::Spot> Progress::first_up_after(const OrderEdge& order, std::size_t node) const {
  // If `then` stays on the other node, whatever comes after it depends on the instance there too.
  if (order.on && !is_up(order.then, *order.on) && needs_[order.then].founded) return std::nullopt;
  const std::optional<Spot>& up = first_up_[order.then * facts_.nodes.size() + node];
  return up && order.binds(node) && order.binds(up->node) ? up : std::nullopt;
}

/// Walks the start order backwards, so that each ordering constraint is visited once.
void Progress::find_first_up() {
  const std::size_t nodes = facts_.nodes.size();
  for (auto i = picture_.start_order.rbegin(); i != picture_.start_order.rend(); ++i) {
    for (const std::size_t index : picture_.resources[*i].after) {
      const OrderEdge& order = picture_.orders[index];
      for (std::size_t n = 0; order.pulls_down() && n < nodes; ++n) {
        std::optional<Spot>& found = first_up_[*i * nodes + n];
        for (std::size_t m = 0; m < nodes && !found; ++m) {
          if (!order.group || m == n) found = first_up_after(order, m);
        }
      }
    }
  }
}

std::vector<Dependant> Progress::dependants(std::size_t resource, std::size_t node) const {
  std::vector<Dependant> found;
  for (const std::size_t index : picture_.resources[resource].after) {
    const OrderEdge& order = picture_.orders[index];
    for (std::size_t m = 0; binds_stops(order) && m < facts_.nodes.size(); ++m) {
      const std::optional<Spot> up = first_up_after(order, m);
      if (!up || (order.group && m != node)) continue;
      const bool is_surplus = needs_[resource].keeps_serving && placed_[resource].node != node;
      // The members of a group depend on the copy beside them, even if another one stays.
      const bool is_member = picture_.resources[up->resource].unit == picture_.resources[resource].unit;
      const bool has_other_base = !is_member && up->resource != order.then && needs_[order.then].founded;
      if (is_surplus && (up->node != node || has_other_base)) continue;
      if (order.kind == OrderKind::mandatory || is_up(order.then, m)) found.push_back({order, up->resource, up->node});
    }
  }
  return found;
}

void Progress::spread_doubt() {
  const auto by_order = [this](std::size_t index) {
    return picture_.orders[index].holds_back() && is_doubtful(picture_.orders[index].first);
  };
  const auto by_colocation = [this](std::size_t index) {
    return picture_.colocations[index].score.is_infinity() && is_doubtful(picture_.colocations[index].with);
  };
  for (bool more = true; more;) {
    more = false;
    for (const std::size_t i : picture_.start_order) {
      const Resource& resource = picture_.resources[i];
      if (is_doubtful(i)) continue;
      if (std::ranges::any_of(resource.before, by_order) || std::ranges::any_of(resource.colocations, by_colocation) ||
          (resource.member.beside && is_doubtful(*resource.member.beside))) {
        resources_[i].doubtful = more = true;
      }
    }
  }
}

void Progress::spread_held_up() {
  const bool has_optional = std::ranges::contains(picture_.orders, OrderKind::optional, &OrderEdge::kind);
  if (!has_optional && picture_.input.config.clones.empty()) return;
  for (bool more = true; more;) {
    more = false;
    for (auto i = picture_.start_order.rbegin(); i != picture_.start_order.rend(); ++i) {
      if (!resources_[*i].stop.held_up && stop_is_held_up(*i)) resources_[*i].stop.held_up = more = true;
    }
    for (const std::size_t i : picture_.start_order) {
      if (!resources_[i].start.held_up && start_is_held_up(i)) resources_[i].start.held_up = more = true;
    }
  }
}

bool Progress::stop_is_held_up(std::size_t i) const {
  for (std::size_t n = 0; n < facts_.nodes.size(); ++n) {
    if (!needs_[i].stop[n]) continue;
    if (is_held_up_by_dependant(i, n, OrderAction::stop) || is_held_up_by_order(i, OrderAction::stop)) return true;
  }
  return false;
}

bool Progress::start_is_held_up(std::size_t i) const {
  if (!needs_[i].starts) return false;
  const std::size_t node = *placed_[i].node;
  const auto keeps_its_place = [&](std::size_t other) {
    return leaves(other, node) && (resources_[other].stop.held_up || facts_.resources[other].blocked);
  };
  return resources_[i].stop.held_up || is_held_up_by_order(i, OrderAction::start) ||
         is_held_up_by_dependant(i, node, OrderAction::start) ||
         std::ranges::any_of(picture_.resources[i].apart, keeps_its_place);
}

bool Progress::is_held_up_by_order(std::size_t i, OrderAction action) const {
  return std::ranges::any_of(picture_.resources[i].before, [&](std::size_t index) {
    const OrderEdge& order = picture_.orders[index];
    if (order.kind != OrderKind::mandatory || order.then_action != action) return false;
    if (!order.binds(placed_[i].node)) return false;
    return of(order.first, order.first_action).held_up || (order.pulls_down() && resources_[order.first].stop.held_up);
  });
}

bool Progress::is_held_up_by_dependant(std::size_t i, std::size_t node, OrderAction action) const {
  return std::ranges::any_of(dependants(i, node), [&](const Dependant& one) {
    if (one.order.kind != OrderKind::mandatory) return false;
    const Copy& copy = facts_.at(one.resource, one.node);
    const ActionProgress& stop = resources_[one.resource].stop;
    // A resource that depends on the other part of a split group has no reason to stop.
    const bool stays = copy.presence == Presence::running && !stop.under_way && !facts_.nodes[one.node].to_be_fenced;
    return copy.is_manual() || stays ? action == OrderAction::stop : stop.held_up;
  });
}

}  // namespace duet::policy
