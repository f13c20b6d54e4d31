// SPDX-License-Identifier: Apache-2.0
// Which packaged units start what an agent starts.
#include "core/model/known_agents.hpp"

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

}  // namespace duet
