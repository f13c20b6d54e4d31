// SPDX-License-Identifier: Apache-2.0
// See object_checks.hpp.
#include "cli/change/checks/object_checks.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "cli/change/checks/alert_check.hpp"
#include "cli/change/checks/device_trial.hpp"
#include "cli/change/checks/machine_check.hpp"
#include "cli/change/checks/sbd_check.hpp"
#include "cli/change/checks/unheld_starts.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/options/options.hpp"

namespace duet::cli {

namespace {

constexpr Duration check_progress_interval = 2s;
/// A question costs more than a unit in it. A larger one would only delay the first error and the progress.
constexpr std::size_t resources_per_question = 25;

/// Adds the object's id, because one change can contain many objects.
Failure naming_object(const ObjectId& id, Failure text) {
  if (!text.what.starts_with(id + " ") && !text.what.starts_with(id + ":")) text.what = id + ": " + text.what;
  text.subject = id;
  return text;
}

Objections naming_object(const ObjectId& id, Objections found) {
  for (Objection& objection : found) objection.text = naming_object(id, std::move(objection.text));
  return found;
}

bool is_stored(const ClusterConfig& config, const FenceDevice& wanted) {
  const FenceDevice* before = config.device(wanted.id);
  return before != nullptr && before->agent == wanted.agent && before->parameters == wanted.parameters;
}

/// What the resources of one change share.
struct Review {
  std::set<AgentRef> agents;         ///< the nodes are asked about each agent once
  std::vector<Primitive> addresses;  ///< and about all new addresses together, at the end
  std::vector<std::pair<const Primitive*, Novelty>> unasked;
};

Outcome<void> review_unasked(Shell& shell, const Invocation& call, const ClusterView& view, const ClusterConfig& asked,
                             Review& review) {
  const auto batch = std::exchange(review.unasked, {});
  ExamineMachine question;
  for (const auto& [wanted, novelty] : batch) add_question(call, *wanted, novelty, question);
  const NodeAnswers answers = examine_resources(shell, view, std::move(question));
  for (const auto& [wanted, novelty] : batch) {
    if (auto good = review_on_machines(shell, call, view, asked, *wanted, novelty, &answers); !good)
      return failure(naming_object(wanted->id, good.error()));
  }
  return {};
}

Outcome<void> review_resource(Shell& shell, const Invocation& call, const ClusterView& view, const ClusterConfig& asked,
                              const Primitive& wanted, Review& review) {
  const Primitive* before = view.effective.primitive(wanted.id);
  if (before != nullptr && before->agent != wanted.agent) before = nullptr;
  if (before != nullptr && before->parameters == wanted.parameters) return {};
  // A missing agent is only a flaw, because a backup must be restorable before its software is installed.
  Objections found;
  if (before == nullptr) found = as_flaw(Check::agent, resolve_resource_agent(shell, wanted.agent.text(), view));
  if (found.empty()) found = check_with_agent(shell, call, wanted.agent, wanted.id, wanted.parameters, Origin::file);
  DUET_TRY(judge(shell, call, naming_object(wanted.id, found)));
  Novelty novelty = novelty_of(wanted, before, resource_options(asked, wanted).stopped);
  novelty.agent = novelty.agent && review.agents.insert(wanted.agent).second;
  if (std::exchange(novelty.address, false)) review.addresses.push_back(wanted);
  review.unasked.emplace_back(&wanted, novelty);
  return {};
}

}  // namespace

Outcome<ResolvedAgent> resolve_resource_agent(Shell& shell, std::string_view typed, const ClusterView& view) {
  auto resolved = resolve_agent(shell.agents(), typed, view.node_name);
  if (!resolved) return resolved;
  if (const auto at = unit_file_name(resolved->agent.type).find("@.");
      resolved->agent.standard == "systemd" && at != std::string::npos) {
    return usage_failure(
        formatted("{} is a template unit", cited(resolved->agent.type)),
        formatted("name an instance, such as systemd:{}", std::string{resolved->agent.type}.insert(at + 1, "main")));
  }
  return resolved;
}

bool needs_trial(const ClusterConfig& config, const FenceDevice& wanted) {
  return device_enabled(wanted) && (!is_stored(config, wanted) || !device_enabled(*config.device(wanted.id)));
}

Outcome<void> review_device(Shell& shell, const Invocation& call, const ClusterView& view, FenceDevice wanted,
                            Origin origin) {
  Objections found = as_flaw(Check::agent, resolve_fence_agent(shell.agents(), wanted.agent, view.node_name));
  if (found.empty())
    found = check_with_agent(shell, call, {"stonith", "", wanted.agent}, wanted.id, wanted.parameters, origin);
  drop_empty(wanted.parameters);
  const auto strangers = DUET_TRY(check_host_map(view.effective, wanted.parameters));
  found.add(strangers);
  DUET_TRY(judge(shell, call, origin == Origin::file ? naming_object(wanted.id, found) : found));
  DUET_TRY(judge(shell, call, check_device_use(shell, view.effective, wanted)));
  if (!needs_trial(view.effective, wanted)) return {};
  return judge(shell, call, check_by_trial(shell, call, view.effective, wanted));
}

Outcome<void> check_changed_objects(Shell& shell, const Invocation& call, const ClusterView& view,
                                    const ClusterConfig& asked) {
  Review review;
  Instant told = shell.machine().now();
  for (const Primitive& wanted : asked.primitives) {
    if (const Instant now = shell.machine().now(); now - told >= check_progress_interval) {
      shell.note(
          formatted("Checked {} of {} resources...\n", &wanted - asked.primitives.data(), asked.primitives.size()));
      told = now;
    }
    if (auto good = review_resource(shell, call, view, asked, wanted, review); !good)
      return failure(naming_object(wanted.id, good.error()));
    if (review.unasked.size() == resources_per_question) DUET_TRY(review_unasked(shell, call, view, asked, review));
  }
  DUET_TRY(review_unasked(shell, call, view, asked, review));
  if (auto good = review_addresses(shell, call, view, std::move(review.addresses)); !good)
    return failure(naming_object(good.error().subject, good.error()));
  DUET_TRY(judge(shell, call, check_sbd_change(shell, call, view, asked)));
  DUET_TRY(judge(shell, call, check_unheld_starts(shell, call, view, asked)));
  for (const FenceDevice& wanted : asked.devices) {
    if (is_stored(view.effective, wanted) && !needs_trial(view.effective, wanted)) continue;
    if (auto good = review_device(shell, call, view, wanted, Origin::file); !good)
      return failure(naming_object(wanted.id, good.error()));
  }
  Objections found;
  for (const Alert& wanted : asked.alerts) found.add(check_alert(shell, call, view, wanted));
  return judge(shell, call, found);
}

}  // namespace duet::cli
