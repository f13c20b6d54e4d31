// SPDX-License-Identifier: Apache-2.0
// See colocation_filter.hpp. A colocation with a group may concern several of its members, because a group can be split
// across nodes where a member is unmanaged, blocked or on a node that has not joined.
#include "core/policy/colocation_filter.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/policy/starting.hpp"
#include "core/policy/verdict.hpp"

namespace duet::policy {

namespace {

class ColocationFilter {
 public:
  ColocationFilter(Board& board, std::size_t follower, const ColocationEdge& edge)
      : board_{board}, facts_{board.facts}, follower_{follower}, edge_{edge} {}

  void run() {
    const std::size_t leader = avoids_group() ? visible_member() : edge_.with;
    follow(leader);
    if (const auto cut_off = member_apart_from_last()) follow(*cut_off);
    if (const auto torn = avoids_group() ? member_apart_from(leader) : std::nullopt) follow(*torn);
  }

 private:
  [[nodiscard]] bool avoids_group() const {
    const Resource& with = board_.resource(edge_.with);
    return with.group != nullptr && edge_.score.is_minus_infinity() && edge_.source->with != with.id();
  }

  template <class Test>
  [[nodiscard]] static std::optional<std::size_t> first_of(const std::vector<std::size_t>& members, Test test) {
    const auto found = std::ranges::find_if(members, test);
    return found == members.end() ? std::nullopt : std::optional{*found};
  }

  /// While the group's first member is blocked, or may run on a node that is gone, the others may keep running.
  [[nodiscard]] std::size_t visible_member() const {
    const bool held = board_.status(edge_.with).holder.has_value();
    if (board_.placed[edge_.with].node && !held) return edge_.with;
    const auto is_up = [&](std::size_t m) {
      return board_.placed[m].node && (!held || board_.status(m).is_active_on_member);
    };
    return first_of(board_.unit_of(edge_.with).members, is_up).value_or(edge_.with);
  }

  /// A resource colocated with a group has no node if the group's last member is placed apart from an earlier member.
  [[nodiscard]] std::optional<std::size_t> member_apart_from_last() const {
    const auto last = board_.placed[edge_.with].node;
    return first_of(edge_.front, [&](std::size_t m) {
      return last && !board_.status(m).is_manual && board_.placed[m].node != last;
    });
  }

  [[nodiscard]] std::optional<std::size_t> member_apart_from(std::size_t leader) const {
    return first_of(board_.unit_of(leader).members, [&](std::size_t m) {
      const auto node = board_.placed[m].node;
      if (!node || board_.stays_down[m] || !board_.picture.nodes[*node].joined) return false;
      // In a group without order, a later member does not wait for the first.
      const bool may_start_first = board_.resource(m).member.beside && !is_only_planned(m, *node);
      const Copy& copy = facts_.at(m, *node);
      if (!copy.is_active() && copy.in_progress != Action::start && !may_start_first) return false;
      return node != board_.placed[leader].node || is_only_planned(leader, *node);
    });
  }

  /// Whether the leader is not on `node` and cannot be started there now.
  [[nodiscard]] bool is_only_planned(std::size_t leader, std::size_t node) const {
    const Copy& copy = facts_.at(leader, node);
    if (copy.occupies() || copy.is_changing() || copy.in_progress == Action::start) return false;
    return board_.stays_down[leader] || !start_obstacles(facts_, leader, node, migration_source(leader)).empty();
  }

  /// A migrating leader is never stopped, so its target must be cleared while the leader still runs on the source.
  [[nodiscard]] std::optional<std::size_t> migration_source(std::size_t leader) const {
    if (!edge_.score.is_minus_infinity() || !board_.resource(leader).options.migrates) return std::nullopt;
    for (std::size_t n = 0; n < board_.nodes(); ++n) {
      const Copy& copy = facts_.at(leader, n);
      if (copy.presence == Presence::running && copy.control == Control::managed) return n;
    }
    return std::nullopt;
  }

