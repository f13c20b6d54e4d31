// SPDX-License-Identifier: Apache-2.0
// Pacemaker's spellings of a device's parameters become the one that every version of Duet reads.
#include "core/fencing/device_parameters.hpp"

#include "tests/catch.hpp"
#include "tests/unit/core/fencing/agent_kinds.hpp"

using namespace duet;

TEST_CASE("device parameters: a map with blanks or '=' is stored with ';' and ':'", "[fencing]") {
  const auto row = GENERATE(values<std::pair<std::string, std::string>>({
      {"a:1 b:2", "a:1;b:2"},
      {"a=1,2\tb=3", "a:1,2;b:3"},
      {" a=1 ;  b:2  c=3 ", "a:1;b:2;c:3"},
      {"a:my vm b:vm\\ 2", "a:my vm;b:vm 2"},
      {"a=x\\=y", "a:x=y"},
      // Already readable, or malformed: unchanged.
      {"a : 1 ; b:Node 2;", "a : 1 ; b:Node 2;"},
      {"a:x=y;b:dom\\vm", "a:x=y;b:dom\\vm"},
      {"a: b:2", "a: b:2"},
      {"5s", "5s"},
      {"", ""},
  }));
  for (const char* name : {"pcmk_host_map", "pcmk_delay_base"}) {
    Attributes parameters{{name, row.first}};
    normalize_device_parameters(parameters);
    CHECK(parameters.at(name) == row.second);
  }
}

TEST_CASE("device parameters: keywords are stored in lower case, other values as typed", "[fencing]") {
  Attributes parameters{{"pcmk_reboot_action", "OFF"}, {"pcmk_host_argument", "Domain"}, {"plug", "ON"}};
  normalize_device_parameters(parameters);
  CHECK(parameters == Attributes{{"pcmk_reboot_action", "off"}, {"pcmk_host_argument", "Domain"}, {"plug", "ON"}});
}

TEST_CASE("device parameters: delays that were stored with blanks have their effect", "[fencing][S5]") {
  const ClusterConfig config = test::pair_with_device("fence_apc", {{"pcmk_delay_base", "server1:0s server4:8s"}});
  CHECK(test::levels_against(config, "server1").at(0).delay() == 0s);
  CHECK(test::levels_against(config, "server4").at(0).delay() == 8s);
}
