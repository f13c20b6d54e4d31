// SPDX-License-Identifier: Apache-2.0
// Commands that treat the configuration as a whole: export, apply, config backup and restore, rollback, simulate.
#include <unistd.h>

#include <nlohmann/json.hpp>

#include "cli/formats/config_text.hpp"
#include "core/admin/admin.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/cli/plan_file.hpp"

namespace duet::cli::test {

namespace {

using Catch::Contains;

ClusterConfig after(const ClusterConfig& config, const std::vector<ConfigEdit>& edits) {
  auto done = apply_edits(config, edits, true);
  if (!done) FAIL(done.error().what);
  return *done;
}

Primitive dummy(const std::string& id) {
  return {id, {"ocf", "heartbeat", "Dummy"}, {}, {}, {}};
}

/// Commit 1: the tutorial. Commit 2: `web` was added and the address changed; in force.
FakeDaemon two_commits() {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const ClusterConfig first = daemon.view.effective;
  const ClusterConfig second =
      after(first, {CreateResource{dummy("web"), std::nullopt}, UpdateResource{"VIP", {{"ip", "10.9.0.7"}}, {}, {}}});
  daemon.history.items = {{{1, 1}, "a", "root@server1", "first", 0, first},
                          {{1, 2}, "b", "root@server1", "second", 0, second}};
  daemon.view.effective = second;
  return daemon;
}

}  // namespace

TEST_CASE("rollback: the configuration of that commit, in one change", "[cli][rollback]") {
  FakeDaemon daemon = two_commits();
  const ClusterConfig first = daemon.history.items[0].config;
  const auto dry = duet(daemon, "rollback 1 --dry-run");
  CHECK(dry.code == 0);
  CHECK_THAT(dry.out, Contains("- duet resource create web ") && Contains("+ duet resource create VIP "));
  CHECK(daemon.requests.at(0).dry_run);
  daemon.requests.clear();

  const auto done = duet(daemon, "rollback 1");
  CAPTURE(done.err);
  CHECK(done.code == 0);
  CHECK(done.out.empty());
  CHECK(daemon.requests.size() == 1);
  CHECK(daemon.view.effective == first);
  CHECK(duet(daemon, "config checkpoint restore 1").err == "unchanged\n");
  CHECK(duet(daemon, "rollback 9").code == 105);
  CHECK(duet(daemon, "rollback first").code == 64);
}

TEST_CASE("rollback: what runs and goes is stopped first", "[cli][rollback]") {
  FakeDaemon daemon = two_commits();
  run_on(daemon.view, "web", server1);
  CHECK(duet(daemon, "rollback 1 --safe").code == 107);
  CHECK(std::ranges::all_of(daemon.requests, &AdminRequest::dry_run));
  CHECK_THAT(duet(daemon, "rollback 1 --dry-run").out,
             Contains("Stop web server1\n") && Contains("web would be deleted\n") && Contains("Start VIP server1\n"));
  for (const auto& edit : std::get<std::vector<ConfigEdit>>(daemon.requests.at(0).body)) {
    CHECK_FALSE(std::holds_alternative<DeleteObjects>(edit));
  }
  daemon.requests.clear();

  daemon.later = [](ClusterView& view) {
    const auto* web = view.effective.primitive("web");
    if (web != nullptr && web->meta.contains("target-role")) stop_everywhere(view, "web");
  };
  const auto done = duet(daemon, "rollback 1 --force");
  CAPTURE(done.err);
  CHECK(done.code == 0);
  CHECK(done.out == "Attempting to stop: web... Stopped\n");
  REQUIRE(daemon.requests.size() == 2);
  CHECK(edit_of<UpdateResource>(daemon).meta.at("target-role") == "stopped");
  CHECK(daemon.view.effective == daemon.history.items[0].config);
}

TEST_CASE("rollback: refused if another administrator changes something while it stops resources", "[cli][rollback]") {
  FakeDaemon daemon = two_commits();
  run_on(daemon.view, "web", server1);
  daemon.later = [](ClusterView& view) {
    stop_everywhere(view, "web");
    ++view.committed.position.index;
  };
  const auto refused = duet(daemon, "rollback 1 --force");
  CHECK(refused.code == 1);
  CHECK_THAT(refused.err, Contains("the configuration was changed in the meantime"));
  CHECK(daemon.view.effective.primitive("web") != nullptr);
}

TEST_CASE("export and apply: the same file again changes nothing, secrets stay", "[cli][apply]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.effective = after(daemon.view.effective, {UpdateResource{"vmfence", {{"passwd", "s3cret"}}, {}, {}}});
  const auto text = duet(daemon, "export").out;
  CHECK(text == duet(daemon, "export json").out);
  CHECK_THAT(text, Contains("<hidden>") && !Contains("s3cret"));
  CHECK_THAT(duet(daemon, "export cmd").out, Contains("duet resource group add hagroup VIP haproxy\n"));
  CHECK(duet(daemon, "export yaml").code == 64);

  const PlanFile same{text};
  CHECK(duet(daemon, "apply -f " + same.path()).err == "unchanged\n");
  CHECK(daemon.requests.empty());

  std::string other = text;
  other.replace(other.find("192.168.122.100"), 15, "192.168.122.101");
  const PlanFile changed{other};
  const std::string difference = duet(daemon, "diff -f " + changed.path()).out;
  const auto done = duet(daemon, "apply -f " + changed.path());
  CHECK(done.code == 0);
  CHECK(done.out.empty());
  CHECK_THAT(done.err, Catch::StartsWith(difference) && Contains("ip=192.168.122.101"));
  CHECK(daemon.requests.size() == 1);
  CHECK(daemon.view.effective.device("vmfence")->parameters.at("passwd") == "s3cret");
}

TEST_CASE("apply: what the file does not have stays, and --prune needs --yes", "[cli][apply]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const PlanFile plan{duet(daemon, "export").out};
  const ClusterConfig before = daemon.view.effective;
  daemon.view.effective = after(before, {CreateResource{dummy("web"), std::nullopt},
                                         SetAttributes{AttributeScope::properties, {{"no-quorum-policy", "stop"}}}});
  CHECK(duet(daemon, "apply -f " + plan.path()).err == "unchanged\n");
  const auto refused = duet(daemon, "apply --prune -f " + plan.path());
  CHECK(refused.code == 107);
  CHECK_THAT(refused.err,
             Contains("- duet resource create web ") && Contains("- duet property set no-quorum-policy=stop\n"));
  CHECK(duet(daemon, "config restore " + plan.path()).code == 107);
  CHECK(duet(daemon, "config restore --yes --dry-run " + plan.path()).code == 0);
  CHECK(daemon.view.effective != before);
  CHECK(duet(daemon, "apply --prune --yes -f " + plan.path()).code == 0);
  CHECK(daemon.view.effective == before);
}

TEST_CASE("apply: a file that cannot hold here is refused", "[cli][apply]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const std::string text = duet(daemon, "export").out;
  CHECK(duet(daemon, "apply").code == 64);
  CHECK(duet(daemon, "apply -f /nonexistent/file").code == 1);
  const PlanFile none{"{}"};
  CHECK(duet(daemon, "apply -f " + none.path()).code == 65);

  auto json = nlohmann::json::parse(text);
  json["devices"][0]["parameters"]["passwd"] = "<hidden>";
  const PlanFile secret{json.dump()};
  const auto unknown = duet(daemon, "apply -f " + secret.path());
  CHECK(unknown.code == 65);
  CHECK_THAT(unknown.err, Contains("passwd of vmfence is masked in the file"));

  json = nlohmann::json::parse(text);
  json["nodes"][1]["name"] = "server9";
  const PlanFile stranger{json.dump()};
  CHECK_THAT(duet(daemon, "apply -f " + stranger.path()).err, Contains("no node 'server9'"));
  CHECK(daemon.requests.empty());
}

TEST_CASE("apply: a group of the file takes members from others", "[cli][apply]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  auto json = nlohmann::json::parse(duet(daemon, "export").out);
  json["groups"][0]["id"] = "other";
  json["groups"][0]["members"] = {"haproxy"};
  const PlanFile plan{json.dump()};
  CHECK(duet(daemon, "apply -f " + plan.path()).code == 0);
  CHECK(daemon.view.effective.group("hagroup")->members == std::vector<ObjectId>{"VIP"});
  CHECK(daemon.view.effective.group("other")->members == std::vector<ObjectId>{"haproxy"});
}

TEST_CASE("cluster cib: what programs for Pacemaker read, whole or in part, without secrets", "[cli][cib]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.effective = after(daemon.view.effective,
                                {UpdateResource{"vmfence", {{"passwd", "s3cret"}, {"note", "a<b & \"c\""}}, {}, {}}});
  const std::string whole = duet(daemon, "cluster cib").out;
  CHECK_THAT(whole, Catch::StartsWith("<?xml version=\"1.0\"?>\n<cib ") && Catch::EndsWith("  <status/>\n</cib>\n"));
  CHECK_THAT(whole, Contains("<primitive id=\"VIP\" class=\"ocf\" provider=\"heartbeat\" type=\"IPaddr2\">") &&
                        Contains("<op id=\"VIP-monitor-interval-30s\" name=\"monitor\" interval=\"30s\"") &&
                        Contains("value=\"a&lt;b &amp; &quot;c&quot;\"") && Contains("value=\"&lt;hidden&gt;\"") &&
                        !Contains("s3cret"));
  // A group stands where its first member does, and has its members in order.
  const std::string resources = duet(daemon, "cluster cib scope=resources").out;
  CHECK_THAT(resources, !Contains("crm_config") && Contains("<group id=\"hagroup\">"));
  CHECK(resources.find("id=\"VIP\"") < resources.find("id=\"haproxy\""));
  CHECK(duet(daemon, "cluster cib scope=everything").code == 64);
  const PlanFile file{""};
  CHECK(duet(daemon, "cluster cib " + file.path()).out.empty());
  CHECK(file.text() == whole);
}