  /// Whether resource `i` runs on a member, may also run on a node that has not joined, and is kept running by a
  /// dependant that is blocked on both nodes.
  [[nodiscard]] bool may_stay_active_twice(std::size_t i) const {
    const Picture& picture = board_.picture;
    bool away = false;
    for (std::size_t n = 0; n < board_.nodes(); ++n) {
      away = away || (!picture.nodes[n].joined && facts_.at(i, n).state->may_run);
    }
    if (!away || !board_.status(i).is_active_on_member) return false;
    std::vector<bool> depends(picture.resources.size(), false);
    depends[i] = true;
    for (const std::size_t k : picture.start_order) {
      if (!depends[k]) continue;
      const ResourceStatus& status = board_.status(k);
      if (k != i && (status.is_blocked_by(Reason::second_copy) || status.is_blocked_by(Reason::multiple_active)))
        return true;
      for (const std::size_t index : picture.resources[k].after) {
        if (picture.orders[index].pulls_down()) depends[picture.orders[index].then] = true;
      }
    }
    return false;
  }

  /// The follower does not vacate this node for a leader whose location is unknown.
  [[nodiscard]] bool stays_in_doubt(std::size_t leader, std::size_t node, bool either_copy) const {
    const Copy& copy = facts_.at(follower_, node);
    const bool up =
        copy.occupies() || (copy.state->pending && local_effect(copy.state->pending->action) == Action::start);
    const auto holder = board_.status(leader).holder;
    if (up) return holder || either_copy;
    // A follower that ran here last may restart while a lost node's state is unknown. A joining node reports soon.
    return holder && copy.is_current && board_.picture.nodes[*holder].state->membership != Membership::present;
  }

  void follow(std::size_t leader) {
    const std::optional<std::size_t> place = board_.placed[leader].node;
    // If the leader has two copies, the other copy may have counted as its location before.
    const bool either_copy = board_.status(leader).is_blocked_by(Reason::second_copy) || may_stay_active_twice(leader);
    for (std::size_t n = 0; n < board_.nodes(); ++n) {
      if (!edge_.binds(n) || stays_in_doubt(leader, n, either_copy)) continue;
      const bool planned = edge_.score < Score{0} && place == n && is_only_planned(leader, n);
      if (planned && (board_.stays_down[leader] || facts_.at(follower_, n).is_current)) continue;
      apply(leader, n);
    }
  }

  /// If the leader does not run, the constraint is not at fault. The cause may be an earlier member of its group.
  [[nodiscard]] std::string way_out(std::size_t leader) const {
    if (board_.placed[leader].node) return formatted("duet constraint delete {}", edge_.source->id);
    const auto is_cause = [&](std::size_t m) { return m == leader || board_.status(m).nowhere; };
    const std::string& fix =
        board_.status(first_of(board_.unit_of(leader).members, is_cause).value_or(leader)).nowhere_fix;
    return fix.empty() ? "duet why " + board_.resource(leader).id() : fix;
  }

  void apply(std::size_t leader, std::size_t node) {
    const std::optional<std::size_t> place = board_.placed[leader].node;
    const std::string& with = board_.resource(leader).name();
    NodeVerdict& verdict = board_.placed[follower_].verdicts[node];
    const auto ban = [&](std::string text) { forbid(verdict, {Reason::colocation, std::move(text)}, way_out(leader)); };
    if (edge_.score.is_infinity()) {
      // An instance that cannot run keeps its node until the attempt ends, but must not attract followers.
      if (place == node && !(edge_.on && board_.cannot_run[leader])) return;
      const std::string& name = board_.node_name(node);
      if (edge_.source == nullptr) return forbid(verdict, {Reason::instance, formatted("it does not run on {}", name)});
      if (edge_.on) return ban(formatted("it is colocated with {}, which does not run on {}", with, name));
      ban(place ? formatted("it is colocated with {}, which is on {}", with, board_.node_name(*place))
                : formatted("it is colocated with {}, which is not running", with));
    } else if (place == node && edge_.score.is_minus_infinity()) {
      ban(formatted("it is anti-colocated with {}, which is on this node", with));
    } else if (place == node) {
      Score& score = board_.colocation_scores[follower_][node];
      score = score + edge_.score;
    }
  }

  Board& board_;
  const Assessment& facts_;
  std::size_t follower_;
  const ColocationEdge& edge_;
};

}  // namespace

void apply_colocations(Board& board, std::size_t resource, const std::vector<std::size_t>& edges) {
  for (const std::size_t edge : edges) ColocationFilter{board, resource, board.picture.colocations[edge]}.run();
}

}  // namespace duet::policy
