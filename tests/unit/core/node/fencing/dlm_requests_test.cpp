// SPDX-License-Identifier: Apache-2.0
// When DLM may recover the locks of a lost node, and which node its request has fenced.
#include <algorithm>

#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

namespace {

/// Both nodes run DLM and `files`, which starts after it.
struct Locking : Serving {
  Locking() {
    Primitive dlm = primitive("dlm");
    dlm.agent = {"ocf", "pacemaker", "controld"};
    REQUIRE_FALSE(edit(n1, {CreateResource{dlm, std::nullopt}, CreateResource{primitive("files"), std::nullopt},
                            GroupAdd{GroupPlace{"locking", {}, {}}, {"dlm", "files"}},
                            CreateClone{{"locking-clone", "locking", {}}}})
                      .error);
    advance(5s);
    REQUIRE(node(n4).running["files"]);
  }

  bool may_recover(NodeId asker) { return !act(asker, FenceForDlm{asker == n1 ? n4 : n1}).error; }

  /// Runs the fence programs of `askers`; returns the first node whose program succeeds.
  std::optional<NodeId> keep_asking(const std::vector<NodeId>& askers, Duration time) {
    for (const Instant end = now + time; now < end; advance(300ms)) {
      for (const NodeId asker : askers) {
        if (node(asker).up && may_recover(asker)) return asker;
      }
    }
    return std::nullopt;
  }

  void set(const char* property, const char* value) {
    REQUIRE_FALSE(edit(n1, {SetAttributes{AttributeScope::properties, {{property, value}}}}).error);
  }

  void reboot_n4() {
    lose(n4);
    advance(20s);
    powered_off.clear();
    boot(n4, "again");
    meet();
  }
};

}  // namespace

TEST_CASE_METHOD(Locking, "DLM: no recovery while fencing fails, and nothing touches its users", "[node][S25]") {
  fence_works = false;
  lose(n4);
  CHECK_FALSE(keep_asking({n1}, 4s));  // far less than the timeout of a monitor that hangs
  node(n1).always_exit["files monitor"] = 1;
  node(n1).operations.clear();
  CHECK_FALSE(keep_asking({n1}, 100s));
  CHECK(state(n1).find("files", n1)->failures.empty());
  CHECK(std::ranges::count(node(n1).operations, "stop files") == 0);
  fence_works = true;
  CHECK(keep_asking({n1}, 70s) == n1);
  CHECK(powered_off == std::set{n4});
  advance(11s);
  CHECK_FALSE(state(n1).find("files", n1)->failures.empty());
}

TEST_CASE_METHOD(Locking, "DLM: a request against a member is a cause of its own", "[node][S4]") {
  const NodeId asker = GENERATE(n1, n4);
  CHECK(keep_asking({asker}, 10s) == asker);
  CHECK(powered_off == std::set{asker == n1 ? n4 : n1});
  CHECK(state(asker).fencing.back().cause == CauseKind::dlm);
}

TEST_CASE_METHOD(Locking, "DLM: if both nodes ask, only the preferred survivor gives orders", "[node][S5]") {
  const NodeId preferred = GENERATE(n1, n4);
  const NodeId loser = preferred == n1 ? n4 : n1;
  act(n1, MoveResource{"hagroup", preferred});
  advance(5s);
  fence_works = false;
  meet();
  CHECK_FALSE(keep_asking({loser, preferred}, 20s));
  node(loser).fence_calls.clear();
  fence_works = true;
  CHECK(keep_asking({loser, preferred}, 70s) == preferred);
  CHECK(std::ranges::none_of(node(loser).fence_calls, [](const auto& call) { return call.starts_with("off"); }));
}

TEST_CASE_METHOD(Locking, "DLM: a request that has ended has nobody fenced", "[node][S4]") {
  SECTION("at once") {
    CHECK_FALSE(keep_asking({n1}, 1500ms));
  }
  SECTION("during a maintenance") {
    set("maintenance-mode", "true");
    CHECK_FALSE(keep_asking({n1}, 60s));
    advance(6s);
    set("maintenance-mode", "false");
  }
  advance(60s);
  CHECK(powered_off.empty());
}

TEST_CASE_METHOD(Locking, "DLM: a late request does not hit the peer's next boot", "[node][S8]") {
  SECTION("that has not run DLM") {
    node(n4).hanging.insert("dlm probe");
    reboot_n4();
    CHECK(may_recover(n1));
    CHECK_FALSE(may_recover(n1));  // a second failure is one of the new boot
  }
  SECTION("that is starting DLM") {
    node(n4).hanging.insert("dlm start");
    reboot_n4();
    CHECK_FALSE(keep_asking({n1}, 10s));
  }
  node(n4).hanging.clear();
  let_go(n4);
  advance(30s);
  CHECK(powered_off.empty());
}

TEST_CASE_METHOD(Locking, "DLM: the fencing of an earlier boot is no answer for one that has run DLM", "[node][S25]") {
  reboot_n4();
  advance(5s);
  REQUIRE(node(n4).running["dlm"]);
  CHECK_FALSE(may_recover(n1));
}

