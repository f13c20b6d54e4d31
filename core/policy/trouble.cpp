// SPDX-License-Identifier: Apache-2.0
// First pass of a decision. Nodes are judged before resources: a blocked resource depends on whether its node can be
// fenced.
#include "core/policy/trouble.hpp"

#include <algorithm>

#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/model/config/dlm.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/options/options.hpp"
#include "core/model/reports/outcome_text.hpp"
#include "core/model/text.hpp"
#include "core/policy/dlm_demand.hpp"
#include "core/policy/failure.hpp"
#include "core/policy/takeover.hpp"

namespace duet::policy {

namespace {

void judge_node(const NodeInfo& node, NodeStatus& status) {
  const NodeState& state = *node.state;
  const auto set = [&](Reason rule, std::string text, std::string fix = {}) {
    status.obstacle = Why{rule, std::move(text)};
    status.obstacle_fix = std::move(fix);
  };
  if (state.membership == Membership::absent) {
    if (state.evidence) {
      set(Reason::node_down, formatted("{} is down ({})", node.name, evidence_words(state.evidence->kind)));
    } else if (state.unclean) {
      set(Reason::node_unclean, formatted("{} is unreachable and not confirmed to be off", node.name),
          formatted("duet why {}", node.name));
    } else {
      set(Reason::node_absent, formatted("{} is not in the cluster", node.name));
    }
  } else if (const Impairment* stuck = state.fitness.lack_of(Ability::join); stuck != nullptr && !node.joined) {
    set(Reason::unfit, impairment_text(node.name, *stuck));
  } else if (state.membership == Membership::present) {
    set(Reason::node_joining, formatted("{} is joining: its resources are not all probed yet", node.name));
  } else if (state.unclean) {
    set(Reason::node_unclean, formatted("{} is unclean", node.name), formatted("duet why {}", node.name));
  } else if (state.leaving) {
    set(Reason::node_leaving, formatted("{} is leaving the cluster", node.name));
  } else if (node.options.standby) {
    set(Reason::standby, formatted("{} is in standby", node.name), formatted("duet node unstandby {}", node.name));
  }
}

/// Why fencing would repair nothing about this failed stop; empty if it would.
std::string why_fencing_is_useless(const Resource& resource, const NodeInfo& node, const ResourceOnNode& place) {
  if (place.caused_fencing) return formatted("{} has already been fenced once because of it", node.name);
  if (is_misconfigured(*resource.state, place)) return "no node is fenced for a resource that has never run";
  // After a cleanup, only the probe has a record.
  const auto is_of_hang = [](const FailureRecord& failure) {
    return failure.last.of_hang && (failure.action == Action::stop || failure.action == Action::probe);
  };
  if (std::ranges::any_of(place.failures, is_of_hang)) return "no node is fenced for the recovery of a hung server";
  return {};
}

class Assessor {
 public:
  explicit Assessor(Assessment& facts) : facts_{facts}, picture_{facts.picture} {}

  void run() {
    for (std::size_t n = 0; n < picture_.nodes.size(); ++n) judge_node(picture_.nodes[n], facts_.nodes[n]);
    for (std::size_t i = 0; i < picture_.resources.size(); ++i) {
      const Resource& resource = picture_.resources[i];
      // The failures of a role are those of its instances, which come before it.
      for (std::size_t n = 0; n < picture_.nodes.size(); ++n)
        resource.is_role ? share_block(i, n) : node_failures(i, n);
      switches(i);
      if (resource.clone) clone_switches(i);
      multiple_active(i);
    }
    await_dlm();
  }

 private:
  /// Empty: the node can be fenced from here. Else the reason why not.
  [[nodiscard]] std::string fencing_obstacle(std::size_t n) const {
    const NodeInfo& node = picture_.nodes[n];
    if (!picture_.options.stonith_enabled) return "fencing is disabled";
    const Node* configured = picture_.input.config.node(node.id);
    if (configured == nullptr || !node_covered(picture_.input.config, *configured, picture_.input.state)) {
      return formatted("no fence device covers {}", node.name);
    }
    const bool helper = std::any_of(picture_.nodes.begin(), picture_.nodes.end(),
                                    [&](const NodeInfo& other) { return other.id != node.id && other.joined; });
    if (!helper) return formatted("no other node is online to fence {}", node.name);
    const bool may = picture_.input.quorate || picture_.options.no_quorum_policy == NoQuorumPolicy::ignore;
    return may ? "" : "without quorum no node is fenced";
  }

  void fence(std::size_t n, CauseKind cause, const Resource& resource, const FailureRecord* failure) {
    const NodeInfo& node = picture_.nodes[n];
    const std::string what = failure != nullptr ? describe(*failure) : "its stop failed";
    fence(n, {node.id, node.state->incarnation.boot, cause, resource.id(),
              attributed(formatted("{} on {}: {}", resource.id(), node.name, what), picture_.input.state)});
  }

