// SPDX-License-Identifier: Apache-2.0
// Every command that shows something, in JSON, against docs/schema: the status in every state, the others by their own
// examples from the help.
#include "tests/unit/cli/schema.hpp"

#include <fstream>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "cli/commands/tables/table.hpp"
#include "cli/words/words.hpp"
#include "core/base/text.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/furnished.hpp"
#include "tests/unit/cli/plan_file.hpp"

namespace duet::cli::test {

namespace {

const std::vector<std::string> nothing_wrong;

/// What to type where the first example of the help does not do: it names a file, or a view has too little.
std::string line_of(const Command& command, const std::string& fence_key, const std::string& report) {
  static const PlanFile cib{"<configuration/>"};
  const std::map<std::string_view, std::string> others{
      {"import", "import " + cib.path()},
      {"stonith key generate", "stonith key generate --dry-run"},
      {"stonith key show-digest", "stonith key show-digest " + fence_key},
      {"config backup", "config backup"},
      {"report", "report --overwrite " + report},
      {"node reboot", "node reboot server4 --dry-run"},
      {"rollout", "rollout app " + fence_key},
      {"why-not", "why-not VIP server4"},
  };
  if (const auto other = others.find(command.words); other != others.end()) return other->second;
  const std::string example{split(command.examples, '\n').front()};
  return example.substr(0, example.find(" | "));
}

}  // namespace

TEST_CASE("schema: every command that shows something does so in JSON, as docs/schema says", "[cli][schema]") {
  const PlanFile fence_key{std::string(64, 'k')};
  const PlanFile report{""};
  std::set<std::string> printed;
  const auto check = [&](const std::string& line, const std::string& words) {
    INFO(line);
    FakeDaemon daemon = furnished();
    daemon.view.effective.primitives.at(0).meta["ready-files"] = "app";
    const bool runs_agent = words == "resource debug-monitor";
    const auto done =
        duet(daemon, line + " --output-format=json", {.root = runs_agent, .corosync_conf = corosync_conf});
    INFO(done.err);
    CHECK(against_schema(done.out) == nothing_wrong);
    const std::string schema = schema_of(done.out);
    const bool refuses = words == "quorum device";  // it only tells why there is none
    CHECK((schema == "duet.error/1") == refuses);
    printed.insert(schema);
  };
  for (const auto& part : command_table()) {
    for (const Command& command : part) {
      if (command.kind == Kind::later || command.words.starts_with("__")) continue;
      const bool is_data = command.words != "completion" && command.words != "watch";  // a script, a screen
      if (command.kind == Kind::read) CHECK((command.json || !is_data));
      if (command.json) check(line_of(command, fence_key.path(), report.path()), std::string{command.words});
    }
  }
  check("status query resource VIP get-nodes", "");
  check("cluster enable --all", "");
  check("cluster enable --dry-run", "");
  for (const char* id : {"server1", "VIP", "hagroup", "vmfence"}) check(std::string{"status "} + id, "");
  check("resource disable VIP", "");
  check("stonith key distribute hv1", "");
  check("resource disable VIP --dry-run", "");
  const auto described = described_schemas();
  CHECK(std::vector<std::string>(printed.begin(), printed.end()) == described);  // no file for what nobody prints
}

TEST_CASE("schema: the status in JSON is what docs/schema/status.json says, in every state", "[cli][schema]") {
  for (const auto& [name, state] : states()) {
    DYNAMIC_SECTION(name) {
      FakeDaemon daemon;
      daemon.view = state();
      const auto done = duet(daemon, "status --output-format=json");
      REQUIRE(done.code == 0);
      CHECK(against_schema(done.out) == nothing_wrong);
    }
  }
}

TEST_CASE("schema: a fencing that is waited for tells its result", "[cli][schema]") {
  FakeDaemon daemon = furnished();
  daemon.later = [](ClusterView& view) {
    FenceEvent event;
    event.id = "f1";
    event.target = server4;
    event.outcome = FenceOutcome::succeeded;
    view.state.fencing = {event};
  };
  const auto done = duet(daemon, "stonith fence server4 --output-format=json");
  CHECK(done.code == 0);
  CHECK(schema_of(done.out) == "duet.result/1");
  CHECK(against_schema(done.out) == nothing_wrong);
}

TEST_CASE("schema: the check notices a key too much, one too few, a wrong type and an unknown schema",
          "[cli][schema]") {
  CHECK(against_schema(R"({"schema":"duet.answer/1","answer":true})") == nothing_wrong);
  CHECK(against_schema(R"({"schema":"duet.answer/1","answer":true,"more":1})").size() == 1);
  CHECK(against_schema(R"({"schema":"duet.answer/1"})").size() == 1);
  CHECK(against_schema(R"({"schema":"duet.answer/1","answer":"yes"})").size() == 1);
  CHECK(against_schema(R"({"schema":"duet.answer/2","answer":true})").size() == 1);
  CHECK(against_schema("text").size() == 1);
}

TEST_CASE("schema: bytes that are no UTF-8 do not spoil the JSON", "[cli][schema]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.state.resources["VIP"].on[server1].failures = {failure(Action::monitor, 30s, 1, 1, "\xff\xfe broken")};
  CHECK(against_schema(duet(daemon, "status --output-format=json").out) == nothing_wrong);
}

}  // namespace duet::cli::test
