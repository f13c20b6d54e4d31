// SPDX-License-Identifier: Apache-2.0
// Fence keys and their copies are closed, and no other file is.
#include "daemon/execd/common/key_privacy.hpp"

#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "daemon/execd/common/node_files.hpp"
#include "tests/catch.hpp"
#include "tests/waiting.hpp"

namespace duet::execd {

namespace {

struct KeyDirectory {
  KeyDirectory() {
    REQUIRE(mkdtemp(root.data()) != nullptr);
    std::filesystem::create_directory(root + "/cluster");
  }
  KeyDirectory(const KeyDirectory&) = delete;
  KeyDirectory& operator=(const KeyDirectory&) = delete;
  ~KeyDirectory() { std::filesystem::remove_all(root); }

  /// As dd leaves it.
  void put(const std::string& name, const std::string& content) const {
    std::ofstream{root + name} << content;
    std::filesystem::permissions(root + name, std::filesystem::perms{0644});
  }
  [[nodiscard]] bool is_closed(const std::string& name) const {
    return std::filesystem::status(root + name).permissions() == std::filesystem::perms{0600};
  }

  std::string root = std::filesystem::temp_directory_path() / "duet-keys-XXXXXX";
};

}  // namespace

TEST_CASE("key privacy: the key, its versions and its copies are closed", "[execd][keys]") {
  const KeyDirectory etc;
  etc.put("/cluster/fence_xvm.key", "key");
  etc.put("/cluster/fence_xvm.key.bak", "older key");
  etc.put("/cluster/saved", "key");
  etc.put("/cluster/notes", "text");
  etc.put("/passwd", "root");
  std::filesystem::create_symlink(etc.root + "/passwd", etc.root + "/cluster/fence_xvm.key.link");
  CHECK(close_key(etc.root + "/cluster/fence_xvm.key").size() == 3);
  CHECK(etc.is_closed("/cluster/fence_xvm.key"));
  CHECK(etc.is_closed("/cluster/fence_xvm.key.bak"));
  CHECK(etc.is_closed("/cluster/saved"));
  CHECK_FALSE(etc.is_closed("/cluster/notes"));
  CHECK_FALSE(etc.is_closed("/passwd"));
  CHECK(close_key(etc.root + "/cluster/fence_xvm.key").empty());
}

TEST_CASE("key privacy: a replaced key is kept for root alone", "[execd][keys]") {
  const KeyDirectory etc;
  etc.put("/cluster/fence_xvm.key", "key");
  const NodeFiles files{etc.root, etc.root};
  const std::string change(32, '1');
  REQUIRE(files.stage({change, {{FileKind::fence_key, std::string(200, 'a') + '1'}}}));
  REQUIRE(files.switch_over(change));
  CHECK(etc.is_closed("/cluster/fence_xvm.key.duet-previous"));
}

TEST_CASE("key privacy: a key_file that could be any file is closed once a host has accepted it", "[execd][keys]") {
  const KeyDirectory etc;
  for (const char* name : {"/cluster/fence_xvm.key", "/own.key", "/passwd", "/secret"}) etc.put(name, name);
  static Loop* const loop = Loop::create().value().release();  // the worker may post to it after this case
  KeyPrivacy keys{*loop, etc.root};
  const auto run = [&](const std::string& action, const std::string& name, int exit_code) {
    keys.agent_begins({1, "fence_xvm", action, {{"key_file", etc.root + name}}, 1s});
    RunEnded ended{1, {}, {}};
    ended.outcome.status = OpStatus::done;
    ended.outcome.exit_code = exit_code;
    keys.agent_ended(ended);
  };
  run("monitor", "/passwd", 1);
  run("validate-all", "/passwd", 0);
  run("monitor", "/own.key", 1);
  run("monitor", "/secret", 0);
  REQUIRE(test::eventually([&] { return etc.is_closed("/secret"); }));
  CHECK(etc.is_closed("/cluster/fence_xvm.key"));
  CHECK(etc.is_closed("/own.key"));
  CHECK_FALSE(etc.is_closed("/passwd"));
}

}  // namespace duet::execd
