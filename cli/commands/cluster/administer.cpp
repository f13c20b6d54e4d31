// SPDX-License-Identifier: Apache-2.0
// Orders to duet-admind: lines, errors, results.
#include "cli/commands/cluster/administer.hpp"

#include <algorithm>
#include <string_view>
#include <vector>

#include "cli/change/change.hpp"
#include "cli/render/setup_json.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"

namespace duet::cli {

namespace {

/// Reason and way out of one of several errors.
void add_reasons(Failure& whole, const Failure& one) {
  if (!one.why.empty()) whole.detail.push_back(formatted("  Why:  {}", one.why));
  if (!one.fix.empty()) whole.detail.push_back(formatted("  Fix:  {}", one.fix));
}

}  // namespace

void print_progress(Shell& shell, const SetupProgress& line) {
  std::string text = escape_line(line.text, longest_setup_line);
  if (!line.node.empty()) text = formatted("{}: {}", escape_line(line.node, longest_setup_line), text);
  if (line.warning) {
    shell.warn(text);
  } else if (shell.format == Format::json) {  // standard output is for the object alone
    shell.note(text + "\n");
  } else if (!shell.quiet) {
    shell.say(text + "\n");
  }
}

std::optional<Failure> failure_of(const SetupResult& result) {
  if (result.error && result.error->code == Errc::unchanged) return std::nullopt;
  std::vector<const NodeOutcome*> failed;
  for (const auto& node : result.nodes) {
    if (node.error && node.error->code != Errc::unchanged) failed.push_back(&node);
  }
  if (!result.error && failed.empty()) return std::nullopt;
  if (failed.size() == 1 && result.more.empty()) {  // the error of the whole only says that there is one
    Failure only = failure_of(*failed[0]->error);
    only.subject = failed[0]->node;
    return only;
  }
  Failure all = failure_of(result.error ? *result.error : *failed[0]->error);
  if (result.more.empty() && failed.size() < 2) return all;
  all.why.clear();
  all.fix.clear();
  if (result.more.empty()) {
    for (const auto* node : failed) {
      const Failure one = failure_of(*node->error);
      all.detail.push_back(formatted("{}: {}", node->node, one.what));
      add_reasons(all, one);
    }
    return all;
  }
  add_reasons(all, failure_of(*result.error));  // of a set-up, where there may be several reasons against it
  for (const auto& error : result.more) {
    const Failure one = failure_of(error);
    all.detail.push_back("Error: " + one.what);
    add_reasons(all, one);
  }
  return all;
}

Outcome<SetupResult> order_anyway(Shell& shell, SetupRequestBody body, const std::function<void()>& idle) {
  SetupWaiting waiting;
  waiting.progress = [&](const SetupProgress& line) { print_progress(shell, line); };
  waiting.idle = idle;
  return shell.setup(std::move(body), waiting);
}

Outcome<SetupResult> order(Shell& shell, SetupRequestBody body, const std::function<void()>& idle) {
  auto result = order_anyway(shell, std::move(body), idle);
  if (!result) return result;
  if (auto wrong = failure_of(*result)) return failure(std::move(*wrong));
  return result;
}

Outcome<Exit> ordered(Shell& shell, const SetupResult& result) {
  const bool changed = !result.error;  // what else there may be is Errc::unchanged
  if (shell.format == Format::json) {
    shell.out(setup_json(result, changed, false));
  } else if (!changed) {
    shell.note("unchanged\n");
  }
  return Exit::ok;
}

Outcome<Exit> only_shown(Shell& shell, const std::string& preview) {
  if (shell.format == Format::json) {
    SetupResult result;
    result.text = preview;
    shell.out(setup_json(result, false, true));
    return Exit::ok;
  }
  shell.out(preview);
  if (!preview.empty() && !preview.ends_with('\n')) shell.out("\n");
  shell.out("Nothing was changed.\n");
  return Exit::ok;
}

Outcome<Exit> carry_out(Shell& shell, SetupRequestBody body) {
  auto result = DUET_TRY(order(shell, std::move(body)));
  return ordered(shell, result);
}

}  // namespace duet::cli
