// SPDX-License-Identifier: Apache-2.0
// Secrets of agents go from node to node over TLS and nowhere else: the configuration, which travels with corosync's
// messages, says only which one it is (protocol.md 11).
#include <algorithm>
#include <iterator>

#include "core/agentapi/kept_secrets.hpp"
#include "daemon/admind/commands.hpp"
#include "daemon/admind/new_id.hpp"
#include "daemon/admind/time_limits.hpp"

namespace duet::admind {

void share_secrets(const Tools& tools, const std::vector<std::string>& names) {
  const auto kept = tools.machine.order(ReadKey{FileKind::agent_secrets}, file_limit);
  if (!kept || kept->content.empty()) return;
  std::vector<std::string> others;
  std::copy_if(names.begin(), names.end(), std::back_inserter(others),
               [&](const std::string& name) { return !tools.nodes.is_self(name); });
  ask_all(tools.nodes, others, AddSecrets{kept->content}, question_limit,
          [&](const std::string& name, const NodeAnswer& answer) {
            if (answer) return;
            const Error& error = answer.error();
            tools.progress.say({name,
                                "did not receive the agent secrets (" + error.what +
                                    (error.why.empty() ? "" : ": " + error.why) +
                                    "); it gets them as soon as it is paired and can be reached",
                                true});
          });
}

SetupResult keep_secret(const Tools& tools, const KeepSecret& wanted) {
  const auto kept = tools.machine.order(ReadKey{FileKind::agent_secrets}, file_limit);
  if (!kept) return failed(kept.error());
  std::string reference = reference_to(kept->content.view(), wanted.value.view());
  if (reference.empty()) {
    reference = secret_reference(new_id());
    auto line = secret_line(reference, wanted.value.view());
    if (!line) return failed(line.error());
    const auto added = tools.machine.order(AddSecrets{std::move(*line)}, file_limit);
    if (!added) return failed(added.error());
  }
  // Those that are known, too: the other node may have been away when they were set.
  if (const auto names = names_or_cluster(tools.nodes, {}, true)) share_secrets(tools, *names);
  return {.error = {}, .more = {}, .text = reference, .nodes = {}, .hosts = {}};
}

}  // namespace duet::admind
