// SPDX-License-Identifier: Apache-2.0
// Forms of corosync.conf that other tools write, as a real corosync reports them.
#include <corosync/votequorum.h>
#include <sys/stat.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "platform/corosync/cluster_info.hpp"
#include "platform/corosync/cmap.hpp"
#include "platform/corosync/health_watch.hpp"
#include "platform/corosync/quorum.hpp"
#include "platform/loop/loop.hpp"
#include "tests/catch.hpp"
#include "tests/integration/corosync/private_corosync.hpp"
#include "tests/waiting.hpp"

namespace duet::corosync {
namespace {

/// Without link 0, corosync finds its own node only by the name.
std::string nodelist_on_link(char link) {
  const std::string ring = std::string{"ring"} + link + "_addr: ";
  return "nodelist {\nnode {\nnodeid: 7\nname: localhost\n" + ring + "127.0.0.1\n}\n" +
         "node {\nnodeid: 8\nname: eight\n" + ring + "127.0.0.8\n}\n}\n";
}

/// Waits until the corosync that was just started answers.
ClusterInfo info_of_running_corosync() {
  const auto loop = Loop::create().value();
  std::unique_ptr<Cmap> map;
  REQUIRE(test::run_until(*loop, [&] { return (map = Cmap::connect().value_or(nullptr)) != nullptr; }));
  auto info = read_cluster_info(*map, NodeId{7});
  if (!info) FAIL(info.error().what + " " + info.error().why);
  return std::move(*info);
}

TEST_CASE("corosync.conf: secauth is encryption, unless the crypto options switch it off", "[corosync][A9]") {
  test::enter_sandbox();
  const std::string key = "/run/duet-test/authkey";
  std::ofstream{key} << std::string(256, 'k');
  REQUIRE(chmod(key.c_str(), 0400) == 0);
  const auto encrypted_with = [&](const std::string& options) {
    const test::PrivateCorosync corosync{nodelist_on_link('0') + "totem {\nkeyfile: " + key + "\n" + options + "}\n"};
    return info_of_running_corosync().encrypted();
  };
  // A corosync from the lab's root cannot load knet's crypto modules; tests/e2e covers that case.
  if (std::filesystem::exists("/usr/lib/x86_64-linux-gnu/kronosnet")) CHECK(encrypted_with("secauth: on\n"));
  CHECK_FALSE(encrypted_with("secauth: off\n"));
  CHECK_FALSE(encrypted_with("secauth: on\ncrypto_cipher: none\ncrypto_hash: none\n"));
}

TEST_CASE("corosync.conf: the nodes need no link 0", "[corosync][A10]") {
  test::enter_sandbox();
  const test::PrivateCorosync corosync{nodelist_on_link('3')};
  const ClusterInfo info = info_of_running_corosync();
  REQUIRE(info.nodes.size() == 2);
  CHECK(info.nodes[1].name == "eight");
  CHECK(info.nodes[1].address == "127.0.0.8");
}

TEST_CASE("corosync.conf: a quorum device is reported only while it does not vote", "[corosync]") {
  test::enter_sandbox();
  const test::PrivateCorosync corosync{nodelist_on_link('0') +
                                       "quorum {\ntwo_node: 0\ndevice {\nmodel: net\nvotes: 1\n}\n}\n"};
  CHECK(info_of_running_corosync().quorum_device);
  CHECK(info_of_running_corosync().vote_wait == 30s);
  const auto loop = Loop::create().value();
  Health health;
  HealthWatch watch{*loop, [&](const Health& now) { health = now; }, 100ms};
  watch.start({NodeId{8}});
  REQUIRE(test::run_until(*loop, [&] { return health.quorum_device_silent; }));

  // The test plays corosync-qdevice. A vote counts only for the current ring.
  static votequorum_ring_id_t ring{};
  votequorum_callbacks_t callbacks{};
  callbacks.votequorum_nodelist_notify_fn = [](votequorum_handle_t, std::uint64_t, votequorum_ring_id_t now,
                                               std::uint32_t, std::uint32_t*) { ring = now; };
  votequorum_handle_t device = 0;
  REQUIRE(votequorum_initialize(&device, &callbacks) == CS_OK);
  REQUIRE(votequorum_trackstart(device, 0, CS_TRACK_CHANGES | CS_TRACK_CURRENT) == CS_OK);
  REQUIRE(votequorum_qdevice_register(device, "Qdevice") == CS_OK);
  CHECK(test::run_until(*loop, [&] {
    static_cast<void>(votequorum_dispatch(device, CS_DISPATCH_ALL));
    static_cast<void>(votequorum_qdevice_poll(device, "Qdevice", 1, ring));
    return !health.quorum_device_silent;
  }));
  CHECK(quorum_device_votes());
  static_cast<void>(votequorum_finalize(device));
}

}  // namespace
}  // namespace duet::corosync
