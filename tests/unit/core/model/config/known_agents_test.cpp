// SPDX-License-Identifier: Apache-2.0
// Which packaged units start what an agent starts.
#include "core/model/config/known_agents.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("known agents: only the packaged instance has a unit", "[model]") {
  using UnitNames = std::vector<std::string>;
  CHECK(packaged_units({"ocf", "heartbeat", "apache"}, {}) == UnitNames{"apache2.service", "httpd.service"});
  CHECK(packaged_units({"ocf", "heartbeat", "apache"}, {{"configfile", "/srv/httpd.conf"}}).empty());
  CHECK(packaged_units({"ocf", "heartbeat", "pgsqlms"}, {{"pgdata", "/var/lib/postgresql/15/main/"}}) ==
        UnitNames{"postgresql@15-main.service"});
  CHECK(packaged_units({"ocf", "heartbeat", "sql"}, {}).empty());
  CHECK(packaged_units({"systemd", "", "nginx"}, {}).empty());
}

TEST_CASE("known agents: traits go by provider, and a unit has only those of its server", "[model]") {
  CHECK(traits_of_text("ocf:heartbeat:IPaddr2").overlooks_carrier);
  CHECK_FALSE(traits_of_text("ocf:duet:IPaddr2").overlooks_carrier);
  CHECK(traits_of_text("ocf:duet:IPaddr2").kind == AgentKind::address);
  CHECK(traits_of_text("systemd:apache2@site.service").kind == AgentKind::web_server);
  CHECK_FALSE(traits_of_text("systemd:mariadb").elects_late);
  CHECK_FALSE(traits_of_text("systemd:lvmlockd").shares_pid_file);
  for (const char* agent : {"systemd:IPaddr2", "systemd:dlm", "ocf:site:controld"})
    CHECK(traits_of_text(agent).kind == AgentKind::other);
}

}  // namespace duet