  void fence(std::size_t n, const FenceDemand& demand) {
    facts_.fences.push_back(demand);
    NodeStatus& status = facts_.nodes[n];
    status.to_be_fenced = true;
    if (!status.obstacle || status.obstacle->reason != Reason::to_be_fenced) {
      status.obstacle =
          Why{Reason::to_be_fenced, formatted("{} must be fenced: {}", picture_.nodes[n].name, demand.why)};
      status.obstacle_fix.clear();
    }
  }

  void await_dlm() {
    // A fencing for a failed operation goes first: it answers DLM's request, or ends the node that asks.
    if (const auto demand = facts_.fences.empty() ? dlm_demand(picture_.input) : std::nullopt)
      fence(*picture_.node_index(demand->target), *demand);
    const auto frozen = frozen_locks(picture_.input.config, picture_.input.state);
    if (!frozen) return;
    const NodeId awaited = facts_.fences.empty() ? frozen->awaited : facts_.fences.front().target;
    const std::string text =
        formatted("DLM grants no lock until {0} is fenced; if no fencing is pending: duet stonith fence {0}",
                  picture_.input.config.node_name(awaited));
    for (std::size_t i = 0; i < picture_.resources.size(); ++i) {
      if (frozen->users.contains(picture_.resources[i].id())) block(i, Reason::frozen_locks, text);
    }
  }

  void block(std::size_t i, Reason rule, std::string text) {
    ResourceStatus& resource = facts_.resources[i];
    if (!resource.blocked) resource.blocked = Why{rule, std::move(text)};
  }

  void nowhere(std::size_t i, Reason rule, std::string text, std::string fix) {
    ResourceStatus& resource = facts_.resources[i];
    if (resource.nowhere) return;
    resource.nowhere = Why{rule, std::move(text)};
    resource.nowhere_fix = std::move(fix);
  }

  void failed_stop(std::size_t i, std::size_t n) {
    const Resource& resource = picture_.resources[i];
    const NodeInfo& node = picture_.nodes[n];
    if (facts_.at(i, n).is_unmanaged()) {
      block(i, Reason::stop_failed, formatted("its stop failed on {} and it is not managed", node.name));
      return;
    }
    // Cleaned up, or the node joins anew: a probe tells first if it still runs. One that is being fenced has none.
    if (!resource.on[n]->probed) {
      block(i, Reason::stop_failed, formatted("its stop failed on {}, and it is being probed again", node.name));
      return;
    }
    const FailureRecord* record = nullptr;
    for (const FailureRecord& failure : resource.on[n]->failures) {
      if (failure.action == Action::stop) record = &failure;
    }
    const OnFail rule = on_fail(picture_.input.config, *resource.primitive, "stop", Duration{0});
    std::string obstacle = fencing_obstacle(n);
    if (rule != OnFail::fence && picture_.options.stonith_enabled) obstacle = "on-fail is block";
    if (obstacle.empty()) obstacle = why_fencing_is_useless(resource, node, *resource.on[n]);
    if (obstacle.empty()) {
      fence(n, CauseKind::stop_failed, resource, record);
    } else {
      block(i, Reason::stop_failed,
            formatted("its stop failed on {}, where it may still run, and {}: fix the cause, then 'duet resource "
                      "cleanup {}'",
                      node.name, obstacle, resource.id()));
    }
  }

  void block_after_fencing(std::size_t i, std::size_t n, const FailureRecord& failure) {
    const std::string& node = picture_.nodes[n].name;
    block(i, Reason::caused_fencing,
          formatted("{}, and {} has already been fenced once because of it: fix the cause, then 'duet resource "
                    "cleanup {}'",
                    describe(failure, node), node, picture_.resources[i].id()));
  }

