// SPDX-License-Identifier: Apache-2.0
// Hints: what goes away by itself is told at once, what we end ourselves is not. Units and addresses are tested in the
// lab's nodes, where ending them harms nobody.
#include <csignal>

#include "tests/catch.hpp"
#include "tests/integration/execd/executor.hpp"

namespace duet::test {

namespace {

bool is_hint(const ExecReply& reply) {
  return std::holds_alternative<ResourceHint>(reply);
}

void install_service(const Executor& executor) {
  const std::string pid = executor.scratch("service");
  executor.install("ocf/test", "service",
                   "case $1 in\n"
                   "start) setsid sleep 1000 >/dev/null 2>&1 & echo $! > " +
                       pid +
                       ";;\n"
                       "stop) kill $(cat " +
                       pid +
                       ") 2>/dev/null;;\n"
                       "monitor) kill -0 $(cat " +
                       pid +
                       ") 2>/dev/null || exit 7;;\n"
                       "esac; exit 0");
}

}  // namespace

TEST_CASE("execd: the end of an agent's service is told at once", "[execd][L1]") {
  Executor executor;
  executor.skip_without_cgroups();  // hints for agents' services come from cgroup.events
  install_service(executor);
  executor.start();
  Client client{executor};
  REQUIRE(client.run(order(1, "service", Action::start)).outcome.exit_code == 0);
  client.send(WatchResource{"r", AgentRef{"ocf", "test", "service"}, {}});
  REQUIRE(client.run(order(2, "service", Action::monitor)).outcome.exit_code == 0);
  CHECK(client.is_silent(50ms));
  kill(static_cast<pid_t>(number_in(executor.scratch("service"))), SIGKILL);
  const auto hint = std::get<ResourceHint>(client.wait_for(is_hint));
  CHECK(hint.resource == "r");
  CHECK_FALSE(hint.what.empty());
}

TEST_CASE("execd: the end of a service's main process is told, also by an executor that did not start it",
          "[execd][L1]") {
  Executor executor;
  executor.skip_without_cgroups();
  const std::string main = executor.scratch("main");
  executor.install("ocf/test", "forking",
                   "[ $1 = start ] || exit 0\n"
                   "setsid bash -c 'echo $$ > " +
                       main + "; sleep 1000 & echo $! > " + main +
                       "-child; sleep 1000; :' >/dev/null 2>&1 &\n"
                       "while [ ! -s " +
                       main + "-child ]; do sleep 0.01; done; exit 0");
  executor.start();
  {
    Client client{executor};
    REQUIRE(client.run(order(1, "forking", Action::start)).outcome.exit_code == 0);
  }
  executor.stop(SIGKILL);
  executor.start();
  Client client{executor};
  client.send(WatchResource{"r", AgentRef{"ocf", "test", "forking"}, {}});
  REQUIRE(client.run(order(2, "forking", Action::monitor)).outcome.exit_code == 0);
  kill(static_cast<pid_t>(number_in(main)), SIGKILL);
  const auto hint = std::get<ResourceHint>(client.wait_for(is_hint));
  CHECK(hint.resource == "r");
  CHECK_THAT(hint.what, Catch::Contains("main process"));
}

TEST_CASE("execd: what our own stop ends gives no hint", "[execd]") {
  Executor executor;
  executor.skip_without_cgroups();
  install_service(executor);
  executor.start();
  Client client{executor};
  REQUIRE(client.run(order(1, "service", Action::start)).outcome.exit_code == 0);
  client.send(WatchResource{"r", AgentRef{"ocf", "test", "service"}, {}});
  REQUIRE(client.run(order(2, "service", Action::stop)).outcome.exit_code == 0);
  CHECK(client.is_silent(100ms));
}

}  // namespace duet::test
