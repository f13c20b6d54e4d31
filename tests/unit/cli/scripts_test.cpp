// SPDX-License-Identifier: Apache-2.0
// resource track, untrack and notify.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

/// A tracker fails on the nodes whose names its process has.
struct TrackingDaemon : FakeDaemon {
  TrackingDaemon() {
    view = tutorial_view();
    admind.answer = [](const SetupRequestBody& request, const auto&) {
      const auto& wanted = std::get<DescribeNodes>(request);
      NodeFacts facts;
      facts.examined.emplace();
      for (const TryCheck& check : wanted.examine.value().checks) {
        const bool fails =
            check.settings.contains("process") && check.settings.at("process").contains(wanted.names.at(0));
        facts.examined->checks.push_back({true, fails ? "no luck" : ""});
      }
      SetupResult result;
      result.nodes.push_back({wanted.names.at(0), {}, facts, {}});
      return result;
    };
  }
};

}  // namespace

TEST_CASE_METHOD(TrackingDaemon, "scripts: each line is exported as it was typed, and can be removed", "[cli]") {
  const ClusterConfig before = view.effective;
  for (const std::string line :
       {"resource track VIP check_password weight=-20", "resource track hagroup page 'text=a b' url=http://a/",
        "resource notify hagroup any=tell instance=VI_1 master=up"}) {
    CHECK(duet(*this, line).code == 0);
    CHECK_THAT(duet(*this, "export cmd").out, Catch::Contains("duet " + line + "\n"));
  }
  CHECK(duet(*this, "resource untrack VIP page").code == 105);
  for (const char* line : {"untrack VIP check_password", "untrack hagroup page", "notify hagroup none"})
    CHECK(duet(*this, std::string{"resource "} + line).code == 0);
  CHECK(view.effective == before);
}

TEST_CASE_METHOD(TrackingDaemon, "scripts: a resource with a tracker can be created again", "[cli]") {
  for (int round = 0; round < 2; ++round) {
    CHECK(duet(*this, "resource create extra ocf:heartbeat:Dummy --force").code == 0);
    CHECK(duet(*this, "resource track extra up").code == 0);
  }
}

TEST_CASE_METHOD(TrackingDaemon, "scripts: a mistake is refused with its cause", "[cli]") {
  for (const auto& [line, words] :
       std::vector<std::pair<std::string, std::string>>{{"track VIP /usr/bin/check", "track NAME PROGRAM"},
                                                        {"track VIP process=haproxy", "has no name"},
                                                        {"track VIP up wieght=2", "weight"},
                                                        {"notify VIP master=/usr/bin/tell", "notify NAME PROGRAM"}}) {
    const Printed refused = duet(*this, "resource " + line);
    CHECK(refused.code == 64);
    CHECK_THAT(refused.err, Catch::Contains(words));
  }
  CHECK(requests.empty());
}

TEST_CASE_METHOD(TrackingDaemon, "scripts: a tracker that would stop a running service needs --force", "[cli]") {
  for (const char* words : {"process=server1server4", "process=a reverse=true"})
    CHECK(duet(*this, std::string{"resource track VIP up "} + words).code == 107);
  for (const char* words : {"process=server1", "process=server1server4 weight=2", "process=server1server4 --force"}) {
    const Printed done = duet(*this, std::string{"resource track VIP up "} + words);
    CHECK(done.code == 0);
    CHECK_THAT(done.err, Catch::Contains("the tracker up of VIP fails on server1"));
  }
}

}  // namespace duet::cli::test
