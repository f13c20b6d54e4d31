// SPDX-License-Identifier: Apache-2.0
// See change_review.hpp. These checks are not in core/admin, which both nodes run on every commit: a node of an older
// version must come to the same result there.
#include "cli/change/checks/change_review.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <set>

#include "cli/change/checks/dlm_check.hpp"
#include "cli/change/checks/duplicates.hpp"
#include "cli/change/checks/foundations.hpp"
#include "cli/change/checks/unworkable.hpp"
#include "cli/words/arguments.hpp"
#include "core/base/escape.hpp"
#include "core/model/option_review.hpp"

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

void warn_of_unmonitored(Shell& shell, const ClusterConfig& before, const ClusterConfig& after) {
  for (const Primitive& primitive : after.primitives) {
    if (is_monitored(primitive)) continue;
    if (const Primitive* old = before.primitive(primitive.id); old != nullptr && !is_monitored(*old)) continue;
    shell.warn(fmt::format("{} has no recurring monitor: a failure would not be noticed", primitive.id),
               fmt::format("duet resource op add {} monitor interval=TIME", primitive.id));
  }
}

}  // namespace

bool skips_check(const Shell& shell, const Invocation& call, std::string_view check) {
  return shell.force || std::ranges::any_of(call.options, [&](const auto& option) {
           return option.first == "skip-check" && option.second == check;
         });
}

Outcome<void> review_change(Shell& shell, const Invocation& call, const ClusterConfig& before,
                            const ClusterConfig& after) {
  std::vector<Finding> found = added_findings(review_options(before), review_options(after));
  const auto unreadable = std::ranges::find_if(found, &Finding::is_error);
  if (unreadable != found.end() && !skips_check(shell, call, "values")) {
    return failure({.code = Exit::usage,
                    .what = escape_line(unreadable->text, 300),
                    .why = "the default would apply instead",
                    .fix = unreadable->fix + "; to store it anyway: --skip-check=values",
                    .subject = unreadable->subject});
  }
  if (!skips_check(shell, call, "unique")) {
    if (auto good = check_duplicates(shell.agents(), before, after); !good) return good;
  }
  if (auto good = check_workable(shell, call, before, after); !good) return good;
  if (auto good = check_foundations(shell, call, before, after); !good) return good;
  if (auto good = check_dlm_change(shell, before, after); !good) return good;
  for (const Finding& finding : added_findings(validate(before), validate(after))) {
    if (finding.is_error()) continue;
    std::erase_if(found, [&](const Finding& same) { return finding.repeats(same); });
    shell.warn(escape_line(finding.text, 300), escape_line(finding.fix, 300));
  }
  for (const Finding& finding : found) shell.warn(escape_line(finding.text, 300), escape_line(finding.fix, 300));
  warn_of_unmonitored(shell, before, after);
  if (cluster_options(before).stonith_enabled && !cluster_options(after).stonith_enabled) {
    warn_of_disabled_fencing(shell, after);
  }
  return {};
}

void warn_of_disabled_fencing(Shell& shell, const ClusterConfig& config) {
  std::string unit = "the same resource";
  if (!config.groups.empty()) {
    unit = config.groups.front().id;
  } else if (!config.primitives.empty()) {
    unit = config.primitives.front().id;
  }
  shell.warn(fmt::format("fencing is disabled: if the nodes lose contact, both may run {}", unit), {}, "W01");
}

}  // namespace duet::cli
