// SPDX-License-Identifier: Apache-2.0
// import of keepalived.conf: its arguments and its files.
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/cli/furnished.hpp"
#include "tests/unit/cli/plan_file.hpp"
#include "tests/unit/cli/schema.hpp"

namespace duet::cli::test {

namespace {

std::string keepalived_text(const std::string& settings) {
  return "vrrp_instance web {\n" + settings + "\nvirtual_ipaddress { 192.0.2.10/24 }\n}\n";
}

}  // namespace

TEST_CASE("import: both nodes' keepalived.conf become a file of commands", "[cli][keepalived]") {
  FakeDaemon daemon;
  const PlanFile one{keepalived_text("priority 90")};
  const PlanFile four{keepalived_text("priority 120\nnotify /usr/bin/true")};
  const PlanFile written{""};
  const std::string words = "import server1=" + one.path() + " server4=" + four.path() + " " + written.path();
  const Printed printed = duet(daemon, words + " --output-format=json");
  CHECK(printed.code == 0);
  CHECK(against_schema(printed.out).empty());
  const auto json = nlohmann::json::parse(printed.out);
  CHECK(json["commands"] == written.text());
  CHECK(json["permits"]["server1"] == nlohmann::json::array({"notify web-any /bin/true"}));
  CHECK_THAT(written.text(), Catch::Contains("duet constraint location web prefers server1=90 server4=120\n"));
  CHECK(daemon.requests.empty());
}

TEST_CASE("import: one keepalived.conf is this node's, and corosync.conf names the other", "[cli][keepalived]") {
  FakeDaemon daemon;
  const PlanFile one{keepalived_text("state MASTER\npriority 90")};
  const auto import = [&](const std::string& words, const Call& call) { return duet(daemon, "import " + words, call); };
  CHECK_THAT(import(one.path(), {.corosync_conf = corosync_conf, .host_name = "server4.example.org"}).out,
             Catch::Contains("prefers server4=90 server1=89") && Catch::Contains("is a guess"));
  CHECK_THAT(import("a=" + one.path() + " b=", {}).out, Catch::Contains("prefers a=90 b=89"));
  CHECK_THAT(import(one.path(), {}).err, Catch::Contains("server1 and OTHER-NODE"));
  CHECK(import("a=" + one.path() + " a=", {}).code == 64);
}

TEST_CASE("import: a second keepalived.conf without a node's name is not overwritten", "[cli][keepalived]") {
  FakeDaemon daemon = furnished();
  const PlanFile one{keepalived_text("priority 90")};
  const PlanFile four{keepalived_text("priority 80")};
  const Printed printed = duet(daemon, "import " + one.path() + " " + four.path());
  CHECK(printed.code == 64);
  CHECK_THAT(printed.err, Catch::Contains("NODE=FILE NODE=FILE"));
  CHECK(four.text() == keepalived_text("priority 80"));
  CHECK_THAT(duet(daemon, "apply -f " + one.path()).err, Catch::Contains("it is a keepalived.conf"));
}

TEST_CASE("import: more than a cluster can hold is a loss", "[cli][keepalived]") {
  FakeDaemon daemon;
  const auto import = [&](const std::string& count) {
    const PlanFile file{"global_defs {}\n~SEQ(N, " + count +
                        ") vrrp_instance v$N { virtual_ipaddress { 192.0.2.$N } notify /bin/true }"};
    return duet(daemon, "import " + file.path());
  };
  CHECK(import("100").code == 0);
  CHECK_THAT(import("101").out, Catch::Contains("101 resources with notify scripts, and a cluster can have 100"));
}

TEST_CASE("import: a copy's includes are looked for beside it, and a missing one is a loss", "[cli][keepalived]") {
  FakeDaemon daemon;
  const PlanFile part{keepalived_text("")};
  const std::string name = std::filesystem::path{part.path()}.filename();
  const PlanFile found{"include /etc/keepalived/{" + name + ",nothing}\n"};
  CHECK(duet(daemon, "import " + found.path()).code == 0);
  const PlanFile missing{"include " + name + "\ninclude /etc/keepalived/nothing.d/*.conf\n"};
  const Printed printed = duet(daemon, "import " + missing.path());
  CHECK(printed.code == 1);
  CHECK_THAT(printed.out, Catch::Contains(":2: include /etc/keepalived/nothing.d/*.conf: no file matches"));
  const PlanFile broken{keepalived_text("priority {{ priority }}")};
  CHECK(duet(daemon, "import " + broken.path()).code == 65);
  const PlanFile empty{""};
  CHECK_THAT(duet(daemon, "import a=" + empty.path()).err, Catch::Contains("it is empty"));
}

}  // namespace duet::cli::test
