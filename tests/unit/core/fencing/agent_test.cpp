// SPDX-License-Identifier: Apache-2.0
// What is read from the metadata of a fence agent.
#include "core/fencing/agent.hpp"

#include "tests/catch.hpp"

using namespace duet;

TEST_CASE("fence agent: actions and defaults are read with any quotes, order and spacing", "[fencing]") {
  const auto agent = parse_fence_agent(R"(<?xml version="1.0" ?><resource-agent name="fence_x">
<!-- <action name="reboot"/> --><longdesc><![CDATA[<action name="list"/>]]></longdesc>
<parameter unique="0" name="delay"><getopt mixed="--delay=<seconds>"/><content type="second" default='3'/></parameter>
<parameter name="plug"><content type="string"/></parameter>
<actions><action automatic = '1'
  name='on'/><action name="off" /></actions></resource-agent>)");
  REQUIRE(agent);
  CHECK(agent->actions == std::set<std::string>{"off", "on"});
  CHECK(agent->parameters == Attributes{{"delay", "3"}, {"plug", ""}});
  CHECK(agent->unfences);
}

TEST_CASE("fence agent: only a marked `on` means unfencing", "[fencing]") {
  CHECK(parse_fence_agent("<action name='on' on_target='1'/><action name='off'/>")->unfences);
  CHECK_FALSE(parse_fence_agent("<action name='on' automatic='0'/><action name='off' automatic='1'/>")->unfences);
}

TEST_CASE("fence agent: output without off or reboot is no metadata, wherever it ends", "[fencing]") {
  const std::string text = "<!-- c --><parameter name='a'><content default=\"b\"/><action name=\"monitor\" a=b/>";
  for (std::size_t size = 0; size <= text.size(); ++size) CHECK_FALSE(parse_fence_agent(text.substr(0, size)));
}
