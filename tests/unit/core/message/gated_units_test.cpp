// SPDX-License-Identifier: Apache-2.0
// Which units the gate holds for each kind of resource, and for which of them it ever opens.
#include "core/message/gated_units.hpp"

#include "tests/catch.hpp"

namespace duet {

using GatedNames = std::vector<std::string>;

TEST_CASE("gated units: a unit or an init script is its own", "[message]") {
  CHECK(own_units({"systemd", "", "nginx"}, {}) == GatedNames{"nginx.service"});
  CHECK(own_units({"service", "", "api.socket"}, {}) == GatedNames{"api.socket"});
  CHECK(own_units({"lsb", "", "queue.sh"}, {}) == GatedNames{"queue.service"});
  CHECK(gated_units({"lsb", "", "nginx"}, {}) == GatedNames{"nginx.service"});
  CHECK(gated_units({"systemd", "", "worker@"}, {}).empty());
}

TEST_CASE("gated units: a file system has the mount unit of its directory", "[message]") {
  const auto unit_of = [](const std::string& directory) {
    return own_units({"ocf", "heartbeat", "Filesystem"}, {{"directory", directory}});
  };
  CHECK(unit_of("/srv/data") == GatedNames{"srv-data.mount"});
  CHECK(unit_of("//srv/./my data-1.0/") == GatedNames{"srv-my\\x20data\\x2d1.0.mount"});
  CHECK(unit_of("/.hidden/\xc3\xa4") == GatedNames{"\\x2ehidden-\\xc3\\xa4.mount"});
  CHECK(unit_of("/").empty());
}

TEST_CASE("gated units: the packaged unit of an agent opens only if the agent starts it", "[message]") {
  const AgentRef apache{"ocf", "heartbeat", "apache"};
  CHECK(gated_units(apache, {}) == GatedNames{"apache2.service", "httpd.service"});
  CHECK(own_units(apache, {}).empty());
  CHECK(gated_units(apache, {{"configfile", "/srv/other.conf"}}).empty());
  CHECK(own_units({"ocf", "heartbeat", "nfsserver"}, {}) == GatedNames{"nfs-server.service"});
  CHECK(gated_units({"ocf", "heartbeat", "IPaddr2"}, {{"ip", "10.0.0.1"}}).empty());
}

}  // namespace duet
