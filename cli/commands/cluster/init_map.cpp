// SPDX-License-Identifier: Apache-2.0
// See init_map.hpp.
#include "cli/commands/cluster/init_map.hpp"

#include <algorithm>

#include "cli/agents/catalog.hpp"
#include "cli/change/guard/guard.hpp"
#include "cli/render/device_failure.hpp"
#include "cli/shell/key_file.hpp"
#include "cli/words/words.hpp"
#include "core/agentapi/ocf_call.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/fencing/trial.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/xvm/request.hpp"
#include "platform/process/read_file.hpp"

namespace duet::cli {

Outcome<void> check_fence_map(Shell& shell, const Invocation& call, const FenceDevice& device,
                              const std::array<std::string, 2>& nodes) {
  const std::string form = formatted("--fence-map=\"{}:VM;{}:VM2\"", nodes[0], nodes[1]);
  const auto map = parse_host_map(device.parameters.at("pcmk_host_map"));
  if (!map) return usage_failure(map.error().what, form);
  Objections found;
  for (const HostMapEntry& entry : *map) {
    if (std::ranges::contains(nodes, entry.node)) continue;
    found.flaw(Check::device, {.what = formatted("the map names {}, which is neither {} nor {}", cited(entry.node),
                                                 nodes[0], nodes[1]),
                               .fix = "name each node, and then its virtual machine: " + form});
  }
  for (const std::string& node : nodes) {
    if (std::ranges::contains(*map, node, &HostMapEntry::node)) continue;
    found.flaw(Check::device, {.what = formatted("the map has no virtual machine for {}", node),
                               .why = "without quotes, the shell cuts a map at its ';'",
                               .fix = formatted("{}; if another device fences {}, add --force", form, node)});
  }
  if (map->size() == 2 && map->front().plugs == map->back().plugs)
    found.flaw(Check::device, {.what = "the map has the same virtual machine for both nodes", .fix = form});
  return judge(shell, call, found);
}

Outcome<void> try_fence_map(Shell& shell, const Invocation& call, const FenceDevice& device,
                            const std::array<std::string, 2>& nodes) {
  const auto& root = shell.machine().file_root;
  if (!root || is_skipped(call, Check::proof) || !read_key_facts(formatted("{}{}", *root, xvm::default_key_file)))
    return {};
  const std::string agent = formatted("{}{}/{}", *root, AgentPaths{}.fence.front(), device.agent);
  const std::string uuid = read_file(*root + "/sys/class/dmi/id/product_uuid", 256).value_or("");
  ClusterConfig config;
  config.nodes = {{NodeId{1}, nodes[0], {}}, {NodeId{2}, nodes[1], {}}};
  DeviceTrial trial{config, device, {NodeId{1}, ascii_lower(trimmed(uuid))}};
  while (const auto question = trial.next()) {
    const auto input = stonith_input(question->action, question->parameters);
    if (!input) return {};
    const auto answer =
        shell.machine().run({.command = {agent}, .input = *input, .timeout = question->timeout, .with_errors = true});
    if (!answer) return {};
    OpOutcome outcome;
    outcome.exit_code = answer->exit_code;
    trial.ended(outcome, answer->text, {NodeId{1}});
  }
  const auto failed = worst_of({trial.finding().value_or(TrialFinding{})}, config, device, true, {});
  if (!failed || (failed->id != "E14" && failed->id != "E16")) return {};
  return judge(shell, call, {{Check::proof, Weight::flaw, *failed}});
}

}  // namespace duet::cli
