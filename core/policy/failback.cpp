// SPDX-License-Identifier: Apache-2.0
// See failback.hpp.
#include "core/policy/failback.hpp"

#include <algorithm>

#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/state/readiness.hpp"

namespace duet::policy {

namespace {

/// How much higher `to` scores than `from`, by cause.
struct Lead {
  std::int64_t by_preference = 0;
  /// A rule, a colocation or the nodes' health can express a fault of `from`, and the constraint of a move is a
  /// command. If they favour `to`, the move is no fail-back.
  std::int64_t by_others = 0;

  void add(const Lead& other, Score weight = Score::infinity()) {
    by_preference += other.by_preference * weight.value() / Score::infinite;
    by_others += other.by_others * weight.value() / Score::infinite;
  }
};

Lead lead_by_locations(const Board& board, std::size_t i, std::size_t to) {
  Lead lead;
  for (const LocationConstraint* one : board.resource(i).locations) {
    const bool is_preference = !one->id.starts_with("cli-prefer-") &&
                               !std::ranges::contains(board.picture.input.config.rules, one->id, &LocationRule::id);
    (is_preference ? lead.by_preference : lead.by_others) +=
        one->node == board.picture.nodes[to].id ? one->score.value() : -one->score.value();
  }
  return lead;
}

/// The locations of the resources that are colocated with the chain count as they do in its score.
bool is_failback(const Board& board, const Chain& chain, std::size_t from, std::size_t to) {
  const Picture& picture = board.picture;
  Lead lead{.by_others = picture.nodes[to].health.score.value() - picture.nodes[from].health.score.value()};
  for (const std::size_t i : chain) {
    lead.by_others += board.colocation_scores[i][to].value() - board.colocation_scores[i][from].value();
    lead.add(lead_by_locations(board, i, to));
    for (const std::size_t index : board.resource(i).followers) {
      const ColocationEdge& edge = picture.colocations[index];
      if (edge.score > Score{0} && !board.status(edge.resource).nowhere)
        lead.add(lead_by_locations(board, edge.resource, to), edge.score);
    }
  }
  return lead.by_preference > 0 && lead.by_others <= 0;
}

/// The resources that would return with the chain, its own members first: those that must follow it, and those that
/// draw it to `to`. A member that cannot run on `from` ends its group.
Chain returning_with(const Board& board, const Chain& chain, std::size_t from, std::size_t to) {
  Chain all;
  std::vector<bool> met(board.picture.units.size());
  const auto add = [&](const Chain& members) {
    if (met[board.resource(members.front()).unit]) return;
    met[board.resource(members.front()).unit] = true;
    const auto stays_out = [&](std::size_t i) { return !board.is_allowed(i, from) || board.status(i).nowhere; };
    all.insert(all.end(), members.begin(), std::ranges::find_if(members, stays_out));
  };
  add(chain);
  for (std::size_t k = 0; k < all.size(); ++k) {
    for (const std::size_t index : board.resource(all[k]).followers) {
      const ColocationEdge& edge = board.picture.colocations[index];
      const std::size_t follower = edge.resource;
      if (board.resource(follower).clone || board.is_immobile(follower) || !board.facts.at(follower, from).occupies())
        continue;
      if (edge.score.is_infinity() ||
          (edge.score > Score{0} && lead_by_locations(board, follower, to).by_preference > 0))
        add(board.unit_of(follower).members);
    }
  }
  return all;
}

/// A file of these resources, or of a clone beside them, that `from` has rolled out and the other node still lacks.
std::optional<RolledOutFile> owed_file(const Board& board, const Chain& resources, std::size_t from) {
  const std::vector<RolledOutFile> files = owed_files(board.picture.input.state.node(board.picture.nodes[from].id));
  if (files.empty()) return std::nullopt;
  std::vector<ObjectId> ids;
  for (const std::size_t i : resources) ids.push_back(board.resource(i).id());
  const auto tied = related_primitives(board.picture.input.config, ids);
  const auto found = std::ranges::find_if(files, [&](const auto& file) { return tied.contains(file.resource); });
  return found == files.end() ? std::nullopt : std::optional{*found};
}

}  // namespace

/// The first member stands for the chain. The end of the delay is noted with it, and is forgotten at its next start.
/// By then it has left `from`, so members that are still there do not begin a new wait.
std::optional<Choice> failback_wait(const Board& board, const Chain& chain, std::size_t from, std::size_t to) {
  const Resource& first = board.resource(chain.front());
  if (first.clone || !board.facts.at(chain.front(), from).occupies()) return std::nullopt;
  const Chain returning = returning_with(board, chain, from, to);
  if (returning.empty()) return std::nullopt;
  if (const auto file = owed_file(board, returning, from); file && is_failback(board, chain, from, to)) {
    return Choice{
        from,
        {Reason::stays_for_now, formatted("it would move to {}, but that node is behind with the roll-out of {}",
                                          board.node_name(to), file->name)}};
  }
  if (first.on[to]->failback_due) return std::nullopt;
  const Resource& slowest = board.resource(*std::ranges::max_element(
      returning, {}, [&](std::size_t i) { return board.resource(i).options.failback_delay; }));
  const Duration delay = slowest.options.failback_delay;
  if (delay == Duration{0} || !is_failback(board, chain, from, to)) return std::nullopt;
  const std::string owner = slowest.unit == first.unit ? "" : " of " + slowest.id();
  return Choice{
      from,
      {Reason::failback_delay, formatted("it returns to {} once that has been possible for {} ({}{})",
                                         board.node_name(to), format_duration(delay), failback_delay_name, owner)},
      delay};
}

}  // namespace duet::policy
