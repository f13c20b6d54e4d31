// SPDX-License-Identifier: Apache-2.0
// A cluster to which a test applies files of commands.
#pragma once

#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/cli/plan_file.hpp"

namespace duet::cli::test {

struct FiledCluster {
  FakeDaemon daemon;
  Call call;

  FiledCluster() {
    daemon.view = tutorial_view();
    for (const char* id : {"VIP", "haproxy"}) stop_everywhere(daemon.view, id);
  }
  Printed run(const std::string& line) {
    Printed printed = duet(daemon, line, call);
    INFO(line << "\n" << printed.err);
    REQUIRE(printed.code == 0);
    return printed;
  }
  Printed attempt(const std::string& text, const std::string& command = "apply") {
    return duet(daemon, command + " -f " + PlanFile{text}.path(), call);
  }
  /// The first time makes one commit, and the second none.
  void apply(const std::string& text, const std::string& options = "") {
    const auto before = daemon.view.committed.position.index;
    for (int time = 0; time < 2; ++time) {
      daemon.requests.clear();
      run("apply -f " + PlanFile{text}.path() + " " + options);
      CHECK(daemon.view.committed.position.index == before + 1);
    }
    CHECK(daemon.requests.empty());
  }
  [[nodiscard]] const ClusterConfig& config() const { return daemon.view.effective; }
  [[nodiscard]] std::vector<ObjectId> members() const { return config().group("hagroup")->members; }
};

}  // namespace duet::cli::test
