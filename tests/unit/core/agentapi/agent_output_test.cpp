// SPDX-License-Identifier: Apache-2.0
// Lines as the libraries of real agents write them.
#include "core/agentapi/agent_output.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("agent output: time stamp and severity are taken off a line", "[agentapi]") {
  const auto lines = agent_lines(
      "Dec 28 23:00:01 INFO: starting\n\n \r\n"
      "azure-events(ev)[17]:\tDec 28 23:00:01 WARNING: slow\r\n"
      "2026-12-28 23:00:01,123 ERROR: no answer\n"
      "psql: ERROR: at 23:00:01 sharp\nocf-exit-reason:gone");
  REQUIRE(lines.size() == 5);
  using Severity = AgentLine::Severity;
  const std::vector<AgentLine> expected{{Severity::info, "starting"},
                                        {Severity::warning, "slow"},
                                        {Severity::error, "no answer"},
                                        {Severity::plain, "psql: ERROR: at 23:00:01 sharp"},
                                        {Severity::error, "gone"}};
  for (std::size_t i = 0; i < lines.size(); ++i) {
    CHECK(std::string{lines[i].text} == std::string{expected[i].text});
    CHECK(lines[i].severity == expected[i].severity);
  }
}

TEST_CASE("agent output: the last error is not hidden by what follows it", "[agentapi]") {
  CHECK(last_error("").empty());
  CHECK(last_error("INFO: all is well\n").empty());
  CHECK(last_error("ERROR: first\nnoise\nDec 28 23:00:01 ERROR: second\nINFO: cleaning up\nWARNING: w") == "second");
  CHECK(last_error("ERROR: licence expired\ncannot open spool\n") == "licence expired; cannot open spool");
  CHECK(last_error("one\ntwo\x1b\n") == "two\\x1b");
  CHECK(last_error("WARNING: only this\n") == "only this");
  CHECK(last_error("ERROR: " + std::string(9000, 'x') + '\n' + std::string(9000, '\x01')).size() <= 360);
}

}  // namespace duet
