// SPDX-License-Identifier: Apache-2.0
// What a machine says about the agents that a resource would need.
#include "daemon/admind/facts/agent_facts.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "tests/catch.hpp"
#include "tests/prerequisites.hpp"

namespace duet::admind {

TEST_CASE("agent facts: installed, missing and refused are told apart as the executor does", "[admind][SEC-AGENT]") {
  duet::test::skip_unless_root();  // the files must belong to root
  std::string top = "/run/duet-test-XXXXXX";
  REQUIRE(mkdtemp(top.data()) != nullptr);
  const auto make = [&](const std::string& name, mode_t mode) {
    const std::filesystem::path path = top + '/' + name;
    std::filesystem::create_directories(path.parent_path());
    std::ofstream{path} << "#!/bin/sh\n";
    REQUIRE(chmod(path.c_str(), mode) == 0);
  };
  make("ocf/site/good", 0775);
  make("ocf/site/open", 0777);
  make("ocf/duet/IPaddr2", 0755);
  make("sbin/fence_one", 0755);
  make("init/old", 0755);
  const AgentDirectories directories{top + "/ocf", top + "/own", top + "/sbin", top + "/init"};
  const auto verdict = [&](const char* agent) -> std::string {
    const auto fact = describe_agent(agent, directories);
    if (!fact) return "no fact";
    return fact->installed ? fact->refusal : "missing";
  };
  for (const char* good : {"ocf:site:good", "ocf:heartbeat:IPaddr2", "stonith:fence_one", "lsb:old", "service:old"}) {
    CAPTURE(good);
    CHECK(verdict(good).empty());
  }
  CHECK(verdict("ocf:site:open") == top + "/ocf/site/open can be written by others");
  CHECK(verdict("ocf:site:none") == "missing");
  CHECK(verdict("lsb:none") == "missing");
  for (const char* other : {"systemd:old", "service:none", "lsb:../init/old", "ocf:..:old", "nonsense"}) {
    CAPTURE(other);
    CHECK(verdict(other) == "no fact");
  }
  std::filesystem::remove_all(top);
}

}  // namespace duet::admind
