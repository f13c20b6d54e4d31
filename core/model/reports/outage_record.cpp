// SPDX-License-Identifier: Apache-2.0
// See outage_record.hpp.
#include "core/model/reports/outage_record.hpp"

#include "core/base/format.hpp"

namespace duet {

namespace {

std::string span_text(std::int64_t ms) {
  return formatted("{}.{:03}s", ms / 1000, ms % 1000);
}

std::string away_text(std::int64_t ms) {
  return ", away for " + span_text(ms);
}

std::string way_text(const MoveRecord& move) {
  const std::string outcome = !move.started ? ", where its start failed" : move.away_ms ? away_text(*move.away_ms) : "";
  return formatted("moved from {} to {}{}", move.from, move.to, outcome);
}

}  // namespace

std::optional<MoveRecord> move_of(const OutageRecord& outage) {
  const bool served = outage.state == OutageRecord::State::served;
  const bool failed = outage.state == OutageRecord::State::down && outage.failed_on == outage.to;
  if (outage.to.empty() || (!served && !failed)) return std::nullopt;
  MoveRecord move{.sequence = outage.sequence,
                  .service = outage.service,
                  .node = outage.author,
                  .from = outage.from,
                  .to = outage.to,
                  .reason = outage.move.value_or(outage.cause),
                  .unix_ms = outage.end_ms(),
                  .started = served};
  if (served && !outage.began_unseen) move.away_ms = outage.lasted_ms;
  if (outage.from != outage.to) return move;
  if (outage.failed_on.empty() || outage.failed_on == outage.to) return std::nullopt;
  move.from = outage.failed_on;
  move.reason = {MoveCause::failure, "its start failed on " + outage.failed_on};
  return move;
}

std::string loss_text(const NodeLoss& loss) {
  const std::string reason = loss.reason.empty() ? "" : formatted(" ({})", loss.reason);
  switch (loss.end) {
    case NodeLoss::End::pending:
      if (loss.taken_over) return loss.node + " was lost, and stateless services did not wait for its fencing";
      return reason.empty() ? loss.node + " was lost" : formatted("fencing of {} was requested{}", loss.node, reason);
    case NodeLoss::End::fenced:
      return formatted("{} was fenced{}", loss.node, reason);
    case NodeLoss::End::confirmed:
      return loss.node + " was lost, and an administrator confirmed that it is off";
    case NodeLoss::End::assumed:
      return loss.node + " was lost while fencing was disabled";
    case NodeLoss::End::rebooted:
      return loss.node + " rebooted without leaving the cluster first";
    case NodeLoss::End::returned:
      break;
  }
  return loss.node + " was lost, and returned without a reboot";
}

std::string move_text(const MoveRecord& move) {
  return formatted("{}: {}", way_text(move), move.reason.text);
}

std::string outcome_text(const OutageRecord& outage) {
  if (const auto move = move_of(outage)) return way_text(*move);
  switch (outage.state) {
    case OutageRecord::State::down:
      return outage.failed_on.empty() ? "is down" : "is down, and its start failed on " + outage.failed_on;
    case OutageRecord::State::served:
      // Clients may have reached it meanwhile, if only the link between the nodes was down.
      if (outage.loss && outage.loss->end == NodeLoss::End::returned)
        return formatted("was out of contact for {}, and serves on {}", span_text(outage.lasted_ms), outage.to);
      return "served again on " + outage.to + (outage.began_unseen ? "" : away_text(outage.lasted_ms));
    case OutageRecord::State::stopped:
      return formatted("was down for {}, until it was disabled or deleted", span_text(outage.lasted_ms));
    case OutageRecord::State::unknown:
      break;
  }
  return "was down for an unknown time";
}

std::string outage_text(const OutageRecord& outage) {
  if (const auto move = move_of(outage)) return move_text(*move);
  if (outage.service.empty() && outage.loss)
    return (outage.loss->taken_over ? "after the takeover: " : "no service was affected: ") + loss_text(*outage.loss);
  return formatted("{}: {}", outcome_text(outage), outage.cause.text);
}

}  // namespace duet
