// SPDX-License-Identifier: Apache-2.0
// Where duetd expects the notices of a host; that they arrive is shown in tests/integration/daemon.
#include "daemon/duetd/notice_listener.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("notices: they come where the fence device sends its requests", "[duetd]") {
  const auto group = [](const NoticeSource& source) { return source.group.to_string(); };
  const NoticeSource usual = notice_source({{"notice", "yes"}, {"pcmk_host_map", "a:b;c:d"}});
  CHECK(group(usual) == "225.0.0.12");
  CHECK(usual.port == 1229);
  CHECK(usual.key_file == "/etc/cluster/fence_xvm.key");
  const NoticeSource other =
      notice_source({{"multicast_address", "ff05::77"}, {"ipport", "4321"}, {"key_file", "/etc/cluster/b.key"}});
  CHECK(group(other) == "ff05::77");
  CHECK(other.port == 4321);
  CHECK(other.key_file == "/etc/cluster/b.key");
  CHECK(group(notice_source({{"ip_family", "ipv6"}})) == "ff05::3:1");
  CHECK(notice_source({{"ipaddr", "fd00::1"}}).group.family() == net::Family::ipv6);
  CHECK(group(notice_source({{"multicast_address", "192.0.2.1"}})) == "225.0.0.12");
}

}  // namespace duet
