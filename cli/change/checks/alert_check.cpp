// SPDX-License-Identifier: Apache-2.0
// The checks of an alert before it is committed, and `alert test` afterwards.
#include "cli/change/checks/alert_check.hpp"

#include <fmt/core.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "cli/change/checks/change_review.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/limits.hpp"
#include "core/model/alerts.hpp"
#include "platform/process/agent_file.hpp"

namespace duet::cli {

namespace {

constexpr Duration alert_question_limit = 6s;

tl::unexpected<Failure> alert_cannot_run(const Alert& alert, const std::string& node, const std::string& why) {
  return failure(
      {.what = fmt::format("the agent of alert {} cannot be run on {}", alert.id, node),
       .why = escape_line(why, 400),
       .fix = "install it on both nodes, executable for the user duet-alert; to skip this check: --skip-check=agent",
       .subject = alert.id});
}

/// Maps each node to its runner's reason for refusing the agent (empty if none). Omits nodes that did not answer.
Attributes refusals_of_nodes(Shell& shell, const ClusterView& view, const std::string& path) {
  DescribeNodes wanted;
  for (const auto& [id, node] : view.state.nodes) {
    if (node.in_corosync) wanted.names.push_back(view.effective.node_name(id));
  }
  const std::string agent = std::string{alert_agent_prefix} + path;
  if (wanted.names.empty() || agent.size() > limits::name_length) return {};
  wanted.examine.emplace().agents.push_back(agent);
  SetupWaiting waiting;
  waiting.progress = [](const SetupProgress&) {};
  waiting.limit = alert_question_limit;
  Attributes refusals;
  const auto result = shell.setup(std::move(wanted), waiting);
  if (!result) return refusals;
  for (const NodeOutcome& node : result->nodes) {
    if (!node.facts || !node.facts->examined) continue;
    for (const AgentFact& fact : node.facts->examined->agents) refusals[node.node] = fact.refusal;
  }
  return refusals;
}

Outcome<void> check_alert_agent(Shell& shell, const ClusterView& view, const Alert& alert) {
  // This local check works without duet-admind. It is inconclusive if the caller may not access the file.
  const auto file = open_unprivileged_agent(alert.path);
  if (!file && file.error().code != Errc::backend) return alert_cannot_run(alert, view.node_name, file.error().what);
  const Attributes refusals = refusals_of_nodes(shell, view, alert.path);
  for (const auto& [node, why] : refusals) {
    if (!why.empty()) return alert_cannot_run(alert, node, why);
  }
  for (const Node& node : view.effective.nodes) {
    if (refusals.contains(node.name)) continue;
    shell.warn(fmt::format("{} could not be asked whether it can run {}", node.name, escape_line(alert.path, 200)),
               fmt::format("on {}: duet alert test {}", node.name, alert.id));
  }
  return {};
}

Outcome<void> check_webhook(Shell& shell, const AlertDestination& to) {
  if (to.recipient.starts_with("http://")) {
    shell.warn(
        fmt::format("webhook {} does not use TLS: notifications and any token can be read on the network", to.id),
        "use an https:// URL");
  }
  const auto ca_file = to.options.find("ca-file");
  if (ca_file == to.options.end() || access(ca_file->second.c_str(), F_OK) == 0 || errno != ENOENT) return {};
  return failure({.what = fmt::format("the ca-file {} does not exist", cited(ca_file->second)),
                  .fix = "install it on both nodes, readable for everyone; to skip this check: --skip-check=agent",
                  .subject = to.id});
}

}  // namespace

Outcome<void> check_alert(Shell& shell, const Invocation& call, const ClusterView& view, const Alert& wanted) {
  if (shell.is_file() || skips_check(shell, call, "agent")) return {};
  const Alert* before = view.effective.alert(wanted.id);
  if (!wanted.path.empty()) {
    return before != nullptr && before->path == wanted.path ? Outcome<void>{} : check_alert_agent(shell, view, wanted);
  }
  const auto known = before == nullptr ? std::vector<AlertDestination>{} : destinations_of(*before);
  for (const AlertDestination& to : destinations_of(wanted)) {
    if (std::ranges::count(known, to) > 0) continue;
    if (auto good = check_webhook(shell, to); !good) return good;
  }
  return {};
}

tl::unexpected<Failure> no_such_alert(const ClusterConfig& config, std::string_view kind, const std::string& id) {
  std::vector<std::string> known;
  for (const Alert& alert : config.alerts) {
    if (kind != "recipient") known.push_back(alert.id);
    for (const AlertRecipient& recipient : alert.recipients) {
      if (kind != "alert") known.push_back(recipient.id);
    }
  }
  const std::string guess = did_you_mean(id, known);
  return failure({.code = Exit::not_found,
                  .what = fmt::format("no such {}: {}", kind, cited(id)),
                  .fix = guess.empty() ? "duet alert config" : guess,
                  .subject = id});
}

}  // namespace duet::cli