TEST_CASE("config backup: a file without secrets, for its owner only", "[cli][apply]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const PlanFile file{""};
  CHECK(duet(daemon, "config backup " + file.path()).code == 0);
  CHECK(file.text() == duet(daemon, "config backup").out);
  CHECK(duet(daemon, "config restore " + file.path()).err == "unchanged\n");
  CHECK(duet(daemon, "config backup /nonexistent/file").code == 1);
}

TEST_CASE("simulate: a lost node is fenced and its resources start on the other one", "[cli][simulate]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const auto done = duet(daemon, "simulate --down server1");
  CAPTURE(done.out);
  CHECK(done.code == 0);
  CHECK_THAT(done.out, Contains("Fence server1  (it is unreachable)\n  Start VIP server4") &&
                           Contains("haproxy: server1 -> server4") && Contains("Nothing was changed."));
  const auto json = nlohmann::json::parse(duet(daemon, "simulate --down server1 --output-format=json").out);
  CHECK(json["schema"] == "duet.simulation/1");
  CHECK(json["steps"].size() == 3);
  CHECK(json["places"][0]["after"] == "server4");
  CHECK(daemon.requests.empty());
}

TEST_CASE("simulate: without proven fencing nobody takes over", "[cli][simulate]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.state.devices["vmfence"].verified = false;
  const auto done = duet(daemon, "simulate --down server1");
  CAPTURE(done.out);
  CHECK(done.code == 1);
  CHECK_THAT(done.out, Contains("Waits: server1 is unreachable and cannot be fenced") && !Contains("Start VIP"));
}