  void node_failures(std::size_t i, std::size_t n) {
    const Resource& resource = picture_.resources[i];
    const NodeInfo& node = picture_.nodes[n];
    const ResourceOnNode& place = *resource.on[n];
    if (!node.live) return;
    if (place.stop_failed) failed_stop(i, n);
    if (place.failures.empty() || facts_.at(i, n).is_unmanaged()) return;
    const std::string cleanup = formatted("duet resource cleanup {}", resource.id());
    const auto stop = std::ranges::find(place.failures, Action::stop, &FailureRecord::action);
    if (stop != place.failures.end() && !place.stop_failed && place.activity == Activity::failed &&
        stop->last.status == OpStatus::not_installed) {
      return block(
          i, Reason::not_executed,
          formatted("{}; it may still run there: repair the agent, then '{}'", describe(*stop, node.name), cleanup));
    }
    const bool ran_here_last = !resource.home && resource.state->last_node == node.id;
    if (place.caused_fencing && !ran_here_last && place.activity == Activity::failed &&
        place.failures.back().action == Action::probe) {
      // Its stop would fail as before, and would take the copy that serves on the other node down with it.
      return block_after_fencing(i, n, place.failures.back());
    }
    for (const FailureRecord& failure : place.failures) {
      if (failure.action == Action::stop) continue;
      const FailureEffect effect =
          classify(picture_.input.config, *resource.primitive, failure.action, failure.interval, failure.last);
      if (!effect.failure) continue;
      const std::string what = describe(failure, node.name);
      OnFail rule = effect.on_fail;
      std::string unable;
      if (rule == OnFail::fence && place.caused_fencing) return block_after_fencing(i, n, failure);
      if (rule == OnFail::fence) {
        unable = fencing_obstacle(n);
        if (!unable.empty()) rule = OnFail::stop;
      }
      switch (rule) {
        case OnFail::fence:
          fence(n, CauseKind::resource_rule, resource, &failure);
          break;
        case OnFail::standby:
          if (NodeStatus& status = facts_.nodes[n]; !status.obstacle) {
            status.obstacle = Why{Reason::standby_on_fail, formatted("{} is in standby (on-fail) because of {}: {}",
                                                                     node.name, resource.id(), what)};
            status.obstacle_fix = cleanup;
          }
          break;
        case OnFail::stop:
          nowhere(i, Reason::on_fail_stop,
                  unable.empty() ? formatted("{} (on-fail=stop)", what)
                                 : formatted("{} (on-fail=fence, but {})", what, unable),
                  cleanup);
          break;
        case OnFail::block:
          block(i, Reason::on_fail_block, formatted("{} (on-fail=block); to unblock: {}", what, cleanup));
          break;
        case OnFail::ignore:
        case OnFail::restart:
        case OnFail::ban:
        case OnFail::demote:
          break;
      }
    }
  }

  void share_block(std::size_t role, std::size_t n) {
    for (const std::size_t instance : picture_.resources[role].instances) {
      const auto& blocked = facts_.resources[instance].blocked;
      if (!blocked || !picture_.resources[instance].may_be_on(n) || !facts_.at(role, n).is_active()) continue;
      block(role, blocked->reason, blocked->text);
    }
  }

  void clone_switches(std::size_t i) {
    const Resource& resource = picture_.resources[i];
    const ObjectId& clone = picture_.input.config.clone_around(resource.id())->id;
    const auto unset = [&](std::string_view name) { return formatted("duet resource meta {} {}=", clone, name); };
    if (resource.clone->max == 0) nowhere(i, Reason::clone_max, "clone-max is 0", unset("clone-max"));
    if (!resource.is_role) return;
    if (resource.clone->promoted_max == 0) nowhere(i, Reason::clone_max, "promoted-max is 0", unset("promoted-max"));
    if (resource.options.unpromoted) nowhere(i, Reason::disabled, "target-role is Unpromoted", unset(target_role_name));
  }

  [[nodiscard]] std::string fatal_text(const Resource& resource) const {
    constexpr std::int32_t not_configured = 6;
    for (std::size_t n = 0; n < picture_.nodes.size(); ++n) {
      for (const FailureRecord& failure : resource.on[n]->failures) {
        if (failure.last.exit_code != not_configured) continue;
        return describe(failure, picture_.nodes[n].name);
      }
    }
    return resource.options.multiple_active == MultipleActive::stop_only
               ? "it was active on two nodes, and multiple-active is stop_only"
               : "an operation failed with 6 (not configured)";
  }

  void switches(std::size_t i) {
    const Resource& resource = picture_.resources[i];
    const std::string& id = resource.id();
    if (picture_.options.stop_all_resources) {
      nowhere(i, Reason::stop_all, "stop-all-resources is set", "duet property set stop-all-resources=false");
    }
    if (resource.options.stopped) {
      const bool by_group = resource.group != nullptr && is_disabled(*resource.group);
      const Clone* clone = picture_.input.config.clone_around(id);
      const std::string& who = clone != nullptr && is_disabled(*clone) ? clone->id : by_group ? resource.group->id : id;
      nowhere(i, Reason::disabled, formatted("{} is disabled", who), formatted("duet resource enable {}", who));
    }
    if (const auto why = reason_to_give_up(*resource.state)) nowhere(i, why->reason, why->text, {});
    if (resource.state->fatal) {
      nowhere(i, Reason::fatal, fatal_text(resource), formatted("duet resource cleanup {}", id));
    }
    if (!picture_.input.quorate && picture_.options.no_quorum_policy == NoQuorumPolicy::stop) {
      nowhere(i, Reason::no_quorum, "no quorum, and no-quorum-policy is stop", {});
    }
  }

