// SPDX-License-Identifier: Apache-2.0
// The queues: order, retries, bounds, and the failures that the status shows.
#include "daemon/alertd/outbox.hpp"

#include "tests/catch.hpp"

namespace duet::alertd {

namespace {

News news_of(AlertKind kind, const std::string& id) {
  return {{Notification{.kind = kind, .id = id, .variables = {{"kind", std::string{to_string(kind)}}}}}};
}

Outbox outbox_for(const std::vector<Alert>& alerts) {
  Outbox outbox;
  outbox.configure(alerts);
  return outbox;
}

std::string due_ids(Outbox& outbox, Instant now = {}) {
  std::string ids;
  for (const auto& delivery : outbox.take_due(now)) ids += delivery.to.id + ":" + delivery.notification.id + " ";
  return ids;
}

}  // namespace

TEST_CASE("outbox: each destination gets its kinds in order, and one that hangs holds up no other", "[alertd]") {
  Outbox outbox = outbox_for({{"a", "/x"},
                              {"b", "/x"},
                              {"c", "/x", "", {}, {{"kinds", "fencing"}}},
                              {"d", "/x", "", {}, {{"enabled", "no"}}},
                              {"e", "/x", "", {}, {{"summary", "yes"}}}});
  outbox.add(news_of(AlertKind::node, "1"));
  outbox.add(news_of(AlertKind::node, "2"));
  CHECK(due_ids(outbox) == "a:1 b:1 ");
  outbox.finished("b", {}, {});
  CHECK(due_ids(outbox) == "b:2 ");
  outbox.add({.burst = Burst{.items = news_of(AlertKind::node, "3").each}});
  CHECK(due_ids(outbox) == "e:3 ");
}

TEST_CASE("outbox: retries back off up to five minutes, and a change or a good test ends the wait", "[alertd]") {
  Outbox outbox = outbox_for({{"a", "/x"}});
  outbox.add(news_of(AlertKind::health, "1"));
  Instant now;
  for (const int seconds : {1, 2, 4, 8, 16, 32, 64, 128, 256, 300, 300}) {
    REQUIRE(due_ids(outbox, now) == "a:1 ");
    outbox.finished("a", {"down", true}, now);
    now = now + seconds * 1s;
    CHECK(due_ids(outbox, now - 1ms).empty());
  }
  CHECK(outbox.problems() == std::vector<AlertResult>{{"a", "down"}});
  SECTION("it is due") {
    CHECK(due_ids(outbox, now) == "a:1 ");
  }
  SECTION("a change") {
    outbox.configure({{"a", "/y"}});
    CHECK(due_ids(outbox) == "a:1 ");
  }
  SECTION("a test") {
    outbox.tested("a", "");
    CHECK(due_ids(outbox) == "a:1 ");
  }
  outbox.finished("a", {}, now);
  CHECK(outbox.problems().empty());
}

TEST_CASE("outbox: an agent's failure is not retried, and outlasts the health alert that it causes", "[alertd]") {
  Outbox outbox = outbox_for({{"a", "/x"}});
  const auto deliver_one = [&](AlertKind kind, const std::string& error) {
    outbox.add(news_of(kind, "1"));
    REQUIRE(due_ids(outbox) == "a:1 ");
    outbox.finished("a", {error}, {});
    CHECK(due_ids(outbox).empty());
    return outbox.problems().size();
  };
  CHECK(deliver_one(AlertKind::resource, "exit status 1") == 1);
  CHECK(deliver_one(AlertKind::health, "") == 1);
  CHECK(deliver_one(AlertKind::resource, "") == 0);
}

TEST_CASE("outbox: a full queue drops the oldest, but not a fencing or what is on its way", "[alertd][S22]") {
  Outbox outbox = outbox_for({{"a", "/x"}});
  outbox.add(news_of(AlertKind::node, "sent"));
  REQUIRE(due_ids(outbox) == "a:sent ");
  outbox.add(news_of(AlertKind::fencing, "fenced"));
  for (int i = 0; i < 1000; ++i) outbox.add(news_of(AlertKind::resource, std::to_string(i)));
  const auto& waiting = outbox.queues().at("a").waiting;
  REQUIRE(waiting.size() == Outbox::queue_max);
  CHECK(waiting[0].id + " " + waiting[1].id + " " + waiting[2].id == "sent fenced 502");
  CHECK(outbox.problems().at(0).error.starts_with("its queue is full"));
  outbox.configure({});
  outbox.finished("a", {}, {});
  CHECK(outbox.queues().empty());
}

TEST_CASE("outbox: all queues together are bounded", "[alertd][S22]") {
  Outbox outbox = outbox_for({{"a", "/x"}, {"b", "/x"}, {"c", "/x"}, {"d", "/x"}, {"e", "/x"}});
  for (int i = 0; i < 600; ++i) outbox.add(news_of(AlertKind::resource, "1"));
  for (const auto& [id, queue] : outbox.queues()) CHECK(queue.waiting.size() == Outbox::total_max / 5);
}

}  // namespace duet::alertd
