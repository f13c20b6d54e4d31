// SPDX-License-Identifier: Apache-2.0
// See set_gaps.hpp.
#include "cli/change/commit/set_gaps.hpp"

#include <algorithm>
#include <optional>
#include <tuple>

#include "core/base/format.hpp"
#include "core/model/config/members.hpp"

namespace duet::cli {

namespace {

std::string_view without_number(std::string_view id) {
  const std::size_t dash = id.find_last_not_of("0123456789");
  return dash < id.size() - 1 && id[dash] == '-' ? id.substr(0, dash) : id;
}

/// The first pair of an imported set has the set's own id.
bool are_of_one_set(std::string_view one, std::string_view other) {
  return without_number(one) == without_number(other) || one == without_number(other) || other == without_number(one);
}

auto ends_of(const OrderConstraint& item) {
  return std::tie(item.first, item.then, item.first_action, item.then_action);
}
auto ends_of(const ColocationConstraint& item) {
  return std::tie(item.resource, item.with, item.role, item.with_role);
}

// Serialized sets and those with a negative score have a constraint for every pair already.
std::optional<OrderConstraint> extended(OrderConstraint link, const OrderConstraint& next) {
  if (link.kind != next.kind || link.symmetrical != next.symmetrical || link.kind == OrderKind::serialize)
    return std::nullopt;
  link.then = next.then;
  link.then_action = next.then_action;
  return link;
}
std::optional<ColocationConstraint> extended(ColocationConstraint link, const ColocationConstraint& next) {
  if (link.score != next.score || link.score < Score{0}) return std::nullopt;
  link.with = next.with;
  link.with_role = next.with_role;
  return link;
}

template <class Edit, class Constraint>
void close_set_gaps(const std::vector<Constraint>& before, std::vector<Constraint> kept, const ClusterConfig& after,
                    std::vector<ConfigEdit>& edits) {
  const auto is_gone = [&](const ObjectId& id) { return primitives_of(after, id).empty(); };
  const auto has = [](const std::vector<Constraint>& list, const Constraint& link) {
    return std::ranges::any_of(list, [&](const Constraint& item) { return ends_of(item) == ends_of(link); });
  };
  std::vector<Constraint> links;  // each starts at a remaining member and is extended until it reaches another
  std::ranges::copy_if(before, std::back_inserter(links), [&](const Constraint& item) {
    return !is_gone(std::get<0>(ends_of(item))) && is_gone(std::get<1>(ends_of(item)));
  });
  for (std::size_t k = 0; k < links.size(); ++k) {
    const ObjectId reached = std::get<1>(ends_of(links[k]));
    if (!is_gone(reached)) continue;
    for (const Constraint& next : before) {
      if (std::get<0>(ends_of(next)) != reached || !are_of_one_set(links[k].id, next.id)) continue;
      if (const auto longer = extended(links[k], next); longer && !has(links, *longer)) links.push_back(*longer);
    }
  }
  for (Constraint& link : links) {
    const ObjectId& reached = std::get<1>(ends_of(link));
    if (is_gone(reached) || reached == std::get<0>(ends_of(link)) || has(kept, link)) continue;
    const ObjectId set{without_number(link.id)};
    for (int n = 1; std::ranges::contains(kept, link.id, &Constraint::id); ++n) link.id = formatted("{}-{}", set, n);
    edits.emplace_back(Edit{kept.emplace_back(link)});
  }
}

}  // namespace

std::vector<ConfigEdit> edits_closing_sets(const ClusterConfig& before, const ClusterConfig& after) {
  std::vector<ConfigEdit> edits;
  close_set_gaps<AddOrder>(before.orders, after.orders, after, edits);
  close_set_gaps<AddColocation>(before.colocations, after.colocations, after, edits);
  return edits;
}

}  // namespace duet::cli
