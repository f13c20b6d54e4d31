// SPDX-License-Identifier: Apache-2.0
// While a key is replaced the host accepts both, and what the nodes say settles it.
#include "daemon/virtd/key_pair.hpp"

#include <stdlib.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "tests/catch.hpp"

using namespace duet;
using virtd::KeyPair;

namespace {

struct KeyFolder {
  KeyFolder() {
    std::string name = std::filesystem::temp_directory_path().string() + "/duet-keys-XXXXXX";
    path = mkdtemp(name.data());
  }
  ~KeyFolder() { std::filesystem::remove_all(path); }
  KeyFolder(const KeyFolder&) = delete;
  KeyFolder& operator=(const KeyFolder&) = delete;
  [[nodiscard]] std::string key() const { return path + "/cluster/fence_xvm.key"; }
  /// "key/former", "" for a file that is not there.
  [[nodiscard]] std::string both() const { return read(key()) + "/" + read(virtd::former_key_of(key())); }
  static std::string read(const std::string& path) {
    std::ostringstream text;
    std::ifstream file{path};
    if (file) text << file.rdbuf();
    return text.str();
  }
  std::string path;
};

}  // namespace

TEST_CASE("key pair: the new key is added to the old one, which goes when the nodes have changed", "[virtd][L13]") {
  const KeyFolder folder;
  const auto keys = KeyPair::open(folder.key());
  REQUIRE(keys);
  CHECK(keys->accept("old") == KeyPair::Taken::added);
  CHECK(folder.both() == "old/");
  CHECK(keys->accept("old") == KeyPair::Taken::known);
  CHECK(keys->settle_on("old") == false);
  CHECK(keys->accept("new") == KeyPair::Taken::added);
  CHECK(folder.both() == "new/old");
  CHECK(keys->settle_on("new") == true);
  CHECK(folder.both() == "new/");
}

TEST_CASE("key pair: a change that the nodes never made is taken back, and no third key comes between",
          "[virtd][L13]") {
  const KeyFolder folder;
  const auto keys = KeyPair::open(folder.key());
  REQUIRE(keys);
  REQUIRE(keys->accept("old"));
  REQUIRE(keys->accept("new"));
  const auto third = keys->accept("third");
  REQUIRE_FALSE(third);
  CHECK_THAT(third.error().fix, Catch::Contains("duet stonith key distribute"));
  CHECK(folder.both() == "new/old");
  CHECK(keys->accept("old") == KeyPair::Taken::known);
  CHECK(keys->settle_on("old") == true);
  CHECK(folder.both() == "old/");
}

TEST_CASE("key pair: a new key that an earlier setup has left behind may be unknown to the daemon", "[virtd][L13]") {
  const KeyFolder folder;
  const auto keys = KeyPair::open(folder.key());
  REQUIRE(keys);
  REQUIRE(keys->accept("old"));
  REQUIRE(keys->accept("new"));  // killed here, before it has started the daemon again
  CHECK(keys->accept("new") == KeyPair::Taken::added);
  CHECK(folder.both() == "new/old");
}

TEST_CASE("key pair: there is one setup at a time", "[virtd][L13]") {
  const KeyFolder folder;
  {
    const auto first = KeyPair::open(folder.key());
    REQUIRE(first);
    const auto second = KeyPair::open(folder.key());
    REQUIRE_FALSE(second);
    CHECK(second.error().code == Errc::busy);
  }
  CHECK(KeyPair::open(folder.key()));
}

TEST_CASE("key pair: killed between the two files, the next time goes on", "[virtd][L13]") {
  const KeyFolder folder;
  const auto keys = KeyPair::open(folder.key());
  REQUIRE(keys);
  REQUIRE(keys->accept("old"));
  std::filesystem::create_hard_link(folder.key(), virtd::former_key_of(folder.key()));
  CHECK(keys->accept("new") == KeyPair::Taken::added);
  CHECK(folder.both() == "new/old");
}
