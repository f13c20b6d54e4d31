// SPDX-License-Identifier: Apache-2.0
// One operation per resource, orders before monitors, results until the stream has them (S9).
#include "core/executor/executor.hpp"

#include "executor_support.hpp"
#include "tests/catch.hpp"

using namespace duet;
using duet::test::ExecutorBench;
using duet::test::outcome;

TEST_CASE("executor: resources do not wait for each other, operations of one resource do", "[executor][S9]") {
  ExecutorBench bench;
  bench.order(Action::start, "slow");
  bench.order(Action::start, "VIP");
  CHECK(bench.runs().size() == 2);
  bench.order(Action::stop, "VIP");
  CHECK(bench.runs().empty());
}

TEST_CASE("executor: an order that is delivered twice runs once", "[executor][S9]") {
  ExecutorBench bench;
  bench.order(Action::start);
  CHECK(bench.runs().size() == 1);
  --bench.sequence;
  bench.order(Action::start);
  CHECK(bench.runs().empty());
}

TEST_CASE("executor: a start that waited longer than its freshness is voided, not begun", "[executor][S12]") {
  ExecutorBench bench;
  bench.monitors(10s);
  const RunAgent monitor = bench.run();
  const OpId start = bench.order(Action::start, "VIP", bench.now + 1s);
  bench.now = bench.now + 2s;
  bench.executor.ended(monitor.run, outcome(0, OpStatus::cancelled), bench.now);
  CHECK(bench.runs().empty());
  const auto results = bench.executor.to_propose();
  REQUIRE(results.size() == 1);
  CHECK(results[0].id == start);
  CHECK(results[0].outcome.status == OpStatus::voided);
}

TEST_CASE("executor: a running monitor is cancelled for an order and its result is not used", "[executor]") {
  ExecutorBench bench;
  bench.monitors(10s);
  const RunAgent monitor = bench.run();
  bench.order(Action::stop);
  const auto requests = bench.executor.advance(bench.now);
  REQUIRE(requests.size() == 1);
  CHECK(std::get<CancelRun>(requests[0]).run == monitor.run);
  bench.executor.ended(monitor.run, outcome(7), bench.now);
  CHECK(bench.executor.to_propose().empty());
  CHECK(bench.run().action == Action::stop);
}

TEST_CASE("executor: a running monitor that is wanted no more is cancelled, and its result is not used", "[executor]") {
  ExecutorBench bench;
  bench.monitors(10s);
  const RunAgent monitor = bench.run();
  bench.executor.want_monitors({}, bench.now);
  bench.executor.want_monitors({}, bench.now);
  const auto requests = bench.executor.advance(bench.now);
  REQUIRE(requests.size() == 1);
  CHECK(std::get<CancelRun>(requests[0]).run == monitor.run);
  bench.executor.ended(monitor.run, outcome(7), bench.now);
  CHECK(bench.executor.to_propose().empty());
  CHECK_FALSE(bench.executor.next_wakeup());
}

TEST_CASE("executor: a result of a run that nobody knows any more is acknowledged, so that duet-execd forgets it",
          "[executor]") {
  ExecutorBench bench;
  bench.executor.ended(4711, outcome(0), bench.now);
  const auto requests = bench.executor.advance(bench.now);
  REQUIRE(requests.size() == 1);
  CHECK(std::get<AckResult>(requests[0]).run == 4711);
  CHECK(bench.executor.to_propose().empty());
}

TEST_CASE("executor: the next monitor comes an interval after the last one ended, only changes are reported",
          "[executor]") {
  ExecutorBench bench;
  bench.monitors(10s);
  bench.executor.ended(bench.run().run, outcome(0), bench.now);
  auto first = bench.executor.to_propose();
  REQUIRE(first.size() == 1);
  bench.executor.delivered(first[0]);
  CHECK(bench.runs(9s).empty());
  bench.executor.ended(bench.run(1s).run, outcome(0), bench.now);
  CHECK(bench.executor.to_propose().empty());
  bench.executor.ended(bench.run(10s).run, outcome(7), bench.now);
  CHECK(bench.executor.to_propose().size() == 1);
}

TEST_CASE("executor: a monitor that is due stays due when its resource is configured anew", "[executor][L12][M20]") {
  ExecutorBench bench;
  bench.monitors(10s);
  bench.executor.ended(bench.run().run, outcome(0), bench.now);
  bench.now = bench.now + 6s;
  RunAgent other;
  other.resource = "VIP";
  other.action = Action::monitor;
  other.interval = 10s;
  other.meta = {{"timeout", "30s"}};
  bench.executor.want_monitors({{other, Duration{0}}}, bench.now);
  CHECK(bench.run(4s).meta == other.meta);
}

TEST_CASE("executor: the first monitor after a start comes after its start-delay, the next ones by their interval",
          "[executor]") {
  ExecutorBench bench;
  bench.monitors(10s, "VIP", 30s);
  CHECK(bench.executor.next_wakeup() == bench.now + 30s);
  CHECK(bench.runs(29s).empty());
  bench.monitors(10s, "VIP", 30s);  // another decision: it does not begin anew
  bench.executor.ended(bench.run(1s).run, outcome(0), bench.now);
  CHECK(bench.runs(9s).empty());
  CHECK(bench.run(1s).action == Action::monitor);
}

TEST_CASE("executor: a hint runs the monitor now", "[executor]") {
  ExecutorBench bench;
  bench.monitors(60s);
  bench.executor.ended(bench.run().run, outcome(0), bench.now);
  CHECK(bench.runs(1s).empty());
  bench.executor.hint("VIP", bench.now);
  CHECK(bench.run().action == Action::monitor);
}

