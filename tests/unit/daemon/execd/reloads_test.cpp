// SPDX-License-Identifier: Apache-2.0
// Which changes of parameters an agent can reload.
#include "daemon/execd/runs/reloads.hpp"

#include "tests/catch.hpp"

namespace duet::execd {

TEST_CASE("reloads: each changed, added or removed parameter must allow it", "[execd]") {
  const std::string parameters =
      "<parameter name='port' unique='1'/><parameter name='level' reloadable='1'/><parameter name='user'/>";
  const std::string old_agent = parameters + "<action name='reload'/>";
  const std::string new_agent = old_agent + "<action name='reload-agent'/>";
  const Attributes before{{"port", "1"}, {"user", "a"}};
  CHECK(reload_action(old_agent, before, {{"port", "1"}, {"level", "2"}}) == "reload");
  CHECK_FALSE(reload_action(old_agent, before, {{"user", "a"}}));
  CHECK_FALSE(reload_action(old_agent, before, {{"port", "1"}, {"undeclared", "2"}}));
  CHECK(reload_action(new_agent, before, {{"port", "1"}, {"user", "a"}, {"level", "2"}}) == "reload-agent");
  CHECK_FALSE(reload_action(new_agent, before, {{"port", "1"}, {"user", "b"}}));
  CHECK_FALSE(reload_action(parameters, before, {{"port", "1"}}));
  CHECK_FALSE(reload_action("", before, before));
}

}  // namespace duet::execd
