// SPDX-License-Identifier: Apache-2.0
// Which line of a failed service's log is quoted.
#include "core/agentapi/service_log.hpp"

#include "core/agentapi/agent_output.hpp"
#include "tests/catch.hpp"

namespace duet {

TEST_CASE("service log: the line that names the error is chosen", "[agentapi]") {
  struct Row {
    std::size_t chosen;
    std::vector<const char*> log;
  };
  const std::vector<Row> rows{
      {1,
       {"[NOTICE] (7) : haproxy version is 2.6", "[ALERT] (7) : config : parsing [h.cfg:31] : unknown keyword 'blance'",
        "[ALERT] (7) : config : Error(s) found in configuration file : h.cfg",
        "[ALERT] (7) : config : Fatal errors found in configuration."}},
      {1,
       {"[ALERT] (8) : backend 'web' has no server available!",
        "[ALERT] (7) : Current worker (8) exited with code 137"}},
      {0, {"nginx: [emerg] unknown directive lisen", "nginx: configuration file /etc/nginx/nginx.conf test failed"}},
      {1,
       {"AH00558: apache2: Could not reliably determine the name", "(98)Address already in use: AH00072: make_sock",
        "AH00015: Unable to open logs", "Action 'start' failed.", "The Apache error log may have more information."}},
      {1,
       {"Error: /bin/pg_ctl start -D /srv exited with status 1:", "LOG: unrecognized configuration parameter prot",
        "FATAL: configuration file \"postgresql.conf\" contains errors", "pg_ctl: could not start server",
        "Examine the log output."}},
      {0,
       {"LOG: could not bind IPv4 address", "HINT: Is another postmaster running?",
        "FATAL: could not create any TCP/IP sockets"}},
      {1, {"failed to warm the cache", "java.io.IOException: spool", "\tat Exceptions.raise(A.java:3)", "bye"}},
      {1, {"GET /error.html", "bad spool", " "}},
      {0, {"Fatal errors found in configuration."}}};
  for (const Row& row : rows) {
    std::vector<ServiceLine> lines;
    lines.reserve(row.log.size());
    for (const char* text : row.log) lines.push_back({text});
    CHECK(line_naming_error(lines) == row.log.at(row.chosen));
  }
  CHECK(line_naming_error({}).empty());
}

TEST_CASE("service log: a priority marks an error, and a colon continues it", "[agentapi]") {
  const std::vector<ServiceLine> ranked{{"licence   expired", true}, {"bye", false}};
  CHECK(line_naming_error(ranked) == "licence expired");
  const std::vector<ServiceLine> apache{
      {"Syntax error on line 5:"}, {"Invalid command 'Lisen'"}, {"Action 'start' failed."}};
  CHECK(line_naming_error(apache) == "Syntax error on line 5: Invalid command 'Lisen'");
}

TEST_CASE("service log: an init script that passes on a summary is explained too", "[agentapi]") {
  CHECK(last_error("[ALERT] unknown keyword\n[ALERT] Fatal errors found\n") == "[ALERT] unknown keyword");
}

}  // namespace duet
