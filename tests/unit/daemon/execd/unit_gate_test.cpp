// SPDX-License-Identifier: Apache-2.0
// The parts of the gate: which units it lists, when their marks exist, and which links of theirs are removed.
#include <filesystem>
#include <map>

#include "daemon/execd/common/last_starts.hpp"
#include "daemon/execd/watches/boot_links.hpp"
#include "daemon/execd/watches/gate_list.hpp"
#include "tests/catch.hpp"
#include "tests/unit/daemon/execd/fake_systemd.hpp"

namespace duet::execd {

namespace {

struct GateBench {
  std::string link(const std::string& name, const std::string& target) const {
    const std::filesystem::path path = etc / name;
    std::filesystem::create_directories(path.parent_path());
    std::filesystem::permissions(path.parent_path(), std::filesystem::perms{0755});
    std::filesystem::create_symlink(target, path);
    return path;
  }
  [[nodiscard]] bool is_open(const std::string& mark) const { return exists(etc / ".gate-runs" / mark); }
  /// The lines of the list without its heading.
  [[nodiscard]] std::string listed(const UnitOwners& owners) const {
    const std::string list = gate_list(owners, lookup);
    return list.substr(list.find('\n') + 1);
  }

  std::unique_ptr<Loop> loop = std::move(*Loop::create());
  test::FakeSystemd systemd{*loop};
  std::filesystem::path etc = systemd.directory();
  std::map<std::string, units::UnitDescription> known;
  units::UnitLookup lookup = [this](const std::string& unit) { return known[unit]; };
};

RunAgent gate_order(Action action, const std::string& unit) {
  RunAgent order;
  order.run = 1;
  order.resource = "web";
  order.agent = {"systemd", "", unit};
  order.action = action;
  order.node_name = "server1";
  order.timeout = 20s;
  return order;
}

}  // namespace

TEST_CASE_METHOD(GateBench, "gate: only the links by which a boot starts a managed unit go", "[execd]") {
  known["helper.service"].wanted_by = {"multi-user.target"};
  known["worker@a.service"].wanted_by = {"multi-user.target"};
  const std::vector<std::string> starting{
      link("systemd/system/eth0.device.wants/queue.service", "/opt/queue.service"),
      link("systemd/system/helper.service.requires/queue.service", "/opt/queue.service"),
      link("systemd/system/multi-user.target.upholds/queue.service", "/opt/queue.service"),
      link("systemd/system/multi-user.target.wants/queue.service", "/opt/queue.service"),
      link("systemd/system/multi-user.target.wants/worker@a.service", "../worker@.service"),
      link("rc2.d/S01queue", "../init.d/queue"),
      link("rcS.d/S20mq", "../init.d/mq")};
  const std::vector<std::string> others{
      link("systemd/system/queue.service", "/opt/queue.service"),
      link("systemd/system/mq.service", "queue.service"),
      link("systemd/system/sockets.target.wants/queue.socket", "/opt/queue.socket"),
      link("systemd/system/basic.target.wants/queue.service", "/dev/null"),
      link("systemd/system/queue.service.wants/helper.service", "/opt/helper.service"),
      link("systemd/system/sender.service.requires/queue.service", "/opt/queue.service"),
      link("systemd/system/worker@a.service.requires/queue.service", "/opt/queue.service"),
      link("systemd/system/multi-user.target.wants/worker@b.service", "../worker@.service"),
      link("rc2.d/S01queue-tools", "../init.d/queue-tools"),
      link("rc0.d/K01queue", "../init.d/queue")};
  const RemovedLinks links = remove_boot_links(etc, {{"mq.service", "mq"}, {"worker@a.service", "worker"}}, lookup);
  std::vector<std::string> removed;
  for (const BootLinkRemoved& one : links.removed) removed.insert(removed.end(), one.link);
  CHECK(links.failure.empty());
  CHECK(removed == starting);
  for (const std::string& path : starting) CHECK_FALSE(std::filesystem::is_symlink(path));
  for (const std::string& path : others) CHECK(std::filesystem::is_symlink(path));
  CHECK(std::filesystem::is_symlink(etc / "rc2.d/K01queue"));
}

TEST_CASE_METHOD(GateBench, "gate: the units that start and stop with a resource are listed with it", "[execd]") {
  known["app.target"].wants = {"inner.target", "loose.service", "own.service", "basic.target"};
  known["app.target"].parts = {"inner.target", "own.service", "unwanted.service", "deep.service"};
  known["app.target"].required_by = {"basic.target"};
  known["inner.target"].wants = {"deep.service"};
  CHECK(listed({{"app.target", "app"}, {"own.service", "own"}}) ==
        "app.target app app.target\n"
        "deep.service app deep.service app.target\n"
        "inner.target app inner.target app.target\n"
        "own.service own own.service\n");
}

TEST_CASE_METHOD(GateBench, "gate: a part of a clone too opens with that clone", "[execd]") {
  for (const char* user : {"single.service", "clone.service"})
    known[user].wants = known[user].parts = {"shared.service"};
  known["exporter.service"].wants = {"shared.service"};
  known["shared.service"].wanted_by = {"single.service", "clone.service", "exporter.service"};
  CHECK(listed({{"single.service", "single"}}) ==
        "shared.service single shared.service single.service clone.service\nsingle.service single single.service\n");
}

TEST_CASE_METHOD(GateBench, "gate: a trigger opens the gate of its service, unless that has another", "[execd]") {
  known["a\\x2db.socket"].triggers = {"api.service"};
  known["api.service"].triggered_by = {"a\\x2db.socket"};
  CHECK(listed({{"a\\x2db.socket", "door"}, {"api.service", "api"}}) ==
        "a\\x2db.socket door a+x2db.socket\napi.service api api.service a+x2db.socket\n");
  known["api.service"].triggered_by.emplace_back("api.timer");
  CHECK(listed({{"a\\x2db.socket", "door"}}) == "a\\x2db.socket door a+x2db.socket\n");
}

TEST_CASE_METHOD(GateBench, "gate: the list is stored only if it has changed, and an empty one is removed", "[execd]") {
  CHECK(store_gate_list(etc, gate_list({}, lookup)) == false);
  const std::string list = gate_list({{"web.service", "web"}}, lookup);
  CHECK(store_gate_list(etc, list) == true);
  CHECK(store_gate_list(etc, list) == false);
  CHECK(store_gate_list(etc, "") == true);
  CHECK_FALSE(exists(etc / "duet/gate"));
}

TEST_CASE_METHOD(GateBench, "gate: open from a start or a probe that finds it running, until its stop", "[execd]") {
  LastStarts starts{etc};
  REQUIRE(starts.remember(gate_order(Action::start, "web"), ""));
  CHECK(is_open("web.service"));
  starts.shut_gate("web");
  CHECK_FALSE(is_open("web.service"));
  starts.adopt(gate_order(Action::probe, "web"));  // the stop has failed
  CHECK(is_open("web.service"));
  starts.forget("web");
  CHECK_FALSE(is_open("web.service"));
  starts.adopt(gate_order(Action::probe, "web"));
  CHECK(is_open("web.service"));
}

TEST_CASE_METHOD(GateBench, "gate: a new executor makes the marks follow the records", "[execd]") {
  REQUIRE(LastStarts{etc}.remember(gate_order(Action::start, "web"), ""));
  std::filesystem::rename(etc / ".gate-runs/web.service", etc / ".gate-runs/stopped.service");
  const LastStarts next{etc};
  CHECK(is_open("web.service"));
  CHECK_FALSE(is_open("stopped.service"));
}

}  // namespace duet::execd
