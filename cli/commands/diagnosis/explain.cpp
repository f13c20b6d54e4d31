// SPDX-License-Identifier: Apache-2.0
// why, why-not, verify.

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/change/declared/declared.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/shell/config_file.hpp"
#include "cli/shell/waiting.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/fencing/turn_text.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/options/options.hpp"
#include "core/model/validation/option_review.hpp"
#include "status/moves.hpp"
#include "status/why_text.hpp"

namespace duet::cli {

namespace {

Outcome<Exit> print(Shell& shell, const Explanation& explanation) {
  const bool json = shell.format == Format::json;
  shell.out(json ? explanation_json(explanation.text, explanation.as_wanted) : explanation.text);
  return explanation.as_wanted ? Exit::failed : Exit::ok;
}

Outcome<Exit> why_moved(Shell& shell, const Invocation& call) {
  if (call.args.size() != 1) return usage_failure("--last-move needs one resource or group", "duet why --last-move ID");
  auto view = DUET_TRY(shell.view());
  const std::string& id = call.args[0];
  DUET_TRY(need(view->effective, id, Wanted::resource));
  // The record of a move to the other node comes with that node's next heartbeat.
  LastMove told;
  for (Waiting wait{shell, 1250ms, 250ms}; !told.record && wait.again();) {
    told = last_move(*view, shell.events(0).value_or(std::vector<ClusterEvent>{}), id);
  }
  shell.out(shell.format == Format::json ? explanation_json(told.text, false) : told.text);
  return told.record ? Exit::ok : Exit::failed;
}

}  // namespace

Outcome<Exit> why(Shell& shell, const Invocation& call) {
  if (call.has("last-move")) return why_moved(shell, call);
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  const Plan plan = plan_of(*view);
  if (call.args.empty()) return print(shell, why_health_text(status_model(*view, plan)));
  const std::string& subject = call.args[0];
  if (subject == "health" && config.primitive(subject) == nullptr && config.node(subject) == nullptr) {
    return print(shell, why_health_text(status_model(*view, plan)));
  }
  if (const Node* node = config.node(subject); node != nullptr && call.args.size() == 1) {
    Explanation told = why_node(*view, node->id);
    if (const std::string turn = turn_text(*view, node->id); !turn.empty()) told.text += formatted("  {}\n", turn);
    return print(shell, told);
  }
  if (config.device(subject) != nullptr) return print(shell, why_device(*view, subject));
  DUET_TRY(need(config, subject, Wanted::resource));
  if (call.args.size() == 1) return print(shell, why_resource(*view, plan, subject));
  auto node = DUET_TRY(find_node(config, call.args[1]));
  return print(shell, why_not_on(*view, plan, subject, node));
}

Outcome<Exit> why_not(Shell& shell, const Invocation& call) {
  return why(shell, call);
}

Outcome<Exit> verify(Shell& shell, const Invocation& call) {
  if (!call.args.empty()) {
    auto file = DUET_TRY(file_connection(call.args[0], config_context(shell), false));
    shell.connect_to(std::move(file));
  }
  auto view = DUET_TRY(shell.view());
  std::vector<Finding> findings = fencing_findings(view->effective, view->state);
  findings.insert(findings.begin(), view->unsafe.begin(), view->unsafe.end());
  for (auto& finding : validate(view->effective)) findings.push_back(std::move(finding));
  for (auto& finding : review_options(view->effective)) {
    if (!finding.is_error()) continue;
    std::erase_if(findings, [&](const Finding& told) { return !told.is_error() && told.repeats(finding); });
    findings.push_back(std::move(finding));
  }
  const bool wrong =
      std::any_of(findings.begin(), findings.end(), [](const Finding& finding) { return finding.is_error(); });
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
