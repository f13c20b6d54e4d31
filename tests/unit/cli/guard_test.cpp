// SPDX-License-Identifier: Apache-2.0
// What the options make of each class of objection, and that the commands leave this to judge().
#include "cli/change/guard/guard.hpp"

#include "cli/agents/catalog.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

/// `options` are names without dashes. `typed`: the answer on a terminal; absent for a script.
Printed judged(const Objections& objections, const std::string& options, const std::optional<std::string>& typed = {}) {
  Printed printed;
  cli::Machine machine;
  machine.input_is_terminal = typed.has_value();
  machine.read_line = [&](bool) { return typed; };
  const Sink sink{[&](std::string_view text) { printed.err += text; }};
  Shell shell{sink, sink, machine, nullptr, nullptr, nullptr};
  const std::vector<std::string> names = words_of(options);
  Invocation call;
  for (const std::string& name : names) call.options.emplace_back(name, name == "skip-check" ? "values" : "");
  shell.force = call.has("force");
  shell.yes = call.has("yes");
  auto verdict = cli::judge(shell, call, objections);
  if (shell.held_refusal) {
    printed.out = "preview";
    verdict = std::unexpected(*shell.held_refusal);
  }
  if (verdict) return printed;
  shell.fail(verdict.error());
  printed.code = static_cast<int>(verdict.error().code);
  return printed;
}

Objection objection_of(Weight weight, const std::string& what = "it is odd") {
  return {Check::values, weight, {.code = Exit::usage, .what = what, .why = "of its value"}, "sure"};
}

}  // namespace

TEST_CASE("guard: each class against each option", "[cli][guard]") {
  const std::vector<std::string> options{"", "yes", "force", "safe", "safe no-strict", "safe force", "skip-check"};
  const std::vector<std::pair<Weight, std::vector<int>>> codes{
      {Weight::warning, {0, 0, 0, 0, 0, 0, 0}},        {Weight::side_effect, {0, 0, 0, 107, 107, 107, 0}},
      {Weight::move, {0, 0, 0, 107, 0, 107, 0}},       {Weight::doubt, {0, 0, 0, 107, 107, 107, 0}},
      {Weight::question, {107, 0, 0, 107, 107, 0, 0}}, {Weight::outage, {107, 107, 0, 107, 107, 107, 0}},
      {Weight::flaw, {64, 64, 0, 64, 64, 0, 0}},       {Weight::veto, {64, 64, 64, 64, 64, 64, 0}}};
  for (const auto& [weight, expected] : codes) {
    for (std::size_t i = 0; i < options.size(); ++i) {
      CAPTURE(static_cast<int>(weight), options[i]);
      CHECK(judged({objection_of(weight)}, options[i]).code == expected[i]);
      const Printed dry = judged({objection_of(weight)}, options[i] + " dry-run");
      CHECK(dry.code == expected[i]);
      CHECK((dry.out == "preview") == (expected[i] == 107));
    }
  }
}

TEST_CASE("guard: what is let through is printed, unless it is harmless", "[cli][guard]") {
  CHECK(judged({objection_of(Weight::flaw, "one"), objection_of(Weight::outage, "two")}, "force").err ==
        "Warning: --force overrides: one: of its value\nWarning: --force overrides: two: of its value\n");
  CHECK(judged({objection_of(Weight::flaw)}, "skip-check").err ==
        "Warning: --skip-check overrides: it is odd: of its value\n");
  CHECK(judged({objection_of(Weight::warning)}, "force").err == "Warning: it is odd\n");
  CHECK(judged({objection_of(Weight::doubt)}, "").err == "Warning: it is odd\n");
  CHECK(judged({objection_of(Weight::side_effect), objection_of(Weight::move)}, "").err.empty());
  CHECK(judged({{Check::agent, Weight::flaw, {.what = "another check"}}}, "skip-check").code == 1);
}

TEST_CASE("guard: a terminal asks, but not in a dry run or before a refusal", "[cli][guard]") {
  const Objection question = objection_of(Weight::question);
  CHECK(judged({question}, "", "sure").code == 0);
  CHECK(judged({question}, "", "no").code == 107);
  CHECK(judged({question}, "dry-run", "no").err == "Warning: this needs --yes: it is odd\n");
  CHECK_THAT(judged({question, objection_of(Weight::flaw)}, "", "sure").err, !Catch::Contains("Type sure"));
}

TEST_CASE("guard: --skip-check refuses an unknown id", "[cli][guard]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const Printed printed = duet(daemon, "resource create D Dummy --skip-check=agent --skip-check=adress");
  CHECK(printed.code == 64);
  CHECK_THAT(printed.err, Catch::Contains("did you mean 'address'"));
  CHECK(daemon.requests.empty());
}

TEST_CASE("guard: --force runs the checks, and prints each flaw", "[cli][guard]") {
  FakeDaemon daemon;
  daemon.view = empty_view();
  daemon.admind.down = GENERATE(false, true);
  const Printed printed = duet(daemon, "resource create V IPaddr2 ip=1 odd=2 even=3 --force");
  CHECK(printed.code == 0);
  for (const std::string flaw : {"ip '1' is not an address", "'odd' is not a parameter", "'even' is not a parameter"})
    CHECK_THAT(printed.err, Catch::Contains("--force overrides: " + flaw));
  CHECK(daemon.requests.size() == 1);
}

TEST_CASE("guard: --force tests a fence device, and a dry run fails with it", "[cli][guard]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.trial[1].fault = TrialFault::no_answer;
  const std::string line = "stonith update vmfence pcmk_delay_max=5s";
  CHECK(duet(daemon, line + " --yes").code == 1);
  CHECK(duet(daemon, line + " --dry-run").code == 1);
  const Printed forced = duet(daemon, line + " --force");
  CHECK(forced.code == 0);
  CHECK_THAT(forced.err, Catch::Contains("--force overrides: vmfence: no answer on server4"));
  CHECK(daemon.tried.size() == 3);
}

TEST_CASE("guard: a dry run reaches the questions and the veto of the command", "[cli][guard]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.state.nodes[server4].membership = {};
  const std::string line = "stonith confirm server4 --dry-run";
  const Printed unanswered = duet(daemon, line);
  CHECK(unanswered.code == 107);
  CHECK_THAT(unanswered.out, Catch::Contains("server4 would be considered off"));
  CHECK(duet(daemon, line + " --yes").code == 0);
  daemon.power_state.error = Error{Errc::dangerous, "server4 is on"};
  CHECK(duet(daemon, line + " --force").code == 107);
  CHECK(duet(daemon, line + " --yes --skip-check=agent --skip-check=power-state").code == 0);
  CHECK(daemon.requests.empty());
}

}  // namespace duet::cli::test
