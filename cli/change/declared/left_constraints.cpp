// SPDX-License-Identifier: Apache-2.0
// See left_constraints.hpp.
#include "cli/change/declared/left_constraints.hpp"

#include <algorithm>

#include "cli/change/declared/rivals.hpp"
#include "cli/change/guard/guard.hpp"
#include "cli/formats/config_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/members.hpp"

namespace duet::cli {

namespace {

constexpr std::size_t left_named_max = 10;

class LeftConstraints {
 public:
  LeftConstraints(const ClusterConfig& now, const Declared& file) : file_{file}, config_{file.config} {
    find_edits(config_.locations, now.locations);
    find_edits(config_.rules, now.rules);
    find_edits(config_.colocations, now.colocations);
    find_edits(config_.orders, now.orders);
    if (!has_edits_) return;
    for (const LocationConstraint& item : config_.locations) sort_out(item.id, item.resource, {});
    for (const LocationRule& item : config_.rules) sort_out(item.id, item.resource, {});
    for (const ColocationConstraint& item : config_.colocations) sort_out(item.id, item.resource, item.with);
    for (const OrderConstraint& item : config_.orders) {
      if (file_.left.contains(item.id) && file_.defined.contains(item.first) && file_.defined.contains(item.then))
        suspects.push_back(item.id);
    }
  }

  std::map<ObjectId, std::vector<ObjectId>> beside;  ///< by the new constraint, those that it may be meant to replace
  std::vector<ObjectId> suspects;                    ///< the others that the file may have had

 private:
  template <class Constraint>
  void find_edits(const std::vector<Constraint>& asked, const std::vector<Constraint>& stored) {
    std::map<std::string_view, const Constraint*> by_id;
    for (const Constraint& old : stored) by_id.emplace(old.id, &old);
    for (const Constraint& item : asked) {
      const auto same = by_id.find(item.id);
      if (is_ban_or_move(item.id) || (same != by_id.end() && *same->second == item)) continue;
      has_edits_ = true;
      if (same != by_id.end() || std::ranges::any_of(stored, [&](const auto& old) { return rivals(item, old); }))
        continue;
      // A member is placed with its group, so a line that names another part of it is an edit too.
      if constexpr (requires { item.resource; }) placed_.emplace(outermost(config_, item.resource), item.id);
      if constexpr (requires { item.with; }) {
        for (const ObjectId& id : {item.resource, item.with}) paired_.emplace(outermost(config_, id), item.id);
      }
    }
  }

  /// `with` is empty for a location.
  void sort_out(const ObjectId& id, const ObjectId& resource, const ObjectId& with) {
    if (!file_.left.contains(id) || config_.device(resource) != nullptr) return;
    ObjectId added;
    const auto look_up = [&](const std::map<ObjectId, ObjectId>& additions, const ObjectId& part) {
      const auto found = additions.find(outermost(config_, part));
      if (added.empty() && found != additions.end()) added = found->second;
    };
    look_up(placed_, resource);
    if (!with.empty()) {
      look_up(paired_, resource);
      look_up(paired_, with);
    }
    const bool is_defined = file_.defined.contains(resource);
    if (is_defined && !added.empty()) {
      beside[added].push_back(id);
    } else if (is_defined || !added.empty()) {
      suspects.push_back(id);
    }
  }

  const Declared& file_;
  const ClusterConfig& config_;
  bool has_edits_ = false;
  std::map<ObjectId, ObjectId> placed_;  ///< by service: a new location or colocation for it
  std::map<ObjectId, ObjectId> paired_;  ///< by service: a new colocation that names it on either side
};

std::string first_ids(std::vector<ObjectId> ids) {
  const std::size_t more = ids.size() - std::min(ids.size(), left_named_max);
  ids.resize(ids.size() - more);
  return join(ids, ", ") + (more == 0 ? "" : formatted(" and {} more", more));
}

/// An id need not tell what its constraint says.
std::vector<std::string> commands_of_left(const ClusterConfig& config, const std::vector<ObjectId>& ids) {
  const std::span named{ids.data(), std::min(ids.size(), left_named_max)};
  const auto is_named = [&](const auto& item) { return std::ranges::contains(named, item.id); };
  ClusterConfig part;
  for (const Node& node : config.nodes) part.nodes.push_back({node.id, node.name, {}});
  std::ranges::copy_if(config.locations, std::back_inserter(part.locations), is_named);
  std::ranges::copy_if(config.rules, std::back_inserter(part.rules), is_named);
  std::ranges::copy_if(config.colocations, std::back_inserter(part.colocations), is_named);
  std::vector<std::string> lines = config_commands(part, {});
  for (std::string& line : lines) line = "Not in the file: " + escape_line(line, 400);
  return lines;
}

}  // namespace

Outcome<void> review_left_constraints(Shell& shell, const Invocation& call, const ClusterConfig& now,
                                      const Declared& file) {
  if (file.left.empty()) return {};
  const LeftConstraints left{now, file};
  Objections found;
  for (const auto& [added, old] : left.beside) {
    found.flaw(Check::constraint,
               {.code = Exit::dangerous,
                .what = formatted("the file adds {}, and {} would stay in force beside it", added, first_ids(old)),
                .detail = commands_of_left(file.config, old),
                .why = "without --prune, what the file does not have stays",
                .fix = formatted("add --prune to delete all that the file lacks, or --force to keep both; or first: "
                                 "duet constraint delete {}",
                                 old.front()),
                .subject = added});
  }
  DUET_TRY(judge(shell, call, found));
  if (!left.suspects.empty()) {
    shell.remark(
        formatted("these constraints are not in the file, and stay until --prune: {}", first_ids(left.suspects)));
  }
  return {};
}

}  // namespace duet::cli
