// SPDX-License-Identifier: Apache-2.0
// The trace of a real duetd has the times that the checkers know from the simulator.
#include "daemon/duetd/tracer.hpp"

#include <filesystem>
#include <fstream>
#include <functional>
#include <nlohmann/json.hpp>

#include "tests/catch.hpp"

using namespace duet;

namespace {

/// The events that a tracer has written while `use` had it.
std::vector<nlohmann::json> traced(const std::function<void(Tracer&)>& use) {
  std::string folder = std::filesystem::temp_directory_path() / "duet-trace-XXXXXX";
  REQUIRE(::mkdtemp(folder.data()) != nullptr);
  auto file = TraceFile::open(folder + "/trace");
  REQUIRE(file);
  Tracer tracer{std::move(*file)};
  use(tracer);
  std::vector<nlohmann::json> events;
  std::ifstream lines{folder + "/trace"};
  for (std::string line; std::getline(lines, line);) events.push_back(nlohmann::json::parse(line));
  std::filesystem::remove_all(folder);
  return events;
}

std::string words(const nlohmann::json& event) {
  return event["kind"].get<std::string>() + " " + event.value("step", event.value("what", "")) + " " +
         event.value("hash", event.value("result", ""));
}

}  // namespace

TEST_CASE("tracer: all that comes of an event bears its time", "[duetd]") {
  std::vector<double> times;
  for (const auto& event : traced([](Tracer& tracer) {
         tracer.input(Instant{5s}, MessageRefused{NodeId{2}, "it names another sender"});
         tracer.output(Trace{TraceEvent{TraceKind::decision, 1, "a", 1, {}}});
         tracer.input(Instant{7s}, MessageRefused{NodeId{2}, "it names another sender"});
       })) {
    times.push_back(event["t"].get<double>());
  }
  CHECK(times == std::vector<double>{5, 5, 7});
}

TEST_CASE("tracer: one life of duetd bears one number, however often duet-execd is restarted", "[duetd]") {
  const auto connected = [](std::uint32_t number) {
    ExecWelcome welcome;
    welcome.boot = BootId{"a"};
    welcome.duetd_start = number;
    return ExecConnected{welcome};
  };
  const auto events = traced([&](Tracer& tracer) {
    for (const std::uint32_t number : {3U, 4U}) {
      tracer.input(Instant{1s}, connected(number));
      tracer.input(Instant{1s}, MessageRefused{NodeId{2}, "it names another sender"});
    }
  });
  REQUIRE_FALSE(events.empty());
  for (const auto& event : events) CHECK(event["start"] == 3);
}

TEST_CASE("tracer: what is on the disk when duetd begins, and each configuration that comes into force", "[duetd]") {
  const auto entry = [](std::uint64_t index, const char* hash) {
    ConfigEntry made;
    made.position = {1, index};
    made.hash = hash;
    return made;
  };
  StoreImage image;
  image.entries = {entry(1, "a"), entry(2, "b"), entry(3, "c")};
  image.committed = {1, 2};
  std::vector<std::string> told;
  for (const auto& event : traced([&](Tracer& tracer) {
         tracer.begin(Instant{1s}, NodeId{1}, image);
         tracer.output(Persist{7, {StoreCommitted{{1, 3}}}});
         tracer.input(Instant{2s}, Persisted{7, true, ""});
       })) {
    told.push_back(words(event));
  }
  CHECK(told == std::vector<std::string>{"proc_start  ", "store_load  b", "commit_durable entry b",
                                         "commit_durable committed b", "config  b", "commit_durable entry c",
                                         "commit_durable committed c", "config  c"});
}

TEST_CASE("tracer: what administrators ask for and are told", "[duetd]") {
  AdminRequest edit;
  edit.body = std::vector<ConfigEdit>{};
  AdminRequest fence;
  fence.body = ClusterAction{FenceNode{NodeId{2}, {}}};
  const auto events = traced([&](Tracer& tracer) {
    tracer.input(Instant{1s}, AdminAsked{4, edit});
    tracer.input(Instant{1s}, AdminAsked{5, fence});
    tracer.output(Answer{5, {Error{Errc::refused, "no", "", ""}, {1, 8}, {}, {}}});
    tracer.output(Answer{4, {{}, {1, 9}, {}, {}}});
  });
  REQUIRE(events.size() == 4);
  CHECK(words(events[0]) == "admin_req edit ");
  CHECK(events[1]["target"] == "2");
  CHECK(words(events[2]) == "admin_resp fence failed");
  CHECK_FALSE(events[2].contains("index"));
  CHECK(words(events[3]) == "admin_resp edit ok");
  CHECK(events[3]["index"] == "9");
}
