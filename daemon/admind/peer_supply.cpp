// SPDX-License-Identifier: Apache-2.0
// See peer_supply.hpp.
#include "daemon/admind/peer_supply.hpp"

#include <algorithm>

#include "daemon/admind/commands.hpp"
#include "daemon/admind/time_limits.hpp"

namespace duet::admind {
namespace {

/// A machine stays paired after `cluster destroy`, and must not get the secrets back.
Result<bool> shares_cluster(Nodes& nodes, const std::string& peer) {
  for (const FileKind kind : {FileKind::corosync_key, FileKind::corosync_conf}) {
    const auto ours = digest_on(nodes, nodes.self(), kind);
    if (!ours) return std::unexpected{ours.error()};
    if (ours->empty()) continue;
    const auto theirs = digest_on(nodes, peer, kind);
    if (!theirs && theirs.error().code != Errc::not_found) return std::unexpected{theirs.error()};
    return theirs && *theirs == *ours;
  }
  return false;
}

/// Never replaces an existing key, because it is unknown which of the two keys the fence host has.
Result<void> supply_fence_key(Nodes& nodes, Machine& machine, Changes& changes, const std::string& self,
                              const std::string& peer) {
  const auto theirs = digest_on(nodes, peer, FileKind::fence_key);
  if (!theirs) return std::unexpected{theirs.error()};
  if (!theirs->empty() || digest_on(nodes, self, FileKind::fence_key) == *theirs) return {};
  auto key = machine.order(ReadKey{FileKind::fence_key}, file_limit);
  if (!key) return std::unexpected{key.error()};
  StageChange change;
  change.members = {self, peer};
  change.files.push_back({FileKind::fence_key, std::move(key->content)});
  const auto unchanged = [&] { return digest_on(nodes, self, FileKind::fence_key) == key->sha256; };
  const auto done = changes.carry_out(nodes, std::move(change), unchanged);
  if (!done) return std::unexpected{done.error()};
  return {};
}

}  // namespace

Result<std::string> digest_on(Nodes& nodes, const std::string& node, FileKind kind) {
  const auto file = part_of<FileState>(nodes.ask(node, ReadFile{kind}, question_limit), node);
  if (!file) return std::unexpected{file.error()};
  return file->sha256;
}

Result<void> supply_secrets(Nodes& nodes, SecretKeeper& secrets, const std::string& peer) {
  const auto ours = digest_on(nodes, nodes.self(), FileKind::agent_secrets);
  const auto theirs = digest_on(nodes, peer, FileKind::agent_secrets);
  if (!theirs) return std::unexpected{theirs.error()};
  if (ours == *theirs) return {};
  auto offer = secrets.offer();
  if (!offer) return std::unexpected{offer.error()};
  if (offer->lines.empty() && offer->spare.empty()) return {};
  const auto sent = ask_node(nodes, peer, std::move(*offer));
  if (!sent) return std::unexpected{sent.error()};
  return {};
}

Result<void> supply_peer(Nodes& nodes, Machine& machine, Changes& changes, SecretKeeper& secrets, bool announce) {
  const auto names = names_or_cluster(nodes, {}, true);
  if (!names && names.error().code == Errc::not_found) return {};
  if (!names) return std::unexpected{names.error()};
  const auto is_self = [&](const std::string& name) { return nodes.is_self(name); };
  const auto self = std::ranges::find_if(*names, is_self);
  const auto peer = std::ranges::find_if_not(*names, is_self);
  if (self == names->end() || peer == names->end()) return {};
  const auto member = shares_cluster(nodes, *peer);
  if (!member) return std::unexpected{member.error()};
  if (!*member) return {};
  if (announce) {
    if (const auto told = nodes.ask(*peer, AskChange{return_notice}, question_limit); !told) {
      return std::unexpected{told.error()};
    }
  }
  if (auto sent = supply_secrets(nodes, secrets, *peer); !sent) return sent;
  return supply_fence_key(nodes, machine, changes, *self, *peer);
}

}  // namespace duet::admind
