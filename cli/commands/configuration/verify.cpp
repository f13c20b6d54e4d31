// SPDX-License-Identifier: Apache-2.0
// verify: what is wrong with the cluster's configuration, or with a file of any format. A file needs no cluster.

#include <algorithm>
#include <set>
#include <utility>

#include "cli/agents/catalog.hpp"
#include "cli/change/checks/agent_check.hpp"
#include "cli/change/checks/change_review.hpp"
#include "cli/change/checks/device_trial.hpp"
#include "cli/commands/configuration/command_file.hpp"
#include "cli/commands/configuration/show.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/formats/config_text.hpp"
#include "cli/formats/other_formats.hpp"
#include "cli/render/simple_json.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/options/options.hpp"
#include "core/model/validation/option_review.hpp"

namespace duet::cli {

namespace {

bool has_errors(const std::vector<Finding>& findings) {
  return std::ranges::any_of(findings, &Finding::is_error);
}

/// An export masks URLs, and `apply` finds them in the cluster.
ClusterConfig with_any_urls(ClusterConfig config) {
  const auto unmask = [](std::string& value) {
    if (value.starts_with("http") && value.ends_with(hidden_secret)) value.resize(value.size() - hidden_secret.size());
  };
  for (Alert& alert : config.alerts) {
    for (auto& [name, value] : alert.options) unmask(value);
    for (AlertRecipient& recipient : alert.recipients) {
      unmask(recipient.value);
      for (auto& [name, value] : recipient.options) unmask(value);
    }
  }
  return config;
}

/// `is_draft`: it is yet to be applied, so an option without effect is worth a warning.
std::vector<Finding> findings_in(const ClusterView& view, const ClusterConfig& config, bool is_draft = false) {
  std::vector<Finding> findings = view.unsafe;
  findings.append_range(fencing_findings(config, view.state));
  findings.append_range(validate(config));
  for (auto& finding : review_options(config)) {
    if (finding.is_error())
      std::erase_if(findings, [&](const Finding& told) { return !told.is_error() && told.repeats(finding); });
    if (finding.is_error() || is_draft) findings.push_back(std::move(finding));
  }
  return findings;
}

Finding finding_of(const ObjectId& subject, const Failure& text, bool is_error) {
  return {.severity = is_error ? Severity::error : Severity::warning,
          .subject = subject,
          .text = text.why.empty() ? text.what : text.what + ": " + text.why,
          .fix = text.fix};
}

/// The checks of `create` that need no node, for the agents that this machine has.
std::vector<Finding> findings_of_agents(Shell& shell, const Invocation& call, const ClusterConfig& config) {
  std::vector<Finding> findings;
  std::set<std::string> missing;
  const auto add = [&](const ObjectId& id, const Objections& objections) {
    const bool is_forced = shell.force || shell.forced.contains(id);
    for (const Objection& one : objections)
      findings.push_back(finding_of(id, one.text, one.weight >= Weight::flaw && !is_forced));
  };
  const auto check = [&](const ObjectId& id, const AgentRef& agent, const Attributes& parameters) {
    if ((agent.standard == "ocf" || agent.standard == "stonith") && !shell.agents().installed(agent)) {
      missing.insert(agent.text());
    } else {
      add(id, check_with_agent(shell, call, agent, id, parameters, Origin::file));
    }
  };
  for (const Primitive& item : config.primitives) check(item.id, item.agent, item.parameters);
  const ClusterConfig bare = without_content(config);
  for (const FenceDevice& item : config.devices) {
    check(item.id, {"stonith", "", item.agent}, item.parameters);
    const auto strangers = check_host_map(config, item.parameters);
    add(item.id, strangers ? *strangers : as_flaw(Check::device, strangers));
    add(item.id, check_device_use(shell, bare, item));
  }
  if (!missing.empty()) {
    shell.remark(escape_line(
        "this machine lacks these agents, so their names and parameters are not checked: " + join(missing, ", "),
        1000));
  }
  return findings;
}

Outcome<std::vector<Finding>> findings_of_commands(Shell& shell, const Invocation& call, std::string_view text) {
  Declared file = DUET_TRY(declared_without_cluster(shell, text));
  const ClusterConfig config = with_any_urls(std::move(file.config));
  ClusterView made;
  made.effective = config;
  shell.connect_to(fixed_connection(std::move(made)));
  const auto view = DUET_TRY(shell.view());
  std::vector<Finding> findings = findings_in(*view, config, true);
  if (!has_errors(findings)) {  // the review needs a valid configuration, and its warnings repeat the findings
    const bool was_quiet = std::exchange(shell.quiet, true);
    const auto reviewed = review_change(shell, call, without_content(config), config);
    shell.quiet = was_quiet;
    if (!reviewed) findings.push_back(finding_of(reviewed.error().subject, reviewed.error(), true));
  }
  findings.append_range(findings_of_agents(shell, call, config));
  for (Finding& finding : findings) {
    if (const auto line = file.lines.find(finding.subject); line != file.lines.end())
      finding.text = formatted("line {}: {}", line->second, finding.text);
  }
  return findings;
}

Outcome<std::vector<Finding>> findings_of_file(Shell& shell, const Invocation& call, const std::string& path) {
  const auto text = DUET_TRY(text_of_file(path));
  if (may_be_commands(text)) {
    auto findings = findings_of_commands(shell, call, text);
    return findings ? std::move(findings) : in_file(path, findings.error());
  }
  shell.connect_to(DUET_TRY(file_connection(path, text, config_context(shell))));
  const auto view = DUET_TRY(shell.view());
  return findings_in(*view, with_any_urls(view->effective));
}

}  // namespace

Outcome<Exit> verify(Shell& shell, const Invocation& call) {
  if (!call.args.empty() && call.has("file")) return usage_failure("'verify' takes one file", "duet verify FILE");
  const auto path = call.args.empty() ? call.value("file") : call.args[0];
  const auto of_cluster = [](const ClusterView* view) { return findings_in(*view, view->effective); };
  const auto findings = DUET_TRY(path ? findings_of_file(shell, call, *path) : shell.view().transform(of_cluster));
  const bool wrong = has_errors(findings);
  if (shell.format == Format::json) {
    shell.out(findings_json(findings, !wrong));
    return wrong ? Exit::invalid_config : Exit::ok;
  }
  for (const auto& finding : findings) {
    if (!finding.is_error() && !shell.verbose && !call.has("full")) continue;
    shell.out(formatted("{}: {}\n", finding.is_error() ? "error" : "warning", escape_line(finding.text, 400)));
    if (!finding.fix.empty() && (shell.verbose || call.has("full"))) {
      shell.out(formatted("  fix: {}\n", escape_line(finding.fix, 400)));
    }
  }
  if (!wrong) return Exit::ok;
  shell.out("Errors found during check: config not valid\n");
  return Exit::invalid_config;
}

}  // namespace duet::cli
