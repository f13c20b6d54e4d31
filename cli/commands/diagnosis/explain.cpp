// SPDX-License-Identifier: Apache-2.0
// why, why-not.

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/shell/waiting.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/fencing/turn_text.hpp"
#include "status/moves.hpp"
#include "status/why_text.hpp"

namespace duet::cli {

namespace {

Outcome<Exit> print(Shell& shell, const Explanation& explanation) {
  const bool json = shell.format == Format::json;
  shell.out(json ? explanation_json(explanation.text, explanation.as_wanted) : explanation.text);
  return Exit::ok;
}

/// For a question that supposes a fault: why the health is not OK, or why a resource is kept off a node.
Outcome<Exit> print_fault(Shell& shell, const Explanation& explanation) {
  DUET_TRY(print(shell, explanation));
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
  if (call.args.empty()) return print_fault(shell, why_health_text(status_model(*view, plan)));
  const std::string& subject = call.args[0];
  if (subject == "health" && config.primitive(subject) == nullptr && config.node(subject) == nullptr) {
    return print_fault(shell, why_health_text(status_model(*view, plan)));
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
  return print_fault(shell, why_not_on(*view, plan, subject, node));
}

Outcome<Exit> why_not(Shell& shell, const Invocation& call) {
  return why(shell, call);
}

}  // namespace duet::cli
