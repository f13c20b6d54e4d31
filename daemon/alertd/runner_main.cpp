// SPDX-License-Identifier: Apache-2.0
// duet-alert-runner: runs alert agents as an unprivileged user, and exits when it is not needed.
#include <utility>

#include "core/agentapi/ocf_call.hpp"
#include "daemon/alertd/program.hpp"
#include "daemon/alertd/runner.hpp"

namespace {

using namespace duet;

/// systemd ends what agents have left behind when the runner exits, so a background delivery has at least this long.
constexpr Duration idle_time = 2min;

Result<void> serve(Loop& loop, UniqueFd listener, const std::function<void()>& run) {
  const auto runner =
      DUET_TRY(alertd::Runner::create(loop, std::move(listener), alertd::root_and({"duet", "duet-alertd"}),
                                      {{"PATH", "/usr/libexec/duet/alert-bin:" + std::string{agent_search_path}},
                                       {"HOME", "/var/lib/duet-alert"},
                                       {"LC_ALL", "C"}}));
  std::uint64_t requests = 0;
  bool was_idle = true;
  Timer check{loop, [&] {
                const bool unused = std::exchange(requests, runner->requests()) == runner->requests();
                const bool idle = runner->is_idle();
                if (std::exchange(was_idle, idle) && idle && unused) loop.stop();
                check.arm_in(idle_time);
              }};
  check.arm_in(idle_time);
  run();
  return {};
}

}  // namespace

int main(int argc, char** argv) {
  return duet::alertd::run_program(argc, argv, "duet-alert-runner", "runs alert agents for duet-alertd", serve);
}
