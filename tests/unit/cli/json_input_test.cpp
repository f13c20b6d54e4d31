// SPDX-License-Identifier: Apache-2.0
// Configuration files as people and their tools write them.
#include "cli/shell/config_file.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/cli/plan_file.hpp"

namespace duet::cli::test {

namespace {

std::string config_with(const std::string& members) {
  return R"({"schema": "duet.config/1", )" + members + "}";
}

std::string error_of_json(const std::string& text) {
  const auto read = parse_config_json(text);
  REQUIRE_FALSE(read);
  CHECK(read.error().code == Exit::data);
  return read.error().what;
}

}  // namespace

TEST_CASE("apply: takes bare numbers and booleans, and a file with only what it needs", "[cli][json]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const PlanFile file{"\xEF\xBB\xBF" + config_with(R"(
    "properties": {"stop-all-resources": false, "stonith-timeout": 90}, "groups": null, "resource_defaults": [],
    "nodes": [{"name": "server4", "attributes": {"version": 1.10}}],
    "resources": [{"id": "web", "agent": "systemd:nginx", "meta": {"priority": -5},
                   "operations": [{"action": "monitor", "options": {"interval": 10}}]}],
    "constraints": {"location": [{"id": "l", "resource": "web", "node": "server1", "score": 50}],
                    "order": [{"id": "o", "first": "VIP", "then": "web"}],
                    "colocation": [{"id": "c", "resource": "web", "with": "VIP"}]})")};
  const Printed done = duet(daemon, "apply -f " + file.path());
  CAPTURE(done.err);
  REQUIRE(done.code == 0);
  const ClusterConfig& config = daemon.view.effective;
  CHECK(config.properties == Attributes{{"stonith-timeout", "90"}, {"stop-all-resources", "false"}});
  CHECK(config.node(server4)->attributes.at("version") == "1.10");
  CHECK(config.primitive("web")->meta.at("priority") == "-5");
  CHECK(config.primitive("web")->operations.at(0).interval == 10s);
  CHECK(config.locations == std::vector<LocationConstraint>{{"l", "web", server1, Score{50}}});
  CHECK(config.orders == std::vector<OrderConstraint>{{"o", "VIP", "web"}});
  CHECK(config.colocations.at(0).score == Score::infinity());
  CHECK(config.group("hagroup") != nullptr);
  CHECK(duet(daemon, "apply -f " + file.path()).err == "unchanged\n");
}

TEST_CASE("configuration file: a syntax error has its line and column, and shows no value", "[cli][json]") {
  CHECK_THAT(error_of_json("{\r\n  \"\xC3\xA4\": 1,\r\n  \"\xC3\xB6\": 2,}"),
             Catch::StartsWith("invalid JSON in line 3, column 10: unexpected '}'"));
  CHECK_THAT(error_of_json("{\n\"passwd\": \"s3cret\n}"),
             Catch::StartsWith("invalid JSON in line 2, column 18") && !Catch::Contains("s3cret"));
  CHECK_THAT(error_of_json(""), Catch::StartsWith("it is empty"));
  CHECK_THAT(error_of_json(std::string{"\xFF\xFE{\0}\0", 6}), Catch::Contains("UTF-16"));
}

TEST_CASE("configuration file: what would be lost in silence is refused, with its place", "[cli][json]") {
  const auto resource = [](const std::string& rest) {
    return error_of_json(config_with(R"("resources": [{"id": "web", "agent": "systemd:nginx", )" + rest + "}]"));
  };
  CHECK(resource(R"("parameter": {})") == "resources[web]: unknown key 'parameter'; did you mean 'parameters'?");
  CHECK(resource(R"("meta": {"priority": 1, "priority": 2})") == "'priority' is given twice in one object of web");
  CHECK(resource(R"("operations": [{"action": "monitor", "interval": 5}])") ==
        "resources[web]: operations[0]: 'interval' belongs into 'options'");
  CHECK(error_of_json(config_with(R"("resources": [{"id": "web"}])")) == "resources[web]: 'agent' is missing");
  CHECK(error_of_json(config_with(R"("groups": ["web"])")) == "groups[0]: it must be an object");
}

TEST_CASE("configuration file: a list may reach its limit, and commas in strings do not count", "[cli][json]") {
  const std::string one = R"({"id": "r", "agent": "systemd:a", "meta": {"note": "\",[{\\"}})";
  std::string list = one;
  for (int count = 1; count < 1000; ++count) list += "," + one;
  CHECK(parse_config_json(config_with(R"("resources": [)" + list + "]")).value().primitives.size() == 1000);
  const auto over = parse_config_json(config_with(R"("resources": [)" + list + ",\n" + one + "]"));
  REQUIRE_FALSE(over);
  CHECK(over.error().why == "line 1: 'resources' exceeds the limit of 1000 entries");
}

TEST_CASE("configuration file: the format of another tool is named", "[cli][json]") {
  for (const char* text : {"node 1: a\n", "\xEF\xBB\xBF# saved\r\n\r\nprimitive\tVIP IPaddr2\r\n",
                           "root@a:~# crm configure show\n\x1b[33mnode\x1b[0m a\n"}) {
    CHECK_THAT(error_of_json(text), Catch::Contains("crmsh"));
  }
  CHECK_THAT(error_of_json("Cluster Name: web\n"), Catch::Contains("pcs config"));
  CHECK_THAT(error_of_json("BZh91AY"), Catch::Contains("compressed"));
}

TEST_CASE("apply: warns of a key that it ignores", "[cli][json]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const PlanFile file{config_with(R"("tags": [])")};
  CHECK(duet(daemon, "apply -f " + file.path()).err == "Warning: unknown key 'tags' is ignored\nunchanged\n");
}

}  // namespace duet::cli::test
