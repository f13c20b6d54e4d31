// SPDX-License-Identifier: Apache-2.0
// See ring_facts.hpp.
#include "daemon/admind/facts/ring_facts.hpp"

#include <sys/stat.h>

#include <set>
#include <tuple>

#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "daemon/admind/common/patience.hpp"
#include "platform/corosync/cluster_info.hpp"
#include "platform/corosync/cmap.hpp"

namespace duet::admind {
namespace {

constexpr Duration ring_question_limit{3s};
constexpr unsigned knet_first_port = 5405;

/// corosync writes its pid file once, when it starts.
bool key_is_newer_than_corosync() {
  struct stat key {};
  struct stat pid {};
  if (stat("/etc/corosync/authkey", &key) != 0 || stat("/run/corosync.pid", &pid) != 0) return false;
  return std::tie(key.st_ctim.tv_sec, key.st_ctim.tv_nsec) > std::tie(pid.st_mtim.tv_sec, pid.st_mtim.tv_nsec);
}

std::optional<RingFact> read_running_ring() {
  const auto connected = corosync::Cmap::connect();
  if (!connected) return std::nullopt;
  const corosync::Cmap& map = **connected;
  RingFact ring;
  ring.cluster = map.text("totem.cluster_name").value_or("");
  const CorosyncCrypto crypto = corosync::crypto_in_use(map);
  std::set<std::string> settings{"cluster_name: " + ring.cluster,
                                 "transport: " + map.text("totem.transport").value_or("knet"),
                                 "crypto_cipher: " + crypto.cipher, "crypto_hash: " + crypto.hash,
                                 "keyfile: " + map.text("totem.keyfile").value_or("/etc/corosync/authkey")};
  for (unsigned position = 0; position < limits::nodes; ++position) {
    const auto id = map.number(formatted("nodelist.node.{}.nodeid", position));
    for (unsigned link = 0; link < limits::links; ++link) {
      const auto address = map.text(formatted("nodelist.node.{}.ring{}_addr", position, link));
      if (!address) continue;
      ring.addresses.push_back(*address);
      const std::string options = formatted("totem.interface.{}.", link);
      settings.insert(formatted("ring{}_addr of node {}: {}", link, id.value_or(0), *address));
      settings.insert(formatted("port of link {}: {} {}", link, map.text(options + "knet_transport").value_or("udp"),
                                map.short_number(options + "mcastport").value_or(knet_first_port + link)));
    }
  }
  ring.settings.assign(settings.begin(), settings.end());
  // corosync creates this entry at its first reload, and does not record when that was.
  ring.key_unread = !map.byte("config.reload_in_progress") && key_is_newer_than_corosync();
  return ring;
}

}  // namespace

std::optional<RingFact> describe_ring(Machine& machine) {
  auto ring = call_within(ring_question_limit, read_running_ring).value_or(std::nullopt);
  if (!ring) return std::nullopt;
  const auto key = machine.order(ReadFile{FileKind::corosync_key}, ring_question_limit);
  if (!key) return std::nullopt;
  ring->key_sha256 = key->sha256;
  return ring;
}

}  // namespace duet::admind
