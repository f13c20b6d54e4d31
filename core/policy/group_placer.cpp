// SPDX-License-Identifier: Apache-2.0
// See group_placer.hpp. The first member that must not run, or that is unmanaged or blocked, cuts the group: the
// members before it form the chain, and the members after it cannot start.
#include "core/policy/group_placer.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/policy/colocation_filter.hpp"
#include "core/policy/node_chooser.hpp"
#include "core/policy/starting.hpp"
#include "core/policy/takeover.hpp"
#include "core/policy/verdict.hpp"

namespace duet::policy {

namespace {

class GroupPlacer {
 public:
  GroupPlacer(Board& board, const Unit& unit) : board_{board}, unit_{unit} {}

  void run() {
    for (const std::size_t i : unit_.members) apply_colocations(board_, i, board_.resource(i).colocations);
    for (const std::size_t i : unit_.members) sort_member(i);
    if (chain_.empty()) return;
    follow_for_group(chain_.front());
    Nodes candidates(board_.nodes(), !pin_.has_value());
    if (pin_) candidates[*pin_] = true;
    const auto choice = choose_node(board_, chain_, candidates);
    choice ? place_chain(*choice) : explain_no_node();
  }

 private:
  void sort_member(std::size_t i) {
    const ResourceStatus& status = board_.status(i);
    if (status.pinned && !is_only_held(i)) {
      if (!pin_) pinned_member_ = i;
      if (!pin_) pin_ = status.pinned;
      put(i, *status.pinned, pinned_why(i, *status.pinned));
    } else if (cut_) {
      place_behind_cut(i);
    } else if (status.nowhere) {
      forbid_everywhere(i);
      cut_ = i;
    } else if (status.is_manual) {
      board_.placed[i].why = status.blocked ? *status.blocked : unmanaged_why(i);
      cut_ = i;
    } else {
      chain_.push_back(i);
    }
  }

  /// A member that may be active on an unjoined node waits, rather than pull the group from the node where it serves.
  [[nodiscard]] bool is_only_held(std::size_t i) const {
    const ResourceStatus& status = board_.status(i);
    if (status.holder != status.pinned) return false;
    // For a member before a gap (Board::gap_of), members that run after the gap do not count: moving the member would
    // stop them permanently.
    const auto gap = board_.gap_of(unit_);
    const bool in_front = std::find(unit_.members.begin(), gap, i) != gap;
    return std::any_of(unit_.members.begin(), in_front ? gap : unit_.members.end(),
                       [this](std::size_t m) { return board_.status(m).is_active_on_member; });
  }

  /// A group's colocations apply to its first member. If that member is not managed, they apply to the first managed
  /// member instead, and to each later member that stays in place.
  void follow_for_group(std::size_t i) { apply_colocations(board_, i, board_.resource(i).member.colocations); }

  void place_behind_cut(std::size_t i) {
    const bool manual_cut = !board_.status(*cut_).nowhere;
    if (manual_cut) follow_for_group(i);
    if (board_.status(i).nowhere) return forbid_everywhere(i);
    Placed& placed = board_.placed[i];
    const std::string& before = board_.resource(*cut_).id();
    placed.why = Why{Reason::group, formatted("it {} {}, which is not running", board_.resource(i).follows(), before)};
    if (!manual_cut) return;
    // An unmanaged or blocked member stops no other member: the running members after it stay, together on one node.
    for (std::size_t n = 0; n < board_.nodes(); ++n) {
      if (!board_.facts.at(i, n).is_active()) continue;
      if (const NodeVerdict& verdict = placed.verdicts[n]; !verdict.allowed) {
        if (!verdict.why.empty()) placed.why = verdict.why.front();
      } else if (behind_cut_on_ && n != *behind_cut_on_) {
        placed.why = Why{Reason::group, formatted("its group is on {}, and no member can start after {}",
                                                  board_.node_name(*behind_cut_on_), before)};
      } else {
        behind_cut_on_ = n;
        return put(i, n, {Reason::group, formatted("it stays in place while {} is unmanaged", before)});
      }
    }
  }

