// SPDX-License-Identifier: Apache-2.0
// The runner with real programs that exit, die, hang and never stop writing.
#include "platform/process/run.hpp"

#include <csignal>

#include "tests/catch.hpp"
#include "tests/waiting.hpp"

namespace duet::test::running {

FinishedRun run_script(const std::string& script, ProgramRun run = {.command = {}, .limit = 60s}) {
  run.command = {"/bin/sh", "-c", script};
  return run_to_end(run).value();
}

TEST_CASE("run: a signal is no exit code", "[process]") {
  CHECK(run_script("exit 7").end == ProcessEnd{Ending::exited, 7});
  CHECK(run_script("ulimit -c 0; kill -BUS $$").end == ProcessEnd{Ending::signalled, SIGBUS});
  CHECK(ending_text({Ending::signalled, SIGKILL}) == "was killed by signal 9 (SIGKILL)");
  CHECK_FALSE(run_to_end({.command = {"/nonexistent"}}));
}

TEST_CASE("run: input arrives, and errors only on request", "[process]") {
  CHECK(run_script("cat; echo error >&2", {.command = {}, .input = "in"}).output == "in");
  CHECK(run_script("echo error >&2", {.command = {}, .errors = StandardError::with_output}).output == "error\n");
}

TEST_CASE("run: a hang and endless output end at the limits", "[process]") {
  const char* const script = GENERATE("sleep 60", "exec >&-; sleep 60", "yes");
  const FinishedRun ran = run_script(script, {.command = {}, .limit = 100ms, .output_max = 10});
  CHECK(ran.end.how == Ending::timed_out);
  CHECK(ran.output.size() <= 10);
}

TEST_CASE("run: much output blocks neither the program nor its caller", "[process]") {
  const FinishedRun ran = run_script("head -c 1000000 /dev/zero; yes &");
  CHECK(ran.end.succeeded());
  CHECK(ran.output.size() == 64UL * 1024);
  CHECK(run_script("yes", {.command = {}, .has_enough = [](std::string&) { return true; }}).end.how ==
        Ending::dismissed);
}

TEST_CASE("run: the caller chooses whether children survive", "[process]") {
  const pid_t survivor =
      std::stoi(run_script("sleep 1000 & echo $!", {.command = {}, .children_survive = true}).output);
  const pid_t killed = std::stoi(run_script("sleep 1000 & echo $!").output);
  CHECK(eventually([&] { return has_ended(killed); }));
  REQUIRE_FALSE(has_ended(survivor));
  kill(survivor, SIGKILL);
}

}  // namespace duet::test::running
