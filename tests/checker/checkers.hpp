// SPDX-License-Identifier: Apache-2.0
// The checkers of this folder, by the file that holds them.
#pragma once

#include <memory>
#include <vector>

#include "tests/checker/checker.hpp"
#include "tests/checker/model.hpp"

namespace duet::checker {

using Checkers = std::vector<std::unique_ptr<Checker>>;

/// S1a, S1b, S2, S24: exclusive activity.
void add_activity_checkers(Checkers& all, const ClusterModel& model);
/// S26: starts of stateless services without evidence.
void add_stateless_checker(Checkers& all, const ClusterModel& model);
/// S27: the records of incidents are true.
void add_account_checker(Checkers& all, const ClusterModel& model);
/// S3a, S3b, S3c, S3d: the configuration never goes back.
void add_commit_checkers(Checkers& all, const ClusterModel& model);
/// L2: no fence loop.
void add_loop_checkers(Checkers& all);
/// S23: one fencing of each node for a resource.
void add_cause_checker(Checkers& all);
/// S22: nothing grows.
void add_bounded_checker(Checkers& all);
/// S5: one winner.
void add_winner_checker(Checkers& all, const ClusterModel& model);
/// S4, S7, S8: fencing.
void add_fencing_checkers(Checkers& all, const ClusterModel& model);
/// S9, S10, S12: operations. S16: equal states.
void add_operation_checkers(Checkers& all, const ClusterModel& model);
/// S14: begins.
void add_order_checker(Checkers& all, const ClusterModel& model);
/// S14 outside a transition.
void add_rest_checker(Checkers& all, const ClusterModel& model);
/// L9: fencing is dispatched when it is due.
void add_timely_checker(Checkers& all);
/// S11, S18: maintenance, unmanaged resources, fencing switched off.
void add_policy_checkers(Checkers& all, const ClusterModel& model);
/// S20, S3e, S3f, S1b: what must be on the disk first, and what a disk is worth.
void add_ledger_checkers(Checkers& all, const ClusterModel& model);
/// S6: fenced, or without quorum.
void add_standing_checker(Checkers& all, const ClusterModel& model);
/// S21: answers to administrators.
void add_promise_checker(Checkers& all, const ClusterModel& model);
/// S15, S17: what cannot be read, and who cannot be understood.
void add_refusal_checkers(Checkers& all);
/// L1, L3 - L8, L10 - L12, L14: what `expect` events demand.
void add_liveness_checkers(Checkers& all, const ClusterModel& model);
/// L13: the fence key while it is replaced.
void add_key_checker(Checkers& all);

/// All of them.
[[nodiscard]] Checkers make_checkers(const ClusterModel& model);

}  // namespace duet::checker