  void multiple_active(std::size_t i) {
    const Resource& resource = picture_.resources[i];
    // Disabled: an administrator wants all copies down, which ends the trouble.
    if (resource.options.multiple_active != MultipleActive::block || resource.options.stopped) return;
    std::size_t copies = 0;
    for (std::size_t n = 0; n < picture_.nodes.size(); ++n) copies += facts_.at(i, n).is_active() ? 1U : 0U;
    if (copies > 1) block(i, Reason::multiple_active, "it is active on two nodes, and multiple-active is block");
    if (copies == 1 && !facts_.resources[i].nowhere) second_copy_in_doubt(i);
  }

  /// The restart of a duetd must not end the block (L6), and what ran on its node is not known until the probes of its
  /// join. A machine that is lost is not waited for, nor does a mere doubt keep a copy up on a node that leaves.
  void second_copy_in_doubt(std::size_t i) {
    const Resource& resource = picture_.resources[i];
    std::optional<std::size_t> away;
    for (std::size_t n = 0; n < picture_.nodes.size(); ++n) {
      const NodeInfo& node = picture_.nodes[n];
      if (node.state->leaving && facts_.at(i, n).is_active()) return;
      const bool expected = !node.joined && !node.state->unclean && !node.state->evidence;
      if (expected && resource.on[n]->may_run && resource.on[n]->activity == Activity::unknown) away = n;
    }
    if (!away) return;
    block(
        i, Reason::second_copy,
        formatted("multiple-active is block, and it may be active on {}, too, until that node has joined or is fenced",
                  picture_.nodes[*away].name));
  }

  Assessment& facts_;
  const Picture& picture_;
};

Sentence quoted_reason(const OpOutcome& outcome) {
  return worded(": \"{}\"", shown_reason(outcome));
}

}  // namespace

std::string describe(const FailureRecord& failure, std::string_view node) {
  std::string name{to_string(failure.action)};
  if (failure.action == Action::monitor) name = formatted("{}-interval monitor", format_duration(failure.interval));
  const bool is_refusal = failure.last.exit_code == 2 || failure.last.exit_code == 4;
  std::string text;
  switch (failure.last.status) {
    case OpStatus::done:
      text = formatted("{} failed with {}", name, failure.last.exit_code);
      if (const auto word = exit_code_text(failure.last.exit_code)) text += formatted(" ({})", *word);
      break;
    case OpStatus::timed_out:
      text = formatted("{} timed out", name);
      break;
    case OpStatus::not_installed:
      text = formatted("{} failed: {}", name, is_refusal ? "the agent cannot be executed" : "not installed");
      break;
    case OpStatus::not_supported:
      text = formatted("{} failed: not supported", name);
      break;
    case OpStatus::error:
    case OpStatus::cancelled:
    case OpStatus::voided:
      text = formatted("{} was aborted", name);
      break;
  }
  if (!node.empty()) text += formatted(" on {}", node);
  if (!failure.last.reason.empty()) text += quoted_reason(failure.last);
  return text;
}

Sentence attributed(const std::string& text, const ClusterState& state) {
  std::vector<Sentence> parts;
  for (const auto& [id, node] : state.nodes) {
    for (const Impairment& one : node.fitness.impairments) parts.push_back(reason_of(one));
  }
  if (!text.contains(": \"")) return vouched_around(text, std::move(parts));
  bool is_known = false;
  const auto add = [&](const OpOutcome& outcome) {
    parts.push_back(quoted_reason(outcome));
    is_known = is_known || text.contains(parts.back());
  };
  for (const auto& [id, resource] : state.resources) {
    for (const auto& [node, on] : resource.on) {
      for (const FailureRecord& failure : on.failures) add(failure.last);
      if (on.unavailable) add(*on.unavailable);
    }
  }
  return is_known ? vouched_around(text, std::move(parts)) : Sentence{text};
}

bool calls_for_fencing(const Assessment& facts, std::size_t i, std::size_t node) {
  const Picture& picture = facts.picture;
  const Resource& resource = picture.resources[i];
  const ResourceOnNode& place = *resource.on[node];
  const ClusterConfig& config = picture.input.config;
  if (resource.is_role || facts.at(i, node).is_unmanaged()) return false;
  if (place.stop_failed && on_fail(config, *resource.primitive, "stop", Duration{0}) == OnFail::fence &&
      why_fencing_is_useless(resource, picture.nodes[node], place).empty()) {
    return true;
  }
  return std::ranges::any_of(place.failures, [&](const FailureRecord& failure) {
    const FailureEffect effect = classify(config, *resource.primitive, failure.action, failure.interval, failure.last);
    return failure.action != Action::stop && effect.failure && effect.on_fail == OnFail::fence;
  });
}

void find_trouble(Assessment& facts) {
  Assessor{facts}.run();
}

}  // namespace duet::policy
