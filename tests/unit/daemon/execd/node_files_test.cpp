// SPDX-License-Identifier: Apache-2.0
// Files of a change: all or none, wherever the process is killed. The states that a kill leaves are made by hand.
#include "daemon/execd/common/node_files.hpp"

#include <sys/stat.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "tests/catch.hpp"

namespace duet::execd {

namespace {

namespace fs = std::filesystem;

const std::string change1(32, '1');
const std::string change2(32, '2');
const std::string key1 = std::string(200, 'a') + '1';
const std::string key2 = std::string(200, 'a') + '2';

std::string conf_named(const std::string& name) {
  return "totem {\n  version: 2\n  cluster_name: " + name +
         "\n  transport: knet\n  crypto_cipher: aes256\n  crypto_hash: sha256\n}\nnodelist {\n"
         "  node {\n    name: a\n    nodeid: 1\n    ring0_addr: 10.0.0.1\n  }\n"
         "  node {\n    name: b\n    nodeid: 2\n    ring0_addr: 10.0.0.2\n  }\n}\n"
         "quorum {\n  provider: corosync_votequorum\n  two_node: 1\n}\n";
}

StageFiles stage_order(const std::string& change, const std::string& name, const std::string& key) {
  return {change, {{FileKind::corosync_conf, conf_named(name)}, {FileKind::corosync_key, key}}};
}

std::string new_directory() {
  std::string path = "/tmp/duet-node-files-XXXXXX";
  REQUIRE(mkdtemp(path.data()) != nullptr);
  return path;
}

struct Machine {
  Machine() {
    fs::create_directories(root + "/etc/corosync");
    fs::create_directories(root + "/lib/duet");
  }
  Machine(const Machine&) = delete;
  Machine& operator=(const Machine&) = delete;
  ~Machine() { fs::remove_all(root); }

  [[nodiscard]] std::string at(const std::string& path) const {
    std::ifstream file{root + '/' + path};
    return file ? std::string{std::istreambuf_iterator<char>{file}, {}} : "none";
  }
  [[nodiscard]] mode_t mode(const std::string& path) const {
    struct stat found {};
    REQUIRE(stat((root + '/' + path).c_str(), &found) == 0);
    return found.st_mode & 07777U;
  }
  void install(const std::string& change, const std::string& name, const std::string& key) const {
    REQUIRE(files.stage(stage_order(change, name, key)));
    REQUIRE(files.switch_over(change));
  }

