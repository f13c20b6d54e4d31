// SPDX-License-Identifier: Apache-2.0
// See score_cause.hpp.
#include "core/policy/score_cause.hpp"

#include <map>

#include "core/base/format.hpp"
#include "core/model/state/script_state.hpp"

namespace duet::policy {

namespace {

class LargestAdvantage {
 public:
  LargestAdvantage(const Board& board, std::size_t node) : board_{board}, node_{node} {}

  /// The node's advantage from one cause. `score_on` gives that cause's score for each node.
  template <class ScoreOn>
  std::int64_t lead(ScoreOn score_on) const {
    std::int64_t sum = 0;
    for (std::size_t n = 0; n < board_.nodes(); ++n) sum += std::int64_t{score_on(n).value()} * (n == node_ ? 1 : -1);
    return sum;
  }

  void offer(std::int64_t advantage, std::string_view kind, std::string_view id = {}) {
    if (advantage <= advantage_) return;
    advantage_ = advantage;
    kind_ = kind;
    id_ = id;
  }

  /// Returns the total advantage from the resource's location constraints.
  std::int64_t offer_locations(const Resource& resource) {
    std::map<std::string_view, std::int64_t> by_id;  // a rule has a score for each node
    for (const LocationConstraint* item : resource.locations) {
      by_id[item->id] +=
          lead([&](std::size_t n) { return board_.picture.nodes[n].id == item->node ? item->score : Score{}; });
    }
    std::int64_t sum = 0;
    for (const auto& [id, advantage] : by_id) {
      offer(advantage, by_constraint, id);
      sum += advantage;
    }
    return sum;
  }

  /// Priorities such as 101 and 100 are large one by one. If together they do not favour the node, a weight has
  /// decided.
  void offer_trackers(const Resource& resource, std::int64_t of_locations) {
    for (const Tracker& tracker : board_.picture.units[resource.unit].trackers) {
      const auto weight_on = [&](std::size_t n) {
        const NodeId node = board_.picture.nodes[n].id;
        return Score{weight_in_force(tracker, verdict_on(board_.picture.input.state, tracker, node))};
      };
      const std::int64_t advantage = resource.counts_weight_of(tracker) ? lead(weight_on) : 0;
      if (advantage > 0 && of_locations <= 0 && kind_ == by_constraint) advantage_ = 0;
      offer(advantage, "the tracker ", tracker.name);
    }
  }

  void offer_colocations(const Resource& resource) {
    for (const std::size_t index : resource.colocations) {
      const ColocationEdge& edge = board_.picture.colocations[index];
      if (edge.source == nullptr || edge.score.is_infinity() || edge.score.is_minus_infinity()) continue;
      offer(lead([&](std::size_t n) { return board_.placed[edge.with].node == n ? edge.score : Score{}; }),
            by_constraint, edge.source->id);
    }
    for (const std::size_t index : resource.followers) {
      const ColocationEdge& edge = board_.picture.colocations[index];
      if (board_.status(edge.resource).nowhere || !(edge.score > Score{0})) continue;
      offer(own_lead(edge.resource) * edge.score.value() / Score::infinite, "the scores of its follower ",
            board_.resource(edge.resource).name());
    }
  }

  [[nodiscard]] std::int64_t own_lead(std::size_t i) const {
    return lead([&](std::size_t n) { return board_.is_allowed(i, n) ? board_.placed[i].verdicts[n].score : Score{}; });
  }

  [[nodiscard]] std::string text() const {
    return advantage_ == 0 ? "" : formatted(", mainly by {}{} ({})", kind_, id_, Score{advantage_}.text());
  }

 private:
  static constexpr std::string_view by_constraint = "constraint ";

  const Board& board_;
  std::size_t node_;
  std::int64_t advantage_ = 0;
  std::string_view kind_;
  std::string_view id_;
};

}  // namespace

std::string score_cause(const Board& board, const Chain& chain, std::size_t node) {
  LargestAdvantage largest{board, node};
  std::int64_t stickiness = 0;
  for (const std::size_t i : chain) {
    const Resource& resource = board.resource(i);
    const std::int64_t of_locations = largest.offer_locations(resource);
    largest.offer_trackers(resource, of_locations);
    largest.offer_colocations(resource);
    if (resource.is_role && i == chain.front())
      largest.offer(largest.own_lead(i) - of_locations, "its agent's promotion scores");
    stickiness += largest.lead(
        [&](std::size_t n) { return board.facts.at(i, n).is_current ? resource.options.stickiness : Score{}; });
  }
  if (const Resource& first = board.resource(chain.front()); !first.is_role && !first.options.allows_unhealthy_nodes)
    largest.offer(largest.lead([&](std::size_t n) { return board.picture.nodes[n].health.score; }), "node health");
  largest.offer(stickiness, "resource-stickiness");
  return largest.text();
}

}  // namespace duet::policy
