// SPDX-License-Identifier: Apache-2.0
// See alert_check.hpp.
#include "cli/change/checks/alert_check.hpp"

#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "cli/change/checks/machine_check.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/base/url_text.hpp"
#include "core/model/config/alerts.hpp"
#include "platform/process/agent_file.hpp"

namespace duet::cli {

namespace {

constexpr Duration alert_question_limit = 6s;

Failure alert_cannot_run(const Alert& alert, const std::string& node, const std::string& why) {
  return {.what = formatted("the agent of alert {} cannot be run on {}", alert.id, node),
          .why = escape_line(why, 400),
          .fix = "install it on both nodes, executable for the user duet-alert; to skip this check: --skip-check=agent",
          .subject = alert.id};
}

Objections check_alert_agent(Shell& shell, const ClusterView& view, const Alert& alert) {
  // This local check works without duet-admind. It is inconclusive if the caller may not access the file.
  if (const auto file = open_unprivileged_agent(alert.path); !file && file.error().code != Errc::backend)
    return {{Check::agent, Weight::flaw, alert_cannot_run(alert, view.node_name, file.error().what)}};
  ExamineMachine question;
  question.agents.push_back(std::string{alert_agent_prefix} + alert.path);
  const bool fits = question.agents.front().size() <= limits::name_length;
  const auto machines = (fits ? examine_nodes(shell, view, question, alert_question_limit) : NodeAnswers{}).machines;
  Objections found;
  for (const Node& node : view.effective.nodes) {
    const auto machine = std::ranges::find(machines, node.name, &doctor::Machine::name);
    if (machine == machines.end() || machine->facts->examined->agents.empty()) {
      found.warn(Check::agent,
                 formatted("{} could not be asked whether it can run {}", node.name, escape_line(alert.path, 200)),
                 formatted("on {}: duet alert test {}", node.name, alert.id));
    } else if (const std::string& why = machine->facts->examined->agents.front().refusal; !why.empty()) {
      found.flaw(Check::agent, alert_cannot_run(alert, node.name, why));
    }
  }
  return found;
}

}  // namespace

Outcome<void> check_webhook_tokens(const ClusterConfig& before, const ClusterConfig& after) {
  for (const Alert& alert : after.alerts) {
    const Alert* stored = before.alert(alert.id);
    const auto known = stored == nullptr ? std::vector<AlertDestination>{} : destinations_of(*stored);
    for (const AlertDestination& to : destinations_of(alert)) {
      if (!exposes_token(to) || std::ranges::contains(known, to)) continue;
      return failure({.what = formatted("webhook {} would send its token without TLS", to.id),
                      .why = "anyone on the network could read it",
                      .fix = "use an https:// URL, or a receiver on 127.0.0.1; or sign with secret=@FILE instead",
                      .subject = to.id});
    }
  }
  return {};
}

Objections check_alert(Shell& shell, const Invocation& call, const ClusterView& view, const Alert& wanted) {
  if (shell.is_file() || is_skipped(call, Check::agent)) return {};
  const Alert* before = view.effective.alert(wanted.id);
  if (!wanted.path.empty())
    return before != nullptr && before->path == wanted.path ? Objections{} : check_alert_agent(shell, view, wanted);
  const auto known = before == nullptr ? std::vector<AlertDestination>{} : destinations_of(*before);
  Objections found;
  for (const AlertDestination& to : destinations_of(wanted)) {
    if (std::ranges::contains(known, to)) continue;
    if (to.recipient.starts_with("http://") && !is_loopback_url(to.recipient) && !exposes_token(to)) {
      found.warn(
          Check::agent,
          formatted("webhook {} does not use TLS: its URL and the notifications can be read on the network", to.id),
          "use an https:// URL");
    }
    const auto ca_file = to.options.find("ca-file");
    if (ca_file == to.options.end() || access(ca_file->second.c_str(), F_OK) == 0 || errno != ENOENT) continue;
    found.flaw(Check::agent,
               {.what = formatted("the ca-file {} does not exist", cited(ca_file->second)),
                .fix = "install it on both nodes, readable for everyone; to skip this check: --skip-check=agent",
                .subject = to.id});
  }
  return found;
}

}  // namespace duet::cli
