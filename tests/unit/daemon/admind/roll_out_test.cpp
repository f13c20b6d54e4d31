// SPDX-License-Identifier: Apache-2.0
// A roll-out on real files, with an interruption before and after each of its requests.
#include "daemon/admind/roll_out.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <fstream>

#include "daemon/execd/rollout/file_steps.hpp"
#include "platform/process/read_file.hpp"
#include "tests/catch.hpp"
#include "tests/prerequisites.hpp"
#include "tests/temporary_directory.hpp"
#include "tests/unit/daemon/admind/pair_of_nodes.hpp"

namespace duet::test::rolling {

struct PowerCut {};

struct Host : execd::FileUsers {
  Host() {
    std::ofstream{path} << "old";
    std::ofstream{list} << "file app " << path << " replaceable\nfile fixed " << path << "\n";
    REQUIRE((chmod(list.c_str(), 0644) == 0 && chown(path.c_str(), 7, 8) == 0 && chmod(path.c_str(), 0640) == 0));
  }
  Result<std::string> test(const execd::ReadinessList& /*list*/, const std::string& /*name*/,
                           std::string_view /*content*/) override {
    return fault == "test" ? fail(Errc::invalid_config, "rejected") : Result<std::string>{};
  }
  Result<std::string> reload(const execd::ReadinessList& /*list*/, const std::string& /*name*/, bool checked) override {
    loaded = read_file(path).value();
    if (checked && fault == "power") throw PowerCut{};
    return checked && fault == "check" ? fail(Errc::refused, "no answer") : Result<std::string>{};
  }

  TemporaryDirectory directory;
  std::string path = directory.file("app.conf");
  std::string list = directory.file("readiness.conf");
  execd::FileSteps steps{list, directory.path(), *this};
  std::string fault;
  std::string loaded = "old";
};

struct Hosts : admind::Nodes {
  admind::NodeAnswer ask(const std::string& node, const NodeRequestBody& request, Duration /*limit*/) override {
    if (std::holds_alternative<ReadFile>(request))
      return FileState{
          true,
          "totem {\nversion: 2\ncluster_name: c\n}\nnodelist {\nnode {\nname: a\nnodeid: 1\nring0_addr: 10.0.0.1\n}\n"
          "node {\nname: b\nnodeid: 2\nring0_addr: 10.0.0.2\n}\n}\n",
          {}};
    if (messages_left-- <= 0) return fail(Errc::timeout, "the request is lost");
    try {
      auto answer = hosts[node].steps.take(std::get<ChangeFile>(request));
      if (messages_left-- <= 0) return fail(Errc::unknown_result, "the reply is lost");
      return answer.map([](const FileState& file) { return NodeReplyBody{file}; });
    } catch (const PowerCut&) {
      messages_left = 0;
      return fail(Errc::unknown_result, "the node is off");
    }
  }
  [[nodiscard]] std::string self() const override { return "a"; }
  [[nodiscard]] bool is_self(const std::string& node) const override { return node == "a"; }

  std::map<std::string, Host> hosts;
  int messages_left = 100;
  Lines lines;
};

TEST_CASE("roll-out: both nodes end with the new file or with the old one", "[admind][rollout]") {
  duet::test::skip_unless_root();  // the list must belong to root
  const std::string fault = GENERATE("", "test", "check", "power");
  const std::string faulty = GENERATE("a", "b");
  const int messages = GENERATE(range(0, 15));
  CAPTURE(fault, faulty, messages);
  Hosts pair;
  pair.hosts[faulty].fault = fault;
  pair.messages_left = messages;
  const SetupResult result = admind::roll_out(pair, pair.lines, {"app", "new", "a", "b"});
  CHECK(!result.error == (fault.empty() && messages >= 8));
  Host& first = pair.hosts["a"];
  if (read_file(first.path).value() != read_file(pair.hosts["b"].path).value())
    CHECK(!first.steps.unfinished().empty());

  pair.messages_left = 100;
  for (auto& [name, host] : pair.hosts) REQUIRE(host.steps.end_untried());
  if (!first.steps.unfinished().empty()) REQUIRE(admind::finish_rollout(pair, first.steps.unfinished()));
  const std::string expected = fault.empty() && messages >= 7 ? "new" : "old";
  for (const auto& [name, host] : pair.hosts) {
    struct stat found {};
    REQUIRE(stat(host.path.c_str(), &found) == 0);
    CHECK((found.st_uid == 7 && found.st_gid == 8 && (found.st_mode & ALLPERMS) == 0640));
    CHECK(read_file(host.path) == expected);
    CHECK(host.loaded == expected);
    CHECK(host.steps.unfinished().empty());
  }
}

TEST_CASE("roll-out: a node replaces only what its list allows, and nothing after a drop", "[admind][rollout][V15]") {
  duet::test::skip_unless_root();
  Host host;
  const auto takes = [&](FileStep step, const char* name) {
    return host.steps.take({step, "1", name, "new"}).has_value();
  };
  CHECK_FALSE(takes(FileStep::test, "fixed"));
  CHECK_FALSE(takes(FileStep::test, "unlisted"));
  CHECK_FALSE(takes(FileStep::install_last, "app"));
  CHECK((takes(FileStep::test, "app") && takes(FileStep::drop, "app")));
  CHECK_FALSE(takes(FileStep::install_last, "app"));
  CHECK(read_file(host.path) == "old");

  // An administrator's later edit outlasts the restoration.
  CHECK((takes(FileStep::test, "app") && takes(FileStep::install_first, "app")));
  std::ofstream{host.path} << "edited";
  CHECK(takes(FileStep::restore, "app"));
  CHECK(read_file(host.path) == "edited");
}

}  // namespace duet::test::rolling
