// SPDX-License-Identifier: Apache-2.0
// How long a change would interrupt a service, by how long stops and starts took before.
#include "cli/render/outage.hpp"

#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

using namespace duet;
using Catch::Contains;
using duet::cli::expected_outage;
using duet::cli::OutageStep;

namespace {

ClusterEvent resource_event(const ObjectId& subject, const std::string& text, std::int64_t took_ms) {
  ClusterEvent it;
  it.number = 1;
  it.kind = EventKind::resource;
  it.subject = subject;
  it.text = text;
  it.took_ms = took_ms;
  return it;
}

}  // namespace

TEST_CASE("expected outage: medians of the last five times, of what is stopped and started again", "[cli][outage]") {
  std::vector<ClusterEvent> events{resource_event("VIP", "started", 90'000)};  // too old to count
  for (const int time : {100, 9000, 100, 200, 300}) events.push_back(resource_event("VIP", "started", time));
  events.push_back(resource_event("VIP", "stopped", 1000));
  const std::vector<OutageStep> move{{false, "VIP"}, {true, "VIP"}, {true, "new"}};
  CHECK(expected_outage(move, events) == "Expected outage about 1.2 s (median of the last 5 times).\n");
  CHECK(expected_outage({{false, "VIP"}}, events).empty());
  CHECK(expected_outage({{true, "VIP"}}, events).empty());
  CHECK(expected_outage(move, {}).empty());
  events.erase(events.begin(), events.end() - 1);
  CHECK(expected_outage(move, events) ==
        "Expected outage above 1.0 s (median of the last 5 times; the start of VIP has not been timed yet).\n");
}

TEST_CASE("expected outage: --dry-run and simulate tell it", "[cli][outage]") {
  cli::test::FakeDaemon daemon;
  daemon.view = cli::test::tutorial_view();
  for (const char* id : {"VIP", "haproxy"}) {
    daemon.events.items.push_back(resource_event(id, "stopped", 200));
    daemon.events.items.push_back(resource_event(id, "started", 300));
  }
  CHECK_THAT(cli::test::duet(daemon, "resource move hagroup server4 --dry-run").out,
             Contains("Expected outage about 1.0 s") && Contains("Nothing was changed.\n"));
  CHECK_THAT(cli::test::duet(daemon, "simulate --standby server1").out, Contains("Expected outage about 1.0 s"));
}
