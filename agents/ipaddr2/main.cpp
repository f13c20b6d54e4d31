// SPDX-License-Identifier: Apache-2.0
// ocf:duet:IPaddr2, a virtual IP address. Called with the action as its only argument; the parameters are in the
// environment (agents.md 1). duet-execd also calls it for many resources at once (ocf_batch.hpp).
#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <string_view>

#include "agents/ipaddr2/actions.hpp"
#include "agents/ipaddr2/metadata.hpp"
#include "core/agentapi/ocf_batch.hpp"

namespace {

using duet::OcfEnvironment;
using duet::OcfExit;
using duet::ipaddr2::Call;
using duet::ipaddr2::Calls;

constexpr const char* usage = "usage: IPaddr2 {start|stop|status|monitor|validate-all|meta-data|usage}\n";

using Action = void (*)(Calls);

/// Null unless the action can take many calls.
Action action_named(std::string_view name) {
  if (name == "start") return duet::ipaddr2::start;
  if (name == "stop") return duet::ipaddr2::stop;
  return name == "monitor" ? duet::ipaddr2::monitor : nullptr;
}

OcfExit run_alone(Action action, const OcfEnvironment& environment) {
  OcfExit exit = OcfExit::generic;
  Call call{environment, nullptr, [&exit](std::optional<OcfExit> code, const std::string& errors) {
              std::fputs(errors.c_str(), stderr);
              exit = code.value_or(OcfExit::generic);
            }};
  action({&call, 1});
  return exit;
}

std::string read_input() {
  std::string input;
  std::array<char, 65536> part{};
  for (ssize_t size = 0; (size = read(STDIN_FILENO, part.data(), part.size())) > 0;)
    input.append(part.data(), static_cast<std::size_t>(size));
  return input;
}

OcfExit run_batch(Action action, const char* result_file) {
  const duet::UniqueFd results{open(result_file, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600)};
  if (!results) {
    std::perror(result_file);
    return OcfExit::generic;
  }
  bool is_writable = true;  // nothing may follow half a record
  const std::string input = read_input();
  const auto environments = duet::split_batch_calls(input);
  std::vector<Call> calls;
  calls.reserve(environments.size());  // they point to each other
  for (const std::vector<const char*>& variables : environments) {
    const OcfEnvironment environment{variables.data()};
    const auto space = environment.parameter("network_namespace");
    if (!calls.empty() && space != calls.front().environment().parameter("network_namespace")) return OcfExit::args;
    const auto name = environment.parameter(std::string{"CRM_meta_"} + duet::follows_address_name);
    const auto first = std::find_if(calls.rbegin(), name ? calls.rend() : calls.rbegin(),
                                    [&](const Call& one) { return one.environment().instance() == name; });
    const auto report = [&, index = calls.size()](std::optional<OcfExit> code, const std::string& errors) {
      const auto number = code ? std::optional{static_cast<unsigned>(*code)} : std::nullopt;
      const std::string record = duet::encode_batch_result({index, number, errors});
      is_writable = is_writable && write(results.get(), record.data(), record.size()) == std::ssize(record);
    };
    calls.emplace_back(environment, name && first != calls.rend() ? &*first : nullptr, report);
  }
  action(calls);
  return is_writable ? OcfExit::success : OcfExit::generic;
}

void validate(Calls calls) {
  for (Call& call : calls) call.finish(duet::ipaddr2::validate(call.environment()));
}

OcfExit status(const OcfEnvironment& environment) {
  const OcfExit code = run_alone(duet::ipaddr2::monitor, environment);
  if (code == OcfExit::success) std::puts("running");
  if (code == OcfExit::not_running) std::puts("stopped");
  return code;
}

OcfExit print(const char* text) {
  return std::fputs(text, stdout) < 0 ? OcfExit::generic : OcfExit::success;
}

OcfExit run(std::string_view action, const OcfEnvironment& environment) {
  if (const Action named = action_named(action)) return run_alone(named, environment);
  if (action == "status") return status(environment);
  if (action == "validate-all") return run_alone(validate, environment);
  if (action == "meta-data") return print(duet::ipaddr2::metadata().c_str());
  if (action == "usage" || action == "help") return print(usage);
  std::fputs(usage, stderr);
  return OcfExit::unimplemented;
}

}  // namespace

int main(int argc, char** argv, char** environment) {
  const Action of_batch = argc == 4 && std::string_view{argv[1]} == "batch" ? action_named(argv[2]) : nullptr;
  if (of_batch != nullptr) return static_cast<int>(run_batch(of_batch, argv[3]));
  return static_cast<int>(run(argc > 1 ? argv[1] : "", OcfEnvironment{environment}));
}
