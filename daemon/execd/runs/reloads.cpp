// SPDX-License-Identifier: Apache-2.0
// See reloads.hpp.
#include "daemon/execd/runs/reloads.hpp"

#include <algorithm>
#include <set>

#include "core/agentapi/metadata_scan.hpp"
#include "core/agentapi/ocf_agent.hpp"
#include "core/model/options/options.hpp"
#include "platform/clock/clock.hpp"

namespace duet::execd {

std::optional<std::string> reload_action(std::string_view metadata, const Attributes& before, const Attributes& after) {
  std::map<std::string, std::set<std::string>> takes;  // for each action, the parameters that it can change
  std::set<std::string> actions;
  for (ScannedElement& element : scan_metadata(metadata)) {
    Attributes& attributes = element.attributes;
    if (element.name == "action") actions.insert(attributes["name"]);
    if (element.name != "parameter") continue;
    if (parse_bool(attributes["reloadable"]) == true) takes["reload-agent"].insert(attributes["name"]);
    const bool is_unique = parse_bool(attributes["unique"]) == true || !attributes["unique-group"].empty();
    if (!is_unique) takes["reload"].insert(attributes["name"]);
  }
  const std::string action = actions.contains("reload-agent") ? "reload-agent" : "reload";
  std::vector<std::pair<std::string, std::string>> changed;
  std::ranges::set_symmetric_difference(before, after, std::back_inserter(changed));
  const bool takes_all =
      std::ranges::all_of(changed, [&](const auto& one) { return takes[action].contains(one.first); });
  return actions.contains(action) && takes_all ? std::optional{action} : std::nullopt;
}

Reloads::Reloads(Loop& loop, const Settings& settings, Places& places, const LastStarts& starts, Operations& operations,
                 Reply reply)
    : starts_{starts},
      operations_{operations},
      reply_{std::move(reply)},
      queries_{loop, settings, places, nullptr, [this](const ExecReply& answer) {
                 if (const auto* ended = std::get_if<RunEnded>(&answer)) decide(*ended);
               }} {}

void Reloads::run(const RunAgent& order) {
  if (waiting_.emplace(order.run, order).second) queries_.query({order.run, order.agent});
}

void Reloads::end_all() {
  queries_.end_all();
  waiting_.clear();
}

void Reloads::decide(const RunEnded& metadata) {
  const auto waiting = waiting_.extract(metadata.run);
  if (!waiting) return;
  const RunAgent& order = waiting.mapped();
  const LastStarts::Start* const start = starts_.find(order.resource);
  // A resource that was first seen with the new parameters was started with unknown ones.
  const bool is_known = start != nullptr && start->order.agent == order.agent &&
                        (start->order.action == Action::start || start->order.parameters != order.parameters);
  const auto action =
      is_known ? reload_action(metadata.output, start->order.parameters, order.parameters) : std::nullopt;
  if (action) return operations_.run(order, *action);
  OpOutcome refused;
  refused.status = OpStatus::not_supported;
  refused.exit_code = code(OcfExit::unimplemented);
  refused.unix_ms = wall_now().unix_ms;
  reply_(RunEnded{order.run, refused, {}});
}

}  // namespace duet::execd
