// SPDX-License-Identifier: Apache-2.0
// Messages of the stream and the snapshot, one by one.
#include "core/codec/replica_wire.hpp"

#include "core/base/limits.hpp"
#include "core/codec/admin_wire.hpp"
#include "core/codec/facts_in_text.hpp"

namespace duet::v1 {

namespace {

constexpr std::size_t entries_max = 1000;  // ten times what a store keeps (StoreImage)

}  // namespace

DUET_MESSAGE(ChainLink) {
  DUET_FIELD(position);
  DUET_FIELD(hash, as::or_empty(as::digest));
}

DUET_MESSAGE(Hello) {
  DUET_FIELD(major, as::Number{1, 65535});
  DUET_FIELD(minor, as::Number{0, 65535});
  DUET_FIELD(node_name, as::node_name);
  DUET_FIELD(has_state);
  DUET_FIELD(joined_at);
  DUET_FIELD(stream_epoch);
  DUET_FIELD(committed);
  DUET_FIELD(prepared);
  DUET_FIELD(solo_base);
  DUET_FIELD(evidence_against_you);
  DUET_FIELD_AS(started_alone, value.split.started_alone);
  DUET_FIELD_AS(heard_others, value.split.heard_others);
}

DUET_MESSAGE(SnapshotChunk) {
  DUET_FIELD(donor);
  DUET_FIELD(snapshot);
  DUET_FIELD(offset);
  DUET_FIELD(total);
  if constexpr (pass == Pass::take) check.within("total", wire.total(), limits::snapshot_total);
  DUET_FIELD(data, as::Bytes{limits::snapshot_chunk});
  if constexpr (pass == Pass::take) {
    if (wire.data().empty()) check.refuse("data", {}, "a part of a snapshot: it is empty");
    check.within("offset", std::size_t{wire.offset()} + wire.data().size(), wire.total());
  }
  DUET_FIELD(sha256, as::digest);
}

DUET_MESSAGE(Snapshot) {
  DUET_FIELD(entries, as::List{entries_max});
  DUET_FIELD(solo_base);
  DUET_FIELD(state);
}

DUET_MESSAGE(OutletTime) {
  DUET_FIELD(outlet);
  DUET_FIELD(took_ms, as::Number{0, duet::OutletTime::longest_ms});
}

DUET_MESSAGE(DelayReport) {
  DUET_FIELD(times, as::List{duet::OutletTime::kept});
  DUET_FIELD(offered_s);
  DUET_FIELD(withdrawals);
  DUET_FIELD(withdrawals_seen);
}

DUET_MESSAGE(TurnReport) {
  DUET_FIELD(state, as::Choice{duet::TurnState::host_withholds});
  DUET_FIELD(outlet);
}

DUET_MESSAGE(Tick) {
  DUET_FIELD(number);
  DUET_FIELD(digest_number);
  if (wire.digest_number() != 0) {
    DUET_FIELD(digest_sender);
  } else {
    DUET_FIELD(digest_sender, as::NodeOrZero{});
  }
  DUET_FIELD(digest);
  DUET_FIELD(digest_form);
  constexpr as::Text problem{limits::alert_problem_length};
  DUET_FIELD(alert_problems, as::List{limits::alert_problems}, problem);
  if constexpr (pass == Pass::put) {
    for (const Sentence& one : value.alert_problems) {
      if (one.is_attributed()) put_wording(*wire.add_alert_wordings(), one, problem);
    }
  } else if (std::cmp_equal(wire.alert_wordings_size(), value.alert_problems.size())) {
    for (int i = 0; Sentence & one : value.alert_problems)
      take_wording(check, "alert_wordings", wire.alert_wordings(i++), one, problem);
  }
  DUET_FIELD(awaits_unfencing);
  if (pass == Pass::take || value.fitness != duet::Fitness{}) DUET_FIELD(fitness);
  DUET_FIELD(outages, as::List{duet::OutageRecord::per_tick});
  DUET_FIELD(joined_for_ms, as::Number{0, INT64_MAX});
  if (pass == Pass::take || value.delay != duet::DelayReport{}) DUET_FIELD(delay);
  if (pass == Pass::take || value.turn != duet::TurnReport{}) DUET_FIELD(turn);
}

DUET_MESSAGE(ReportedOp) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(id);
  DUET_FIELD(action);
  DUET_FIELD(begun);
  DUET_FIELD(outcome);
}

