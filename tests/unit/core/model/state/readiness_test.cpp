// SPDX-License-Identifier: Apache-2.0
// What the configuration asks a node to examine.
#include "core/model/state/readiness.hpp"

#include "tests/catch.hpp"

namespace duet::test {

namespace {

ClusterConfig storage_group() {
  ClusterConfig config;
  config.nodes = {{NodeId{1}, "a", {}}, {NodeId{2}, "b", {}}};
  config.primitives = {{"ip", {"ocf", "heartbeat", "IPaddr2"}, {{"ip", "192.0.2.7"}}, {}, {}},
                       {"volume", {"ocf", "heartbeat", "LVM-activate"}, {{"password", "secret"}}, {}, {}},
                       {"fs", {"ocf", "heartbeat", "Filesystem"}, {{"device", "/dev/vg/data"}}, {}, {}},
                       {"off", {"systemd", "", "off"}, {}, {}, {{"target-role", "Stopped"}}}};
  config.groups = {{"all", {"ip", "volume", "fs"}, {}}};
  return config;
}

}  // namespace

TEST_CASE("readiness: subjects are the enabled resources, without parameters that may be secret", "[model]") {
  const auto subjects = readiness_subjects(storage_group(), {}, NodeId{1});
  REQUIRE(subjects.size() == 3);
  CHECK(subjects[1].parameters.empty());
  CHECK(subjects[2].parameters.contains("device"));
}

TEST_CASE("readiness: a subject has the parameters that choose a server's program and files", "[model]") {
  ClusterConfig config = storage_group();
  const Attributes chosen{{"binpath", "/opt/haproxy"}, {"conffile", "/etc/a.cfg"}, {"extraconf", "-f /etc/b.cfg"}};
  config.primitives.push_back({"proxy", {"ocf", "heartbeat", "haproxy"}, chosen, {}, {}});
  CHECK(readiness_subjects(config, {}, NodeId{1}).back().parameters == chosen);
}

TEST_CASE("readiness: a resource follows another only if that one may provide its device", "[model]") {
  ClusterConfig config = storage_group();
  CHECK(readiness_subjects(config, {}, NodeId{1})[2].follows);
  CHECK(readiness_subjects(config, {}, NodeId{1})[2].settings == Attributes{{"starts-after", "volume"}});
  config.primitives.push_back({"proxy", {"systemd", "", "haproxy.service"}, {}, {}, {}});
  config.groups.front().members = {"ip", "proxy", "fs", "volume"};
  CHECK_FALSE(readiness_subjects(config, {}, NodeId{1})[2].follows);
}

TEST_CASE("readiness: a roll-out learns that nothing manages its service", "[model]") {
  ClusterConfig config = storage_group();
  config.primitives[0].meta[ready_files_name] = "app";
  CHECK_FALSE(readiness_subjects(config, {}, NodeId{1})[0].settings.contains("is-managed"));
  config.nodes[0].attributes["maintenance"] = "on";
  CHECK(readiness_subjects(config, {}, NodeId{1})[0].settings.contains("is-managed"));
  CHECK_FALSE(readiness_subjects(config, {}, NodeId{2})[0].settings.contains("is-managed"));
}

TEST_CASE("readiness: a name of the list is never a path", "[model]") {
  CHECK(listed_names("a, b.cfg,,c") == std::vector<std::string>{"a", "b.cfg", "c"});
  CHECK(is_list_name("haproxy.cfg"));
  for (const char* name : {"", "/etc/shadow", "../x", "a b"}) CHECK_FALSE(is_list_name(name));
}

TEST_CASE("readiness: only a file that both nodes have read can differ", "[model]") {
  const Readiness one{.files = {{"r", "same", "1"}, {"r", "other", "1"}, {"r", "here", "1"}}};
  const Readiness other{.files = {{"r", "same", "1"}, {"r", "other", "2"}}};
  CHECK(differing_files(one, other) == std::vector<FileDigest>{{"r", "other", "1"}});
}

TEST_CASE("readiness: endpoints collide on one port if one address covers the other", "[model]") {
  CHECK(endpoints_collide("0.0.0.0:80", "127.0.0.1:80"));
  CHECK(endpoints_collide("192.0.2.7:80", "*:80"));
  CHECK(endpoints_collide("[::1]:80", "[::]:80"));
  CHECK_FALSE(endpoints_collide("0.0.0.0:80", "0.0.0.0:8080"));
  CHECK_FALSE(endpoints_collide("0.0.0.0:80", "[::]:80"));
  CHECK_FALSE(endpoints_collide("192.0.2.7:80", "127.0.0.1:80"));
  CHECK_FALSE(endpoints_collide("nonsense", "nonsense"));
}

}  // namespace duet::test
