// SPDX-License-Identifier: Apache-2.0
// See agent_command.hpp.
#include "daemon/execd/runs/agent_command.hpp"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstring>

#include "core/agentapi/agent_name.hpp"
#include "core/agentapi/agent_output.hpp"
#include "core/agentapi/fence_error.hpp"
#include "core/agentapi/kept_secrets.hpp"
#include "core/agentapi/ocf_agent.hpp"
#include "core/agentapi/ocf_call.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/base/text.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/config/virt_agent.hpp"
#include "core/model/reports/outcome_text.hpp"
#include "core/model/reports/public_text.hpp"
#include "core/xvm/host_mark.hpp"
#include "daemon/execd/common/node_files.hpp"
#include "platform/clock/clock.hpp"

namespace duet::execd {

namespace {

constexpr Duration metadata_timeout{10s};  ///< printing a text; shell agents take up to a second on a busy machine

Error bad_name(const AgentRef& agent) {
  return Error{Errc::invalid_argument, "'" + escape_line(agent.text(), 200) + "' is not a valid agent name"};
}

Result<AgentFile> open_ocf_agent(const AgentRef& agent, const Settings& settings) {
  if (!is_agent_name(agent.provider) || !is_agent_name(agent.type)) return std::unexpected{bad_name(agent)};
  return open_agent(settings.ocf_directory, ocf_agent_file(settings.ocf_directory, agent.provider, agent.type));
}

/// Ours if we have one of that name, whatever another package has put into sbin (0019-fence-xvm-path.md).
Result<AgentFile> open_fence_agent(const std::string& name, const Settings& settings) {
  auto file = open_agent(settings.own_fence_directory, name);
  const bool missing = !file && file.error().code == Errc::not_found;
  return missing ? open_agent(settings.fence_directory, name) : std::move(file);
}

/// fence_xvm and fence_virt print the cause first, or after a headline. The details and hints that follow say little
/// by themselves, and a hint is only a guess.
std::string_view up_to_cause(const RunFenceAgent& order, std::string_view errors) {
  if (!is_virt_agent(order.agent)) return errors;
  for (const std::string_view headline : {"Operation failed\n", "Timed out waiting for response\n",
                                          "Invalid response to challenge\n", " rejected the request"}) {
    if (const std::size_t found = errors.find(headline); found != std::string_view::npos)
      return errors.substr(0, errors.find('\n', found + headline.size()));
  }
  return errors.substr(0, errors.find("\nHint: "));
}

OcfCall ocf_call(const RunAgent& order, const std::string& action, Attributes parameters, const Settings& settings) {
  return {.resource = order.resource,
          .provider = order.agent.provider,
          .type = order.agent.type,
          .action = action,
          .interval = order.action == Action::probe ? Duration{0} : order.interval,  // also of a repeated probe
          .timeout = order.timeout,
          .check_level = order.check_level,
          .node_name = order.node_name,
          .parameters = std::move(parameters),
          .meta = order.meta,
          .tool_directory = settings.tool_directory};
}

/// What all ways to end have in common.
OpOutcome base_outcome(const RunResult& result) {
  OpOutcome outcome;
  outcome.unix_ms = result.ended_unix_ms;
  outcome.took_ms = result.took_ms;
  return outcome;
}

OpOutcome forced_outcome(const RunResult& result, std::string_view subject, std::string_view action, Duration timeout) {
  OpOutcome outcome = base_outcome(result);
  outcome.exit_code = code(OcfExit::generic);
  switch (result.how) {
    case How::exited:
      break;
    case How::signalled:
      outcome.status = OpStatus::error;
      outcome.reason =
          worded("{} was interrupted by signal {} ({})", vouched(action), result.code, vouched(strsignal(result.code)));
      break;
    case How::timed_out:
      outcome.status = OpStatus::timed_out;
      outcome.reason = worded("{} did not complete within {}", vouched(subject), vouched(format_duration(timeout)));
      break;
    case How::cancelled:
      outcome.status = OpStatus::cancelled;
      break;
    case How::too_many:
      outcome.status = OpStatus::error;
      outcome.reason = worded("{} had more than {} processes and was killed", vouched(subject), result.code);
      break;
    case How::not_executed:
      outcome.exit_code = exec_failure_code(result.code);
      outcome.status = outcome.exit_code == code(OcfExit::installed) ? OpStatus::not_installed : OpStatus::error;
      outcome.reason = worded("{} could not be executed: {}", vouched(subject), vouched(std::strerror(result.code)));
      break;
  }
  if (result.survivors) outcome.reason += worded("; some of its processes cannot be killed");
  return outcome;
}

std::string last_line(std::string_view text) {
  while (!text.empty() && (text.back() == '\n' || text.back() == '\r' || text.back() == ' ')) text.remove_suffix(1);
  const auto begin = text.rfind('\n');
  return escape_line(begin == std::string_view::npos ? text : text.substr(begin + 1), 500);
}

/// The text without lines that begin with white space; all of it if there are no others.
std::string without_lists(const std::string& text) {
  std::string rest;
  for (const std::string_view line : split(text, '\n')) {
    if (line.front() != ' ' && line.front() != '\t') rest.append(line) += '\n';
  }
  return rest.empty() ? text : rest;
}

}  // namespace

Result<Carrier> carrier_of(const AgentRef& agent, const Settings& settings) {
  if (agent.standard == "ocf") return Carrier::agent;
  if (agent.standard == "lsb") return Carrier::init_script;
  if (agent.standard == "systemd") return Carrier::unit;
  if (agent.standard == "service") {
    const bool script =
        is_agent_name(agent.type) && access((settings.init_directory + '/' + agent.type).c_str(), X_OK) == 0;
    return script ? Carrier::init_script : Carrier::unit;
  }
  return std::unexpected{bad_name(agent)};
}

Result<Attributes> with_secrets(Attributes parameters, const Settings& settings) {
  if (!refers_to_secret(parameters)) return parameters;
  const auto kept = NodeFiles{settings.etc_directory, settings.lib_directory}.read(FileKind::agent_secrets, true);
  auto known = kept ? reveal_secrets(parameters, kept->content.view()) : Result<void>{std::unexpected{kept.error()}};
  if (known) return parameters;
  const Error& error = known.error();
  // In one text: the reason of a failed operation has no other place.
  return fail(Errc::storage, error.what + " " + error.why + (error.fix.empty() ? "" : ": " + error.fix));
}

std::vector<std::string> secrets_of(const Attributes& parameters, const Settings& settings) {
  return secrets_in(with_secrets(parameters, settings).value_or(parameters));
}

OpOutcome refusal(const Error& error) {
  OpOutcome outcome;
  outcome.unix_ms = wall_now().unix_ms;
  outcome.reason = vouched(error.what).escaped(500);
  outcome.status = OpStatus::error;
  outcome.exit_code = code(OcfExit::generic);
  if (error.code == Errc::not_found) {
    outcome.status = OpStatus::not_installed;
    outcome.exit_code = code(OcfExit::installed);
  } else if (error.code == Errc::not_permitted) {
    outcome.exit_code = code(OcfExit::permission);
  } else if (error.code == Errc::invalid_argument) {
    outcome.exit_code = code(OcfExit::configured);
  }
  return outcome;
}

OpOutcome resource_refusal(const Error& error) {
  OpOutcome outcome = refusal(error);
  if (error.code == Errc::invalid_argument) outcome.exit_code = code(OcfExit::args);
  if (outcome.exit_code != code(OcfExit::generic)) outcome.status = OpStatus::not_installed;
  return outcome;
}

Result<AgentCommand> agent_command(const RunAgent& order, Carrier carrier, const Settings& settings,
                                   const std::string& spelling) {
  AgentCommand command;
  const std::string action{spelling.empty() ? agent_action(order.action) : spelling};
  if (carrier == Carrier::init_script) {
    if (!is_agent_name(order.agent.type)) return std::unexpected{bad_name(order.agent)};
    command.file = DUET_TRY(open_agent(settings.init_directory, order.agent.type));
    command.arguments = {action == "monitor" ? "status" : action};
    command.environment = plain_environment();
  } else {
    auto file = DUET_TRY(open_ocf_agent(order.agent, settings));
    auto parameters = with_secrets(order.parameters, settings);
    if (!parameters) return fail(Errc::invalid_argument, parameters.error().what);
    auto environment = DUET_TRY(ocf_environment(ocf_call(order, action, std::move(*parameters), settings)));
    // The shell library falls back to standard error; the Python library logs nowhere unless it is told a file.
    if (file.interpreter.starts_with("python")) environment.emplace_back("HA_LOGFILE=/dev/stderr");
    command.file = std::move(file);
    command.arguments = {action};
    command.environment = std::move(environment);
  }
  command.timeout = order.timeout;
  command.output_limit = limits::agent_output;
  command.keep_children = true;  // also of a monitor or stop: SAPInstance starts sapstartsrv from any action
  command.bounded = only_looks(order);
  return command;
}

bool says_running(Action action, const OpOutcome& outcome) {
  if (outcome.status != OpStatus::done || local_effect(action) == Action::stop || action == Action::notify)
    return false;
  const bool looks = action == Action::probe || action == Action::monitor;
  return outcome.exit_code == 0 || (looks && outcome.exit_code == code(OcfExit::running_promoted));
}

bool says_unpromoted(const RunAgent& order, const OpOutcome& outcome) {
  constexpr std::int32_t degraded = 190;
  const bool tells = order.action == Action::demote || order.action == Action::probe;
  return tells && order.meta.contains("promoted_max") && outcome.status == OpStatus::done &&
         (outcome.exit_code == 0 || outcome.exit_code == degraded);
}

bool has_failed(Action action, const OpOutcome& outcome) {
  if (outcome.status == OpStatus::cancelled || outcome.status == OpStatus::voided) return false;
  const bool good = says_running(action, outcome) || outcome.exit_code == 0 ||
                    (action == Action::probe && outcome.exit_code == code(OcfExit::not_running));
  return outcome.status != OpStatus::done || !good;
}

OpOutcome agent_outcome(const RunAgent& order, Carrier carrier, const RunResult& result) {
  const std::string action{agent_action(order.action)};
  if (result.how != How::exited) {
    OpOutcome forced = forced_outcome(result, "Resource agent", action, order.timeout);
    if (result.how == How::not_executed && forced.exit_code != code(OcfExit::generic)) {
      forced.status = OpStatus::not_installed;
    }
    const std::string error = result.how == How::cancelled ? std::string{} : last_error(result.err);
    if (!error.empty()) forced.reason += worded("; its last error: {}", quotation(error));
    return forced;
  }
  OpOutcome outcome = base_outcome(result);
  if (carrier == Carrier::init_script) {
    outcome.exit_code = lsb_exit_code(action == "monitor" ? "status" : action, result.code);
  } else {
    outcome.exit_code = ocf_exit_code(result.code);
    outcome.reason = quotation(exit_reason(result.err));
  }
  if (!has_failed(order.action, outcome)) return outcome;
  if (outcome.reason.empty()) outcome.reason = quotation(last_error(result.err));
  // Init scripts report on standard output, and so do simple agents.
  if (outcome.reason.empty()) outcome.reason = quotation(last_error(result.out));
  return outcome;
}

Result<AgentCommand> fence_command(const RunFenceAgent& order, const Settings& settings) {
  if (!is_agent_name(order.agent) || !order.agent.starts_with("fence_")) {
    return fail(Errc::invalid_argument, "'" + escape_line(order.agent, 64) + "' is not a valid fence agent name");
  }
  auto file = DUET_TRY(open_fence_agent(order.agent, settings));
  const auto parameters = DUET_TRY(with_secrets(order.parameters, settings));
  auto input = DUET_TRY(stonith_input(order.action, parameters));
  const bool large = order.action == "list" || order.action == "list-status" || order.action == "metadata";
  const bool looks = large || order.action == "monitor" || order.action == "status";
  // The agents drop their own short timeouts when they see this, and leave the limit to the cluster manager.
  auto environment = plain_environment();
  environment.emplace_back("PCMK_service=pacemaker-fenced");
  if (is_virt_agent(order.agent)) environment.push_back(std::string{xvm::name_host_variable} + "=1");
  return AgentCommand{.file = std::move(file),
                      .arguments = {},
                      .environment = std::move(environment),
                      .input = std::move(input),
                      .timeout = order.timeout,
                      .output_limit = large ? limits::agent_output_large : limits::agent_output,
                      .keep_children = false,
                      .bounded = looks,
                      .mask = 077};
}

OpOutcome fence_outcome(const RunFenceAgent& order, const RunResult& result) {
  if (result.how != How::exited) return forced_outcome(result, order.agent, order.action, order.timeout);
  OpOutcome outcome = base_outcome(result);
  outcome.exit_code = result.code;
  const bool answered = result.code == 0 || (order.action == "status" && result.code == 2);
  if (answered) return outcome;
  // fence_xvm tells its errors on stdout, and after some of them the indented list of its options.
  std::string said = last_line(fence_agent_error(up_to_cause(order, result.err)));
  if (said.empty()) said = last_line(result.err);
  if (said.empty()) said = last_line(without_lists(result.out));
  outcome.reason = is_virt_agent(order.agent) ? words_of_own_agent(said, order.parameters) : quotation(said);
  return outcome;
}

Result<AgentCommand> metadata_command(const AgentRef& agent, const Settings& settings) {
  if (agent.standard == "stonith") {
    return fence_command({0, agent.type, "metadata", {}, metadata_timeout}, settings);
  }
  if (agent.standard != "ocf") return std::unexpected{bad_name(agent)};
  auto file = DUET_TRY(open_ocf_agent(agent, settings));
  OcfCall call;
  call.resource = agent.type;
  call.provider = agent.provider;
  call.type = agent.type;
  call.action = "meta-data";
  call.timeout = metadata_timeout;
  auto environment = DUET_TRY(ocf_environment(call));
  AgentCommand command;
  command.file = std::move(file);
  command.arguments = {"meta-data"};
  command.environment = std::move(environment);
  command.timeout = metadata_timeout;
  command.output_limit = limits::agent_output_large;
  command.bounded = true;
  return command;
}

bool only_looks(const RunAgent& order) {
  return order.action == Action::monitor || order.action == Action::probe;
}

bool is_late(const RunAgent& order) {
  return order.not_after && boot_now() > *order.not_after;
}

bool runs_own_address_agent(const AgentRef& agent, const Settings& settings) {
  if (!traits_of(agent).is_ipaddr2()) return false;
  return ocf_agent_file(settings.ocf_directory, agent.provider, agent.type).starts_with("duet/");
}

OpOutcome voided_outcome(const std::string& reason) {
  OpOutcome voided;
  voided.status = OpStatus::voided;
  voided.reason = vouched(reason);
  voided.unix_ms = wall_now().unix_ms;
  return voided;
}

OpOutcome lost_outcome() {
  OpOutcome outcome;
  outcome.status = OpStatus::error;
  outcome.exit_code = code(OcfExit::generic);
  outcome.reason = worded("result lost: the agent's supervisor or the executor was killed");
  outcome.unix_ms = wall_now().unix_ms;
  return outcome;
}

OpOutcome unknown_outcome() {
  OpOutcome outcome = lost_outcome();
  outcome.status = OpStatus::cancelled;
  return outcome;
}

OpOutcome cancelled_outcome() {
  OpOutcome outcome;
  outcome.status = OpStatus::cancelled;
  outcome.exit_code = code(OcfExit::generic);
  outcome.unix_ms = wall_now().unix_ms;
  return outcome;
}

}  // namespace duet::execd
