// SPDX-License-Identifier: Apache-2.0
// See check_trial.hpp.
#include "cli/change/checks/check_trial.hpp"

#include <algorithm>

#include "cli/forecast/outlook.hpp"
#include "cli/words/lookup.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/health/serving.hpp"
#include "core/message/request_traits.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/scripts.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/options/service_check.hpp"

namespace duet::cli {

namespace {

struct ChangedCheck {
  const Primitive* resource;
  bool promoted;
  Attributes settings;
  Attributes present;
};

/// The check may be meant for an address or a port that the same change brings.
bool awaits_the_change(const ClusterConfig& before, const ClusterConfig& after, const ObjectId& id) {
  return std::ranges::any_of(related_primitives(after, {id}), [&](const ObjectId& related) {
    const Primitive* was = before.primitive(related);
    return was == nullptr || was->parameters != after.primitive(related)->parameters;
  });
}

std::vector<ChangedCheck> changed_checks(const ClusterView& view, const ClusterConfig& after, NodeId node) {
  std::vector<ChangedCheck> checks;
  for (const Primitive& primitive : after.primitives) {
    const Primitive* was = view.effective.primitive(primitive.id);
    const ResourceOnNode* on = view.state.find(primitive.id, node);
    if (was == nullptr || on == nullptr || on->activity != Activity::running) continue;
    const bool promoted = on->promotion != Promotion::none;
    ChangedCheck check{&primitive, promoted, check_settings_in_role(after, primitive, promoted),
                       check_settings_in_role(view.effective, *was, promoted)};
    if (check.settings.empty() || check.settings == check.present || is_meant_to_stop(after, primitive.id)) continue;
    if (!awaits_the_change(view.effective, after, primitive.id)) checks.push_back(std::move(check));
  }
  return checks;
}

/// One fact for each check.
std::vector<CheckFact> try_on_node(Shell& shell, const std::string& node, const std::vector<TryCheck>& checks) {
  const auto untried = [&](const std::string& why) { return std::vector(checks.size(), CheckFact{false, why}); };
  const auto result = shell.setup(DescribeNodes{{node}, ExamineMachine{{}, {}, {}, checks}},
                                  {.progress = [](const SetupProgress&) {}, .limit = examination_limit});
  if (!result) return untried(result.error().what);
  if (result->nodes.empty()) return untried(result->error ? result->error->what : "duet-admind did not answer");
  const NodeOutcome& answer = result->nodes.front();
  if (answer.error) return untried(answer.error->what);
  const bool is_answered =
      answer.facts && answer.facts->examined && answer.facts->examined->checks.size() == checks.size();
  return is_answered ? answer.facts->examined->checks : untried("duet-admind did not answer for each check");
}

/// The node has no verdict of its own in maintenance, or just after a change of the check.
bool fails_already(Shell& shell, const ClusterView& view, NodeId node, const ChangedCheck& check, bool can_try) {
  if (check.present.empty()) return false;
  if (!can_try) return view.state.node(node).fitness.is_mute(check.resource->id);
  const CheckFact fact = try_on_node(shell, view.effective.node_name(node), {{check.present}}).front();
  return fact.tried && !fact.complaint.empty();
}

bool acts_on_failure(ClusterView view, const ClusterConfig& after, const ChangedCheck& check) {
  view.effective = after;
  const auto is_heeded = [](const Operation& one) {
    return one.is_recurring_monitor() && one.on_fail != OnFail::ignore && one.on_fail != OnFail::block;
  };
  return command_to_manage(view, check.resource->id).empty() && is_monitored_as(*check.resource, check.promoted) &&
         std::ranges::any_of(check.resource->operations, is_heeded);
}

Objection objection_to_check(Shell& shell, const ClusterView& view, const ClusterConfig& after, NodeId node,
                             const ChangedCheck& check, const CheckFact& fact) {
  const ObjectId& id = check.resource->id;
  const std::string name = view.effective.node_name(node);
  const std::string reason = escape_line(fact.complaint, 300);
  const bool is_down = fails_already(shell, view, node, check, fact.tried);
  if (!fact.tried) {
    return {Check::service,
            is_down ? Weight::warning : Weight::doubt,  // the new check may be the repair
            {.what = formatted("the new check of {} could not be tried on {}: {}", id, name, reason)}};
  }
  const bool harms = !is_down && acts_on_failure(view, after, check);
  const std::string effect = harms     ? formatted(", so {} would be restarted again and again", id)
                             : is_down ? ", as its present check does"
                                       : "";
  return {Check::service,
          harms ? Weight::outage : Weight::doubt,
          {.what = formatted("the new check of {} fails on {}{}: {}", id, name, effect, reason),
           .fix = "correct the check",
           .subject = id}};
}

/// A tracker of a resource that runs, and whose verdict may now bar a node.
bool is_new_to_service(const ClusterView& view, const ClusterConfig& after, const std::vector<Tracker>& before,
                       const Tracker& tracker) {
  const auto is_same = [&](const Tracker& old) {
    return old.attribute() == tracker.attribute() && old.test == tracker.test && old.reverse == tracker.reverse &&
           (old.weight == 0 || tracker.weight != 0);
  };
  const std::vector<ObjectId> members = primitives_of(after, outermost(after, tracker.owner));
  return !tracker.is_implied() && std::ranges::none_of(before, is_same) && !active_nodes(view, members).empty() &&
         !is_meant_to_stop(after, members.front()) && !awaits_the_change(view.effective, after, members.front());
}

void try_tracker(Shell& shell, ClusterView view, const ClusterConfig& after, const Tracker& tracker, Objections& out) {
  const std::string subject = formatted("the tracker {} of {}", tracker.name, tracker.owner);
  std::vector<std::string> adverse;
  std::string reason = "it is reversed";
  for (const NodeId node : view.state.joined()) {
    const std::string name = view.effective.node_name(node);
    const CheckFact fact = try_on_node(shell, name, {{tracker.test}}).front();
    const std::string complaint = escape_line(fact.complaint, 300);
    if (!fact.tried) {
      out.push_back({Check::service,
                     Weight::doubt,
                     {.what = formatted("{} could not be tried on {}: {}", subject, name, complaint)}});
    } else if (complaint.empty() == tracker.reverse) {
      adverse.push_back(name);
      if (!complaint.empty()) reason = complaint;
    }
  }
  if (adverse.empty()) return;
  view.effective = after;
  const bool stops = tracker.weight == 0 && adverse.size() == view.state.joined().size() &&
                     command_to_manage(view, primitives_of(after, tracker.owner).front()).empty();
  out.push_back({Check::service,
                 stops ? Weight::outage : Weight::doubt,
                 {.what = formatted("{} {} on {}{}: {}", subject, tracker.reverse ? "passes" : "fails",
                                    join(adverse, " and "), stops ? ", so the resource would stop" : "", reason),
                  .fix = "correct the tracker",
                  .subject = tracker.owner}});
}

}  // namespace

Objections try_changed_checks(Shell& shell, const Invocation& call, const ClusterView& view,
                              const ClusterConfig& after) {
  Objections objections;
  if (shell.is_file() || is_skipped(call, Check::service)) return objections;
  for (const NodeId node : view.state.joined()) {
    const std::vector<ChangedCheck> checks = changed_checks(view, after, node);
    if (checks.empty()) continue;
    std::vector<TryCheck> wanted;
    wanted.reserve(checks.size());
    for (const ChangedCheck& check : checks) wanted.push_back({check.settings});
    const std::vector<CheckFact> facts = try_on_node(shell, view.effective.node_name(node), wanted);
    for (std::size_t index = 0; index < checks.size(); ++index) {
      if (facts[index].tried && facts[index].complaint.empty()) continue;
      objections.push_back(objection_to_check(shell, view, after, node, checks[index], facts[index]));
    }
  }
  const std::vector<Tracker> before = trackers_of(view.effective);
  for (const Tracker& tracker : trackers_of(after)) {
    if (is_new_to_service(view, after, before, tracker)) try_tracker(shell, view, after, tracker, objections);
  }
  return objections;
}

}  // namespace duet::cli
