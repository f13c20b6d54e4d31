// SPDX-License-Identifier: Apache-2.0
// Deleting resources: stop, wait, remove.
#include <csignal>

#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

TEST_CASE("resource delete: stops first, then deletes, what is stopped is deleted at once", "[cli][delete]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.later = [](ClusterView& view) { stop_everywhere(view, "haproxy"); };
  const auto done = duet(daemon, "resource delete haproxy");
  CHECK(done.code == 0);
  CHECK(done.out == "Attempting to stop: haproxy... Stopped\n");
  CHECK(daemon.requests.size() == 2);
  CHECK(daemon.view.effective.primitive("haproxy") == nullptr);
  stop_everywhere(daemon.view, "VIP");
  CHECK(duet(daemon, "resource remove hagroup").out == "Deleting Resource - hagroup\n");
  CHECK(daemon.view.effective.primitives.empty());
  CHECK(duet(daemon, "resource delete gone --if-exists").code == 0);
}

TEST_CASE("resource delete: one that is stopped cannot start while the others stop", "[cli][delete]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  stop_everywhere(daemon.view, "haproxy");
  daemon.later = [](ClusterView& view) {
    CHECK(view.effective.primitive("haproxy")->meta.contains("target-role"));
    stop_everywhere(view, "VIP");
  };
  CHECK(duet(daemon, "resource delete VIP haproxy").out == "Attempting to stop: VIP... Stopped\n");
  CHECK(daemon.view.effective.primitives.empty());
}

TEST_CASE("resource delete: what does not stop is not deleted", "[cli][delete]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.effective.properties["stonith-enabled"] = "false";
  daemon.later = [](ClusterView& view) {
    ResourceOnNode& on = view.state.resources["haproxy"].on[server1];
    on.activity = Activity::failed;
    on.stop_failed = true;
    on.failures = {failure(Action::stop, 0s, Score::infinite, 1, "will not")};
  };
  const auto done = duet(daemon, "resource delete haproxy");
  CHECK(done.code == 1);
  CHECK(done.out == "Attempting to stop: haproxy... Failed\n");
  CHECK(daemon.view.effective.primitive("haproxy") != nullptr);
}

TEST_CASE("resource delete: a refusal comes before the stop, and in the dry run", "[cli][delete]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  SECTION("by duetd") {
    daemon.refuse_in_advance = Error{Errc::refused, "no"};
  }
  SECTION("it is unmanaged") {
    daemon.view.effective.primitives.back().meta["is-managed"] = "false";
  }
  CHECK(duet(daemon, "resource delete hagroup --dry-run").code == 1);
  CHECK(duet(daemon, "resource delete hagroup").code == 1);
  CHECK(daemon.requests.empty());
}

TEST_CASE("resource delete: the refusal of a resource that would not stop names what holds it", "[cli][delete]") {
  const auto [hold, release] = GENERATE(table<std::string, std::string>(
      {{"resource unmanage VIP", "resource manage VIP"},
       {"resource unmanage haproxy", "resource manage haproxy"},
       {"resource meta hagroup maintenance=true", "resource meta hagroup maintenance="},
       {"resource defaults update is-managed=false", "resource defaults update is-managed="},
       {"node maintenance server1", "node unmaintenance server1"},
       {"property set maintenance-mode=true", "property set maintenance-mode=false"}}));
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  REQUIRE(duet(daemon, hold).code == 0);
  CHECK_THAT(duet(daemon, "resource delete VIP --yes").err, Catch::Contains("Fix:  duet " + release + "; then"));
  REQUIRE(duet(daemon, release).code == 0);
  CHECK(duet(daemon, "resource delete VIP --yes --dry-run").code == 0);
}

TEST_CASE("resource delete: an interrupt leaves the configuration as it was", "[cli][delete]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.effective.primitives.back().meta["target-role"] = "Started";
  const ClusterConfig before = daemon.view.effective;
  daemon.later = [](ClusterView&) { REQUIRE(std::raise(SIGTERM) == 0); };
  CHECK_THAT(duet(daemon, "resource delete VIP haproxy").err, Catch::Contains("enabled again"));
  CHECK(daemon.requests.size() == 2);
  CHECK(daemon.view.effective == before);
}

TEST_CASE("resource delete: the other members of a set stay tied, those of separate constraints do not",
          "[cli][delete]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  ClusterConfig& config = daemon.view.effective;
  for (const char* id : {"a", "b", "c", "d"}) config.primitives.push_back({id, {"systemd", "", id}, {}, {}, {}});
  for (const char* line : {"constraint colocation set a b c d", "constraint order set a b c d",
                           "constraint order VIP then b", "resource delete b c"}) {
    REQUIRE(duet(daemon, line).code == 0);
  }
  REQUIRE((config.orders.size() == 1 && config.colocations.size() == 1));
  CHECK((config.orders[0].first == "a" && config.orders[0].then == "d"));
  CHECK((config.colocations[0].resource == "d" && config.colocations[0].with == "a"));
}

}  // namespace duet::cli::test
