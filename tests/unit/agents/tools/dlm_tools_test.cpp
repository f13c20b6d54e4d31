// SPDX-License-Identifier: Apache-2.0
// The agent controld and DLM's fence program, on a machine that consists of a few files.
#include <array>
#include <filesystem>
#include <fstream>
#include <functional>

#include "agents/tools/tool.hpp"
#include "tests/catch.hpp"
#include "tests/temporary_directory.hpp"

namespace duet::tools {

namespace {

struct DlmMachine : Cluster {
  DlmMachine() {
    seen.self = NodeId{1};
    seen.effective.nodes = {{NodeId{1}, "A", {}}, {NodeId{2}, "B", {}}};
    seen.effective.primitives = {{"dlm", {"ocf", "pacemaker", "controld"}, {}, {}, {}}};
  }
  Result<ClusterView> view(std::uint64_t /*newer_than*/) override { return seen; }
  Result<bool> write(const WriteAttribute& /*request*/) override { return true; }
  Result<void> fence_for_dlm(NodeId target) override {
    asked.push_back(target);
    if (asked.size() < 500) return fail(asked.size() % 2 == 0 ? Errc::refused : Errc::not_running, "not yet");
    return {};
  }
  Reply execute(const char* /*path*/, std::vector<std::string> words) override {
    if (words.at(3) == "dlm_controld") run_daemon(words.at(2));
    if (words.at(3) == "kill") put("proc/7/cmdline", "");
    return {exit_code, words.back() == "ls" ? lockspaces() : members};
  }
  Instant now() override { return time; }
  void pause() override { time = time + 1s; }

  void put(const std::string& name, const std::string& content) const {
    const std::filesystem::path path = root + "/" + name;
    std::filesystem::create_directories(path.parent_path());
    std::ofstream{path} << content;
  }
  void run_daemon(const std::string& environment) const {
    put("run/dlm_controld/dlm_controld.pid", "7\n");
    put("proc/7/cmdline", "/usr/sbin/dlm_controld");
    put("proc/7/environ", environment);
  }
  /// Returns "EXIT-CODE:REASON".
  std::string agent(const char* action, const char* variable = nullptr) {
    const std::array<const char*, 2> variables{variable, nullptr};
    const Reply reply =
        run_tool({"duet-controld", {action}, "", "", OcfEnvironment{variables.data()}, "", root}, *this);
    return std::to_string(reply.exit_code) + ":" + reply.exit_reason;
  }

  test::TemporaryDirectory folder;
  std::string root = folder.path();
  ClusterView seen;
  int exit_code = 0;
  std::string members = "node 1 M add 5\nnode 2 X add 5\n";
  std::function<std::string()> lockspaces = [] { return ""; };
  std::vector<NodeId> asked;
  Instant time;
};

}  // namespace

TEST_CASE_METHOD(DlmMachine, "controld: a start must meet the daemon of a node that may hold locks", "[tools]") {
  seen.state.resources["dlm"].on[NodeId{2}].may_run.emplace();
  CHECK(agent("start") == "1:B may hold locks, but its dlm_controld does not answer");
  members = "node 1 M add 5\nnode 2 M add 5\n";
  CHECK(agent("start") == "0:");
}

TEST_CASE_METHOD(DlmMachine, "controld: the package's daemon is replaced, unless it is in use", "[tools]") {
  run_daemon("PATH=/usr/sbin");
  CHECK(agent("monitor") == "7:");
  SECTION("unused") {
    CHECK(agent("start") == "0:");
  }
  SECTION("in use") {
    put("sys/kernel/dlm/data/id", "");
  }
  CHECK(agent("monitor") == "0:");
}

TEST_CASE_METHOD(DlmMachine, "controld: a lockspace in the kernel is never reported as stopped", "[tools]") {
  REQUIRE(agent("start") == "0:");
  put("sys/kernel/dlm/data/id", "");
  CHECK(agent("stop") == "1:the lockspace data is still in use");
  put("proc/7/cmdline", "");
  for (const char* action : {"monitor", "stop", "start"})
    CHECK_THAT(agent(action), Catch::StartsWith("1:dlm_controld has ended and left the lockspace data"));
}

TEST_CASE_METHOD(DlmMachine, "controld: a missing dlm_tool does not fail a running daemon", "[tools]") {
  REQUIRE(agent("start") == "0:");
  exit_code = 127;
  CHECK(agent("monitor") == "0:");
  put("proc/7/cmdline", "");
  CHECK_THAT(agent("monitor"), Catch::StartsWith("5:DLM is not installed"));
}

TEST_CASE_METHOD(DlmMachine, "controld: nothing starts without the cluster's fencing", "[tools]") {
  CHECK_THAT(agent("start", "OCF_RESKEY_allow_stonith_disabled=true"), Catch::StartsWith("6:"));
  CHECK_THAT(agent("start", "OCF_RESKEY_args=-f 0"), Catch::StartsWith("6:"));
  members = "quorum.device.model (str) = net\n";
  CHECK_THAT(agent("start"), Catch::StartsWith("2:with a quorum device"));
  put("etc/dlm/dlm.conf", "enable_fencing=0\n");
  CHECK_THAT(agent("start"), Catch::StartsWith("2:'enable_fencing=0'"));
  CHECK(agent("monitor") == "7:");
}

TEST_CASE_METHOD(DlmMachine, "dlm_stonith: asks until duetd has evidence, whatever the time of the failure",
                 "[tools]") {
  const auto call = [this](const char* input) {
    return run_tool({.program = "dlm_stonith", .arguments = {}, .input = input}, *this).exit_code;
  };
  for (const char* input : {"", "node=", "node=0\n", "node=2x\n", "node=2\naction=on\n"}) CHECK(call(input) == 64);
  CHECK(call("fail_time=1\nnode=2\n") == 0);
  CHECK(asked == std::vector(500, NodeId{2}));
}

TEST_CASE_METHOD(DlmMachine, "dlm_stonith: succeeds only after every lockspace has lost the node", "[tools]") {
  int looks = 0;
  lockspaces = [&] {
    return std::string{"name  a\nmembers  1 2 \nnew members  1 "} + (++looks < 5 ? "2 " : "") +
           "\n\nname  b\nmembers  1 2 \nnew members  1 \n";
  };
  CHECK(run_tool({.program = "dlm_stonith", .arguments = {}, .input = "node=2\n"}, *this).exit_code == 0);
  CHECK(looks == 5);
}

}  // namespace duet::tools
