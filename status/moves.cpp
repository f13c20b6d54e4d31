// SPDX-License-Identifier: Apache-2.0
// See moves.hpp.
#include "status/moves.hpp"

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"
#include "status/event_json.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

std::vector<NodeId> active_nodes(const ClusterView& view, const ObjectId& primitive, bool by_role) {
  std::vector<NodeId> nodes;
  for (const Node& node : view.effective.nodes) {
    const ResourceOnNode* on = view.state.find(primitive, node.id);
    if (on != nullptr && (by_role ? on->promotion == Promotion::promoted : on->activity == Activity::running))
      nodes.push_back(node.id);
  }
  return nodes;
}

std::string record_lines(const MoveRecord& move) {
  const std::string away =
      move.away_ms ? (move.is_upper_bound ? "up to " : "") + seconds_text(*move.away_ms) : "not known";
  return formatted("  When:   {}\n  Where:  from {} to {}\n  Cause:  {}: {}\n  Away:   {}\n", iso_time(move.unix_ms),
                   move.from, move.to, to_string(move.reason.cause), escape_line(move.reason.text),
                   move.started ? away : "its start on " + move.to + " failed");
}

}  // namespace

std::optional<MoveRecord> move_in(const ClusterEvent& event) {
  if (!event.facts) return std::nullopt;
  return event.facts->outage ? move_of(*event.facts->outage) : event.facts->move;
}

std::vector<MoveRecord> moves_in(const std::vector<ClusterEvent>& events) {
  std::vector<MoveRecord> moves;
  for (const ClusterEvent& event : events) {
    auto move = move_in(event);
    // A takeover is taken back if the node gives it up at the join.
    const auto takes_it_back = [&](const ClusterEvent& other) {
      return other.facts && other.facts->outage && other.facts->outage->replaces(*event.facts->outage);
    };
    if (move && !(move->started && event.facts->outage && std::ranges::any_of(events, takes_it_back)))
      moves.push_back(std::move(*move));
  }
  std::ranges::sort(moves, {}, [](const MoveRecord& move) {
    return std::tuple{move.sequence, move.unix_ms, move.node};
  });
  return moves;
}

std::string move_sentence(const MoveRecord& move) {
  return move.service + " " + escape_line(move_text(move));
}

nlohmann::ordered_json moves_json(const std::vector<MoveRecord>& moves) {
  auto list = nlohmann::ordered_json::array();
  for (const MoveRecord& move : moves) {
    list.push_back({{"time", iso_time_ms(move.unix_ms)},
                    {"service", move.service},
                    {"from", move.from},
                    {"to", move.to},
                    {"cause", to_string(move.reason.cause)},
                    {"reason", move.reason.text},
                    {"started", move.started},
                    {"away_ms", move.away_ms.value_or(-1)}});
  }
  return list;
}

LastMove last_move(const ClusterView& view, const std::vector<ClusterEvent>& events, const ObjectId& id) {
  const ObjectId service = outermost(view.effective, id);
  const std::vector<ObjectId> members = primitives_of(view.effective, id);
  const bool by_role = is_promotable(view.effective, id);
  const std::vector<NodeId> nodes = active_nodes(view, members.empty() ? id : members.front(), by_role);
  if (nodes.size() > 1) return {id + " runs on both nodes, so it does not move.\n"};
  const std::string place = formatted("{} {} on {}.", id, by_role ? "is promoted" : "runs",
                                      nodes.empty() ? "no node" : view.effective.node_name(nodes.front()));
  std::vector<MoveRecord> moves = moves_in(events);
  for (const OutageRecord& outage : view.outages) {
    if (outage.to.empty() || outage.to == outage.from) continue;
    // The service has moved, even if it does not serve yet.
    moves.push_back(move_of(outage).value_or(
        MoveRecord{0, outage.service, {}, outage.from, outage.to, outage.move.value_or(outage.cause), outage.down_ms}));
  }
  std::erase_if(moves, [&](const MoveRecord& move) { return move.service != service && move.service != id; });
  if (moves.empty() || (!nodes.empty() && moves.back().to != view.effective.node_name(nodes.front()))) {
    return {place + " No move is on record that explains this; a first start is no move.\n"};
  }
  return {formatted("{} The last move of {}:\n{}", place, moves.back().service, record_lines(moves.back())),
          moves.back()};
}

}  // namespace duet::cli
