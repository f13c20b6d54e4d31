// SPDX-License-Identifier: Apache-2.0
// The commands of alerts: pcs's words and output, refusals, secrets, and alerts in a whole configuration.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/cli/plan_file.hpp"
#include "tests/unit/cli/schema.hpp"

namespace duet::cli::test {

namespace {

FakeDaemon with_alerts() {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  for (const char* line : {"alert create path=/bin/true description='to a file' options a='1 2' meta timeout=5s",
                           "alert recipient add alert value=/var/log/one",
                           "alert recipient add alert value=/var/log/two meta summary=true",
                           "alert create id=hook type=webhook url=https://ops.example/ secret=-"}) {
    const Printed done = duet(daemon, std::string{line}, {.input = {"canary"}});
    INFO(line << "\n" << done.err);
    REQUIRE(done.code == 0);
  }
  return daemon;
}

}  // namespace

TEST_CASE("alert: ids and output are those of pcs", "[cli][alert]") {
  FakeDaemon daemon = with_alerts();
  CHECK(duet(daemon, "alert config").out ==
        "Alerts:\n"
        " Alert: alert (path=/bin/true)\n"
        "  Description: to a file\n"
        "  Options: a=\"1 2\"\n"
        "  Meta options: timeout=5s\n"
        "  Recipients:\n"
        "   Recipient: alert-recipient (value=/var/log/one)\n"
        "   Recipient: alert-recipient-1 (value=/var/log/two)\n"
        "    Meta options: summary=true\n"
        " Alert: hook (type=webhook)\n"
        "  Options: secret=<hidden> url=https://ops.example/\n");
  CHECK(duet(daemon, "alert update alert description= options a= b=2").code == 0);
  CHECK(duet(daemon, "alert recipient update alert-recipient value=/var/log/three").code == 0);
  CHECK(duet(daemon, "alert recipient remove alert-recipient-1").code == 0);
  CHECK(duet(daemon, "alert remove hook").code == 0);
  const Alert left{"alert",      "/bin/true",         "",
                   {{"b", "2"}}, {{"timeout", "5s"}}, {{"alert-recipient", "/var/log/three"}}};
  CHECK(daemon.view.effective.alerts == std::vector{left});
  CHECK(duet(daemon, "alert delete alert").code == 0);
  CHECK(duet(daemon, "alert").out == "Alerts:\n No alerts defined\n");
}

TEST_CASE("alert: bad input is refused with its reason, and changes nothing", "[cli][alert]") {
  struct Refusal {
    const char* line;
    int code;
    const char* text;
  };
  FakeDaemon daemon = with_alerts();
  const ClusterConfig before = daemon.view.effective;
  for (const Refusal& row : std::vector<Refusal>{
           {"alert create id=x", 64, "either path=AGENT or type=webhook"},
           {"alert create path=/bin/true type=webhook", 64, "either path=AGENT or type=webhook"},
           {"alert create type=mail", 64, "alert_smtp.sh"},
           {"alert create paht=/bin/true", 64, "did you mean 'path'"},
           {"alert create path=true", 64, "is not absolute"},
           {"alert create path=/no/such/agent", 1, "No such file or directory"},
           {"alert create path=/etc/passwd", 1, "is not an executable file"},
           {"alert create path=/bin/true meta timout=5s", 64, "the meta options are"},
           {"alert create id=hook path=/bin/true", 108, "exists with other settings"},
           {"alert create type=webhook url=https://h/ secret=typed", 1, "secrets are not taken from the command line"},
           {"alert create type=webhook url=https://h/ ca-file=/no/such/ca", 1, "does not exist"},
           {"alert update hook path=/bin/true", 64, "cannot change between"},
           {"alert update alert path=/no/such/agent", 1, "cannot be run on server1"},
           {"alert update hok description=x", 105, "did you mean 'hook'"},
           {"alert delete alert none", 105, "no such alert"},
           {"alert recipient add alert value=/var/log/one", 108, "already exists"},
           {"alert recipient add alert id=hook value=x", 64, "another alert or recipient has this id"},
           {"alert recipient add hook value=ops@example.org", 64, "URL is not valid"},
           {"alert recipient delete hook", 105, "no such recipient"},
           {"alert test none", 105, "no such alert or recipient"}}) {
    const Printed done = duet(daemon, std::string{row.line});
    INFO(row.line);
    CHECK(done.code == row.code);
    CHECK_THAT(done.err, Catch::Contains(row.text));
  }
  CHECK(daemon.view.effective == before);
}

TEST_CASE("alert: no change makes a token cross the network without TLS", "[cli][alert][SEC-SECRET]") {
  FakeDaemon daemon = with_alerts();
  const Call typed{.input = {"canary"}};
  REQUIRE(duet(daemon, "alert create id=near type=webhook url=http://127.0.0.1:9/ token=-", typed).code == 0);
  REQUIRE(duet(daemon, "alert create id=far type=webhook url=http://ops.example/ secret=-", typed).code == 0);
  const ClusterConfig before = daemon.view.effective;
  for (const std::string line :
       {"alert create type=webhook url=http://ops.example/ token=-", "alert update far options token=-",
        "alert update near url=http://ops.example/", "alert recipient add near value=http://ops.example/",
        "alert create type=webhook url=http://ops.example/?token=canary"}) {
    INFO(line);
    const Printed done = duet(daemon, line + " --force --skip-check=agent", typed);
    CHECK(done.code == 1);
    CHECK_THAT(done.err, Catch::Contains("would send its token without TLS") && !Catch::Contains("canary"));
  }
  CHECK(daemon.view.effective == before);
}

TEST_CASE("alert: a stored token without TLS is a warning, and blocks no other change", "[cli][alert]") {
  FakeDaemon daemon = with_alerts();
  daemon.view.effective.alerts.at(1).options["url"] = "http://ops.example/?token=canary";
  daemon.view.committed.config = daemon.view.effective;
  const Printed verified = duet(daemon, "verify -v");
  CHECK_THAT(verified.out + verified.err, Catch::Contains("webhook hook sends nothing"));
  CHECK(duet(daemon, "resource meta VIP priority=1").code == 0);
  CHECK(duet(daemon, "alert update hook meta enabled=false").code == 0);
}

TEST_CASE("alert: an agent that the other node cannot run is refused, unless the check is skipped", "[cli][alert]") {
  FakeDaemon daemon = with_alerts();
  daemon.admind.answer = [](const SetupRequestBody& request, const auto&) {
    NodeFacts facts;
    facts.examined.emplace().agents = {
        {std::get<DescribeNodes>(request).examine.value_or(ExamineMachine{}).agents.at(0), true, "no such file"}};
    SetupResult result;
    result.nodes.push_back({"server4", {}, facts, {}});
    return result;
  };
  CHECK_THAT(duet(daemon, "alert create id=x path=/bin/false").err, Catch::Contains("cannot be run on server4"));
  CHECK(duet(daemon, "alert create id=x path=/bin/false --skip-check=agent").code == 0);
}

TEST_CASE("alert: export, restore and diff carry alerts, and nothing shows or sends their secrets",
          "[cli][alert][V1]") {
  FakeDaemon daemon = with_alerts();
  const ClusterConfig before = daemon.view.effective;
  CHECK(daemon.admind.secrets == std::vector<std::string>{"canary"});
  CHECK(before.alerts.at(1).options.at("secret").starts_with("secret:"));
  for (const char* line : {"config", "export", "export cmd", "cluster cib", "alert --output-format=json"}) {
    CHECK_THAT(duet(daemon, line).out, Catch::Contains("https://ops.example/") && !Catch::Contains("secret:"));
  }
  const PlanFile file{duet(daemon, "export").out};
  CHECK(against_schema(file.text()).empty());
  CHECK(duet(daemon, "alert delete alert").code == 0);
  CHECK(duet(daemon, "alert create id=more path=/bin/true").code == 0);
  CHECK_THAT(duet(daemon, "diff -f " + file.path()).out,
             Catch::Contains("- duet alert create path=/bin/true id=more\n"));
  CHECK(duet(daemon, "apply -f " + file.path()).code == 0);
  CHECK(daemon.view.effective.alerts.size() == 3);
  CHECK(duet(daemon, "config restore --yes " + file.path()).code == 0);
  CHECK(daemon.view.effective == before);
}

TEST_CASE("alert: a test shows each result, and fails if one does", "[cli][alert]") {
  FakeDaemon daemon = with_alerts();
  CHECK(duet(daemon, "alert test").code == 0);
  daemon.alert_results = {{"alert-recipient", ""}, {"hook", "timed out after 30s"}};
  const Printed done = duet(daemon, "alert test");
  CHECK(done.code == 1);
  CHECK(done.out == "alert-recipient: sent from server1\nhook: FAILED on server1: timed out after 30s\n");
}

}  // namespace duet::cli::test
