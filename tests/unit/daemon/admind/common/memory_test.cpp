// SPDX-License-Identifier: Apache-2.0
// What duet-admind knows survives restarts and a damaged file.
#include "daemon/admind/common/memory.hpp"

#include <filesystem>
#include <fstream>

#include "tests/catch.hpp"
#include "tests/unit/daemon/admind/pair_of_nodes.hpp"

using namespace duet;
using admind::Memory;

namespace {

KnownNode node(const std::string& name, char key) {
  return {name, {"192.0.2.4"}, 2224, std::string(64, key)};
}

}  // namespace

TEST_CASE("memory: nodes are found by name and by key after a restart", "[admind]") {
  test::TestNode machine{"server1"};
  REQUIRE(machine.memory->trust(node("server4", 'a')));
  machine.restart();
  REQUIRE(machine.memory->find("server4"));
  CHECK(machine.memory->owner_of(std::string(64, 'a'))->name == "server4");
  CHECK_FALSE(machine.memory->owner_of(std::string(64, 'b')));
}

TEST_CASE("memory: a new key takes the place of the old one, which is told", "[admind]") {
  test::TestNode machine{"server1"};
  std::vector<std::string> lost;
  machine.memory->on_distrust([&](const std::string& fingerprint) { lost.push_back(fingerprint); });
  REQUIRE(machine.memory->trust(node("server4", 'a')));
  CHECK(lost.empty());
  REQUIRE(machine.memory->trust(node("server4", 'b')));
  CHECK(lost == std::vector{std::string(64, 'a')});
  REQUIRE(machine.memory->forget(std::string(64, 'b')));
  CHECK(lost.size() == 2);
  CHECK(machine.memory->nodes().empty());
}

TEST_CASE("memory: after a damaged file the next save leaves two good ones", "[admind]") {
  test::TestNode machine{"server1"};
  REQUIRE(machine.memory->trust(node("server4", 'a')));
  REQUIRE(machine.memory->trust(node("server5", 'b')));
  std::ofstream{machine.directory + "/state"} << "damaged";
  machine.restart();
  REQUIRE(machine.memory->trust(node("server6", 'c')));
  CHECK(machine.memory->find("server4"));
  std::ofstream{machine.directory + "/state"} << "damaged";  // once more
  const auto opened = Memory::open(machine.directory);
  REQUIRE(opened);
  CHECK((*opened)->find("server4"));
}

TEST_CASE("memory: of a damaged file the one before it is used, of two damaged ones nothing", "[admind]") {
  test::TestNode machine{"server1"};
  REQUIRE(machine.memory->trust(node("server4", 'a')));
  REQUIRE(machine.memory->trust(node("server5", 'b')));
  const auto damage = [&](const char* name) { std::ofstream{machine.directory + '/' + name} << "damaged"; };
  damage("state");
  const auto opened = Memory::open(machine.directory);
  REQUIRE(opened);
  CHECK((*opened)->find("server4"));
  damage("state.previous");
  const auto refused = Memory::open(machine.directory);
  REQUIRE_FALSE(refused);
  CHECK(refused.error().code == Errc::malformed);
}
