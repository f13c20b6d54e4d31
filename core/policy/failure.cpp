// SPDX-License-Identifier: Apache-2.0
// Results of operations, row by row as resources.md 5.1 has them.
#include "core/policy/failure.hpp"

#include <algorithm>

#include "core/model/config/clone.hpp"
#include "core/model/reports/outcome_text.hpp"
#include "core/policy/role_results.hpp"

namespace duet {

namespace {

// OCF exit codes (agents.md 1.3).
constexpr std::int32_t ocf_success = 0;
constexpr std::int32_t ocf_generic = 1;
constexpr std::int32_t ocf_args = 2;
constexpr std::int32_t ocf_unimplemented = 3;
constexpr std::int32_t ocf_permission = 4;
constexpr std::int32_t ocf_not_installed = 5;
constexpr std::int32_t ocf_not_configured = 6;
constexpr std::int32_t ocf_not_running = 7;
constexpr std::int32_t ocf_promoted = 8;
constexpr std::int32_t ocf_failed_promoted = 9;
constexpr std::int32_t ocf_degraded = 190;
constexpr std::int32_t ocf_degraded_promoted = 191;

/// The exit code that stands for how the operation ended: a killed agent has none of its own.
std::int32_t effective_code(const OpOutcome& outcome) {
  switch (outcome.status) {
    case OpStatus::done:
      return outcome.exit_code;
    case OpStatus::not_supported:
      return ocf_unimplemented;
    case OpStatus::not_installed:
      return ocf_not_installed;
    case OpStatus::timed_out:
    case OpStatus::error:
    case OpStatus::cancelled:
    case OpStatus::voided:
      return ocf_generic;
  }
  return ocf_generic;
}

bool is_hard(std::int32_t code) {
  return code == ocf_args || code == ocf_unimplemented || code == ocf_permission || code == ocf_not_installed;
}

/// Its software, or what the parameters name: without it nobody can look.
bool is_missing(std::int32_t code) {
  return code == ocf_args || code == ocf_not_installed;
}

bool is_degraded(std::int32_t code) {
  return code == ocf_degraded || code == ocf_degraded_promoted;
}

FailureEffect success(Activity activity) {
  FailureEffect effect;
  effect.activity = activity;
  return effect;
}

FailureEffect nothing() {
  FailureEffect effect;
  effect.applies = false;
  return effect;
}

/// A failure that leaves the resource active or possibly active.
FailureEffect failed(std::int32_t code, std::int32_t counts) {
  FailureEffect effect;
  effect.activity = Activity::failed;
  effect.failure = true;
  effect.counts = counts;
  effect.hard_ban = is_hard(code);
  effect.fatal = code == ocf_not_configured;
  effect.needs_stop = true;
  return effect;
}

FailureEffect of_probe(std::int32_t code, const Circumstances& circumstances) {
  if (code == ocf_success || code == ocf_promoted || is_degraded(code)) return success(Activity::running);
  // A node without the software, or without what the parameters name, does not run it: no failure. Unless it did: what
  // was taken away under a running service proves nothing (S1).
  if (code == ocf_not_running || (is_missing(code) && !circumstances.ran)) {
    FailureEffect effect = success(Activity::stopped);
    effect.unavailable = is_missing(code);
    return effect;
  }
  FailureEffect effect = failed(code, 0);
  // What is missing may come with something that starts before it, a disk perhaps: a start tells.
  if (is_missing(code)) effect.hard_ban = false;
  return effect;
}

FailureEffect of_start(std::int32_t code, OpStatus status, bool fatal_at_once) {
  if (code == ocf_success || is_degraded(code)) return success(Activity::running);
  FailureEffect effect = failed(code, fatal_at_once ? Score::infinite : 1);
  if (status == OpStatus::not_installed) {
    // The agent was never executed, so nothing was started, and a stop could not be executed either.
    effect.activity = Activity::stopped;
    effect.needs_stop = false;
  }
  return effect;
}

FailureEffect of_stop(std::int32_t code, bool executed) {
  if (code == ocf_success) return success(Activity::stopped);
  FailureEffect effect = failed(code, Score::infinite);
  effect.stop_failed = executed;  // otherwise the resource is as it was, and stays in the may-run set
  return effect;
}

FailureEffect of_monitor(std::int32_t code, bool may_be_stopped, bool ran) {
  if (code == ocf_success || code == ocf_promoted || is_degraded(code)) return success(Activity::running);
  // People have stopped it, and go on.
  if (may_be_stopped && !ran && is_missing(code)) return success(Activity::stopped);
  if (code == ocf_not_running) {
    if (may_be_stopped) return success(Activity::stopped);
    FailureEffect effect = failed(code, 1);
    effect.activity = Activity::stopped;
    return effect;
  }
  FailureEffect effect = failed(code, 1);
  // As in Pacemaker: agents that pass on the status of an init script say 3 for "not running".
  if (code == ocf_unimplemented) effect.hard_ban = false;
  return effect;
}

FailureEffect of_role_action(std::int32_t code, Action action) {
  if (code != ocf_success && code != ocf_degraded) return failed(code, 1);
  FailureEffect effect = success(Activity::running);
  effect.keeps_activity = action == Action::demote;
  return effect;
}

/// An agent that cannot migrate can still start and stop there.
FailureEffect of_migration(std::int32_t code, Action action) {
  if (code != ocf_success && !is_degraded(code)) {
    FailureEffect effect = failed(code, 1);
    effect.hard_ban = effect.hard_ban && code != ocf_unimplemented;
    return effect;
  }
  if (action == Action::migrate_from) return success(Activity::running);
  FailureEffect effect = success(Activity::stopped);
  effect.needs_stop = true;  // agents clean up the source in their stop, and only that is evidence (E1)
  return effect;
}

FailureEffect of_reload(std::int32_t code) {
  if (code != ocf_success && code != ocf_unimplemented && !is_degraded(code)) return failed(code, 1);
  FailureEffect effect = success(Activity::running);
  effect.needs_stop = effect.reload_refused = code == ocf_unimplemented;
  return effect;
}

/// What the configuration of the resource adds to a result.
void add_resource_rules(const ClusterConfig& config, const Primitive& primitive, Action action, FailureEffect& effect) {
  const ClusterOptions cluster = cluster_options(config);
  const ResourceOptions options = resource_options(config, cluster, primitive, config.group_of(primitive.id));
  effect.stop_only =
      options.multiple_active == MultipleActive::stop_only && config.clone_around(primitive.id) == nullptr;
  const bool wanted_stopped = options.stopped || cluster.stop_all_resources;
  effect.settled = action == Action::stop && !effect.failure && wanted_stopped;
}

bool is_unmanaged(const ClusterConfig& config, const Primitive& primitive) {
  const ClusterOptions cluster = cluster_options(config);
  const ResourceOptions options = resource_options(config, cluster, primitive, config.group_of(primitive.id));
  return cluster.maintenance_mode || !options.managed || options.maintenance;
}

/// `code` may differ from the outcome's, and `may_ignore` is false for a failure that on-fail=ignore must not hide.
FailureEffect classify_code(const ClusterConfig& config, const Primitive& primitive, Action action, Duration interval,
                            const OpOutcome& outcome, const Circumstances& circumstances, std::int32_t code,
                            bool may_ignore) {
  const bool probe = action == Action::probe || (action == Action::monitor && interval == Duration{0});
  const bool recurring = action == Action::monitor && !probe;
  if (outcome.status == OpStatus::voided || action == Action::notify) return nothing();
  // A stop that was cancelled while it ran has an unknown result, which is a failure. What a start has done a probe
  // tells; the caller has one made.
  if (outcome.status == OpStatus::cancelled && action != Action::stop) return nothing();

  FailureEffect effect;
  if (probe) {
    effect = of_probe(code, circumstances);
  } else if (recurring) {
    const bool may_be_stopped = circumstances.unmanaged || is_unmanaged(config, primitive) || circumstances.idle;
    effect = of_monitor(code, may_be_stopped, circumstances.ran);
  } else if (action == Action::start) {
    effect = of_start(code, outcome.status, cluster_options(config).start_failure_is_fatal);
  } else if (action == Action::promote || action == Action::demote) {
    effect = of_role_action(code, action);
  } else if (action == Action::migrate_to || action == Action::migrate_from) {
    effect = of_migration(code, action);
  } else if (action == Action::reload) {
    effect = of_reload(code);
  } else {
    effect = of_stop(code, outcome.status != OpStatus::not_installed);
  }
  effect.degraded = effect.applies && !effect.failure && is_degraded(code);
  add_resource_rules(config, primitive, action, effect);
  if (!effect.failure) return effect;

  effect.on_fail = on_fail(config, primitive, agent_action(action), interval);
  if (effect.on_fail == OnFail::fence && outcome.of_hang)
    effect.on_fail = action == Action::stop ? OnFail::block : OnFail::restart;
  // "ignore" means: go on as if it had succeeded. Not for an agent that is missing, not for a stop (S2), and not for a
  // probe, whose failure says that nobody knows what runs there.
  const bool missing = outcome.status == OpStatus::not_installed;
  const bool ignorable = (recurring || acquires(action)) && !missing && may_ignore;
  if (effect.on_fail == OnFail::ignore && ignorable) {
    const bool stays_stopped = recurring && circumstances.idle;
    effect = success(stays_stopped ? Activity::stopped : Activity::running);
    effect.failure = true;
    effect.on_fail = OnFail::ignore;
  } else if (effect.on_fail == OnFail::ignore) {
    effect.on_fail = action == Action::stop ? OnFail::block : OnFail::restart;
  }
  return effect;
}

/// OnFail::demote has the highest number, because that is on disk.
int severity(OnFail rule) {
  return rule == OnFail::demote ? 1 : 2 * static_cast<int>(rule);
}

}  // namespace

FailureEffect classify(const ClusterConfig& config, const Primitive& primitive, Action action, Duration interval,
                       const OpOutcome& outcome, const Circumstances& circumstances) {
  const std::int32_t code = effective_code(outcome);
  if (!is_promotable(config, primitive.id)) {
    return classify_code(config, primitive, action, interval, outcome, circumstances, code, true);
  }
  const Action kind = action == Action::monitor && interval == Duration{0} ? Action::probe : action;
  const bool expected = expects_promoted(primitive, kind, interval);
  const bool unmanaged = circumstances.unmanaged || is_unmanaged(config, primitive);
  // An instance that is promoted without an order may be the second one.
  const bool usurps = !expected && action != Action::promote &&
                      (code == ocf_promoted || code == ocf_failed_promoted || code == ocf_degraded_promoted);
  FailureEffect effect = classify_code(config, primitive, action, interval, outcome, circumstances,
                                       code_without_role(kind, expected, unmanaged, code), !usurps);
  if (effect.applies) add_role_effect(kind, expected, code, effect);
  return effect;
}

namespace {

/// It runs here. A second copy elsewhere is stopped by the plan; with multiple-active=stop_only nothing may be started
/// again afterwards, which must be remembered now, while both are known. Where a probe is due nothing is known: it
/// may have been moved by hand.
void note_running(ResourceState& resource, NodeId node, const FailureEffect& effect) {
  resource.last_node = node;
  if (!effect.stop_only || resource.is_taken_over()) return;
  for (const auto& [other, place] : resource.on) {
    const bool active = place.activity == Activity::running || place.activity == Activity::failed;
    if (other != node && active && place.probed && place.inconclusive_probes == 0) resource.fatal = true;
  }
}

}  // namespace

void apply_effect(ResourceState& resource, NodeId node, Action action, Duration interval, const OpOutcome& outcome,
                  const FailureEffect& effect) {
  if (!effect.applies) return;
  ResourceOnNode& place = resource.on[node];
  place.promotion = effect.promotion.value_or(place.promotion);
  place.may_be_promoted = effect.may_be_promoted.value_or(place.may_be_promoted);
  if (place.promotion == Promotion::promoted) resource.last_promoted = node;
  const bool gives_up = resource.successor == node && (action == Action::stop || action == Action::promote);
  if (gives_up || place.promotion == Promotion::promoted) resource.successor.reset();
  if (effect.keeps_activity) return;
  // A monitor that succeeds does not call off a stop that something else asked for (changed parameters).
  const bool still_running = effect.activity == Activity::running && place.activity == Activity::running;
  const bool looked_only = action == Action::probe || action == Action::monitor;
  // Nor does a start that succeeds: what was asked for while it ran holds for it.
  const bool started = (acquires(action) || action == Action::reload) && effect.activity == Activity::running;
  place.needs_stop = effect.needs_stop || (((looked_only && still_running) || started) && place.needs_stop);
  place.reload_refused = place.needs_stop && (place.reload_refused || effect.reload_refused);
  if (!looked_only || !still_running || effect.needs_stop) place.outdated_parameters = 0;
  place.activity = effect.activity;
  place.stop_failed = place.stop_failed || effect.stop_failed;
  place.hard_ban = place.hard_ban || effect.hard_ban;
  resource.fatal = resource.fatal || effect.fatal;
  if (effect.activity == Activity::running) note_running(resource, node, effect);
  if (effect.settled) resource.last_node.reset();
  const bool probe = action == Action::probe || (action == Action::monitor && interval == Duration{0});
  if (probe) place.probed = true;
  if (probe) place.departure = Departure::none;
  const bool has_ended_sending = probe || (action == Action::stop && !effect.failure);
  if (has_ended_sending && place.transit == Transit::leaving) place.transit = Transit::none;
  if (probe || effect.activity != Activity::stopped) place.unavailable.reset();
  if (effect.unavailable) place.unavailable = outcome;
  // What still runs with the parameters of before a change proves nothing about the new ones.
  if (effect.activity == Activity::running && !effect.failure && !outcome.other_parameters && !place.needs_stop) {
    resource.unproven = false;
  }
  if (!effect.failure) return;
  const auto same = std::find_if(place.failures.begin(), place.failures.end(), [&](const FailureRecord& record) {
    return record.action == action && record.interval == interval;
  });
  FailureRecord& record =
      same != place.failures.end() ? *same : place.failures.emplace_back(FailureRecord{action, interval, 0, outcome});
  const std::int64_t sum = std::int64_t{record.count} + effect.counts;
  record.count = static_cast<std::int32_t>(std::min<std::int64_t>(sum, Score::infinite));
  record.last = outcome;
}

namespace {

std::uint64_t parameters_digest(const Primitive& primitive) {
  QuickDigest digest;
  digest.add(primitive.agent.text());
  for (const auto& [name, value] : primitive.parameters) {
    digest.add(name);
    digest.add(value);
  }
  return digest.value();
}

}  // namespace

void note_changed_parameters(ClusterState& state, const Primitive& was, const Primitive& now) {
  ResourceState& resource = state.resources.at(now.id);
  for (auto& [node, place] : resource.on) {
    // A probe that is under way has the parameters of its order, and may report them as different.
    const bool is_steady = place.activity == Activity::running && !place.pending && place.transit == Transit::none &&
                           state.node(node).membership == Membership::joined;
    if (!is_steady) {
      place.outdated_parameters = 0;
    } else if (!place.needs_stop) {
      place.outdated_parameters = parameters_digest(was);
    }
  }
  forget_changed(resource);
  for (auto& [node, place] : resource.on) {
    if (place.outdated_parameters != parameters_digest(now)) continue;
    place.outdated_parameters = 0;
    place.needs_stop = false;
    resource.unproven = false;
  }
}

void forget_changed(ResourceState& resource) {
  for (auto& [node, place] : resource.on) {
    if (place.unavailable || is_misconfigured(resource, place)) place.probed = false;
  }
  for (auto& [node, place] : resource.on) {
    const bool here = place.activity == Activity::running || place.activity == Activity::failed;
    const bool starts =
        (place.pending && local_effect(place.pending->action) == Action::start) || place.transit >= Transit::expected;
    place.needs_stop = place.needs_stop || here || starts;
    const auto not_configured = [](const FailureRecord& record) {
      return record.action != Action::stop && effective_code(record.last) == ocf_not_configured;
    };
    if (std::any_of(place.failures.begin(), place.failures.end(), not_configured)) resource.fatal = false;
    std::erase_if(place.failures, [](const FailureRecord& record) { return record.action != Action::stop; });
    if (place.failures.empty()) place.hard_ban = false;
    place.forget_failed_starts();
  }
}

bool is_misconfigured(const ResourceState& resource, const ResourceOnNode& place) {
  const auto failed_before_running = [](const ResourceOnNode& there) {
    return there.activity != Activity::running && std::ranges::any_of(there.failures, [](const FailureRecord& record) {
             return record.action == Action::start || record.action == Action::probe;
           });
  };
  const auto cannot_stop = [&](const auto& item) {
    return item.second.stop_failed && failed_before_running(item.second);
  };
  // A stop that has failed on one node blocks the resource, so the other node never gets its own.
  return resource.unproven && failed_before_running(place) && std::ranges::any_of(resource.on, cannot_stop);
}

bool runs_elsewhere(const ResourceState& resource, NodeId node) {
  return std::ranges::any_of(resource.on, [&](const auto& place) {
    return place.first != node && place.second.activity == Activity::running;
  });
}

bool is_suspected_copy(const ResourceState& resource, NodeId node, MultipleActive rule) {
  const auto place = resource.on.find(node);
  return place != resource.on.end() && place->second.inconclusive_probes > 0 &&
         place->second.activity == Activity::failed && rule != MultipleActive::block && runs_elsewhere(resource, node);
}

bool prevents_deletion(const ResourceState& resource, const ResourceOnNode& place) {
  return place.pending || (place.may_run && !(place.probed && is_misconfigured(resource, place)));
}

bool has_reached_threshold(const ResourceOptions& options, const ResourceOnNode& place) {
  return options.migration_threshold > 0 && place.fail_count() >= options.migration_threshold;
}

std::optional<OnFail> worst_on_fail(const ClusterConfig& config, const Primitive& primitive,
                                    const ResourceOnNode& place) {
  std::optional<OnFail> worst;
  for (const FailureRecord& record : place.failures) {
    const FailureEffect effect = classify(config, primitive, record.action, record.interval, record.last);
    if (!effect.failure || effect.on_fail == OnFail::ignore) continue;
    if (!worst || severity(*worst) < severity(effect.on_fail)) worst = effect.on_fail;
  }
  return worst;
}

std::optional<Duration> failure_expiry(const ClusterConfig& config, const Primitive& primitive,
                                       const ResourceOnNode& place) {
  if (place.failures.empty() || place.stop_failed) return std::nullopt;
  const Duration timeout = resource_options(config, primitive).failure_timeout;
  if (timeout <= Duration{0}) return std::nullopt;
  for (const FailureRecord& record : place.failures) {
    if (record.last.status == OpStatus::not_installed) return std::nullopt;
    if (on_fail(config, primitive, agent_action(record.action), record.interval) == OnFail::block) {
      return std::nullopt;
    }
  }
  return timeout;
}

}  // namespace duet