  [[nodiscard]] Why unmanaged_why(std::size_t i) const {
    if (board_.picture.options.maintenance_mode) return {Reason::maintenance, "the cluster is in maintenance"};
    return {Reason::unmanaged, formatted("{} is not managed", board_.resource(i).id())};
  }

  [[nodiscard]] Why pinned_why(std::size_t i, std::size_t node) const {
    if (const auto& blocked = board_.status(i).blocked) return *blocked;
    if (board_.resource(i).unmanaged) return unmanaged_why(i);
    const Copy& copy = board_.facts.at(i, node);
    if (copy.is_unmanaged()) return {Reason::maintenance, formatted("{} is in maintenance", board_.node_name(node))};
    if (auto why = address_obstacle(*board_.resource(i).state)) return std::move(*why);
    if (!copy.is_active()) return may_run_why(board_.picture.nodes[node]);
    return {Reason::held, formatted("it is on {}, which is joining", board_.node_name(node))};
  }

  void put(std::size_t i, std::size_t node, Why why) {
    board_.placed[i].node = node;
    board_.placed[i].why = std::move(why);
    ++board_.load[node];
  }

  void forbid_everywhere(std::size_t i) {
    const ResourceStatus& status = board_.status(i);
    board_.placed[i].why = *status.nowhere;
    for (NodeVerdict& verdict : board_.placed[i].verdicts) forbid(verdict, *status.nowhere, status.nowhere_fix);
  }

  void place_chain(const Choice& choice) {
    const std::string& name = board_.node_name(choice.node);
    board_.placed[chain_.front()].failback_delay = choice.failback_delay;
    std::optional<std::size_t> missing;
    for (const std::size_t i : chain_) {
      Placed& placed = board_.placed[i];
      if (missing) {
        placed.why = Why{Reason::group, formatted("it {} {}, which cannot run on {}", board_.resource(i).follows(),
                                                  board_.resource(*missing).id(), name)};
      } else if (board_.is_allowed(i, choice.node)) {
        put(i, choice.node, choice.why);
      } else {
        placed.why = Why{Reason::no_node,
                         formatted("its group is on {}: {}", name, placed.verdicts[choice.node].why.front().text)};
        missing = i;
      }
    }
  }

  void explain_no_node() {
    const std::size_t first = chain_.front();
    board_.placed[first].why = Why{Reason::no_node, pin_ ? obstacle_at_pin(first) : obstacles_of(first)};
    for (std::size_t k = 1; k < chain_.size(); ++k) {
      board_.placed[chain_[k]].why =
          Why{Reason::group, formatted("it {} {}, which is not running", board_.resource(chain_[k]).follows(),
                                       board_.resource(first).id())};
    }
  }

  [[nodiscard]] std::string obstacle_at_pin(std::size_t i) const {
    const NodeVerdict& verdict = board_.placed[i].verdicts[*pin_];
    return formatted("{} pins its group to {}{}", board_.resource(pinned_member_).id(), board_.node_name(*pin_),
                     verdict.why.empty() ? "" : ": " + verdict.why.front().text);
  }

  [[nodiscard]] std::string obstacles_of(std::size_t i) const {
    std::string text;
    for (std::size_t n = 0; n < board_.nodes(); ++n) {
      const NodeVerdict& verdict = board_.placed[i].verdicts[n];
      if (!board_.resource(i).may_be_on(n) || (!verdict.why.empty() && verdict.why.front().text == text)) continue;
      if (!text.empty()) text += "; ";
      text += verdict.why.empty() ? formatted("the score for {} is negative", board_.node_name(n))
                                  : verdict.why.front().text;
    }
    return text.empty() ? "there is no node" : text;
  }

  Board& board_;
  const Unit& unit_;
  Chain chain_;
  std::optional<std::size_t> pin_;            ///< the node of the first pinned member; the chain can only go there
  std::size_t pinned_member_ = 0;             ///< that member
  std::optional<std::size_t> cut_;            ///< the member that cuts the group
  std::optional<std::size_t> behind_cut_on_;  ///< the node of the members that keep running after the cut
};

}  // namespace

void place_unit(Board& board, const Unit& unit) {
  GroupPlacer{board, unit}.run();
}

}  // namespace duet::policy