TEST_CASE_METHOD(Locking, "DLM: evidence is no answer once the peer has run without duetd", "[node][S25]") {
  const bool is_confirmed = GENERATE(false, true);
  SECTION("in a boot after its fencing") {
    lose(n4);
    REQUIRE(keep_asking({n1}, 20s) == n1);
    step(n1, QuorumChanged{true, false, {n1, n4}, 100});
    advance(1s);
  }
  SECTION("in a boot that began before this duetd") {
    lose(n4);
    REQUIRE(keep_asking({n1}, 20s) == n1);
    restart(n1);
    step(n1, QuorumChanged{true, false, {n1, n4}, 100});
    step(n1, ViewChanged{100, {n1}, {}, {n1}});
    advance(30s);
  }
  SECTION("after a clean leave") {
    step(n4, StopWanted{});
    advance(2s);
    lose(n4, LeaveReason::process_down);
    advance(30s);
  }
  REQUIRE(state(n1).node(n4).evidence);
  step(n1, QuorumChanged{true, false, {n1}, 101});
  CHECK_FALSE(keep_asking({n1}, 20s));
  CHECK_FALSE((is_confirmed ? act(n1, ConfirmFenced{n4}) : act(n1, FenceNode{n4})).error);
  CHECK(keep_asking({n1}, 20s) == n1);
}

TEST_CASE_METHOD(Locking, "DLM: the awaited node cannot end its fencing by a leave", "[node]") {
  act(n1, MoveResource{"hagroup", n1});
  advance(5s);
  fence_works = false;
  CHECK_FALSE(keep_asking({n1}, 10s));
  step(n4, StopWanted{});
  CHECK_FALSE(keep_asking({n1}, 10s));
  CHECK_FALSE(state(n1).node(n4).evidence);
  fence_works = true;
  CHECK(keep_asking({n1}, 70s) == n1);
}

TEST_CASE_METHOD(Locking, "DLM: a refresh probes its users only after the fencing", "[node]") {
  fence_works = false;
  lose(n4);
  CHECK_FALSE(keep_asking({n1}, 10s));
  node(n1).operations.clear();
  REQUIRE_FALSE(act(n1, CleanupResource{std::nullopt, std::nullopt, true, false}).error);
  CHECK_FALSE(keep_asking({n1}, 30s));
  CHECK(std::ranges::count(node(n1).operations, "probe files") == 0);
  fence_works = true;
  CHECK(keep_asking({n1}, 70s) == n1);
  advance(2s);
  CHECK(std::ranges::count(node(n1).operations, "probe files") == 1);
  CHECK(std::ranges::count(node(n1).operations, "stop files") == 0);
}

TEST_CASE_METHOD(Locking, "DLM: its users are still monitored after a loss that DLM does not wait for", "[node]") {
  fence_works = false;
  lose(n4);
  node(n1).always_exit["files monitor"] = 1;
  advance(30s);
  CHECK_FALSE(state(n1).find("files", n1)->failures.empty());
}

TEST_CASE_METHOD(Locking, "DLM: the health warns of a monitor that cannot outwait corosync", "[node]") {
  Primitive mount = primitive("mount");
  mount.parameters = {{"fstype", "gfs2"}};
  mount.operations.at(0).timeout = 40s;
  REQUIRE_FALSE(edit(n1, {CreateResource{mount, GroupPlace{"locking", {}, {}}}}).error);
  step(n1, DetectionChanged{30s});
  CHECK(warning_texts(node(n1).core->view(now, {})).empty());
  step(n1, DetectionChanged{30100ms});
  const auto warnings = warning_texts(node(n1).core->view(now, {}));
  REQUIRE(warnings.size() == 1);
  CHECK_THAT(warnings.front(), Catch::Contains("can stop mount") && Catch::Contains("timeout to 41s"));
}

TEST_CASE_METHOD(Locking, "DLM: the health warns of a missing order", "[node]") {
  Primitive mount = primitive("mount");
  mount.parameters = {{"fstype", "gfs2"}};
  REQUIRE_FALSE(edit(n1, {CreateResource{mount, std::nullopt}}).error);
  const std::string expected = "duet constraint order locking-clone then mount";
  CHECK(std::ranges::any_of(warning_texts(node(n1).core->view(now, {})),
                            [&](const std::string& text) { return text.contains(expected); }));
}

TEST_CASE_METHOD(Locking, "DLM: the maintenance of one node protects both", "[node][S4]") {
  REQUIRE_FALSE(edit(n1, {SetNodeAttributes{{n1}, {{"maintenance", "on"}}}}).error);
  CHECK_FALSE(keep_asking({n1, n4}, 60s));
  CHECK(powered_off.empty());
}

TEST_CASE_METHOD(Locking, "DLM: fencing cannot be taken away from it", "[node]") {
  const auto refused = edit(n1, {SetAttributes{AttributeScope::properties, {{"stonith-enabled", "false"}}}}).error;
  REQUIRE(refused);
  CHECK_THAT(refused->what, Catch::Contains("dlm needs stonith-enabled=true"));
  CHECK(act(n1, FenceForDlm{n1}).error->code == Errc::not_found);
}

}  // namespace duet::test
