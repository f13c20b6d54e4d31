// SPDX-License-Identifier: Apache-2.0
// What the result of an operation means (resources.md 5): what is known of the resource now, whether it counts,
// and what must follow. Pure: used where a result is applied to the shared state, and by the plan.
#pragma once

#include <optional>

#include "core/model/options/options.hpp"
#include "core/model/state/state.hpp"

namespace duet {

struct FailureEffect {
  /// False: the result says nothing (voided, a cancelled monitor). Every other field is then to be ignored and nothing
  /// changes.
  bool applies = true;
  Activity activity = Activity::unknown;  ///< what is known now
  bool failure = false;                   ///< belongs among the failed actions
  bool degraded = false;                  ///< success with a hint (190, 191)
  std::int32_t counts = 0;                ///< added to the fail count: 0, 1 or Score::infinite
  bool hard_ban = false;                  ///< not on this node until cleaned up
  bool fatal = false;                     ///< on no node until cleaned up
  bool stop_failed = false;               ///< S2
  bool needs_stop = false;                ///< stop before the next start
  OnFail on_fail = OnFail::restart;       ///< resolved; meaningful if `failure`
  bool settled = false;                   ///< stopped because it should be: nothing draws it back to this node
  bool stop_only = false;                 ///< multiple-active=stop_only
  bool unavailable = false;               ///< ResourceOnNode::unavailable
  bool reload_refused = false;            ///< ResourceOnNode::reload_refused
  bool promoted_expected = false;         ///< the result is of the promoted role's monitor
  bool keeps_activity = false;            ///< a demote says nothing about the instance's health; `activity` is void
  std::optional<Promotion> promotion;     ///< of a promotable instance; empty: it stays
  std::optional<bool> may_be_promoted;    ///< likewise
};

/// What the configuration of the primitive cannot tell.
struct Circumstances {
  bool unmanaged = false;  ///< the node is in maintenance
  bool ran = false;        ///< it was seen running there, and nothing has proven since that it is stopped
  bool idle = false;       ///< it is known to be stopped there: a monitor is one with role=Stopped
};

/// `interval` > 0 with Action::monitor is a recurring monitor; with 0 it is a probe.
[[nodiscard]] FailureEffect classify(const ClusterConfig& config, const Primitive& primitive, Action action,
                                     Duration interval, const OpOutcome& outcome,
                                     const Circumstances& circumstances = {});

/// Writes the effect into the state of the resource: activity, flags, failure record (one for each action and
/// interval, counts added with INFINITY as limit), last_node. Sets `probed` after a probe. Leaves alone
/// what needs more than the result itself: may_run, pending, highest_op, preferred, and a `stop_failed` that is set
/// (only evidence clears it, S2).
void apply_effect(ResourceState& resource, NodeId node, Action action, Duration interval, const OpOutcome& outcome,
                  const FailureEffect& effect);

/// The agent or its parameters were changed: what runs or is being started is to be restarted; what failed of starts,
/// monitors and probes was about the old ones and is forgotten, with the bans that came of it (resources.md 5.2).
void forget_changed(ResourceState& resource);
/// Calls forget_changed(), but calls off the restart of an instance that gets back the parameters it still runs with.
void note_changed_parameters(ClusterState& state, const Primitive& was, const Primitive& now);

/// Its stop has failed after a start or a probe that failed, and it has never run as it is configured. No service is
/// waiting for a takeover, so no node is fenced for it.
[[nodiscard]] bool is_misconfigured(const ResourceState& resource, const ResourceOnNode& place);

/// Whether the resource was last found running on another node than `node`.
[[nodiscard]] bool runs_elsewhere(const ResourceState& resource, NodeId node);

/// The resource runs on the other node, and only a failed probe suggests a copy on `node`. A stop there settles that.
/// With multiple-active=block the administrator decides, so the suspicion counts as a second copy.
[[nodiscard]] bool is_suspected_copy(const ResourceState& resource, NodeId node, MultipleActive rule);

/// It may be running there, and nobody could stop it once it is deleted. A misconfigured resource that its agent can
/// neither stop nor probe may go: otherwise a mistyped command could never be taken back.
[[nodiscard]] bool prevents_deletion(const ResourceState& resource, const ResourceOnNode& place);

/// Its fail count bans it from that node. A migration-threshold of 0 never does.
[[nodiscard]] bool has_reached_threshold(const ResourceOptions& options, const ResourceOnNode& place);

/// The most severe on-fail among the failures on a node, defaults resolved (resources.md 5.1, last line); nullopt
/// if nothing failed or every failure is ignored.
[[nodiscard]] std::optional<OnFail> worst_on_fail(const ClusterConfig& config, const Primitive& primitive,
                                                  const ResourceOnNode& place);

/// How long after the last failure all failures of the resource on the node are forgotten together; nullopt: never
/// (no failure-timeout, on-fail=block among them, not installed, or a stop failed).
[[nodiscard]] std::optional<Duration> failure_expiry(const ClusterConfig& config, const Primitive& primitive,
                                                     const ResourceOnNode& place);

}  // namespace duet
