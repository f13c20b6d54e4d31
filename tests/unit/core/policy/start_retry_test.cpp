// SPDX-License-Identifier: Apache-2.0
// Which failed starts are tried again.
#include "core/policy/start_retry.hpp"

#include "tests/unit/core/policy/helpers.hpp"

namespace duet::test {

namespace {

/// How many failures a retry of `id` on server1 forgets. Its start has failed there, and on server4 unless it runs
/// there.
std::size_t retried_failures(const std::string& id, const std::string& more) {
  std::string text = "primitive VIP agent=ocf:duet:IPaddr2\nprimitive P agent=systemd:haproxy\n" + more;
  text += "\non " + id + " server1 stopped fail=start:0:INFINITY:1\n";
  if (!more.contains("on " + id + " server4")) text += "on " + id + " server4 stopped fail=start:0:INFINITY:1";
  const PolicyCase input = Scene::parse(text);
  return start_retry({input.config, input.state, true, {}}, id, NodeId{1}).size();
}

}  // namespace

TEST_CASE("start retry: only for a service that runs nowhere, and that may start", "[policy]") {
  CHECK(retried_failures("P", "") == 1);
  CHECK(retried_failures("P", "clone C P") == 2);
  CHECK(retried_failures("P", "state server4 absent evidence=fenced") == 1);
  CHECK(retried_failures("P", "on P server1 stopped hard-ban fail=start:0:INFINITY:6\nfatal P") == 1);
  for (const char* obstacle :
       {"on P server4 running", "clone C P\non P server4 running", "on P server4 stopped",
        "on P server4 unknown may-run\nstate server4 absent unclean",
        "on P server4 stopped fail=start:0:INFINITY:1:timed_out", "on P server4 failed stop-failed",
        "on P server1 stopped caused-fencing", "on P server1 stopped needs-stop", "node server1 standby=on",
        "property maintenance-mode=true", "defaults is-managed=false", "defaults target-role=Stopped",
        "location l P server1 -INFINITY", "nodevice"}) {
    CAPTURE(obstacle);
    CHECK(retried_failures("P", obstacle) == 0);
  }
}

TEST_CASE("start retry: an address follows its stopped server, and nothing that serves moves", "[policy]") {
  const std::string address = "on VIP server4 running\n";
  CHECK(retried_failures("P", address + "group G VIP P") == 1);
  CHECK(retried_failures("P", address + "group G VIP P\non VIP server1 stopped fail=start:0:INFINITY:1") == 2);
  CHECK(retried_failures("VIP", address + "group G VIP P\non P server4 stopped fail=start:0:INFINITY:1") == 1);
  CHECK(retried_failures("P", address + "primitive X\ngroup G VIP X P\non X server4 running") == 0);
  CHECK(retried_failures("V2", address + "primitive V2 agent=ocf:duet:IPaddr2\ngroup G VIP V2") == 0);
  CHECK(retried_failures(
            "VIP", "clone C P\non P server1 running\non P server4 running\ncolocation c VIP with C INFINITY") == 1);
}

TEST_CASE("start retry: storage is never started, stopped or moved", "[policy]") {
  const std::string disk = "primitive D agent=" + GENERATE(as<std::string>{}, "ocf:heartbeat:Filesystem",
                                                           "ocf:heartbeat:iscsi", "systemd:srv.mount");
  CHECK(retried_failures("P", disk + "\ngroup G D P\non D server1 running") == 1);
  CHECK(retried_failures("P", disk + "\ngroup G D P\non D server4 running") == 0);
  CHECK(retried_failures("VIP", disk + "\ngroup G VIP D") == 0);
  CHECK(retried_failures("D", disk + " retry-failed-starts=true") == 0);
}

}  // namespace duet::test