TEST_CASE("simulate: the fence host is away: nothing changes, but nobody could take over", "[cli][simulate]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const auto away = duet(daemon, "simulate --fence-host-down");
  CAPTURE(away.out);
  CHECK(away.code == 0);
  CHECK_THAT(away.out, Contains("Steps:\n  none\n") && Contains("Note: server1 could not be fenced"));
  const auto lost = duet(daemon, "simulate --down server1 --fence-host-down=vmfence");
  CAPTURE(lost.out);
  CHECK(lost.code == 1);
  CHECK_THAT(lost.out, Contains("Waits: server1 is unreachable and cannot be fenced") && !Contains("Start VIP"));
  CHECK(duet(daemon, "simulate --fence-host-down=other").code == 105);

  // Another device is left; with levels only those whose devices all answer count.
  FenceDevice second = daemon.view.effective.devices.front();
  second.id = "ipmi";
  daemon.view.effective.devices.push_back(second);
  daemon.view.state.devices["ipmi"].verified = true;
  CHECK(duet(daemon, "simulate --down server1 --fence-host-down=vmfence").code == 0);
  daemon.view.effective.levels = {{server1, 1, {"vmfence", "ipmi"}}};
  CHECK(duet(daemon, "simulate --down server1 --fence-host-down=vmfence").code == 1);
}

