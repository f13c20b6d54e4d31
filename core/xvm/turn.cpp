// SPDX-License-Identifier: Apache-2.0
// See turn.hpp.
#include "core/xvm/turn.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/concat.hpp"
#include "core/base/text.hpp"

namespace duet::xvm {

namespace {

constexpr std::array<std::string_view, 3> turn_kinds{"ready:", "own:", "peer:"};

}  // namespace

std::string to_string(const TurnQuestion& question) {
  return concat(turn_kinds.at(std::to_underlying(question.kind) - 1U), question.seconds);
}

std::optional<TurnQuestion> parse_turn_question(std::string_view text) {
  const auto* const kind = std::ranges::find_if(turn_kinds, [&](auto name) { return text.starts_with(name); });
  if (kind == turn_kinds.end()) return std::nullopt;
  const auto seconds = parse_between<std::uint8_t>(text.substr(kind->size()), 1, 255);
  if (!seconds) return std::nullopt;
  return TurnQuestion{static_cast<TurnQuestion::Kind>(kind - turn_kinds.begin() + 1), *seconds};
}

}  // namespace duet::xvm
