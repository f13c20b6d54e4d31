// SPDX-License-Identifier: Apache-2.0
// What PublicText keeps of sentences, commands, URLs and attributes, and what it hides.
#include "core/model/reports/public_text.hpp"

#include "core/base/limits.hpp"
#include "tests/catch.hpp"

namespace duet {
namespace {

PublicText filter_of_a_pair() {
  ClusterConfig config;
  config.nodes = {{NodeId{1}, "server1", {}}, {NodeId{2}, "server4", {}}};
  config.primitives = {{"web", {"systemd", "", "haproxy"}, {}, {}, {}}};
  config.rules = {{"uplink", "web", "pingd lt 1", Score{}}};
  return PublicText{config};
}

using TextAndShown = std::vector<std::pair<std::string, std::string>>;

}  // namespace

TEST_CASE("public text: Duet's own agents are quoted only where they repeat a private value", "[model][SEC-SECRET]") {
  const Attributes given{{"ip", "10.0.0.1"}, {"timeout", "30"}, {"key_file", "/a/pass\tword/that is long"}};
  CHECK(words_of_own_agent("10.0.0.1 is silent for 30 s", given).for_readers() == "10.0.0.1 is silent for 30 s");
  CHECK(words_of_own_agent("no file '/a/pass\\tword...'", given).for_readers() == hidden_from_readers);
}

TEST_CASE("public text: the reasons of 0.6.0 stay whole", "[model][SEC-SECRET]") {
  for (const char* text : {"", "Resource agent did not complete within 1min30s", "server1 was fenced (unreachable)",
                           "haproxy.service failed to start (systemd: failed); see journalctl -u haproxy.service",
                           "check of tcp://127.0.0.1:25 failed 3 times: connection refused; checking",
                           "fencing failed: the device answers neither the power-off nor a status query",
                           "Failed to connect to hook.example port 443 after 2 ms: Couldn't connect to server",
                           "its configuration fails the test at /etc/haproxy/haproxy.cfg:31",
                           "server1 is in standby, after 'node standby server1' by root@server4",
                           "web: it failed once on server1, migration-threshold is 1; 10s-interval monitor timed out",
                           "commit 7: resource disable web (commit 6 was not confirmed within 1min)"}) {
    CHECK(filter_of_a_pair().sentence(text) == text);
  }
}

TEST_CASE("public text: a sentence ends at its first unknown clause", "[model][SEC-SECRET]") {
  for (const auto& [text, shown] : TextAndShown{
           {"hunter2", "<hidden>"},
           {"123456", "<hidden>"},
           {"error123", "<hidden>"},
           {"hunter2: not installed", "<hidden>"},
           {"hunter2 failed to start", "<hidden>"},
           {"password: web", "<hidden>"},
           {"haproxy.service failed to start: unknown keyword 'admin:x'; failed",
            "haproxy.service failed to start: <hidden>"},
           {"web on server1: stop failed with 1 (error): \"no login with x\"",
            "web on server1: stop failed with 1 (error): \"<hidden>\""},
           {"check of http://h:80/a?token=x failed: HTTP status 503",
            "check of http://h:80/<hidden> failed: HTTP status 503"},
           {"it was moved to server4, after 'resource update web a=x' by root@server1; then x",
            "it was moved to server4, after 'resource update web a=<hidden>' by root@server1; then <hidden>"},
           {"it was moved to server4, after 'resource update web 'a=x y...", "it was moved to server4, <hidden>"}}) {
    CHECK(filter_of_a_pair().sentence(text) == shown);
  }
}

TEST_CASE("public text: a command keeps its words, ids and listed values", "[model][SEC-SECRET]") {
  for (const auto& [typed, shown] : TextAndShown{
           {"resource create new ocf:heartbeat:Filesystem options=user=a,password=b op monitor interval=20s --disabled",
            "resource create new ocf:heartbeat:Filesystem options=<hidden> op monitor interval=20s --disabled"},
           {R"(resource update web 'opts=-e it'\''s start a=b' ip=10.0.0.1 vip=u:p@h location=//u:p@h old=)",
            "resource update web opts=<hidden> ip=10.0.0.1 vip=<hidden> location=<hidden> old="},
           {"resource meta web 'check-url=http://h/?token=x' check-text=x description=x target-role=Stopped",
            "resource meta web check-url=http://h/<hidden> check-text=<hidden> description=<hidden> "
            "target-role=Stopped"},
           {"resource update web 'cut=in the middle", "resource update web cut=<hidden>"},
           {"resource meta web target-role=Started,password=x", "resource meta web target-role=<hidden>"},
           {"resource delete gone too", "resource delete gone too"},
           {"alert delete gone", "alert delete gone"},
           {"alert recipient add x c2VjcmV0== -phunter2 --password hunter2 1234567",
            "alert recipient add <hidden> <hidden> <hidden> --password <hidden> <hidden>"},
           {"constraint location web prefers server1=100", "constraint location web prefers server1=100"},
           {"stonith update a passwd=-; stonith update b ip=x (given on server1 while the other node was lost)",
            "stonith update a passwd=-; stonith update b ip=<hidden> (given on server1 while the other node was "
            "lost)"}}) {
    CHECK(filter_of_a_pair().command(typed) == shown);
  }
  std::string growing;
  while (growing.size() < limits::command_length - 4) growing += "a=b ";
  CHECK(filter_of_a_pair().command(growing).size() <= limits::command_length);
  for (const char* broken : {"'", "''", ";", " ", "(", "\\", "a='", "=", "'="})
    CHECK(filter_of_a_pair().command(broken).size() <= 16);
}

TEST_CASE("public text: a URL keeps its host, and an attribute a value that decides or says little", "[model]") {
  for (const auto& [url, shown] : TextAndShown{{"https://h:1/", "https://h:1/"},
                                               {"http://[::1]:80/a", "http://[::1]:80/<hidden>"},
                                               {"https://h?x", "https://h/<hidden>"},
                                               {"https://u:a/b@h/", "https://<hidden>"},
                                               {"x", "<hidden>"}}) {
    CHECK(public_url(url) == shown);
    CHECK(public_url(shown) == shown);
  }
  const PublicText filter = filter_of_a_pair();
  CHECK(filter.attribute("pingd", "100000") == "100000");
  CHECK(filter.attribute("master-web", "-INFINITY") == "-INFINITY");
  CHECK(filter.attribute("note", "server4") == "server4");
  CHECK(filter.attribute("note", "100000") == "<hidden>");
  CHECK(filter.attribute("note", "hunter2") == "<hidden>");
}

}  // namespace duet
