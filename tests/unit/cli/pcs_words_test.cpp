// SPDX-License-Identifier: Apache-2.0
// The syntax that pcs scripts use, and the output that they expect.
#include <algorithm>

#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/cli/plan_file.hpp"
#include "tests/unit/cli/schema.hpp"

namespace duet::cli::test {

namespace {

struct PcsCaller {
  FakeDaemon daemon;

  PcsCaller() { daemon.view = tutorial_view(); }
  Printed pcs(const std::string& line, int code = 0) {
    Printed printed = duet(daemon, line, {.as_pcs = true});
    INFO(line << "\n" << printed.err);
    REQUIRE(printed.code == code);
    return printed;
  }
  [[nodiscard]] const ClusterConfig& config() const { return daemon.view.effective; }
};

}  // namespace

TEST_CASE_METHOD(PcsCaller, "as pcs: errors and roles have the words that Ansible looks for", "[cli]") {
  CHECK_THAT(pcs("resource remove gone", 105).err, Catch::Contains("does not exist"));
  CHECK_THAT(pcs("resource create VIP ocf:heartbeat:Dummy --force", 108).err, Catch::Contains("already exists"));
  pcs("resource create db ocf:heartbeat:Dummy promotable --force");
  pcs("constraint colocation add hagroup with Master db-clone");
  CHECK_THAT(duet(daemon, "cluster cib").out, Catch::Contains(R"(with-rsc-role="Promoted")"));
  const PlanFile copy{pcs("cluster cib").out};
  pcs("-f " + copy.path() + " resource disable VIP");
  CHECK_THAT(copy.text(), Catch::Contains(R"(with-rsc-role="Master")"));
  pcs("cluster cib-push " + copy.path());
  CHECK(config().colocations.at(0).with_role == ResourceRole::promoted);
}

TEST_CASE_METHOD(PcsCaller, "patterns: a location applies to what matches, and a repeat adds what is new", "[cli]") {
  const std::string rest = GENERATE("prefers server1=5", "rule score=5 defined rack");
  pcs("resource create web1 ocf:heartbeat:Dummy");
  CHECK_THAT(pcs("constraint location regexp%^web " + rest).err, Catch::Contains("matches now: web1"));
  pcs("resource create web2 ocf:heartbeat:Dummy");
  pcs("constraint location regexp%^web " + rest);
  CHECK(config().locations.size() + config().rules.size() == 2);
  pcs("constraint location regexp%^db " + rest, 105);
  pcs("constraint location regexp%( " + rest, 64);
  pcs("constraint location resource%hagroup " + rest);
}

TEST_CASE_METHOD(PcsCaller, "patterns: the targets of fencing levels", "[cli]") {
  pcs("node attribute server4 rack=2");
  pcs("stonith level add 1 regexp%^server vmfence");
  pcs("stonith level add 2 attrib%rack=2 vmfence");
  CHECK(config().levels.size() == 3);
  pcs("stonith level delete 1 target node%server1 stonith vmfence");
  CHECK(config().levels.size() == 2);
  pcs("stonith level clear attrib%rack=3", 105);
  pcs("stonith level clear attrib%rack=2");
  CHECK(config().levels.empty());
}

TEST_CASE_METHOD(PcsCaller, "resource-discovery: a resource runs only on its exclusive nodes", "[cli]") {
  pcs("constraint location add one hagroup server1 5 resource-discovery=sometimes", 64);
  pcs("constraint location add one hagroup server1 5 resource-discovery=exclusive");
  const std::vector<LocationRule> ban{{"one-exclusive", "hagroup", "#uname ne server1", Score::minus_infinity()}};
  pcs("constraint location hagroup prefers server4=50");
  CHECK(config().rules == ban);
  SECTION("a second one, in a script that runs twice") {
    for (int run = 0; run < 2; ++run) {
      pcs("constraint location hagroup prefers server4=50");
      pcs("constraint location add one hagroup server1 5 resource-discovery=exclusive");
      pcs("constraint location add two hagroup server4 3 resource-discovery=exclusive");
      CHECK(std::ranges::count(config().rules, Score{0}, &LocationRule::score) == 2);
    }
    pcs("constraint delete two");
    CHECK(config().rules == ban);
  }
  SECTION("its deletion") {
    pcs("constraint delete one");
    CHECK(config().rules.empty());
  }
}

TEST_CASE_METHOD(PcsCaller, "patterns: a location neither replaces a plain one nor is replaced by it", "[cli]") {
  pcs("constraint location hagroup avoids server4");
  pcs("constraint location regexp%^ha prefers server4=20");
  pcs("constraint location regexp%^ha prefers server4=50");
  pcs("constraint location add away regexp%p$ server1 -INFINITY --force");
  pcs("constraint location hagroup prefers server1=50");
  CHECK(config().locations.at(0).score == Score::minus_infinity());
  REQUIRE(config().rules.size() == 2);
  CHECK(config().rules[0].score == Score{50});
  CHECK(config().rules[1] == LocationRule{"away-hagroup", "hagroup", "#uname eq server1", Score::minus_infinity()});
  CHECK_THAT(pcs("constraint delete away", 105).err, Catch::Contains("duet constraint delete away-hagroup"));
  const Printed replaced = pcs("constraint location hagroup prefers server4=1");
  CHECK_THAT(replaced.out + replaced.err,
             Catch::Contains("replaces the constraint location-hagroup-server4--INFINITY"));
}

TEST_CASE_METHOD(PcsCaller, "tags: a constraint that is added to a copy of the CIB can name one", "[cli]") {
  pcs("tag create front hagroup");
  std::string text = pcs("cluster cib").out;
  text.insert(text.find("</constraints>"), "<rsc_location id='l' rsc='front' node='server4' score='-5'/>");
  const PlanFile copy{text};
  pcs("cluster cib-push " + copy.path());
  CHECK(config().locations == std::vector<LocationConstraint>{{"l", "hagroup", NodeId{2}, Score{-5}}});
}

TEST_CASE_METHOD(PcsCaller, "tags: one name stands for several resources, and ends with the last", "[cli]") {
  const ClusterConfig untagged = config();
  pcs("tag create VIP haproxy", 108);
  pcs("tag create front gone", 105);
  pcs("resource create web ocf:heartbeat:Dummy");
  pcs("tag create front web hagroup");
  CHECK_THAT(pcs("tag create front web hagroup").err, Catch::Contains("unchanged"));
  pcs("tag create front web", 108);
  CHECK_THAT(pcs("resource create web ocf:heartbeat:Dummy").err, Catch::Contains("unchanged"));
  pcs("tag update front add VIP --before=web remove hagroup");
  CHECK(pcs("tag").out == "front\n  VIP\n  web\n");
  CHECK(against_schema(pcs("tag --output-format=json").out).empty());
  pcs("resource disable front");
  CHECK(config().primitive("web")->meta.at("target-role") == "Stopped");
  CHECK_FALSE(config().primitive("haproxy")->meta.contains("target-role"));
  pcs("resource enable front");
  pcs("resource delete web --no-stop --yes");
  pcs("tag update front remove VIP", 64);
  pcs("tag delete front");
  CHECK(config() == untagged);
}

TEST_CASE_METHOD(PcsCaller, "tracing: OCF scripts take its parameters, and other agents refuse them", "[cli]") {
  pcs("resource create one ocf:heartbeat:Dummy trace_dir=/traces");
  CHECK_THAT(pcs("resource update one trace_ra=1 trace_file=/root/trace").err, Catch::Contains("secret parameters"));
  CHECK(config().primitive("one")->parameters.size() == 3);
  for (const char* bad : {"trace_ra=y", "trace_file=trace", "trace_file=/trace", "'trace_dir=/a b'"}) {
    pcs(std::string{"resource update one "} + bad, 64);
  }
  pcs("resource update one trace_ra= trace_file= trace_dir=");
  CHECK(config().primitive("one")->parameters.empty());
  CHECK_THAT(pcs("resource update haproxy trace_ra=1", 1).err, Catch::Contains("shell scripts"));
  pcs("resource create own ocf:duet:IPaddr2 ip=192.168.122.7 trace_ra=1", 1);
}

TEST_CASE_METHOD(PcsCaller, "--future: group is a keyword, and meta after clone is for the clone", "[cli]") {
  pcs("resource create one Dummy group master meta priority=1 --future");
  pcs("resource create two Dummy group master before one --future");
  CHECK(config().group("master")->members == std::vector<ObjectId>{"two", "one"});
  CHECK(config().primitive("one")->meta.at("priority") == "1");
  pcs("resource create newer Dummy meta priority=1 clone meta priority=2 --future");
  CHECK(config().primitive("newer")->meta.at("priority") == "1");
  CHECK(config().clone("newer-clone")->meta.at("priority") == "2");
  pcs("resource create older Dummy clone meta priority=2");
  CHECK(config().primitive("older")->meta.at("priority") == "2");
  pcs("resource create late Dummy clone op monitor interval=5s --future", 64);
}

TEST_CASE_METHOD(PcsCaller, "influence: it sets critical, unless that would change another bond", "[cli]") {
  pcs("resource create one Dummy");
  pcs("resource create two Dummy");
  const std::string add = "constraint colocation add ";
  pcs(add + "two with one influence=perhaps", 64);
  SECTION("a mandatory colocation") {
    CHECK_THAT(pcs(add + "two with one score=INFINITY influence=false").err, Catch::Contains("critical=false of two"));
    CHECK(config().primitive("two")->meta.at("critical") == "false");
    CHECK_THAT(pcs(add + "two with one influence=false").err, Catch::Contains("unchanged"));
    pcs(add + "two with one influence=true");
    CHECK(config().primitive("two")->meta.at("critical") == "true");
    CHECK(config().colocations.size() == 1);
  }
  SECTION("a preference") {
    CHECK_THAT(pcs(add + "two with one influence=false score=50").err, Catch::Contains("no effect"));
    CHECK_FALSE(config().primitive("two")->meta.contains("critical"));
  }
  SECTION("other bonds") {
    CHECK_THAT(pcs(add + "haproxy with one influence=false", 1).err, Catch::Contains("group hagroup"));
    pcs(add + "two with hagroup id=first");
    CHECK_THAT(pcs(add + "two with one influence=false", 1).err, Catch::Contains("constraint first"));
    pcs("resource meta two critical=false");
    pcs(add + "two with one influence=false");
  }
}

TEST_CASE_METHOD(PcsCaller, "constraints: those of a resource that is cloned later go by either name", "[cli]") {
  const std::string name = GENERATE(as<std::string>{}, "one", "one-clone");
  pcs("resource create one Dummy");
  pcs("constraint colocation add one with hagroup");
  pcs("constraint order hagroup then one");
  pcs("resource clone one");
  pcs("constraint colocation delete VIP " + name, 105);
  pcs("constraint colocation delete hagroup " + name);
  pcs("constraint order delete " + name);
  CHECK(config().colocations.empty());
  CHECK(config().orders.empty());
}

TEST_CASE_METHOD(PcsCaller, "status query: nodes, members, type and index are printed for scripts", "[cli]") {
  const auto query = [&](const std::string& words, int code = 0) {
    return pcs("status query resource " + words, code).out;
  };
  CHECK(query("VIP get-nodes") == "server1\n");
  CHECK(query("hagroup get-nodes") == "server1\n");
  CHECK(query("hagroup get-members") == "VIP\nhaproxy\n");
  CHECK(query("hagroup get-type") == "group\n");
  CHECK(query("vmfence get-type") == "primitive\n");
  CHECK(query("haproxy get-index-in-group") == "1\n");
  stop_everywhere(daemon.view, "haproxy");
  CHECK(query("haproxy get-nodes") == "\n");
  pcs("resource create db ocf:heartbeat:Dummy promotable --force");
  CHECK(query("db-clone get-type") == "clone promotable\n");
  CHECK(query("db-clone get-members") == "db\n");
  for (const char* words : {"VIP get-members", "db get-index-in-group", "VIP is-in-bundle"}) query(words, 1);
  for (const char* words : {"VIP get-node", "VIP get-nodes server1"}) query(words, 64);
  query("gone get-nodes", 105);
}

}  // namespace duet::cli::test