  std::string root = new_directory();
  NodeFiles files{root + "/etc", root + "/lib"};
};

}  // namespace

TEST_CASE("node files: the log directory of another distribution is made, and no other", "[execd]") {
  const Machine machine;
  for (const std::string name : {"cluster", "corosync", "elsewhere"}) {
    const std::string conf = conf_named("one") + "logging {\n  logfile: /var/log/" + name + "/corosync.log\n}\n";
    REQUIRE(machine.files.stage({change1, {{FileKind::corosync_conf, conf}}}));
    CHECK(fs::is_directory(machine.root + "/log/" + name) == (name != "elsewhere"));
  }
}

TEST_CASE("node files: nothing is in force before the switch, everything after it", "[execd]") {
  const Machine machine;
  machine.install(change1, "one", key1);
  REQUIRE(machine.files.stage(stage_order(change2, "two", key2)));
  CHECK(machine.at("etc/corosync/corosync.conf") == conf_named("one"));
  CHECK(machine.at("etc/corosync/authkey") == key1);
  CHECK(machine.mode("etc/corosync/authkey.duet-staged") == 0400);

  REQUIRE(machine.files.switch_over(change2));
  CHECK(machine.at("etc/corosync/corosync.conf") == conf_named("two"));
  CHECK(machine.at("etc/corosync/authkey") == key2);
  CHECK(machine.mode("etc/corosync/corosync.conf") == 0644);
  CHECK(machine.mode("etc/corosync/authkey") == 0400);
  CHECK(machine.at("etc/corosync/corosync.conf.duet-previous") == conf_named("one"));
  CHECK(machine.at("etc/corosync/authkey.duet-previous") == key1);
  CHECK(machine.at("etc/corosync/corosync.conf.duet-staged") == "none");
  CHECK(machine.files.switch_over(change2));  // asked for again: done
  machine.install(change2, "three", key1);    // staged once more: its new files
  CHECK(machine.at("etc/corosync/corosync.conf") == conf_named("three"));
}

TEST_CASE("node files: a new change replaces what is only staged, what is in force cannot be dropped", "[execd]") {
  const Machine machine;
  REQUIRE(machine.files.stage(stage_order(change1, "one", key1)));
  REQUIRE(machine.files.stage({change2, {{FileKind::corosync_conf, conf_named("two")}}}));
  CHECK(machine.files.switch_over(change1).error().code == Errc::not_found);
  REQUIRE(machine.files.drop(change1));  // long forgotten; the other one stays
  REQUIRE(machine.files.switch_over(change2));
  CHECK(machine.at("etc/corosync/authkey") == "none");  // was part of the first change only
  CHECK(machine.files.drop(change2).error().code == Errc::refused);

  REQUIRE(machine.files.stage(stage_order(change1, "three", key1)));
  REQUIRE(machine.files.drop(change1));
  CHECK(machine.at("etc/corosync/authkey.duet-staged") == "none");
  CHECK(machine.files.switch_over(change1).error().code == Errc::not_found);
  CHECK(machine.at("etc/corosync/corosync.conf") == conf_named("two"));
}

TEST_CASE("node files: a refused content changes nothing", "[execd]") {
  const Machine machine;
  REQUIRE(machine.files.stage(stage_order(change1, "one", key1)));
  CHECK(machine.files.stage(stage_order(change2, "two", "short")).error().code == Errc::invalid_config);
  CHECK(machine.files.switch_over(change1));
}

TEST_CASE("node files: killed while switching, the next process ends the switch", "[execd]") {
  const Machine machine;
  machine.install(change1, "one", key1);
  REQUIRE(machine.files.stage(stage_order(change2, "two", key2)));
  const std::string etc = machine.root + "/etc/corosync/";
  const std::string own = machine.root + "/lib/duet-execd/";
  fs::rename(own + "staged", own + "switching");
  const int renamed = GENERATE(0, 1, 2);
  CAPTURE(renamed);
  if (renamed > 0) fs::rename(etc + "authkey.duet-staged", etc + "authkey");
  if (renamed > 1) fs::rename(etc + "corosync.conf.duet-staged", etc + "corosync.conf");

  REQUIRE(machine.files.finish());
  CHECK(machine.at("etc/corosync/corosync.conf") == conf_named("two"));
  CHECK(machine.at("etc/corosync/authkey") == key2);
  CHECK(machine.files.switch_over(change2));
  CHECK(machine.files.drop(change2).error().code == Errc::refused);
}

TEST_CASE("node files: killed while staging, nothing is staged", "[execd]") {
  const Machine machine;
  machine.install(change1, "one", key1);
  REQUIRE(machine.files.stage(stage_order(change2, "two", key2)));
  fs::remove(machine.root + "/lib/duet-execd/staged");  // the record is written last
  REQUIRE(machine.files.finish());
  CHECK(machine.files.switch_over(change2).error().code == Errc::not_found);
  REQUIRE(machine.files.stage({change2, {{FileKind::corosync_conf, conf_named("three")}}}));
  REQUIRE(machine.files.switch_over(change2));
  CHECK(machine.at("etc/corosync/authkey") == key1);  // the key of the killed attempt is not taken along
}

TEST_CASE("node files: what is read is the file in force, of a key only its digest, unless asked for", "[execd]") {
  const Machine machine;
  CHECK_FALSE(machine.files.read(FileKind::corosync_conf)->exists);
  CHECK_FALSE(machine.files.read(FileKind::fence_key)->exists);
  machine.install(change1, "one", key1);
  const auto read = machine.files.read(FileKind::corosync_conf);
  REQUIRE(read);
  CHECK(read->content == conf_named("one"));
  CHECK(read->sha256.size() == 64);
  const auto key = machine.files.read(FileKind::corosync_key);
  REQUIRE(key);
  CHECK(key->exists);
  CHECK(key->content.empty());
  CHECK(key->sha256 != read->sha256);
  CHECK(machine.files.read(FileKind::corosync_key, true)->content == key1);
}

TEST_CASE("node files: secrets of agents are added and never replaced as a file", "[execd][SEC-SECRET]") {
  const Machine machine;
  const std::string one = "secret:" + std::string(32, '1') + " one\n";
  const std::string two = "secret:" + std::string(32, '2') + " two\n";
  REQUIRE(machine.files.add_secrets({one}, {}));
  REQUIRE(machine.files.add_secrets({two + one}, {}));
  CHECK(machine.at("etc/cluster/duet-secrets") == two + one);
  CHECK((fs::status(machine.root + "/etc/cluster/duet-secrets").permissions() & fs::perms::all) ==
        (fs::perms::owner_read | fs::perms::owner_write));
  CHECK(machine.files.add_secrets({"anything"}, {}).error().code == Errc::malformed);
  CHECK(machine.files.stage({change1, {{FileKind::agent_secrets, one}}}).error().code == Errc::invalid_config);
  CHECK(machine.files.read(FileKind::agent_secrets)->content.empty());
  REQUIRE(machine.files.destroy());
  CHECK_FALSE(machine.files.read(FileKind::agent_secrets)->exists);
}

TEST_CASE("node files: a destroyed cluster leaves one copy, and a kill in between no half of it", "[execd]") {
  const Machine machine;
  machine.install(change1, "one", key1);
  std::ofstream{machine.root + "/lib/duet/duet.db"} << "state";
  const bool killed = GENERATE(false, true);
  CAPTURE(killed);
  if (killed) {
    std::ofstream{machine.root + "/lib/duet-execd/destroying"};
    fs::rename(machine.root + "/etc/corosync/corosync.conf",
               machine.root + "/etc/corosync/corosync.conf.duet-previous");
    REQUIRE(machine.files.finish());
  } else {
    REQUIRE(machine.files.destroy());
  }
  CHECK(machine.at("etc/corosync/corosync.conf") == "none");
  CHECK(machine.at("etc/corosync/authkey") == "none");
  CHECK(fs::is_empty(machine.root + "/lib/duet"));
  CHECK(machine.at("etc/corosync/corosync.conf.duet-previous") == conf_named("one"));
  CHECK(machine.at("lib/duet-execd/duet-previous/duet.db") == "state");
  CHECK(machine.mode("lib/duet-execd") == 0700);
  CHECK(machine.files.switch_over(change1).error().code == Errc::not_found);
  REQUIRE(machine.files.destroy());  // again: nothing to do
  machine.install(change2, "two", key2);
  CHECK(machine.at("etc/corosync/corosync.conf.duet-previous") == conf_named("one"));
  CHECK(machine.at("etc/corosync/authkey.duet-previous") == key1);
  CHECK(machine.at("lib/duet-execd/duet-previous/duet.db") == "state");
}

TEST_CASE("node files: no link leads a file elsewhere", "[execd]") {
  const Machine machine;
  fs::create_directories(machine.root + "/elsewhere");
  fs::create_directory_symlink(machine.root + "/elsewhere", machine.root + "/etc/cluster");
  const StageFiles fence{change1, {{FileKind::fence_key, key1}}};
  CHECK(machine.files.stage(fence).error().code == Errc::not_permitted);
  fs::remove(machine.root + "/etc/cluster");
  REQUIRE(machine.files.stage(fence));
  REQUIRE(machine.files.switch_over(change1));
  CHECK(machine.mode("etc/cluster/fence_xvm.key") == 0600);
  CHECK(fs::is_empty(machine.root + "/elsewhere"));
}

}  // namespace duet::execd
