// SPDX-License-Identifier: Apache-2.0
// A roll-out on real files, with an interruption before and after each of its requests.
#include "daemon/admind/roll_out.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <fstream>

#include "daemon/execd/rollout/file_steps.hpp"
#include "platform/process/read_file.hpp"
#include "platform/process/replaced_files.hpp"
#include "tests/catch.hpp"
#include "tests/prerequisites.hpp"
#include "tests/temporary_directory.hpp"
#include "tests/unit/daemon/admind/pair_of_nodes.hpp"

namespace duet::test::rolling {

struct PowerCut {};

struct Host : execd::FileUsers {
  Host() {
    std::ofstream{path} << "old";
    std::ofstream{list} << "file app " << path << " replaceable\nfile fixed " << path << "\nfile key " << key
                        << " replaceable\n";
    std::ofstream{key} << "old key";
    REQUIRE((chmod(list.c_str(), 0644) == 0 && chown(path.c_str(), 7, 8) == 0 && chmod(path.c_str(), 0640) == 0));
  }
  Result<execd::StepReport> test(const execd::ReadinessList& /*list*/,
                                 const std::vector<ListedContent>& /*files*/) override {
    return fault == "test" ? fail(Errc::invalid_config, "rejected") : Result<execd::StepReport>{of_test};
  }
  Result<execd::StepReport> reload(const execd::ReadinessList& /*list*/, const std::vector<std::string>& /*names*/,
                                   bool checked) override {
    loaded = read_file(path).value();
    if (checked && fault == "power") throw PowerCut{};
    return checked && fault == "check" ? fail(Errc::refused, "no answer", "it is not active.")
                                       : Result<execd::StepReport>{of_trial};
  }
  /// The contents of the kept versions of app, the newest first.
  [[nodiscard]] std::string kept() const {
    const auto files = list_replaced_files(directory.file("duet-execd"));
    std::string contents;
    for (const ReplacedFile& file : files.value()) contents += file.name == "app" ? read_file(file.path).value() : "";
    return contents;
  }

  TemporaryDirectory directory;
  std::string key = directory.file("app.key");
  std::string path = directory.file("app.conf");
  std::string list = directory.file("readiness.conf");
  execd::FileSteps steps{list, directory.path(), *this};
  std::string fault;
  execd::StepReport of_test;
  execd::StepReport of_trial;
  bool omits_digests = false;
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
      if (answer && hosts[node].omits_digests) answer->digests.clear();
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
  const bool with_key = GENERATE(false, true);
  CAPTURE(fault, faulty, messages, with_key);
  Hosts pair;
  pair.hosts[faulty].fault = fault;
  pair.messages_left = messages;
  RollOutFile wanted{"app", "new", "a", "b"};
  if (with_key) wanted.more = {{"key", "new key"}};
  const SetupResult result = admind::roll_out(pair, pair.lines, wanted);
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
    CHECK(read_file(host.key) == (with_key ? expected : "old") + " key");
    CHECK(host.kept() == (expected == "new" ? "old" : ""));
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

TEST_CASE("roll-out: a doubt about new content for a service that serves ends it", "[admind][rollout]") {
  duet::test::skip_unless_root();
  const std::string doubt =
      GENERATE("untested", "unread", "unread by the last", "of 0.5.0", "differs", "tested by the peer");
  const std::string options = GENERATE("force", "", "safe");
  const std::string serving = GENERATE("web", "mail", "");
  const bool is_copy = GENERATE(false, true);
  if (is_copy && doubt == "differs") return;
  CAPTURE(doubt, options, serving, is_copy);
  Hosts pair;
  Host& first = pair.hosts["a"];
  Host& last = pair.hosts["b"];
  first.of_test.doubts = {{"untested", "web", "web"}};
  if (doubt == "untested") last.of_test = first.of_test;
  if (doubt == "unread") first.of_trial.doubts = {{doubt, "", "web"}};
  if (doubt == "unread by the last") last.of_trial.doubts = {{doubt, "", "web"}};
  if (doubt == "of 0.5.0") last.of_test.doubts = {{doubt}};
  if (doubt == "differs") std::ofstream{last.path} << "edited";
  if (is_copy) std::ofstream{last.path} << "new";
  const std::string of_last = read_file(last.path).value();
  RollOutFile wanted{"app", "new", "a", "b", false, {}, options != "force", options == "safe"};
  if (!serving.empty()) wanted.serving = {serving};
  const SetupResult result = admind::roll_out(pair, pair.lines, wanted);

  const bool is_told = doubt != "tested by the peer";
  const bool names_no_resource = doubt == "differs" || doubt == "of 0.5.0";
  const bool counts = is_told && (names_no_resource ? !serving.empty() : serving == "web");
  const bool is_of_content = counts && !is_copy && doubt != "differs";
  const bool ends = options == "safe" ? counts : options.empty() && is_of_content;
  const std::string said = pair.lines.text + result.error.value_or(Error{}).why;
  CHECK((said.find(is_told ? doubt : "untested") != std::string::npos) == is_told);
  CHECK((result.error && result.error->code == Errc::dangerous) == ends);
  CHECK(result.doubt == (is_of_content ? doubt : ""));
  CHECK(read_file(first.path) == (ends ? "old" : "new"));
  CHECK(read_file(last.path) == (ends ? of_last : "new"));
  CHECK((first.steps.unfinished().empty() && last.steps.unfinished().empty()));
}

TEST_CASE("roll-out: the state of the files continues another program's sentence", "[admind][rollout]") {
  duet::test::skip_unless_root();
  Hosts pair;
  pair.hosts["a"].fault = "check";
  const SetupResult result = admind::roll_out(pair, pair.lines, {"app", "new", "a", "b"});
  CHECK(result.error.value().why == "it is not active; both nodes have their old file");
}

TEST_CASE("roll-out: a reply without digests ends it before any change", "[admind][rollout]") {
  duet::test::skip_unless_root();
  Hosts pair;
  pair.hosts["b"].omits_digests = true;
  const SetupResult result = admind::roll_out(pair, pair.lines, {"app", "new", "a", "b", false, {{"key", "new key"}}});
  CHECK(result.error.value().what.find("a digest for each file") != std::string::npos);
  for (const auto& [name, host] : pair.hosts) CHECK(read_file(host.path) == "old");
}

TEST_CASE("roll-out: five versions are kept, and a repetition displaces none", "[admind][rollout]") {
  duet::test::skip_unless_root();
  Hosts pair;
  for (const char* content : {"1", "2", "3", "4", "5", "6", "7", "7"})
    REQUIRE_FALSE(admind::roll_out(pair, pair.lines, {"app", content, "a", "b"}).error);
  for (const auto& [name, host] : pair.hosts) CHECK(host.kept() == "65432");
}

}  // namespace duet::test::rolling
