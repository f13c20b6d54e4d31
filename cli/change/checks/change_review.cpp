// SPDX-License-Identifier: Apache-2.0
// See change_review.hpp. These checks are not in core/admin, which both nodes run on every commit: a node of an older
// version must come to the same result there.
#include "cli/change/checks/change_review.hpp"

#include <algorithm>
#include <functional>
#include <set>

#include "cli/change/checks/alert_check.hpp"
#include "cli/change/checks/dlm_check.hpp"
#include "cli/change/checks/duplicates.hpp"
#include "cli/change/checks/foundations.hpp"
#include "cli/change/checks/unworkable.hpp"
#include "cli/words/arguments.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/validation/option_review.hpp"

namespace duet::cli {

namespace {

std::vector<Finding> added_findings(const std::vector<Finding>& before, std::vector<Finding> after) {
  std::set<std::string_view> known;
  for (const Finding& finding : before) known.insert(finding.text);
  std::erase_if(after, [&](const Finding& finding) { return known.contains(finding.text); });
  return after;
}

bool is_monitored(const Primitive& primitive) {
  return std::ranges::any_of(primitive.operations, [](const Operation& operation) {
    return operation.is_recurring_monitor() && !watches_stopped(operation);
  });
}

Objections check_monitors(const ClusterConfig& before, const ClusterConfig& after) {
  Objections found;
  for (const Primitive& primitive : after.primitives) {
    const Primitive* old = before.primitive(primitive.id);
    if (is_monitored(primitive) || (old != nullptr && !is_monitored(*old))) continue;
    found.warn(Check::advice, formatted("{} has no recurring monitor: a failure would not be noticed", primitive.id),
               formatted("duet resource op add {} monitor interval=TIME", primitive.id));
  }
  return found;
}

Objections check_need_of_device(const ClusterConfig& before, const ClusterConfig& after) {
  Objections found;
  if (!has_stateless_without_device(after) && !is_stateless_pair(before)) return found;
  if (!after.devices.empty() || !cluster_options(after).stonith_enabled) return found;
  const std::set<ObjectId> were = stateless_primitives(before);
  const std::set<ObjectId> are = stateless_primitives(after);
  std::set<ObjectId> named;
  for (const Primitive& one : after.primitives) {
    const bool needed_one = before.primitive(one.id) != nullptr && !were.contains(one.id);
    if (are.contains(one.id) || needed_one || !named.insert(outermost(after, one.id)).second) continue;
    found.warn(Check::advice,
               formatted("{} is not part of a stateless service, so it does not start until there is a fence device",
                         outermost(after, one.id)),
               "duet help fencing");
  }
  return found;
}

Objections check_stateless_units(const ClusterConfig& before, const ClusterConfig& after) {
  Objections found;
  const std::vector<ObjectId> accepted = unknown_stateless_units(before);
  for (const ObjectId& id : unknown_stateless_units(after)) {
    if (std::ranges::contains(accepted, id) && before.primitive(id)->agent == after.primitive(id)->agent) continue;
    found.flaw(Check::stateless,
               {.what = formatted("{} would be part of a service that starts without fencing", id),
                .why = "Duet does not know whether its unit keeps data, and both nodes may then run it at once",
                .fix = "if two copies do no harm: add --force",
                .subject = id});
  }
  return found;
}

}  // namespace

Outcome<void> review_change(Shell& shell, const Invocation& call, const ClusterConfig& before,
                            const ClusterConfig& after) {
  DUET_TRY(check_webhook_tokens(before, after));
  std::vector<Finding> warnings = added_findings(validate(before), validate(after));
  std::erase_if(warnings, std::mem_fn(&Finding::is_error));  // duetd refuses those
  Objections flaws;
  for (const Finding& finding : added_findings(review_options(before), review_options(after))) {
    const auto repeats = [&](const Finding& told) { return told.repeats(finding); };
    if (finding.is_error()) {
      std::erase_if(warnings, repeats);
      flaws.flaw(Check::values, {.code = Exit::usage,
                                 .what = escape_line(finding.text, 300),
                                 .why = "the default would apply instead",
                                 .fix = finding.fix + "; to store it anyway: --skip-check=values",
                                 .subject = finding.subject});
    } else if (std::ranges::none_of(warnings, repeats)) {
      warnings.push_back(finding);
    }
  }
  if (!is_skipped(call, Check::unique)) flaws.add(check_duplicates(shell.agents(), before, after));
  flaws.add(check_workable(shell, before, after));
  flaws.add(check_foundations(shell, before, after));
  flaws.add(check_dlm_change(shell, before, after));
  flaws.add(check_stateless_units(before, after));
  DUET_TRY(judge(shell, call, flaws));
  // These describe the new configuration, and would mislead beside a refusal.
  Objections advice;
  for (const Finding& one : warnings) advice.warn(Check::advice, escape_line(one.text, 300), escape_line(one.fix, 300));
  advice.add(check_monitors(before, after));
  advice.add(check_need_of_device(before, after));
  if (cluster_options(before).stonith_enabled && !cluster_options(after).stonith_enabled)
    warn_of_disabled_fencing(shell, after);
  return judge(shell, call, advice);
}

void warn_of_disabled_fencing(Shell& shell, const ClusterConfig& config) {
  const std::string unit = !config.groups.empty()       ? config.groups.front().id
                           : !config.primitives.empty() ? config.primitives.front().id
                                                        : "the same resource";
  shell.warn(formatted("fencing is disabled: if the nodes lose contact, both may run {}", unit), {}, "W01");
}

}  // namespace duet::cli
