// SPDX-License-Identifier: Apache-2.0
// A changed service check is tried where its resource runs, before the commit.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

/// The tutorial's pair with haproxy on server4. A check fails if its script's name begins with "bad".
struct CheckedPair : FakeDaemon {
  std::vector<std::string> trials;  ///< "SCRIPT@NODE"

  CheckedPair() {
    view = tutorial_view();
    for (const char* id : {"VIP", "haproxy"}) run_on(view, id, server4);
    haproxy().meta["check-script"] = "good";
    admind.answer = [this](const SetupRequestBody& request, const auto&) {
      const auto& wanted = std::get<DescribeNodes>(request);
      SetupResult result;
      for (const std::string& name : wanted.names) {
        NodeFacts facts;
        facts.examined.emplace();
        for (const TryCheck& check : wanted.examine.value().checks) {
          const std::string& script = check.settings.at("check-script");
          trials.push_back(std::string{script}.append("@").append(name));
          facts.examined->checks.push_back({script != "unlisted", script.starts_with("good") ? "" : "no luck"});
        }
        result.nodes.push_back({name, {}, facts, {}});
      }
      return result;
    };
  }
  Primitive& haproxy() { return view.effective.primitives.back(); }
  Printed set(const std::string& words) { return duet(*this, "resource meta haproxy check-script=" + words); }
};

}  // namespace

TEST_CASE_METHOD(CheckedPair, "check trial: one that passes is asked where the resource runs", "[cli][checks]") {
  std::vector<std::string> expected{"good2@server4"};
  SECTION("on the other node") {}
  SECTION("on both") {
    REQUIRE(duet(*this, "resource group remove hagroup haproxy --force").code == 0);
    REQUIRE(duet(*this, "resource clone haproxy --force").code == 0);
    view.state.resources["haproxy"].on[server1] = view.state.resources["haproxy"].on[server4];
    expected.insert(expected.begin(), "good2@server1");
  }
  const Printed done = set("good2 --safe");
  CHECK(done.code == 0);
  CHECK(done.err.empty());
  CHECK(trials == expected);
}

TEST_CASE_METHOD(CheckedPair, "check trial: one that fails needs --force", "[cli][checks]") {
  for (const char* option : {"", " --yes", " --dry-run", " --safe --force"}) {
    const Printed refused = set(std::string{"bad"} + option);
    CHECK(refused.code == 107);
    CHECK_THAT(refused.err, Catch::Contains("fails on server4, so haproxy would be restarted"));
  }
  CHECK(haproxy().meta["check-script"] == "good");
  CHECK_THAT(set("bad --force").err, Catch::Contains("--force overrides: the new check of haproxy fails"));
  CHECK(haproxy().meta["check-script"] == "bad");
}

TEST_CASE_METHOD(CheckedPair, "check trial: what would restart nothing more is a doubt", "[cli][checks]") {
  std::string script = "bad";
  SECTION("the present check fails too") {
    haproxy().meta["check-script"] = "bad0";
  }
  SECTION("in maintenance") {
    view.effective.properties["maintenance-mode"] = "true";
  }
  SECTION("failures are ignored") {
    for (Operation& one : haproxy().operations) one.on_fail = OnFail::ignore;
  }
  SECTION("the check cannot run") {
    script = "unlisted";
  }
  SECTION("no duet-admind") {
    admind.down = true;
  }
  CHECK(set(script + " --safe").code == 107);
  const Printed done = set(script);
  CHECK(done.code == 0);
  CHECK_THAT(done.err, Catch::Contains("Warning: the new check of haproxy"));
}

TEST_CASE_METHOD(CheckedPair, "check trial: --safe lets an untried check replace one that fails", "[cli][checks]") {
  admind.down = true;
  view.state.nodes[server4].fitness.mute = {"haproxy"};
  CHECK(set("good2 --safe").code == 0);
}

TEST_CASE_METHOD(CheckedPair, "check trial: nothing is asked in vain", "[cli][checks]") {
  std::string words = "bad";
  SECTION("--skip-check") {
    words += " --skip-check=service";
  }
  SECTION("a resource that does not run") {
    stop_everywhere(view, "haproxy");
  }
  SECTION("a resource that the same change stops") {
    words += " target-role=Stopped";
  }
  CHECK(set(words).code == 0);
  CHECK(trials.empty());
}

}  // namespace duet::cli::test