DUET_MESSAGE(ReportedFailures) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(failures, as::List{limits::failure_history});
  DUET_FIELD(hard_ban);
}

DUET_MESSAGE(JoinReport) {
  DUET_FIELD(operations, as::List{limits::kept_runs});
  DUET_FIELD(stop_failed, as::List{2 * limits::resources}, as::id);
  DUET_FIELD(more);
  DUET_FIELD(caused_fencing, as::List{2 * limits::resources}, as::id);
  DUET_FIELD(failures, as::List{report_part});
  DUET_FIELD(took_over, as::List{report_part}, as::id);
}

DUET_MESSAGE(JoinRecorded) {
  DUET_FIELD(member);
  DUET_FIELD(incarnation);
}

DUET_MESSAGE(Order) {
  DUET_FIELD(id, as::ValidOp{});
  DUET_FIELD(resource, as::id);
  DUET_FIELD(node);
  DUET_FIELD(action);
  DUET_FIELD(config);
  DUET_SENTENCE(why, as::Text{});
  DUET_FIELD(step);
  DUET_FIELD(move);
  DUET_FIELD(cause);
}

DUET_MESSAGE(OpResult) {
  DUET_FIELD(id);
  DUET_FIELD(resource, as::id);
  DUET_FIELD(action);
  DUET_TIME(interval);
  DUET_FIELD(highest);
  DUET_FIELD(outcome);
  DUET_FIELD(soon_after_start);
  DUET_FIELD(never_answered);
}

DUET_MESSAGE(ProposalChunk) {
  DUET_FIELD(request);
  DUET_FIELD(offset);
  DUET_FIELD(total);
  if constexpr (pass == Pass::take) check.within("total", wire.total(), limits::change_size);
  DUET_FIELD(data, as::Bytes{limits::snapshot_chunk});
  if constexpr (pass == Pass::take)
    check.within("offset", std::size_t{wire.offset()} + wire.data().size(), wire.total());
}

DUET_MESSAGE(Propose) {
  DUET_FIELD(request);
  DUET_FIELD(body);
}

DUET_MESSAGE(Prepared) {
  DUET_FIELD(position);
  if constexpr (pass == Pass::put) {
    wire.set_error(value.removed ? removed_entry_text : display_text(value.error, limits::text_length));
  } else {
    value.removed = wire.error() == removed_entry_text;
    if (!value.removed) DUET_FIELD(error, as::Text{});
  }
  DUET_FIELD(hash, wire.error().empty() ? as::digest : as::or_empty(as::digest));
}

DUET_MESSAGE(JoinRefused) {
  DUET_FIELD(member);
  DUET_FIELD(reason, as::Text{});
  DUET_FIELD(blocked);
}

DUET_MESSAGE(FenceReport) {
  DUET_FIELD(event);
  DUET_FIELD(earlier);
}

DUET_MESSAGE(FailureExpired) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(node);
  DUET_FIELD(cause, as::Choice{duet::FailureExpired::Cause::failback});
}

DUET_MESSAGE(CleanLeave) {
  DUET_FIELD(incarnation);
  DUET_FIELD(left_running, as::List{limits::resources}, as::id);
}

DUET_MESSAGE(LeaveRecorded) {
  DUET_FIELD(member);
  DUET_FIELD(incarnation);
}

DUET_MESSAGE(NodeLost) {
  DUET_FIELD(node);
  DUET_FIELD(incarnation);
}

DUET_MESSAGE(DeviceReport) {
  DUET_FIELD(device, as::id);
  DUET_FIELD(seen);
  DUET_FIELD(age_ms, as::Milliseconds{});
  DUET_FIELD(awaits_status);
  DUET_SENTENCE(fault, as::Text{limits::reason_length});
  DUET_FIELD(host, as::cut_name);
  DUET_FIELD(host_is_silent);
}

DUET_MESSAGE(TrialWanted) {
  DUET_FIELD(request);
  DUET_FIELD(device);
}

DUET_MESSAGE(TrialReport) {
  DUET_FIELD(origin);
  DUET_FIELD(request);
  DUET_FIELD(finding);
}

DUET_MESSAGE(AttributeStored) {
  DUET_FIELD(key);
  DUET_FIELD(stamp);
}

DUET_MESSAGE(AttributeSettled) {
  DUET_FIELD(name, as::name);
}

}  // namespace duet::v1
