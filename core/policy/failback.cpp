// SPDX-License-Identifier: Apache-2.0
// See failback.hpp.
#include "core/policy/failback.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "core/base/duration_text.hpp"

namespace duet::policy {

namespace {

/// A rule, a colocation or the nodes' health can express a fault of `from`, and the constraint of a move is a command.
/// If one of them favours `to`, the move is no fail-back.
bool is_failback(const Board& board, const Chain& chain, std::size_t from, std::size_t to) {
  const Picture& picture = board.picture;
  std::int64_t by_preference = 0;
  std::int64_t by_others = picture.nodes[to].health.score.value() - picture.nodes[from].health.score.value();
  for (const std::size_t i : chain) {
    by_others += board.colocation_scores[i][to].value() - board.colocation_scores[i][from].value();
    for (const LocationConstraint* one : board.resource(i).locations) {
      const bool is_preference = !one->id.starts_with("cli-prefer-") &&
                                 std::ranges::count(picture.input.config.rules, one->id, &LocationRule::id) == 0;
      (is_preference ? by_preference : by_others) +=
          one->node == picture.nodes[to].id ? one->score.value() : -one->score.value();
    }
  }
  return by_preference > 0 && by_others <= 0;
}

}  // namespace

std::optional<Why> failback_wait(const Board& board, const Chain& chain, std::size_t from, std::size_t to) {
  // A member that cannot run on `from` is not placed there, so nothing would measure its delay.
  const auto placed_end = std::ranges::find_if(chain, [&](std::size_t i) { return !board.is_allowed(i, from); });
  if (placed_end == chain.begin()) return std::nullopt;
  const Resource& slowest = board.resource(*std::ranges::max_element(
      chain.begin(), placed_end, {}, [&](std::size_t i) { return board.resource(i).options.failback_delay; }));
  const Duration delay = slowest.options.failback_delay;
  if (delay == Duration{0} || slowest.clone || slowest.on[to]->failback_due) return std::nullopt;
  if (!board.facts.at(chain.front(), from).occupies() || !is_failback(board, chain, from, to)) {
    return std::nullopt;
  }
  return Why{Reason::failback_delay, fmt::format("it returns to {} once that has been possible for {} ({})",
                                                 board.node_name(to), format_duration(delay), failback_delay_name)};
}

}  // namespace duet::policy
