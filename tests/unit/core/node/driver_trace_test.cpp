// SPDX-License-Identifier: Apache-2.0
// What a driver traces: the hash of a committed entry comes from its record or from the image; what no checker reads is
// left out.
#include "core/node/driver_trace.hpp"

#include "tests/catch.hpp"

using namespace duet;

namespace {

ConfigEntry entry(std::uint64_t index, const std::string& hash) {
  ConfigEntry one;
  one.position = {1, index};
  one.hash = hash;
  return one;
}

}  // namespace

TEST_CASE("driver trace: a commit is told with the hash of its entry", "[node]") {
  StoreImage image;
  image.entries = {entry(1, "h1"), entry(2, "h2")};
  image.committed = {1, 1};
  StoreTrace trace;
  CHECK(trace.loaded(image).get("hash") == "h1");
  const auto hash_of = [&](std::uint64_t index) {
    const auto told = trace.durable(StoreCommitted{{1, index}});
    return told ? std::string{told->get("hash")} : "not told";
  };
  CHECK(hash_of(2) == "h2");
  const auto prepared = trace.durable(StoreEntry{entry(3, "h3")});
  REQUIRE(prepared);
  CHECK(prepared->get("step") == "entry");
  CHECK(hash_of(3) == "h3");
}

TEST_CASE("driver trace: an entry is told with its fence devices and the nodes that they cover", "[node][S18]") {
  ConfigEntry one = entry(1, "h1");
  one.config.nodes = {{NodeId{1}, "n1", {}}, {NodeId{2}, "n2", {}}};
  one.config.devices = {{"a", "fence_sim", {{"pcmk_host_list", "n2"}}, {}, {}},
                        {"b", "fence_sim", {}, {}, {{"target-role", "Stopped"}}}};
  StoreTrace trace;
  const auto told = trace.durable(StoreEntry{one});
  REQUIRE(told);
  CHECK(told->get("nodes") == "1,2,");
  CHECK(told->get("devices") == "a:2,;b:;");
}

TEST_CASE("driver trace: views and messages are told, time is not", "[node]") {
  ViewChanged view;
  view.members = {NodeId{1}, NodeId{2}};
  const auto told = input_event(view);
  REQUIRE(told);
  CHECK(told->kind == TraceKind::view);
  CHECK(told->get("members") == "1,2");
  const auto alone = input_event(StreamClosed{});
  REQUIRE(alone);
  CHECK(alone->get("members").empty());
  CHECK_FALSE(input_event(TimePassed{}));
  CHECK_FALSE(input_event(Delivered{StreamMessage{}}));
}
