// SPDX-License-Identifier: Apache-2.0
// From a typed order to the program that is run, and from how it ended to an outcome.
#pragma once

#include <string>
#include <vector>

#include "core/agentapi/ocf_agent.hpp"
#include "core/message/exec.hpp"
#include "daemon/execd/common/settings.hpp"
#include "daemon/execd/runs/supervised.hpp"

namespace duet::execd {

/// As OpOutcome has it.
[[nodiscard]] constexpr std::int32_t code(OcfExit exit) {
  return static_cast<std::int32_t>(exit);
}

/// What carries out an order.
enum class Carrier : std::uint8_t { agent, init_script, unit };

/// `service` is an init script if there is one, else a unit (agents.md 3). Error: invalid_argument for a
/// standard that resources do not have.
[[nodiscard]] Result<Carrier> carrier_of(const AgentRef& agent, const Settings& settings);

/// Secrets are in no order, only references to what this node keeps of them (replication.md 11). Error storage: one of
/// them is not here.
[[nodiscard]] Result<Attributes> with_secrets(Attributes parameters, const Settings& settings);
/// What must not be in the words of an agent that got these parameters.
[[nodiscard]] std::vector<std::string> secrets_of(const Attributes& parameters, const Settings& settings);

/// The outcome of an order that could not even be begun. The error must name parameters without their values.
[[nodiscard]] OpOutcome refusal(const Error& error);

/// The same for a resource. If only an administrator can remove the cause, the status is not_installed, which says
/// that the agent was never executed: a stop could not be executed either, and a reboot would not help. The exit code
/// is 5 for what is missing, 4 for what is refused, and 2 for what cannot be passed to the agent.
[[nodiscard]] OpOutcome resource_refusal(const Error& error);

/// Program and environment of an order for an agent or an init script. Errors: not_found, not_permitted,
/// invalid_argument, backend; see resource_refusal().
[[nodiscard]] Result<AgentCommand> agent_command(const RunAgent& order, Carrier carrier, const Settings& settings,
                                                 const std::string& spelling = {});
/// In either role.
[[nodiscard]] bool says_running(Action action, const OpOutcome& outcome);
/// The outcome would be evidence that an instance of a promotable clone is not promoted (S24).
[[nodiscard]] bool says_unpromoted(const RunAgent& order, const OpOutcome& outcome);
/// Whether the outcome is worth an explanation. What follows from it is for duetd to decide.
[[nodiscard]] bool has_failed(Action action, const OpOutcome& outcome);
/// The reason of a failure is the agent's exit reason, else its last error, as a quotation.
[[nodiscard]] OpOutcome agent_outcome(const RunAgent& order, Carrier carrier, const RunResult& result);

[[nodiscard]] Result<AgentCommand> fence_command(const RunFenceAgent& order, const Settings& settings);
/// The exit code is the agent's own, 0 .. 255; the reason of a failure is the last line of its stderr, else of its
/// stdout.
[[nodiscard]] OpOutcome fence_outcome(const RunFenceAgent& order, const RunResult& result);

/// Only for ocf and stonith.
[[nodiscard]] Result<AgentCommand> metadata_command(const AgentRef& agent, const Settings& settings);

[[nodiscard]] bool only_looks(const RunAgent& order);
/// The order is too old to be begun (S12).
[[nodiscard]] bool is_late(const RunAgent& order);
/// Also where Duet's address agent stands in for that of resource-agents.
[[nodiscard]] bool runs_own_address_agent(const AgentRef& agent, const Settings& settings);

/// Nothing was done.
[[nodiscard]] OpOutcome voided_outcome(const std::string& reason);
/// A result that nobody has: duet-run was killed.
[[nodiscard]] OpOutcome lost_outcome();
/// The same for what only looks or starts: no failure, a probe tells.
[[nodiscard]] OpOutcome unknown_outcome();
[[nodiscard]] OpOutcome cancelled_outcome();

}  // namespace duet::execd
