// SPDX-License-Identifier: Apache-2.0
// See versions.hpp.
#include "tests/sim/versions.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "tests/sim/node.hpp"

namespace duet::sim {

namespace {

/// Later kinds of message, action and edit were added at the end of their lists.
bool is_known_to_minor_1(const StreamBody& body) {
  if (const auto* order = std::get_if<Order>(&body)) return order->action <= Action::monitor;
  const auto* proposal = std::get_if<Propose>(&body);
  const auto* edits = proposal == nullptr ? nullptr : std::get_if<std::vector<ConfigEdit>>(&proposal->body.body);
  if (edits == nullptr) return body.index() <= StreamBody{TrialReport{}}.index();
  return std::ranges::all_of(*edits,
                             [](const ConfigEdit& edit) { return edit.index() <= ConfigEdit{InitCluster{}}.index(); });
}

}  // namespace

void upgrade(SimNode& node) {
  if (std::exchange(node.minor, stream_minor) != stream_minor) node.kill_duetd(200ms);
}

void check_known_to(std::uint16_t minor, const Event& event, const NodeCore& core) {
  DUET_INVARIANT(core.state().level <= minor);
  if (minor > 1) return;
  DUET_INVARIANT(!core.committed().config.properties.contains("batch-limit"));
  const auto* delivered = std::get_if<Delivered>(&event);
  if (delivered == nullptr || core.state().joined().size() < 2) return;
  DUET_INVARIANT(is_known_to_minor_1(delivered->message.body));
  const auto* tick = std::get_if<Tick>(&delivered->message.body);
  DUET_INVARIANT(tick == nullptr || delivered->message.epoch != core.state().stream_epoch || tick->digest_form <= 2);
}

}  // namespace duet::sim