TEST_CASE("executor: a result is proposed again when the epoch took its message away", "[executor]") {
  ExecutorBench bench;
  bench.order(Action::stop);
  bench.executor.ended(bench.run().run, outcome(0), bench.now);
  CHECK(bench.executor.to_propose().size() == 1);
  CHECK(bench.executor.to_propose().empty());
  bench.executor.forget_in_flight();
  const auto again = bench.executor.to_propose();
  REQUIRE(again.size() == 1);
  bench.executor.delivered(again[0]);
  bench.executor.forget_in_flight();
  CHECK(bench.executor.to_propose().empty());
}

TEST_CASE("executor: a change of epoch voids what was not begun and leaves what runs", "[executor]") {
  ExecutorBench bench;
  bench.order(Action::stop, "VIP");
  const RunAgent running = bench.run();
  bench.order(Action::start, "VIP");
  bench.executor.void_unbegun(false, "epoch");
  CHECK(bench.executor.to_propose().size() == 1);
  bench.executor.ended(running.run, outcome(0), bench.now);
  CHECK(bench.executor.to_propose().size() == 1);
}

TEST_CASE("executor: nothing is watched between the end of an order and the delivery of its result",
          "[executor][L12]") {
  ExecutorBench bench;
  bench.monitors(10s);
  bench.executor.ended(bench.run().run, outcome(0), bench.now);
  bench.executor.delivered(bench.executor.to_propose().at(0));
  bench.order(Action::stop);
  const RunAgent stop = bench.run();
  bench.now = bench.now + 15s;  // the monitor falls due while it stops
  bench.executor.hint("VIP", bench.now);
  bench.executor.ended(stop.run, outcome(0), bench.now);
  const auto results = bench.executor.to_propose();
  REQUIRE(results.size() == 1);
  // It would find that nothing runs, and say so behind the stop: a failure that is none.
  CHECK(bench.runs().empty());
  CHECK_FALSE(bench.executor.next_wakeup());

  SECTION("the state knows that it is stopped: nothing to watch") {
    bench.executor.delivered(results[0]);
    bench.executor.want_monitors({}, bench.now);
    CHECK(bench.runs().empty());
  }
  SECTION("the state still wants it watched") {
    bench.executor.delivered(results[0]);
    CHECK(bench.run().action == Action::monitor);
  }
}

TEST_CASE("executor: a failure that an order has overtaken is told again if the monitor goes on failing",
          "[executor][L12]") {
  ExecutorBench bench;
  bench.monitors(10s);
  bench.executor.ended(bench.run().run, outcome(1), bench.now);
  const auto overtaken = bench.executor.to_propose();
  REQUIRE(overtaken.size() == 1);
  bench.order(Action::probe);  // delivered before the failure, which nobody takes in then
  bench.executor.ended(bench.run().run, outcome(0), bench.now);
  const auto probed = bench.executor.to_propose();
  REQUIRE(probed.size() == 1);
  bench.executor.delivered(overtaken[0]);
  bench.executor.delivered(probed[0]);
  bench.executor.ended(bench.run(10s).run, outcome(1), bench.now);
  CHECK(bench.executor.to_propose().size() == 1);
}

TEST_CASE("executor: an order that was never begun does not end the watching", "[executor]") {
  ExecutorBench bench;
  bench.monitors(10s);
  const RunAgent monitor = bench.run();
  bench.order(Action::stop);
  bench.executor.void_unbegun(false, "epoch");
  bench.executor.ended(monitor.run, outcome(0, OpStatus::cancelled), bench.now);
  CHECK(bench.run(10s).action == Action::monitor);
}

TEST_CASE("executor: a stop that is held is not acknowledged, also not to a new duet-execd", "[executor][S20]") {
  ExecutorBench bench;
  const auto acknowledged = [&] {
    return std::ranges::count_if(bench.executor.advance(bench.now),
                                 [](const ExecRequest& one) { return std::holds_alternative<AckResult>(one); });
  };
  const OpId id = bench.order(Action::stop);
  const RunAgent stop = bench.run();
  bench.executor.ended(stop.run, outcome(1), bench.now);
  bench.executor.hold_stops("VIP");
  bench.executor.delivered(bench.executor.to_propose().at(0));
  CHECK(acknowledged() == 0);
  bench.executor.lost();
  bench.executor.connected({1, BootId{"b"}, 1, {{stop.run, id, "VIP", Action::stop, 0s, outcome(1)}}}, bench.now);
  CHECK(acknowledged() == 0);
  bench.executor.release_stops("VIP");
  CHECK(acknowledged() == 1);
}

TEST_CASE("executor: a resource that was deleted is forgotten when its last result is told", "[executor][S22]") {
  ExecutorBench bench;
  bench.order(Action::probe);
  const RunAgent probe = bench.run();
  bench.executor.forget_all_but([](const ObjectId&) { return false; });
  bench.executor.want_monitors({}, bench.now);
  CHECK(bench.executor.lanes() == 1);
  bench.executor.ended(probe.run, outcome(7), bench.now);
  bench.executor.delivered(bench.executor.to_propose().at(0));
  bench.executor.want_monitors({}, bench.now);
  CHECK(bench.executor.lanes() == 0);
}

TEST_CASE("executor: an order that is refused is never begun, and told of after a while", "[executor][S11]") {
  ExecutorBench bench;
  bench.order(Action::stop);
  bench.executor.refuse("VIP", bench.now + 1s);
  CHECK(bench.runs().empty());
  CHECK(bench.executor.to_propose().empty());
  CHECK(bench.executor.next_wakeup() == bench.now + 1s);
  CHECK(bench.runs(1s).empty());
  CHECK(bench.executor.to_propose().at(0).outcome.status == OpStatus::voided);
  bench.order(Action::stop);
  CHECK(bench.run().action == Action::stop);
}
