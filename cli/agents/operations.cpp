// SPDX-License-Identifier: Apache-2.0
// See operations.hpp.
#include "cli/agents/operations.hpp"

#include <algorithm>
#include <array>

#include "cli/words/words.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"

namespace duet::cli {

namespace {

Outcome<void> add_operation(std::vector<Operation>& operations, Operation operation) {
  const bool twice = std::any_of(operations.begin(), operations.end(), [&](const Operation& known) {
    return known.action == operation.action && known.interval == operation.interval;
  });
  if (twice) {
    return usage_failure(
        formatted("{} is given twice with interval {}", operation.action, format_duration(operation.interval)),
        "operations of one action need different intervals");
  }
  operations.push_back(std::move(operation));
  return {};
}

std::optional<Duration> time_of(const std::string& text) {
  const auto parsed = parse_duration(text);
  return parsed && parsed->count() > 0 ? std::optional{*parsed} : std::nullopt;
}

}  // namespace

Operation default_monitor() {
  Operation monitor;
  monitor.action = "monitor";
  monitor.interval = 60s;
  return monitor;
}

Outcome<std::vector<Operation>> typed_operations(const std::vector<OperationWords>& typed) {
  std::vector<Operation> operations;
  for (const auto& words : typed) {
    auto operation = DUET_TRY(to_operation(words));
    DUET_TRY(add_operation(operations, std::move(operation)));
  }
  return operations;
}

Outcome<std::vector<Operation>> with_default_operations(const std::vector<OperationWords>& typed,
                                                        const AgentMetadata& metadata, bool monitors_only) {
  auto operations = typed_operations(typed);
  if (!operations) return operations;
  // A monitor with role=Stopped does not watch the running resource, so it replaces no default.
  const auto has = [](const std::vector<Operation>& list, std::string_view action) {
    return std::ranges::any_of(list,
                               [&](const Operation& item) { return item.action == action && !watches_stopped(item); });
  };
  const std::vector<Operation> given = *operations;
  for (const auto& action : metadata.actions) {
    const bool monitor = action.name == "monitor";
    constexpr std::array<std::string_view, 6> usual{"start",        "stop",   "migrate_to",
                                                    "migrate_from", "reload", "reload-agent"};
    const bool wanted = monitor || (!monitors_only && std::ranges::contains(usual, action.name));
    const bool other_role = !action.role.empty() && action.role != "Started";
    if (!wanted || other_role || has(given, action.name)) continue;
    Operation operation;
    operation.action = action.name;
    operation.timeout = time_of(action.timeout);
    if (monitor) operation.interval = time_of(action.interval).value_or(60s);
    if (monitor && !action.depth.empty() && action.depth != "0") operation.extra["OCF_CHECK_LEVEL"] = action.depth;
    // Agents that offer two monitors of one interval mean different depths; the first is the one to have.
    if (auto added = add_operation(*operations, std::move(operation)); !added) continue;
  }
  for (Operation monitor = default_monitor(); !has(*operations, "monitor"); monitor.interval += 1s) {
    static_cast<void>(add_operation(*operations, monitor));  // fails while a role=Stopped monitor has the interval
  }
  return operations;
}

std::vector<Operation> own_operations(AgentCatalog& agents, const AgentRef& agent) {
  if (agent.standard == "stonith") return {default_monitor()};
  // Whether service:NAME is a unit or an init script depends on the machine.
  if (agent.standard != "systemd" && agent.standard != "lsb" && agent.provider != "duet") return {};
  const auto metadata = agents.metadata(agent);
  return metadata ? with_default_operations({}, *metadata, false).value_or(std::vector<Operation>{})
                  : std::vector<Operation>{};
}

std::vector<std::string> drop_idle_operations(std::vector<OperationWords>& typed) {
  std::vector<std::string> told;
  std::erase_if(typed, [&](const OperationWords& words) {
    // Without an id it has not been stored, and is rather a misspelling.
    if (!words.options.contains("id") || to_operation({words.action, {}})) return false;
    told.push_back(formatted("nobody runs the action {}, so it is left out", cited(words.action)));
    return true;
  });
  return told;
}

}  // namespace duet::cli
