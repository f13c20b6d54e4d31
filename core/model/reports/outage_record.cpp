// SPDX-License-Identifier: Apache-2.0
// See outage_record.hpp.
#include "core/model/reports/outage_record.hpp"

#include "core/base/format.hpp"

namespace duet {

namespace {

std::string span_text(std::int64_t ms) {
  return formatted("{}.{:03}s", ms / 1000, ms % 1000);
}

/// A usual failover is out of sight for some seconds, in which the lost node has hardly served anybody.
constexpr std::int64_t notable_doubt_ms = 10'000;

std::string away_text(std::int64_t ms, bool is_upper_bound) {
  return formatted(", away for {}{}", is_upper_bound ? "up to " : "", span_text(ms));
}

std::string way_text(const MoveRecord& move) {
  const std::string away = move.away_ms ? away_text(*move.away_ms, move.is_upper_bound) : "";
  return formatted("moved from {} to {}{}", move.from, move.to, move.started ? away : ", where its start failed");
}

/// A service that is back where it was has never served on the node of its failed start.
std::optional<MoveRecord> departure_of(const OutageRecord& outage) {
  return outage.from != outage.to ? move_of(outage) : std::nullopt;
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
                  .started = served,
                  .is_upper_bound = outage.unseen_ms > notable_doubt_ms};
  if (served && !outage.began_unseen) move.away_ms = outage.lasted_ms;
  if (outage.from != outage.to) return move;
  if (outage.failed_on.empty() || outage.failed_on == outage.to) return std::nullopt;
  move.from = outage.failed_on;
  move.reason = MoveReason::of(MoveCause::failure,
                               {{.kind = CauseFact::Kind::rule, .words = "its start failed on " + outage.failed_on}});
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
      // Only a node that was back before anybody missed it has just rebooted.
      if (loss.ended_ms > loss.noticed_ms) return loss.node + " was lost, and returned after a reboot";
      return loss.node + " rebooted without leaving the cluster first";
    case NodeLoss::End::returned:
      break;
  }
  return loss.node + " was lost, and returned without a reboot";
}

OutageRecord retold(OutageRecord outage, const Quoting& quoting) {
  outage.cause = retold(outage.cause, quoting);
  if (outage.move) outage.move = retold(*outage.move, quoting);
  if (!outage.loss) return outage;
  const CauseFact reason = CauseFact{.kind = CauseFact::Kind::rule, .words = outage.loss->reason}.quoting_marked();
  outage.loss->reason = retold(MoveReason::of(MoveCause::fencing, {reason}), quoting).text;
  return outage;
}

std::string move_text(const MoveRecord& move) {
  return formatted("{}: {}", way_text(move), move.reason.text);
}

std::string outcome_text(const OutageRecord& outage) {
  if (const auto move = departure_of(outage)) return way_text(*move);
  switch (outage.state) {
    case OutageRecord::State::down:
      return outage.failed_on.empty() ? "is down" : "is down, and its start failed on " + outage.failed_on;
    case OutageRecord::State::served:
      if (outage.was_out_of_contact())
        return formatted("was out of contact for {}, and serves on {}", span_text(outage.lasted_ms), outage.to);
      return "served again on " + outage.to +
             (move_of(outage) ? " after its start failed on " + outage.failed_on : "") +
             (outage.began_unseen ? "" : away_text(outage.lasted_ms, outage.unseen_ms > notable_doubt_ms));
    case OutageRecord::State::stopped:
      return formatted("was down for {}, until it was disabled, deleted or stopped", span_text(outage.lasted_ms));
    case OutageRecord::State::unknown:
      break;
  }
  return "was down for an unknown time";
}

std::string outage_text(const OutageRecord& outage) {
  if (outage.is_withdrawn) return "had no such outage after all: " + outage.cause.text;
  if (const auto move = departure_of(outage)) return move_text(*move);
  // The author may be the node that was cut off, so it cannot say that no client has missed a service.
  if (outage.service.empty() && outage.loss)
    return (outage.loss->taken_over ? "after the takeover: " : "it ran no service: ") + loss_text(*outage.loss);
  return formatted("{}: {}", outcome_text(outage), outage.cause.text);
}

}  // namespace duet
