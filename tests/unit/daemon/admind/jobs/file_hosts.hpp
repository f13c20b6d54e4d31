// SPDX-License-Identifier: Apache-2.0
// Two hosts that take the steps of roll-outs on real files, with services and a network that fail on demand.
#pragma once

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <functional>

#include "core/base/digest.hpp"
#include "core/base/text.hpp"
#include "daemon/execd/rollout/file_steps.hpp"
#include "platform/listed/consent.hpp"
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
    for (const char* name : {"duet", "nginx", "haproxy", "cluster"})
      REQUIRE(mkdir(directory.file(name).c_str(), 0755) == 0);
    std::ofstream{path} << "old";
    std::ofstream{list} << "file app " << path << " replaceable\nfile fixed " << path << "\nfile key " << key
                        << " replaceable\n";
    std::ofstream{key} << "old key";
    REQUIRE((chmod(list.c_str(), 0644) == 0 && chown(path.c_str(), 7, 8) == 0 && chmod(path.c_str(), 0640) == 0));
  }
  Result<execd::StepReport> test(const ReadinessList& /*list*/, const std::vector<ListedContent>& files) override {
    if (accepts && !accepts(files)) return fail(Errc::invalid_config, "rejected");
    return fault == "test" ? fail(Errc::invalid_config, "rejected") : Result<execd::StepReport>{of_test};
  }
  Result<execd::StepReport> reload(const ReadinessList& /*list*/, const std::vector<std::string>& /*names*/,
                                   bool checked) override {
    loaded = read_file(path).value();
    trials += checked ? 1 : 0;
    if (checked && fault == "move") return fail(Errc::busy, "moved");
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
  void consent() const { REQUIRE(give_first_consent(directory.path()) == true); }
  void consent_again() const { REQUIRE(write_consent(directory.path(), packaged_directories(directory.path()))); }
  /// Why the step is refused; empty if it is taken.
  std::string refusal(FileStep step, const std::string& name, const char* content = "new") {
    const auto taken = steps.take({step, "1", name, content});
    return taken ? "" : taken.error().what;
  }

  TemporaryDirectory directory;
  std::string key = directory.file("app.key");
  std::string path = directory.file("app.conf");
  std::string list = directory.file("duet/readiness.conf");
  execd::FileSteps steps{list, directory.path(), *this};
  std::string fault;
  std::function<bool(const std::vector<ListedContent>&)> accepts;
  int trials = 0;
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
    if (std::holds_alternative<ControlJob>(request)) return NodeReplyBody{JobList{}};
    if (messages_left-- <= 0) return fail(Errc::timeout, "the request is lost");
    try {
      auto answer = hosts[node].steps.take(std::get<ChangeFile>(request));
      if (answer && !tells_paths) answer->survey.reset();
      if (answer && hosts[node].omits_digests) answer->digests.clear();
      if (messages_left-- <= 0) return fail(Errc::unknown_result, "the reply is lost");
      return answer.transform([](const FileState& file) { return NodeReplyBody{file}; });
    } catch (const PowerCut&) {
      messages_left = 0;
      return fail(Errc::unknown_result, "the node is off");
    }
  }
  [[nodiscard]] std::string self() const override { return own; }
  [[nodiscard]] bool is_self(const std::string& node) const override { return node == own; }

  std::map<std::string, Host> hosts;
  std::string own = "a";
  bool tells_paths = false;  ///< 0.6.0 does not
  int messages_left = 100;
  Lines lines;
};

}  // namespace duet::test::rolling
