// SPDX-License-Identifier: Apache-2.0
// What `init` and `rollout` make of the files that the nodes report.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/cli/plan_file.hpp"

namespace duet::cli::test {

namespace {

struct SurveyedPair : FakeDaemon {
  std::map<std::string, std::optional<FileSurvey>> surveys;
  RollOutFile order;
  PlanFile draft{"new"};

  SurveyedPair() {
    view = tutorial_view();
    for (const char* node : {"server1", "server4"}) {
      surveys[node] = FileSurvey{
          {{"haproxy", "/etc/haproxy", PlaceKind::packaged, true}, {"nginx", "/etc/nginx", PlaceKind::packaged, true}},
          {{"haproxy/haproxy.cfg", "a"},
           {"haproxy/haproxy.cfg.bak", "a"},
           {"haproxy/own.map", node},
           {"haproxy/site.pem", "b"},
           {"nginx/site.pem", "c"}}};
    }
    admind.answer = [this](const SetupRequestBody& request, const auto&) {
      SetupResult result;
      if (const auto* wanted = std::get_if<RollOutFile>(&request)) order = *wanted;
      if (const auto* asked = std::get_if<DescribeNodes>(&request); asked && asked->examine && asked->examine->files) {
        NodeFacts facts;
        facts.examined.emplace().files = surveys.at(asked->names.at(0));
        result.nodes = {{asked->names.at(0), {}, facts, {}}};
      }
      return result;
    };
  }
  Printed run(const std::string& line) { return duet(*this, line, {.file_root = "/nonexistent"}); }
  Printed roll_out(const std::string& name) { return run("rollout " + name + ' ' + draft.path()); }
  [[nodiscard]] std::string compared() const {
    Attributes meta = view.effective.primitive("haproxy")->meta;
    return meta["ready-files"];
  }
};

}  // namespace

TEST_CASE_METHOD(SurveyedPair, "covered files: init compares the equal ones, and names the others", "[cli][init]") {
  const std::string init = std::string{"init TestCluster server4"} + GENERATE("", " --service=haproxy");
  CHECK_THAT(run(init + " --dry-run").out,
             Catch::Contains("duet resource meta haproxy ready-files=haproxy.cfg,site.pem"));
  CHECK(compared().empty());
  CHECK_THAT(run(init).err, Catch::Contains("not compared: own.map.") && !Catch::Contains("consent"));
  CHECK(compared() == "haproxy.cfg,site.pem");
  surveys.at("server4").value().places.at(0).writable = false;
  CHECK_THAT(run(init).err, Catch::StartsWith("unchanged") && Catch::Contains("on server4: duet consent give"));
}

TEST_CASE_METHOD(SurveyedPair, "covered files: rollout sends a name, and changes no configuration", "[cli][rollout]") {
  for (const char* word : {"haproxy.cfg", "/etc/haproxy/haproxy.cfg", "/etc/nginx/../haproxy//haproxy.cfg"}) {
    order = {};
    CHECK(roll_out(word).code == 0);
    CHECK((order.name == "haproxy/haproxy.cfg" && order.serving == std::vector<ObjectId>{"haproxy"}));
  }
  const Printed ambiguous = roll_out("site.pem");
  CHECK(ambiguous.code == 109);
  CHECK_THAT(ambiguous.err, Catch::Contains("/etc/haproxy/site.pem, /etc/nginx/site.pem"));
  CHECK_THAT(roll_out("/etc/haproxy2/a").err, Catch::Contains("duet consent give /etc/haproxy2/a"));
  CHECK_THAT(roll_out("/etc/nginx/site.pem").err, Catch::Contains("no resource has"));
  REQUIRE(run("resource meta haproxy ready-files=haproxy.cfg").code == 0);
  CHECK(roll_out("/etc/haproxy/own.map").code == 0);
  CHECK(roll_out("/etc/haproxy/new.pem").code == 0);
  CHECK(compared() == "haproxy.cfg");
}

TEST_CASE_METHOD(SurveyedPair, "covered files: a server that is not installed, or no resource", "[cli][rollout]") {
  CHECK_THAT(roll_out("/etc/apache2/ports.conf").err,
             Catch::Contains("no directory /etc/apache2") && !Catch::Contains("consent"));
  CHECK_THAT(roll_out("/etc/nginx/site.pem").err,
             Catch::Contains("edit the file on both nodes") && Catch::Contains("if haproxy reads it, add nginx to"));
}

TEST_CASE_METHOD(SurveyedPair, "covered files: a roll-out writes only the path that was named", "[cli][rollout]") {
  FileSurvey& own = surveys.at("server1").value();
  FileSurvey& theirs = surveys.at("server4").value();
  own.places.append_range(FilePlaces{{"conf", "/srv/one/conf", PlaceKind::typed, true},
                                     {"site.pem", "/srv/site.pem", PlaceKind::typed, true},
                                     {"main", "/srv/main", PlaceKind::line, true}});
  theirs.places.append_range(
      FilePlaces{{"conf", "/srv/two/conf", PlaceKind::typed, true}, {"main", "/opt/main", PlaceKind::line, true}});
  REQUIRE(run("resource meta haproxy ready-files=conf,site.pem,main").code == 0);
  for (const auto& [word, other] : {std::pair{"/srv/one/conf/a", "/srv/two/conf/a"},
                                    {"conf/a", "/srv/two/conf/a"},
                                    {"/srv/site.pem", "/etc/haproxy/site.pem"},
                                    {"/srv/main", "/opt/main"}}) {
    CHECK_THAT(roll_out(std::string{"--force "} + word).err, Catch::Contains(std::string{"would write "} + other));
    CHECK(order.name.empty());
  }
  CHECK(roll_out("main").code == 0);
}

TEST_CASE_METHOD(SurveyedPair, "covered files: the completion of rollout offers what a service reads",
                 "[cli][complete]") {
  CHECK_THAT(run("__complete rollout /").out, Catch::Contains("/etc/haproxy/site.pem\n") && !Catch::Contains("nginx"));
  CHECK(run("__complete rollout own").out == "own.map\n");
  CHECK(run("__complete rollout own.map /").out.empty());
}

}  // namespace duet::cli::test