TEST_CASE("simulate: a fencing that a failure demands does not succeed without the fence host", "[cli][simulate]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  for (auto& primitive : daemon.view.effective.primitives) {
    for (auto& operation : primitive.operations) {
      if (operation.action == "monitor") operation.on_fail = OnFail::fence;
    }
  }
  CHECK_THAT(duet(daemon, "simulate --fail haproxy@server1").out, Contains("Fence server1"));
  const auto away = duet(daemon, "simulate --fail haproxy@server1 --fence-host-down");
  CAPTURE(away.out);
  CHECK_THAT(away.out, Contains("Waits: server1 would have to be fenced, but cannot be") && !Contains("Fence server1"));
}

TEST_CASE("simulate: a link fails, over the last one the nodes lose each other and one is fenced", "[cli][simulate]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const Call here{.corosync_conf =
                      "totem {\n  cluster_name: c\n}\nnodelist {\n"
                      "  node {\n    ring0_addr: 10.0.0.1\n    ring1_addr: 10.1.0.1\n    name: server1\n"
                      "    nodeid: 1\n  }\n  node {\n    ring0_addr: 10.0.0.4\n    ring1_addr: 10.1.0.4\n"
                      "    name: server4\n    nodeid: 2\n  }\n}\n"};
  CHECK_THAT(duet(daemon, "simulate --down-link 0", here).out,
             Contains("Steps:\n  none\n") && Contains("over link 1: the cluster does not split"));
  for (const char* cut : {"simulate --down-link=0 --down-link=1", "simulate --down-link all"}) {
    const auto apart = duet(daemon, cut, here);
    CAPTURE(cut, apart.out);
    CHECK(apart.code == 0);
    CHECK_THAT(apart.out, Contains("Fence server4  (the nodes lose contact; the resources on server1") &&
                              Contains("VIP: stays on server1"));
  }
  const auto nobody = duet(daemon, "simulate --down-link all --fence-host-down", here);
  CHECK(nobody.code == 0);
  CHECK_THAT(nobody.out,
             Contains("neither can be fenced: each keeps its resources") && Contains("VIP: stays on server1"));
  daemon.view.links_down = {{server4, 1, "10.1.0.1", "10.1.0.4"}};  // the other one is down already
  CHECK_THAT(duet(daemon, "simulate --down-link 0", here).out, Contains("Fence server4"));
  daemon.view.effective.properties["stonith-enabled"] = "false";
  const auto split = duet(daemon, "simulate --down-link 0", here);
  CHECK(split.code == 1);
  CHECK_THAT(split.out, Contains("both run all resources"));
  CHECK(duet(daemon, "simulate --down-link 5", here).code == 105);
  CHECK(duet(daemon, "simulate --down-link wire", here).code == 64);
}

TEST_CASE("simulate: standby, a dead resource, other configurations", "[cli][simulate]") {
  FakeDaemon daemon = two_commits();
  run_on(daemon.view, "web", server1);
  CHECK_THAT(duet(daemon, "simulate --standby=server1").out, Contains("Stop haproxy server1"));
  const auto dead = duet(daemon, "simulate --fail haproxy@server1");
  CAPTURE(dead.out);
  CHECK(dead.code == 0);
  CHECK_THAT(dead.out, Contains("Start haproxy server1") && !Contains("Start VIP"));
  const auto past = duet(daemon, "simulate --at 1");
  CHECK(past.code == 1);  // web would run no more
  CHECK_THAT(past.out, Contains("Stop web server1  (it is not in that configuration)"));
  CHECK(duet(daemon, "simulate --fail haproxy@server4").code == 1);
  CHECK(duet(daemon, "simulate --fail haproxy").code == 64);
  CHECK(duet(daemon, "simulate --down server9").code == 105);
  CHECK(duet(daemon, "simulate --at 1 -f x").code == 64);

  auto json = nlohmann::json::parse(duet(daemon, "export").out);
  json["properties"]["stop-all-resources"] = "true";
  const PlanFile plan{json.dump()};
  const auto stopped = duet(daemon, "simulate -f " + plan.path());
  CHECK(stopped.code == 1);
  CHECK_THAT(stopped.out, Contains("VIP: stopped, was on server1"));
}

}  // namespace duet::cli::test
